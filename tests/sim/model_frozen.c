#include "tests/sim/model_frozen.h"

#include <stdlib.h>

#include "cluster/base/check.h"
#include "tests/sim/model_state.h"

uint32_t model_version_in(const struct model *model, uint16_t hunt, uint64_t epoch)
{
    const struct version *version = model_version_active(model, 0, hunt, epoch);
    return version != NULL ? version->what.version : 0;
}

static bool hides(const struct version *version, int64_t ms)
{
    return version != NULL && version->definition.has_frozen_at &&
           version->definition.frozen_at_ms <= ms;
}

bool model_hides(const struct model *model, uint16_t hunt, uint64_t from, uint64_t through,
                 int64_t ms)
{
    for (uint32_t i = 0; i < model->version_count; i++) {
        const struct model_version *what = &model->versions[i].what;
        if (what->range == 0 && what->hunt == hunt && what->active_from_epoch > from &&
            what->active_from_epoch <= through &&
            !hides(model_version_active(model, 0, hunt, what->active_from_epoch), ms))
            return false;
    }
    return hides(model_version_active(model, 0, hunt, from), ms);
}

bool model_reveals(const struct model *model, uint16_t hunt, uint32_t number, uint64_t from,
                   uint64_t through, int64_t ms)
{
    for (uint32_t i = 0; i < model->version_count; i++) {
        const struct model_version *what = &model->versions[i].what;
        if (what->range == 0 && what->hunt == hunt && what->version == number)
            return what->active_from_epoch > from && what->active_from_epoch <= through &&
                   !hides(&model->versions[i], ms);
    }
    return false;
}

/* Returns NULL if the player had no record yet. */
static const struct score_state *state_at(const struct record *record, uint64_t epoch)
{
    const struct score_state *state = NULL;
    for (uint32_t i = 0; i < record->score_count; i++) {
        if (record->scores[i].epoch <= epoch)
            state = &record->scores[i];
    }
    return state;
}

static int best_first(const void *left, const void *right)
{
    const struct model_board_entry *a = left, *b = right;
    if (a->score != b->score)
        return a->score > b->score ? -1 : 1;
    if (a->hlc != b->hlc)
        return a->hlc < b->hlc ? -1 : 1;
    return (a->range > b->range) - (a->range < b->range);
}

void model_frozen_board(const struct model *model, uint16_t hunt, uint64_t last, uint64_t epoch,
                        struct model_board *ret_board)
{
    struct model_board_entry *all = calloc((size_t)model->record_count + 1, sizeof *all);
    CHECK(all != NULL);
    uint32_t count = 0;
    for (uint32_t i = 0; i < model->record_count; i++) {
        const struct record *record = &model->records[i];
        const struct score_state *then = state_at(record, last);
        if (record->hunt != hunt || then == NULL || state_at(record, epoch)->banned)
            continue;
        all[count++] = (struct model_board_entry){
            .player = epoch < record->erased_in ? record->former : record->player,
            .range = record->range,
            .score = then->score,
            .hlc = then->score_hlc,
            .name = model_called_at(record, epoch),
        };
    }
    qsort(all, count, sizeof *all, best_first);
    const struct version *version = model_version_active(model, 0, hunt, epoch);
    const bool shared = version != NULL && version->definition.ties == TIES_SHARED;
    *ret_board = (struct model_board){.epoch = last, .players = count};
    for (uint32_t i = 0; i < count && i < BOARD_TOP && all[i].score > 0; i++) {
        const bool shares = shared && i > 0 && all[i].score == all[i - 1].score;
        all[i].rank = shares ? all[i - 1].rank : i + UINT64_C(1);
        ret_board->entries[ret_board->count++] = all[i];
    }
    free(all);
}

int64_t model_frozen_score(const struct model *model, uint16_t hunt, const struct player_id *player,
                           uint64_t last)
{
    for (uint32_t i = 0; i < model->record_count; i++) {
        const struct record *record = &model->records[i];
        if (record->hunt == hunt && record->erased_in > 0 &&
            player_id_equal(&record->former, player))
            return -1;
    }
    const struct record *record = model_record_find(model, hunt, player);
    const struct score_state *then = record != NULL ? state_at(record, last) : NULL;
    return then != NULL ? then->score : 0;
}
