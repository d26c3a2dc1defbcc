/* Voids, erasures, grants and repairs. If the changed state still has a claim pending that was
 * already decided in the real history, a void or an erasure is deferred and retried after each
 * settlement of the range. */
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
    else
        seqs_follow_erasure(lane);
    return do_changed(what_if, lane, &record);
}

/* Returns the correction of the lane's record, which the played state has not ignored. */
static struct correction logged_correction(const struct what_if_lane *lane)
{
    struct correction correction;
    const bool read = correction_read(&correction, &lane->record);
    CHECK(read);
    return correction;
}

/* Returns a record for `correction` that replaces the lane's. */
static struct record record_of(struct what_if *what_if, const struct what_if_lane *lane,
                               const struct correction *correction)
{
    struct record record;
    correction_write(correction, arena_alloc(&what_if->arena, CORRECTION_BODY_BYTES_MAX), &record);
    record.level = lane->record.level;
    record.stamp = lane->record.stamp;
    record.uncertainty_us = lane->record.uncertainty_us;
    return record;
}

bool lane_apply_void(struct what_if *what_if, struct what_if_lane *lane)
{
    struct range_applied played, changed;
    if (!lane_apply_record(what_if, lane, false, &lane->record, &played))
        return false;
    /* A void that failed in the real history is applied as logged, without being deferred. */
    if (played.corrected == NULL || played.corrected->status != STATUS_OK)
        return lane_apply_record(what_if, lane, true, &lane->record, &changed);
    struct correction correction = logged_correction(lane);
    correction.seq = seqs_translate(lane, &correction.player, correction.seq);
    const struct record record = record_of(what_if, lane, &correction);
    return do_changed(what_if, lane, &record);
}

static bool added_find(const struct engine_corrected *corrected)
{
    return corrected != NULL && corrected->status == STATUS_OK &&
           corrected->receipt.outcome != OUTCOME_NONE && !corrected->receipt.replayed;
}

/* Applies `correction` to the changed state instead of the lane's record. */
static bool substitute(struct what_if *what_if, struct what_if_lane *lane,
                       const struct correction *correction, struct range_applied *ret_applied)
{
    const struct record record = record_of(what_if, lane, correction);
    return lane_apply_record(what_if, lane, true, &record, ret_applied) &&
           (!ret_applied->ignored || what_if_fail(what_if, WHAT_IF_CORRUPT));
}

/* After a grant or a repair that added a find in the real history: consumes a seq in the changed
 * state too, because the player's later actions count on that. */
static void align_seqs(struct what_if *what_if, struct what_if_lane *lane,
                       const struct engine_corrected *changed)
{
    const struct moment moment = {.hlc = range_state_last_hlc(lane->changed),
                                  .level = range_state_level(lane->changed)};
    if (!added_find(changed))
        engine_reserve_seq(range_state_engine(lane->changed), what_if->hunt, &lane->record.player,
                           &moment);
}

/* Applies a correction that only consumes the grant's stamps. It leaves the player's ban as it is,
 * or is backdated to a stamp that no attempt has. */
static bool omit_grant(struct what_if *what_if, struct what_if_lane *lane,
                       const struct correction *grant)
{
    /* The ban may differ from the real history's, in which the player may not even exist. */
    struct player_page *page = arena_alloc(&what_if->arena, sizeof *page);
    const struct moment moment = {.level = range_state_level(lane->changed)};
    engine_player(range_state_engine(lane->changed), grant->hunt, &grant->player, &moment, page);
    const struct correction neutral = {.kind = page->banned ? CORRECTION_BAN : CORRECTION_UNBAN,
                                       .hunt = grant->hunt,
                                       .player = grant->player};
    struct correction refused = *grant;
    refused.as_of = UINT64_MAX;
    struct range_applied applied;
    return substitute(what_if, lane, grant->as_of != 0 ? &refused : &neutral, &applied);
}

static bool is_prize(const struct definition *text, const struct name *id)
{
    for (uint16_t i = 0; i < text->treasure_count; i++) {
        if (name_equal(&text->treasures[i].id, id))
            return text->treasures[i].supply > 0;
    }
    return false;
}

bool lane_apply_grant(struct what_if *what_if, struct what_if_lane *lane)
{
    struct range_applied played, changed;
    if (!lane_apply_record(what_if, lane, false, &lane->record, &played))
        return false;
    if (played.ignored)
        return true;
    struct correction grant = logged_correction(lane);
    if (!added_find(played.corrected))
        return omit_grant(what_if, lane, &grant);
    if (lane->ours && !is_prize(what_if->text, &grant.key))
        grant.award = false;
    if (grant.as_of != 0)
        grant.as_of = engine_translate_as_of(range_state_engine(lane->played),
                                             range_state_engine(lane->changed), &grant);
    if (!substitute(what_if, lane, &grant, &changed))
        return false;
    align_seqs(what_if, lane, changed.corrected);
    if (lane->ours)
        answers_count_finds(what_if, &played.corrected->receipt, &changed.corrected->receipt);
    return seqs_note(what_if, lane, &played.corrected->receipt,
                     added_find(changed.corrected) ? changed.corrected->receipt.seq : SEQ_ABSENT);
}

/* Maps the real finish's seq to that of the changed one, even if the repair has left that as it
 * was, so that a later void cancels both. */
bool lane_apply_repair(struct what_if *what_if, struct what_if_lane *lane)
{
    struct range_applied played, changed;
    if (!lane_apply_record(what_if, lane, false, &lane->record, &played))
        return false;
    if (played.ignored)
        return true;
    struct correction repair = logged_correction(lane);
    if (played.corrected->status != STATUS_OK)
        repair.finish_ms = INT64_MAX; /* it is refused again, and only uses its stamps */
    if (!substitute(what_if, lane, &repair, &changed))
        return false;
    if (added_find(played.corrected))
        align_seqs(what_if, lane, changed.corrected);
    const struct result *real = &played.corrected->receipt, *other = &changed.corrected->receipt;
    if (lane->ours)
        answers_count_finds(what_if, real, other);
    return real->outcome == OUTCOME_NONE ||
           seqs_note(what_if, lane, real, other->outcome != OUTCOME_NONE ? other->seq : SEQ_ABSENT);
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
