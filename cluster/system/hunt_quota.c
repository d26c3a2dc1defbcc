#include "cluster/base/check.h"
#include "cluster/system/system_state_internal.h"

bool hunt_quota_reused(const struct hunt *hunt)
{
    const struct join_settings *join = hunt_join_settings(hunt);
    return join != NULL && join->max != 0 && join->reuse;
}

bool hunt_quota_limited(const struct hunt *hunt)
{
    const struct join_settings *join = hunt_join_settings(hunt);
    return join != NULL && join->max != 0;
}

void hunt_quota_add_up(const struct system_state *state, struct hunt *hunt)
{
    struct join_quotas *quotas = &hunt->quotas;
    quotas->held = quotas->released = 0;
    for (uint32_t i = 0; i < state->settings.ranges; i++) {
        quotas->held += quotas->ranges[i].slots - quotas->ranges[i].reported.returned;
        quotas->released += quotas->ranges[i].reported.released;
    }
}

int64_t hunt_quota_pool(const struct hunt *hunt)
{
    const int64_t max = hunt_quota_limited(hunt) ? hunt_join_settings(hunt)->max : 0;
    return max + (hunt_quota_reused(hunt) ? hunt->quotas.released : 0) - hunt->quotas.held;
}

uint32_t hunt_quota_due(const struct system_state *state, const struct hunt *hunt, uint32_t range,
                        uint32_t used)
{
    CHECK(range < state->settings.ranges);
    const uint32_t own = hunt->quotas.ranges[range].slots;
    /* Players who joined before there was a limit can exceed the quota, and so reduce the pool. */
    const int64_t pool = hunt_quota_pool(hunt) - (used > own ? used - own : 0);
    if (pool <= 0)
        return 0;
    const int64_t share = pool / (4 * (int64_t)state->settings.ranges);
    return share > 1 ? (uint32_t)share : 1;
}

/* Where ranges cannot return slots, a lowered limit is divided in proportion to their quotas.
 * Rounding the running totals makes the parts add up to it. */
static uint32_t scale_down(const struct hunt *hunt, uint32_t range)
{
    const uint64_t held = (uint64_t)hunt->quotas.held;
    const uint64_t limit = (uint64_t)(hunt_quota_pool(hunt) + hunt->quotas.held);
    uint64_t before = 0;
    for (uint32_t i = 0; i < range; i++)
        before += hunt->quotas.ranges[i].slots;
    const uint64_t through = before + hunt->quotas.ranges[range].slots;
    return (uint32_t)(through * limit / held - before * limit / held);
}

uint32_t hunt_quota(const struct system_state *state, const struct hunt *hunt, uint32_t range)
{
    CHECK(range < state->settings.ranges);
    if (!hunt_quota_limited(hunt))
        return UINT32_MAX;
    if (hunt_quota_pool(hunt) >= 0)
        return hunt->quotas.ranges[range].slots;
    return state->level >= LEVEL_RETURNED_SLOTS ? 0 : scale_down(hunt, range);
}

bool hunt_quota_is_news(const struct range_quota *quota, const struct join_report *report)
{
    return report->used > quota->reported.used || report->released > quota->reported.released ||
           report->returned > quota->reported.returned;
}

/* Returns NULL unless the record is for a range of a hunt that has not been deleted. */
static struct range_quota *quota_of(const struct system_state *state, const struct record *record,
                                    uint32_t range)
{
    if (record->hunt >= state->hunt_count || range >= state->settings.ranges)
        return NULL;
    struct hunt *hunt = state->hunts[record->hunt];
    return hunt->ended_from == 0 ? &hunt->quotas.ranges[range] : NULL;
}

bool hunt_quota_apply(struct system_state *state, const struct record *record)
{
    struct reader reader;
    reader_init(&reader, record->body, record->body_bytes);
    struct range_quota *quota = quota_of(state, record, take_u32(&reader));
    const uint32_t slots = take_u32(&reader);
    if (!reader_done(&reader) || quota == NULL || slots <= quota->slots ||
        slots - quota->slots > hunt_quota_pool(state->hunts[record->hunt]))
        return false;
    quota->slots = slots;
    hunt_quota_add_up(state, state->hunts[record->hunt]);
    return true;
}

static void raise_to(uint32_t *count, uint32_t value)
{
    *count = value > *count ? value : *count;
}

bool hunt_quota_apply_counts(struct system_state *state, const struct record *record)
{
    struct reader reader;
    reader_init(&reader, record->body, record->body_bytes);
    struct range_quota *quota = quota_of(state, record, take_u32(&reader));
    const bool returns = state->level >= LEVEL_RETURNED_SLOTS;
    struct join_report report = {.used = take_u32(&reader)};
    report.released = take_u32(&reader);
    report.returned = returns ? take_u32(&reader) : 0;
    if (!reader_done(&reader) || quota == NULL || report.released > report.used ||
        report.returned > report.used ||
        !(returns ? hunt_quota_is_news(quota, &report)
                  : report.released > quota->reported.released))
        return false;
    /* Players may have joined, or been unbanned, without a quota, so it rises to cover them. */
    raise_to(&quota->slots, report.used);
    raise_to(&quota->reported.used, returns ? report.used : 0);
    raise_to(&quota->reported.released, report.released);
    raise_to(&quota->reported.returned, report.returned);
    hunt_quota_add_up(state, state->hunts[record->hunt]);
    return true;
}

void hunt_quota_begin(const struct system_state *state, struct hunt *hunt)
{
    if (hunt_quota_granted(state, hunt))
        return;
    for (uint32_t i = 0; i < state->settings.ranges; i++)
        hunt->quotas.ranges[i].slots =
            (uint32_t)(hunt_quota_pool(hunt) / (2 * (int64_t)state->settings.ranges));
    hunt_quota_add_up(state, hunt);
}

bool hunt_quota_granted(const struct system_state *state, const struct hunt *hunt)
{
    for (uint32_t i = 0; i < state->settings.ranges; i++) {
        if (hunt->quotas.ranges[i].slots != 0)
            return true;
    }
    return false;
}
