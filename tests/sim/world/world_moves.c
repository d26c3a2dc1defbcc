/* Replica moves. In some worlds, and in all with an even or large number of nodes, not every node
 * holds every range. Nodes join the founders, are drained and undrained, lose their disks and
 * return empty under their old names, are replaced by a machine with another name and address, or
 * stay down until their replicas are moved. When the faults end, placement must converge. The
 * operator only removes the machines that are gone, and cancels drains that depended on them.
 *
 * A disk is lost only while all its data is also on other nodes, since nothing more is guaranteed.
 * Uses its own random stream, so that a seed's other draws are unaffected. */
#include <stdio.h>

#include "cluster/base/check.h"
#include "cluster/system/placement.h"
#include "tests/sim/world/world_internal.h"

#define ZONES 3

/* How often the operator tries to remove a member that is gone, once the faults are over. */
#define REMOVE_US 500000

void moves_new_machine(struct world *world, uint32_t number)
{
    struct member *member = &world->members[number];
    const unsigned machine = ++world->moves.machines;
    char name[16];
    const int length = snprintf(name, sizeof name, "n%u", machine);
    CHECK(name_set(&member->name, name, (size_t)length) == STATUS_OK);
    (void)snprintf(member->http, sizeof member->http, "10.0.0.%u:80", machine);
    (void)snprintf(member->peer, sizeof member->peer, "tcp://10.0.0.%u:90", machine);
}

static void name_zones(struct world *world)
{
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        char name[8];
        const int length = snprintf(name, sizeof name, "z%u", (unsigned)(i % ZONES));
        CHECK(name_set(&world->members[i].zone, name, (size_t)length) == STATUS_OK);
    }
}

static void schedule(struct world *world)
{
    struct world_moves *moves = &world->moves;
    moves->next_us = world->now_us + rng_between(&moves->rng, 1, 2 * moves->every_us);
}

void moves_draw(struct world *world)
{
    struct world_moves *moves = &world->moves;
    struct rng *rng = &moves->rng;
    rng_init(rng, world->options.seed * UINT64_C(0x9e3779b97f4a7c15) + 4711);
    const bool even = world->options.nodes % 2 == 0;
    const bool large = world->options.nodes > REPLICAS_MAX;
    const bool happen = rng_chance(rng, 1, 2) || even || large || world->lasting.replicas != 0,
               fewer = rng_chance(rng, 3, 4);
    const uint32_t replace_after_ms = (uint32_t)rng_between(rng, 500, 8000);
    moves->zones = rng_chance(rng, 1, 3);
    moves->every_us = UINT64_C(1000) * rng_between(rng, 300, 6000);
    moves->founders = world->rough.grows ? 1 : world->options.nodes;
    moves->next_us = UINT64_MAX;
    if (!happen || world->options.plain || world->options.nodes < 3 ||
        (world->options.level != 0 && world->lasting.replicas == 0))
        return;
    moves->happen = true;
    world->settings.founding_replicas = large ? 5 : world->options.nodes - even;
    if (fewer && world->settings.founding_replicas > 3)
        world->settings.founding_replicas -= 2;
    if (world->lasting.replicas != 0)
        world->settings.founding_replicas = world->lasting.replicas;
    world->settings.replace_after_ms = replace_after_ms;
    if (!world->rough.grows)
        moves->founders = world->settings.founding_replicas;
    if (moves->zones)
        name_zones(world);
    schedule(world);
}

/* --- Cluster state ---------------------------------------------------------------------------- */

/* Returns the system group's leader with the newest term, or NULL. */
static struct node *system_leader(struct world *world)
{
    struct node *leader = NULL;
    uint64_t newest = 0, term = 0;
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        const struct cluster *core = world->nodes[i].core;
        if (core != NULL && cluster_leads(core, GROUP_SYSTEM, &term) && term > newest) {
            newest = term;
            leader = &world->nodes[i];
        }
    }
    return leader;
}

/* Returns true if all nodes are up and have the same system state. */
static bool all_know(const struct world *world, const struct system_state *system)
{
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        const struct node *node = &world->nodes[i];
        if (node->core == NULL || faults_paused(world, node) ||
            system_state_digest(cluster_system(node->core)) != system_state_digest(system))
            return false;
    }
    return system_state_settings(system) != NULL;
}

/* Counts the members that keep their replicas. */
static uint32_t count_full(const struct world *world, const struct system_state *system)
{
    uint32_t full = 0;
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        const struct member *member = system_state_find_member(system, world->nodes[i].id);
        full += member != NULL && member->member_state != MEMBER_STATE_DRAINING;
    }
    return full;
}

