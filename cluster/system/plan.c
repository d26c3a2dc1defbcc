#include "cluster/system/plan.h"

#include <string.h>

#include "cluster/base/check.h"
#include "cluster/system/move_graph.h"
#include "cluster/system/plan_internal.h"

/* Returns NODES_MAX if the node is not listed. */
static uint32_t find_node(const struct plan_nodes *nodes, uint64_t id)
{
    for (uint32_t i = 0; i < nodes->count; i++) {
        if (nodes->list[i].id == id)
            return i;
    }
    return NODES_MAX;
}

/* --- Current state ---------------------------------------------------------------------------- */

static void index_zones(struct plan *plan)
{
    uint64_t seen = 0;
    uint32_t zones = 0;
    for (uint32_t i = 0; i < plan->nodes->count; i++) {
        plan->zones[i] = node_bit(i);
        for (uint32_t j = 0; j < plan->nodes->count; j++) {
            if (plan->nodes->list[i].zone != 0 &&
                plan->nodes->list[i].zone == plan->nodes->list[j].zone)
                plan->zones[i] |= node_bit(j);
        }
        zones += (plan->usable & node_bit(i)) != 0 && (seen & node_bit(i)) == 0;
        seen |= plan->usable & node_bit(i) ? plan->zones[i] : 0;
    }
    plan->zone_most = (plan->wanted + zones - 1) / zones;
}

static bool has_leaving(const struct placement *placement, uint32_t group_index)
{
    return placement_staying(placement, group_index) < placement->groups[group_index].count;
}

static uint64_t moving_bytes(const struct plan *plan, uint32_t group_index)
{
    const bool moving =
        !plan->nodes->leaderless[group_index] && has_leaving(plan->placement, group_index);
    return moving ? weight_of(plan, group_index) : 0;
}

static void index_group(struct plan *plan, uint32_t group_index)
{
    const struct placed *placed = &plan->placement->groups[group_index];
    plan->placed[group_index] = plan->staying[group_index] = 0;
    plan->leader[group_index] = NODES_MAX;
    plan->moving_bytes += moving_bytes(plan, group_index);
    for (uint32_t i = 0; i < placed->count; i++) {
        const uint32_t at = find_node(plan->nodes, placed->list[i].node);
        if (at == NODES_MAX)
            continue;
        plan->placed[group_index] |= node_bit(at);
        if (placed->list[i].leaving)
            continue;
        plan->staying[group_index] |= node_bit(at);
        plan->load[at] += is_range(plan, group_index);
        if (placed->list[i].number == placed->leader)
            plan->leader[group_index] = (uint8_t)at;
    }
}

static void unindex_group(struct plan *plan, uint32_t group_index)
{
    plan->moving_bytes -= moving_bytes(plan, group_index);
    for (uint64_t rest = plan->staying[group_index]; rest != 0; rest &= rest - 1)
        plan->load[node_first(rest)] -= is_range(plan, group_index);
}

/* Returns false if no node is usable. */
static bool plan_init(struct plan *plan, const struct placement *placement,
                      const struct plan_nodes *nodes, uint32_t replicas)
{
    CHECK(replicas >= MOVED_REPLICAS_MIN);
    memset(plan, 0, sizeof *plan);
    plan->placement = placement;
    plan->nodes = nodes;
    for (uint32_t i = 0; i < nodes->count; i++) {
        const struct plan_node *node = &nodes->list[i];
        plan->usable |= node->absent || node->drains ? 0 : node_bit(i);
        plan->living |= node->absent ? 0 : node_bit(i);
        plan->there |= node->away ? 0 : node_bit(i);
        plan->returns |= node->away && !node->absent ? node_bit(i) : 0;
        plan->able |= node->passive ? 0 : plan->usable & node_bit(i);
        plan->steady |= node->unsteady ? 0 : node_bit(i);
        plan->home |= node->preferred ? plan->able & node_bit(i) : 0;
    }
    if (plan->usable == 0)
        return false;
    plan->wanted = placement_copies(replicas, node_count(plan->usable));
    plan->whole = placement_copies(replicas, nodes->count);
    const uint32_t present = node_count(plan->usable & plan->there);
    plan->present = present > 0 ? placement_copies(replicas, present) : 0;
    index_zones(plan);
    for (uint32_t group_index = 0; group_index < placement->group_count; group_index++)
        index_group(plan, group_index);
    return true;
}

/* --- Adding steps ----------------------------------------------------------------------------- */

