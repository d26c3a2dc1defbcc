#include "cluster/ranges/range_state.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/base/bounds.h"
#include "cluster/base/check.h"
#include "cluster/base/hash.h"
#include "cluster/base/hlc.h"
#include "cluster/epochs/summary_codec.h"
#include "cluster/hunt/engine_photos.h"
#include "cluster/legacy/range_promises.h"
#include "cluster/ranges/range_capacity.h"
#include "cluster/ranges/range_closing.h"
#include "cluster/ranges/range_player_commands.h"
#include "cluster/ranges/range_state_internal.h"
#include "cluster/ranges/range_summary.h"
#include "cluster/ranges/range_versions.h"
#include "cluster/values/levels.h"

/* The log position of the record being applied, and the turn's arena. */
struct range_position {
    uint64_t index, term;
    struct arena *arena;
};

struct range_state *range_state_new(const struct settings *settings, uint32_t range,
                                    uint64_t index_secret)
{
    CHECK(range < settings->ranges);
    struct range_state *state = calloc(1, sizeof *state);
    if (state == NULL)
        return NULL;
    const struct range_capacity capacity =
        range_capacity_of(settings->players_max, settings->ranges, LEVEL_FIRST);
    const struct engine_config config = {
        .range = range,
        .players_max = capacity.players,
        .receipts_max = capacity.receipts,
        .epoch_ms = settings->epoch_ms,
        .index_secret = index_secret,
    };
    state->engine = engine_new(&config);
    if (state->engine == NULL) {
        free(state);
        return NULL;
    }
    state->range = range;
    state->ranges = settings->ranges;
    state->epoch_ms = settings->epoch_ms;
    state->players_max = settings->players_max;
    state->level = LEVEL_FIRST;
    state->open_epoch = settings->first_epoch;
    state->settle_next = settings->first_epoch;
    settling_init(&state->settling);
    /* Start just before the first epoch, so that an action can take its first stamp. */
    const uint64_t start = epoch_start(settings->first_epoch, settings->epoch_ms);
    state->last_hlc = start > 0 ? start - 1 : 0;
    return state;
}

void range_state_free(struct range_state *state)
{
    if (state == NULL)
        return;
    engine_free(state->engine);
    settling_fini(&state->settling);
    range_supplies_drop(&state->supplies, UINT64_MAX);
    range_kept_fini(&state->kept);
    range_frozen_drop_views(&state->frozen);
    retained_freezes_fini(&state->retained);
    range_ended_fini(&state->ended);
    graveyard_close(&state->graveyard);
    for (uint32_t i = 0; i < state->coming_count; i++)
        definition_free(state->coming[i].definition);
    for (uint32_t i = 0; i < HUNTS_MAX; i++)
        definition_free(state->judging[i]);
    free(state);
}

void range_state_share(struct range_state *state, struct intern_pool *pool)
{
    CHECK(state->coming_count == 0);
    state->pool = pool;
    engine_share(state->engine, pool);
}

/* Every effective entry advances the range's clock, whatever its stamp. */
static void move_hlc(struct range_state *state, uint64_t stamp)
{
    const uint64_t next = hlc_add(state->last_hlc, 1);
    state->last_hlc = stamp > next ? stamp : next;
}

/* Called when the epochs between these times close. A jump is a long shutdown, or a wrong clock
 * that may soon be corrected, so the new time counts only once the cluster has run with it for a
 * period. A jump does expire photos by the time before it, or none would on a server that never
 * runs for that long. */
static void expire_photos(struct range_state *state, uint64_t from_ms, uint64_t to_ms)
{
    if (state->level >= LEVEL_HELD_EXPIRY && to_ms - from_ms > PHOTO_EXPIRY_PERIOD_MS) {
        state->expiry_from_ms = to_ms + PHOTO_EXPIRY_PERIOD_MS;
        engine_expire_photos(state->engine, from_ms);
    } else if (to_ms / PHOTO_EXPIRY_PERIOD_MS != from_ms / PHOTO_EXPIRY_PERIOD_MS &&
               to_ms >= state->expiry_from_ms) {
        engine_expire_photos(state->engine, to_ms);
    }
}

