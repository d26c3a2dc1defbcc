#include "cluster/system/plan.h"

#include <string.h>

#include "cluster/base/check.h"

/* A set of nodes is a bitmap, indexed by position in the node list. */
_Static_assert(NODES_MAX <= 64, "a set of nodes fits into a word");

/* The planner's derived view of the cluster. */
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
    uint32_t zone_most;                     /* limit of a group's replicas per zone */
    uint64_t zones[NODES_MAX];              /* the nodes in each node's zone */
    uint32_t load[NODES_MAX];               /* staying range replicas per node */
    uint64_t staying[PLACEMENT_GROUPS_MAX]; /* nodes with a staying replica of the group */
    uint64_t placed[PLACEMENT_GROUPS_MAX];  /* nodes with any replica of the group */
    bool may_move;                          /* another group may move just to rebalance */
};

static uint64_t bit(uint32_t at)
{
    return UINT64_C(1) << at;
}

static uint32_t count(uint64_t set)
{
    uint32_t bits = 0;
    for (; set != 0; set &= set - 1)
        bits++;
    return bits;
}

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
        plan->zones[i] = bit(i);
        for (uint32_t j = 0; j < plan->nodes->count; j++) {
            if (plan->nodes->list[i].zone != 0 &&
                plan->nodes->list[i].zone == plan->nodes->list[j].zone)
                plan->zones[i] |= bit(j);
        }
        zones += (plan->usable & bit(i)) != 0 && (seen & bit(i)) == 0;
        seen |= plan->usable & bit(i) ? plan->zones[i] : 0;
    }
    plan->zone_most = (plan->wanted + zones - 1) / zones;
}

static void index_groups(struct plan *plan)
{
    for (uint32_t place = 0; place < plan->placement->group_count; place++) {
        const struct placed *placed = &plan->placement->groups[place];
        for (uint32_t i = 0; i < placed->count; i++) {
            const uint32_t at = find_node(plan->nodes, placed->list[i].node);
            if (at == NODES_MAX)
                continue;
            plan->placed[place] |= bit(at);
            if (placed->list[i].leaving)
                continue;
            plan->staying[place] |= bit(at);
            plan->load[at] += place + 1 < plan->placement->group_count;
        }
    }
}

static bool has_leaving(const struct placement *placement, uint32_t place)
{
    return placement_staying(placement, place) < placement->groups[place].count;
}

uint32_t plan_moving(const struct placement *placement, const struct plan_nodes *nodes)
{
    uint32_t moving = 0;
    for (uint32_t place = 0; place < placement->group_count; place++)
        moving += !nodes->leaderless[place] && has_leaving(placement, place);
    return moving;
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
        plan->usable |= node->absent || node->drains ? 0 : bit(i);
        plan->living |= node->absent ? 0 : bit(i);
        plan->there |= node->away ? 0 : bit(i);
        plan->returns |= node->away && !node->absent ? bit(i) : 0;
        plan->able |= node->passive ? 0 : plan->usable & bit(i);
        plan->steady |= node->unsteady ? 0 : bit(i);
        plan->home |= node->preferred ? plan->able & bit(i) : 0;
    }
    if (plan->usable == 0)
        return false;
    plan->wanted = placement_copies(replicas, count(plan->usable));
    plan->whole = placement_copies(replicas, nodes->count);
    plan->may_move = plan->returns == 0 && plan_moving(placement, nodes) < PLAN_MOVES_MAX;
    index_zones(plan);
    index_groups(plan);
    return true;
}

/* --- Replica counts --------------------------------------------------------------------------- */

static bool is_last_at_home(const struct plan *plan, uint32_t place, uint32_t node)
{
    return (plan->staying[place] & plan->home) == bit(node);
}

/* Picks the node for a new replica. Prefers one with a leaving replica, which already has the data;
 * then the zone with the fewest of the group's replicas; then a home node, if the group lacks one;
 * then the least loaded node. Returns NODES_MAX if there is none. */
