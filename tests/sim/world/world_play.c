#include "tests/sim/world/world_play.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/base/hash.h"
#include "cluster/epochs/settle.h"
#include "cluster/raft/group.h"
#include "cluster/values/record.h"
#include "tests/sim/model/model_timer.h"
#include "tests/sim/model/model_versions.h"
#include "tests/sim/model/model_prizes.h"
#include "tests/sim/world/world_versions.h"

/* A claim, from any range, that awaits the settlement of its epoch. */
struct pending_claim {
    uint16_t hunt, treasure;
    uint64_t epoch, hlc;
    uint32_t range, seq;
    struct player_id player;
    uint32_t supply; /* in its epoch and range */
    bool won;        /* valid once its epoch's winners are chosen */
};

/* A reaction that is undelivered until its epoch is settled. */
struct travelling {
    uint16_t hunt;
    uint64_t epoch;
    struct player_id to;
    struct emoji emoji;
};

/* A voided award, which can be won again from the next epoch on. */
struct returned_unit {
    uint16_t hunt, treasure;
    uint64_t epoch;
};

/* An entry that settled epochs, erased a player, voided a claim or granted a find, or a repair
 * that was not refused. */
struct effective {
    uint32_t range;
    uint64_t index;
    uint64_t through; /* SETTLE: the last settled epoch; 0: more parts follow */
    bool granted;     /* a correction has added a find */
    bool passed_on;   /* to a runner-up */
};

/* A correction or erasure that is postponed: its claim was decided in the original run but is
 * pending in this one. */
struct postponed {
    uint32_t range;
    struct record record;
};

struct erasure {
    uint16_t hunt;
    struct player_id player, stand_in;
    uint64_t hlc;
};

/* One range's log and the replay position in it. */
struct reading {
    uint32_t range;
    const struct disk_group *log;
    uint64_t applied, index; /* `index` is the next to replay */
    uint64_t open_epoch, settle_next;
    bool began;
    uint32_t newest_learned[HUNTS_MAX];
    uint32_t awarded[WORLD_HUNTS_MAX][TREASURE_NUMBERS_MAX]; /* as settled here */
    uint32_t parts;                                          /* of an unfinished settlement */
    uint64_t parts_term, parts_through;
};

struct play {
    struct world *world;
    struct model *model;
    struct reading readings[WORLD_RANGES_MAX];
    struct occurrence *list;
    size_t count, capacity;
    struct pending_claim *claims;
    size_t claim_count, claim_capacity;
    struct travelling *travelling;
    size_t travelling_count, travelling_capacity;
    struct ordered_correction *corrections;
    size_t correction_count, correction_capacity;
    struct returned_unit *returned;
    size_t returned_count, returned_capacity;
    struct erasure *erasures;
    size_t erasure_count, erasure_capacity;
    const struct known_hunt_version *versions;
    struct definition **definitions; /* of those, as the model judges by them; NULL: undecided */
    uint32_t version_count;
    struct effective *effective;
    size_t effective_count, effective_capacity;
    const struct play_change *change; /* NULL: the original definitions */
    struct postponed *postponed;
    size_t postponed_count, postponed_capacity;
    uint64_t chosen_next; /* the first epoch whose winners are not chosen */
    uint32_t awarded[WORLD_HUNTS_MAX]
                    [TREASURE_NUMBERS_MAX]; /* in the epochs before `chosen_next` */
};

static void *grow(void *list, size_t count, size_t *capacity, size_t size)
{
    if (count < *capacity)
        return list;
    *capacity = *capacity == 0 ? 256 : 2 * *capacity;
    void *grown = realloc(list, *capacity * size);
    CHECK(grown != NULL);
    return grown;
}

/* ---- Entries that took effect. */

static struct effective *note_effective(struct play *play, const struct reading *reading,
                                        uint64_t through)
{
    play->effective = grow(play->effective, play->effective_count, &play->effective_capacity,
                           sizeof *play->effective);
    play->effective[play->effective_count] =
        (struct effective){.range = reading->range, .index = reading->index, .through = through};
    return &play->effective[play->effective_count++];
}

/* Returns NULL if the entry had no effect in the original run. */
static const struct effective *find_effective(const struct play *play,
                                              const struct reading *reading)
{
    const struct play *played = play->change->played;
    for (size_t i = 0; i < played->effective_count; i++) {
        const struct effective *each = &played->effective[i];
        if (each->range == reading->range && each->index == reading->index)
            return each;
    }
    return NULL;
}

static void postpone(struct play *play, const struct reading *reading, const struct record *record)
{
    play->postponed = grow(play->postponed, play->postponed_count, &play->postponed_capacity,
                           sizeof *play->postponed);
    play->postponed[play->postponed_count] =
        (struct postponed){.range = reading->range, .record = *record};
    play->postponed[play->postponed_count++].record.stamp = 0;
}

/* ---- Versions. */

/* Returns the definition that a version stands for: its own or the changed one, with its times
 * shifted by a pause, and ending and remembering every pause that an earlier version has ended. */
