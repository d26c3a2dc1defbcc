/* Graceful stops, as for a rolling restart. A stopping node hands over its leaderships and finishes
 * what it has accepted, whatever happens to the others. It must exit within a deadline, and leave
 * no action unanswered.
 *
 * Uses its own random stream, so that a seed's other draws are unaffected. */
#include "tests/sim/world/world_internal.h"

/* The slowest request is a change of a hunt, which waits ten seconds for the ranges. */
#define STOP_US_MAX UINT64_C(12000000)
#define STOP_TRIPS  24

static void schedule(struct world *world)
{
    struct world_stops *stops = &world->stops;
    stops->next_us = world->now_us + rng_between(&stops->rng, 1, 2 * stops->every_us);
}

void stops_draw(struct world *world)
{
    struct world_stops *stops = &world->stops;
    rng_init(&stops->rng, world->options.seed * UINT64_C(0x9e3779b97f4a7c15) + 3737);
    stops->every_us = UINT64_C(1000) * rng_between(&stops->rng, 2000, 10000);
    stops->next_us = UINT64_MAX;
    if (rng_chance(&stops->rng, 1, 2) && !world->options.plain)
        schedule(world);
}

void stops_wake(struct world *world)
{
    if (world->now_us < world->stops.next_us)
        return;
    schedule(world);
    struct node *node = &world->nodes[rng_below(&world->stops.rng, world->options.nodes)];
    if (node->core == NULL || node->stopping_us != 0 || faults_paused(world, node))
        return;
    world_trace(world, "n%u: stop", node->number + 1);
    node->stopping_us = world->now_us;
    node_event(world, node, &(struct cluster_event){.kind = EVENT_STOP});
}

void stops_follow(struct world *world, struct node *node)
{
    if (node->stopping_us == 0)
        return;
    if (!cluster_busy(node->core) && disk_next_us(&node->disk) == UINT64_MAX) {
        delays_stopped(world, node);
        world->report->stops++;
        node_exit(world, node);
        return;
    }
    const uint64_t well_us = delays_well_since(world, node);
    const uint64_t since_us = well_us > node->stopping_us ? well_us : node->stopping_us;
    if (since_us < world->now_us &&
        world->now_us - since_us > regions_extend_us(world, STOP_US_MAX, STOP_TRIPS))
        world_fail(world, "liveness: n%u has not finished its graceful stop after %u ms",
                   node->number + 1, (unsigned)((world->now_us - since_us) / 1000));
}
