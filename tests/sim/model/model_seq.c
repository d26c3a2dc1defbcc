/* A player's seqs in the model: which are known, stale or rejected, and the remark that a client
 * gets when its seq is not accepted. */
#include "cluster/base/check.h"
#include "tests/sim/model/model_trial.h"

/* The last 2^20 seqs are guarded: a player may use one only after coming within NEAR of it. */
#define GUARDED_FROM UINT64_C(4293918720)
#define NEAR         65536

/* From here on, less than one step remains. */
#define END_FROM (UINT64_C(4294967296) - NEAR)

/* Returns the highest seq since the last wraparound, as of `until_hlc`. */
static uint32_t highest_seq(const struct record *record, uint64_t until_hlc)
{
    uint32_t highest = 0;
    for (uint32_t i = 0; i < record->judged_count; i++) {
        const struct judged *judged = &record->judged[i];
        if (judged->position.hlc <= until_hlc && (judged->wraps || judged->action.seq > highest))
            highest = judged->action.seq;
    }
    return highest;
}

/* Returns the index of the first judged action since the last wraparound. */
static uint32_t present_from(const struct record *record)
{
    uint32_t from = record->judged_count;
    while (from > 0 && !record->judged[from - 1].wraps)
        from--;
    return from > 0 ? from - 1 : 0;
}

static bool has_wrapped(const struct record *record)
{
    return record->judged_count > 0 && record->judged[present_from(record)].wraps;
}

uint32_t model_wrapped_count(const struct model *model)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < model->record_count; i++)
        count += has_wrapped(&model->records[i]);
    return count;
}

bool model_window_holds(const struct record *record, uint32_t seq)
{
    uint32_t above = 0;
    for (uint32_t i = present_from(record); i < record->judged_count; i++)
        above += record->judged[i].action.seq > seq;
    const uint64_t highest = highest_seq(record, UINT64_MAX);
    const bool in_reach = seq >= GUARDED_FROM && seq <= highest + NEAR;
    return above < WINDOW_SEQS && (in_reach || !has_wrapped(record));
}

const struct judged *model_kept(const struct record *record, uint32_t seq)
{
    const struct judged *judged = model_judged_find(record, seq);
    if (judged == NULL || outcome_accepted(judged->outcome))
        return judged;
    const bool present = judged >= &record->judged[present_from(record)];
    return present && model_window_holds(record, seq) ? judged : NULL;
}

static bool at_the_end(const struct model *model, const struct record *record)
{
    return record->judged_count > 0 && model->logs[record->range].level >= 2 &&
           highest_seq(record, UINT64_MAX) >= END_FROM;
}

uint32_t model_last_seq(const struct model *model, const struct record *record)
{
    return at_the_end(model, record) ? (uint32_t)(GUARDED_FROM - 1)
                                     : highest_seq(record, UINT64_MAX);
}

bool model_seq_wraps(const struct model *model, const struct record *record, uint32_t seq)
{
    return at_the_end(model, record) && seq >= GUARDED_FROM && seq < GUARDED_FROM + NEAR;
}

void model_remark_fill(const struct trial *trial, struct result *result)
{
    if (result->replayed ||
        (result->outcome != OUTCOME_STALE && result->outcome != OUTCOME_CONFLICT))
        return;
    result->remark =
        (struct remark){.known = true, .last_seq = model_last_seq(trial->model, trial->record)};
    if (result->outcome != OUTCOME_CONFLICT)
        return;
    /* The suggested seq must get the player past the conflicting one. */
    const uint32_t seq = trial->action->seq, last = result->remark.last_seq;
    if (seq > last && seq - last <= NEAR)
        result->remark.last_seq = seq;
    struct result first;
    const struct judged *judged = model_kept(trial->record, seq);
    CHECK(judged != NULL);
    model_receipt_fill(trial->model, trial->record, judged, &first);
    result->remark.first =
        (struct stored){first.outcome, first.treasure, first.final, first.points};
    result->treasure_id = first.treasure_id;
}

/* A range's first version may arrive in the middle of an epoch. */
static bool was_open(const struct model *model, uint16_t hunt, const struct result *given)
{
    for (uint32_t i = 0; i < model->version_count; i++) {
        const struct version *version = &model->versions[i];
        if (version->what.range == given->range && version->what.hunt == hunt &&
            version->what.active_from_epoch <= given->epoch && version->logged < given->hlc)
            return model_version_active(model, given->range, hunt, given->epoch) != NULL;
    }
    return false;
}

bool model_refuses_seq(const struct model *model, const struct action *action,
                       const struct result *given)
{
    const struct record *record = model_record_find(model, action->hunt, &action->player);
    const uint64_t highest = record != NULL ? highest_seq(record, given->hlc) : 0;
    const struct judged *judged = record != NULL ? model_judged_find(record, action->seq) : NULL;
    if (judged != NULL && judged->position.hlc <= given->hlc && outcome_accepted(judged->outcome))
        return false;
    const bool open = was_open(model, action->hunt, given);
    return given->outcome == (open ? OUTCOME_STALE : OUTCOME_NOT_OPEN) &&
           action->seq >= GUARDED_FROM && action->seq > highest + NEAR &&
           (!given->remark.known || given->remark.last_seq == highest);
}
