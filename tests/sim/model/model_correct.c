/* Corrections in the model: bans, adjustments and voids. */
#include <string.h>

#include "cluster/base/check.h"
#include "tests/sim/model/model_state.h"
#include "tests/sim/model/model_versions.h"

static uint32_t find_adjustment(const struct record *record, const struct name *key)
{
    uint32_t at = 0;
    while (at < record->adjustment_count &&
           strcmp(record->adjustments[at].key.text, key->text) != 0)
        at++;
    return at;
}

static enum status adjust(struct record *record, const struct correction *correction, uint64_t hlc)
{
    const uint32_t at = find_adjustment(record, &correction->key);
    if (at < record->adjustment_count)
        return record->adjustments[at].points == correction->points ? STATUS_OK : STATUS_CONFLICT;
    if (at == ADJUSTMENTS_MAX)
        return STATUS_FULL;
    record->adjustments[record->adjustment_count++] =
        (struct adjustment){.key = correction->key, .points = correction->points, .hlc = hlc};
    return STATUS_OK;
}

static void withdraw(struct record *record, const struct correction *correction)
{
    const uint32_t at = find_adjustment(record, &correction->key);
    if (at < record->adjustment_count)
        record->adjustments[at] = record->adjustments[--record->adjustment_count];
}

static enum status void_claim(struct record *record, uint32_t seq, uint16_t *ret_returned)
{
    const struct judged *found = model_judged_find(record, seq);
    if (found == NULL)
        return STATUS_NOT_FOUND;
    struct judged *judged = &record->judged[found - record->judged];
    if (judged->outcome != OUTCOME_FOUND && judged->outcome != OUTCOME_WON)
        return model_kept(record, seq) != NULL ? STATUS_CONFLICT : STATUS_NOT_FOUND;
    if (!judged->voided && judged->outcome == OUTCOME_WON)
        *ret_returned = judged->treasure;
    judged->voided = true;
    return STATUS_OK;
}

bool model_ignores(const struct model *model, const struct correction *correction, uint64_t hlc)
{
    const struct record *record = model_record_find(model, correction->hunt, &correction->player);
    return record == NULL ||
           (correction->kind == CORRECTION_VOID && model->logs[record->range].rules >= 12 &&
            model_version_active(model, record->range, record->hunt,
                                 model_epoch_of(hlc, model->epoch_ms)) == NULL);
}

enum status model_correct(struct model *model, const struct correction *correction, uint64_t hlc,
                          uint16_t *ret_returned)
{
    struct record *record = model_record_find(model, correction->hunt, &correction->player);
    enum status status = STATUS_OK;
    *ret_returned = TREASURE_NONE;
    if (model_ignores(model, correction, hlc))
        return STATUS_NOT_FOUND;
    bool banned = model_score_current(record)->banned;
    record->unbans += banned && correction->kind == CORRECTION_UNBAN;
    if (correction->kind == CORRECTION_BAN || correction->kind == CORRECTION_UNBAN)
        banned = correction->kind == CORRECTION_BAN;
    else if (correction->kind == CORRECTION_ADJUST)
        status = adjust(record, correction, hlc);
    else if (correction->kind == CORRECTION_WITHDRAW)
        withdraw(record, correction);
    else
        status = void_claim(record, correction->seq, ret_returned);
    if (status == STATUS_OK)
        model_score_append(record, model_epoch_of(hlc, model->epoch_ms), banned);
    return status;
}
