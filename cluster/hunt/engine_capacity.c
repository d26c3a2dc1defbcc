#include "cluster/hunt/engine_capacity.h"

#include "cluster/base/check.h"
#include "cluster/hunt/engine_internal.h"

void engine_raise_capacity(struct engine *engine, uint32_t players_max, uint32_t receipts_max)
{
    CHECK(players_max >= engine->config.players_max);
    CHECK(receipts_max >= engine->config.receipts_max);
    CHECK(players_max < UINT32_MAX / RECEIVED_PER_PLAYER);
    engine->config.players_max = players_max;
    engine->config.receipts_max = receipts_max;
    players_raise_capacity(&engine->players, players_max);
    corrections_raise_capacity(&engine->corrections, players_max);
    attempts_raise_capacity(&engine->attempts, players_max);
    engine->receipts.capacity = receipts_max;
    engine->received.capacity = players_max * RECEIVED_PER_PLAYER;
}

const char *resource_name(enum resource resource)
{
    static const char *const names[RESOURCE_COUNT] = {
        [RESOURCE_PLAYERS] = "players",
        [RESOURCE_FINDS] = "finds",
        [RESOURCE_CORRECTIONS] = "corrections",
        [RESOURCE_ATTEMPTS] = "attempts",
    };
    CHECK(resource < RESOURCE_COUNT);
    return names[resource];
}

struct usage engine_usage(const struct engine *engine, enum resource resource)
{
    switch (resource) {
    case RESOURCE_PLAYERS:
        return (struct usage){engine->players.count, engine->players.capacity};
    case RESOURCE_FINDS:
        return (struct usage){engine->receipts.count, engine->receipts.capacity};
    case RESOURCE_CORRECTIONS:
        return (struct usage){corrections_used(&engine->corrections, engine->level),
                              corrections_adjustments_max(&engine->corrections)};
    case RESOURCE_ATTEMPTS:
        return (struct usage){engine->attempts.count, attempts_hunt_max(&engine->attempts)};
    case RESOURCE_COUNT:
        break;
    }
    UNREACHABLE();
}

uint32_t engine_hunt_usage(const struct engine *engine, uint16_t hunt, enum resource resource)
{
    const struct share_tally *const tallies[RESOURCE_COUNT] = {
        [RESOURCE_PLAYERS] = &engine->players.by_hunt,
        [RESOURCE_FINDS] = &engine->receipts.by_hunt,
        [RESOURCE_CORRECTIONS] = &engine->corrections.by_hunt,
        [RESOURCE_ATTEMPTS] = &engine->attempts.by_hunt,
    };
    CHECK(resource < RESOURCE_COUNT);
    return share_held(tallies[resource], hunt);
}

bool engine_admits_attempt(const struct engine *engine, uint16_t hunt, bool needed)
{
    const struct attempts *attempts = &engine->attempts;
    const uint32_t held = share_held(&attempts->by_hunt, hunt);
    if (engine->level < LEVEL_ATTEMPT_LIMITS)
        return share_admits(held, attempts->count, attempts->capacity / (needed ? 1 : 2));
    const uint64_t limit = attempts_limit(1, share_held(&engine->players.by_hunt, hunt));
    if (needed)
        return engine_admits_attempts(engine, hunt, 1);
    return held < limit / 2 && held < attempts->capacity - attempts->count;
}

bool engine_admits_attempts(const struct engine *engine, uint16_t hunt, uint32_t count)
{
    const struct attempts *attempts = &engine->attempts;
    const uint64_t held = (uint64_t)share_held(&attempts->by_hunt, hunt) + count - 1;
    return held < attempts_limit(1, share_held(&engine->players.by_hunt, hunt)) &&
           share_admits(held, (uint64_t)attempts->count + count - 1, attempts->capacity);
}

uint64_t engine_collect_work(struct engine *engine)
{
    const uint64_t work = engine->work;
    engine->work = 0;
    return work;
}

const struct share_tally *engine_pending_claims(const struct engine *engine)
{
    return &engine->pending_claims;
}

const struct share_tally *engine_open_claims(const struct engine *engine)
{
    return &engine->open_claims;
}

const struct share_tally *engine_open_reactions(const struct engine *engine)
{
    return &engine->given.by_hunt;
}