static bool apply(struct placement *placement, const struct plan_step *step)
{
    uint64_t number;
    switch (step->kind) {
    case PLAN_ADD:
        return placement_put(placement, step->group_index, step->what, &number) == STATUS_OK &&
               (step->leaves == 0 ||
                placement_mark_leaving(placement, step->group_index, step->leaves));
    case PLAN_LEAVE:
        return placement_mark_leaving(placement, step->group_index, step->what);
    case PLAN_LEAD:
        return placement_set_leader(placement, step->group_index, step->what);
    }
    UNREACHABLE();
}

void plan_add_step(struct plan *plan, const struct plan_step *step)
{
    CHECK(!is_full(plan));
    plan->steps[plan->step_count++] = *step;
    if (plan->changed == NULL)
        return;
    unindex_group(plan, step->group_index);
    const bool applied = apply(plan->changed, step);
    CHECK(applied);
    index_group(plan, step->group_index);
}

/* --- Replica counts --------------------------------------------------------------------------- */

static bool is_last_at_home(const struct plan *plan, uint32_t group_index, uint32_t node)
{
    return (plan->staying[group_index] & plan->home) == node_bit(node);
}

/* Picks the node for a new replica. Prefers one with a leaving replica, which already has the data;
 * then the zone with the fewest of the group's replicas; then a home node, if the group lacks one;
 * then the least loaded node. Returns NODES_MAX if there is none. */
static uint32_t choose_node(const struct plan *plan, uint32_t group_index)
{
    const uint64_t back = plan->placed[group_index] & ~plan->staying[group_index] & plan->usable;
    const bool full = plan->placement->groups[group_index].count == PLACED_MAX;
    const uint64_t free = full        ? back
                          : back != 0 ? back
                                      : plan->usable & ~plan->placed[group_index];
    const uint64_t sought = (plan->staying[group_index] & plan->home) == 0 ? plan->home : 0;
    uint32_t chosen = NODES_MAX, least = UINT32_MAX;
    for (uint32_t i = 0; i < plan->nodes->count; i++) {
        const uint32_t in_zone =
            node_count(plan->staying[group_index] & plan->usable & plan->zones[i]);
        const uint32_t rank = 2 * in_zone + ((sought & node_bit(i)) == 0);
        const uint32_t weight = rank * (RANGES_MAX + 1) + plan->load[i];
        if ((free & node_bit(i)) != 0 && weight < least) {
            least = weight;
            chosen = i;
        }
    }
    return chosen;
}

/* Returns the group's replica on a draining node, or 0. */
static uint64_t find_draining(const struct plan *plan, uint32_t group_index)
{
    const struct placed *placed = &plan->placement->groups[group_index];
    for (uint32_t i = 0; i < placed->count; i++) {
        const uint32_t at = find_node(plan->nodes, placed->list[i].node);
        if (!placed->list[i].leaving && at < NODES_MAX &&
            (plan->living & ~plan->usable & node_bit(at)) != 0)
            return placed->list[i].number;
    }
    return 0;
}

/* Returns the group's size in voters, at least `least`, and at most `whole`. An even number is
 * rounded down, since the last voter adds no tolerance of failures. */
static uint32_t size_of(const struct plan *plan, uint32_t group_index, uint32_t least)
{
    const struct placed *placed = &plan->placement->groups[group_index];
    uint32_t voters = 0;
    bool recorded = false;
    for (uint32_t i = 0; i < placed->count; i++) {
        voters += placed->list[i].votes && !placed->list[i].leaving;
        recorded |= placed->list[i].votes;
    }
    if (voters % 2 == 0 && voters > 0)
        voters--;
    if (voters < least)
        voters = least;
    if (voters < MOVED_REPLICAS_MIN)
        voters = MOVED_REPLICAS_MIN;
    return recorded && voters < plan->whole ? voters : plan->whole;
}

/* Returns the replicas that the group keeps, even if some are on unusable nodes. One that could not
 * grow to `whole` yet is repaired at its present size, or the replacement for a dead voter would
 * wait for a second learner, for which there is no node. */
static uint32_t whole_of(const struct plan *plan, uint32_t group_index)
{
    return size_of(plan, group_index, plan->wanted);
}

/* A group does not grow on the strength of a node that is away. Each new leader of the system group
 * waits anew for such a node, so groups would otherwise grow and shrink again and again. */
