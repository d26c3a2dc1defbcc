#include "cluster/ranges/range_versions.h"

#include <string.h>

#include "cluster/base/check.h"
#include "cluster/base/hlc.h"
#include "cluster/hunt/definition_share.h"
#include "cluster/ranges/range_state_internal.h"
#include "cluster/values/levels.h"

uint64_t range_state_promise(const struct range_state *state)
{
    uint64_t promise = PROMISE_NONE;
    for (uint32_t i = 0; i < state->coming_count; i++) {
        if (state->coming[i].promise < promise)
            promise = state->coming[i].promise;
    }
    return promise;
}

static void drop_coming(struct range_state *state, uint32_t at)
{
    state->coming_count--;
    memmove(&state->coming[at], &state->coming[at + 1],
            (state->coming_count - at) * sizeof state->coming[0]);
}

/* A deleted hunt's final version is a tombstone, and judges nothing. */
static void end_hunt(struct range_state *state, const struct coming *last)
{
    engine_end(state->engine, last->hunt);
    range_pauses_end(&state->pauses, last->hunt, range_state_pause(state, last->hunt));
    range_frozen_drop(&state->frozen, last->hunt);
    graveyard_take(&state->graveyard, state->judging[last->hunt]);
    graveyard_take(&state->graveyard, last->definition);
    state->judging[last->hunt] = NULL;
    state->ended.from[last->hunt] = last->active_from;
}

enum status range_versions_activate(struct range_state *state)
{
    uint32_t at = 0;
    while (at < state->coming_count) {
        const struct coming due = state->coming[at];
        if (due.promise != PROMISE_NONE || due.active_from > state->open_epoch) {
            at++;
            continue;
        }
        const enum status status =
            engine_activate(state->engine, due.hunt, due.version, due.definition, due.active_from);
        if (status != STATUS_OK)
            return status;
        if (due.definition->ends) {
            end_hunt(state, &due);
            drop_coming(state, at);
            continue;
        }
        range_pauses_end(&state->pauses, due.hunt, due.definition->resumes);
        graveyard_take(&state->graveyard, state->judging[due.hunt]);
        state->judging[due.hunt] = due.definition;
        drop_coming(state, at);
        uint64_t last;
        if (!definition_frozen(due.definition, state->epoch_ms, &last))
            range_frozen_drop(&state->frozen, due.hunt);
        else if (state->rules < LEVEL_FROZEN_FIXED)
            range_frozen_from(&state->frozen, due.hunt, last, &state->kept);
    }
    return STATUS_OK;
}

/* A run stops before a version becomes active, although only its first epoch has actions: other
 * ranges end their runs elsewhere, so the summary's tie rule must hold for every epoch that it
 * covers. */
uint64_t range_versions_run_end(const struct range_state *state, uint64_t epoch)
{
    uint64_t end = epoch;
    for (uint32_t i = 0; i < state->coming_count; i++) {
        const struct coming *coming = &state->coming[i];
        if (coming->promise != PROMISE_NONE)
            continue;
        CHECK(coming->active_from > state->open_epoch);
        if (coming->active_from - 1 < end)
            end = coming->active_from - 1;
    }
    return end;
}

/* Returns the last epoch that may open before the version is resolved: the current one, or the next
 * if less than a quarter of the current one remains, to leave time for RESOLVE. */
static uint64_t promise_at(const struct range_state *state, uint64_t stamp)
{
    const uint64_t latest = stamp > state->last_hlc ? stamp : state->last_hlc;
    const uint64_t stamped = epoch_of(latest, state->epoch_ms);
    const uint64_t epoch = stamped > state->open_epoch ? stamped : state->open_epoch;
    const uint64_t end = epoch_start(hlc_add(epoch, 1), state->epoch_ms);
    const uint64_t quarter = hlc_from_us(UINT64_C(250) * state->epoch_ms);
    return end > latest && end - latest < quarter ? epoch + 1 : epoch;
}

