#include "tests/sim/model/model.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/base/status.h"
#include "tests/sim/model/model_state.h"

#define COUNTER_BITS 12

void *model_list_grow(void *list, uint32_t count, size_t size)
{
    /* The allocation doubles at each power of two, so lists need no capacity field. */
    if (count > 0 && (count & (count - 1)) != 0)
        return list;
    void *grown = realloc(list, (count == 0 ? 1 : (size_t)count * 2) * size);
    CHECK(grown != NULL);
    return grown;
}

struct model *model_new(uint32_t ranges, uint32_t epoch_ms)
{
    CHECK(ranges > 0);
    CHECK(epoch_ms > 0);
    struct model *model = calloc(1, sizeof *model);
    CHECK(model != NULL);
    model->ranges = ranges;
    model->epoch_ms = epoch_ms;
    model->logs = calloc(ranges, sizeof *model->logs);
    CHECK(model->logs != NULL);
    return model;
}

void model_record_fini(struct record *record)
{
    for (uint32_t i = 0; i < record->pattern_count; i++)
        free(record->patterns[i].clicks_us);
    free(record->divisions);
    free(record->called);
    free(record->notices);
    free(record->scores);
    free(record->tried);
    free(record->judged);
}

static void treasure_fini(struct treasure *treasure)
{
    for (uint32_t i = 0; i < treasure->answer_count; i++)
        free((void *)(uintptr_t)treasure->answers[i].text);
    for (uint32_t i = 0; i < treasure->choice_count; i++)
        free((void *)(uintptr_t)treasure->choices[i]);
    free(treasure->answers);
    free(treasure->choices);
    free(treasure->tips);
    free(treasure->requires);
}

static void version_fini(struct version *version)
{
    struct definition *definition = &version->definition;
    for (uint32_t i = 0; i < definition->treasure_count; i++)
        treasure_fini(&definition->treasures[i]);
    free(version->groups);
    free(definition->route.starts);
    free(definition->route.stations);
    free(definition->treasures);
}

void model_free(struct model *model)
{
    if (model == NULL)
        return;
    for (uint32_t i = 0; i < model->record_count; i++)
        model_record_fini(&model->records[i]);
    for (uint32_t i = 0; i < model->version_count; i++)
        version_fini(&model->versions[i]);
    free(model->awarded);
    free(model->dates);
    free(model->pauses);
    free(model->photos);
    free(model->records);
    free(model->versions);
    free(model->logs);
    free(model);
}

void model_limit_players(struct model *model, uint32_t players)
{
    model->players_max = players;
}

static uint64_t saturating_add(uint64_t a, uint64_t b)
{
    return a > UINT64_MAX - b ? UINT64_MAX : a + b;
}

static uint64_t larger(uint64_t a, uint64_t b)
{
    return a > b ? a : b;
}

int64_t model_us_of_ms(int64_t time_ms)
{
    const int64_t limit_ms = INT64_C(1) << 53;
    if (time_ms > limit_ms)
        return limit_ms * 1000;
    if (time_ms < -limit_ms)
        return -limit_ms * 1000;
    return time_ms * 1000;
}

uint64_t model_epoch_of(uint64_t hlc, uint32_t epoch_ms)
{
    return (hlc >> COUNTER_BITS) / ((uint64_t)epoch_ms * 1000);
}

/* Returns the first stamp of an epoch, saturating at the largest stamp. */
static uint64_t epoch_start(uint64_t epoch, uint32_t epoch_ms)
{
    const uint64_t epoch_us = (uint64_t)epoch_ms * 1000;
    if (epoch > (UINT64_MAX >> COUNTER_BITS) / epoch_us)
        return UINT64_MAX;
    return epoch * epoch_us << COUNTER_BITS;
}

