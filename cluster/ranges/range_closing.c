#include "cluster/ranges/range_closing.h"

#include "cluster/base/hlc.h"
#include "cluster/hunt/engine_capacity.h"
#include "cluster/hunt/phase.h"
#include "cluster/ranges/range_state_internal.h"
#include "cluster/values/levels.h"

static bool ended_under(const struct range_state *state, uint16_t hunt,
                        const struct definition *definition, uint64_t hlc)
{
    const bool paused = (state->pauses.paused >> hunt & 1) != 0;
    const int64_t paused_at_ms =
        paused ? (int64_t)(state->pauses.newest[hunt].since_us / 1000) : NOT_PAUSED;
    return hunt_phase(definition, paused_at_ms, (int64_t)(hlc_us(hlc) / 1000)) == PHASE_ENDED;
}

static bool has_ended(const struct range_state *state, uint16_t hunt, uint64_t hlc)
{
    bool ended =
        state->judging[hunt] != NULL && ended_under(state, hunt, state->judging[hunt], hlc);
    for (uint32_t i = 0; ended && i < state->coming_count; i++) {
        const struct coming *coming = &state->coming[i];
        ended = coming->hunt != hunt || ended_under(state, hunt, coming->definition, hlc);
    }
    return ended;
}

/* An unresolved version may or may not become the newest, so it counts as another tie rule. */
static bool may_reorder(const struct range_state *state, uint16_t hunt)
{
    for (uint32_t i = 0; i < state->coming_count; i++) {
        const struct coming *coming = &state->coming[i];
        if (coming->hunt == hunt && (coming->promise != PROMISE_NONE ||
                                     coming->definition->ties != state->judging[hunt]->ties))
            return true;
    }
    return false;
}

const struct summary_endings *range_closing_list(const struct range_state *state,
                                                 struct summary_endings *ret_endings)
{
    if (state->level < LEVEL_ENDED_LISTS)
        return NULL;
    const uint64_t end = epoch_start(state->open_epoch + 1, state->epoch_ms);
    ret_endings->count = 0;
    for (uint16_t hunt = 0; hunt < HUNTS_MAX; hunt++) {
        struct range_version newest;
        if (has_ended(state, hunt, end) && !may_reorder(state, hunt) &&
            share_held(engine_pending_claims(state->engine), hunt) == 0 &&
            range_state_newest_version(state, hunt, &newest))
            ret_endings->list[ret_endings->count++] = (struct summary_ending){hunt, newest.version};
    }
    return ret_endings;
}

bool range_closing_roster(const struct range_state *state, uint16_t hunt, uint64_t hlc)
{
    return state->level >= LEVEL_CLOSED_ROSTER && hunt < HUNTS_MAX && has_ended(state, hunt, hlc);
}

static uint64_t later(uint64_t a, uint64_t b)
{
    return a > b ? a : b;
}

/* The open epoch's start counts, because the summary before it may have listed the ending. */
uint64_t range_closing_pause_start(const struct range_state *state, uint16_t hunt,
                                   uint64_t since_us, uint64_t stamp)
{
    const uint64_t logged =
        later(later(stamp, state->last_hlc), epoch_start(state->open_epoch, state->epoch_ms));
    const uint64_t start = later(logged, hlc_from_us(since_us));
    return state->level >= LEVEL_LATE_PAUSES && has_ended(state, hunt, start) ? hlc_us(start)
                                                                              : since_us;
}

uint64_t range_closing_paused(const struct range_state *state, uint64_t hlc)
{
    uint64_t paused = state->pauses.paused;
    if (state->level < LEVEL_LATE_PAUSES)
        return paused;
    for (uint16_t hunt = 0; hunt < HUNTS_MAX && paused >> hunt != 0; hunt++) {
        if ((paused >> hunt & 1) != 0 && has_ended(state, hunt, hlc))
            paused &= ~(UINT64_C(1) << hunt);
    }
    return paused;
}

const struct definition *const *range_closing_waiting(const struct range_state *state,
                                                      const struct definition *buffer[HUNTS_MAX])
{
    if (state->coming_count == 0 || state->level < LEVEL_PROMPT_CLOSING)
        return NULL;
    for (uint32_t hunt = 0; hunt < HUNTS_MAX; hunt++)
        buffer[hunt] = NULL;
    for (uint32_t i = 0; i < state->coming_count; i++) {
        const struct coming *coming = &state->coming[i];
        if (coming->promise == PROMISE_NONE && !coming->definition->ends)
            buffer[coming->hunt] = coming->definition;
    }
    return buffer;
}
