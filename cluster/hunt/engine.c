#include "cluster/hunt/engine.h"

#include <stdlib.h>

#include "cluster/base/check.h"
#include "cluster/hunt/engine_internal.h"

static enum status make_lists(struct engine *engine)
{
    const uint32_t players_max = engine->config.players_max;
    CHECK(players_max < UINT32_MAX / RECEIVED_PER_PLAYER);
    receipts_init(&engine->receipts, engine->config.receipts_max);
    received_init(&engine->received, players_max * RECEIVED_PER_PLAYER);
    decisions_init(&engine->decisions);
    if (corrections_init(&engine->corrections, players_max) != STATUS_OK ||
        attempts_init(&engine->attempts, players_max) != STATUS_OK ||
        players_init(&engine->players, players_max, engine->config.index_secret) != STATUS_OK)
        return STATUS_NO_MEMORY;
    return given_init(&engine->given);
}

struct engine *engine_new(const struct engine_config *config)
{
    CHECK(config->epoch_ms > 0);
    CHECK(config->players_max > 0);
    struct engine *engine = calloc(1, sizeof *engine);
    if (engine == NULL)
        return NULL;
    engine->config = *config;
    engine->level = LEVEL_FIRST;
    engine->ranks = engine_rank_new();
    if (engine->ranks != NULL && make_lists(engine) == STATUS_OK)
        return engine;
    engine_free(engine);
    return NULL;
}

void engine_strip(struct engine *engine)
{
    attempts_fini(&engine->attempts);
    decisions_fini(&engine->decisions);
    corrections_fini(&engine->corrections);
    given_fini(&engine->given);
    received_fini(&engine->received);
    awards_fini(&engine->awards);
    claims_fini(&engine->claims);
    receipts_fini(&engine->receipts);
    names_fini(&engine->divisions);
    names_fini(&engine->tags);
    names_fini(&engine->names);
    players_fini(&engine->players);
    if (engine->ranks != NULL)
        engine_rank_forget(engine->ranks);
}

void engine_free(struct engine *engine)
{
    if (engine == NULL)
        return;
    engine_strip(engine);
    for (uint32_t i = 0; i < HUNTS_MAX; i++)
        hunt_state_free(engine->hunts[i]);
    engine_rank_free(engine->ranks);
    free(engine);
}

struct hunt_state *engine_hunt(const struct engine *engine, uint16_t hunt)
{
    return hunt < HUNTS_MAX ? engine->hunts[hunt] : NULL;
}

void engine_share(struct engine *engine, struct intern_pool *pool)
{
    engine->pool = pool;
}

enum status engine_learn(struct engine *engine, uint16_t hunt, const struct definition *definition)
{
    if (hunt >= HUNTS_MAX)
        return STATUS_INVALID;
    engine->work += (uint64_t)WORK_TREASURE * definition->treasure_count;
    if (engine->hunts[hunt] != NULL)
        return hunt_state_learn(engine->hunts[hunt], definition);

    struct hunt_state *learned = hunt_state_new(engine->config.range, engine->pool);
    if (learned == NULL)
        return STATUS_NO_MEMORY;
    const enum status status = hunt_state_learn(learned, definition);
    if (status != STATUS_OK) {
        hunt_state_free(learned);
        return status;
    }
    engine->hunts[hunt] = learned;
    return STATUS_OK;
}

enum status engine_activate(struct engine *engine, uint16_t hunt, uint32_t version,
                            const struct definition *definition, uint64_t epoch)
{
    const enum status status = engine_learn(engine, hunt, definition);
    if (status != STATUS_OK)
        return status;
    return hunt_state_activate(engine->hunts[hunt], version, definition, epoch);
}

enum status engine_date_treasures(struct engine *engine, uint16_t hunt,
                                  const struct definition *definition, const uint64_t *first_epochs)
{
    CHECK(engine_hunt(engine, hunt) != NULL);
    return hunt_state_date(engine->hunts[hunt], definition, first_epochs);
}

bool engine_changes_supply(const struct engine *engine, uint16_t hunt,
                           const struct definition *definition)
{
    const struct hunt_state *known = engine_hunt(engine, hunt);
    return known != NULL && hunt_state_changes_supply(known, definition);
}
