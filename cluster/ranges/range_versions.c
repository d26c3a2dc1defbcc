#include "cluster/ranges/range_versions.h"

#include <string.h>

#include "cluster/base/check.h"
#include "cluster/base/hlc.h"
#include "cluster/hunt/definition_share.h"
#include "cluster/hunt/work.h"
#include "cluster/legacy/cut_ledgers.h"
#include "cluster/ranges/range_state_internal.h"
#include "cluster/ranges/version_record.h"
#include "cluster/values/levels.h"

static void drop_coming(struct range_state *state, uint32_t at)
{
    state->coming_count--;
    memmove(&state->coming[at], &state->coming[at + 1],
            (state->coming_count - at) * sizeof state->coming[0]);
}

void range_versions_discard(struct range_state *state, uint32_t at)
{
    graveyard_add(&state->graveyard, state->coming[at].definition);
    drop_coming(state, at);
}

enum status range_versions_admit(struct range_state *state, const struct record *record,
                                 struct definition *definition, bool whole)
{
    const enum status status = definition_level(definition) > state->level
                                   ? STATUS_INVALID
                                   : engine_learn(state->engine, record->hunt, definition);
    if (status != STATUS_OK) {
        definition_free(definition);
        return status;
    }
    state->learned[record->hunt] = record->version;
    if (whole && state->level >= LEVEL_SUPPLY_TABLES)
        state->supplies.whole[record->hunt] = record->version;
    state->ended.from[record->hunt] = 0; /* a recovery can bring the hunt back */
    return STATUS_OK;
}

/* --- Activation ------------------------------------------------------------------------------- */

void range_versions_unfreeze(struct range_state *state, uint16_t hunt)
{
    CHECK(hunt < HUNTS_MAX);
    frozen_view_free(&state->frozen.views[hunt]);
    retained_freezes_drop(&state->retained, hunt);
}

/* A deleted hunt's final version is a tombstone, and judges nothing. */
static void end_hunt(struct range_state *state, const struct coming *last)
{
    engine_end(state->engine, last->hunt);
    range_pauses_end(&state->pauses, last->hunt, range_state_pause(state, last->hunt));
    range_versions_unfreeze(state, last->hunt);
    graveyard_add(&state->graveyard, state->judging[last->hunt]);
    graveyard_add(&state->graveyard, last->definition);
    state->judging[last->hunt] = NULL;
    state->ended.from[last->hunt] =
        state->level >= LEVEL_VERSIONS ? ENDED_AWAITS_DROP : last->active_from;
}

static bool is_due(const struct range_state *state, const struct coming *coming)
{
    return coming->promise == PROMISE_NONE && coming->active_from <= state->open_epoch;
}