uint64_t model_base(uint64_t stamp, uint64_t last_hlc, uint32_t actions, uint32_t epoch_ms)
{
    CHECK(actions > 0);
    const uint64_t base = larger(stamp, saturating_add(last_hlc, 1));
    const uint64_t last_epoch = model_epoch_of(saturating_add(base, actions - 1), epoch_ms);
    if (model_epoch_of(base, epoch_ms) == last_epoch)
        return base;
    return epoch_start(last_epoch, epoch_ms);
}

uint64_t model_entry(struct model *model, uint32_t range, uint64_t stamp, uint32_t actions)
{
    CHECK(range < model->ranges);
    struct range_log *log = &model->logs[range];
    const uint32_t stamps = actions == 0 ? 1 : actions;
    const uint64_t base = model_base(stamp, log->last_hlc, stamps, model->epoch_ms);
    log->last_hlc = saturating_add(base, stamps - 1);
    return base;
}

void model_close(struct model *model, uint32_t range, uint64_t stamp, uint64_t epoch)
{
    CHECK(range < model->ranges);
    struct range_log *log = &model->logs[range];
    const uint64_t moved = larger(stamp, saturating_add(log->last_hlc, 1));
    /* A second stamp opens the next epoch. */
    log->last_hlc =
        larger(saturating_add(moved, 1), epoch_start(saturating_add(epoch, 1), model->epoch_ms));
}

/* Counts the range's settled claims. */
static uint32_t count_settled(const struct model *model, uint32_t range)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < model->record_count; i++) {
        const struct record *record = &model->records[i];
        for (uint32_t j = 0; record->range == range && j < record->judged_count; j++)
            count += record->judged[j].outcome == OUTCOME_WON ||
                     record->judged[j].outcome == OUTCOME_LOST;
    }
    return count;
}

void model_level(struct model *model, uint32_t range, uint32_t level)
{
    CHECK(range < model->ranges);
    struct range_log *log = &model->logs[range];
    /* From level 3 on, each settled claim has its own stamp. Earlier ones get theirs at the
     * upgrade. */
    if (log->level < 3 && level >= 3)
        log->last_hlc = saturating_add(log->last_hlc, count_settled(model, range));
    log->level = level > log->level ? level : log->level;
}

uint64_t model_last_hlc(const struct model *model, uint32_t range)
{
    CHECK(range < model->ranges);
    return model->logs[range].last_hlc;
}

static void *copy_list(const void *list, uint32_t count, size_t size)
{
    void *copy = calloc(count + 1U, size);
    CHECK(copy != NULL);
    return count > 0 ? memcpy(copy, list, count * size) : copy;
}

static const char *copy_text(const char *text)
{
    return copy_list(text, text != NULL ? (uint32_t)strlen(text) : 0, 1);
}

/* Replaces every pointer into the caller's definition. */
static void detach_treasure(struct treasure *treasure, struct name *group)
{
    treasure->hint = treasure->title = treasure->display = treasure->after = NULL;
    treasure->requires =
        copy_list(treasure->requires, treasure->requires_count, sizeof *treasure->requires);
    treasure->answers =
        copy_list(treasure->answers, treasure->answer_count, sizeof *treasure->answers);
    for (uint32_t i = 0; i < treasure->answer_count; i++)
        treasure->answers[i].text = copy_text(treasure->answers[i].text);
    treasure->choices = copy_list(treasure->choices, treasure->choice_count, sizeof(const char *));
    for (uint32_t i = 0; i < treasure->choice_count; i++)
        treasure->choices[i] = copy_text(treasure->choices[i]);
    treasure->tips = copy_list(treasure->tips, treasure->tip_count, sizeof *treasure->tips);
    for (uint32_t i = 0; i < treasure->tip_count; i++)
        treasure->tips[i].text = NULL;
    if (treasure->one_of == NULL)
        return;
    CHECK(name_set(group, treasure->one_of, strlen(treasure->one_of)) == STATUS_OK);
    treasure->one_of = group->text;
}