static uint32_t choose_node(const struct plan *plan, uint32_t place)
{
    const uint64_t back = plan->placed[place] & ~plan->staying[place] & plan->usable;
    const bool full = plan->placement->groups[place].count == PLACED_MAX;
    const uint64_t free = full ? back : back != 0 ? back : plan->usable & ~plan->placed[place];
    const uint64_t sought = (plan->staying[place] & plan->home) == 0 ? plan->home : 0;
    uint32_t chosen = NODES_MAX, least = UINT32_MAX;
    for (uint32_t i = 0; i < plan->nodes->count; i++) {
        const uint32_t in_zone = count(plan->staying[place] & plan->usable & plan->zones[i]);
        const uint32_t rank = 2 * in_zone + ((sought & bit(i)) == 0);
        const uint32_t weight = rank * (RANGES_MAX + 1) + plan->load[i];
        if ((free & bit(i)) != 0 && weight < least) {
            least = weight;
            chosen = i;
        }
    }
    return chosen;
}

/* Returns the group's replica on a draining node, or 0. */
static uint64_t find_draining(const struct plan *plan, uint32_t place)
{
    const struct placed *placed = &plan->placement->groups[place];
    for (uint32_t i = 0; i < placed->count; i++) {
        const uint32_t at = find_node(plan->nodes, placed->list[i].node);
        if (!placed->list[i].leaving && at < NODES_MAX &&
            (plan->living & ~plan->usable & bit(at)) != 0)
            return placed->list[i].number;
    }
    return 0;
}

static bool next_place(const struct plan *plan, uint32_t place, struct plan_step *ret_step)
{
    /* If all the group's replicas are down, none could add a new one, which would stay empty. */
    if (plan->nodes->leaderless[place] ||
        count(plan->staying[place] & plan->usable) >= plan->wanted ||
        (plan->placed[place] & plan->there) == 0)
        return false;
    /* If a replica on a draining node still serves, this is an ordinary move. */
    const bool moves = count(plan->staying[place] & plan->living) >= plan->wanted;
    const uint32_t node = moves && !plan->may_move ? NODES_MAX : choose_node(plan, place);
    if (node == NODES_MAX)
        return false;
    *ret_step = (struct plan_step){
        .kind = PLAN_PLACE,
        .place = place,
        .what = plan->nodes->list[node].id,
        .leaves = moves && plan->wanted >= plan->whole ? find_draining(plan, place) : 0,
    };
    return true;
}

/* Picks the replica to remove: on an unusable node, else by fullest zone, then fullest node. */
static uint64_t choose_leaving(const struct plan *plan, uint32_t place)
{
    const struct placed *placed = &plan->placement->groups[place];
    uint64_t chosen = 0;
    uint32_t most = 0;
    for (uint32_t i = 0; i < placed->count; i++) {
        const uint32_t at = find_node(plan->nodes, placed->list[i].node);
        if (placed->list[i].leaving)
            continue;
        if (at == NODES_MAX || (plan->usable & bit(at)) == 0)
            return placed->list[i].number;
        const uint32_t in_zone = count(plan->staying[place] & plan->zones[at]);
        const uint32_t weight = in_zone * (RANGES_MAX + 1) + plan->load[at];
        if (weight > most && !is_last_at_home(plan, place, at)) {
            most = weight;
            chosen = placed->list[i].number;
        }
    }
    return chosen;
}

/* A replica on an absent node may be the last copy of some data. It is removed only when the group
 * has as many others as the full membership could hold. */
static bool next_leave(const struct plan *plan, uint32_t place, struct plan_step *ret_step)
{
    const uint32_t kept = count(plan->staying[place] & plan->usable);
    const bool others = placement_staying(plan->placement, place) > kept;
    if (plan->nodes->leaderless[place] || (others ? kept < plan->whole : kept <= plan->whole))
        return false;
    *ret_step =
        (struct plan_step){.kind = PLAN_LEAVE, .place = place, .what = choose_leaving(plan, place)};
    return true;
}

/* --- Rebalancing ------------------------------------------------------------------------------ */

/* The graph of possible moves between nodes, with their loads. */
struct move_graph {
    uint64_t from;            /* participating nodes */
    const uint32_t *load;     /* per node */
    uint64_t next[NODES_MAX]; /* possible destinations from each node */
};

