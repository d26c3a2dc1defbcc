#include "cluster/system/move_graph.h"

#include "cluster/base/check.h"

static_assert(RANGES_MAX <= UINT16_MAX, "an edge's count fits");

uint32_t node_least_loaded(uint64_t set, const uint32_t load[NODES_MAX])
{
    uint32_t least = NODES_MAX;
    for (; set != 0; set &= set - 1) {
        if (least == NODES_MAX || load[node_first(set)] < load[least])
            least = node_first(set);
    }
    return least;
}

void move_graph_add(struct move_graph *graph, uint32_t from, uint64_t to)
{
    graph->next[from] |= to;
    for (; to != 0; to &= to - 1)
        graph->edges[from][node_first(to)]++;
}

void move_graph_remove(struct move_graph *graph, uint32_t from, uint64_t to)
{
    CHECK((to & ~graph->next[from]) == 0);
    for (; to != 0; to &= to - 1) {
        if (--graph->edges[from][node_first(to)] == 0)
            graph->next[from] &= ~node_bit(node_first(to));
    }
}

uint64_t node_most_loaded(uint64_t set, const uint32_t load[NODES_MAX])
{
    uint64_t most = 0;
    for (; set != 0; set &= set - 1) {
        const uint32_t node = node_first(set);
        if (most == 0 || load[node] > load[node_first(most)])
            most = node_bit(node);
        else if (load[node] == load[node_first(most)])
            most |= node_bit(node);
    }
    return most;
}

/* A breadth-first search from the most loaded nodes for a node with at least two fewer. If it
 * fails, nothing that it reached leads to a better move, so it continues from the most loaded of
 * the rest, and visits each node once in all. Moves among those open no path for the former. */
bool move_graph_find(const struct move_graph *graph, uint64_t nodes, const uint32_t load[NODES_MAX],
                     uint32_t *ret_from, uint32_t *ret_to)
{
    for (uint64_t reached = 0; (nodes & ~reached) != 0;) {
        uint64_t layer = node_most_loaded(nodes & ~reached, load);
        const uint32_t most = load[node_first(layer)];
        while (layer != 0) {
            uint64_t next = 0;
            reached |= layer;
            for (; layer != 0; layer &= layer - 1) {
                *ret_from = node_first(layer);
                *ret_to = node_least_loaded(graph->next[*ret_from], load);
                if (*ret_to < NODES_MAX && load[*ret_to] + 2 <= most)
                    return true;
                next |= graph->next[*ret_from];
            }
            layer = next & ~reached;
        }
    }
    return false;
}