static bool lacks_replica(const struct plan *plan, uint32_t group_index)
{
    const uint32_t kept = node_count(plan->staying[group_index] & plan->usable);
    return kept < plan->wanted && kept < size_of(plan, group_index, plan->present);
}

static bool next_add(const struct plan *plan, uint32_t group_index, struct plan_step *ret_step)
{
    /* If all the group's replicas are down, none could add a new one, which would stay empty. */
    if (plan->nodes->leaderless[group_index] || !lacks_replica(plan, group_index) ||
        (plan->placed[group_index] & plan->there) == 0)
        return false;
    /* If a replica on a draining node still serves, this is an ordinary move. */
    const bool moves = node_count(plan->staying[group_index] & plan->living) >= plan->wanted;
    const uint32_t node = moves && !may_move(plan) ? NODES_MAX : choose_node(plan, group_index);
    if (node == NODES_MAX)
        return false;
    *ret_step = (struct plan_step){
        .kind = PLAN_ADD,
        .group_index = group_index,
        .what = plan->nodes->list[node].id,
        .leaves = moves && plan->wanted >= whole_of(plan, group_index)
                      ? find_draining(plan, group_index)
                      : 0,
    };
    return true;
}

/* Picks the replica to remove: on an unusable node, else by fullest zone, then fullest node. */
static uint64_t choose_leaving(const struct plan *plan, uint32_t group_index)
{
    const struct placed *placed = &plan->placement->groups[group_index];
    uint64_t chosen = 0;
    uint32_t most = 0;
    for (uint32_t i = 0; i < placed->count; i++) {
        const uint32_t at = find_node(plan->nodes, placed->list[i].node);
        if (placed->list[i].leaving)
            continue;
        if (at == NODES_MAX || (plan->usable & node_bit(at)) == 0)
            return placed->list[i].number;
        const uint32_t in_zone = node_count(plan->staying[group_index] & plan->zones[at]);
        const uint32_t weight = in_zone * (RANGES_MAX + 1) + plan->load[at];
        if (weight > most && !is_last_at_home(plan, group_index, at)) {
            most = weight;
            chosen = placed->list[i].number;
        }
    }
    return chosen;
}

/* A replica on an absent node may be the last copy of some data. It is removed only when the group
 * has as many others as it keeps. */
static bool next_leave(const struct plan *plan, uint32_t group_index, struct plan_step *ret_step)
{
    const uint32_t kept = node_count(plan->staying[group_index] & plan->usable);
    const bool others = placement_staying(plan->placement, group_index) > kept;
    const uint32_t whole = whole_of(plan, group_index);
    if (plan->nodes->leaderless[group_index] || (others ? kept < whole : kept <= whole))
        return false;
    *ret_step = (struct plan_step){
        .kind = PLAN_LEAVE, .group_index = group_index, .what = choose_leaving(plan, group_index)};
    return true;
}

/* --- Rebalancing ------------------------------------------------------------------------------ */

/* Returns the nodes to which the group's replica on `from` could move. */
static uint64_t other_nodes(const struct plan *plan, uint32_t group_index, uint32_t from)
{
    const uint64_t others = plan->staying[group_index] & ~node_bit(from);
    const uint64_t allowed = is_last_at_home(plan, group_index, from) ? plan->home : plan->usable;
    uint64_t free = allowed & plan->steady & ~plan->staying[group_index];
    for (uint64_t rest = others; rest != 0; rest &= rest - 1) {
        const uint64_t zone = plan->zones[node_first(rest)];
        if (node_count(others & zone) >= plan->zone_most)
            free &= ~zone;
    }
    return free;
}

void plan_move(const struct plan *plan, uint32_t group_index, uint32_t from, uint32_t to,
               struct plan_step *ret_step)
{
    uint64_t leaves = 0;
    const struct placed *placed = &plan->placement->groups[group_index];
    for (uint32_t i = 0; i < placed->count; i++) {
        if (placed->list[i].node == plan->nodes->list[from].id)
            leaves = placed->list[i].number;
    }
    CHECK(leaves != 0);
    *ret_step = (struct plan_step){.kind = PLAN_ADD,
                                   .group_index = group_index,
                                   .what = plan->nodes->list[to].id,
                                   .leaves = leaves};
}

