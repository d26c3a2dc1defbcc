/* cluster/system/move_graph.h -- The graph of possible moves between nodes, and the search for a
 * move that evens their loads. The planner uses it for replicas and for leaders.
 *
 * A node holds at most one replica of a group, so there may be no direct move from the fullest node
 * to an underloaded one. The search then finds the shortest chain of moves (an augmenting path, as
 * in bipartite matching) and returns the last one. Each move evens the loads or shortens the next
 * chain, so repeating the search terminates.
 *
 * Edges are counted, so a changed group updates the graph without a pass over the others. Nodes are
 * indices below NODES_MAX, and sets of them are bitmaps. A zeroed struct is an empty graph. */
#ifndef CAIRN_CLUSTER_SYSTEM_MOVE_GRAPH_H
#define CAIRN_CLUSTER_SYSTEM_MOVE_GRAPH_H

#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/base/check.h"

static_assert(NODES_MAX <= 64, "a set of nodes fits into a word");

static inline uint64_t node_bit(uint32_t node)
{
    CHECK(node < NODES_MAX);
    return UINT64_C(1) << node;
}

static inline uint32_t node_count(uint64_t set)
{
    return (uint32_t)__builtin_popcountll(set);
}

/* The set must not be empty. */
static inline uint32_t node_first(uint64_t set)
{
    return (uint32_t)__builtin_ctzll(set);
}

/* Returns the first of the set's least loaded nodes, or NODES_MAX if it is empty. */
uint32_t node_least_loaded(uint64_t set, const uint32_t load[NODES_MAX]);
/* Returns all of the set's most loaded nodes. */
uint64_t node_most_loaded(uint64_t set, const uint32_t load[NODES_MAX]);

struct move_graph {
    uint64_t next[NODES_MAX];             /* the destinations from each node */
    uint16_t edges[NODES_MAX][NODES_MAX]; /* how many groups allow each move */
};

/* Add or remove one group's possible moves from a node. */
void move_graph_add(struct move_graph *graph, uint32_t from, uint64_t to);
void move_graph_remove(struct move_graph *graph, uint32_t from, uint64_t to);

/* Returns false if the loads of `nodes` are as even as the graph allows. */
bool move_graph_find(const struct move_graph *graph, uint64_t nodes, const uint32_t load[NODES_MAX],
                     uint32_t *ret_from, uint32_t *ret_to);

#endif
