#include "tests/sim/model/model_paths.h"

#include <string.h>

#include "tests/sim/model/model_trial.h"

void model_paths_add(struct model_paths *sum, const struct model_paths *paths)
{
    for (int i = 0; i < MODEL_PATHS; i++)
        sum->counts[i] += paths->counts[i];
}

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
    [MODEL_PATH_MATCHED] = "a matched answer",
    [MODEL_PATH_CHOSEN] = "a right choice",
    [MODEL_PATH_NO_CHOICE] = "a text that is no choice",
    [MODEL_PATH_COUNTED] = "a counted wrong answer",
    [MODEL_PATH_KEPT] = "a wrong answer for `keep_answers`",
    [MODEL_PATH_KEPT_LATE] = "an answer that arrived too late",
    [MODEL_PATH_REPEATED] = "a repeated wrong answer",
    [MODEL_PATH_SAME_FORM] = "a wrong answer in another spelling",
    [MODEL_PATH_NO_NUMBER] = "a text where a number is asked for",
    [MODEL_PATH_FAILED] = "a failed question",
    [MODEL_PATH_FAILED_SPARE_TRY] = "a failure without a try left",
    [MODEL_PATH_TIP] = "a revealed tip",
    [MODEL_PATH_TIP_AGAIN] = "a tip that was taken already",
    [MODEL_PATH_TIP_OUT_OF_ORDER] = "a tip out of order",
    [MODEL_PATH_SKIPPED] = "a skip",
    [MODEL_PATH_COSTLY_FIND] = "a find with costs",
    [MODEL_PATH_BARE_CODE] = "an answer's code without a name",
    [MODEL_PATH_LOBBY] = "an action in the lobby",
    [MODEL_PATH_NAMED_RETRY] = "a named retry of a code",
    [MODEL_PATH_GRANTED] = "a granted find",
    [MODEL_PATH_GRANTED_SKIP] = "a granted skip",
    [MODEL_PATH_GRANT_HELD] = "a grant of a held treasure",
    [MODEL_PATH_GRANT_GIVEN_UP] = "a grant of a skipped or failed treasure",
    [MODEL_PATH_GRANT_REFUSED] = "a refused grant",
    [MODEL_PATH_GRANT_VOIDED] = "a voided grant",
    [MODEL_PATH_GRANT_SEQ_MET] = "an action with the seq of a grant",
    [MODEL_PATH_PHOTO] = "a photo without a place",
    [MODEL_PATH_PHOTO_AT_PLACE] = "a photo at a place",
    [MODEL_PATH_PHOTO_STATION] = "a photo on a route",
    [MODEL_PATH_PHOTO_MISSING] = "a position without the photo",
    [MODEL_PATH_UPLOAD_OLD] = "a claim long after its upload",
    [MODEL_PATH_UPLOAD_EARLY] = "a claim before its upload",
    [MODEL_PATH_UPLOAD_AGAIN] = "a retry with another upload",
    [MODEL_PATH_PHOTO_REJECTED] = "a rejected photo",
    [MODEL_PATH_PHOTO_RETAKEN] = "a photo after a rejection",
    [MODEL_PATH_PHOTO_NO_TRIES] = "a photo without a try left",
    [MODEL_PATH_PHOTO_SKIPPED] = "a skip after a rejection",
    [MODEL_PATH_PHOTO_ERASED] = "an erased photo",
    [MODEL_PATH_OPEN_ENDED] = "a find in an open-ended window",
    [MODEL_PATH_ANY_REQUIRED] = "a find by `requires_any`",
    [MODEL_PATH_TIP_EARLY] = "a tip before its delay",
    [MODEL_PATH_TIP_DELAYED] = "a tip after its delay",
    [MODEL_PATH_TIP_BEFORE_START] = "a tip before the start",
    [MODEL_PATH_START_CLOSED] = "a closed start",
    [MODEL_PATH_START_ARRIVES_LATE] = "a start that arrives after a later find",
    [MODEL_PATH_FINISH_CLOSED] = "a closed finish",
    [MODEL_PATH_FORGOTTEN_START] = "a finish without a start",
    [MODEL_PATH_FINISH] = "a timed finish",
    [MODEL_PATH_FINISH_OFFLINE] = "an offline finish",
    [MODEL_PATH_FINISH_MOVED_UP] = "a finish that moves up to a later claim",
    [MODEL_PATH_FINISH_WORTH_0] = "a timed finish worth 0",
    [MODEL_PATH_PENALTY] = "a penalty",
    [MODEL_PATH_PAUSE_SUBTRACTED] = "a time with a pause in it",
    [MODEL_PATH_AFTER_FINISH] = "a claim after the finish",
    [MODEL_PATH_BEFORE_FINISH] = "an earlier find that arrives after the finish",
    [MODEL_PATH_CUT_OFF] = "a claim after the cut-off",
    [MODEL_PATH_FINISH_VOIDED] = "a voided finish",
    [MODEL_PATH_FINISHER_ERASED] = "an erased finisher",
    [MODEL_PATH_REPAIR] = "a repair",
    [MODEL_PATH_REPAIR_FINISHES] = "a repair that adds a finish",
    [MODEL_PATH_REPAIR_REPLACES] = "a repair that replaces a finish",
    [MODEL_PATH_REPAIR_REPEATED] = "a repair that changes nothing",
    [MODEL_PATH_REPAIR_REFUSED] = "a refused repair",
    [MODEL_PATH_DIVISION_JOINED] = "a join with a division",
    [MODEL_PATH_DIVISION_SET] = "a changed division",
    [MODEL_PATH_SOLD_OUT_KEPT] = "a sold-out claim that is kept",
    [MODEL_PATH_SOLD_OUT_ANSWER] = "a right answer for a sold-out prize",
    [MODEL_PATH_SOLD_OUT_WRONG] = "a wrong answer for a sold-out prize",
    [MODEL_PATH_SOLD_OUT_HELP] = "a tip or a skip for a sold-out prize",
    [MODEL_PATH_SOLD_OUT_AGAIN] = "a player's second sold-out claim",
    [MODEL_PATH_SOLD_OUT_BEYOND] = "a sold-out claim after the first 16",
    [MODEL_PATH_SOLD_OUT_OLD_LEVEL] = "a sold-out claim below level 14",
    [MODEL_PATH_SOLD_OUT_GRANTED] = "a grant as of a sold-out claim",
    [MODEL_PATH_GIFT_WON] = "a gift that wins",
    [MODEL_PATH_GIFT_LOST] = "a gift that loses",
    [MODEL_PATH_GIFT_VOIDED] = "a voided gift",
    [MODEL_PATH_GIFT_HELD] = "a gift to a player with an award or a pending claim",
    [MODEL_PATH_GIFT_SOLD_OUT] = "a gift without a free unit",
    [MODEL_PATH_GIFT_BARRED] = "a gift to a banned or erased player",
    [MODEL_PATH_GIFT_UNLIMITED] = "a gift of an unlimited treasure",
    [MODEL_PATH_GIFT_NO_JOIN] = "a gift without `join`, before the end",
    [MODEL_PATH_GIFT_AFTER_END] = "a gift without `join`, after the end",
    [MODEL_PATH_GIFT_IN_PAUSE] = "a gift during a pause",
};

