#include "cluster/hunt/score_tree.h"

#include <stdlib.h>

#include "cluster/base/array.h"
#include "cluster/base/check.h"

/* A leaf counts the players at each of 128 consecutive scores; an inner node
 * counts the players under each of its 64 children. Both take 512 bytes, so they share one pool.
 * The root starts as a leaf, and a new root is added above it when a score does not fit; most hunts
 * stay below 2^19, which takes three levels. Nodes are numbered from 1; 0 means none. An empty node
 * is all zeros, so it returns to the pool without being cleared. */
#define LEAF_BITS   7
#define FAN_BITS    6
#define LEAF_SCORES (UINT32_C(1) << LEAF_BITS)
#define FAN         (UINT32_C(1) << FAN_BITS)
#define CHUNK_BITS  3
#define CHUNK_NODES (UINT32_C(1) << CHUNK_BITS)

struct leaf {
    uint32_t players[LEAF_SCORES];
};

struct inner {
    uint32_t players[FAN];
    uint32_t child[FAN];
};

union score_node {
    struct leaf leaf;
    struct inner inner;
    uint32_t next_free; /* only while on the free list */
};

static union score_node *node_at(const struct score_pool *pool, uint32_t number)
{
    return pool->chunks[number >> CHUNK_BITS] + (number & (CHUNK_NODES - 1));
}

static bool pool_grow(struct score_pool *pool)
{
    union score_node **chunks =
        array_reserve(pool->chunks, sizeof *chunks, pool->chunk_count, &pool->chunk_capacity, 16);
    if (chunks == NULL)
        return false;
    pool->chunks = chunks;
    union score_node *chunk = calloc(CHUNK_NODES, sizeof *chunk);
    if (chunk == NULL)
        return false;
    pool->chunks[pool->chunk_count++] = chunk;
    return true;
}

/* Allocates a zeroed node. */
static uint32_t node_alloc(struct score_pool *pool)
{
    const uint32_t number = pool->free;
    if (number != 0) {
        union score_node *node = node_at(pool, number);
        pool->free = node->next_free;
        node->next_free = 0;
        return number;
    }
    if (pool->used + 1 >= pool->chunk_count << CHUNK_BITS) {
        const bool out_of_memory = !pool_grow(pool);
        CHECK(!out_of_memory);
    }
    return ++pool->used;
}

static void node_release(struct score_pool *pool, uint32_t number)
{
    node_at(pool, number)->next_free = pool->free;
    pool->free = number;
}

/* A tree with this many inner levels covers the scores below 2^span_bits. Each child of its root
 * covers FAN_BITS fewer bits. */
static unsigned span_bits(unsigned levels)
{
    return LEAF_BITS + FAN_BITS * levels;
}

static uint32_t slot_at(uint64_t score, unsigned level)
{
    return (uint32_t)(score >> span_bits(level - 1)) & (FAN - 1);
}

static void grow_root(struct score_tree *tree)
{
    const uint32_t number = node_alloc(&tree->pool);
    struct inner *root = &node_at(&tree->pool, number)->inner;
    CHECK(tree->players > 0);
    root->players[0] = tree->players;
    root->child[0] = tree->root;
    tree->root = number;
    tree->levels++;
}

static inline void grow_to_fit(struct score_tree *tree, uint64_t score)
{
    while (score >> span_bits(tree->levels) != 0)
        grow_root(tree);
}

/* A node and its height; 0 is a leaf. */
struct subtree {
    uint32_t number;
    unsigned level;
};

static inline void count_add(struct score_tree *tree, struct subtree from, uint64_t score)
{
    uint32_t number = from.number;
    for (unsigned level = from.level; level > 0; level--) {
        struct inner *inner = &node_at(&tree->pool, number)->inner;
        const uint32_t slot = slot_at(score, level);
        if (inner->players[slot]++ == 0)
            inner->child[slot] = node_alloc(&tree->pool);
        number = inner->child[slot];
    }
    uint32_t *players = &node_at(&tree->pool, number)->leaf.players[score & (LEAF_SCORES - 1)];
    if ((*players)++ == 0)
        tree->buckets++;
}

/* Decrements the score's counters, and frees each node below `from` that becomes empty. */
static inline void count_remove(struct score_tree *tree, struct subtree from, uint64_t score)
{
    uint32_t number = from.number;
    bool emptied = false;
    for (unsigned level = from.level; level > 0; level--) {
        struct inner *inner = &node_at(&tree->pool, number)->inner;
        const uint32_t slot = slot_at(score, level);
        const uint32_t child = inner->child[slot];
        CHECK(inner->players[slot] > 0);
        const bool empties = --inner->players[slot] == 0;
        if (empties)
            inner->child[slot] = 0;
        if (emptied)
            node_release(&tree->pool, number);
        emptied = empties;
        number = child;
    }
    uint32_t *players = &node_at(&tree->pool, number)->leaf.players[score & (LEAF_SCORES - 1)];
    CHECK(*players > 0);
    if (--*players == 0)
        tree->buckets--;
    if (emptied)
        node_release(&tree->pool, number);
}

