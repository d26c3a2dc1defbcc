/* cluster/step/hunts/erased_starts.h -- Removing erased players' ids from `route.starts` in the
 * system group (hunt/route_starts.h).
 *
 * A node compares the ids in its system state with the erasures in the ranges that it leads, and
 * reports matches to the system group's leader, which proposes HASH_START. Nothing is remembered: a
 * report is repeated until the system state shows its effect, whoever leads by then. */
#ifndef CAIRN_CLUSTER_STEP_HUNTS_ERASED_STARTS_H
#define CAIRN_CLUSTER_STEP_HUNTS_ERASED_STARTS_H

#include <stdint.h>

#include "cluster/values/message.h"

struct cluster;

/* One hunt with starts is searched at this interval. */
#define ERASED_STARTS_SEARCH_MS 100

struct erased_starts {
    uint64_t due_ms;
    uint32_t hunt; /* the last one searched */
};

void erased_starts_tick(struct cluster *cluster);

void erased_starts_received(struct cluster *cluster, const struct erased_start_message *message);

#endif