/* Returns the least loaded destination from this node, or NODES_MAX. */
static uint32_t least_of(const struct move_graph *move_graph, uint32_t from)
{
    uint32_t least = NODES_MAX;
    for (uint32_t to = 0; to < NODES_MAX; to++) {
        if ((move_graph->next[from] & bit(to)) != 0 &&
            (least == NODES_MAX || move_graph->load[to] < move_graph->load[least]))
            least = to;
    }
    return least;
}

/* Finds the last move of the shortest chain from a node with load `most` to one with at least two
 * fewer, by breadth-first search. */
static bool find_move_from(const struct move_graph *move_graph, uint32_t most, uint32_t *ret_from,
                           uint32_t *ret_to)
{
    uint64_t reached = 0;
    uint32_t queue[NODES_MAX], queued = 0;
    for (uint32_t i = 0; i < NODES_MAX; i++) {
        if ((move_graph->from & bit(i)) != 0 && move_graph->load[i] == most) {
            queue[queued++] = i;
            reached |= bit(i);
        }
    }
    for (uint32_t at = 0; at < queued; at++) {
        const uint32_t least = least_of(move_graph, queue[at]);
        if (least < NODES_MAX && move_graph->load[least] + 2 <= most) {
            *ret_from = queue[at];
            *ret_to = least;
            return true;
        }
        const uint64_t next = move_graph->next[queue[at]] & ~reached;
        for (uint32_t to = 0; to < NODES_MAX; to++) {
            if ((next & bit(to)) != 0)
                queue[queued++] = to;
        }
        reached |= next;
    }
    return false;
}

/* Starts from the most loaded nodes, then tries less loaded ones. Moves from those open no path for
 * the former, so this also terminates. */
static bool find_move(const struct move_graph *move_graph, uint32_t *ret_from, uint32_t *ret_to)
{
    for (uint32_t below = UINT32_MAX;;) {
        uint32_t most = 0;
        for (uint32_t i = 0; i < NODES_MAX; i++) {
            if ((move_graph->from & bit(i)) != 0 && move_graph->load[i] < below &&
                move_graph->load[i] > most)
                most = move_graph->load[i];
        }
        if (most < 2)
            return false;
        if (find_move_from(move_graph, most, ret_from, ret_to))
            return true;
        below = most;
    }
}

/* Returns true if the group is led and has just the desired staying replicas, on usable nodes. */
static bool is_whole(const struct plan *plan, uint32_t place)
{
    return !plan->nodes->leaderless[place] && (plan->staying[place] & ~plan->usable) == 0 &&
           count(plan->staying[place]) == plan->wanted &&
           placement_staying(plan->placement, place) == plan->wanted;
}

/* Like is_whole(), and no replica is leaving. */
static bool is_at_rest(const struct plan *plan, uint32_t place)
{
    return is_whole(plan, place) && plan->placement->groups[place].count == plan->wanted;
}

/* Returns the nodes to which the group's replica on `from` could move. */
static uint64_t other_nodes(const struct plan *plan, uint32_t place, uint32_t from)
{
    const uint64_t others = plan->staying[place] & ~bit(from);
    const uint64_t allowed = is_last_at_home(plan, place, from) ? plan->home : plan->usable;
    uint64_t free = allowed & plan->steady & ~plan->staying[place];
    for (uint32_t i = 0; i < plan->nodes->count; i++) {
        if ((others & bit(i)) != 0 && count(others & plan->zones[i]) >= plan->zone_most)
            free &= ~plan->zones[i];
    }
    return free;
}

static void move(const struct plan *plan, uint32_t place, uint32_t from, uint32_t to,
                 struct plan_step *ret_step)
{
    uint64_t leaves = 0;
    const struct placed *placed = &plan->placement->groups[place];
    for (uint32_t i = 0; i < placed->count; i++) {
        if (placed->list[i].node == plan->nodes->list[from].id)
            leaves = placed->list[i].number;
    }
    CHECK(leaves != 0);
    *ret_step = (struct plan_step){
        .kind = PLAN_PLACE, .place = place, .what = plan->nodes->list[to].id, .leaves = leaves};
}