/* Moves the replica on the fullest of the nodes `from` that can go to one of the nodes `to`. */
static bool next_between(const struct plan *plan, uint32_t group_index, uint64_t from, uint64_t to,
                         struct plan_step *ret_step)
{
    if (from == 0 || !may_move(plan) || !is_at_rest(plan, group_index))
        return false;
    uint32_t chosen = NODES_MAX;
    for (; from != 0; from &= from - 1) {
        const uint32_t node = node_first(from);
        if ((other_nodes(plan, group_index, node) & to) != 0 &&
            (chosen == NODES_MAX || plan->load[node] > plan->load[chosen]))
            chosen = node;
    }
    if (chosen == NODES_MAX)
        return false;
    const uint64_t free = other_nodes(plan, group_index, chosen) & to;
    plan_move(plan, group_index, chosen, node_least_loaded(free, plan->load), ret_step);
    return true;
}

static bool next_out_of_zone(const struct plan *plan, uint32_t group_index,
                             struct plan_step *ret_step)
{
    uint64_t crowded = 0;
    for (uint64_t rest = plan->staying[group_index]; rest != 0; rest &= rest - 1) {
        const uint64_t in_zone = plan->staying[group_index] & plan->zones[node_first(rest)];
        crowded |= node_count(in_zone) > plan->zone_most ? in_zone : 0;
    }
    return next_between(plan, group_index, crowded, plan->usable, ret_step);
}

static bool next_home(const struct plan *plan, uint32_t group_index, struct plan_step *ret_step)
{
    return plan->home != 0 && (plan->staying[group_index] & plan->home) == 0 &&
           next_between(plan, group_index, plan->staying[group_index], plan->home, ret_step);
}

/* Picks a range to move, preferably one that `from` does not lead, to avoid a leadership transfer.
 * Returns group_count if all candidates are already moving; the next move then waits for them. */
static uint32_t choose_range(const struct plan *plan, uint32_t from, uint32_t to)
{
    uint32_t chosen = plan->placement->group_count;
    for (uint32_t group_index = 0; group_index + 1 < plan->placement->group_count; group_index++) {
        if ((plan->staying[group_index] & node_bit(from)) == 0 || !is_at_rest(plan, group_index) ||
            (other_nodes(plan, group_index, from) & node_bit(to)) == 0)
            continue;
        chosen = group_index;
        if (plan->leader[group_index] != from)
            break;
    }
    return chosen;
}

static bool is_even(const struct plan *plan)
{
    uint32_t least = UINT32_MAX, most = 0;
    for (uint32_t i = 0; i < plan->nodes->count; i++) {
        if ((plan->usable & node_bit(i)) == 0)
            continue;
        least = plan->load[i] < least ? plan->load[i] : least;
        most = plan->load[i] > most ? plan->load[i] : most;
    }
    return most <= least + 1;
}

typedef void graph_fn(struct move_graph *graph, uint32_t from, uint64_t to);

/* Adds the moves of the range's replicas to the graph, or removes them. */
static void update_replica_moves(const struct plan *plan, uint32_t group_index, bool resting,
                                 struct move_graph *graph, graph_fn *update)
{
    if (!(resting ? is_at_rest(plan, group_index) : is_whole(plan, group_index)))
        return;
    for (uint64_t rest = plan->staying[group_index]; rest != 0; rest &= rest - 1)
        update(graph, node_first(rest), other_nodes(plan, group_index, node_first(rest)));
}

/* The best move may need a range that is still moving. To avoid waiting for it, a second pass takes
 * the moves of `resting` ranges that even the loads at once. */
static void balance_replicas(struct plan *plan, bool resting)
{
    if (is_full(plan) || !may_move(plan) || is_even(plan))
        return;
    struct move_graph graph = {0};
    for (uint32_t group_index = 0; is_range(plan, group_index); group_index++)
        update_replica_moves(plan, group_index, resting, &graph, move_graph_add);
    uint32_t from, to;
    while (!is_full(plan) && may_move(plan) &&
           move_graph_find(&graph, plan->usable, plan->load, &from, &to)) {
        const uint32_t group_index = choose_range(plan, from, to);
        if (group_index == plan->placement->group_count ||
            (resting && plan->load[to] + 2 > plan->load[from]))
            return;
        struct plan_step step;
        plan_move(plan, group_index, from, to, &step);
        update_replica_moves(plan, group_index, resting, &graph, move_graph_remove);
        plan_add_step(plan, &step);
        update_replica_moves(plan, group_index, resting, &graph, move_graph_add);
    }
}

/* --- A round ---------------------------------------------------------------------------------- */

typedef bool next_fn(const struct plan *plan, uint32_t group_index, struct plan_step *ret_step);

