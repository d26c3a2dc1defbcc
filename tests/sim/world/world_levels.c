/* Rolling upgrades. A cluster is founded by nodes of the previous release.
 * They are upgraded one by one as they crash and restart, and some are downgraded
 * while that is still possible. An upgraded leader raises the level once all support it. When
 * the faults end, the rest are upgraded and the level must rise to the newest. Replicas move
 * meanwhile, and hunts are published just as it rises.
 *
 * Uses its own random stream, so that a seed's other draws are unaffected. */
#include "cluster/ranges/range_state.h"
#include "tests/sim/world/world_contest.h"

#define WAIT_MS_MAX 4000

/* The level that the previous release supports. */
#define PREVIOUS (LEVEL_NEWEST - 1)

void levels_draw(struct world *world)
{
    struct world_levels *levels = &world->levels;
    rng_init(&levels->rng, world->options.seed * UINT64_C(0x9e3779b97f4a7c15) + 1313);
    levels->upgrades = rng_chance(&levels->rng, 1, 3) && world->options.level == 0;
    levels->wait_ms = (uint32_t)rng_below(&levels->rng, WAIT_MS_MAX);
    levels->founding = levels->upgrades ? PREVIOUS : world->options.level;
    /* A cluster that stays at an earlier level has nodes of both releases. */
    const bool is_old = levels->founding != 0 && levels->founding < LEVEL_NEWEST;
    for (uint32_t i = 0; i < world->options.nodes && is_old; i++)
        world->nodes[i].knows = levels->upgrades || i % 2 == 0 ? PREVIOUS : LEVEL_NEWEST;
}

uint32_t levels_wait_ms(const struct world *world, const struct node *node)
{
    const bool raises = world->levels.upgrades && node->knows == LEVEL_NEWEST;
    return raises ? world->levels.wait_ms : UINT32_MAX;
}

void levels_boot(struct world *world, struct node *node)
{
    struct world_levels *levels = &world->levels;
    if (!levels->upgrades)
        return;
    /* Operators do not add a node with the release that they are upgrading from. */
    const bool joins =
        !node->links.in_cluster && (node->joins || node->number >= world->moves.founders);
    const bool changes = rng_chance(&levels->rng, 2, 3), returns = rng_chance(&levels->rng, 1, 6);
    const bool upgraded = node->boot > 1 && node->knows == PREVIOUS && changes;
    if (world->quiet || joins || node->disk.level > PREVIOUS || upgraded)
        node->knows = LEVEL_NEWEST;
    else if (node->boot > 1 && node->knows == LEVEL_NEWEST && returns && levels->risen <= PREVIOUS)
        node->knows = PREVIOUS;
    world_trace(world, "n%u: supports level %u", node->number + 1, node->knows);
}

void levels_end(struct world *world)
{
    for (uint32_t i = 0; i < world->options.nodes && world->levels.upgrades; i++) {
        struct node *node = &world->nodes[i];
        if (node->core == NULL || node->knows != PREVIOUS)
            continue;
        node_crash(world, node);
        node->restart_us = world->now_us + UINT64_C(1000000) * (i + 1);
    }
}

bool levels_risen(const struct world *world)
{
    for (uint32_t i = 0; i < world->options.nodes && world->levels.upgrades; i++) {
        const struct cluster *core = world->nodes[i].core;
        if (core == NULL || cluster_level(core) != LEVEL_NEWEST)
            return false;
    }
    return true;
}

static bool has_undecided(const struct system_state *system)
{
    for (uint32_t i = 0; i < system_state_hunts(system); i++) {
        if (hunt_undecided(system_state_hunt(system, i)) != NULL)
            return true;
    }
    return false;
}

/* Another node's ranges then stay at the old level, while the rest log versions of the new one. */
static void keep_one_behind(struct world *world, const struct node *risen)
{
    struct node *node = &world->nodes[rng_below(&world->levels.rng, world->options.nodes)];
    if (node != risen && !world->quiet)
        node->system_cut_until_us = world->now_us + rng_between(&world->levels.rng, 1, 15000000);
}

/* The leader proposes the level at its first tick after every node has marked its directory. */
static void publish_while_rising(struct world *world, const struct node *node)
{
    struct world_levels *levels = &world->levels;
    uint64_t term;
    const uint32_t level = cluster_level(node->core);
    if (level > levels->risen) {
        levels->risen = level;
        if (level > levels->founding)
            keep_one_behind(world, node);
        if (level == LEVEL_NEWEST) {
            world->report->rose_in_rollout = levels->undecided;
            contest_level_risen(world);
        }
    } else if (level == levels->risen && level < LEVEL_NEWEST &&
               cluster_leads(node->core, GROUP_SYSTEM, &term)) {
        struct cluster_level_view view;
        cluster_level_view(node->core, &view);
        levels->undecided = has_undecided(cluster_system(node->core));
        if (view.waits == LEVEL_WAITS_FOR_MARKS && view.count == 0 && levels->leaving < level) {
            levels->leaving = level;
            clients_redefine_all(world, world->climate.delay_us_max);
        }
    }
}

/* An older release would skip newer records, and its state would diverge. */
void levels_check(struct world *world, struct node *node)
{
    if (world->levels.upgrades)
        publish_while_rising(world, node);
    if (node->knows == 0 || node->knows == LEVEL_NEWEST)
        return;
    if (cluster_level(node->core) > node->knows)
        world_fail(world, "node %u does not support the cluster's level", node->number);
    for (uint32_t range = 0; range < world->settings.ranges; range++) {
        const struct range_state *state = cluster_range_state(node->core, range);
        if (state != NULL && range_state_level(state) > node->knows)
            world_fail(world, "node %u: range %u has records that the node does not support",
                       node->number, range);
    }
}
