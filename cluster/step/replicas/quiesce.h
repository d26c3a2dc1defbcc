/* cluster/step/replicas/quiesce.h -- How soon the core wants its next tick.
 *
 * Much of what the core does is looked after at each tick: while anything is under way there is one
 * every 10 ms. When nothing has happened for a while but that nodes told each other that they are
 * there, the next tick is the next moment at which the clock alone makes something due: heartbeats
 * and elections, probes of members, the end of an epoch. Whatever happens meanwhile brings it
 * forward. */
#ifndef CAIRN_CLUSTER_STEP_REPLICAS_QUIESCE_H
#define CAIRN_CLUSTER_STEP_REPLICAS_QUIESCE_H

#include <stdbool.h>
#include <stdint.h>

struct cluster;
struct cluster_event;

struct quiesce {
    uint64_t woken_us; /* when something happened last */
    bool quiescent;    /* the last tick found that long ago, and nothing has happened since */
};

/* Something happens that ticks are to look after. */
void quiesce_wake(struct cluster *cluster);

/* True: the event was a sign of life in calm, and asks for nothing but what is in the effects. */
bool quiesce_keeps(const struct cluster *cluster, const struct cluster_event *event);

/* At the end of a step: what it was, and what came of it. */
void quiesce_stepped(struct cluster *cluster, const struct cluster_event *event);

/* At the end of a tick: sets the time of the next one. */
void quiesce_ticked(struct cluster *cluster);

#endif
