#include "tests/sim/model/model_prizes.h"

#include <stdlib.h>

#include "cluster/hunt/engine_scan.h"
#include "tests/sim/model/model_trial.h"

/* --- Sold-out claims -------------------------------------------------------------------------- */

uint64_t model_sold_out_at(const struct record *record, uint16_t treasure)
{
    for (uint32_t i = 0; i < record->judged_count; i++) {
        if (record->judged[i].kept_sold_out && record->judged[i].treasure == treasure)
            return record->judged[i].place.hlc;
    }
    return 0;
}

static uint32_t count_kept(const struct trial *trial)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < trial->model->record_count; i++) {
        const struct record *record = &trial->model->records[i];
        count += record->range == trial->place->range && record->hunt == trial->action->hunt &&
                 model_sold_out_at(record, trial->treasure->number) != 0;
    }
    return count;
}

enum model_path model_sold_out_path(const struct trial *trial)
{
    const struct action *action = trial->action;
    const bool compared = action->request == REQUEST_ANSWER && model_needs_name(trial->treasure);
    if (trial->model->logs[trial->place->range].rules < 14)
        return MODEL_PATH_SOLD_OUT_OLD_LEVEL;
    if (action->request == REQUEST_TIP || action->request == REQUEST_SKIP)
        return MODEL_PATH_SOLD_OUT_HELP;
    if (compared &&
        model_verdict(trial->version->definition.matcher, trial->treasure, action) != MODEL_RIGHT)
        return MODEL_PATH_SOLD_OUT_WRONG;
    if (model_sold_out_at(trial->record, trial->treasure->number) != 0)
        return MODEL_PATH_SOLD_OUT_AGAIN;
    if (count_kept(trial) == 16)
        return MODEL_PATH_SOLD_OUT_BEYOND;
    if (!model_optional_row_fits(trial))
        return MODEL_PATH_SOLD_OUT_FULL;
    return compared ? MODEL_PATH_SOLD_OUT_ANSWER : MODEL_PATH_SOLD_OUT_KEPT;
}

/* --- Lists ------------------------------------------------------------------------------------ */

static int by_stamp(const void *left, const void *right)
{
    const struct model_finder *a = left, *b = right;
    if (a->hlc != b->hlc)
        return a->hlc < b->hlc ? -1 : 1;
    return (a->range > b->range) - (a->range < b->range);
}

static bool is_listed(const struct judged *claim, struct model_prize prize)
{
    if (claim->treasure != prize.treasure)
        return false;
    return prize.sold_out ? claim->kept_sold_out
                          : outcome_accepted(claim->outcome) && claim->outcome != OUTCOME_FOUND;
}

struct model_finder *model_finders(const struct model *model, struct model_prize prize,
                                   uint32_t *ret_count)
{
    struct model_finder *list = NULL;
    uint32_t count = 0;
    for (uint32_t i = 0; i < model->record_count; i++) {
        const struct record *record = &model->records[i];
        for (uint32_t j = 0; record->hunt == prize.hunt && j < record->judged_count; j++) {
            const struct judged *claim = &record->judged[j];
            if (!is_listed(claim, prize))
                continue;
            list = model_list_grow(list, count, sizeof *list);
            list[count++] = (struct model_finder){.player = record->player,
                                                  .hlc = claim->place.hlc,
                                                  .as_of = claim->as_of,
                                                  .range = record->range,
                                                  .seq = prize.sold_out ? 0 : claim->action.seq,
                                                  .outcome = claim->outcome,
                                                  .gift = claim->grant && claim->as_of == 0,
                                                  .voided = claim->voided,
                                                  .banned = model_score_current(record)->banned,
                                                  .erased = record->key_revoked};
        }
    }
    if (count > 0)
        qsort(list, count, sizeof *list, by_stamp);
    *ret_count = count;
    return list;
}

/* Under earlier rules, an erasure may leave no mark. */
static bool is_same(const struct model_finder *expected, uint64_t hlc,
                    const struct engine_finder *shown)
{
    return hlc == expected->hlc && player_id_equal(&shown->player, &expected->player) &&
           shown->seq == expected->seq && shown->outcome == expected->outcome &&
           shown->how == (expected->gift ? HOW_GRANTED : HOW_CLAIMED) &&
           shown->as_of == expected->as_of && shown->voided == expected->voided &&
           shown->banned == expected->banned && (shown->erased || !expected->erased);
}

/* Reads the engine's list in pages of a few rows. */
static bool same_list(const struct model *model, uint32_t range, struct model_prize prize,
                      const struct engine *engine)
{
    struct engine_scan_entry entries[5];
    struct engine_scan scan = {.before = UINT64_MAX, .capacity = 5, .entries = entries};
    uint32_t count, kept = 0, at = 0;
    struct model_finder *list = model_finders(model, prize, &count);
    for (uint32_t i = 0; i < count; i++) {
        if (list[i].range == range)
            list[kept++] = list[i];
    }
    bool same = true;
    for (; same && scan.through != UINT64_MAX; scan.from = scan.through + 1) {
        scan.looks = UINT32_MAX;
        (prize.sold_out ? engine_scan_sold_out : engine_scan_claims)(engine, prize.hunt,
                                                                     prize.treasure, &scan);
        for (uint32_t i = 0; same && i < scan.count; i++) {
            struct engine_finder shown;
            (prize.sold_out ? engine_read_sold_out : engine_read_finder)(engine, entries[i].at,
                                                                         &shown);
            if (shown.outcome != OUTCOME_FOUND)
                same = at < kept && is_same(&list[at++], entries[i].hlc, &shown);
        }
    }
    free(list);
    return same && at == kept;
}

bool model_same_finders(const struct model *model, uint32_t range, uint16_t hunt, uint16_t treasure,
                        const struct engine *engine)
{
    return same_list(model, range, (struct model_prize){hunt, treasure, true}, engine) &&
           same_list(model, range, (struct model_prize){hunt, treasure, false}, engine);
}
