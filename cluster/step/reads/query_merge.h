/* cluster/step/reads/query_merge.h -- Lists of several ranges made one, which has the first `room`
 * of all that were given. Memory is the caller's. */
#ifndef CAIRN_CLUSTER_STEP_READS_QUERY_MERGE_H
#define CAIRN_CLUSTER_STEP_READS_QUERY_MERGE_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/query_message.h"

/* By rising (treasure, place). */
struct merged_winners {
    uint32_t capacity, count;
    struct award_winner *list, *spare; /* `room` each */
};
void winners_merge(struct merged_winners *winners, const struct award_winner *more, uint32_t count);

/* The nearest first: of those above the place the last in the board's order. */
struct neighbours {
    bool above;
    uint32_t capacity, count;
    struct neighbour *list, *spare; /* `room` each */
};
void neighbours_merge(struct neighbours *neighbours, const struct neighbour *more, uint32_t count);

#endif
