/* Rule 7 for claims that name their treasure: answers, tips, skips and photos, and the attempts
 * that they leave behind. */
#include "tests/sim/model/model_questions.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "cluster/base/hlc.h"
#include "cluster/hunt/engine_scan.h"
#include "tests/sim/model/model_trial.h"

bool model_needs_name(const struct treasure *treasure)
{
    return treasure->match != MATCH_TEXT || treasure->choice_count != 0 || treasure->tries != 0 ||
           treasure->wrong_cost != 0;
}

struct spent model_spent(const struct record *record, uint16_t treasure)
{
    struct spent spent = {0};
    for (uint32_t i = 0; i < record->tried_count; i++) {
        const struct tried *row = &record->tried[i];
        if (row->treasure != treasure || row->is_late || row->is_photo)
            continue;
        ++*(row->is_tip ? &spent.tips : &spent.wrong);
        *(row->is_tip ? &spent.on_tips : &spent.on_wrong) += row->cost;
    }
    return spent;
}

/* Returns 0 if they are unlimited. */
static uint32_t tries_of(const struct treasure *treasure)
{
    if (treasure->choice_count > 0 && treasure->tries == 0 && treasure->wrong_cost == 0)
        return 1;
    return treasure->tries;
}

/* --- Capacity --------------------------------------------------------------------------------- */

/* The rows of a range, and the rows and players of one hunt in it. */
struct occupancy {
    uint64_t used, held, players;
};

static struct occupancy occupancy_of(const struct model *model, uint32_t range, uint16_t hunt)
{
    struct occupancy all = {0};
    for (uint32_t i = 0; i < model->record_count; i++) {
        const struct record *record = &model->records[i];
        if (record->range != range)
            continue;
        const uint64_t rows = record->tried_count + record->timer_rows + record->sold_out_rows;
        all.used += rows;
        all.held += record->hunt == hunt ? rows : 0;
        all.players += record->hunt == hunt;
    }
    return all;
}

/* Returns true if the hunt gets another row. `part` is 2 for one that is only kept for the list. */
static bool admits_row(const struct model *model, uint32_t range, struct occupancy now,
                       uint64_t part)
{
    const bool limited = model->logs[range].level >= 13;
    if (limited && now.held >= (4096 + 128 * now.players) / part)
        return false;
    if (model->players_max == 0)
        return true;
    const uint64_t table = 8 * model_range_capacity(model, range) + 4096;
    if (limited && part == 2)
        return now.used + now.held < table;
    return now.used < table / part && now.held < 8 * (table / part - now.used);
}

static bool has_space(const struct trial *trial, uint64_t part)
{
    struct occupancy now = occupancy_of(trial->model, trial->position->range, trial->action->hunt);
    /* An optional row is stored after its player, and the others are reserved before. */
    now.players += part == 2 && !trial->known;
    return admits_row(trial->model, trial->position->range, now, part);
}

bool model_optional_row_fits(const struct trial *trial)
{
    return has_space(trial, 2);
}

bool model_rows_fit(const struct model *model, uint32_t range, uint16_t hunt, uint32_t rows)
{
    struct occupancy now = occupancy_of(model, range, hunt);
    for (; rows > 0 && admits_row(model, range, now, 1); rows--) {
        now.used++;
        now.held++;
    }
    return rows == 0;
}

static void add_row(struct trial *trial, const struct treasure *treasure, uint32_t cost)
{
    trial->adds_row = true;
    trial->row = (struct tried){.treasure = treasure->number,
                                .is_tip = trial->action->request == REQUEST_TIP,
                                .is_photo = trial->action->request == REQUEST_PHOTO,
                                .photo = trial->model->photo_count,
                                .cost = cost,
                                .hlc = trial->position->hlc};
    if (trial->action->request == REQUEST_ANSWER)
        trial->row.answer = trial->action->answer;
}

/* --- Judging ---------------------------------------------------------------------------------- */

static enum outcome decide(struct trial *trial, enum outcome outcome, enum model_path path)
{
    trial->named_path = path;
    return outcome;
}

static bool is_early(const struct trial *trial, const struct treasure *treasure, uint32_t tip)
{
    const uint32_t delay_ms = treasure->tips[tip - 1].delay_ms;
    return delay_ms > 0 &&
           (int64_t)trial->t_us < model_us_of_ms(treasure->window_from_ms + delay_ms);
}

