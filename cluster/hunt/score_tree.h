/* cluster/hunt/score_tree.h -- The exact histogram of a board's scores: a tree of counters indexed
 * by score, with lazily allocated leaves of 128 scores. An update touches one counter per level.
 *
 * Empty nodes return to a pool, so the tree never holds more than players x levels nodes of 512
 * bytes. It has three levels up to a score of 2^19, and six up to BOARD_SCORE_MAX. The pool grows
 * by 4 KB at a time. If that fails, the process aborts, because a replica that skipped a log entry
 * would diverge. Not thread-safe. */
#ifndef CAIRN_CLUSTER_HUNT_SCORE_TREE_H
#define CAIRN_CLUSTER_HUNT_SCORE_TREE_H

#include <stdint.h>

#include "cluster/hunt/board.h"

struct score_pool {
    union score_node **chunks; /* nodes never move */
    uint32_t chunk_count, chunk_capacity;
    uint32_t used; /* node numbers allocated so far */
    uint32_t free; /* head of the free list */
};

/* All zero: empty. */
struct score_tree {
    uint32_t players;
    uint32_t buckets; /* distinct scores */
    uint32_t root;    /* 0 until the first player is added */
    unsigned levels;  /* of inner nodes above the leaves */
    struct score_pool pool;
};

void score_tree_fini(struct score_tree *tree);

/* Adds a player with score 0. */
void score_tree_add(struct score_tree *tree);
/* Moves a player who has the score `before` to another score. */
void score_tree_move(struct score_tree *tree, uint64_t before, uint64_t after);
/* Removes a player who has this score. */
void score_tree_remove(struct score_tree *tree, uint64_t score);

/* Implements board_buckets_after(). */
uint32_t score_tree_list(const struct score_tree *tree, int64_t after, struct board_bucket *list,
                         uint32_t capacity);

/* Returns the heap memory that it uses. */
uint64_t score_tree_bytes(const struct score_tree *tree);

#endif
