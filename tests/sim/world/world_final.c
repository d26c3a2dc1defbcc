/* Final results. An organiser ends hunts at any time, and the next upload reopens them. Once the
 * faults have ended, every hunt that has ended must become final on every node. Whether a board may
 * be final is for the checker to say (world_observer.h).
 *
 * Uses its own random stream, so that a seed's other draws are unaffected. */
#include "tests/sim/world/world_internal.h"

void final_draw(struct world *world)
{
    rng_init(&world->final.rng, world->options.seed * UINT64_C(0x9e3779b97f4a7c15) + 2323);
    world->final.ends_hunts = rng_chance(&world->final.rng, 1, 4);
}

void final_choose(struct world *world, struct played_hunt *hunt)
{
    struct rng *rng = &world->final.rng;
    struct definition *wanted = hunt->wanted;
    if (!world->final.ends_hunts || hunt->definition == NULL || !rng_chance(rng, 1, 2))
        return;
    wanted->has_opens_at = false;
    wanted->has_closes_at = true;
    wanted->closes_at_ms =
        (int64_t)((WORLD_START_US + world->now_us) / 1000) - 2000 + (int64_t)rng_below(rng, 6000);
}

/* Returns the first epoch that begins after the hunt has ended, or UINT64_MAX. A pause that began
 * before the end postpones it. */
static uint64_t ended_from(const struct world *world, const struct hunt *hunt)
{
    const struct hunt_version *newest = hunt_newest_active(hunt);
    if (newest == NULL || !newest->definition->has_closes_at)
        return UINT64_MAX;
    const uint64_t end_ms =
        (uint64_t)newest->definition->closes_at_ms + newest->definition->late_ms;
    const uint64_t epoch = (end_ms + world->settings.epoch_ms - 1) / world->settings.epoch_ms;
    const bool held = hunt->pause.number != 0 && hunt->pause.since_us < 1000 * end_ms;
    return held && hunt->pause.until_epoch > epoch ? hunt->pause.until_epoch : epoch;
}

uint64_t final_last_epoch(const struct world *world)
{
    uint64_t last = world_epoch(world);
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        const struct cluster *core = world->nodes[i].core;
        for (uint32_t n = 0; core != NULL && n < system_state_hunts(cluster_system(core)); n++) {
            const struct hunt *hunt = system_state_hunt(cluster_system(core), n);
            const uint64_t ended = ended_from(world, hunt);
            if (ended != UINT64_MAX && ended > last && ended == hunt->pause.until_epoch)
                last = ended;
        }
    }
    return last;
}

struct global_board *final_complete_board(const struct cluster *core)
{
    uint64_t complete;
    return merge_complete(cluster_merge(core), &complete) ? cluster_board(core, complete) : NULL;
}

/* With epochs shorter than a round trip, a node's newest board can be partial all the time. */
static bool is_overdue(const struct world *world, const struct cluster *core,
                       const struct hunt *hunt, uint64_t epoch)
{
    if (hunt->ended_from != 0 || ended_from(world, hunt) > epoch)
        return false;
    struct global_board *board = final_complete_board(core);
    const bool overdue = board == NULL || !cluster_board_final(core, board, hunt->number);
    global_board_release(board);
    return overdue;
}

bool final_reached(const struct world *world, uint64_t epoch)
{
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        const struct cluster *core = world->nodes[i].core;
        for (uint32_t n = 0; core != NULL && n < system_state_hunts(cluster_system(core)); n++) {
            if (is_overdue(world, core, system_state_hunt(cluster_system(core), n), epoch))
                return false;
        }
    }
    return true;
}
