/* cluster/step/replicas/quiesce.h -- Quiescence: fewer ticks while the node is idle.
 *
 * A busy node ticks every 10 ms. After a period with nothing but heartbeats and gossip, the next
 * tick is the next timer deadline (a heartbeat, an election, a probe, the end of an epoch), at most
 * 50 ms away. Any activity brings it forward. */
#ifndef CAIRN_CLUSTER_STEP_REPLICAS_QUIESCE_H
#define CAIRN_CLUSTER_STEP_REPLICAS_QUIESCE_H

#include <stdint.h>

struct cluster;
struct cluster_event;

struct quiesce {
    uint64_t woken_us; /* the time of the last activity */
    bool quiescent;    /* idle at the last tick, and since */
};

/* Records activity that needs frequent ticks. */
void quiesce_wake(struct cluster *cluster);

/* Called after each step, to detect activity in the event or its effects. */
void quiesce_stepped(struct cluster *cluster, const struct cluster_event *event);

/* Called after each tick, to schedule the next one. */
void quiesce_ticked(struct cluster *cluster);

#endif
