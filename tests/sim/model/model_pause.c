/* Paused hunts in the model. Pauses are numbered. Once active, a version ends all pauses up to the
 * one that it resumes from. From level 14 on, no pause counts where the hunt is over, and one that
 * is logged there begins only then. */
#include "cluster/base/check.h"
#include "tests/sim/model/model_state.h"
#include "tests/sim/model/model_versions.h"

static uint32_t ended(const struct model *model, const struct model_version *at)
{
    uint32_t number = 0;
    for (uint32_t i = 0; i < model->version_count; i++) {
        const struct version *version = &model->versions[i];
        if (version->what.range == at->range && version->what.hunt == at->hunt &&
            version->what.active_from_epoch <= at->active_from_epoch &&
            version->definition.resumes > number)
            number = version->definition.resumes;
    }
    return number;
}

static uint32_t begun(const struct model *model, uint32_t range, uint16_t hunt)
{
    uint32_t number = 0;
    for (uint32_t i = 0; i < model->pause_count; i++) {
        const struct model_version *pause = &model->pauses[i];
        if (pause->range == range && pause->hunt == hunt && pause->version > number)
            number = pause->version;
    }
    return number;
}

static bool is_paused(const struct model *model, const struct model_version *at)
{
    return begun(model, at->range, at->hunt) > ended(model, at);
}

static int64_t paused_at_ms(const struct model *model, const struct model_version *at)
{
    int64_t since_ms = INT64_MAX;
    for (uint32_t i = 0; i < model->pause_count; i++) {
        if (model->pauses[i].range == at->range && model->pauses[i].hunt == at->hunt)
            since_ms = (int64_t)(model->pauses[i].since_us / 1000);
    }
    return is_paused(model, at) ? since_ms : INT64_MAX;
}

int64_t model_paused_since_ms(const struct model *model, uint32_t range, uint16_t hunt,
                              uint64_t epoch)
{
    return paused_at_ms(
        model, &(struct model_version){.range = range, .hunt = hunt, .active_from_epoch = epoch});
}

/* Returns true if the hunt has ended under the version of the epoch `at`, and all later ones. */
static bool is_over(const struct model *model, const struct model_version *at, uint64_t now_us)
{
    const uint64_t epoch = at->active_from_epoch;
    if (model_version_active(model, at->range, at->hunt, epoch) == NULL)
        return false;
    const int64_t now_ms = (int64_t)(now_us / 1000), since_ms = paused_at_ms(model, at);
    for (uint32_t i = 0; i < model->version_count; i++) {
        const struct model_version *what = &model->versions[i].what;
        const struct definition *hunt = &model->versions[i].definition;
        const uint64_t from = what->active_from_epoch > epoch ? what->active_from_epoch : epoch;
        if (what->range != at->range || what->hunt != at->hunt ||
            model_version_number(model, at->range, at->hunt, from) != what->version)
            continue;
        const int64_t end_ms = hunt->closes_at_ms + hunt->late_ms;
        if (!hunt->has_closes_at || now_ms < end_ms || since_ms < end_ms)
            return false;
    }
    return true;
}

bool model_pause(struct model *model, struct model_version *pause, uint64_t stamp)
{
    if (pause->version <= begun(model, pause->range, pause->hunt) ||
        pause->version <= ended(model, pause))
        return false;
    const uint64_t times_us[] = {stamp >> 12, model_last_hlc(model, pause->range) >> 12,
                                 pause->active_from_epoch * model->epoch_ms * 1000};
    uint64_t logged_us = pause->since_us;
    for (size_t i = 0; i < sizeof times_us / sizeof times_us[0]; i++)
        logged_us = times_us[i] > logged_us ? times_us[i] : logged_us;
    if (model->logs[pause->range].level >= 14 && is_over(model, pause, logged_us)) {
        pause->late = !is_over(model, pause, pause->since_us);
        pause->since_us = logged_us;
    }
    model->pauses = model_list_grow(model->pauses, model->pause_count, sizeof *model->pauses);
    model->pauses[model->pause_count++] = *pause;
    return true;
}

bool model_paused(const struct model *model, uint32_t range, uint16_t hunt, uint64_t epoch,
                  uint64_t now_us)
{
    const struct model_version at = {.range = range, .hunt = hunt, .active_from_epoch = epoch};
    return is_paused(model, &at) && (model->logs[range].level < 14 || !is_over(model, &at, now_us));
}

bool model_roster_closed(const struct model *model, const struct model_player_command *command)
{
    const struct model_version at = {
        .range = command->range, .hunt = command->hunt, .active_from_epoch = command->epoch};
    return model->logs[at.range].level >= 13 && is_over(model, &at, command->hlc >> 12);
}

static void shift_times(struct definition *definition, int64_t paused_at_ms, int64_t by_ms)
{
    if (definition->has_opens_at)
        definition->opens_at_ms += by_ms;
    if (definition->has_closes_at)
        definition->closes_at_ms += by_ms;
    if (definition->has_frozen_at && definition->frozen_at_ms > paused_at_ms)
        definition->frozen_at_ms += by_ms;
    for (uint32_t i = 0; i < definition->treasure_count; i++) {
        struct treasure *treasure = &definition->treasures[i];
        if (treasure->has_window) {
            treasure->window_from_ms += by_ms;
            treasure->window_to_ms += treasure->window_to_ms != 0 ? by_ms : 0;
        } else if (treasure->decay_per_ms > 0 && !definition->has_opens_at && !definition->lobby) {
            treasure->decay_delay_ms += by_ms;
        }
    }
}

void model_extend(struct definition *definition, int64_t paused_at_ms, int64_t resumed_ms)
{
    const int64_t by_ms = resumed_ms > paused_at_ms ? resumed_ms - paused_at_ms : 0;
    const int64_t late_ms = definition->late_ms + by_ms;
    /* A hunt in its lobby has no late phase: it waits until its end. */
    const int64_t shifts_until_ms =
        definition->closes_at_ms + (definition->lobby ? definition->late_ms : 0);
    if (!definition->has_closes_at || paused_at_ms < shifts_until_ms)
        shift_times(definition, paused_at_ms, by_ms);
    else if (paused_at_ms - definition->closes_at_ms < definition->late_ms)
        definition->late_ms = late_ms > LATE_MS_MAX ? LATE_MS_MAX : (uint32_t)late_ms;
}

void model_resume(struct definition *definition, uint64_t active_from_epoch, uint32_t epoch_ms)
{
    const int64_t lasted_ms = (int64_t)(active_from_epoch * epoch_ms) - definition->paused_at_ms;
    if (definition->paused_at_ms != 0 && lasted_ms > 0)
        shift_times(definition, definition->paused_at_ms, lasted_ms);
}
