#include "cluster/hunt/timer_codec.h"

#include "cluster/hunt/field_codec.h"

#define FLAG_START       1u
#define FLAG_KEEPS_TIMES 2u

size_t timer_codec_bytes(const struct definition *definition)
{
    const struct hunt_timer *timer = &definition->timer;
    const size_t start = strlen(timer->start.text), pauses = definition->pauses.count;
    const size_t own = 1 + strlen(timer->finish.text) + 1 + (start > 0 ? 1 + start : 0) + 3 * 4;
    return (definition_has_timer(definition) ? own : 0) + (pauses > 0 ? 1 + 2 * 8 * pauses : 0);
}

void timer_codec_encode(const struct definition *definition, struct writer *writer)
{
    const struct hunt_timer *timer = &definition->timer;
    const struct past_pauses *pauses = &definition->pauses;
    const bool has_start = timer->start.text[0] != '\0';
    if (definition_has_timer(definition)) {
        put_string(writer, timer->finish.text);
        put_u8(writer, (uint8_t)((has_start ? FLAG_START : 0u) |
                                 (definition->keeps_times ? FLAG_KEEPS_TIMES : 0u)));
        if (has_start)
            put_string(writer, timer->start.text);
        put_u32(writer, timer->limit_ms);
        put_u32(writer, timer->penalty);
        put_u32(writer, timer->cutoff_ms);
    }
    if (pauses->count > 0)
        put_u8(writer, (uint8_t)pauses->count);
    for (uint16_t i = 0; i < pauses->count; i++) {
        put_i64(writer, pauses->list[i].from_ms);
        put_i64(writer, pauses->list[i].to_ms);
    }
}

void timer_codec_decode(struct definition *definition, struct reader *reader)
{
    struct hunt_timer *timer = &definition->timer;
    if (!name_decode(&timer->finish, reader))
        reader->failed = true;
    const uint8_t flags = take_flags(reader, FLAG_START | FLAG_KEEPS_TIMES);
    if ((flags & FLAG_START) != 0 && !name_decode(&timer->start, reader))
        reader->failed = true;
    definition->keeps_times = (flags & FLAG_KEEPS_TIMES) != 0;
    timer->limit_ms = take_u32(reader);
    timer->penalty = take_u32(reader);
    timer->cutoff_ms = take_u32(reader);
}

void timer_codec_decode_pauses(struct past_pauses *pauses, struct reader *reader)
{
    const uint8_t count = take_u8(reader);
    reader->failed |= count == 0 || count > TIMER_PAUSES_MAX;
    for (int64_t last_ms = 0; reader_ok(reader) && pauses->count < count;) {
        struct past_pause *pause = &pauses->list[pauses->count++];
        pause->from_ms = take_i64(reader);
        pause->to_ms = take_i64(reader);
        reader->failed |= pause->from_ms < last_ms || pause->from_ms >= pause->to_ms ||
                          pause->to_ms > MOMENT_MS_MAX;
        last_ms = pause->to_ms;
    }
}