static enum status close_run(struct range_state *state, uint64_t through, struct arena *arena,
                             struct range_applied *applied)
{
    CHECK(through >= state->open_epoch);
    struct summary_freeze_source freezes[HUNTS_MAX];
    struct summary_endings endings;
    struct range_run run = {
        .range = state->range,
        .from = state->open_epoch,
        .through = through,
        .last_hlc = state->last_hlc,
        .freezes = freezes,
        .supplies = state->level >= LEVEL_SUPPLY_TABLES ? &state->supplies : NULL,
        .endings = range_closing_list(state, &endings),
        .previous = range_kept_newest(&state->kept),
    };
    if (state->level >= LEVEL_FROZEN_FIXED &&
        !range_frozen_sources(&state->frozen, state->engine, state->epoch_ms, through, freezes,
                              &run.freeze_count))
        return STATUS_NO_MEMORY;
    struct summary *summary = range_summary(state->engine, &run, arena);
    if (summary == NULL)
        return STATUS_NO_MEMORY;
    applied->summaries[applied->summary_count++] = summary;
    const enum status kept = range_kept_add(&state->kept, summary);
    if (kept != STATUS_OK)
        return kept;
    retained_freezes_closed(&state->retained, summary);

    engine_close_epoch(state->engine);
    expire_photos(state, state->open_epoch * state->epoch_ms, (through + 1) * state->epoch_ms);
    range_ended_closed(&state->ended, state->graveyard.open);
    state->open_epoch = through + 1;
    const uint64_t digest =
        state->level >= LEVEL_SUMMARY_DIGESTS ? summary->digest : summary_canonical_digest(summary);
    state->digest = hash_chain(state->digest, &digest, sizeof digest);
    return range_versions_activate(state, ALL_HUNTS);
}

static enum status close_through(struct range_state *state, uint64_t epoch, struct arena *arena,
                                 struct range_applied *applied)
{
    CHECK(epoch >= state->open_epoch);
    CHECK(applied->summary_count == 0);
    /* Every run but the last ends at a version's activation. */
    const size_t runs_max = state->coming_count + 1;
    applied->summaries = arena_alloc(arena, runs_max * sizeof(struct summary *));
    enum status status = STATUS_OK;
    while (status == STATUS_OK && state->open_epoch <= epoch) {
        CHECK(applied->summary_count < runs_max);
        status = close_run(state, range_versions_run_end(state, epoch), arena, applied);
    }
    while (status != STATUS_OK && applied->summary_count > 0)
        summary_release(applied->summaries[--applied->summary_count]);
    return status;
}

uint64_t range_state_stamp(const struct range_state *state, uint64_t stamp, uint32_t n)
{
    const uint64_t next = hlc_add(state->last_hlc, 1);
    const uint64_t base = stamp > next ? stamp : next;
    const uint64_t last_epoch = epoch_of(hlc_add(base, n - 1), state->epoch_ms);
    if (epoch_of(base, state->epoch_ms) != last_epoch)
        return epoch_start(last_epoch, state->epoch_ms);
    return base;
}

/* Decodes a record's actions and returns their count, or 0 if they are malformed. Codes, named
 * claims and photos are invalid below their levels, where older programs cannot decode them. */
static uint32_t decode_actions(const struct record *record, uint32_t level, struct action *actions)
{
    struct reader reader;
    reader_init(&reader, record->body, record->body_bytes);
    for (uint32_t i = 0; i < record->count; i++) {
        if (!action_decode(&actions[i], &reader) ||
            (level < LEVEL_CODES && code_given(&actions[i].code)) ||
            (level < LEVEL_QUESTIONS && actions[i].request != REQUEST_NONE) ||
            (level < LEVEL_PHOTOS && actions[i].request == REQUEST_PHOTO))
            return 0;
    }
    return reader_done(&reader) ? record->count : 0;
}

static void fold_result(struct range_state *state, const struct result *result)
{
    const uint64_t folded[4] = {
        result->hlc,
        (uint64_t)result->outcome << 32 | result->points,
        (uint64_t)result->score,
        (uint64_t)result->seq << 32 | (uint64_t)result->treasure << 1 | result->replayed,
    };
    state->digest = hash_32(state->digest, folded);
}

static void judge_all(struct range_state *state, struct moment moment, const struct action *actions,
                      struct range_applied *applied)
{
    const uint32_t n = applied->count;
    /* Closing the earlier epochs may have activated versions, so both are read only now. */
    const struct definition *waiting[HUNTS_MAX];
    moment.paused = range_closing_paused(state, moment.hlc);
    moment.waiting = range_closing_waiting(state, waiting);
    engine_judge_all(state->engine, actions, n, &moment, applied->results);
    for (uint32_t i = 0; i < n; i++) {
        fold_result(state, &applied->results[i]);
        if (applied->results[i].definition_version != 0 && !applied->results[i].replayed)
            state->judged_epoch[actions[i].hunt] = moment.epoch;
    }
    state->last_hlc = moment.hlc + n - 1;
}

