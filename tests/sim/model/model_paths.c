#include "tests/sim/model/model_paths.h"

#include <string.h>

#include "tests/sim/model/model_trial.h"

void model_paths_add(struct model_paths *sum, const struct model_paths *paths)
{
    for (int i = 0; i < MODEL_PATHS; i++)
        sum->counts[i] += paths->counts[i];
}

const char *model_paths_missed(const struct model_paths *paths, uint64_t least)
{
    static const char *const names[MODEL_PATHS] = {
        [MODEL_PATH_OTHER_MEMBER] = "a claim on another player's member",
        [MODEL_PATH_GROUP_HELD] = "a claim on a second member",
        [MODEL_PATH_OFF_ROUTE] = "an off-route claim",
        [MODEL_PATH_LAST_TOO_EARLY] = "an early claim on `last`",
        [MODEL_PATH_STATION] = "a found station",
        [MODEL_PATH_STARTS] = "a station found by a player in `starts`",
        [MODEL_PATH_LAST] = "an accepted claim on `last`",
        [MODEL_PATH_LATER_ANSWER] = "an alternative answer",
        [MODEL_PATH_LATE_FIND] = "a late find",
        [MODEL_PATH_LATE_PRIZE] = "a late claim on a prize",
        [MODEL_PATH_LATE_ENDED] = "`ended` during the grace period",
    };
    for (int i = MODEL_PATH_NONE + 1; i < MODEL_PATHS; i++) {
        if (paths->counts[i] < least)
            return names[i];
    }
    return NULL;
}

const struct model_paths *model_paths_taken(const struct model *model)
{
    return &model->paths;
}

void model_paths_count(struct model_paths *paths, const struct trial *trial)
{
    const struct definition *hunt = &trial->version->definition;
    const struct treasure *treasure = trial->treasure;
    uint64_t *counts = paths->counts;
    counts[trial->barred] += trial->outcome == OUTCOME_NOTHING;
    counts[MODEL_PATH_LATE_ENDED] += trial->late && trial->outcome == OUTCOME_ENDED;
    counts[MODEL_PATH_LATE_PRIZE] +=
        trial->late && trial->outcome == OUTCOME_CLOSED && !treasure->has_window;
    if (!outcome_accepted(trial->outcome))
        return;
    const bool station = model_is_station(hunt, treasure);
    counts[MODEL_PATH_STATION] += station;
    counts[MODEL_PATH_STARTS] +=
        station && model_route_start(&hunt->route, &trial->action->player) != NULL;
    counts[MODEL_PATH_LAST] += strcmp(hunt->route.last.text, treasure->id.text) == 0;
    counts[MODEL_PATH_LATER_ANSWER] +=
        treasure->answer_count > 0 &&
        strcmp(treasure->answers[0].code.text, trial->action->code.text) != 0;
    counts[MODEL_PATH_LATE_FIND] += trial->late;
}