void model_version(struct model *model, const struct model_version *version,
                   const struct definition *definition)
{
    CHECK(version->range < model->ranges);
    CHECK(version->version > 0);
    model->versions =
        model_list_grow(model->versions, model->version_count, sizeof *model->versions);
    struct version *copy = &model->versions[model->version_count++];
    *copy = (struct version){.what = *version,
                             .definition = *definition,
                             .logged = model->logs[version->range].last_hlc,
                             .purge_from = version->active_from_epoch};

    struct definition *own = &copy->definition;
    own->title = own->display = NULL;
    own->texts = NULL;
    own->route.stations =
        copy_list(own->route.stations, own->route.station_count, sizeof *own->route.stations);
    own->route.starts =
        copy_list(own->route.starts, own->route.start_count, sizeof *own->route.starts);
    own->treasures = copy_list(own->treasures, own->treasure_count, sizeof *own->treasures);
    copy->groups = calloc(own->treasure_count + 1U, sizeof *copy->groups);
    CHECK(copy->groups != NULL);
    for (uint32_t i = 0; i < own->treasure_count; i++)
        detach_treasure(&own->treasures[i], &copy->groups[i]);
}

const struct version *model_version_active(const struct model *model, uint32_t range, uint16_t hunt,
                                           uint64_t epoch)
{
    const struct version *active = NULL;
    for (uint32_t i = 0; i < model->version_count; i++) {
        const struct model_version *what = &model->versions[i].what;
        if (what->range != range || what->hunt != hunt || what->active_from_epoch > epoch)
            continue;
        if (active == NULL || what->version > active->what.version)
            active = &model->versions[i];
    }
    return active != NULL && !active->definition.ends ? active : NULL;
}

const char *model_treasure_name(const struct model *model, uint16_t hunt, uint16_t number)
{
    for (uint32_t i = 0; i < model->version_count; i++) {
        const struct version *version = &model->versions[i];
        if (version->what.hunt != hunt)
            continue;
        for (uint32_t j = 0; j < version->definition.treasure_count; j++)
            if (version->definition.treasures[j].number == number)
                return version->definition.treasures[j].id.text;
    }
    return NULL;
}

struct record *model_record_find(const struct model *model, uint16_t hunt,
                                 const struct player_id *player)
{
    for (uint32_t i = 0; i < model->record_count; i++) {
        struct record *record = &model->records[i];
        if (record->hunt == hunt &&
            memcmp(record->player.bytes, player->bytes, sizeof player->bytes) == 0)
            return record;
    }
    return NULL;
}

const struct judged *model_judged_find(const struct record *record, uint32_t seq)
{
    for (uint32_t i = record->judged_count; i-- > 0;)
        if (record->judged[i].action.seq == seq)
            return &record->judged[i];
    return NULL;
}

const struct score_state *model_score_current(const struct record *record)
{
    CHECK(record->score_count > 0);
    return &record->scores[record->score_count - 1];
}

static bool brings_points(const struct judged *judged)
{
    return (judged->outcome == OUTCOME_FOUND || judged->outcome == OUTCOME_WON) &&
           !judged->voided && judged->points > 0;
}

/* The sum may be negative. */
static int64_t sum_of(const struct record *record)
{
    int64_t sum = 0;
    for (uint32_t i = 0; i < record->judged_count; i++)
        sum += brings_points(&record->judged[i]) ? record->judged[i].points : 0;
    for (uint32_t i = 0; i < record->adjustment_count; i++)
        sum += record->adjustments[i].points;
    return sum;
}

int64_t model_score_with(const struct record *record, uint32_t points)
{
    const int64_t sum = sum_of(record) + points;
    return sum > 0 ? sum : 0;
}