/* Returns the lowest common ancestor of both scores. No counter above it changes. */
static inline struct subtree find_common_ancestor(const struct score_tree *tree, uint64_t before,
                                                  uint64_t after)
{
    struct subtree at = {.number = tree->root, .level = tree->levels};
    while (at.level > 0 && (before ^ after) >> span_bits(at.level - 1) == 0) {
        const struct inner *inner = &node_at(&tree->pool, at.number)->inner;
        at.number = inner->child[slot_at(before, at.level)];
        CHECK(at.number != 0);
        at.level--;
    }
    return at;
}

void score_tree_fini(struct score_tree *tree)
{
    for (uint32_t i = 0; i < tree->pool.chunk_count; i++)
        free(tree->pool.chunks[i]);
    free(tree->pool.chunks);
}

void score_tree_add(struct score_tree *tree)
{
    CHECK(tree->players < UINT32_MAX);
    if (tree->root == 0)
        tree->root = node_alloc(&tree->pool);
    count_add(tree, (struct subtree){.number = tree->root, .level = tree->levels}, 0);
    tree->players++;
}

void score_tree_move(struct score_tree *tree, uint64_t before, uint64_t after)
{
    grow_to_fit(tree, after);
    const struct subtree common = find_common_ancestor(tree, before, after);
    count_remove(tree, common, before);
    count_add(tree, common, after);
}

void score_tree_remove(struct score_tree *tree, uint64_t score)
{
    count_remove(tree, (struct subtree){.number = tree->root, .level = tree->levels}, score);
    tree->players--;
}

/* Returns the index of the first non-zero counter at or after `from`, or `count`. */
static inline uint32_t first_occupied(const uint32_t *players, uint32_t from, uint32_t count)
{
    CHECK(count % 8 == 0);
    while (from % 8 != 0 && players[from] == 0)
        from++;
    if (from % 8 != 0)
        return from;
    for (; from < count; from += 8) {
        const uint32_t *p = players + from;
        if ((p[0] | p[1] | p[2] | p[3] | p[4] | p[5] | p[6] | p[7]) != 0)
            break;
    }
    while (from < count && players[from] == 0)
        from++;
    return from;
}

/* Descends once from the root to the first occupied leaf at or after *score; the leaf's occupied
 * scores may all be below *score. If the subtree that contains *score is exhausted, advances *score
 * past it and returns NULL. */
static const struct leaf *seek_leaf(const struct score_tree *tree, uint64_t *score)
{
    uint32_t number = tree->root;
    for (unsigned level = tree->levels; level > 0; level--) {
        const struct inner *inner = &node_at(&tree->pool, number)->inner;
        const unsigned bits = span_bits(level - 1);
        const uint32_t slot = slot_at(*score, level);
        const uint32_t found = first_occupied(inner->players, slot, FAN);
        if (found != slot)
            *score = ((*score >> bits) + (found - slot)) << bits;
        if (found == FAN)
            return NULL;
        number = inner->child[found];
    }
    return &node_at(&tree->pool, number)->leaf;
}

uint32_t score_tree_list(const struct score_tree *tree, int64_t after, struct board_bucket *list,
                         uint32_t capacity)
{
    CHECK(after >= -1);
    uint64_t score = (uint64_t)(after + 1);
    uint32_t count = 0;
    while (tree->root != 0 && count < capacity && score >> span_bits(tree->levels) == 0) {
        const struct leaf *leaf = seek_leaf(tree, &score);
        if (leaf == NULL)
            continue;
        const uint64_t base = score & ~(uint64_t)(LEAF_SCORES - 1);
        uint32_t slot = first_occupied(leaf->players, (uint32_t)(score - base), LEAF_SCORES);
        while (slot < LEAF_SCORES && count < capacity) {
            list[count++] = (struct board_bucket){.score = (int64_t)(base + slot),
                                                  .players = leaf->players[slot]};
            slot = first_occupied(leaf->players, slot + 1, LEAF_SCORES);
        }
        score = base + LEAF_SCORES;
    }
    return count;
}

uint64_t score_tree_bytes(const struct score_tree *tree)
{
    const struct score_pool *pool = &tree->pool;
    return pool->chunk_capacity * sizeof *pool->chunks +
           (uint64_t)pool->chunk_count * CHUNK_NODES * sizeof(union score_node);
}
