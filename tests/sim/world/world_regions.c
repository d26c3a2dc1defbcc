/* The setting `round_trip_ms`. In a quarter of the worlds an operator changes it at any time. In
 * half of these the nodes are in three regions, and are configured with the longest round trip.
 *
 * Uses its own random stream, so that a seed's other draws are unaffected. */
#include "tests/sim/world/world_internal.h"

#define CHANGE_EVERY_US_MAX 8000000

static void schedule(struct world *world)
{
    world->regions.next_us =
        world->now_us + rng_between(&world->regions.rng, 1, CHANGE_EVERY_US_MAX);
}

void regions_draw(struct world *world)
{
    struct world_regions *regions = &world->regions;
    rng_init(&regions->rng, world->options.seed * UINT64_C(0x9e3779b97f4a7c15) + 3535);
    regions->next_us = UINT64_MAX;
    if (!rng_chance(&regions->rng, 1, 4) || world->options.plain || world->noisy.happens)
        return;
    regions->varies = true;
    schedule(world);
    if (rng_chance(&regions->rng, 1, 2))
        return;
    /* The newest board is complete only if summaries arrive before the next epoch's are overdue. */
    const uint32_t most_ms =
        world->lasting.kind != OUTAGE_NONE ? world->settings.epoch_ms / 3 : ROUND_TRIP_MS_MAX;
    regions->longest_ms = (uint32_t)rng_between(&regions->rng, 20, most_ms);
    for (uint32_t i = 0; i < WORLD_REGIONS; i++)
        regions->trips_ms[i] = (uint32_t)rng_between(&regions->rng, 10, regions->longest_ms);
    regions->trips_ms[rng_below(&regions->rng, WORLD_REGIONS)] = regions->longest_ms;
    /* G11 holds if the setting allows for the detours. */
    for (uint32_t i = 0; i < WORLD_REGIONS && world->lasting.kind == OUTAGE_L; i++)
        regions->trips_ms[i] /= 2;
    world_trace(world, "regions: round trips of %u, %u and %u ms", regions->trips_ms[0],
                regions->trips_ms[1], regions->trips_ms[2]);
}

uint64_t regions_one_way_us(const struct world *world, uint32_t from, uint32_t to)
{
    const uint32_t a = from % WORLD_REGIONS, b = to % WORLD_REGIONS;
    return a == b ? 0 : UINT64_C(500) * world->regions.trips_ms[WORLD_REGIONS - a - b];
}

uint64_t regions_extend_us(const struct world *world, uint64_t base_us, uint32_t round_trips)
{
    const struct timeouts longest = timeouts_for(world->regions.varies ? ROUND_TRIP_MS_MAX : 0);
    return base_us + UINT64_C(1000) * timeouts_extend(&longest, 0, round_trips);
}

/* With 0, the nodes' configured value applies. `players_max` rises too, so that ranges log it. */
static void change(struct world *world, struct node *node)
{
    struct world_regions *regions = &world->regions;
    const uint32_t drawn_ms =
        (uint32_t)rng_between(&regions->rng, regions->longest_ms, ROUND_TRIP_MS_MAX);
    const uint32_t ms = rng_chance(&regions->rng, 1, 3) ? 0 : drawn_ms;
    const uint32_t players_max = cluster_live_settings(node->core)->players_max + 1000;
    const struct cluster_event event = {
        .kind = EVENT_SETTINGS,
        .settings_command = {.request_id = ++world->next_request_id,
                             .change = {.which = SETTING_ROUND_TRIP | SETTING_PLAYERS_MAX,
                                        .values = {.players_max = players_max,
                                                   .round_trip_ms = ms}}},
    };
    world_trace(world, "n%u: set round_trip_ms to %u", node->number + 1, ms);
    node_event(world, node, &event);
}

void regions_wake(struct world *world)
{
    if (world->now_us < world->regions.next_us)
        return;
    schedule(world);
    for (uint32_t i = 0; i < world->options.nodes && !world->report->failed; i++) {
        struct node *node = &world->nodes[i];
        uint64_t term;
        if (node->core != NULL && !faults_paused(world, node) &&
            cluster_leads(node->core, GROUP_SYSTEM, &term))
            change(world, node);
    }
}
