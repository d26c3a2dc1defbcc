#include "tests/sim/model/model_prizes.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/hunt/engine_scan.h"
#include "tests/sim/model/model_trial.h"

/* --- Sold-out claims -------------------------------------------------------------------------- */

uint64_t model_sold_out_at(const struct record *record, uint16_t treasure)
{
    for (uint32_t i = 0; i < record->judged_count; i++) {
        if (record->judged[i].kept_sold_out && record->judged[i].treasure == treasure)
            return record->judged[i].position.hlc;
    }
    return 0;
}

static uint32_t count_kept(const struct trial *trial)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < trial->model->record_count; i++) {
        const struct record *record = &trial->model->records[i];
        count += record->range == trial->position->range && record->hunt == trial->action->hunt &&
                 model_sold_out_at(record, trial->treasure->number) != 0;
    }
    return count;
}

enum model_path model_sold_out_path(const struct trial *trial)
{
    const struct action *action = trial->action;
    const bool compared = action->request == REQUEST_ANSWER && model_needs_name(trial->treasure);
    if (trial->model->logs[trial->position->range].level < 14)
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

uint64_t model_runner_up_stamp(const struct model *model, const struct correction *grant)
{
    const struct record *record = model_record_find(model, grant->hunt, &grant->player);
    const uint64_t epoch = model_epoch_of(grant->as_of, model->epoch_ms);
    uint64_t stamp = UINT64_MAX;
    for (uint32_t i = 0; record != NULL && i < record->judged_count; i++) {
        const struct judged *claim = &record->judged[i];
        const bool lost = claim->outcome == OUTCOME_LOST &&
                          model_epoch_of(claim->position.hlc, model->epoch_ms) == epoch;
        if ((!lost && !claim->kept_sold_out) ||
            strcmp(model_treasure_name(model, grant->hunt, claim->treasure), grant->key.text) != 0)
            continue;
        if (lost)
            return claim->position.hlc;
        stamp = claim->position.hlc;
    }
    return stamp;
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
                                                  .hlc = claim->position.hlc,
                                                  .as_of = claim->as_of,
                                                  .range = record->range,
                                                  .seq = prize.sold_out ? 0 : claim->action.seq,
                                                  .outcome = claim->outcome,
                                                  .gift = claim->grant && claim->as_of == 0,
                                                  .voided = claim->voided,
                                                  .banned = model_score_current(record)->banned,
                                                  .erased = record->erased_in > 0,
                                                  .erased_unmarked = record->erased_in > 0 &&
                                                                     !record->key_revoked};
        }
    }
    if (count > 0)
        qsort(list, count, sizeof *list, by_stamp);
    *ret_count = count;
    return list;
}

bool model_same_finder(const struct model_finder *expected, const struct model_finder *shown)
{
    return shown->hlc == expected->hlc && shown->range == expected->range &&
           player_id_equal(&shown->player, &expected->player) && shown->seq == expected->seq &&
           shown->outcome == expected->outcome && shown->gift == expected->gift &&
           shown->as_of == expected->as_of && shown->voided == expected->voided &&
           shown->banned == expected->banned &&
           (expected->erased_unmarked || shown->erased == expected->erased);
}

static struct model_finder read_finder(const struct engine *engine, uint32_t range, bool sold_out,
                                       struct engine_scan_entry entry)
{
    struct engine_finder row;
    (sold_out ? engine_read_sold_out : engine_read_finder)(engine, entry.at, &row);
    return (struct model_finder){.player = row.player,
                                 .hlc = entry.hlc,
                                 .as_of = row.as_of,
                                 .range = range,
                                 .seq = row.seq,
                                 .outcome = row.outcome,
                                 .gift = row.how == HOW_GRANTED,
                                 .voided = row.voided,
                                 .banned = row.banned,
                                 .erased = row.erased};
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
            const struct model_finder shown =
                read_finder(engine, range, prize.sold_out, entries[i]);
            if (shown.outcome != OUTCOME_FOUND)
                same = at < kept && model_same_finder(&list[at++], &shown);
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
