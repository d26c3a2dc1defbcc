/* cluster/step/replicas/planning.h -- The rebalancer, run by the system group's leader. It proposes
 * the steps that system/plan.h picks until replicas and leaders are balanced over the live members:
 *
 *   ADD_REPLICA  add a replica on a node
 *   LEAVE        remove a replica
 *   LEAD         choose the preferred leader
 *
 * Leaders gather in the preferred zone, if one is set. A node there that is down or has a skewed
 * clock leads again only after it has been healthy for a while, so that leaders do not flap.
 *
 * Only a limited number of bytes moves at a time (range_sizes.h). The placement in the log is the
 * only state of a move, so a new leader continues from what it finds.
 *
 * A replica on a long-dead node is replaced. Moves that are stalled for long are reported in the
 * log. */
#ifndef CAIRN_CLUSTER_STEP_REPLICAS_PLANNING_H
#define CAIRN_CLUSTER_STEP_REPLICAS_PLANNING_H

#include <stdint.h>

#include "cluster/base/bounds.h"

struct cluster;

/* How long a node of the preferred zone must be healthy before it leads again. */
#define PLANNING_STEADY_MS 5000

/* A member's health, as this leader has seen it. */
struct sighting {
    uint64_t node; /* 0: none */
    bool away, skewed;
    uint64_t away_ms, skewed_ms; /* since when */
    uint64_t steady_ms;          /* when it will have been healthy for long enough to lead */
};

struct planning {
    uint64_t index; /* of the last record proposed */
    struct sighting sightings[NODES_MAX];
    uint64_t led_ms[RANGES_MAX]; /* when each range was last seen with a leader */
    bool leads;                  /* this node leads the system group */
    uint64_t next_ms;            /* when to plan next */
    uint64_t usable;             /* a fingerprint of the usable nodes */
    uint64_t calm_ms;            /* when they will have been unchanged for long enough */
    uint64_t seen;               /* a fingerprint of the placement at the last check */
    uint64_t warn_ms;            /* when to warn of stalled moves */
    uint64_t look_ms;            /* when to recompute waits_for */
    char waits_for[192];         /* why moves are stalled; "" if not, or on other nodes */
};

void planning_tick(struct cluster *cluster);

/* Returns true if the member has been dead long enough for its replicas to be replaced. */
bool planning_given_up(const struct cluster *cluster, uint64_t node);

/* On the system group's leader: returns true if the member is in the preferred zone and fit to
 * lead.
 */
bool planning_prefers(const struct cluster *cluster, uint64_t node);

#endif
