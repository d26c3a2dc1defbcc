#include "cluster/hunt/timer.h"

#define MINUTE_MS 60000

static int64_t later(int64_t a, int64_t b)
{
    return a > b ? a : b;
}

static int64_t earlier(int64_t a, int64_t b)
{
    return a < b ? a : b;
}

enum timer_role timer_role(const struct definition *definition, const struct treasure *treasure)
{
    if (name_equal(&treasure->id, &definition->timer.finish))
        return TIMER_FINISH;
    return name_equal(&treasure->id, &definition->timer.start) ? TIMER_START : TIMER_NONE;
}

const struct treasure *timer_treasure(const struct definition *definition, const struct name *id)
{
    for (uint16_t i = 0; id->text[0] != '\0' && i < definition->treasure_count; i++) {
        if (name_equal(&definition->treasures[i].id, id))
            return &definition->treasures[i];
    }
    return NULL;
}

static int64_t overlap_ms(struct timer_span span, int64_t from_ms, int64_t to_ms)
{
    return later(earlier(span.to_ms, to_ms) - later(span.from_ms, from_ms), 0);
}

int64_t timer_paused_ms(const struct definition *definition, struct timer_span span)
{
    int64_t paused_ms = 0, last_ms = 0;
    for (uint16_t i = 0; i < definition->pauses.count; i++) {
        last_ms = definition->pauses.list[i].to_ms;
        paused_ms += overlap_ms(span, definition->pauses.list[i].from_ms, last_ms);
    }
    if (span.paused_at_ms != 0)
        paused_ms += overlap_ms(span, later(span.paused_at_ms, last_ms), span.to_ms);
    return paused_ms;
}

uint32_t timer_elapsed_s(const struct definition *definition, struct timer_span span)
{
    const int64_t elapsed_ms = span.to_ms - span.from_ms - timer_paused_ms(definition, span);
    return (uint32_t)earlier(later(elapsed_ms / 1000, 1), ELAPSED_S_MAX);
}

enum why timer_ended(const struct definition *definition, const struct timer_state *state,
                     int64_t at_ms, int64_t paused_at_ms)
{
    if (state->finish_ms != 0 && at_ms >= state->finish_ms)
        return WHY_FINISHED;
    const struct timer_span span = {state->start_ms != 0 ? state->start_ms : state->first_ms, at_ms,
                                    paused_at_ms};
    const uint32_t cutoff_ms = definition->timer.cutoff_ms;
    if (cutoff_ms == 0 || span.from_ms == 0)
        return WHY_NONE;
    return timer_elapsed_s(definition, span) * INT64_C(1000) > cutoff_ms ? WHY_CUTOFF : WHY_NONE;
}

bool timer_may_start(const struct timer_state *state, int64_t at_ms)
{
    return state->start_ms == 0 && state->finish_ms == 0 && !state->fixed &&
           (state->first_ms == 0 || state->first_ms >= at_ms);
}

void timer_accept(const struct definition *definition, struct timer_state *state,
                  enum timer_role role, int64_t at_ms)
{
    const bool starts_itself = definition->timer.start.text[0] == '\0';
    state->first_ms = state->first_ms != 0 ? earlier(state->first_ms, at_ms) : at_ms;
    state->last_ms = later(state->last_ms, at_ms);
    if (role == TIMER_FINISH)
        state->finish_ms = later(state->last_ms, state->start_ms);
    else if (role == TIMER_START)
        state->start_ms = at_ms;
    else if (starts_itself && state->finish_ms == 0 && !state->fixed)
        state->start_ms = state->first_ms;
}

struct timer_result timer_result(const struct definition *definition,
                                 const struct timer_state *state, int64_t paused_at_ms,
                                 uint32_t *points)
{
    struct timer_result result = {.start_ms = state->start_ms, .finish_ms = state->finish_ms};
    if (state->start_ms == 0 || state->finish_ms == 0) {
        *points = 0;
        return result;
    }
    const struct timer_span span = {state->start_ms, state->finish_ms, paused_at_ms};
    result.paused_ms = timer_paused_ms(definition, span);
    result.elapsed_s = timer_elapsed_s(definition, span);
    const int64_t over_ms = later(result.elapsed_s * INT64_C(1000) - definition->timer.limit_ms, 0);
    const int64_t minutes = (over_ms + MINUTE_MS - 1) / MINUTE_MS;
    result.penalty = (uint32_t)earlier(minutes * definition->timer.penalty, *points);
    *points -= result.penalty;
    return result;
}

void timer_result_encode(const struct timer_result *result, struct writer *writer)
{
    put_i64(writer, result->start_ms);
    put_i64(writer, result->finish_ms);
    put_i64(writer, result->paused_ms);
    put_u32(writer, result->elapsed_s);
    put_u32(writer, result->penalty);
}

int64_t timer_take_ms(struct reader *reader)
{
    const int64_t ms = take_i64(reader);
    reader->failed |= ms < 0 || ms > MOMENT_MS_MAX;
    return ms;
}

bool timer_result_decode(struct timer_result *result, struct reader *reader)
{
    result->start_ms = timer_take_ms(reader);
    result->finish_ms = timer_take_ms(reader);
    result->paused_ms = timer_take_ms(reader);
    result->elapsed_s = take_u32(reader);
    result->penalty = take_u32(reader);
    return reader_ok(reader) && result->elapsed_s <= ELAPSED_S_MAX && result->penalty <= POINTS_MAX;
}