static enum outcome judge_tip(struct trial *trial, const struct treasure *treasure)
{
    const uint32_t tips_used = model_spent(trial->record, treasure->number).tips;
    const uint32_t tip = trial->action->tip;
    if (tip > treasure->tip_count || tip > tips_used + 1)
        return decide(trial, OUTCOME_NOTHING, MODEL_PATH_TIP_OUT_OF_ORDER);
    trial->treasure = treasure;
    if (tip <= tips_used)
        return decide(trial, OUTCOME_ALREADY, MODEL_PATH_TIP_AGAIN);
    if (is_early(trial, treasure, tip))
        return decide(trial, OUTCOME_CLOSED, MODEL_PATH_TIP_EARLY);
    if (model_awaits_start(&trial->version->definition, trial->record, trial->t_us))
        return decide(trial, OUTCOME_CLOSED, MODEL_PATH_TIP_BEFORE_START);
    if (!has_space(trial, 1)) {
        trial->treasure = NULL;
        return OUTCOME_FULL;
    }
    add_row(trial, treasure, treasure->tips[tip - 1].cost);
    return decide(trial, OUTCOME_REVEALED,
                  treasure->tips[tip - 1].delay_ms > 0 ? MODEL_PATH_TIP_DELAYED : MODEL_PATH_TIP);
}

static enum outcome give_up(struct trial *trial, const struct treasure *treasure, enum how how,
                            enum model_path path)
{
    trial->treasure = treasure;
    trial->how = how;
    return decide(trial, OUTCOME_FOUND, path);
}

/* A cut text may stand for many answers, but for only one choice. */
static bool is_repeated(const struct trial *trial, const struct treasure *treasure, bool by_form)
{
    const struct answer_text *answer = &trial->action->answer;
    if (answer->cut && treasure->choice_count == 0)
        return false;
    for (uint32_t i = 0; i < trial->record->tried_count; i++) {
        const struct tried *row = &trial->record->tried[i];
        if (row->treasure == treasure->number && !row->is_tip && !row->is_late && !row->is_photo &&
            row->answer.cut == answer->cut &&
            (by_form ? strcmp(model_form(&row->answer), model_form(answer))
                     : strcmp(row->answer.text, answer->text)) == 0)
            return true;
    }
    return false;
}

/* Returns true if a new wrong answer would use a try or cost points, and so needs a row. */
static bool would_count(const struct trial *trial, const struct treasure *treasure)
{
    const uint32_t wrong = model_spent(trial->record, treasure->number).wrong;
    if (tries_of(treasure) > 0)
        return wrong < tries_of(treasure);
    return treasure->wrong_cost > 0 && wrong < 8;
}

static enum outcome judge_wrong(struct trial *trial, const struct treasure *treasure)
{
    const uint32_t wrong = model_spent(trial->record, treasure->number).wrong;
    const bool counts = would_count(trial, treasure);
    if (is_repeated(trial, treasure, false))
        return decide(trial, OUTCOME_NOTHING, MODEL_PATH_REPEATED);
    if (trial->version->definition.matcher >= MATCHER_SECOND && treasure->choice_count == 0 &&
        is_repeated(trial, treasure, true))
        return decide(trial, OUTCOME_NOTHING, MODEL_PATH_SAME_FORM);
    if (counts)
        add_row(trial, treasure, treasure->wrong_cost);
    if (tries_of(treasure) > 0 && wrong + 1 >= tries_of(treasure))
        return give_up(trial, treasure, HOW_FAILED,
                       counts ? MODEL_PATH_FAILED : MODEL_PATH_FAILED_SPARE_TRY);
    if (counts) {
        trial->treasure = treasure;
        return decide(trial, OUTCOME_NOTHING, MODEL_PATH_COUNTED);
    }
    if (!trial->version->definition.keep_answers || wrong == 8 || !has_space(trial, 2))
        return OUTCOME_NOTHING;
    add_row(trial, treasure, 0);
    return decide(trial, OUTCOME_NOTHING, MODEL_PATH_KEPT);
}