static void void_results(struct range_applied *applied, const struct action *actions)
{
    applied->ignored = true;
    for (uint32_t i = 0; i < applied->count; i++)
        applied->results[i] =
            result_refused(&actions[i].player, actions[i].seq, OUTCOME_UNAVAILABLE);
}

/* Assigns stamps and a log position to a record's n decisions. Returns false if there are no valid
 * stamps, in which case the record is ignored. */
static bool find_moment(const struct range_state *state, const struct range_position *position,
                        const struct record *record, uint32_t n, struct moment *ret_moment)
{
    const uint64_t hlc = range_state_stamp(state, record->stamp, n);
    *ret_moment = (struct moment){
        .hlc = hlc,
        .epoch = epoch_of(hlc, state->epoch_ms),
        .log_index = position->index,
        .uncertainty_us = record->uncertainty_us,
        .level = state->level,
    };
    const uint64_t promise = range_state_promise(state);
    const bool past_promise = promise != PROMISE_NONE && ret_moment->epoch > promise;
    /* The stamps are exhausted. Only a faulty leader gets this far. */
    const bool too_late = hlc <= state->last_hlc || hlc > UINT64_MAX - (n - 1);
    return !past_promise && !too_late;
}

/* Closes all epochs before the moment's. */
static enum status open_epoch_of(struct range_state *state, const struct moment *moment,
                                 struct arena *arena, struct range_applied *applied)
{
    return moment->epoch > state->open_epoch
               ? close_through(state, moment->epoch - 1, arena, applied)
               : STATUS_OK;
}

static enum status apply_actions(struct range_state *state, const struct range_position *position,
                                 const struct record *record, struct range_applied *applied)
{
    if (record->count == 0 || record->count > ENTRY_ACTIONS_MAX) {
        applied->ignored = true;
        return STATUS_OK;
    }
    struct action *actions = arena_alloc(position->arena, record->count * sizeof *actions);
    if (decode_actions(record, state->level, actions) == 0) {
        applied->ignored = true;
        return STATUS_OK;
    }
    applied->count = record->count;
    applied->results = arena_alloc(position->arena, record->count * sizeof *applied->results);

    struct moment moment;
    if (!find_moment(state, position, record, record->count, &moment)) {
        void_results(applied, actions);
        return STATUS_OK;
    }
    const enum status status = open_epoch_of(state, &moment, position->arena, applied);
    if (status == STATUS_OK)
        judge_all(state, moment, actions, applied);
    return status;
}

/* Like an action, a player command is stamped, and shows on boards from its epoch on. */
static enum status apply_player_command(struct range_state *state,
                                        const struct range_position *position,
                                        const struct record *record, struct range_applied *applied)
{
    struct moment moment;
    applied->ignored =
        !find_moment(state, position, record, player_command_stamps(record->kind), &moment);
    if (applied->ignored)
        return STATUS_OK;
    const enum status status = open_epoch_of(state, &moment, position->arena, applied);
    if (status != STATUS_OK)
        return status;
    moment.roster_closed = range_closing_roster(state, record->hunt, moment.hlc);
    const uint32_t stamps =
        range_player_command(state->engine, record, &moment, state->ranges, &applied->done);
    state->last_hlc = moment.hlc + stamps - 1;
    const uint64_t folded[3] = {moment.hlc, (uint64_t)applied->done.status,
                                hash_bytes(record->body, record->body_bytes)};
    state->digest = hash_chain(state->digest, folded, sizeof folded);
    return STATUS_OK;
}

