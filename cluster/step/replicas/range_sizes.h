/* cluster/step/replicas/range_sizes.h -- The sizes of the ranges, by which the system group's
 * leader limits concurrent moves (system/plan.h). While replicas are moving, it polls the members
 * with RANGE_SIZES, and each responds for the ranges that it leads. */
#ifndef CAIRN_CLUSTER_STEP_REPLICAS_RANGE_SIZES_H
#define CAIRN_CLUSTER_STEP_REPLICAS_RANGE_SIZES_H

#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/values/message.h"

struct cluster;

struct range_sizes {
    uint64_t poll_ms; /* the earliest next poll */
    struct known_size {
        uint32_t bytes;
        uint64_t until_ms; /* when it expires */
    } known[RANGES_MAX];
};

/* Polls the members, unless it has just done so. */
void range_sizes_refresh(struct cluster *cluster);
void range_sizes_received(struct cluster *cluster, uint64_t node,
                          const struct range_sizes_message *message);

/* Returns the approximate size in memory of the range's state, or 0 without a recent report. */
uint32_t range_sizes_get(const struct cluster *cluster, uint32_t range);

#endif