static struct definition *definition_for(const struct play *play,
                                         const struct known_hunt_version *known,
                                         const struct definition *before)
{
    const uint32_t epoch_ms = play->world->settings.epoch_ms;
    const struct definition *own = known->definition, *text = own;
    if (play->change != NULL && play->change->hunt == known->hunt)
        text = before != NULL ? before : play->change->text;
    struct definition *definition = definition_copy(text);
    CHECK(definition != NULL);
    definition->matcher = own->matcher;
    definition->ends = own->ends;
    definition->resumes =
        before != NULL && before->resumes > own->resumes ? before->resumes : own->resumes;
    if (known->lapsed > definition->resumes)
        definition->resumes = known->lapsed;
    definition->paused_at_ms = own->paused_at_ms;
    if (!known->amends)
        model_resume(definition, known->from, epoch_ms);
    else if (own->paused_at_ms != 0 && !own->keeps_times)
        model_extend(definition, own->paused_at_ms, (int64_t)(known->from * epoch_ms));
    definition->pauses = before != NULL ? before->pauses : (struct past_pauses){0};
    if (known->paused_at_ms != 0)
        model_remember_pause(definition, known->paused_at_ms, (int64_t)(known->from * epoch_ms));
    return definition;
}

static void open_versions(struct play *play)
{
    const struct definition *newest[WORLD_HUNTS_MAX] = {0};
    play->versions = versions_list(play->world, &play->version_count);
    play->definitions = calloc(play->version_count + 1U, sizeof(struct definition *));
    CHECK(play->definitions != NULL);
    for (uint32_t i = 0; i < play->version_count; i++) {
        const struct known_hunt_version *known = &play->versions[i];
        if (known->from == RECORD_NO_EPOCH)
            continue;
        play->definitions[i] = definition_for(play, known, newest[known->hunt]);
        newest[known->hunt] = play->definitions[i];
        if (play->change == NULL &&
            !model_same_pauses(&known->pauses, &newest[known->hunt]->pauses))
            world_fail(play->world, "version %u of hunt %u remembers other pauses: %u, not %u",
                       known->version, known->hunt, known->pauses.count,
                       newest[known->hunt]->pauses.count);
        if (known->dates_treasures)
            model_date_treasures(play->model, known->hunt, play->definitions[i], known->from);
    }
}

static const struct known_hunt_version *find_version(const struct play *play,
                                                     const struct record *record)
{
    for (uint32_t i = 0; i < play->version_count; i++) {
        if (play->versions[i].hunt == record->hunt && play->versions[i].version == record->version)
            return &play->versions[i];
    }
    return NULL;
}

/* With a changed definition, a version is deferred by the changed supplies. */
static void schedule(struct play *play, const struct reading *reading, const struct record *record)
{
    const struct known_hunt_version *known = find_version(play, record);
    if (known == NULL || known->from != record->epoch) {
        world_fail(play->world, "range %u: version %u of hunt %u was not decided for its epoch",
                   reading->range, record->version, record->hunt);
        return;
    }
    const struct definition *definition = play->definitions[known - play->versions];
    struct model_version version = {.range = reading->range,
                                    .hunt = record->hunt,
                                    .version = record->version,
                                    .active_from_epoch = record->epoch};
    version.active_from_epoch =
        model_activation(play->model, &version, definition, reading->open_epoch);
    version.late = version.active_from_epoch <= reading->open_epoch;
    play->world->report->late_versions += record->epoch <= reading->open_epoch;
    model_replace_waiting(play->model, &version);
    model_version(play->model, &version, definition);
    model_await_drop(play->model, reading->range, reading->open_epoch + 1);
}

static void play_version(struct play *play, struct reading *reading, const struct record *record)
{
    if (reading->newest_learned[record->hunt] >= record->version)
        return;
    reading->newest_learned[record->hunt] = record->version;
    schedule(play, reading, record);
    (void)model_entry(play->model, reading->range, record->stamp, 0);
}

static void play_drop(struct play *play, const struct reading *reading, const struct record *record)
{
    const struct known_hunt_version *known = find_version(play, record);
    const struct model_version drop = {
        .range = reading->range, .hunt = record->hunt, .active_from_epoch = record->epoch};
    if (known == NULL || known->takeover != record->epoch)
        world_fail(play->world, "range %u drops hunt %u before its deletion is confirmed",
                   reading->range, record->hunt);
    if (model_drop(play->model, &drop, reading->open_epoch))
        (void)model_entry(play->model, reading->range, record->stamp, 0);
}

/* A hunt's number may be freed only once every range has purged it. */
static void check_freed(struct play *play, const struct reading *reading)
{
    for (uint32_t i = 0; i < play->version_count && play->change == NULL; i++) {
        const struct known_hunt_version *known = &play->versions[i];
        if (known->freed && known->freed_at[reading->range] + UINT64_C(1) == reading->index &&
            !model_forgotten(play->model, reading->range, known->hunt))
            world_fail(play->world, "hunt %u was freed before range %u had purged it", known->hunt,
                       reading->range);
    }
}

