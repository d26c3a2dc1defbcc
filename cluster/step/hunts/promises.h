/* cluster/step/hunts/promises.h -- Completion of the two-phase rollouts that migrated data has left
 * unresolved (legacy/range_promises.h).
 *
 * The system group has activated such a version, or cancels it when it reaches LEVEL_VERSIONS. The
 * range's leader proposes RESOLVE, once per term, as soon as its system state shows which. */
#ifndef CAIRN_CLUSTER_STEP_HUNTS_PROMISES_H
#define CAIRN_CLUSTER_STEP_HUNTS_PROMISES_H

#include <stdint.h>

#include "cluster/base/bounds.h"

struct cluster;
struct range_replica;

/* A range's leader, in one term. */
struct range_promising {
    uint32_t resolve_version[HUNTS_MAX]; /* the newest RESOLVE per hunt */
};

void promises_tick_range(struct cluster *cluster, struct range_replica *local);
/* Returns the last epoch that this range may open, or PROMISE_NONE if there is no limit. */
uint64_t promises_limit(const struct range_replica *local);

#endif
