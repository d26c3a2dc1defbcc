/* cluster/step/reads/query_merge.h -- Bounded merges of sorted per-range lists. Each keeps the
 * first `capacity` items, in memory provided by the caller. */
#ifndef CAIRN_CLUSTER_STEP_READS_QUERY_MERGE_H
#define CAIRN_CLUSTER_STEP_READS_QUERY_MERGE_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/query_message.h"

/* Ordered by treasure, then by place among its winners. */
struct merged_winners {
    uint32_t capacity, count;
    struct award_winner *list, *spare; /* `capacity` each */
};
void winners_merge(struct merged_winners *winners, const struct award_winner *more, uint32_t count);

/* Nearest first, which for `above` is reverse board order. */
struct neighbours {
    bool above;
    uint32_t capacity, count;
    struct neighbour *list, *spare; /* `capacity` each */
};
void neighbours_merge(struct neighbours *neighbours, const struct neighbour *more, uint32_t count);

#endif