/* Returns why a range may no longer judge this epoch by an older version, or NULL. */
static const char *why_replaced(const struct known_hunt_version *newer, uint32_t range,
                                uint64_t epoch)
{
    if (epoch >= newer->takeover)
        return "it was confirmed for that epoch";
    return (newer->punctual >> range & 1) != 0 ? "the range was not named as missing" : NULL;
}

/* A range may judge by an outdated version only what its leader accepted before it knew better. */
static void check_version(struct play *play, const struct reading *reading, uint64_t term,
                          const struct action *action, const struct result *result)
{
    if (play->change != NULL || result->replayed || result->hlc == 0)
        return;
    const uint32_t used =
        model_version_number(play->model, reading->range, action->hunt, result->epoch);
    const uint32_t known =
        versions_known_for(play->world, reading->range, reading->index, term, action->hunt);
    bool outdated = false;
    for (uint32_t i = 0; i < play->version_count; i++) {
        const struct known_hunt_version *newer = &play->versions[i];
        if (newer->hunt != action->hunt || newer->version <= used || newer->from > result->epoch)
            continue;
        const char *why = newer->version <= known ? "the leader knew of it"
                          : result->definition_version != 0
                              ? why_replaced(newer, reading->range, result->epoch)
                              : NULL;
        outdated = true;
        if (why != NULL)
            world_fail(play->world,
                       "range %u judged entry %" PRIu64
                       " by version %u of hunt %u instead of %u, although %s",
                       reading->range, reading->index, used, action->hunt, newer->version, why);
    }
    play->world->report->outdated_results += outdated;
}

static void play_pause(struct play *play, const struct reading *reading,
                       const struct record *record)
{
    struct reader reader;
    reader_init(&reader, record->body, record->body_bytes);
    struct model_version pause = {.range = reading->range,
                                  .since_us = take_u64(&reader),
                                  .hunt = record->hunt,
                                  .version = record->version,
                                  .active_from_epoch = reading->open_epoch};
    if (!model_pause(play->model, &pause, record->stamp))
        return;
    play->world->report->pauses++;
    play->world->report->late_pauses += pause.late;
    (void)model_entry(play->model, reading->range, record->stamp, 0);
}

/* ---- Actions. */

static void add_occurrence(struct play *play, const struct action *action,
                           const struct result *expected)
{
    play->list = grow(play->list, play->count, &play->capacity, sizeof *play->list);
    struct occurrence *occurrence = &play->list[play->count++];
    *occurrence = (struct occurrence){
        .player = action->player,
        .hunt = action->hunt,
        .seq = action->seq,
        .content = action_content(action),
    };
    occurrence->expected = *expected;
    occurrence->expected.treasure_id = NULL;
}

/* Records the part of a newly judged action that awaits settlement. */
static void add_unsettled(struct play *play, const struct action *action,
                          const struct result *result)
{
    if (result->replayed)
        return;
    if (result->outcome == OUTCOME_PENDING) {
        play->claims =
            grow(play->claims, play->claim_count, &play->claim_capacity, sizeof *play->claims);
        play->claims[play->claim_count++] = (struct pending_claim){
            .hunt = action->hunt,
            .treasure = result->treasure,
            .epoch = result->epoch,
            .hlc = result->hlc,
            .range = result->range,
            .seq = action->seq,
            .player = action->player,
            .supply = model_supply(play->model, result->range, action->hunt, result->treasure,
                                   result->epoch),
        };
    } else if (result->outcome == OUTCOME_REACTED) {
        play->travelling = grow(play->travelling, play->travelling_count,
                                &play->travelling_capacity, sizeof *play->travelling);
        play->travelling[play->travelling_count++] = (struct travelling){
            .hunt = action->hunt, .epoch = result->epoch, .to = action->to, .emoji = action->emoji};
    }
}

static void play_actions(struct play *play, struct reading *reading, uint64_t term,
                         const struct record *record)
{
    const uint32_t epoch_ms = play->world->settings.epoch_ms;
    const uint64_t last = model_last_hlc(play->model, reading->range);
    const uint64_t base = model_base(record->stamp, last, record->count, epoch_ms);
    (void)model_entry(play->model, reading->range, record->stamp, record->count);

    struct reader reader;
    reader_init(&reader, record->body, record->body_bytes);
    for (uint32_t i = 0; i < record->count; i++) {
        struct action action;
        CHECK(action_decode(&action, &reader));
        struct result expected;
        const struct model_position position = {.range = reading->range,
                                                .log_index = reading->index,
                                                .at = i,
                                                .hlc = base + i,
                                                .uncertainty_us = record->uncertainty_us};
        (void)model_judge(play->model, &position, &action, NULL, &expected);
        check_version(play, reading, term, &action, &expected);
        add_unsettled(play, &action, &expected);
        add_occurrence(play, &action, &expected);
    }
}

/* ---- Epochs. */

static void raise_open_epoch(struct play *play, struct reading *reading)
{
    const uint64_t open =
        model_epoch_of(model_last_hlc(play->model, reading->range), play->world->settings.epoch_ms);
    if (open > reading->open_epoch)
        reading->open_epoch = open;
}