static enum status apply_correction(struct range_state *state,
                                    const struct range_position *position,
                                    const struct record *record, struct range_applied *applied)
{
    struct correction correction;
    struct moment moment;
    if (!correction_read(&correction, record) ||
        !find_moment(state, position, record, correction_stamps(&correction), &moment)) {
        applied->ignored = true;
        return STATUS_OK;
    }
    const enum status status = open_epoch_of(state, &moment, position->arena, applied);
    if (status != STATUS_OK)
        return status;
    moment.paused = range_closing_paused(state, moment.hlc);
    moment.paused_at_ms = range_state_paused_at_ms(state, record->hunt);
    struct engine_corrected *corrected = arena_alloc(position->arena, sizeof *corrected);
    engine_correct(state->engine, &correction, &moment, corrected);
    applied->corrected = corrected;
    if (corrected->known)
        state->judged_epoch[record->hunt] = moment.epoch;
    state->last_hlc = moment.hlc + correction_stamps(&correction) - 1;
    const uint64_t folded[3] = {moment.hlc, (uint64_t)corrected->status,
                                (uint64_t)corrected->score};
    state->digest = hash_chain(state->digest, folded, sizeof folded);
    return STATUS_OK;
}

static enum status apply_close(struct range_state *state, const struct range_position *position,
                               const struct record *record, struct range_applied *applied)
{
    const uint64_t promise = range_state_promise(state);
    const bool opens_too_far = promise != PROMISE_NONE && record->epoch >= promise;
    /* Closing the clock's last epoch would leave none to open. */
    const bool too_late = epoch_start(hlc_add(record->epoch, 1), state->epoch_ms) == UINT64_MAX;
    if (record->epoch < state->open_epoch || opens_too_far || too_late) {
        applied->ignored = true;
        return STATUS_OK;
    }
    const enum status status = close_through(state, record->epoch, position->arena, applied);
    move_hlc(state, record->stamp);
    move_hlc(state, epoch_start(state->open_epoch, state->epoch_ms));
    return status;
}

static enum status apply_paused(struct range_state *state, const struct record *record,
                                struct range_applied *applied)
{
    struct reader reader;
    reader_init(&reader, record->body, record->body_bytes);
    const uint64_t since_us = take_u64(&reader);
    applied->ignored = !reader_done(&reader) || record->hunt >= HUNTS_MAX ||
                       !range_pauses_begin(
                           &state->pauses, record->hunt, record->version,
                           range_closing_pause_start(state, record->hunt, since_us, record->stamp));
    return STATUS_OK;
}

static bool apply_return(struct range_state *state, const struct record *record)
{
    struct reader reader;
    reader_init(&reader, record->body, record->body_bytes);
    const uint32_t slots = take_u32(&reader);
    if (reader_done(&reader))
        engine_return_join_slots(state->engine, record->hunt, slots);
    return reader_done(&reader);
}

static enum status store_tables(struct range_state *state)
{
    enum status status = STATUS_OK;
    for (uint32_t i = 0; i < state->settling.count; i++) {
        const struct settle_part *part = state->settling.parts[i];
        for (uint32_t j = 0; j < part->table_count && status == STATUS_OK; j++)
            status = range_supplies_store(&state->supplies, state->pool, &part->tables[j]);
    }
    return status;
}

static enum status settle_whole(struct range_state *state, const struct moment *moment,
                                struct arena *arena, struct range_applied *applied)
{
    if (store_tables(state) != STATUS_OK)
        return STATUS_NO_MEMORY;
    struct engine_settlement settlement;
    settling_finish(&state->settling, arena, &settlement, &applied->all_settled_next);
    settlement.final_epoch = state->open_epoch;
    settlement.hlc = moment->hlc;
    settlement.log_index = moment->log_index;
    if (engine_settle(state->engine, &settlement) != STATUS_OK) {
        applied->ignored = true;
        return STATUS_OK;
    }
    state->settle_next = settlement.through + 1;
    /* An epoch unsettled here cannot be settled by all ranges, whatever the leader wrote. */
    const uint64_t next = applied->all_settled_next < state->settle_next ? applied->all_settled_next
                                                                         : state->settle_next;
    range_kept_settled(&state->kept, next);
    state->digest = hash_chain(state->digest, &settlement.settled_digest, sizeof(uint64_t));
    const uint64_t gone = range_ended_due(&state->ended, state->settle_next);
    return gone == 0 || range_ended_begin(&state->ended, gone, state->engine) ? STATUS_OK
                                                                              : STATUS_NO_MEMORY;
}

bool range_state_is_deleting(const struct range_state *state)
{
    return state->ended.deletion != NULL;
}

void range_state_continue_deleting(struct range_state *state, uint64_t work)
{
    if (!range_ended_continue(&state->ended, work, &state->engine, state->graveyard.open))
        return;
    const uint64_t gone = range_ended_due(&state->ended, state->settle_next);
    range_frozen_drop_views(&state->frozen);
    range_supplies_drop(&state->supplies, gone);
    for (uint32_t hunt = 0; hunt < HUNTS_MAX; hunt++) {
        if ((gone >> hunt & 1) == 0)
            continue;
        state->ended.from[hunt] = 0;
        state->outdated_epoch[hunt] = state->open_epoch;
    }
}