void model_score_append(struct record *record, uint64_t epoch, bool banned)
{
    struct score_state state = {
        .epoch = epoch, .banned = banned, .score = model_score_with(record, 0)};
    for (uint32_t i = 0; i < record->judged_count; i++) {
        const struct judged *judged = &record->judged[i];
        if (brings_points(judged))
            state.score_hlc =
                larger(state.score_hlc, judged->as_of != 0 ? judged->as_of : judged->position.hlc);
    }
    uint64_t first_gift = UINT64_MAX;
    for (uint32_t i = 0; i < record->adjustment_count; i++) {
        const struct adjustment *adjustment = &record->adjustments[i];
        if (adjustment->points > 0 && adjustment->hlc < first_gift)
            first_gift = adjustment->hlc;
    }
    if (state.score_hlc == 0)
        state.score_hlc = first_gift;
    const struct judged *finish = model_finish_of(record);
    if (finish != NULL && finish->times.seconds > 0)
        state.score_hlc = finish->times.seconds;
    if (state.score == 0)
        state.score_hlc = 0;
    record->scores = model_list_grow(record->scores, record->score_count, sizeof *record->scores);
    record->scores[record->score_count++] = state;
}

const struct awarded *model_awarded_so_far(const struct model *model, uint32_t range, uint16_t hunt,
                                           uint16_t treasure)
{
    for (uint32_t i = model->awarded_count; i-- > 0;) {
        const struct awarded *awarded = &model->awarded[i];
        if (awarded->range == range && awarded->hunt == hunt && awarded->treasure == treasure)
            return awarded; /* the latest entry wins */
    }
    return NULL;
}

void model_settle_awarded(struct model *model, uint32_t range, uint16_t hunt, uint16_t treasure,
                          uint32_t awarded)
{
    CHECK(range < model->ranges);
    const struct awarded *before = model_awarded_so_far(model, range, hunt, treasure);
    CHECK(before == NULL || awarded >= before->count);
    const struct awarded now = {
        .range = range,
        .hunt = hunt,
        .treasure = treasure,
        .count = awarded,
        .returned = before != NULL ? before->returned : 0,
    };
    model->awarded = model_list_grow(model->awarded, model->awarded_count, sizeof *model->awarded);
    model->awarded[model->awarded_count++] = now;
}

void model_settle_returned(struct model *model, uint32_t range, uint16_t hunt, uint16_t treasure,
                           uint32_t returned)
{
    const struct awarded *before = model_awarded_so_far(model, range, hunt, treasure);
    CHECK(before != NULL && before->returned <= returned);
    struct awarded now = *before;
    now.returned = returned;
    model->awarded = model_list_grow(model->awarded, model->awarded_count, sizeof *model->awarded);
    model->awarded[model->awarded_count++] = now;
}

void model_settle_claim(struct model *model, const struct model_ruling *ruling)
{
    struct record *record = model_record_find(model, ruling->hunt, &ruling->player);
    CHECK(record != NULL);
    const struct judged *found = model_judged_find(record, ruling->seq);
    CHECK(found != NULL);
    CHECK(found->outcome == OUTCOME_PENDING);

    struct judged *judged = &record->judged[found - record->judged];
    judged->outcome = ruling->won ? OUTCOME_WON : OUTCOME_LOST;
    judged->points = ruling->won ? judged->points : 0;
    judged->final_epoch = ruling->final_epoch;
    model->paths.counts[MODEL_PATH_PRIZE_AFTER_FINISH] +=
        ruling->won && model_finish_of(record) != NULL;
    if (judged->grant && judged->as_of == 0)
        model->paths.counts[ruling->won ? MODEL_PATH_GIFT_WON : MODEL_PATH_GIFT_LOST]++;
    if (ruling->won)
        model_score_append(record, ruling->applied_epoch, model_score_current(record)->banned);
}

bool model_settle_reactions(struct model *model, uint16_t hunt, const struct player_id *player,
                            const struct emoji *emoji, uint32_t count)
{
    struct record *record = model_record_find(model, hunt, player);
    if (record == NULL)
        return false;
    uint32_t at = 0;
    while (at < record->received_count && strcmp(record->received[at].emoji.text, emoji->text) != 0)
        at++;
    if (at == record->received_count) {
        CHECK(at < sizeof record->received / sizeof record->received[0]);
        record->received[record->received_count++] = (struct received){.emoji = *emoji};
    }
    record->received[at].count += count;
    return true;
}