/* ---- Corrections. */

static bool is_pending(const struct play *play, const struct correction *correction)
{
    struct result receipt;
    return correction->kind == CORRECTION_VOID &&
           model_receipt(play->model, correction->hunt, &correction->player, correction->seq,
                         &receipt) == MODEL_RECEIPT_KEPT &&
           receipt.outcome == OUTCOME_PENDING;
}

/* Returns the correction that the organiser would have made under the changed definition. */
static struct correction adapt(const struct play *play, const struct effective *original,
                               struct correction correction)
{
    const struct definition *text = play->change->text;
    if (original->passed_on)
        correction.as_of = model_runner_up_stamp(play->model, &correction);
    for (uint16_t i = 0; i < text->treasure_count; i++)
        correction.award &=
            text->treasures[i].supply > 0 || !name_equal(&text->treasures[i].id, &correction.key);
    return correction;
}

/* With a changed definition, a grant or a repair is repeated only if it succeeded in the original
 * run, and takes a seq if it did there. */
static struct model_corrected correct(struct play *play, const struct reading *reading,
                                      const struct correction *correction, uint64_t hlc)
{
    const struct model_position position = {
        .range = reading->range, .log_index = reading->index, .hlc = hlc};
    const bool repairs = correction->kind == CORRECTION_TIME;
    const bool follows = play->change != NULL && play->change->hunt == correction->hunt &&
                         (repairs || correction->kind == CORRECTION_GRANT);
    const struct effective *original = follows ? find_effective(play, reading) : NULL;
    if (follows && original == NULL)
        return (struct model_corrected){.returned = TREASURE_NONE};
    const struct correction made = follows ? adapt(play, original, *correction) : *correction;
    const struct model_corrected corrected = model_correct(play->model, &made, &position);
    if (follows && original->granted && !corrected.granted)
        model_reserve_seq(play->model, correction, &position);
    const bool done =
        (repairs || correction->kind == CORRECTION_VOID) && corrected.status == STATUS_OK;
    if (play->change == NULL && (done || corrected.granted)) {
        struct effective *effective = note_effective(play, reading, 0);
        effective->granted = corrected.granted;
        effective->passed_on = corrected.passed_on;
    }
    struct result receipt;
    if (corrected.granted && model_receipt(play->model, correction->hunt, &correction->player,
                                           corrected.seq, &receipt) == MODEL_RECEIPT_KEPT) {
        const struct action claim = {
            .hunt = correction->hunt, .player = correction->player, .seq = corrected.seq};
        receipt.replayed = false;
        add_unsettled(play, &claim, &receipt);
    }
    return corrected;
}

static void play_correction(struct play *play, struct reading *reading, const struct record *record)
{
    const uint32_t epoch_ms = play->world->settings.epoch_ms;
    const uint64_t last = model_last_hlc(play->model, reading->range);
    struct ordered_correction played = {.answered = true};
    CHECK(correction_read(&played.correction, record));
    const uint32_t stamps = played.correction.kind == CORRECTION_TIME ? 3
                            : played.correction.as_of != 0            ? 2
                                                                      : 1;
    const uint64_t hlc = model_base(record->stamp, last, stamps, epoch_ms);
    (void)model_entry(play->model, reading->range, record->stamp, stamps);
    const struct model_corrected corrected = correct(play, reading, &played.correction, hlc);
    const uint16_t returned = corrected.returned;
    played.status = corrected.status;
    played.seq = corrected.seq;
    if (play->change != NULL && is_pending(play, &played.correction) &&
        (record->stamp == 0 || find_effective(play, reading) != NULL))
        postpone(play, reading, record);
    struct model_page page;
    if (!model_ignores(play->model, &played.correction, hlc) &&
        model_player(play->model, played.correction.hunt, &played.correction.player, &page))
        played.score = page.score;
    play->corrections = grow(play->corrections, play->correction_count, &play->correction_capacity,
                             sizeof *play->corrections);
    play->corrections[play->correction_count++] = played;
    if (returned == TREASURE_NONE)
        return;
    play->returned = grow(play->returned, play->returned_count, &play->returned_capacity,
                          sizeof *play->returned);
    play->returned[play->returned_count++] =
        (struct returned_unit){played.correction.hunt, returned, model_epoch_of(hlc, epoch_ms)};
    play->world->report->returned++;
}

/* Counts the awards voided in epochs before `end`. */
static uint32_t count_returned(const struct play *play, uint16_t hunt, uint16_t treasure,
                               uint64_t end)
{
    uint32_t count = 0;
    for (size_t i = 0; i < play->returned_count; i++) {
        const struct returned_unit *returned = &play->returned[i];
        count += returned->hunt == hunt && returned->treasure == treasure && returned->epoch < end;
    }
    return count;
}

/* ---- Player commands. */