/* Counts the claims that the part decides. Only the last part of a run decides any. */
static uint32_t decides(const struct range_state *state, const struct settle_part *part)
{
    if (state->level < LEVEL_DECISIONS || part->part != part->parts ||
        part->through >= state->open_epoch)
        return 0;
    return engine_undecided(state->engine, part->through);
}

uint32_t range_state_stamps(const struct range_state *state, const struct record *record)
{
    struct settle_part *part;
    uint32_t stamps =
        record->kind == RECORD_ACTIONS ? record->count : player_command_stamps(record->kind);
    if (record->kind == RECORD_SETTLE &&
        settle_decode_part(&part, record->body, record->body_bytes) == STATUS_OK) {
        stamps = decides(state, part);
        free(part);
    }
    return stamps > 0 ? stamps : 1;
}

/* A settlement takes effect with its last part. Epochs that are still open cannot be settled. */
static enum status apply_settle(struct range_state *state, const struct range_position *position,
                                const struct record *record, struct range_applied *applied)
{
    struct settle_part *part;
    enum status status = settle_decode_part(&part, record->body, record->body_bytes);
    if (status == STATUS_NO_MEMORY)
        return status;
    if (status != STATUS_OK) {
        applied->ignored = true;
        return STATUS_OK;
    }
    const uint32_t decided = decides(state, part);
    struct moment moment = {.log_index = position->index};
    if (part->through >= state->open_epoch || (part->returns && state->level < LEVEL_CORRECTIONS) ||
        (part->has_tables && state->level < LEVEL_SUPPLY_TABLES) ||
        (decided > 0 && !find_moment(state, position, record, decided, &moment))) {
        free(part);
        applied->ignored = true;
        return STATUS_OK;
    }
    status =
        settling_add(&state->settling, part, position->term, state->settle_next, &applied->ignored);
    if (status != STATUS_OK || applied->ignored)
        return status;
    if (decided > 0) {
        status = open_epoch_of(state, &moment, position->arena, applied);
        state->last_hlc = moment.hlc + decided - 1;
    }
    if (status == STATUS_OK && settling_complete(&state->settling))
        status = settle_whole(state, &moment, position->arena, applied);
    if (status == STATUS_OK && !applied->ignored && decided == 0)
        move_hlc(state, record->stamp);
    return status;
}

static enum status apply_record(struct range_state *state, const struct range_position *position,
                                const struct record *record, struct range_applied *applied)
{
    switch (record->kind) {
    case RECORD_ACTIONS:
        return apply_actions(state, position, record, applied);
    case RECORD_CLOSE:
        return apply_close(state, position, record, applied);
    case RECORD_LEARN:
        return range_promises_learn(state, record, applied);
    case RECORD_RESOLVE:
        return range_promises_resolve(state, record, applied);
    case RECORD_VERSION:
        return range_versions_apply(state, record, applied);
    case RECORD_DROP:
        applied->ignored = !range_versions_drop(state, record);
        return STATUS_OK;
    case RECORD_SETTLE:
        return apply_settle(state, position, record, applied);
    case RECORD_PAUSED:
        return apply_paused(state, record, applied);
    case RECORD_CAPACITY:
        applied->ignored = !range_capacity_apply(state, record);
        return STATUS_OK;
    case RECORD_RETURN:
        applied->ignored = !apply_return(state, record);
        return STATUS_OK;
    case RECORD_BAN:
    case RECORD_ADJUST:
    case RECORD_VOID:
    case RECORD_GRANT:
    case RECORD_TIME:
        return apply_correction(state, position, record, applied);
    case RECORD_BARRIER:
        return STATUS_OK;
    case RECORD_NAME:
    case RECORD_ERASE:
    case RECORD_ENTER:
    case RECORD_OWN_ENTER:
    case RECORD_RENEW:
    case RECORD_OWN_NAME:
    case RECORD_BAN_JOINED:
    case RECORD_DIVISION:
        return apply_player_command(state, position, record, applied);
    default:
        applied->ignored = true;
        return STATUS_OK;
    }
}

