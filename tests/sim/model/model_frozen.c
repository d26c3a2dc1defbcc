#include "tests/sim/model/model_frozen.h"

#include <stdlib.h>

#include "cluster/base/check.h"
#include "tests/sim/model/model_state.h"

uint32_t model_version_in(const struct model *model, uint32_t range, uint16_t hunt, uint64_t epoch)
{
    const struct version *version = model_version_active(model, range, hunt, epoch);
    return version != NULL ? version->what.version : 0;
}

bool model_late_in(const struct model *model, uint32_t range, uint16_t hunt, uint64_t epoch)
{
    const struct version *version = model_version_active(model, range, hunt, epoch);
    return version != NULL && version->what.late && version->what.active_from_epoch == epoch;
}

static bool hides(const struct version *version, int64_t ms)
{
    return version != NULL && !version->definition.ends && version->definition.has_frozen_at &&
           version->definition.frozen_at_ms <= ms;
}

/* Returns true if a later version took this one's place before it began, or is `known` to have. */
static bool is_withdrawn(const struct model *model, const struct model_version *what,
                         uint32_t known)
{
    for (uint32_t i = 0; i < model->version_count; i++) {
        const struct model_version *next = &model->versions[i].what;
        if (next->hunt == what->hunt && next->range == what->range &&
            next->version > what->version && next->active_from_epoch <= what->active_from_epoch &&
            (!next->late || next->version <= known))
            return true;
    }
    return false;
}

bool model_hides(const struct model *model, uint32_t range, uint16_t hunt, struct model_read read,
                 int64_t ms)
{
    const struct version *own = model_version_active(model, range, hunt, read.from);
    if (!hides(own, ms))
        return false;
    for (uint32_t i = 0; i < model->version_count; i++) {
        const struct model_version *what = &model->versions[i].what;
        if (what->hunt == hunt && what->version > own->what.version &&
            what->active_from_epoch <= read.through && !hides(&model->versions[i], ms) &&
            !is_withdrawn(model, what, read.known))
            return false;
    }
    return true;
}

bool model_replaced(const struct model *model, uint16_t hunt, uint32_t number, uint64_t epoch)
{
    for (uint32_t range = 0; range < model->ranges; range++) {
        if (model_version_in(model, range, hunt, epoch) <= number ||
            model_late_in(model, range, hunt, epoch))
            return false;
    }
    return true;
}

uint64_t model_frozen_ranges(const struct model *model, uint16_t hunt, uint64_t ranges,
                             uint64_t last, uint64_t epoch)
{
    uint64_t found = 0;
    uint32_t highest_with = 0, highest_other = 0;
    for (uint32_t range = 0; range < model->ranges; range++) {
        const struct version *version = model_version_active(model, range, hunt, epoch);
        if ((ranges >> range & 1) == 0 || version == NULL || !version->definition.has_frozen_at)
            continue;
        const bool same = (uint64_t)version->definition.frozen_at_ms / model->epoch_ms == last + 1;
        uint32_t *highest = same ? &highest_with : &highest_other;
        *highest = version->what.version > *highest ? version->what.version : *highest;
        found |= (uint64_t)same << range;
    }
    return highest_with > highest_other ? found : 0;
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

static bool shares_ties(const struct model *model, uint16_t hunt, uint64_t ranges, uint64_t epoch)
{
    for (uint32_t range = 0; range < model->ranges; range++) {
        const struct version *version = model_version_active(model, range, hunt, epoch);
        if ((ranges >> range & 1) != 0 && version != NULL &&
            version->definition.ties == TIES_SHARED)
            return true;
    }
    return false;
}

void model_frozen_board(const struct model *model, uint16_t hunt, uint64_t ranges, uint64_t last,
                        uint64_t epoch, struct model_board *ret_board)
{
    struct model_board_entry *all = calloc((size_t)model->record_count + 1, sizeof *all);
    CHECK(all != NULL);
    uint32_t count = 0;
    for (uint32_t i = 0; i < model->record_count; i++) {
        const struct record *record = &model->records[i];
        const struct score_state *then = state_at(record, last);
        if (record->hunt != hunt || (ranges >> record->range & 1) == 0 || then == NULL ||
            state_at(record, epoch)->banned)
            continue;
        all[count++] = (struct model_board_entry){
            .player = epoch < record->erased_in ? record->former : record->player,
            .range = record->range,
            .score = then->score,
            .hlc = then->score_hlc,
            .name = model_called_at(record, epoch),
            .division = model_division_at(record, epoch),
        };
    }
    *ret_board = (struct model_board){.epoch = last};
    model_rank_entries(all, count, shares_ties(model, hunt, ranges, epoch), ret_board);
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