static const char *missed(const struct model_paths *paths, int from, int before, uint64_t least)
{
    for (int i = from; i < before; i++) {
        if (paths->counts[i] < least)
            return names[i];
    }
    return NULL;
}

const char *model_paths_missed(const struct model_paths *paths, uint64_t least)
{
    return missed(paths, MODEL_PATH_NONE + 1, MODEL_PATH_MATCHED, least);
}

const char *model_question_paths_missed(const struct model_paths *paths, uint64_t least)
{
    return missed(paths, MODEL_PATH_MATCHED, MODEL_PATH_PHOTO, least);
}

const char *model_photo_paths_missed(const struct model_paths *paths, uint64_t least)
{
    return missed(paths, MODEL_PATH_PHOTO, MODEL_PATH_PHOTO_EXPIRED, least);
}

const char *model_timer_paths_missed(const struct model_paths *paths, uint64_t least)
{
    return missed(paths, MODEL_PATH_OPEN_ENDED, MODEL_PATH_FINISH_ALONE, least);
}

const char *model_gift_paths_missed(const struct model_paths *paths, uint64_t least)
{
    return missed(paths, MODEL_PATH_SOLD_OUT_KEPT, MODEL_PATHS, least);
}

const struct model_paths *model_path_counts(const struct model *model)
{
    return &model->paths;
}

static void count_questions(uint64_t *counts, const struct trial *trial)
{
    const struct action *action = trial->action;
    counts[trial->named_path]++;
    counts[trial->sold_out]++;
    counts[MODEL_PATH_LOBBY] +=
        trial->version->definition.lobby && trial->outcome == OUTCOME_NOT_OPEN && !trial->paused;
    if (trial->outcome == OUTCOME_CONFLICT)
        counts[MODEL_PATH_GRANT_SEQ_MET] += model_kept(trial->record, action->seq)->grant;
    if (trial->points > 0) {
        const struct spent spent = model_spent(trial->record, trial->treasure->number);
        counts[MODEL_PATH_COSTLY_FIND] += spent.on_tips + spent.on_wrong > 0;
    }
}

void model_paths_count(struct model_paths *paths, const struct trial *trial)
{
    if (trial->stored != NULL)
        paths->counts[MODEL_PATH_NAMED_RETRY] +=
            trial->stored->action.request == REQUEST_NONE && trial->action->request != REQUEST_NONE;
    if (trial->stored != NULL && trial->action->request == REQUEST_PHOTO)
        paths->counts[MODEL_PATH_UPLOAD_AGAIN] +=
            photo_stored_ms(&trial->stored->action.photo.id) !=
            photo_stored_ms(&trial->action->photo.id);
    if (trial->version == NULL || trial->stored != NULL)
        return;
    count_questions(paths->counts, trial);
    model_count_timer_paths(paths->counts, trial);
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
    counts[MODEL_PATH_PHOTO_STATION] += station && trial->row.is_photo;
    counts[MODEL_PATH_STARTS] +=
        station && model_route_start(&hunt->route, &trial->action->player) != NULL;
    counts[MODEL_PATH_LAST] += strcmp(hunt->route.last.text, treasure->id.text) == 0;
    counts[MODEL_PATH_LATER_ANSWER] +=
        treasure->answer_count > 0 &&
        strcmp(treasure->answers[0].code.text, trial->action->code.text) != 0;
    counts[MODEL_PATH_LATE_FIND] += trial->late;
    counts[MODEL_PATH_OPEN_ENDED] += treasure->has_window && treasure->window_to_ms == 0;
    bool holds_all = true;
    for (uint32_t i = 0; i < treasure->requires_count; i++)
        holds_all &= model_holds(trial->record, hunt->treasures[treasure->requires[i]].number);
    counts[MODEL_PATH_ANY_REQUIRED] += !holds_all;
}
