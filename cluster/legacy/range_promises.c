#include "cluster/legacy/range_promises.h"

#include "cluster/base/hlc.h"
#include "cluster/hunt/definition_share.h"
#include "cluster/ranges/range_state_internal.h"
#include "cluster/ranges/range_versions.h"

uint64_t range_state_promise(const struct range_state *state)
{
    uint64_t promise = PROMISE_NONE;
    for (uint32_t i = 0; i < state->coming_count; i++) {
        if (state->coming[i].promise < promise)
            promise = state->coming[i].promise;
    }
    return promise;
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

enum status range_promises_learn(struct range_state *state, const struct record *record,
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
    status = range_versions_admit(state, record, definition, true);
    if (status != STATUS_OK) {
        applied->ignored = true;
        return status == STATUS_NO_MEMORY ? status : STATUS_OK;
    }
    state->coming[state->coming_count++] = (struct coming){
        .hunt = record->hunt,
        .version = record->version,
        .promise = promise_at(state, record->stamp),
        .resumed = definition->resumes,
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
    graveyard_add(&state->graveyard, coming->definition);
    coming->definition = moved;
    return true;
}

enum status range_promises_resolve(struct range_state *state, const struct record *record,
                                   struct range_applied *applied)
{
    for (uint32_t at = 0; at < state->coming_count; at++) {
        struct coming *coming = &state->coming[at];
        if (coming->hunt != record->hunt || coming->version != record->version ||
            coming->promise == PROMISE_NONE)
            continue;
        if (record->epoch == RECORD_NO_EPOCH) {
            range_versions_discard(state, at);
            return STATUS_OK;
        }
        coming->promise = PROMISE_NONE;
        coming->active_from = record->epoch;
        if (coming->definition->paused_at_ms != 0 && !move_times(state, coming))
            return STATUS_NO_MEMORY;
        return range_versions_activate(state, record->hunt);
    }
    applied->ignored = true;
    return STATUS_OK;
}

struct record range_promises_resolution(const struct hunt *hunt,
                                        const struct range_learned *learned)
{
    const struct hunt_version *version = hunt != NULL ? hunt_version(hunt, learned->version) : NULL;
    const bool active = version != NULL && version->state == VERSION_ACTIVE;
    return (struct record){
        .kind = RECORD_RESOLVE,
        .hunt = learned->hunt,
        .version = learned->version,
        .epoch = active ? version->active_from_epoch : RECORD_NO_EPOCH,
    };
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
