/* cluster/system/plan_internal.h -- The state of a planning round, private to plan.c, which places
 * replicas, and plan_leaders.c, which chooses their leaders. */
#ifndef CAIRN_CLUSTER_SYSTEM_PLAN_INTERNAL_H
#define CAIRN_CLUSTER_SYSTEM_PLAN_INTERNAL_H

#include "cluster/system/move_graph.h"
#include "cluster/system/plan.h"

#define SWAP_STEPS 2

/* The planner's derived view of the cluster. Nodes are indices into the node list. */
struct plan {
    const struct placement *placement;
    const struct plan_nodes *nodes;
    uint64_t usable;                        /* nodes that are neither absent nor draining */
    uint64_t living;                        /* nodes that are not absent */
    uint64_t there;                         /* nodes that are up */
    uint64_t returns;                       /* nodes that are down but may return */
    uint64_t able;                          /* usable nodes that are not passive */
    uint64_t home;                          /* able nodes in the preferred zone */
    uint64_t steady;                        /* nodes that are not unsteady */
    uint32_t wanted;                        /* desired replicas per group */
    uint32_t whole;                         /* the same if all nodes were usable */
    uint32_t present;                       /* the same without the nodes that are away */
    uint32_t zone_most;                     /* limit of a group's replicas per zone */
    uint64_t zones[NODES_MAX];              /* the nodes in each node's zone */
    uint32_t load[NODES_MAX];               /* staying range replicas per node */
    uint64_t staying[PLACEMENT_GROUPS_MAX]; /* nodes with a staying replica of the group */
    uint64_t placed[PLACEMENT_GROUPS_MAX];  /* nodes with any replica of the group */
    uint8_t leader[PLACEMENT_GROUPS_MAX];   /* the preferred leader's node; NODES_MAX: none */
    uint64_t moving_bytes;                  /* the weights of the groups that are moving */

    struct placement *changed; /* `placement`, if steps are to be applied to it */
    struct plan_step *steps;
    uint32_t step_count, steps_max;
};

/* Records the step, and applies it if `changed` is set. The plan must not be full. */
void plan_add_step(struct plan *plan, const struct plan_step *step);

/* Fills in the step that moves the group's replica on node `from` to node `to`. */
void plan_move(const struct plan *plan, uint32_t group_index, uint32_t from, uint32_t to,
               struct plan_step *ret_step);

/* Returns true if it has swapped replicas, which need leaders in turn. */
bool plan_balance_leaders(struct plan *plan);

static inline bool is_range(const struct plan *plan, uint32_t group_index)
{
    return group_index + 1 < plan->placement->group_count;
}

/* Returns the share of PLAN_MOVING_BYTES_MAX that a move of the group takes. */
static inline uint64_t weight_of(const struct plan *plan, uint32_t group_index)
{
    const uint64_t least = PLAN_MOVING_BYTES_MAX / PLAN_MOVES_MAX;
    const uint64_t most = PLAN_MOVING_BYTES_MAX / PLAN_LARGE_MOVES_MAX;
    const uint64_t bytes = plan->nodes->bytes[group_index];
    return bytes == 0 || bytes > most ? most : bytes < least ? least : bytes;
}

/* Returns true if another group may move just to rebalance. */
static inline bool may_move(const struct plan *plan)
{
    return plan->returns == 0 && plan->moving_bytes < PLAN_MOVING_BYTES_MAX;
}

static inline bool is_full(const struct plan *plan)
{
    return plan->step_count == plan->steps_max;
}

/* Returns true if the group is led and has just the desired staying replicas, on usable nodes. */
static inline bool is_whole(const struct plan *plan, uint32_t group_index)
{
    return !plan->nodes->leaderless[group_index] &&
           (plan->staying[group_index] & ~plan->usable) == 0 &&
           node_count(plan->staying[group_index]) == plan->wanted &&
           placement_staying(plan->placement, group_index) == plan->wanted;
}

/* Like is_whole(), and no replica is leaving. */
static inline bool is_at_rest(const struct plan *plan, uint32_t group_index)
{
    return is_whole(plan, group_index) &&
           plan->placement->groups[group_index].count == plan->wanted;
}

#endif
