/* Voids, erasures and grants. If the changed state still has a claim pending that was already
 * decided in the real history, a void or an erasure is deferred and retried after each settlement
 * of the range. */
#include <stdlib.h>

#include "cluster/base/check.h"
#include "cluster/replay/what_if_internal.h"
#include "cluster/values/correction.h"

static bool keep(struct what_if *what_if, struct what_if_lane *lane, const struct record *record)
{
    struct waiting_record *grown =
        realloc(lane->records, (lane->record_count + 1) * sizeof *lane->records);
    struct waiting_record kept = {.bytes = (uint32_t)record_bytes(record)};
    lane->records = grown != NULL ? grown : lane->records;
    kept.data = malloc(kept.bytes);
    if (grown == NULL || kept.data == NULL) {
        free(kept.data);
        return what_if_fail(what_if, WHAT_IF_NO_MEMORY);
    }
    const enum status status = record_encode(record, kept.data, kept.bytes);
    CHECK(status == STATUS_OK);
    lane->records[lane->record_count++] = kept;
    return true;
}

/* Returns true if the record voids a claim that is still pending. */
static bool must_wait(const struct what_if *what_if, const struct what_if_lane *lane,
                      const struct record *record)
{
    struct correction correction;
    struct result receipt;
    return correction_read(&correction, record) &&
           engine_receipt(range_state_engine(lane->changed), what_if->hunt, &correction.player,
                          correction.seq, &receipt) == STATUS_OK &&
           receipt.outcome == OUTCOME_PENDING;
}

static bool do_changed(struct what_if *what_if, struct what_if_lane *lane,
                       const struct record *record)
{
    struct range_applied applied;
    if (!lane_apply_record(what_if, lane, true, record, &applied))
        return false;
    const bool waits = record->kind == RECORD_ERASE ? applied.done.status == STATUS_CONFLICT
                                                    : must_wait(what_if, lane, record);
    return !waits || applied.ignored || keep(what_if, lane, record);
}

/* A player must be erased in both states or neither, or they would appear as two players. */
bool lane_apply_erase(struct what_if *what_if, struct what_if_lane *lane)
{
    struct range_applied applied;
    if (!lane_apply_record(what_if, lane, false, &lane->record, &applied))
        return false;
    if (applied.ignored)
        return true;
    struct record record = lane->record;
    if (applied.done.status != STATUS_OK)
        record.body_bytes = 0; /* makes the erasure a no-op */
    return do_changed(what_if, lane, &record);
}

bool lane_apply_void(struct what_if *what_if, struct what_if_lane *lane)
{
    struct range_applied played, changed;
    if (!lane_apply_record(what_if, lane, false, &lane->record, &played))
        return false;
    /* A void that failed in the real history is applied as logged, without being deferred. */
    if (played.corrected == NULL || played.corrected->status != STATUS_OK)
        return lane_apply_record(what_if, lane, true, &lane->record, &changed);
    return do_changed(what_if, lane, &lane->record);
}

static bool added_find(const struct engine_corrected *corrected)
{
    return corrected != NULL && corrected->status == STATUS_OK && !corrected->receipt.replayed;
}

/* Applies `correction` to the changed state instead of the lane's record. */
static bool substitute(struct what_if *what_if, struct what_if_lane *lane,
                       const struct correction *correction, struct range_applied *ret_applied)
{
    uint8_t body[CORRECTION_BODY_BYTES_MAX];
    struct record record;
    correction_write(correction, body, &record);
    record.rules = lane->record.rules;
    record.stamp = lane->record.stamp;
    record.uncertainty_us = lane->record.uncertainty_us;
    return lane_apply_record(what_if, lane, true, &record, ret_applied);
}

/* Applies a correction that only takes the grant's stamps. It leaves the player's ban as it is, or
 * is backdated to a stamp that no attempt has. */
static bool omit_grant(struct what_if *what_if, struct what_if_lane *lane,
                       const struct correction *grant)
{
    /* The ban may differ from the real history's, in which the player may not even exist. */
    struct player_page *page = arena_take(&what_if->arena, sizeof *page);
    const struct moment moment = {.rules = range_state_rules(lane->changed)};
    engine_player(range_state_engine(lane->changed), grant->hunt, &grant->player, &moment, page);
    const struct correction neutral = {.kind = page->banned ? CORRECTION_BAN : CORRECTION_UNBAN,
                                       .hunt = grant->hunt,
                                       .player = grant->player};
    struct correction refused = *grant;
    refused.as_of = UINT64_MAX;
    struct range_applied applied;
    return substitute(what_if, lane, grant->as_of != 0 ? &refused : &neutral, &applied);
}

bool lane_apply_grant(struct what_if *what_if, struct what_if_lane *lane)
{
    struct range_applied played, changed;
    if (!lane_apply_record(what_if, lane, false, &lane->record, &played))
        return false;
    if (played.ignored)
        return true;
    struct correction grant;
    const bool read = correction_read(&grant, &lane->record);
    CHECK(read); /* or it would have been ignored */
    if (!added_find(played.corrected))
        return omit_grant(what_if, lane, &grant);
    if (grant.as_of != 0)
        grant.as_of = engine_translate_as_of(range_state_engine(lane->played),
                                             range_state_engine(lane->changed), &grant);
    if (!substitute(what_if, lane, &grant, &changed))
        return false;
    if (changed.ignored)
        return what_if_fail(what_if, WHAT_IF_CORRUPT);
    if (!added_find(changed.corrected)) {
        const struct moment moment = {.hlc = range_state_last_hlc(lane->changed),
                                      .rules = range_state_rules(lane->changed)};
        engine_reserve_seq(range_state_engine(lane->changed), what_if->hunt, &lane->record.player,
                           &moment);
    }
    if (lane->ours)
        answers_count_finds(what_if, &played.corrected->receipt, &changed.corrected->receipt);
    return true;
}

bool lane_retry_deferred(struct what_if *what_if, struct what_if_lane *lane)
{
    struct waiting_record *records = lane->records;
    const uint32_t count = lane->record_count;
    bool done = true;
    lane->records = NULL;
    lane->record_count = 0;
    for (uint32_t i = 0; i < count; i++) {
        struct record record;
        const enum status status = record_decode(&record, records[i].data, records[i].bytes);
        CHECK(status == STATUS_OK);
        record.stamp = 0; /* use the stamp right after the last one */
        done = done && do_changed(what_if, lane, &record);
        free(records[i].data);
    }
    free(records);
    return done;
}
