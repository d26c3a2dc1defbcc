/* An organiser who pauses and resumes hunts at any time: during elections, at levels that do not
 * support it, and while versions are being activated. A hunt may still be paused at the end.
 *
 * Uses its own random stream, so that a seed's other draws are unaffected. */
#include <string.h>

#include "tests/sim/world/world_internal.h"

static void schedule(struct world *world)
{
    struct world_hunt_commands *hunt_commands = &world->hunt_commands;
    hunt_commands->next_us =
        world->now_us + rng_between(&hunt_commands->rng, 1, 2 * hunt_commands->every_us);
}

void hunt_commands_draw(struct world *world)
{
    struct world_hunt_commands *hunt_commands = &world->hunt_commands;
    rng_init(&hunt_commands->rng, world->options.seed * UINT64_C(0x9e3779b97f4a7c15) + 1515);
    hunt_commands->every_us = UINT64_C(1000) * rng_between(&hunt_commands->rng, 300, 4000);
    hunt_commands->next_us = UINT64_MAX;
    if (rng_chance(&hunt_commands->rng, 1, 2))
        schedule(world);
}

/* Returns the leader or, if there is none, any node, which will reject the command. */
static struct node *entry_node(struct world *world)
{
    uint64_t term;
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        struct node *node = &world->nodes[i];
        if (node->core != NULL && cluster_leads(node->core, GROUP_SYSTEM, &term))
            return node;
    }
    return &world->nodes[rng_below(&world->hunt_commands.rng, world->options.nodes)];
}

static bool is_scripted(const struct world *world, const struct hunt *hunt)
{
    for (uint32_t i = 0; i < world->hunt_count; i++) {
        if (strcmp(world->hunts[i].name, hunt->name.text) == 0)
            return world->hunts[i].scripted;
    }
    return false;
}

static void command(struct world *world, struct node *node)
{
    struct rng *rng = &world->hunt_commands.rng;
    const struct system_state *system = cluster_system(node->core);
    const uint32_t hunts = system_state_hunts(system);
    const struct hunt *hunt =
        hunts > 0 ? system_state_hunt(system, (uint32_t)rng_below(rng, hunts)) : NULL;
    const bool extends = rng_chance(rng, 1, 2), twice = rng_chance(rng, 1, 8);
    if (hunt == NULL || hunt->ended_from != 0 || is_scripted(world, hunt))
        return;
    const bool paused = hunt->pause.number != 0 && hunt->pause.until_epoch == RECORD_NO_EPOCH;
    const struct cluster_event event = {
        .kind = EVENT_HUNT,
        .hunt_command = {.request_id = ++world->next_request_id,
                         .kind = paused != twice ? HUNT_RESUME : HUNT_PAUSE,
                         .hunt = hunt->number,
                         .extends = extends},
    };
    world_trace(world, "%s: %s", hunt->name.text,
                event.hunt_command.kind == HUNT_PAUSE ? "pause" : "resume");
    node_event(world, node, &event);
}

void hunt_commands_wake(struct world *world)
{
    if (world->now_us < world->hunt_commands.next_us)
        return;
    schedule(world);
    struct node *node = entry_node(world);
    if (node->core != NULL && !faults_paused(world, node))
        command(world, node);
}

uint64_t hunt_commands_next_us(const struct world *world)
{
    return world->hunt_commands.next_us;
}

bool hunt_commands_insist(struct world *world)
{
    return !world->quiet && rng_chance(&world->hunt_commands.rng, 1, 2);
}