enum status range_versions_learn(struct range_state *state, const struct record *record,
                                 struct range_applied *applied)
{
    if (record->hunt >= HUNTS_MAX || record->version <= state->learned[record->hunt] ||
        state->coming_count == COMING_MAX) {
        applied->ignored = true;
        return STATUS_OK;
    }
    struct definition *definition;
    enum status status =
        definition_decode_shared(state->pool, &definition, record->body, record->body_bytes);
    if (status == STATUS_NO_MEMORY)
        return status;
    if (status != STATUS_OK) {
        applied->ignored = true;
        return STATUS_OK;
    }
    status = definition_rules(definition) > state->rules
                 ? STATUS_INVALID
                 : engine_learn(state->engine, record->hunt, definition);
    if (status != STATUS_OK) {
        definition_free(definition);
        applied->ignored = true;
        return status == STATUS_NO_MEMORY ? status : STATUS_OK;
    }
    state->learned[record->hunt] = record->version;
    state->ended.from[record->hunt] = 0; /* a recovery can bring the hunt back */
    state->coming[state->coming_count++] = (struct coming){
        .hunt = record->hunt,
        .version = record->version,
        .promise = promise_at(state, record->stamp),
        .definition = definition,
    };
    return STATUS_OK;
}

/* Shifts the times of a version that ends a pause. Returns false if out of memory. */
static bool move_times(struct range_state *state, struct coming *coming)
{
    const uint64_t start = epoch_start(coming->active_from, state->epoch_ms);
    struct definition *moved =
        definition_resumed_shared(state->pool, coming->definition, hlc_us(start) / 1000);
    if (moved == NULL)
        return false;
    graveyard_take(&state->graveyard, coming->definition);
    coming->definition = moved;
    return true;
}

enum status range_versions_resolve(struct range_state *state, const struct record *record,
                                   struct range_applied *applied)
{
    for (uint32_t at = 0; at < state->coming_count; at++) {
        struct coming *coming = &state->coming[at];
        if (coming->hunt != record->hunt || coming->version != record->version ||
            coming->promise == PROMISE_NONE)
            continue;
        if (record->epoch == RECORD_NO_EPOCH) {
            graveyard_take(&state->graveyard, coming->definition);
            drop_coming(state, at);
            return STATUS_OK;
        }
        coming->promise = PROMISE_NONE;
        coming->active_from = record->epoch;
        if (coming->definition->paused_at_ms != 0 && !move_times(state, coming))
            return STATUS_NO_MEMORY;
        return range_versions_activate(state);
    }
    applied->ignored = true;
    return STATUS_OK;
}

bool range_state_unresolved(const struct range_state *state, uint32_t at,
                            struct range_learned *ret_learned)
{
    for (uint32_t i = 0; i < state->coming_count; i++) {
        const struct coming *coming = &state->coming[i];
        if (coming->promise == PROMISE_NONE)
            continue;
        if (at > 0) {
            at--;
            continue;
        }
        *ret_learned = (struct range_learned){
            .hunt = coming->hunt, .version = coming->version, .promise = coming->promise};
        return true;
    }
    return false;
}

uint32_t range_state_learned(const struct range_state *state, uint16_t hunt)
{
    return hunt < HUNTS_MAX ? state->learned[hunt] : 0;
}

const struct name *range_state_hunt_id(const struct range_state *state, uint16_t hunt)
{
    for (uint32_t i = state->coming_count; i-- > 0;) {
        const struct coming *coming = &state->coming[i];
        if (coming->hunt != hunt)
            continue;
        const bool deleted = coming->definition->ends && coming->promise == PROMISE_NONE;
        return deleted ? NULL : &coming->definition->hunt;
    }
    return hunt < HUNTS_MAX && state->judging[hunt] != NULL ? &state->judging[hunt]->hunt : NULL;
}

bool range_state_hunt_ended(const struct range_state *state, uint16_t hunt)
{
    return range_state_learned(state, hunt) != 0 && range_state_hunt_id(state, hunt) == NULL;
}
