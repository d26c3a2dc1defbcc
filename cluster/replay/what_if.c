#include "cluster/replay/what_if.h"

#include <stdlib.h>

#include "cluster/base/check.h"
#include "cluster/replay/what_if_internal.h"

/* Arena bytes retained between entries. */
#define ARENA_KEPT ((size_t)4 << 20)

static void lane_fini(struct what_if_lane *lane)
{
    range_state_free(lane->played);
    range_state_free(lane->changed);
    definition_free(lane->text);
    settling_fini(&lane->settling);
    free(lane->claims);
    free(lane->moved);
    while (lane->record_count > 0)
        free(lane->records[--lane->record_count].data);
    free(lane->records);
}

void what_if_free(struct what_if *what_if)
{
    if (what_if == NULL)
        return;
    for (uint32_t i = 0; i < what_if->settings.ranges; i++)
        lane_fini(&what_if->lanes[i]);
    definition_free(what_if->text);
    free(what_if->names);
    arena_fini(&what_if->arena);
    ledgers_free(what_if->ledgers);
    settlement_free(what_if->settlement);
    free(what_if->body);
    table_fini(&what_if->affected);
    free(what_if->affected_list);
    free(what_if);
}

struct what_if *what_if_new(const struct what_if_config *config, const struct what_if_range *ranges)
{
    const struct settings *settings = config->settings;
    CHECK(config->hunt < HUNTS_MAX);
    struct what_if *what_if =
        calloc(1, sizeof *what_if + settings->ranges * sizeof(struct what_if_lane));
    if (what_if == NULL) {
        for (uint32_t i = 0; i < settings->ranges; i++) {
            range_state_free(ranges[i].played);
            range_state_free(ranges[i].changed);
        }
        return NULL;
    }
    what_if->settings = *settings;
    what_if->hunt = config->hunt;
    what_if->first_version = config->first_version;
    what_if->keeps_seqs = config->keeps_seqs;
    what_if->answered = config->answered;
    what_if->context = config->context;
    arena_init(&what_if->arena);
    for (uint32_t i = 0; i < settings->ranges; i++) {
        struct what_if_lane *lane = &what_if->lanes[i];
        *lane = (struct what_if_lane){.range = i,
                                      .played = ranges[i].played,
                                      .changed = ranges[i].changed,
                                      .entries = ranges[i].entries};
        settling_init(&lane->settling);
    }
    what_if->text = definition_copy(config->text);
    what_if->names = calloc(1, sizeof *what_if->names);
    what_if->ledgers = ledgers_new(settings->ranges, 0, SIZE_MAX / 2);
    what_if->body = malloc(SETTLE_PART_BYTES_MAX);
    if (what_if->text != NULL && what_if->names != NULL && what_if->ledgers != NULL &&
        what_if->body != NULL)
        return what_if;
    what_if_free(what_if);
    return NULL;
}

/* --- Reading ---------------------------------------------------------------------------------- */

/* Returns the epoch after the last one that the record would settle, or 0 if it settles none. */
static uint64_t settles_next(const struct record *record)
{
    struct settle_part *part;
    if (record->kind != RECORD_SETTLE ||
        settle_decode_part(&part, record->body, record->body_bytes) != STATUS_OK)
        return 0;
    const uint64_t next = part->through + 1;
    free(part);
    return next;
}

/* Reads the next command entry, skipping Raft's configuration changes and barriers. Returns false
 * at the end of the log or on a read error. */
static bool read_next(struct what_if *what_if, struct what_if_lane *lane)
{
    enum status status = STATUS_OK;
    while (!lane->read && status == STATUS_OK) {
        status = lane->entries.next(lane->entries.context, &lane->index, &lane->entry);
        lane->read = status == STATUS_OK && lane->entry.type == ENTRY_COMMAND;
    }
    if (status == STATUS_NOT_FOUND)
        lane->ended = true;
    else if (status != STATUS_OK)
        what_if->end = status == STATUS_NO_MEMORY ? WHAT_IF_NO_MEMORY : WHAT_IF_UNREADABLE;
    if (status != STATUS_OK)
        return false;
    lane->decoded = record_decode(&lane->record, lane->entry.data, lane->entry.bytes) == STATUS_OK;
    lane->settles_next = lane->decoded ? settles_next(&lane->record) : 0;
    return true;
}

/* --- Lockstep --------------------------------------------------------------------------------- */

/* Returns true if all ranges have closed the epochs that the next entry settles. An entry that
 * settles an epoch still open in its own range is a no-op, and need not wait. */
static bool may_apply(const struct what_if *what_if, const struct what_if_lane *lane)
{
    if (lane->settles_next > range_state_open_epoch(lane->played))
        return true;
    for (uint32_t i = 0; i < what_if->settings.ranges; i++) {
        const struct what_if_lane *other = &what_if->lanes[i];
        if (!other->done && other != lane &&
            range_state_open_epoch(other->changed) < lane->settles_next)
            return false;
    }
    return true;
}

/* Applies entries until the log ends or the range must wait for other ranges. */
static bool advance_lane(struct what_if *what_if, struct what_if_lane *lane, bool *ret_any)
{
    while (!lane->ended && !lane->done) {
        if (!lane->read && !read_next(what_if, lane))
            return what_if->end == WHAT_IF_DONE;
        if (!may_apply(what_if, lane))
            return true;
        arena_reset(&what_if->arena, ARENA_KEPT);
        if (!lane_apply(what_if, lane))
            return false;
        lane->read = false;
        lane->done = lane->over && range_state_settle_next(lane->played) >= lane->over_from;
        *ret_any = true;
    }
    return true;
}

enum what_if_end what_if_run(struct what_if *what_if, uint32_t *ret_range)
{
    if (!begin_all(what_if, ret_range))
        return what_if->end;
    bool any = true;
    while (any) {
        any = false;
        for (uint32_t i = 0; i < what_if->settings.ranges; i++) {
            *ret_range = i;
            if (advance_lane(what_if, &what_if->lanes[i], &any))
                continue;
            if (what_if->end == WHAT_IF_BEGUN)
                *ret_range = what_if->late;
            return what_if->end;
        }
    }
    /* A range that is still waiting settles an epoch that another range has not closed. If that log
     * has ended, a backup copied it a little earlier, and the replay ends with it. */
    bool cut_short = false;
    for (uint32_t i = 0; i < what_if->settings.ranges; i++)
        cut_short |= what_if->lanes[i].ended;
    for (uint32_t i = 0; i < what_if->settings.ranges && !cut_short; i++) {
        *ret_range = i;
        if (!what_if->lanes[i].done)
            return WHAT_IF_CORRUPT;
    }
    return what_if->found ? WHAT_IF_DONE : WHAT_IF_NOT_FOUND;
}

const struct what_if_counts *what_if_counts(const struct what_if *what_if)
{
    return &what_if->counts;
}

struct range_state *what_if_state(const struct what_if *what_if, uint32_t range, bool changed)
{
    CHECK(range < what_if->settings.ranges);
    return changed ? what_if->lanes[range].changed : what_if->lanes[range].played;
}
