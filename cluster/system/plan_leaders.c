/* The choice of each range's preferred leader: the fourth case of plan.h. */
#include "cluster/base/check.h"
#include "cluster/system/move_graph.h"
#include "cluster/system/plan_internal.h"

struct leading {
    uint32_t load[NODES_MAX]; /* ranges for which each is the preferred leader */
    struct move_graph graph;
};

/* Returns the nodes among which the range's leader is chosen, whether or not they hold it. */
static uint64_t peers_of(const struct plan *plan, uint32_t group_index)
{
    const uint64_t able = plan->able & plan->steady, home = able & plan->home;
    return (plan->staying[group_index] & home) != 0 ? home : able & ~home;
}

/* Returns NODES_MAX if there is no preferred leader, or its node should not lead the range. */
static uint32_t leader_of(const struct plan *plan, uint32_t group_index)
{
    const uint32_t at = plan->leader[group_index];
    return at < NODES_MAX && (peers_of(plan, group_index) & node_bit(at)) != 0 ? at : NODES_MAX;
}

static void count_leader(const struct plan *plan, struct leading *leading, uint32_t group_index)
{
    const uint32_t leader = leader_of(plan, group_index);
    if (leader == NODES_MAX)
        return;
    leading->load[leader]++;
    move_graph_add(&leading->graph, leader,
                   plan->staying[group_index] & peers_of(plan, group_index));
}

static void lead(struct plan *plan, struct leading *leading, uint32_t group_index, uint32_t node)
{
    const uint32_t before = leader_of(plan, group_index);
    if (before < NODES_MAX) {
        leading->load[before]--;
        move_graph_remove(&leading->graph, before,
                          plan->staying[group_index] & peers_of(plan, group_index));
    }
    uint64_t number;
    const bool there =
        placement_find(plan->placement, group_index, plan->nodes->list[node].id, &number);
    CHECK(there);
    plan_add_step(
        plan, &(struct plan_step){.kind = PLAN_LEAD, .group_index = group_index, .what = number});
    count_leader(plan, leading, group_index);
}

/* Returns true if the node would lead the range if each node led a contiguous share. */
static bool is_in_share(const struct plan *plan, uint32_t group_index, uint32_t node)
{
    const uint64_t peers = peers_of(plan, group_index);
    const uint32_t turn = group_index * node_count(peers) / (plan->placement->group_count - 1);
    return (peers & node_bit(node)) != 0 && node_count(peers & (node_bit(node) - 1)) == turn;
}

/* Prefers the node whose contiguous share includes the range, or else the one that leads fewest. */
static uint32_t choose_leader(const struct plan *plan, const struct leading *leading,
                              uint32_t group_index)
{
    const uint64_t able = peers_of(plan, group_index) & plan->staying[group_index];
    for (uint64_t rest = able; rest != 0; rest &= rest - 1) {
        if (is_in_share(plan, group_index, node_first(rest)))
            return node_first(rest);
    }
    return node_least_loaded(able, leading->load);
}

/* Picks a range whose leadership can move between these nodes, preferably in the share of `to`. */
static uint32_t choose_led(const struct plan *plan, uint32_t from, uint32_t to)
{
    uint32_t chosen = plan->placement->group_count;
    for (uint32_t group_index = 0; is_range(plan, group_index); group_index++) {
        if ((plan->staying[group_index] & node_bit(to)) == 0 ||
            leader_of(plan, group_index) != from)
            continue;
        if (is_in_share(plan, group_index, to))
            return group_index;
        if (chosen == plan->placement->group_count || is_in_share(plan, chosen, from))
            chosen = group_index;
    }
    CHECK(chosen < plan->placement->group_count);
    return chosen;
}

/* Returns a resting range that `holder` holds and `other` does not, and that `holder` does or does
 * not lead. Returns group_count if there is none. */
static uint32_t find_swappable(const struct plan *plan, uint32_t holder, uint32_t other, bool leads)
{
    for (uint32_t group_index = 0; is_range(plan, group_index); group_index++) {
        if ((plan->staying[group_index] & (node_bit(holder) | node_bit(other))) ==
                node_bit(holder) &&
            (plan->leader[group_index] == holder) == leads && is_at_rest(plan, group_index))
            return group_index;
    }
    return plan->placement->group_count;
}

/* With few zones, some ranges have one replica at home and others several, so a node may have to
 * lead all that it holds. It then swaps one for a replica that another home node does not lead,
 * which changes no node's or zone's count of replicas. Returns false if there is no such swap. */
static bool swap_at_home(struct plan *plan, const uint32_t leads[NODES_MAX])
{
    const uint64_t home = plan->home & plan->steady;
    if (home == 0 || plan->steps_max - plan->step_count < SWAP_STEPS || !may_move(plan))
        return false;
    const uint32_t busy = node_first(node_most_loaded(home, leads));
    const uint32_t idle = node_least_loaded(home, leads);
    if (leads[idle] + 2 > leads[busy])
        return false;
    const uint32_t led = find_swappable(plan, busy, idle, true);
    const uint32_t followed = find_swappable(plan, idle, busy, false);
    if (led == plan->placement->group_count || followed == plan->placement->group_count ||
        plan->moving_bytes + weight_of(plan, led) >= PLAN_MOVING_BYTES_MAX)
        return false;
    struct plan_step step;
    plan_move(plan, led, busy, idle, &step);
    plan_add_step(plan, &step);
    plan_move(plan, followed, idle, busy, &step);
    plan_add_step(plan, &step);
    return true;
}

bool plan_balance_leaders(struct plan *plan)
{
    struct leading leading = {0};
    for (uint32_t group_index = 0; is_range(plan, group_index); group_index++)
        count_leader(plan, &leading, group_index);
    for (uint32_t group_index = 0; is_range(plan, group_index) && !is_full(plan); group_index++) {
        const uint32_t node = leader_of(plan, group_index) == NODES_MAX
                                  ? choose_leader(plan, &leading, group_index)
                                  : NODES_MAX;
        if (node < NODES_MAX)
            lead(plan, &leading, group_index, node);
    }
    uint32_t from, to;
    while (!is_full(plan) && move_graph_find(&leading.graph, plan->able, leading.load, &from, &to))
        lead(plan, &leading, choose_led(plan, from, to), to);
    return swap_at_home(plan, leading.load);
}
