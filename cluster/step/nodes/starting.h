/* cluster/step/nodes/starting.h -- What a start may do: the others are asked (start.h). */
#ifndef CAIRN_CLUSTER_STEP_NODES_STARTING_H
#define CAIRN_CLUSTER_STEP_NODES_STARTING_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/base/status.h"
#include "cluster/step/nodes/start.h"
#include "cluster/values/message.h"

struct cluster;
struct cluster_event;

/* A start, and what it has decided. What the others said is in struct inquiry. */
struct starting {
    bool began;
    bool asks;          /* the directory was used before: no replica takes part unasked */
    bool irreplaceable; /* these are as start_view has them */
    bool founds, joins, named, hidden;
    uint32_t expect;
    char unresolved[ADDRESS_LENGTH_MAX + 1]; /* the name; "": none is */
    uint64_t overheard;                      /* the cluster; 0: none */
    bool decided;                            /* nobody needs to be asked any more */
    bool checked;                            /* the others know of nothing later */
    bool out;                                /* the directory is old, or its cluster is over */
    uint64_t out_ms;                         /* since when */
    uint64_t replaced_by;                    /* the cluster that was recovered from ours; 0: none */
    uint64_t former_ms; /* when a node of the cluster that ours was recovered from was told so */
    uint64_t lost;      /* the highest write that was heard of and is not here */
    uint64_t began_ms, told_ms;
    char reason[256]; /* why this node is not ready; "": the start is over */
};

/* This node has founded the cluster: it acts. */
void starts_founded(struct cluster *cluster);
/* All is restored: starts the groups that may, or begins to ask. */
MUST_USE enum status starts_restored(struct cluster *cluster);
/* EVENT_JOIN: the addresses to ask, in place of any earlier ones. */
MUST_USE enum status starts_empty(struct cluster *cluster, const struct cluster_event *event);
MUST_USE enum status starts_tick(struct cluster *cluster);
/* Another starting node asks. False: it must not be answered now. */
bool starts_asked(struct cluster *cluster, const struct watermark_message *scatter);
MUST_USE enum status starts_answered(struct cluster *cluster,
                                     const struct watermark_message *answer);
/* This node votes in a group. */
bool starts_votes(const struct cluster *cluster);
/* A node of the cluster that ours was recovered from speaks: it is told. */
void starts_former(struct cluster *cluster, const struct cluster_event *event);
void starts_link(struct cluster *cluster, const struct cluster_event *event);
MUST_USE enum status starts_overheard(struct cluster *cluster, const struct cluster_event *event);

#endif