static bool holds(const struct node *node, uint32_t group)
{
    return node->core != NULL && cluster_voters(node->core, group) > 0;
}

/* Returns true if the group has all its voters, on the planned nodes, and no other replica. */
static bool is_whole(const struct world *world, const struct system_state *system,
                     uint32_t group_index, uint32_t copies)
{
    const struct placement *placement = system_state_placement(system);
    const uint32_t group = group_index == world->settings.ranges ? GROUP_SYSTEM : group_index;
    const uint32_t voters = placement_voters(copies, copies);
    uint32_t placed = 0;
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        const struct node *node = &world->nodes[i];
        uint64_t number;
        const bool here = placement_find(placement, group_index, node->id, &number);
        if (holds(node, group) != here || (here && cluster_voters(node->core, group) != voters))
            return false;
        placed += here;
    }
    return placed == copies && placement->groups[group_index].count == copies &&
           placement_staying(placement, group_index) == copies;
}

static bool all_whole(struct world *world)
{
    struct node *leader = system_leader(world);
    if (leader == NULL)
        return false;
    const struct system_state *system = cluster_system(leader->core);
    if (!all_know(world, system))
        return false;
    const uint32_t full = count_full(world, system);
    const uint32_t copies = full > 0 ? placement_copies(cluster_replicas(leader->core), full) : 0;
    for (uint32_t group_index = 0; group_index <= world->settings.ranges; group_index++) {
        if (copies == 0 || !is_whole(world, system, group_index, copies))
            return false;
    }
    return true;
}

/* --- Operator actions and disk loss ----------------------------------------------------------- */

void moves_command(struct world *world, uint64_t id, enum member_state member_state, bool forced)
{
    struct node *leader = system_leader(world);
    if (leader == NULL || faults_paused(world, leader))
        return;
    world_trace(world, "node %u: set member state %d", (unsigned)id, (int)member_state);
    const struct cluster_event event = {
        .kind = EVENT_MEMBER_STATE,
        .member_state = {.request_id = ++world->next_request_id,
                         .node = id,
                         .member_state = member_state,
                         .forced = forced},
    };
    node_event(world, leader, &event);
}

/* The node comes back empty, under a new id. */
static void empty_disk(struct world *world, struct node *node)
{
    if (node->core != NULL)
        node_crash(world, node);
    else
        links_reset(world, node);
    disk_fini(&node->disk);
    disk_init(&node->disk);
    node->id += 1000;
    node->joins = true;
    node->links.in_cluster = false;
    node->links.remembered_count = 0;
    world->members[node->number].id = node->id;
}

static bool can_lose(struct world *world, const struct node *node)
{
    return node->core != NULL && all_whole(world);
}

/* The node keeps its name and address. */
static void lose_disk(struct world *world, struct node *node)
{
    if (!can_lose(world, node))
        return;
    world_trace(world, "n%u: disk lost", node->number + 1);
    empty_disk(world, node);
    world->report->disks_lost++;
}

static void retire(struct world *world, struct node *node)
{
    struct world_moves *moves = &world->moves;
    CHECK(moves->departed_count < sizeof moves->departed / sizeof moves->departed[0]);
    world_trace(world, "n%u: replaced by a new machine", node->number + 1);
    moves->departed[moves->departed_count++] = node->id;
    moves_new_machine(world, node->number);
    empty_disk(world, node);
    world->report->retired++;
}

/* Raises the level without waiting for the nodes that are down. The level must still wait if groups
 * need them. */
static void raise_without_the_absent(struct world *world)
{
    struct node *leader = system_leader(world);
    if (!world->levels.upgrades || leader == NULL || faults_paused(world, leader))
        return;
    struct level_command command = {.mode = LEVEL_RAISE, .level = cluster_level(leader->core) + 1};
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        if (world->nodes[i].core == NULL)
            command.without[command.without_count++] = world->nodes[i].id;
    }
    if (command.level > LEVEL_NEWEST || leader->knows != LEVEL_NEWEST)
        return;
    world_trace(world, "level %u without %u nodes", command.level, command.without_count);
    node_event(world, leader,
               &(struct cluster_event){.kind = EVENT_LEVEL, .level_command = &command});
}

bool moves_left_out(const struct world *world, const struct node *node)
{
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        const struct cluster *core = world->nodes[i].core;
        if (core != NULL && system_state_left_out(cluster_system(core), node->id))
            return true;
    }
    return false;
}

