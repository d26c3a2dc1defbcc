/* Judging in the model: an action's result and its state changes. */
#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"
#include "tests/sim/model/model_trial.h"

void model_receipt_fill(const struct model *model, const struct record *record,
                        const struct judged *judged, struct result *ret_receipt)
{
    const struct range_log *log = &model->logs[record->range];
    const uint64_t epoch = model_epoch_of(judged->position.hlc, model->epoch_ms);
    const bool delivered = log->settled_any && epoch <= log->settled_through;
    const bool accepted = outcome_accepted(judged->outcome);
    *ret_receipt = (struct result){
        .player = record->player,
        .seq = judged->action.seq,
        .outcome = judged->outcome,
        .treasure = judged->treasure,
        .final =
            judged->outcome == OUTCOME_REACTED ? delivered : judged->outcome != OUTCOME_PENDING,
        .replayed = true,
        .voided = judged->voided,
        .how = (uint8_t)judged->how,
        .points = judged->voided ? 0 : judged->points,
        .score = model_score_current(record)->score,
        .epoch = epoch,
        .hlc = judged->position.hlc,
        .range = record->range,
        .log_index = accepted ? judged->position.log_index : 0,
        .definition_version = accepted ? judged->version : 0,
        .final_epoch = judged->final_epoch,
    };
    if (judged->treasure != TREASURE_NONE)
        ret_receipt->treasure_id = model_treasure_name(model, record->hunt, judged->treasure);
}

static void result_fill(const struct trial *trial, struct result *ret_result)
{
    if (trial->stored != NULL) {
        model_receipt_fill(trial->model, trial->record, trial->stored, ret_result);
        return;
    }
    const bool has_treasure = trial->treasure != NULL;
    *ret_result = (struct result){
        .player = trial->action->player,
        .seq = trial->action->seq,
        .outcome = trial->outcome,
        .why = trial->banned                               ? WHY_BANNED
               : trial->paused                             ? WHY_PAUSED
               : trial->upload                             ? WHY_UPLOAD
               : trial->named_path == MODEL_PATH_NO_NUMBER ? WHY_NOT_A_NUMBER
                                                           : trial->timed_out,
        .treasure = has_treasure ? trial->treasure->number : TREASURE_NONE,
        .treasure_id = has_treasure ? trial->treasure->id.text : NULL,
        .final = trial->outcome != OUTCOME_PENDING && trial->outcome != OUTCOME_REACTED,
        .how = (uint8_t)trial->how,
        .points = trial->points,
    };
    if (trial->outcome == OUTCOME_FULL)
        return;
    ret_result->score =
        model_score_with(trial->record, trial->outcome == OUTCOME_FOUND ? trial->points : 0);
    ret_result->epoch = trial->epoch;
    ret_result->hlc = trial->position->hlc;
    ret_result->range = trial->position->range;
    ret_result->log_index = trial->position->log_index;
    ret_result->definition_version = trial->version == NULL ? 0 : trial->version->what.version;
    ret_result->stranger = trial->stranger;
    model_remark_fill(trial, ret_result);
}

static void pattern_drop(struct record *record, uint32_t at)
{
    free(record->patterns[at].clicks_us);
    record->patterns[at] = record->patterns[--record->pattern_count];
    record->patterns[record->pattern_count] = (struct pattern){0};
}

static uint32_t pattern_oldest(const struct record *record)
{
    uint32_t oldest = 0;
    for (uint32_t i = 1; i < record->pattern_count; i++) {
        if (record->patterns[i].last_hlc < record->patterns[oldest].last_hlc)
            oldest = i;
    }
    return oldest;
}

static void note_click(struct record *record, uint16_t treasure, uint64_t hlc)
{
    uint32_t at = 0;
    while (at < record->pattern_count && record->patterns[at].treasure != treasure)
        at++;
    if (at == PATTERNS_MAX) {
        pattern_drop(record, pattern_oldest(record));
        at = record->pattern_count;
    }
    if (at == record->pattern_count)
        record->patterns[record->pattern_count++] = (struct pattern){.treasure = treasure};
    struct pattern *pattern = &record->patterns[at];
    pattern->clicks_us =
        model_list_grow(pattern->clicks_us, pattern->click_count, sizeof *pattern->clicks_us);
    pattern->clicks_us[pattern->click_count++] = hlc >> 12;
    pattern->last_hlc = hlc;
}

static void forget_clicks(struct record *record, uint16_t treasure)
{
    for (uint32_t i = record->pattern_count; i-- > 0;)
        if (record->patterns[i].treasure == treasure)
            pattern_drop(record, i);
}

void model_record_add(struct record *record, const struct judged *judged)
{
    if (outcome_accepted(judged->outcome))
        forget_clicks(record, judged->treasure);
    record->judged = model_list_grow(record->judged, record->judged_count, sizeof *record->judged);
    record->judged[record->judged_count++] = *judged;
}