/* With a changed definition, an erasure takes effect exactly if it did in the original run. */
static void erase(struct play *play, const struct reading *reading, const struct record *record,
                  const struct model_player_command *command)
{
    const struct player_id *other = (const struct player_id *)record->body;
    struct model_page page;
    const bool ours = play->change != NULL && play->change->hunt == record->hunt;
    if (ours && record->stamp != 0 && find_effective(play, reading) == NULL)
        return;
    if (model_player(play->model, command->hunt, other, &page))
        return;
    model_erase(play->model, command, other);
    if (!model_player(play->model, command->hunt, other, &page)) {
        /* If the changed hunt ends earlier, it may never have had the player. */
        if (ours && model_player(play->model, command->hunt, &command->player, &page))
            postpone(play, reading, record);
        return;
    }
    (void)note_effective(play, reading, 0);
    play->erasures =
        grow(play->erasures, play->erasure_count, &play->erasure_capacity, sizeof *play->erasures);
    play->erasures[play->erasure_count++] = (struct erasure){
        command->hunt, command->player, *other, model_last_hlc(play->model, reading->range)};
}

/* The record reserves a whole batch of stamps in one epoch, and uses one for each ban. */
static void play_ban_joined(struct play *play, const struct reading *reading,
                            const struct record *record, const struct model_player_command *command)
{
    struct ban_joined ban;
    CHECK(ban_joined_read(&ban, record->body, record->body_bytes));
    const uint32_t count = model_ban_joined(play->model, command, &ban);
    (void)model_entry(play->model, reading->range, command->hlc, count);
}

static void play_return(struct play *play, const struct reading *reading,
                        const struct record *record)
{
    struct reader reader;
    reader_init(&reader, record->body, record->body_bytes);
    model_return(play->model, reading->range, record->hunt, take_u32(&reader));
    (void)model_entry(play->model, reading->range, record->stamp, 0);
}

static void play_player_command(struct play *play, const struct reading *reading,
                                const struct record *record)
{
    const uint32_t epoch_ms = play->world->settings.epoch_ms;
    const uint64_t last = model_last_hlc(play->model, reading->range);
    const bool bans = record->kind == RECORD_BAN_JOINED;
    const uint64_t hlc = model_base(record->stamp, last, bans ? BAN_JOINED_BATCH : 1, epoch_ms);
    const struct model_player_command command = {.range = reading->range,
                                                 .hunt = record->hunt,
                                                 .player = record->player,
                                                 .epoch = model_epoch_of(hlc, epoch_ms),
                                                 .hlc = hlc};
    if (bans) {
        play_ban_joined(play, reading, record, &command);
        return;
    }
    if (reading->newest_learned[record->hunt] == 0)
        world_fail(play->world, "range %u logged a player command of hunt %u, which it lacks",
                   reading->range, record->hunt);
    (void)model_entry(play->model, reading->range, record->stamp, 1);
    struct reader reader;
    reader_init(&reader, record->body, record->body_bytes);
    if (record->kind == RECORD_ERASE)
        erase(play, reading, record, &command);
    else if (record->kind == RECORD_RENEW)
        model_renew(play->model, &command, take_u16(&reader));
    else if (record->kind == RECORD_OWN_ENTER && model_roster_closed(play->model, &command))
        return;
    else if (record->kind == RECORD_ENTER || record->kind == RECORD_OWN_ENTER)
        model_enter(play->model, &command, take_u32(&reader),
                    (const char *)record->body + ENTER_NAME_AT, record->body_bytes - ENTER_NAME_AT);
    else if (record->kind == RECORD_DIVISION)
        model_set_division(play->model, &command, (const char *)record->body, record->body_bytes);
    else if (record->kind == RECORD_OWN_NAME)
        model_name_self(play->model, &command, (const char *)record->body, record->body_bytes);
    else
        model_name(play->model, &command, (const char *)record->body, record->body_bytes);
}

/* ---- Settling. */

/* The documented order: by epoch and treasure, then by hlc, then by range. */
static int by_order(const void *left, const void *right)
{
    const struct pending_claim *a = *(const struct pending_claim *const *)left;
    const struct pending_claim *b = *(const struct pending_claim *const *)right;
    if (a->hlc != b->hlc)
        return a->hlc < b->hlc ? -1 : 1;
    return a->range < b->range ? -1 : a->range > b->range;
}

/* The announced supply counts. Claims of ranges below level 13 bring their own, and the lowest. */
static uint32_t governing_supply(const struct play *play, struct pending_claim *const *claims,
                                 size_t count, const struct pending_claim *claim)
{
    uint32_t supply =
        model_announced_supply(play->model, claim->hunt, claim->treasure, claim->epoch);
    for (size_t i = 0; i < count; i++) {
        if (claims[i]->hunt == claim->hunt && claims[i]->treasure == claim->treasure &&
            (supply == 0 || claims[i]->supply < supply) &&
            !model_announces(play->model, claims[i]->range, claim->epoch))
            supply = claims[i]->supply;
    }
    return supply;
}