/* Replaces the nodes that were left out of an upgrade, whose directories are unusable. */
static void retire_left_out(struct world *world)
{
    for (uint32_t i = 0; i < world->options.nodes && world->levels.upgrades; i++) {
        if (!moves_left_out(world, &world->nodes[i]))
            continue;
        world->report->left_out++;
        retire(world, &world->nodes[i]);
    }
}

/* The removal is rejected while the member is considered alive or is needed. */
static void remove_departed(struct world *world)
{
    struct world_moves *moves = &world->moves;
    const struct node *leader = system_leader(world);
    if (moves->departed_count == 0 || leader == NULL || !cluster_system_caught_up(leader->core))
        return;
    const uint64_t id = moves->departed[moves->departed_count - 1];
    if (system_state_find_member(cluster_system(leader->core), id) == NULL)
        moves->departed_count--;
    else
        moves_command(world, id, MEMBER_STATE_REMOVED, false);
}

/* A drain that depended on a member that was later removed, or on fewer replicas, waits for another
 * node, and reports it. */
static void undrain_where_needed(struct world *world)
{
    const struct node *leader = system_leader(world);
    if ((world->report->retired == 0 && !world->raise.undrains) || leader == NULL)
        return;
    const struct system_state *system = cluster_system(leader->core);
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        const struct member *member = system_state_find_member(system, world->nodes[i].id);
        if (member != NULL && member->member_state == MEMBER_STATE_DRAINING &&
            count_full(world, system) < cluster_replicas(leader->core)) {
            moves_command(world, member->id, MEMBER_STATE_FULL, false);
            return;
        }
    }
}

/* Keeps the node down long enough that it may be replaced. */
static void stay_away(struct world *world, struct node *node)
{
    if (node->core != NULL)
        node_crash(world, node);
    const uint64_t patience_us = UINT64_C(1000) * world->settings.replace_after_ms;
    node->restart_us = world->now_us + rng_between(&world->moves.rng, 1, 3 * patience_us);
}

void moves_wake(struct world *world)
{
    struct world_moves *moves = &world->moves;
    if (world->now_us < moves->next_us)
        return;
    retire_left_out(world);
    remove_departed(world);
    if (world->quiet) {
        undrain_where_needed(world);
        moves->next_us = world->now_us + REMOVE_US;
        return;
    }
    struct node *node = &world->nodes[rng_below(&moves->rng, world->options.nodes)];
    const bool forced = rng_chance(&moves->rng, 1, 3);
    switch (rng_below(&moves->rng, 7)) {
    case 0:
    case 1:
        moves_command(world, node->id, MEMBER_STATE_DRAINING, forced);
        break;
    case 2:
        moves_command(world, node->id, MEMBER_STATE_FULL, false);
        break;
    case 3:
        lose_disk(world, node);
        break;
    case 4:
        if (moves->departed_count < WORLD_NODES_MAX && can_lose(world, node))
            retire(world, node);
        break;
    case 5:
        raise_without_the_absent(world);
        break;
    default:
        stay_away(world, node);
    }
    schedule(world);
}

uint64_t moves_next_us(const struct world *world)
{
    return world->moves.next_us;
}

/* --- At the end ------------------------------------------------------------------------------- */

struct share {
    uint32_t least, most;
};

static void add_to(struct share *share, uint32_t count)
{
    share->least = count < share->least ? count : share->least;
    share->most = count > share->most ? count : share->most;
}

static uint32_t count_ranges(const struct world *world, const struct node *node, bool leads)
{
    uint32_t count = 0;
    for (uint32_t range = 0; range < world->settings.ranges; range++)
        count += leads ? cluster_serves(node->core, range) : holds(node, range);
    return count;
}

/* Checks the balance among nodes that are not draining. With zones, a node may hold more replicas
 * because its zone has no other node. */
static bool is_even(const struct world *world, const struct system_state *system)
{
    struct share replicas = {.least = UINT32_MAX}, leaders = replicas;
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        const struct node *node = &world->nodes[i];
        const struct member *member = system_state_find_member(system, node->id);
        if (member == NULL || node->core == NULL)
            return false;
        if (member->member_state != MEMBER_STATE_DRAINING)
            add_to(&replicas, count_ranges(world, node, false));
        if (member->member_state == MEMBER_STATE_FULL)
            add_to(&leaders, count_ranges(world, node, true));
        else if (count_ranges(world, node, true) > 0)
            return false;
    }
    return world->moves.zones ||
           (replicas.most <= replicas.least + 1 && leaders.most <= leaders.least + 1);
}

bool moves_done(struct world *world)
{
    struct node *leader = system_leader(world);
    return !world->moves.happen || (world->moves.departed_count == 0 && all_whole(world) &&
                                    is_even(world, cluster_system(leader->core)));
}
