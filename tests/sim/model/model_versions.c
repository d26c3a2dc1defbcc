#include "tests/sim/model/model_versions.h"

#include "tests/sim/model/model_state.h"

void model_date_treasures(struct model *model, uint16_t hunt, const struct definition *definition,
                          uint64_t epoch)
{
    for (uint16_t i = 0; i < definition->treasure_count; i++) {
        const uint16_t treasure = definition->treasures[i].number;
        if (model_first_epoch(model, hunt, treasure) <= epoch)
            continue;
        model->dates = model_list_grow(model->dates, model->date_count, sizeof *model->dates);
        model->dates[model->date_count++] = (struct treasure_date){hunt, treasure, epoch};
    }
}

uint64_t model_first_epoch(const struct model *model, uint16_t hunt, uint16_t treasure)
{
    for (uint32_t i = model->date_count; i-- > 0;) {
        if (model->dates[i].hunt == hunt && model->dates[i].treasure == treasure)
            return model->dates[i].epoch;
    }
    return UINT64_MAX;
}

void model_replace_waiting(struct model *model, const struct model_version *version)
{
    for (uint32_t i = 0; i < model->version_count; i++) {
        const struct model_version *earlier = &model->versions[i].what;
        if (earlier->range == version->range && earlier->hunt == version->hunt &&
            earlier->active_from_epoch >= version->active_from_epoch + version->late)
            model->versions[i].replaced = true;
    }
}

static uint32_t supply_of(const struct definition *definition, uint16_t treasure)
{
    for (uint16_t i = 0; i < definition->treasure_count; i++) {
        if (definition->treasures[i].number == treasure)
            return definition->treasures[i].supply;
    }
    return 0;
}

uint32_t model_supply(const struct model *model, uint32_t range, uint16_t hunt, uint16_t treasure,
                      uint64_t epoch)
{
    const struct version *active = model_version_active(model, range, hunt, epoch);
    return active != NULL ? supply_of(&active->definition, treasure) : 0;
}

void model_announce_from(struct model *model, uint32_t range, uint64_t epoch)
{
    model->logs[range].announces_plus_1 = epoch + 1;
}

bool model_announces(const struct model *model, uint32_t range, uint64_t epoch)
{
    const uint64_t plus_1 = model->logs[range].announces_plus_1;
    return plus_1 != 0 && plus_1 <= epoch + 1;
}

uint32_t model_announced_supply(const struct model *model, uint16_t hunt, uint16_t treasure,
                                uint64_t epoch)
{
    const struct version *highest = NULL;
    for (uint32_t i = 0; i < model->version_count; i++) {
        const struct version *version = &model->versions[i];
        const struct model_version *what = &version->what;
        if (what->hunt != hunt || what->active_from_epoch > epoch ||
            !model_announces(model, what->range, epoch) ||
            (highest != NULL && highest->what.version >= what->version))
            continue;
        const uint64_t first = model->logs[what->range].announces_plus_1 - 1;
        const uint64_t closed = what->active_from_epoch > first ? what->active_from_epoch : first;
        if (model_version_active(model, what->range, hunt, closed) == version)
            highest = version;
    }
    return highest != NULL ? supply_of(&highest->definition, treasure) : 0;
}

static bool changes_supply(const struct definition *before, const struct definition *after)
{
    for (uint16_t i = 0; i < before->treasure_count; i++) {
        const struct treasure *treasure = &before->treasures[i];
        if (treasure->supply != 0 && supply_of(after, treasure->number) != treasure->supply)
            return true;
    }
    return false;
}

static bool has_pending(const struct model *model, uint32_t range, uint16_t hunt, uint64_t epoch)
{
    for (uint32_t i = 0; i < model->record_count; i++) {
        const struct record *record = &model->records[i];
        for (uint32_t n = 0;
             record->range == range && record->hunt == hunt && n < record->judged_count; n++) {
            if (record->judged[n].outcome == OUTCOME_PENDING &&
                model_epoch_of(record->judged[n].position.hlc, model->epoch_ms) == epoch)
                return true;
        }
    }
    return false;
}

uint64_t model_activation(const struct model *model, const struct model_version *version,
                          const struct definition *definition, uint64_t open)
{
    if (version->active_from_epoch > open)
        return version->active_from_epoch;
    const struct version *active = model_version_active(model, version->range, version->hunt, open);
    const bool deferred =
        definition->ends || (model->logs[version->range].level < 13 && active != NULL &&
                             changes_supply(&active->definition, definition) &&
                             has_pending(model, version->range, version->hunt, open));
    return open + deferred;
}

const struct version *model_version_waiting(const struct model *model, uint32_t range,
                                            uint16_t hunt, uint64_t epoch)
{
    const struct version *newest = NULL;
    for (uint32_t i = 0; i < model->version_count; i++) {
        const struct version *version = &model->versions[i];
        if (version->what.range == range && version->what.hunt == hunt &&
            !version->definition.ends &&
            model_version_number(model, range, hunt, version->what.active_from_epoch) ==
                version->what.version &&
            (newest == NULL || version->what.version > newest->what.version))
            newest = version;
    }
    return model->logs[range].level >= 13 && newest != NULL &&
                   newest->what.active_from_epoch > epoch
               ? newest
               : NULL;
}

uint32_t model_version_number(const struct model *model, uint32_t range, uint16_t hunt,
                              uint64_t epoch)
{
    uint32_t number = 0;
    for (uint32_t i = 0; i < model->version_count; i++) {
        const struct model_version *what = &model->versions[i].what;
        if (what->range == range && what->hunt == hunt && what->active_from_epoch <= epoch &&
            what->version > number)
            number = what->version;
    }
    return number;
}
