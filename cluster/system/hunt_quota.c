/* Join quotas: the division of a hunt's `join.max` among the ranges.
 *
 * Each range's leader admits its own players, without coordinating on every join. Half of the limit
 * is distributed when the hunt starts. A range that exhausts its quota gets a share of the rest
 * (step/requests/join_quota.c), finally one place at a time. The quotas never exceed `max` in
 * total, but some ranges may have an unused place when the limit is reached.
 *
 * With `join.reuse`, a range counts the places that it has ever taken and ever released, and
 * reports both when the latter grows. Each released place raises the limit, so any range can be
 * granted it. No count ever falls, which is why a stale copy or a duplicate message is harmless. */
#include "cluster/base/check.h"
#include "cluster/system/system_state_internal.h"

static uint64_t count_given(const struct system_state *state, const struct hunt *hunt)
{
    uint64_t given = 0;
    for (uint32_t i = 0; i < state->settings.ranges; i++)
        given += hunt->places[i];
    return given;
}

bool hunt_quota_reused(const struct hunt *hunt)
{
    const struct entrance *entrance = hunt_entrance(hunt);
    return entrance != NULL && entrance->max != 0 && entrance->reuse;
}

/* Returns the limit on the sum of the quotas, or 0 if there is none. */
static uint32_t limit_of(const struct system_state *state, const struct hunt *hunt)
{
    const struct entrance *entrance = hunt_entrance(hunt);
    uint64_t limit = entrance != NULL ? entrance->max : 0;
    const uint32_t ranges = hunt_quota_reused(hunt) ? state->settings.ranges : 0;
    for (uint32_t i = 0; i < ranges; i++)
        limit += hunt->released[i];
    return limit < UINT32_MAX ? (uint32_t)limit : UINT32_MAX;
}

uint32_t hunt_quota_due(const struct system_state *state, const struct hunt *hunt, uint32_t range,
                        uint32_t entered)
{
    CHECK(range < state->settings.ranges);
    const uint32_t own = hunt->places[range];
    const uint32_t limit = limit_of(state, hunt);
    /* Players who joined before there was a limit count too. */
    const uint64_t taken = count_given(state, hunt) + (entered > own ? entered - own : 0);
    if (taken >= limit)
        return 0;
    const uint32_t share = (uint32_t)(limit - taken) / (4 * state->settings.ranges);
    return share > 0 ? share : 1;
}

uint32_t hunt_quota(const struct system_state *state, const struct hunt *hunt, uint32_t range)
{
    CHECK(range < state->settings.ranges);
    const uint32_t limit = limit_of(state, hunt);
    if (limit == 0)
        return UINT32_MAX;
    const uint64_t given = count_given(state, hunt);
    /* A later version may have lowered the limit. */
    return given <= limit ? hunt->places[range]
                          : (uint32_t)((uint64_t)hunt->places[range] * limit / given);
}

bool hunt_quota_apply(struct system_state *state, const struct record *record)
{
    struct reader reader;
    reader_init(&reader, record->body, record->body_bytes);
    const uint32_t range = take_u32(&reader);
    const uint32_t places = take_u32(&reader);
    if (!reader_done(&reader) || record->hunt >= state->hunt_count ||
        range >= state->settings.ranges)
        return false;
    struct hunt *hunt = state->hunts[record->hunt];
    if (hunt->ended_from != 0 || places <= hunt->places[range] ||
        count_given(state, hunt) + (places - hunt->places[range]) > limit_of(state, hunt))
        return false;
    hunt->places[range] = places;
    return true;
}

bool hunt_quota_apply_counts(struct system_state *state, const struct record *record)
{
    struct reader reader;
    reader_init(&reader, record->body, record->body_bytes);
    const uint32_t range = take_u32(&reader);
    const uint32_t taken = take_u32(&reader);
    const uint32_t released = take_u32(&reader);
    if (!reader_done(&reader) || record->hunt >= state->hunt_count ||
        range >= state->settings.ranges || released > taken)
        return false;
    struct hunt *hunt = state->hunts[record->hunt];
    if (hunt->ended_from != 0 || released <= hunt->released[range])
        return false;
    hunt->released[range] = released;
    /* It is higher if players joined, or were unbanned, before there was a quota for that. */
    if (taken > hunt->places[range])
        hunt->places[range] = taken;
    return true;
}

void hunt_quota_begin(const struct system_state *state, struct hunt *hunt)
{
    if (!state->founded || count_given(state, hunt) > 0)
        return;
    for (uint32_t i = 0; i < state->settings.ranges; i++)
        hunt->places[i] = limit_of(state, hunt) / (2 * state->settings.ranges);
}