/* Returns NODES_MAX for the empty set. */
static uint32_t least_loaded(const struct plan *plan, uint64_t set)
{
    uint32_t least = NODES_MAX;
    for (uint32_t i = 0; i < plan->nodes->count; i++) {
        if ((set & bit(i)) != 0 && (least == NODES_MAX || plan->load[i] < plan->load[least]))
            least = i;
    }
    return least;
}

static bool next_out_of_zone(const struct plan *plan, uint32_t place, struct plan_step *ret_step)
{
    if (!is_at_rest(plan, place))
        return false;
    for (uint32_t from = 0; from < plan->nodes->count; from++) {
        if ((plan->staying[place] & bit(from)) == 0 ||
            count(plan->staying[place] & plan->zones[from]) <= plan->zone_most)
            continue;
        const uint32_t to = least_loaded(plan, other_nodes(plan, place, from));
        if (to == NODES_MAX)
            continue;
        move(plan, place, from, to, ret_step);
        return true;
    }
    return false;
}

/* Moves a replica to a home node if the group has none there, from the fullest node that can. */
static bool next_home(const struct plan *plan, uint32_t place, struct plan_step *ret_step)
{
    if (plan->home == 0 || (plan->staying[place] & plan->home) != 0 || !is_at_rest(plan, place))
        return false;
    uint32_t from = NODES_MAX;
    for (uint32_t i = 0; i < plan->nodes->count; i++) {
        if ((plan->staying[place] & bit(i)) != 0 &&
            (other_nodes(plan, place, i) & plan->home) != 0 &&
            (from == NODES_MAX || plan->load[i] > plan->load[from]))
            from = i;
    }
    if (from == NODES_MAX)
        return false;
    move(plan, place, from, least_loaded(plan, plan->home & plan->steady), ret_step);
    return true;
}

static bool leads(const struct plan *plan, uint32_t place, uint32_t node)
{
    const struct placed_replica *leader = placement_leader(plan->placement, place);
    return leader != NULL && leader->node == plan->nodes->list[node].id;
}

/* Picks a range to move, preferably one that `from` does not lead, to avoid a leadership transfer.
 * Returns group_count if all candidates are already moving; the next move then waits for them. */
static uint32_t choose_range(const struct plan *plan, uint32_t from, uint32_t to)
{
    uint32_t chosen = plan->placement->group_count;
    for (uint32_t place = 0; place + 1 < plan->placement->group_count; place++) {
        if ((plan->staying[place] & bit(from)) == 0 || !is_at_rest(plan, place) ||
            (other_nodes(plan, place, from) & bit(to)) == 0)
            continue;
        chosen = place;
        if (!leads(plan, place, from))
            break;
    }
    return chosen;
}

static bool next_even(const struct plan *plan, struct plan_step *ret_step)
{
    struct move_graph move_graph = {.from = plan->usable, .load = plan->load};
    for (uint32_t place = 0; place + 1 < plan->placement->group_count; place++) {
        for (uint32_t i = 0; i < plan->nodes->count && is_whole(plan, place); i++) {
            if ((plan->staying[place] & bit(i)) != 0)
                move_graph.next[i] |= other_nodes(plan, place, i);
        }
    }
    uint32_t from, to;
    if (!find_move(&move_graph, &from, &to))
        return false;
    const uint32_t place = choose_range(plan, from, to);
    if (place == plan->placement->group_count)
        return false;
    move(plan, place, from, to, ret_step);
    return true;
}

static bool is_even(const struct plan *plan)
{
    uint32_t least = UINT32_MAX, most = 0;
    for (uint32_t i = 0; i < plan->nodes->count; i++) {
        if ((plan->usable & bit(i)) == 0)
            continue;
        least = plan->load[i] < least ? plan->load[i] : least;
        most = plan->load[i] > most ? plan->load[i] : most;
    }
    return most <= least + 1;
}

/* --- Leaders ---------------------------------------------------------------------------------- */

struct leading {
    uint64_t able;            /* nodes that may lead now */
    uint32_t load[NODES_MAX]; /* ranges for which each is the preferred leader */
};

