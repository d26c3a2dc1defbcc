/* Faults that hit many nodes at once: all restart in any order, as after a power cut; or about half
 * stay down for many epochs, while the players keep retrying and the other ranges continue.
 *
 * Uses its own random stream, so that a seed's other draws are unaffected. */
#include "tests/sim/world/world_internal.h"

/* Nodes come back within this time of each other. */
#define SPREAD_US 2000000

#define OUTAGE_US_MIN 15000000
#define OUTAGE_US_MAX 60000000

void outages_draw(struct world *world)
{
    struct world_outages *outages = &world->outages;
    struct rng *rng = &outages->rng;
    rng_init(rng, world->options.seed * UINT64_C(0x9e3779b97f4a7c15) + 2323);
    const uint64_t span_us = UINT64_C(1000000) * world->options.seconds;
    const bool restarts = rng_chance(rng, 1, 2) && !world->options.plain;
    const bool lasts = rng_chance(rng, 1, 6) && !world->options.plain;
    outages->restart_us = restarts ? rng_between(rng, span_us / 3, span_us) : UINT64_MAX;
    outages->outage_us = lasts ? rng_between(rng, span_us / 3, span_us) : UINT64_MAX;
    outages->length_us = lasts ? rng_between(rng, OUTAGE_US_MIN, OUTAGE_US_MAX) : 0;
}

static void stop(struct world *world, struct node *node, uint64_t away_us)
{
    if (node->core != NULL)
        node_crash(world, node);
    node->restart_us = world->now_us + away_us + rng_between(&world->outages.rng, 1000, SPREAD_US);
}

void outages_wake(struct world *world)
{
    struct world_outages *outages = &world->outages;
    if (world->now_us >= outages->restart_us) {
        outages->restart_us = UINT64_MAX;
        world->report->full_restarts++;
        world_trace(world, "all nodes restart");
        for (uint32_t i = 0; i < world->options.nodes; i++) {
            if (world->nodes[i].core != NULL)
                stop(world, &world->nodes[i], 0);
        }
    }
    if (world->now_us >= outages->outage_us) {
        outages->outage_us = UINT64_MAX;
        world->report->outages++;
        world_trace(world, "an outage of %u ms", (unsigned)(outages->length_us / 1000));
        for (uint32_t i = 0; i < world->options.nodes; i++) {
            if (rng_chance(&outages->rng, 1, 2))
                stop(world, &world->nodes[i], outages->length_us);
        }
    }
}

uint64_t outages_next_us(const struct world *world)
{
    const struct world_outages *outages = &world->outages;
    return outages->restart_us < outages->outage_us ? outages->restart_us : outages->outage_us;
}