static void choose_epoch(struct play *play, uint64_t epoch)
{
    struct pending_claim **candidates = calloc(play->claim_count + 1, sizeof(void *));
    CHECK(candidates != NULL);
    size_t count = 0;
    for (size_t i = 0; i < play->claim_count; i++) {
        if (play->claims[i].epoch == epoch)
            candidates[count++] = &play->claims[i];
    }
    qsort(candidates, count, sizeof(void *), by_order);
    for (size_t i = 0; i < count; i++) {
        struct pending_claim *claim = candidates[i];
        uint32_t *awarded = &play->awarded[claim->hunt][claim->treasure];
        claim->won = *awarded < governing_supply(play, candidates, count, claim) +
                                    count_returned(play, claim->hunt, claim->treasure, epoch);
        if (claim->won)
            play->world->report->settled_won++;
        else
            play->world->report->settled_lost++;
        *awarded += claim->won;
    }
    free(candidates);
}

static void rule_claims(struct play *play, const struct reading *reading, uint64_t through)
{
    for (size_t i = 0; i < play->claim_count; i++) {
        const struct pending_claim *claim = &play->claims[i];
        if (claim->range != reading->range || claim->epoch < reading->settle_next ||
            claim->epoch > through)
            continue;
        const struct model_ruling ruling = {
            .hunt = claim->hunt,
            .player = claim->player,
            .seq = claim->seq,
            .won = claim->won,
            .final_epoch = reading->open_epoch,
            .applied_epoch = reading->open_epoch,
        };
        model_settle_claim(play->model, &ruling);
    }
}

static void settle_awarded(struct play *play, struct reading *reading, uint64_t through)
{
    for (size_t i = 0; i < play->claim_count; i++) {
        const struct pending_claim *claim = &play->claims[i];
        if (!claim->won || claim->epoch < reading->settle_next || claim->epoch > through)
            continue;
        const uint32_t awarded = ++reading->awarded[claim->hunt][claim->treasure];
        model_settle_awarded(play->model, reading->range, claim->hunt, claim->treasure, awarded);
    }
}

static void settle_returned(struct play *play, const struct reading *reading, uint64_t through)
{
    for (size_t i = 0; i < play->returned_count; i++) {
        const struct returned_unit *returned = &play->returned[i];
        if (returned->epoch >= reading->settle_next && returned->epoch <= through)
            model_settle_returned(
                play->model, reading->range, returned->hunt, returned->treasure,
                count_returned(play, returned->hunt, returned->treasure, through + 1));
    }
}

static void deliver(struct play *play, const struct reading *reading, uint64_t through)
{
    for (size_t i = 0; i < play->travelling_count; i++) {
        const struct travelling *each = &play->travelling[i];
        if (each->epoch < reading->settle_next || each->epoch > through ||
            hash_range(hash_player(&each->to), play->world->settings.ranges) != reading->range)
            continue;
        (void)model_settle_reactions(play->model, each->hunt, &each->to, &each->emoji, 1);
    }
}

static void settle(struct play *play, struct reading *reading, uint64_t through)
{
    for (; play->chosen_next <= through; play->chosen_next++)
        choose_epoch(play, play->chosen_next);
    rule_claims(play, reading, through);
    settle_awarded(play, reading, through);
    settle_returned(play, reading, through);
    deliver(play, reading, through);
    model_settle_through(play->model, reading->range, through);
    model_forget(play->model, reading->range);
    reading->settle_next = through + 1;
}

/* Returns true if the part of a settlement is valid at this point in the log. */
static bool part_counts(const struct reading *reading, const struct settle_part *part,
                        uint64_t term)
{
    if (part->through >= reading->open_epoch)
        return false;
    if (part->part == 1)
        return part->from == reading->settle_next;
    return reading->parts + 1 == part->part && reading->parts_term == term &&
           reading->parts_through == part->through;
}

/* Counts the range's claims that a settlement through this epoch decides. */
static uint32_t count_undecided(const struct play *play, const struct reading *reading,
                                uint64_t through)
{
    uint32_t count = 0;
    for (size_t i = 0; i < play->claim_count; i++) {
        const struct pending_claim *claim = &play->claims[i];
        count += claim->range == reading->range && claim->epoch >= reading->settle_next &&
                 claim->epoch <= through;
    }
    return count;
}

/* A settlement takes one stamp for each claim that it decides. */
static void stamp_settlement(struct play *play, struct reading *reading,
                             const struct record *record, uint64_t through)
{
    const uint32_t decided = count_undecided(play, reading, through);
    (void)model_entry(play->model, reading->range, record->stamp, decided);
    if (decided > 0)
        raise_open_epoch(play, reading);
}

static void do_postponed(struct play *play, struct reading *reading)
{
    struct postponed *list = play->postponed;
    const size_t count = play->postponed_count;
    play->postponed = NULL;
    play->postponed_count = play->postponed_capacity = 0;
    for (size_t i = 0; i < count; i++) {
        if (list[i].range != reading->range)
            postpone(play, &play->readings[list[i].range], &list[i].record);
        else if (list[i].record.kind == RECORD_VOID)
            play_correction(play, reading, &list[i].record);
        else
            play_player_command(play, reading, &list[i].record);
        raise_open_epoch(play, reading);
    }
    free(list);
}