/* Returns the nodes among which the range's leader is chosen, whether or not they hold it. */
static uint64_t peers_of(const struct plan *plan, const struct leading *leading, uint32_t place)
{
    const uint64_t home = leading->able & plan->home;
    return (plan->staying[place] & home) != 0 ? home : leading->able & ~home;
}

/* Returns NODES_MAX if there is no preferred leader, or its node should not lead the range. */
static uint32_t leader_of(const struct plan *plan, const struct leading *leading, uint32_t place)
{
    const struct placed_replica *leader = placement_leader(plan->placement, place);
    const uint32_t at = leader != NULL ? find_node(plan->nodes, leader->node) : NODES_MAX;
    return at < NODES_MAX && (peers_of(plan, leading, place) & bit(at)) != 0 ? at : NODES_MAX;
}

static void lead(const struct plan *plan, uint32_t place, uint32_t node, struct plan_step *ret_step)
{
    uint64_t number;
    const bool there = placement_find(plan->placement, place, plan->nodes->list[node].id, &number);
    CHECK(there);
    *ret_step = (struct plan_step){.kind = PLAN_LEAD, .place = place, .what = number};
}

/* Returns true if the node would lead the range if each node led a contiguous share. */
static bool is_in_share(const struct plan *plan, const struct leading *leading, uint32_t place,
                        uint32_t node)
{
    const uint32_t ranges = plan->placement->group_count - 1;
    const uint64_t peers = peers_of(plan, leading, place);
    const uint32_t turn = (uint32_t)((uint64_t)place * count(peers) / ranges);
    return (peers & bit(node)) != 0 && count(peers & (bit(node) - 1)) == turn;
}

/* Prefers the node whose contiguous share includes the range, or else the one that leads fewest. */
static uint32_t choose_leader(const struct plan *plan, const struct leading *leading,
                              uint32_t place)
{
    const uint64_t able = peers_of(plan, leading, place) & plan->staying[place];
    uint32_t chosen = NODES_MAX;
    for (uint32_t i = 0; i < plan->nodes->count; i++) {
        if ((able & bit(i)) == 0)
            continue;
        if (is_in_share(plan, leading, place, i))
            return i;
        if (chosen == NODES_MAX || leading->load[i] < leading->load[chosen])
            chosen = i;
    }
    return chosen;
}

/* Picks a range whose leadership can move between these nodes, preferably in the share of `to`. */
static uint32_t choose_led(const struct plan *plan, const struct leading *leading, uint32_t from,
                           uint32_t to)
{
    uint32_t chosen = plan->placement->group_count;
    for (uint32_t place = 0; place + 1 < plan->placement->group_count; place++) {
        if (leader_of(plan, leading, place) != from || (plan->staying[place] & bit(to)) == 0)
            continue;
        if (is_in_share(plan, leading, place, to))
            return place;
        if (chosen == plan->placement->group_count || is_in_share(plan, leading, chosen, from))
            chosen = place;
    }
    CHECK(chosen < plan->placement->group_count);
    return chosen;
}

static bool next_lead(const struct plan *plan, struct plan_step *ret_step)
{
    struct leading leading = {.able = plan->able & plan->steady};
    struct move_graph move_graph = {.load = leading.load};
    const uint32_t ranges = plan->placement->group_count - 1;
    for (uint32_t place = 0; place < ranges; place++) {
        const uint32_t leader = leader_of(plan, &leading, place);
        if (leader == NODES_MAX)
            continue;
        leading.load[leader]++;
        move_graph.next[leader] |= plan->staying[place] & peers_of(plan, &leading, place);
    }
    for (uint32_t place = 0; place < ranges; place++) {
        const uint32_t node = leader_of(plan, &leading, place) == NODES_MAX
                                  ? choose_leader(plan, &leading, place)
                                  : NODES_MAX;
        if (node == NODES_MAX)
            continue;
        lead(plan, place, node, ret_step);
        return true;
    }
    uint32_t from, to;
    move_graph.from = leading.able;
    if (!find_move(&move_graph, &from, &to))
        return false;
    lead(plan, choose_led(plan, &leading, from, to), to, ret_step);
    return true;
}