/* The system group goes first, because it holds all other metadata. */
static void plan_each_group(struct plan *plan, next_fn *next)
{
    const uint32_t groups = plan->placement->group_count;
    struct plan_step step;
    for (uint32_t i = 0; i < groups; i++) {
        while (!is_full(plan) && next(plan, (i + groups - 1) % groups, &step))
            plan_add_step(plan, &step);
    }
}

static uint32_t plan_steps(struct plan *plan, struct plan_step *ret_steps, uint32_t steps_max)
{
    plan->steps = ret_steps;
    plan->step_count = 0;
    plan->steps_max = steps_max;
    plan_each_group(plan, next_add);
    plan_each_group(plan, next_leave);
    plan_each_group(plan, next_out_of_zone);
    plan_each_group(plan, next_home);
    balance_replicas(plan, false);
    if (plan->moving_bytes > 0)
        balance_replicas(plan, true);
    for (bool swapped = true; swapped && !is_full(plan);)
        swapped = plan_balance_leaders(plan);
    return plan->step_count;
}

uint32_t plan_round(struct placement *placement, const struct plan_nodes *nodes, uint32_t replicas,
                    struct plan_step *ret_steps, uint32_t steps_max)
{
    struct plan plan;
    if (!plan_init(&plan, placement, nodes, replicas))
        return 0;
    plan.changed = placement;
    return plan_steps(&plan, ret_steps, steps_max);
}

/* --- Obstacles -------------------------------------------------------------------------------- */

/* Returns the first group with a leader and a leaving replica, or group_count. */
static uint32_t find_moving(const struct plan *plan)
{
    uint32_t group_index = 0;
    while (group_index < plan->placement->group_count &&
           (plan->nodes->leaderless[group_index] || !has_leaving(plan->placement, group_index)))
        group_index++;
    return group_index;
}

/* Returns the first leaderless group with a replica that is leaving or on an unusable node. */
static uint32_t find_leaderless(const struct plan *plan)
{
    uint32_t group_index = 0;
    while (group_index < plan->placement->group_count &&
           (!plan->nodes->leaderless[group_index] ||
            (!has_leaving(plan->placement, group_index) &&
             (plan->staying[group_index] & ~plan->usable) == 0)))
        group_index++;
    return group_index;
}

/* Returns a draining node that has a staying replica, or NODES_MAX. */
static uint32_t find_overloaded(const struct plan *plan)
{
    uint64_t holders = 0;
    for (uint32_t group_index = 0; group_index < plan->placement->group_count; group_index++)
        holders |= plan->staying[group_index];
    uint32_t at = 0;
    while (at < plan->nodes->count && (holders & plan->living & ~plan->usable & node_bit(at)) == 0)
        at++;
    return at < plan->nodes->count ? at : NODES_MAX;
}

/* Reports why no group may move, given that a move is wanted. */
static struct plan_wait move_obstacle(const struct plan *plan)
{
    if (plan->returns == 0)
        return (struct plan_wait){.obstacle = PLAN_BUSY, .group_index = find_moving(plan)};
    uint32_t away = 0;
    while ((plan->returns & node_bit(away)) == 0)
        away++;
    return (struct plan_wait){.obstacle = PLAN_AWAY, .node = plan->nodes->list[away].id};
}

void plan_waits(const struct placement *placement, const struct plan_nodes *nodes,
                uint32_t replicas, struct plan_wait *ret_wait)
{
    struct plan plan;
    struct plan_step steps[SWAP_STEPS];
    *ret_wait = (struct plan_wait){.obstacle = PLAN_FREE};
    if (!plan_init(&plan, placement, nodes, replicas) || plan_steps(&plan, steps, SWAP_STEPS) > 0)
        return;
    const struct plan_wait held = may_move(&plan) ? *ret_wait : move_obstacle(&plan);
    plan.returns = plan.moving_bytes = 0;
    const uint32_t leaderless = find_leaderless(&plan), overloaded = find_overloaded(&plan);
    if (held.obstacle != PLAN_FREE && plan_steps(&plan, steps, SWAP_STEPS) > 0)
        *ret_wait = held;
    else if (leaderless < placement->group_count)
        *ret_wait = (struct plan_wait){.obstacle = PLAN_LEADERLESS, .group_index = leaderless};
    else if (overloaded < NODES_MAX)
        *ret_wait =
            (struct plan_wait){.obstacle = PLAN_OVERLOADED, .node = nodes->list[overloaded].id};
}
