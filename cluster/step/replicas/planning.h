/* cluster/step/replicas/planning.h -- Where replicas shall be, and which shall lead: what the
 * system group's leader logs. */
#ifndef CAIRN_CLUSTER_STEP_REPLICAS_PLANNING_H
#define CAIRN_CLUSTER_STEP_REPLICAS_PLANNING_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/base/bounds.h"

struct cluster;

/* A member that is gone, and since when this node leads the system group and sees it so. */
struct absence {
    uint64_t node; /* 0: none */
    uint64_t since_ms;
};

struct planning {
    uint64_t index; /* of the newest record of ours */
    struct absence absences[NODES_MAX];
    uint64_t led_ms[RANGES_MAX]; /* when somebody was last seen to lead each range */
    bool leads;                  /* this node leads the system group */
    uint64_t next_ms;            /* when the plan is looked at next */
    uint64_t seen;               /* how the placement was at the last look */
    uint64_t tell_ms;            /* when it is told what the plan waits for, if it does */
    uint64_t look_ms;            /* when that is worked out again */
    char waits_for[192]; /* a sentence; "": no move is stalled, or this node does not plan */
};

void planning_tick(struct cluster *cluster);

/* The system group's leader has seen this member gone for so long that others take its place. */
bool planning_given_up(const struct cluster *cluster, uint64_t node);

#endif