/* Settles the same epochs at the same entry as the original run. */
static bool play_settle_again(struct play *play, struct reading *reading,
                              const struct record *record)
{
    const struct effective *effective = find_effective(play, reading);
    if (effective == NULL)
        return true;
    const uint64_t through = effective->through;
    if (through == 0) {
        (void)model_entry(play->model, reading->range, record->stamp, 0);
        return true;
    }
    for (uint32_t i = 0; i < play->world->settings.ranges; i++) {
        if (play->readings[i].open_epoch <= through)
            return false;
    }
    stamp_settlement(play, reading, record, through);
    settle(play, reading, through);
    do_postponed(play, reading);
    return true;
}

/* Returns false if other ranges must be replayed further first. */
static bool play_settle(struct play *play, struct reading *reading, uint64_t term,
                        const struct record *record)
{
    if (play->change != NULL)
        return play_settle_again(play, reading, record);
    struct settle_part *part = NULL;
    CHECK(settle_decode_part(&part, record->body, record->body_bytes) == STATUS_OK);
    const bool counts = part_counts(reading, part, term);
    const bool whole = counts && part->part == part->parts;
    const uint64_t through = part->through;
    bool ready = true;
    for (uint32_t i = 0; whole && i < play->world->settings.ranges; i++)
        ready = ready && play->readings[i].open_epoch > through;
    if (ready && counts && !whole)
        (void)model_entry(play->model, reading->range, record->stamp, 0);
    if (ready && counts) {
        if (whole)
            stamp_settlement(play, reading, record, through);
        reading->parts = part->part;
        reading->parts_term = term;
        reading->parts_through = through;
        (void)note_effective(play, reading, whole ? through : 0);
        if (whole) {
            settle(play, reading, through);
            reading->parts = 0;
        }
    }
    free(part);
    return ready;
}

/* ---- The logs. */

/* Returns false if the record must wait for other ranges. */
static bool play_record(struct play *play, struct reading *reading, uint64_t term,
                        const struct record *record)
{
    switch (record->kind) {
    case RECORD_ACTIONS:
        play_actions(play, reading, term, record);
        raise_open_epoch(play, reading);
        return true;
    case RECORD_CLOSE:
        if (record->epoch < reading->open_epoch)
            return true;
        model_close(play->model, reading->range, record->stamp, record->epoch);
        reading->open_epoch = record->epoch + 1;
        return true;
    case RECORD_VERSION:
        play_version(play, reading, record);
        return true;
    case RECORD_DROP:
        play_drop(play, reading, record);
        return true;
    case RECORD_SETTLE:
        return play_settle(play, reading, term, record);
    case RECORD_PAUSED:
        play_pause(play, reading, record);
        return true;
    case RECORD_BAN:
    case RECORD_ADJUST:
    case RECORD_VOID:
    case RECORD_GRANT:
    case RECORD_TIME:
        play_correction(play, reading, record);
        raise_open_epoch(play, reading);
        return true;
    case RECORD_RETURN:
        play_return(play, reading, record);
        return true;
    case RECORD_BARRIER:
    case RECORD_CAPACITY: /* the world stays below its capacity */
        (void)model_entry(play->model, reading->range, record->stamp, 0);
        return true;
    case RECORD_NAME:
    case RECORD_ERASE:
    case RECORD_ENTER:
    case RECORD_OWN_ENTER:
    case RECORD_RENEW:
    case RECORD_OWN_NAME:
    case RECORD_BAN_JOINED:
    case RECORD_DIVISION:
        play_player_command(play, reading, record);
        raise_open_epoch(play, reading);
        return true;
    default:
        world_fail(play->world, "range %u: unexpected record kind %d", reading->range,
                   (int)record->kind);
        return true;
    }
}

/* Entries that a node skipped by installing a snapshot come from the archive. */
static const struct log_entry *entry_at(const struct world *world, const struct reading *reading,
                                        uint64_t index)
{
    const struct log_entry *entry = &reading->log->entries[index - 1];
    if (entry->data != NULL)
        return entry;
    CHECK(index <= world->archive_count[reading->range]);
    return &world->archive[reading->range][index - 1];
}

/* Replays up to the end, or to a settlement that must wait. Returns false if there was no
 * progress. */
static bool play_on(struct play *play, struct reading *reading)
{
    bool any = false;
    while (reading->index <= reading->applied && reading->index <= reading->log->count) {
        const struct log_entry *entry = entry_at(play->world, reading, reading->index);
        struct record record;
        check_freed(play, reading);
        if (entry->type == ENTRY_COMMAND &&
            !mutation_drops_entry(play->world, reading->range, reading->index)) {
            CHECK(record_decode(&record, entry->data, entry->bytes) == STATUS_OK);
            model_level(play->model, reading->range, record.level);
            if (!reading->began) {
                model_await_drop(play->model, reading->range, reading->open_epoch + 1);
                model_announce_from(play->model, reading->range, reading->open_epoch);
            }
            reading->began = true;
            if (!play_record(play, reading, entry->term, &record))
                return any;
            play->world->report->entries++;
        }
        world_fold(play->world, entry->term);
        reading->index++;
        any = true;
    }
    return any;
}