enum status range_versions_activate(struct range_state *state, uint16_t hunt)
{
    uint32_t at = 0;
    while (at < state->coming_count) {
        const struct coming due = state->coming[at];
        if (!is_due(state, &due) || (hunt != ALL_HUNTS && due.hunt != hunt)) {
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
        range_pauses_end(&state->pauses, due.hunt, due.resumed);
        graveyard_add(&state->graveyard, state->judging[due.hunt]);
        state->judging[due.hunt] = due.definition;
        drop_coming(state, at);
        uint64_t last;
        if (!definition_frozen(due.definition, state->epoch_ms, &last))
            range_versions_unfreeze(state, due.hunt);
        else if (state->level < LEVEL_FROZEN_FIXED)
            retained_freezes_begin(&state->retained, due.hunt, last, &state->kept);
    }
    return STATUS_OK;
}

/* A run stops before a version becomes active, although only its first epoch has actions: other
 * ranges end their runs elsewhere, so the summary's tie rule must hold for every epoch that
 * it covers. */
uint64_t range_versions_run_end(const struct range_state *state, uint64_t epoch)
{
    uint64_t end = epoch;
    for (uint32_t i = 0; i < state->coming_count; i++) {
        const struct coming *coming = &state->coming[i];
        if (coming->promise != PROMISE_NONE)
            continue;
        const uint64_t last = is_due(state, coming) ? state->open_epoch : coming->active_from - 1;
        if (last < end)
            end = last;
    }
    return end;
}

/* --- VERSION and DROP ------------------------------------------------------------------------- */

/* Returns true if a version from `epoch` on leaves the waiting one no epoch of its own. */
static bool replaces(const struct range_state *state, uint64_t epoch, const struct coming *waiting)
{
    return epoch <= waiting->active_from || epoch <= state->open_epoch;
}

bool range_state_accepts_version(const struct range_state *state, uint16_t hunt, uint64_t epoch)
{
    uint32_t kept = 0, replaced = 0;
    for (uint32_t i = 0; i < state->coming_count; i++) {
        const struct coming *coming = &state->coming[i];
        if (coming->hunt != hunt)
            continue;
        if (coming->promise != PROMISE_NONE)
            return false;
        replaced += replaces(state, epoch, coming);
        kept += !replaces(state, epoch, coming);
    }
    return kept < HUNT_VERSIONS_SCHEDULED_MAX && state->coming_count - replaced < COMING_MAX;
}

bool range_state_defers_version(const struct range_state *state, uint16_t hunt)
{
    for (uint32_t i = 0; i < state->coming_count; i++) {
        if (state->coming[i].hunt == hunt && is_due(state, &state->coming[i]))
            return true;
    }
    return false;
}

static enum status make_definition(struct range_state *state, const struct record *record,
                                   const struct version_body *body,
                                   struct definition **ret_definition)
{
    if (body->amendment.base != 0) {
        struct range_version base;
        if (!range_state_newest_version(state, record->hunt, &base) ||
            base.version != body->amendment.base)
            return STATUS_INVALID;
        const uint64_t start_ms = hlc_us(epoch_start(record->epoch, state->epoch_ms)) / 1000;
        return definition_amend_shared(state->pool, base.definition, &body->amendment, start_ms,
                                       ret_definition);
    }
    const enum status status = definition_decode_shared(state->pool, ret_definition,
                                                        body->definition, body->definition_bytes);
    if (status != STATUS_OK || ((*ret_definition)->treasure_count == body->treasure_count &&
                                (*ret_definition)->paused_at_ms == 0))
        return status;
    definition_free(*ret_definition);
    return STATUS_INVALID;
}

static void schedule(struct range_state *state, const struct coming *version)
{
    for (uint32_t at = state->coming_count; at-- > 0;) {
        if (state->coming[at].hunt == version->hunt &&
            replaces(state, version->active_from, &state->coming[at]))
            range_versions_discard(state, at);
    }
    state->coming[state->coming_count++] = *version;
}

/* Returns STATUS_NO_MEMORY, or any other error if the record has no effect. */
static enum status apply_version(struct range_state *state, const struct record *record)
{
    const uint16_t hunt = record->hunt;
    struct version_body body;
    if (hunt >= HUNTS_MAX || record->version <= state->learned[hunt] ||
        record->epoch == RECORD_NO_EPOCH ||
        !range_state_accepts_version(state, hunt, record->epoch) ||
        !version_body_decode(&body, record))
        return STATUS_INVALID;
    struct definition *definition;
    enum status status = make_definition(state, record, &body, &definition);
    if (status == STATUS_OK)
        status = range_versions_admit(state, record, definition, body.amendment.base == 0);
    if (status != STATUS_OK)
        return status;
    schedule(state, &(struct coming){.hunt = hunt,
                                     .version = record->version,
                                     .promise = PROMISE_NONE,
                                     .active_from = record->epoch,
                                     .resumed = body.resumed,
                                     .definition = definition});
    if (body.amendment.base == 0)
        status = engine_date_treasures(state->engine, hunt, definition, body.first_epochs);
    if (status == STATUS_OK && record->epoch <= state->open_epoch && !definition->ends &&
        !cut_ledgers_defer(state, hunt, definition))
        status = range_versions_activate(state, hunt);
    state->outdated_epoch[hunt] =
        range_state_defers_version(state, hunt) ? state->open_epoch : state->judged_epoch[hunt];
    return status;
}

enum status range_versions_apply(struct range_state *state, const struct record *record,
                                 struct range_applied *applied)
{
    const enum status status = apply_version(state, record);
    applied->ignored = status != STATUS_OK;
    return status == STATUS_NO_MEMORY ? status : STATUS_OK;
}

bool range_versions_drop(struct range_state *state, const struct record *record)
{
    if (!range_state_awaits_drop(state, record->hunt) ||
        record->version != state->learned[record->hunt] || record->epoch == 0)
        return false;
    state->ended.from[record->hunt] = record->epoch;
    return true;
}

/* --- Queries ---------------------------------------------------------------------------------- */

bool range_state_newest_version(const struct range_state *state, uint16_t hunt,
                                struct range_version *ret_version)
{
    CHECK(hunt < HUNTS_MAX);
    /* Pending versions are in the order in which they were learned, so the last is the newest. */
    for (uint32_t i = state->coming_count; i-- > 0;) {
        const struct coming *coming = &state->coming[i];
        if (coming->hunt != hunt || coming->promise != PROMISE_NONE)
            continue;
        *ret_version = (struct range_version){
            .version = coming->version,
            .active_from = coming->active_from,
            .definition = coming->definition,
        };
        return true;
    }
    struct range_version judging = {.active_from = state->open_epoch};
    judging.definition = engine_definition(state->engine, hunt, &judging.version);
    if (judging.definition == NULL)
        return false;
    *ret_version = judging;
    return true;
}

uint32_t range_state_action_work(const struct range_state *state, const struct action *action,
                                 uint32_t history)
{
    const struct definition *active =
        action->hunt < HUNTS_MAX ? state->judging[action->hunt] : NULL;
    uint32_t most = active != NULL ? action_work(active, action, history) : 0;
    for (uint32_t i = 0; i < state->coming_count; i++) {
        const struct coming *coming = &state->coming[i];
        const uint32_t work =
            coming->hunt == action->hunt ? action_work(coming->definition, action, history) : 0;
        most = work > most ? work : most;
    }
    return most;
}

uint64_t range_state_outdated_epoch(const struct range_state *state, uint16_t hunt)
{
    CHECK(hunt < HUNTS_MAX);
    return state->outdated_epoch[hunt];
}

bool range_state_awaits_drop(const struct range_state *state, uint16_t hunt)
{
    return hunt < HUNTS_MAX && state->ended.from[hunt] == ENDED_AWAITS_DROP;
}

bool range_state_hunt_purged(const struct range_state *state, uint16_t hunt)
{
    struct range_version version;
    return range_state_hunt_ended(state, hunt) && state->ended.from[hunt] == 0 &&
           !range_state_newest_version(state, hunt, &version);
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