static struct record *record_make(struct model *model, const struct trial *trial)
{
    struct record *record = model_record_find(model, trial->action->hunt, &trial->action->player);
    if (record != NULL)
        return record;
    model->records = model_list_grow(model->records, model->record_count, sizeof *model->records);
    record = &model->records[model->record_count++];
    *record = (struct record){
        .player = trial->action->player,
        .hunt = trial->action->hunt,
        .range = trial->position->range,
        .joined = trial->position->hlc,
    };
    model_score_append(record, trial->epoch, false);
    return record;
}

/* Returns true if the action takes a slot in the seq window. */
static bool is_new(const struct trial *trial)
{
    return trial->line > 2 && trial->outcome != OUTCOME_FULL && !trial->paused && !trial->stranger;
}

static void write_down(struct model *model, const struct trial *trial)
{
    struct record *record = record_make(model, trial);
    CHECK(record->range == trial->position->range);
    CHECK(model_kept(record, trial->action->seq) == NULL);

    if (trial->line > 4 && trial->version->definition.rate_claims != 0) {
        record->bucket_units =
            model_wide_subtract(model_bucket_units(trial), model_bucket_claim_units(trial));
        record->bucket_us = model_made_us(trial, record->bucket_us);
        record->bucket_used = true;
    }
    if (trial->outcome == OUTCOME_TAP)
        note_click(record, trial->treasure->number, trial->position->hlc);
    if (trial->adds_row) {
        record->tried = model_list_grow(record->tried, record->tried_count, sizeof *record->tried);
        record->tried[record->tried_count++] = trial->row;
    }
    if (trial->made_us != 0)
        record->timer_rows += model_timer_rows(record, trial->role == ROLE_FINISH);
    if (trial->row.is_photo)
        model_add_photo(model, trial);
    const bool is_photo = trial->action->request == REQUEST_PHOTO;
    if (trial->outcome == OUTCOME_NOTHING && model->logs[record->range].level >= 7 &&
        (trial->action->request <= REQUEST_ANSWER || is_photo))
        ++*(trial->action->code.text[0] != '\0' ? &record->wrong_codes : &record->misses);
    const bool passed_speed = trial->line > 7;
    const bool moves = !trial->action->placeless && !is_photo &&
                       (outcome_accepted(trial->outcome) ||
                        (passed_speed && trial->version->definition.max_speed_misses));
    if (moves)
        record->place_us = model_made_us(trial, record->place_us);
    const struct judged judged = {
        .action = *trial->action,
        .position = *trial->position,
        .outcome = trial->outcome,
        .treasure = trial->treasure == NULL ? TREASURE_NONE : trial->treasure->number,
        .points = trial->points,
        .version = trial->version->what.version,
        .wraps = trial->wraps,
        .moves = moves,
        .kept_sold_out = trial->sold_out == MODEL_PATH_SOLD_OUT_KEPT ||
                         trial->sold_out == MODEL_PATH_SOLD_OUT_ANSWER,
        .how = trial->how,
        .made_us = trial->made_us,
        .role = trial->role,
        .times = trial->times,
    };
    record->sold_out_rows += judged.kept_sold_out;
    model_record_add(record, &judged);
    if (trial->outcome == OUTCOME_FOUND)
        model_score_append(record, trial->epoch, false);
}

static struct trial trial_of(const struct model *model, const struct model_position *position,
                             const struct action *action)
{
    static const struct record no_record;
    const struct record *record = model_record_find(model, action->hunt, &action->player);
    const uint64_t epoch = model_epoch_of(position->hlc, model->epoch_ms);
    return (struct trial){
        .model = model,
        .position = position,
        .action = action,
        .record = record == NULL ? &no_record : record,
        .known = record != NULL,
        .version = model_version_active(model, position->range, action->hunt, epoch),
        .epoch = epoch,
        .t_us = position->hlc >> 12,
    };
}

bool model_judge(struct model *model, const struct model_position *position,
                 const struct action *action, const struct result *actual,
                 struct result *ret_expected)
{
    CHECK(position->range < model->ranges);
    struct trial computed = trial_of(model, position, action);
    model_try_action(&computed);
    result_fill(&computed, ret_expected);
    const bool either = computed.chooser.used > 0;

    struct trial chosen = computed;
    char why[200];
    for (uint32_t bits = 1; actual != NULL && bits < UINT32_C(1) << computed.chooser.used; bits++) {
        if (model_compare_result(ret_expected, actual, why, sizeof why))
            break;
        struct trial other = trial_of(model, position, action);
        other.chooser.bits = bits;
        model_try_action(&other);
        struct result result;
        result_fill(&other, &result);
        if (!model_compare_result(&result, actual, why, sizeof why))
            continue;
        *ret_expected = result;
        chosen = other;
    }
    model_paths_count(&model->paths, &chosen);
    if (is_new(&chosen))
        write_down(model, &chosen);
    return either;
}
