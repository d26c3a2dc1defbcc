/* cluster/step/reads/query_merge.h -- Top-k selection, which merges the rows of many ranges or
 * responses into one page.
 *
 * Rows are appended in any order, and sorted only when twice the page has accumulated. So the work
 * depends on the number of rows, and not on the number of ranges times the size of the page. */
#ifndef CAIRN_CLUSTER_STEP_READS_QUERY_MERGE_H
#define CAIRN_CLUSTER_STEP_READS_QUERY_MERGE_H

#include <stddef.h>

#include "cluster/base/arena.h"
#include "cluster/query_message.h"

/* A kind of row. `compare` is as for qsort, and must be a total order. */
struct row_order {
    size_t bytes;
    int (*compare)(const void *a, const void *b);
};

/* The first `capacity` rows of all that were added. */
struct selection {
    const struct row_order *order;
    uint32_t capacity, count;
    bool cut;   /* rows were dropped */
    void *rows; /* the caller's, of selection_bytes() */
};

size_t selection_bytes(const struct row_order *order, uint32_t capacity);
struct selection selection_make(const struct row_order *order, uint32_t capacity, void *memory);
/* The same, with memory from the arena. */
struct selection selection_alloc(const struct row_order *order, uint32_t capacity,
                                 struct arena *arena);
void selection_add(struct selection *selection, const void *rows, uint32_t count);
/* Sorts `rows` and truncates it to the capacity. `count` and `cut` are valid from then on. */
void selection_finish(struct selection *selection);

/* Of struct award_winner, by (treasure, rank). */
extern const struct row_order winners_order;
/* Of struct neighbour, on either side of a board entry: the nearest first. */
extern const struct row_order above_order, below_order;

#endif
