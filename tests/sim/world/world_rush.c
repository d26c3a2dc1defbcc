/* Rushes for limited treasures. In each epoch, players of all ranges compete for the next treasure
 * of a hunt, and each version of that hunt changes the supplies, and adds and removes treasures.
 * Ranges that hear of a version late then report other supplies than the rest.
 *
 * Uses its own random stream, so that a seed's other draws are unaffected. */
#include "tests/sim/world/world_internal.h"

#define TREASURES  200 /* one for each epoch of a lasting outage */
#define SUPPLY_TOP 8
#define PLAYERS    16
#define CLAIMS     4 /* per request */
#define REQUESTS   3 /* per epoch and hunt */

void rush_draw(struct world *world)
{
    struct world_rush *rush = &world->rush;
    rng_init(&rush->rng, world->options.seed * UINT64_C(0x9e3779b97f4a7c15) + 4343);
    rush->happens = rng_chance(&rush->rng, 1, 4) && !world->options.what_if;
}

/* Points decay from a treasure's first epoch, which a range that skips versions must be sent. */
struct definition *rush_definition(struct world *world, const char *name)
{
    struct rng *rng = &world->rush.rng;
    struct definition *definition = clients_plain_hunt(name, TREASURES);
    uint16_t kept = 1;
    for (uint16_t i = 1; i < TREASURES; i++) {
        struct treasure treasure = definition->treasures[i];
        treasure.supply = (uint32_t)rng_between(rng, 1, SUPPLY_TOP);
        treasure.points = 1000;
        treasure.decay_per_ms = 100;
        treasure.decay_points = 1;
        if (rng_chance(rng, 3, 4))
            definition->treasures[kept++] = treasure;
    }
    definition->treasure_count = kept;
    definition->ties = rng_chance(rng, 1, 2) ? TIES_SHARED : TIES_FIRST;
    return definition;
}

static void send_claims(struct world *world, const struct played_hunt *hunt)
{
    struct world_rush *rush = &world->rush;
    struct action claims[CLAIMS];
    for (uint32_t i = 0; i < CLAIMS; i++) {
        claims[i] = (struct action){
            .kind = ACTION_CLAIM,
            .hunt = hunt->number,
            .seq = ++rush->seq,
            .player.bytes = {'r', (uint8_t)rng_below(&rush->rng, PLAYERS)},
            .x = PLAIN_SPACING * (int32_t)(1 + world_epoch(world) % (TREASURES - 1)),
        };
    }
    clients_send(world, claims, CLAIMS);
}

void rush_wake(struct world *world)
{
    struct world_rush *rush = &world->rush;
    if (world->now_us < rush->next_us)
        return;
    const uint64_t every_us = UINT64_C(1000) * world->settings.epoch_ms / REQUESTS;
    rush->next_us = world->now_us + rng_between(&rush->rng, 1, 2 * every_us);
    for (uint32_t i = 0; i < world->hunt_count; i++) {
        if (world->hunts[i].rush && world->hunts[i].known && !world->hunts[i].succeeded)
            send_claims(world, &world->hunts[i]);
    }
}