static bool all_played(const struct play *play)
{
    for (uint32_t i = 0; i < play->world->settings.ranges; i++) {
        const struct reading *reading = &play->readings[i];
        if (reading->index <= reading->applied && reading->index <= reading->log->count)
            return false;
    }
    return true;
}

static uint64_t readable(const struct node *node, uint32_t range)
{
    if (node->core == NULL)
        return 0;
    /* An entry may be applied by a replica whose disk does not have it yet. */
    const uint64_t applied = cluster_applied(node->core, range);
    const struct disk_group *group = disk_find(&node->disk, range);
    const uint64_t stored = group != NULL ? group->count : 0;
    return applied < stored ? applied : stored;
}

/* Returns the node with the longest readable log of this range. */
static const struct node *best_reader(const struct world *world, uint32_t range)
{
    const struct node *best = &world->nodes[0];
    for (uint32_t i = 1; i < world->options.nodes; i++) {
        if (readable(&world->nodes[i], range) > readable(best, range))
            best = &world->nodes[i];
    }
    return best;
}

bool play_can_read_all(const struct world *world)
{
    for (uint32_t range = 0; range < world->settings.ranges; range++) {
        const uint64_t most = readable(best_reader(world, range), range);
        for (uint32_t i = 0; i < world->options.nodes; i++) {
            const struct cluster *core = world->nodes[i].core;
            if (core != NULL && cluster_applied(core, range) > most)
                return false;
        }
    }
    return true;
}

static void open_log(struct play *play, uint32_t range)
{
    struct world *world = play->world;
    const struct node *best = best_reader(world, range);
    struct reading *reading = &play->readings[range];
    reading->range = range;
    reading->log = disk_find(&best->disk, range);
    reading->applied = readable(best, range);
    reading->index = 1;
    reading->open_epoch = world->settings.first_epoch;
    reading->settle_next = world->settings.first_epoch;
}

int occurrence_compare(const void *left, const void *right)
{
    const struct occurrence *a = left;
    const struct occurrence *b = right;
    const int players = player_id_compare(&a->player, &b->player);
    if (players != 0)
        return players;
    if (a->seq != b->seq)
        return a->seq < b->seq ? -1 : 1;
    if (a->content != b->content)
        return a->content < b->content ? -1 : 1;
    if (a->hunt != b->hunt)
        return a->hunt < b->hunt ? -1 : 1;
    return 0;
}

struct play *play_new(struct world *world)
{
    return play_new_changed(world, NULL);
}

struct play *play_new_changed(struct world *world, const struct play_change *change)
{
    struct play *play = calloc(1, sizeof *play);
    CHECK(play != NULL);
    play->change = change;
    play->world = world;
    play->model = model_new(world->settings.ranges, world->settings.epoch_ms);
    play->chosen_next = world->settings.first_epoch;
    open_versions(play);
    for (uint32_t range = 0; range < world->settings.ranges; range++)
        open_log(play, range);
    bool any = true;
    while (any && !world->report->failed) {
        any = false;
        for (uint32_t range = 0; range < world->settings.ranges; range++)
            any = play_on(play, &play->readings[range]) || any;
    }
    if (!all_played(play))
        world_fail(world, "a range settled an epoch that another one has not closed");
    if (play->count > 0)
        qsort(play->list, play->count, sizeof *play->list, occurrence_compare);
    return play;
}

void play_free(struct play *play)
{
    model_free(play->model);
    for (uint32_t i = 0; i < play->version_count; i++)
        definition_free(play->definitions[i]);
    free(play->definitions);
    free(play->list);
    free(play->claims);
    free(play->travelling);
    free(play->corrections);
    free(play->returned);
    free(play->effective);
    free(play->erasures);
    free(play->postponed);
    free(play);
}

const struct log_entry *play_entry(const struct play *play, uint32_t range, uint64_t index)
{
    const struct reading *reading = &play->readings[range];
    return index < reading->index ? entry_at(play->world, reading, index) : NULL;
}

struct model *play_model(const struct play *play)
{
    return play->model;
}

const struct occurrence *play_occurrences(const struct play *play, size_t *ret_count)
{
    *ret_count = play->count;
    return play->list;
}

bool play_erased(const struct play *play, uint16_t hunt, const struct player_id *player,
                 uint64_t after_hlc)
{
    for (size_t i = 0; i < play->erasure_count; i++) {
        const struct erasure *each = &play->erasures[i];
        if (each->hunt == hunt && each->hlc > after_hlc &&
            (player_id_equal(&each->player, player) || player_id_equal(&each->stand_in, player)))
            return true;
    }
    return false;
}

uint32_t play_awarded(const struct play *play, uint16_t hunt, uint16_t treasure)
{
    return play->awarded[hunt][treasure];
}

const struct ordered_correction *play_corrections(const struct play *play, size_t *ret_count)
{
    *ret_count = play->correction_count;
    return play->corrections;
}