void model_settle_through(struct model *model, uint32_t range, uint64_t epoch)
{
    CHECK(range < model->ranges);
    model->logs[range].settled_any = true;
    model->logs[range].settled_through = epoch;
}

PRINTF_LIKE(3, 4)
static bool differs(char *why, size_t size, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(why, size, format, arguments);
    va_end(arguments);
    return false;
}

/* A field as a number, so that all fields are compared and reported in the same way. */
struct field {
    const char *name;
    uint64_t expected, actual;
};

static bool compare_names(const struct result *expected, const struct result *actual, char *why,
                          size_t size)
{
    if (actual->treasure_id == NULL)
        return true;
    if (expected->treasure_id != NULL && strcmp(expected->treasure_id, actual->treasure_id) == 0)
        return true;
    return differs(why, size, "treasure_id: expected %s, got %s",
                   expected->treasure_id == NULL ? "none" : expected->treasure_id,
                   actual->treasure_id);
}

/* A node that forwarded the action may not have received the remark. */
static bool compare_remarks(const struct result *expected, const struct result *actual, char *why,
                            size_t size)
{
    const struct remark *right = &expected->remark;
    const struct remark *given = &actual->remark;
    if (!given->known ||
        (right->known && given->last_seq == right->last_seq &&
         given->first.outcome == right->first.outcome && given->first.final == right->first.final &&
         given->first.treasure == right->first.treasure &&
         given->first.points == right->first.points))
        return true;
    return differs(why, size,
                   "remark: got last seq %u and first %s (final %d, treasure %u, %u points), "
                   "expected %u and %s (%d, %u, %u)",
                   given->last_seq, outcome_name(given->first.outcome), given->first.final,
                   given->first.treasure, given->first.points, right->last_seq,
                   outcome_name(right->first.outcome), right->first.final, right->first.treasure,
                   right->first.points);
}

bool model_compare_result(const struct result *expected, const struct result *actual, char *why,
                          size_t size)
{
    const struct field fields[] = {
        {"seq", expected->seq, actual->seq},
        {"why", expected->why, actual->why},
        {"replayed", expected->replayed, actual->replayed},
        {"how", expected->how, actual->how},
        {"voided", expected->voided, actual->voided},
        {"stranger", expected->stranger, actual->stranger},
        {"treasure", expected->treasure, actual->treasure},
        {"points", expected->points, actual->points},
        {"score", (uint64_t)expected->score, (uint64_t)actual->score},
        {"final", expected->final, actual->final},
        {"epoch", expected->epoch, actual->epoch},
        {"hlc", expected->hlc, actual->hlc},
        {"range", expected->range, actual->range},
        {"log_index", expected->log_index, actual->log_index},
        {"definition_version", expected->definition_version, actual->definition_version},
        {"final_epoch", expected->final_epoch, actual->final_epoch},
    };
    if (memcmp(expected->player.bytes, actual->player.bytes, sizeof actual->player.bytes) != 0)
        return differs(why, size, "player: the result is for a different player");
    if (expected->outcome != actual->outcome)
        return differs(why, size, "outcome: expected %s, got %s (seq %" PRIu32 ")",
                       outcome_name(expected->outcome), outcome_name(actual->outcome),
                       expected->seq);
    for (size_t i = 0; i < sizeof fields / sizeof fields[0]; i++)
        if (fields[i].expected != fields[i].actual)
            return differs(why, size,
                           "%s: expected %" PRIu64 ", got %" PRIu64 " (%s, seq %" PRIu32 ")",
                           fields[i].name, fields[i].expected, fields[i].actual,
                           outcome_name(expected->outcome), expected->seq);
    return compare_remarks(expected, actual, why, size) &&
           compare_names(expected, actual, why, size);
}