static enum outcome judge_answer(struct trial *trial, const struct treasure *treasure)
{
    trial->reserves_row = would_count(trial, treasure);
    if (trial->reserves_row && !has_space(trial, 1))
        return OUTCOME_FULL;
    const enum model_verdict verdict =
        model_verdict(trial->version->definition.matcher, treasure, trial->action);
    if (verdict == MODEL_NO_NUMBER)
        return decide(trial, OUTCOME_NOTHING, MODEL_PATH_NO_NUMBER);
    if (verdict == MODEL_NO_CHOICE)
        return decide(trial, OUTCOME_NOTHING, MODEL_PATH_NO_CHOICE);
    if (verdict == MODEL_WRONG)
        return judge_wrong(trial, treasure);
    trial->treasure = treasure;
    return decide(trial, OUTCOME_NONE,
                  treasure->choice_count > 0      ? MODEL_PATH_CHOSEN
                  : treasure->match != MATCH_TEXT ? MODEL_PATH_MATCHED
                                                  : MODEL_PATH_NONE);
}

void model_keep_late(struct trial *trial, const struct treasure *treasure)
{
    for (uint32_t i = 0; i < trial->record->tried_count; i++) {
        if (trial->record->tried[i].is_late && trial->record->tried[i].treasure == treasure->number)
            return;
    }
    if (!has_space(trial, 2))
        return;
    add_row(trial, treasure, 0);
    trial->row.is_late = true;
    trial->named_path = MODEL_PATH_KEPT_LATE;
}

static enum outcome judge_photo(struct trial *trial, const struct treasure *treasure)
{
    const struct photo_tries tries = model_photo_tries(trial->model, trial->record, treasure);
    trial->reserves_row = tries.left > 0;
    if (trial->reserves_row && !has_space(trial, 1))
        return OUTCOME_FULL;
    trial->treasure = treasure;
    if (tries.left == 0)
        return decide(trial, OUTCOME_CLOSED, MODEL_PATH_PHOTO_NO_TRIES);
    add_row(trial, treasure, 0);
    return decide(trial, OUTCOME_NONE,
                  tries.rejected        ? MODEL_PATH_PHOTO_RETAKEN
                  : treasure->placeless ? MODEL_PATH_PHOTO
                                        : MODEL_PATH_PHOTO_AT_PLACE);
}

bool model_offers(const struct trial *trial, const struct treasure *treasure)
{
    const struct action *action = trial->action;
    if (action->request == REQUEST_PHOTO)
        return treasure->photo;
    if (action->request == REQUEST_ANSWER)
        return treasure->answer_count > 0;
    if (action->request == REQUEST_TIP)
        return treasure->tip_count > 0;
    return treasure->skip || model_photo_tries(trial->model, trial->record, treasure).rejected;
}

enum outcome model_judge_named(struct trial *trial, const struct treasure *treasure)
{
    if (trial->action->request == REQUEST_ANSWER)
        return judge_answer(trial, treasure);
    if (trial->action->request == REQUEST_TIP)
        return judge_tip(trial, treasure);
    if (trial->action->request == REQUEST_PHOTO)
        return judge_photo(trial, treasure);
    return give_up(trial, treasure, HOW_SKIPPED,
                   treasure->skip ? MODEL_PATH_SKIPPED : MODEL_PATH_PHOTO_SKIPPED);
}

/* --- Comparing with an engine ----------------------------------------------------------------- */

static bool same_hows(const struct record *record, const struct player_page *page)
{
    for (uint32_t i = 0; i < record->judged_count; i++) {
        const struct judged *judged = &record->judged[i];
        if (judged->outcome == OUTCOME_FOUND && !judged->voided &&
            page->how[judged->treasure] != judged->how)
            return false;
    }
    return true;
}

static bool same_steps_and_tips(const struct model *model, const struct model_reading *reading,
                                const struct record *record, const struct player_page *page)
{
    const struct version *version =
        model_version_active(model, reading->range, reading->hunt, reading->epoch);
    if (version == NULL)
        return true;
    const struct viewer viewer = {&version->definition, &reading->player, record};
    for (uint16_t i = 0; i < page->open_count; i++) {
        if (page->treasures[page->open[i]].step !=
            model_route_step(&viewer, &viewer.hunt->treasures[page->open[i]]))
            return false;
    }
    for (uint16_t i = 0; i < viewer.hunt->treasure_count; i++) {
        const struct treasure *treasure = &viewer.hunt->treasures[i];
        const bool shown = treasure->tip_count > 0 && model_holds(record, treasure->number);
        if (page->treasures[i].tips != (shown ? model_spent(record, treasure->number).tips : 0))
            return false;
    }
    return true;
}

