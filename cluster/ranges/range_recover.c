#include "cluster/ranges/range_recover.h"

#include "cluster/hunt/engine_delete_hunt.h"
#include "cluster/values/levels.h"
#include "cluster/base/check.h"
#include "cluster/base/hash.h"
#include "cluster/base/hlc.h"
#include "cluster/ranges/range_closing.h"
#include "cluster/ranges/range_state_internal.h"
#include "cluster/ranges/range_versions.h"

uint64_t range_recover_began(const struct range_state *state, uint16_t hunt)
{
    uint64_t began = engine_first_epoch(state->engine, hunt);
    for (uint32_t i = 0; i < state->coming_count; i++) {
        const struct coming *coming = &state->coming[i];
        if (coming->hunt == hunt && coming->promise == PROMISE_NONE && coming->active_from < began)
            began = coming->active_from;
    }
    return began;
}

static void forget_versions(struct range_state *state, uint16_t hunt)
{
    uint32_t kept = 0;
    for (uint32_t i = 0; i < state->coming_count; i++) {
        if (state->coming[i].hunt == hunt)
            definition_free(state->coming[i].definition);
        else
            state->coming[kept++] = state->coming[i];
    }
    state->coming_count = kept;
    definition_free(state->judging[hunt]);
    state->judging[hunt] = NULL;
    state->learned[hunt] = 0;
    state->ended.from[hunt] = 0;
}

enum status range_recover_forget(struct range_state *state, uint64_t hunts)
{
    CHECK(!state->graveyard.open);
    range_supplies_drop(&state->supplies, hunts);
    bool has_any = false;
    for (uint16_t hunt = 0; hunt < HUNTS_MAX; hunt++)
        has_any |= (hunts >> hunt & 1) != 0 && engine_board(state->engine, hunt) != NULL;
    if (has_any) {
        struct engine *left = engine_delete_hunt(state->engine, hunts);
        if (left == NULL)
            return STATUS_NO_MEMORY;
        engine_free(state->engine);
        state->engine = left;
        range_frozen_drop_views(&state->frozen);
    }
    for (uint16_t hunt = 0; hunt < HUNTS_MAX; hunt++) {
        if ((hunts >> hunt & 1) == 0)
            continue;
        forget_versions(state, hunt);
        range_versions_unfreeze(state, hunt);
        range_recover_set_pause(state, hunt, &(struct range_pause){0});
    }
    return STATUS_OK;
}

enum status range_recover_names(struct range_state *state, uint16_t hunt,
                                const struct definition_names *names)
{
    enum status status = STATUS_OK;
    for (uint16_t number = 0; number < names->count && status == STATUS_OK; number++) {
        struct treasure treasure = {.id = names->names[number], .number = number};
        const struct definition naming = {.treasure_count = 1, .treasures = &treasure};
        if (engine_treasure_id(state->engine, hunt, number) == NULL)
            status = engine_learn(state->engine, hunt, &naming);
    }
    return status;
}

struct range_pause range_recover_pause(const struct range_state *state, uint16_t hunt)
{
    CHECK(hunt < HUNTS_MAX);
    struct range_pause pause = {
        .number = state->pauses.newest[hunt].number,
        .since_us = state->pauses.newest[hunt].since_us,
        .until_epoch =
            (state->pauses.paused >> hunt & 1) != 0 ? RECORD_NO_EPOCH : state->open_epoch,
    };
    for (uint32_t i = 0; i < state->coming_count; i++) {
        const struct coming *coming = &state->coming[i];
        if (coming->hunt != hunt || coming->promise != PROMISE_NONE)
            continue;
        const uint32_t resumes = coming->resumed;
        if (resumes > pause.number)
            pause = (struct range_pause){resumes, pause.since_us, RECORD_NO_EPOCH};
        const bool ends_it = coming->definition->ends || resumes == pause.number;
        if (ends_it && coming->active_from < pause.until_epoch)
            pause.until_epoch = coming->active_from;
    }
    return pause;
}

void range_recover_set_pause(struct range_state *state, uint16_t hunt,
                             const struct range_pause *pause)
{
    CHECK(hunt < HUNTS_MAX);
    if (state->pauses.newest[hunt].number != pause->number)
        state->pauses.newest[hunt].since_us =
            range_closing_pause_start(state, hunt, pause->since_us, 0);
    state->pauses.newest[hunt].number = pause->number;
    state->pauses.paused &= ~(UINT64_C(1) << hunt);
    if (pause->number != 0 && pause->until_epoch > state->open_epoch)
        state->pauses.paused |= UINT64_C(1) << hunt;
}

enum status range_recover_begin(struct range_state *state,
                                const struct engine_settlement *settlement,
                                const uint32_t newest[HUNTS_MAX])
{
    CHECK(range_state_promise(state) == PROMISE_NONE);
    if (settlement->through + 1 != state->open_epoch)
        return STATUS_INVALID;
    const uint32_t decided = engine_undecided(state->engine, settlement->through);
    struct engine_settlement stamped = *settlement;
    stamped.hlc = hlc_add(state->last_hlc, 1);
    const enum status status = engine_settle(state->engine, &stamped);
    if (status != STATUS_OK)
        return status;
    if (state->level >= LEVEL_DECISIONS)
        state->last_hlc = hlc_add(state->last_hlc, decided);
    settling_fini(&state->settling);
    range_kept_fini(&state->kept);
    state->settle_next = state->open_epoch;
    state->kept.all_settled_next = state->open_epoch;
    for (uint32_t hunt = 0; hunt < HUNTS_MAX; hunt++) {
        if (state->learned[hunt] > newest[hunt])
            state->learned[hunt] = newest[hunt];
    }
    /* The ranges' tables may differ, and the ledgers that would align them are gone, so every range
     * announces its versions again. */
    if (state->level >= LEVEL_SUPPLY_TABLES)
        range_supplies_restart(&state->supplies, state->learned);
    state->digest = hash_chain(state->digest, &settlement->settled_digest, sizeof(uint64_t));
    return STATUS_OK;
}
