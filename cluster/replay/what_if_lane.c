/* Applies one entry of a range's log to both states. */
#include "cluster/base/check.h"
#include "cluster/base/hlc.h"
#include "cluster/replay/what_if_internal.h"

static bool fail(struct what_if *what_if, enum status status)
{
    what_if->end = status == STATUS_NO_MEMORY ? WHAT_IF_NO_MEMORY : WHAT_IF_CORRUPT;
    return false;
}

static bool apply_entry(struct what_if *what_if, struct what_if_lane *lane, bool changed,
                        const struct log_entry *entry, struct range_applied *ret_applied)
{
    struct range_state *state = changed ? lane->changed : lane->played;
    enum status status = range_state_apply(state, lane->index, entry, &what_if->arena, ret_applied);
    if (status != STATUS_OK)
        return fail(what_if, status);
    for (uint32_t i = 0; i < ret_applied->summary_count; i++) {
        if (changed && status == STATUS_OK)
            status = ledgers_add(what_if->ledgers, ret_applied->summaries[i]);
        summary_release(ret_applied->summaries[i]);
    }
    return status == STATUS_OK || fail(what_if, status);
}

bool lane_apply_record(struct what_if *what_if, struct what_if_lane *lane, bool changed,
                       const struct record *record, struct range_applied *ret_applied)
{
    const size_t bytes = record_bytes(record);
    uint8_t *data = arena_alloc(&what_if->arena, bytes);
    const enum status status = record_encode(record, data, bytes);
    CHECK(status == STATUS_OK);
    const struct log_entry entry = {
        .term = lane->entry.term, .type = ENTRY_COMMAND, .data = data, .bytes = (uint32_t)bytes};
    return apply_entry(what_if, lane, changed, &entry, ret_applied);
}

bool lane_skip(struct what_if *what_if, struct what_if_lane *lane, bool changed)
{
    const struct record record = {
        .kind = RECORD_BARRIER, .level = lane->record.level, .stamp = lane->record.stamp};
    struct range_applied applied;
    return lane_apply_record(what_if, lane, changed, &record, &applied);
}

/* Applies the actions that the played state has just judged to the changed one, whose stamps are a
 * little off. That must not decide whether a photo is claimed in time, so each upload is moved far
 * from its limits. */
static bool apply_restamped(struct what_if *what_if, struct what_if_lane *lane,
                            struct range_applied *ret_applied)
{
    struct record record = lane->record;
    const size_t capacity = (size_t)record.count * ACTION_BYTES_MAX;
    struct reader reader;
    struct writer writer;
    reader_init(&reader, record.body, record.body_bytes);
    writer_init(&writer, arena_alloc(&what_if->arena, capacity), capacity);
    for (uint32_t left = record.count; left-- > 0;) {
        const uint64_t hlc = range_state_last_hlc(lane->played) - left;
        struct action action;
        const bool read = action_decode(&action, &reader);
        CHECK(read);
        struct photo_id *id = &action.photo.id;
        if (action.request == REQUEST_PHOTO)
            *id = photo_id_make(photo_claimable(id, hlc) ? hlc_us(hlc) / 1000 : 0, photo_hash(id));
        action_encode(&action, &writer);
    }
    record.body = writer.data;
    record.body_bytes = writer.used;
    return lane_apply_record(what_if, lane, true, &record, ret_applied);
}

static bool apply_both(struct what_if *what_if, struct what_if_lane *lane)
{
    struct range_applied played, changed;
    const bool aligned = range_state_last_hlc(lane->played) == range_state_last_hlc(lane->changed);
    if (!apply_entry(what_if, lane, false, &lane->entry, &played))
        return false;
    if (played.kind != RECORD_ACTIONS)
        return apply_entry(what_if, lane, true, &lane->entry, &changed);
    return (aligned || played.ignored ? apply_entry(what_if, lane, true, &lane->entry, &changed)
                                      : apply_restamped(what_if, lane, &changed)) &&
           answers_note(what_if, lane, &played, &changed);
}

/* A record that decides claims opens the epoch of its stamp. If the changed state has no claims to
 * decide, it would lag behind and reject the next settlement as premature, so it is closed up to
 * the same epoch. */
static bool catch_up(struct what_if *what_if, struct what_if_lane *lane)
{
    const uint64_t open = range_state_open_epoch(lane->played);
    if (range_state_open_epoch(lane->changed) >= open)
        return true;
    const struct record record = {.kind = RECORD_CLOSE,
                                  .level = range_state_level(lane->played),
                                  .stamp = lane->record.stamp,
                                  .epoch = open - 1};
    struct range_applied applied;
    return lane_apply_record(what_if, lane, true, &record, &applied);
}

static bool apply(struct what_if *what_if, struct what_if_lane *lane)
{
    const struct record *record = &lane->record;
    if (!text_end(what_if, lane))
        return false;
    if (lane->decoded && record->kind == RECORD_SETTLE)
        return settle_again(what_if, lane);
    if (!lane->decoded || record->hunt != what_if->hunt)
        return apply_both(what_if, lane);
    switch (record->kind) {
    case RECORD_LEARN:
        return text_learn(what_if, lane);
    case RECORD_RESOLVE:
        return text_resolve(what_if, lane);
    case RECORD_VERSION:
        return text_version(what_if, lane);
    case RECORD_DROP:
        return text_drop(what_if, lane);
    case RECORD_ERASE:
        return lane_apply_erase(what_if, lane);
    case RECORD_VOID:
        return lane_apply_void(what_if, lane);
    case RECORD_GRANT:
        return lane_apply_grant(what_if, lane);
    case RECORD_TIME:
        return lane_apply_repair(what_if, lane);
    default:
        return apply_both(what_if, lane);
    }
}

bool lane_apply(struct what_if *what_if, struct what_if_lane *lane)
{
    return apply(what_if, lane) && catch_up(what_if, lane);
}