static struct engine_offer expected_offer(const struct model *model,
                                          const struct model_reading *reading,
                                          const struct record *record, uint16_t index)
{
    const struct version *version =
        model_version_active(model, reading->range, reading->hunt, reading->epoch);
    const struct treasure *treasure = &version->definition.treasures[index];
    const struct spent spent = model_spent(record, treasure->number);
    const uint32_t tries = tries_of(treasure);
    const struct photo_tries photos = model_photo_tries(model, record, treasure);
    const uint32_t costs = spent.on_tips + spent.on_wrong;
    const uint32_t points = model_value(model, version, treasure, reading->t_us, costs);
    const uint64_t next_us =
        1000 * (uint64_t)model_next_decay_ms(model, version, treasure, reading->t_us);
    const uint32_t later = next_us == 0 || model_window_ended(treasure, next_us)
                               ? points
                               : model_value(model, version, treasure, next_us, costs);
    return (struct engine_offer){
        .points = points,
        .drop_ms = later < points ? (int64_t)(next_us / 1000) : 0,
        .drop_points = points - later,
        .tips = spent.tips,
        .tries_left = treasure->photo ? photos.left
                      : tries == 0    ? 0
                                      : (spent.wrong < tries ? tries - spent.wrong : 1),
        .rejected = photos.rejected,
    };
}

static bool same_answers(const struct record *record, const struct engine *engine, bool late)
{
    static struct engine_scan_entry entries[8 * TREASURE_NUMBERS_MAX];
    struct engine_scan scan = {.before = UINT64_MAX,
                               .looks = UINT32_MAX,
                               .capacity = sizeof entries / sizeof entries[0],
                               .entries = entries};
    engine_scan_wrong_answers(engine, record->hunt, late, &record->player, &scan);
    const bool hidden = record->erased_in > 0 || model_score_current(record)->banned;
    uint32_t count = 0;
    for (uint32_t i = 0; i < record->tried_count && !hidden; i++) {
        const struct tried *row = &record->tried[i];
        struct engine_wrong_answer shown;
        if (row->is_tip || row->is_photo || row->is_late != late)
            continue;
        if (count == scan.count)
            return false;
        engine_read_wrong_answer(engine, entries[count++].at, &shown);
        if (shown.treasure != row->treasure || shown.answer.cut != row->answer.cut ||
            strcmp(shown.answer.text, row->answer.text) != 0)
            return false;
    }
    return count == scan.count;
}

bool model_compare_attempts(const struct model *model, const struct model_reading *reading,
                            const struct engine *engine, const struct player_page *page, char *why,
                            size_t size)
{
    const struct record *record = model_record_find(model, reading->hunt, &reading->player);
    if (record == NULL)
        return true;
    for (uint16_t i = 0; i < page->open_count; i++) {
        const struct engine_offer right = expected_offer(model, reading, record, page->open[i]);
        const struct engine_offer shown = engine_offer(engine, reading->hunt, &reading->player,
                                                       page->open[i], hlc_from_us(reading->t_us));
        if (shown.points == right.points && shown.tips == right.tips &&
            shown.tries_left == right.tries_left && shown.rejected == right.rejected &&
            shown.drop_ms == right.drop_ms && shown.drop_points == right.drop_points)
            continue;
        (void)snprintf(why, size,
                       "treasure %u has %u points, %u tips taken, %u tries, rejected=%d and drops "
                       "%u at %" PRId64 "; expected %u, %u, %u, %d and %u at %" PRId64,
                       page->open[i], shown.points, shown.tips, shown.tries_left, shown.rejected,
                       shown.drop_points, shown.drop_ms, right.points, right.tips, right.tries_left,
                       right.rejected, right.drop_points, right.drop_ms);
        return false;
    }
    const char *fault =
        !same_hows(record, page)                             ? "a find has another `how`"
        : !same_steps_and_tips(model, reading, record, page) ? "a step or the tips of a find differ"
        : !model_same_earned(record, engine)                 ? "the points of the finds differ"
        : !model_same_notices(record, engine)                ? "the decisions differ"
        : !model_same_audit(record, engine)                  ? "the audit trail differs"
        : !same_answers(record, engine, false)               ? "the wrong answers differ"
        : !same_answers(record, engine, true)                ? "the late answers differ"
        : !model_same_photos(model, reading->hunt, &reading->player, engine) ? "the photos differ"
        : !model_same_photo_usage(model, reading->range, reading->hunt, engine)
            ? "the usage of photos differs"
            : "";
    (void)snprintf(why, size, "%s", fault);
    return fault[0] == '\0';
}