/* The other kinds of record advance the clock themselves. */
static bool moves_clock_here(enum record_kind kind)
{
    return kind == RECORD_LEARN || kind == RECORD_RESOLVE || kind == RECORD_BARRIER ||
           kind == RECORD_PAUSED || kind == RECORD_CAPACITY || kind == RECORD_VERSION ||
           kind == RECORD_DROP || kind == RECORD_RETURN;
}

enum status range_state_begin_apply(struct range_state *state, uint64_t index,
                                    const struct log_entry *entry, struct arena *arena,
                                    struct range_applied *ret_applied)
{
    CHECK(!range_state_is_deleting(state));
    *ret_applied = (struct range_applied){0};
    struct record record;
    if (record_decode(&record, entry->data, entry->bytes) != STATUS_OK) {
        ret_applied->ignored = true;
        return STATUS_OK;
    }
    ret_applied->kind = record.kind;
    if (record.level > state->level) {
        if (state->level < LEVEL_SUPPLY_TABLES && record.level >= LEVEL_SUPPLY_TABLES)
            range_supplies_restart(&state->supplies, state->learned);
        state->level = record.level;
        range_frozen_drop_views(&state->frozen);
        if (state->level >= LEVEL_FROZEN_FIXED)
            retained_freezes_fini(&state->retained); /* its summaries could keep erased names */
        state->last_hlc = engine_raise(state->engine, state->level, state->last_hlc, index);
        range_capacity_update(state);
    }
    const struct range_position position = {.index = index, .term = entry->term, .arena = arena};
    const enum status status = apply_record(state, &position, &record, ret_applied);
    if (status == STATUS_OK && !ret_applied->ignored && moves_clock_here(record.kind))
        move_hlc(state, record.stamp);
    if (status == STATUS_OK) {
        const uint64_t level = state->level - LEVEL_FIRST;
        const uint64_t folded[2] = {index, level << 32 | (uint64_t)record.kind << 1 |
                                               ret_applied->ignored};
        state->digest = hash_chain(state->digest, folded, sizeof folded);
    }
    return status;
}

enum status range_state_apply(struct range_state *state, uint64_t index,
                              const struct log_entry *entry, struct arena *arena,
                              struct range_applied *ret_applied)
{
    const enum status status = range_state_begin_apply(state, index, entry, arena, ret_applied);
    if (status == STATUS_OK && range_state_is_deleting(state))
        range_state_continue_deleting(state, UINT64_MAX);
    return status;
}

uint32_t range_state_level(const struct range_state *state)
{
    return state->level;
}

uint64_t range_state_open_epoch(const struct range_state *state)
{
    return state->open_epoch;
}

uint64_t range_state_settle_next(const struct range_state *state)
{
    return state->settle_next;
}

uint64_t range_state_last_hlc(const struct range_state *state)
{
    return state->last_hlc;
}

uint32_t range_state_pause(const struct range_state *state, uint16_t hunt)
{
    return hunt < HUNTS_MAX ? state->pauses.newest[hunt].number : 0;
}

uint64_t range_state_paused(const struct range_state *state)
{
    return state->pauses.paused;
}

int64_t range_state_paused_at_ms(const struct range_state *state, uint16_t hunt)
{
    const bool paused = hunt < HUNTS_MAX && (state->pauses.paused >> hunt & 1) != 0;
    return paused ? (int64_t)(state->pauses.newest[hunt].since_us / 1000) : 0;
}

struct summary *const *range_state_kept(const struct range_state *state, uint32_t *ret_count,
                                        uint32_t *ret_whole)
{
    *ret_count = state->kept.count;
    *ret_whole = range_kept_first_with_boards(&state->kept);
    return state->kept.list;
}

uint32_t range_state_tables(const struct range_state *state,
                            struct settle_table ret_tables[HUNTS_MAX])
{
    uint32_t count = 0;
    for (uint32_t hunt = 0; hunt < HUNTS_MAX; hunt++) {
        if (state->supplies.settled[hunt].version != 0)
            ret_tables[count++] =
                (struct settle_table){state->settle_next, state->supplies.settled[hunt]};
    }
    return count;
}

const struct ledger_usage *range_state_unsettled(const struct range_state *state)
{
    return &state->kept.unsettled;
}

uint64_t range_state_all_settled_next(const struct range_state *state)
{
    return state->kept.all_settled_next;
}

struct engine *range_state_engine(struct range_state *state)
{
    return state->engine;
}

uint64_t range_state_digest(const struct range_state *state)
{
    return state->digest;
}
