#include "cluster/hunt/amendment.h"

#include <stdlib.h>
#include <string.h>

enum {
    FLAG_CLOSES = 1,
    FLAG_FROZEN = 2,
    FLAG_JOIN_CLOSED = 4,
    FLAG_ENDS = 8,
    FLAG_KEEPS_TIMES = 16,
    FLAGS_ALL = 31,
};

struct amendment amendment_of(const struct definition *definition, uint32_t base)
{
    return (struct amendment){
        .base = base,
        .has_closes_at = definition->has_closes_at,
        .has_frozen_at = definition->has_frozen_at,
        .join_closed = definition->join.closed,
        .ends = definition->ends,
        .keeps_times = definition->keeps_times,
        .closes_at_ms = definition->has_closes_at ? definition->closes_at_ms : 0,
        .frozen_at_ms = definition->has_frozen_at ? definition->frozen_at_ms : 0,
        .resumes = definition->resumes,
        .paused_at_ms = definition->paused_at_ms,
    };
}

/* Returns a shallow copy with the amendment's values. */
static struct definition patched(const struct definition *base, const struct amendment *amendment)
{
    struct definition view = *base;
    view.has_closes_at = amendment->has_closes_at;
    view.closes_at_ms = amendment->closes_at_ms;
    view.has_frozen_at = amendment->has_frozen_at;
    view.frozen_at_ms = amendment->frozen_at_ms;
    view.join.closed = amendment->join_closed;
    view.ends = amendment->ends;
    view.resumes = amendment->resumes;
    view.paused_at_ms = amendment->paused_at_ms;
    view.keeps_times = amendment->keeps_times;
    view.keeps_freeze = false;
    return view;
}

static bool encode_alike(const struct definition *a, const struct definition *b)
{
    if (definition_bytes(a) != definition_bytes(b))
        return false;
    size_t bytes;
    uint8_t *left = definition_encoded(a, &bytes), *right = definition_encoded(b, &bytes);
    const bool alike = left != NULL && right != NULL && memcmp(left, right, bytes) == 0;
    free(left);
    free(right);
    return alike;
}

bool amendment_suffices(const struct definition *base, const struct definition *uploaded)
{
    if (base->treasure_count != uploaded->treasure_count)
        return false;
    /* Undo the amendment, and add what the system group would. */
    const struct amendment undo = amendment_of(base, 0);
    struct definition view = patched(uploaded, &undo);
    view.instance = base->instance;
    view.binds_tokens = base->binds_tokens;
    view.matcher = base->matcher;
    view.pauses = base->pauses;
    view.treasures = malloc((base->treasure_count + 1U) * sizeof *view.treasures);
    if (view.treasures == NULL)
        return false;
    for (uint16_t i = 0; i < base->treasure_count; i++) {
        view.treasures[i] = uploaded->treasures[i];
        view.treasures[i].number = base->treasures[i].number;
    }
    const bool suffices = encode_alike(base, &view);
    free(view.treasures);
    return suffices;
}

enum status definition_amend(const struct definition *base, const struct amendment *amendment,
                             uint64_t start_ms, struct definition **ret_definition)
{
    const struct definition view = patched(base, amendment);
    struct definition_faults faults = {0};
    definition_check_head(&view, &faults);
    if (faults.count > 0)
        return STATUS_INVALID;
    struct definition *amended = definition_copy(&view);
    if (amended == NULL)
        return STATUS_NO_MEMORY;
    if (amended->paused_at_ms != 0)
        definition_end_pause(amended, amended->paused_at_ms, start_ms, amended->keeps_times);
    amended->paused_at_ms = 0;
    amended->keeps_times = false;
    *ret_definition = amended;
    return STATUS_OK;
}

static uint8_t flags_of(const struct amendment *amendment)
{
    return (uint8_t)((amendment->has_closes_at ? FLAG_CLOSES : 0) |
                     (amendment->has_frozen_at ? FLAG_FROZEN : 0) |
                     (amendment->join_closed ? FLAG_JOIN_CLOSED : 0) |
                     (amendment->ends ? FLAG_ENDS : 0) |
                     (amendment->keeps_times ? FLAG_KEEPS_TIMES : 0));
}

bool amendment_equal(const struct amendment *a, const struct amendment *b)
{
    return a->base == b->base && flags_of(a) == flags_of(b) && a->closes_at_ms == b->closes_at_ms &&
           a->frozen_at_ms == b->frozen_at_ms && a->resumes == b->resumes &&
           a->paused_at_ms == b->paused_at_ms;
}

void amendment_encode(const struct amendment *amendment, struct writer *writer)
{
    put_u32(writer, amendment->base);
    put_u8(writer, flags_of(amendment));
    put_i64(writer, amendment->closes_at_ms);
    put_i64(writer, amendment->frozen_at_ms);
    put_u32(writer, amendment->resumes);
    put_i64(writer, amendment->paused_at_ms);
}

bool amendment_decode(struct amendment *amendment, struct reader *reader)
{
    amendment->base = take_u32(reader);
    const uint8_t flags = take_u8(reader);
    amendment->has_closes_at = (flags & FLAG_CLOSES) != 0;
    amendment->has_frozen_at = (flags & FLAG_FROZEN) != 0;
    amendment->join_closed = (flags & FLAG_JOIN_CLOSED) != 0;
    amendment->ends = (flags & FLAG_ENDS) != 0;
    amendment->keeps_times = (flags & FLAG_KEEPS_TIMES) != 0;
    amendment->closes_at_ms = take_i64(reader);
    amendment->frozen_at_ms = take_i64(reader);
    amendment->resumes = take_u32(reader);
    amendment->paused_at_ms = take_i64(reader);
    return reader_ok(reader) && flags <= FLAGS_ALL &&
           (amendment->has_closes_at || amendment->closes_at_ms == 0) &&
           (amendment->has_frozen_at || amendment->frozen_at_ms == 0);
}