/* --- Next step -------------------------------------------------------------------------------- */

typedef bool next_fn(const struct plan *plan, uint32_t place, struct plan_step *ret_step);

/* The system group goes first, because it holds all other metadata. */
static bool next_of_any(const struct plan *plan, next_fn *next, struct plan_step *ret_step)
{
    const uint32_t groups = plan->placement->group_count;
    for (uint32_t i = 0; i < groups; i++) {
        if (next(plan, (i + groups - 1) % groups, ret_step))
            return true;
    }
    return false;
}

static bool next_step(const struct plan *plan, struct plan_step *ret_step)
{
    if (next_of_any(plan, next_place, ret_step) || next_of_any(plan, next_leave, ret_step))
        return true;
    if (plan->may_move &&
        (next_of_any(plan, next_out_of_zone, ret_step) || next_of_any(plan, next_home, ret_step) ||
         (!is_even(plan) && next_even(plan, ret_step))))
        return true;
    return next_lead(plan, ret_step);
}

bool plan_next(const struct placement *placement, const struct plan_nodes *nodes, uint32_t replicas,
               struct plan_step *ret_step)
{
    struct plan plan;
    return plan_init(&plan, placement, nodes, replicas) && next_step(&plan, ret_step);
}

/* --- Obstacles -------------------------------------------------------------------------------- */

/* Returns the first group with a leader and a leaving replica, or group_count. */
static uint32_t find_moving(const struct plan *plan)
{
    uint32_t place = 0;
    while (place < plan->placement->group_count &&
           (plan->nodes->leaderless[place] || !has_leaving(plan->placement, place)))
        place++;
    return place;
}

/* Returns the first leaderless group with a replica that is leaving or on an unusable node. */
static uint32_t find_leaderless(const struct plan *plan)
{
    uint32_t place = 0;
    while (place < plan->placement->group_count &&
           (!plan->nodes->leaderless[place] ||
            (!has_leaving(plan->placement, place) && (plan->staying[place] & ~plan->usable) == 0)))
        place++;
    return place;
}

/* Returns a draining node that has a staying replica, or NODES_MAX. */
static uint32_t find_overloaded(const struct plan *plan)
{
    uint64_t holders = 0;
    for (uint32_t place = 0; place < plan->placement->group_count; place++)
        holders |= plan->staying[place];
    uint32_t at = 0;
    while (at < plan->nodes->count && (holders & plan->living & ~plan->usable & bit(at)) == 0)
        at++;
    return at < plan->nodes->count ? at : NODES_MAX;
}

/* Reports why no group may move, given that a move is wanted. */
static struct plan_wait move_obstacle(const struct plan *plan)
{
    if (plan->returns == 0)
        return (struct plan_wait){.obstacle = PLAN_BUSY, .place = find_moving(plan)};
    uint32_t away = 0;
    while ((plan->returns & bit(away)) == 0)
        away++;
    return (struct plan_wait){.obstacle = PLAN_AWAY, .node = plan->nodes->list[away].id};
}

void plan_waits(const struct placement *placement, const struct plan_nodes *nodes,
                uint32_t replicas, struct plan_wait *ret_wait)
{
    struct plan plan;
    struct plan_step step;
    *ret_wait = (struct plan_wait){.obstacle = PLAN_FREE};
    if (!plan_init(&plan, placement, nodes, replicas) || next_step(&plan, &step))
        return;
    const bool held = !plan.may_move;
    plan.may_move = true;
    const uint32_t leaderless = find_leaderless(&plan), overloaded = find_overloaded(&plan);
    if (held && next_step(&plan, &step))
        *ret_wait = move_obstacle(&plan);
    else if (leaderless < placement->group_count)
        *ret_wait = (struct plan_wait){.obstacle = PLAN_LEADERLESS, .place = leaderless};
    else if (overloaded < NODES_MAX)
        *ret_wait =
            (struct plan_wait){.obstacle = PLAN_OVERLOADED, .node = nodes->list[overloaded].id};
}
