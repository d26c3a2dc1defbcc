/* The timer's rules: a player's start and finish, the time between them, and their repair. */
#include "tests/sim/model/model_timer.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "cluster/hunt/engine.h"
#include "tests/sim/model/model_trial.h"

#define PAUSES_KEPT 16
#define YEAR_S      (365 * 24 * 3600)

/* --- Pauses and elapsed time ------------------------------------------------------------------ */

void model_remember_pause(struct definition *definition, int64_t from_ms, int64_t to_ms)
{
    struct past_pauses *pauses = &definition->pauses;
    for (uint32_t i = 0; i < pauses->count; i++)
        from_ms = pauses->list[i].to_ms > from_ms ? pauses->list[i].to_ms : from_ms;
    if (!model_has_timer(definition) || to_ms <= from_ms)
        return;
    for (uint32_t i = 1; pauses->count == PAUSES_KEPT && i < PAUSES_KEPT; i++)
        pauses->list[i - 1] = pauses->list[i];
    if (pauses->count < PAUSES_KEPT)
        pauses->count++;
    pauses->list[pauses->count - 1] = (struct past_pause){from_ms, to_ms};
}

bool model_same_pauses(const struct past_pauses *a, const struct past_pauses *b)
{
    return a->count == b->count && memcmp(a->list, b->list, a->count * sizeof a->list[0]) == 0;
}

/* The pauses of a hunt in one range. */
struct stoppages {
    const struct definition *hunt;
    int64_t since_ms; /* of the pause in force; INT64_MAX: none */
};

/* Returns a clock that stands still in every pause. */
static int64_t play_clock_ms(struct stoppages stops, int64_t ms)
{
    int64_t clock_ms = 0, running_from_ms = 0;
    for (uint32_t i = 0; i < stops.hunt->pauses.count; i++) {
        const struct past_pause *pause = &stops.hunt->pauses.list[i];
        if (ms <= pause->from_ms)
            return clock_ms + ms - running_from_ms;
        clock_ms += pause->from_ms - running_from_ms;
        if (ms <= pause->to_ms)
            return clock_ms;
        running_from_ms = pause->to_ms;
    }
    const int64_t until_ms = ms < stops.since_ms ? ms : stops.since_ms;
    return clock_ms + (until_ms > running_from_ms ? until_ms - running_from_ms : 0);
}

static int64_t played_ms(struct stoppages stops, int64_t from_ms, int64_t to_ms)
{
    return play_clock_ms(stops, to_ms) - play_clock_ms(stops, from_ms);
}

static uint32_t seconds_between(struct stoppages stops, int64_t from_ms, int64_t to_ms)
{
    const int64_t seconds = played_ms(stops, from_ms, to_ms) / 1000;
    return seconds < 1 ? 1 : seconds > YEAR_S ? YEAR_S : (uint32_t)seconds;
}

/* No claim is judged during a pause. */
static struct stoppages ended_pauses(const struct definition *hunt)
{
    return (struct stoppages){hunt, INT64_MAX};
}

/* --- A player's times ------------------------------------------------------------------------- */

bool model_has_timer(const struct definition *hunt)
{
    return hunt->timer.finish.text[0] != '\0';
}

bool model_is_start(const struct definition *hunt, const struct treasure *treasure)
{
    return strcmp(hunt->timer.start.text, treasure->id.text) == 0;
}

bool model_is_finish(const struct definition *hunt, const struct treasure *treasure)
{
    return strcmp(hunt->timer.finish.text, treasure->id.text) == 0;
}

/* What the first `count` of a player's actions say about the times of their timed claims. */
struct extremes {
    int64_t earliest_ms, latest_ms; /* 0: there is none */
    uint32_t lag_ms;
};

static struct extremes extremes_of(const struct record *record, uint32_t count)
{
    struct extremes all = {0};
    for (uint32_t i = 0; i < count; i++) {
        const struct judged *claim = &record->judged[i];
        if (claim->made_us == 0)
            continue;
        const int64_t made_ms = (int64_t)(claim->made_us / 1000);
        const uint32_t lag_ms = (uint32_t)(((claim->position.hlc >> 12) - claim->made_us) / 1000);
        if (all.earliest_ms == 0 || made_ms < all.earliest_ms)
            all.earliest_ms = made_ms;
        all.latest_ms = made_ms > all.latest_ms ? made_ms : all.latest_ms;
        all.lag_ms = lag_ms > all.lag_ms ? lag_ms : all.lag_ms;
    }
    return all;
}

static int64_t earliest_ms(const struct record *record)
{
    return extremes_of(record, record->judged_count).earliest_ms;
}

/* Returns the stamp of the first claim or repair that has touched the timer, or UINT64_MAX. */
static uint64_t timed_from(const struct record *record)
{
    uint64_t hlc = UINT64_MAX;
    for (uint32_t i = record->notice_count; i-- > 0;) {
        if (record->notices[i].correction.kind == CORRECTION_TIME)
            hlc = record->notices[i].hlc;
    }
    for (uint32_t i = 0; i < record->judged_count; i++) {
        if (record->judged[i].made_us != 0 && record->judged[i].position.hlc < hlc)
            hlc = record->judged[i].position.hlc;
    }
    return hlc;
}

static bool played_before_timer(const struct record *record)
{
    const uint64_t from = timed_from(record);
    for (uint32_t i = 0; i < record->judged_count; i++) {
        const struct judged *claim = &record->judged[i];
        if (outcome_accepted(claim->outcome) && !claim->grant && claim->position.hlc < from)
            return true;
    }
    return false;
}

/* Returns 0 if the player has no start. */
static int64_t start_of(const struct record *record)
{
    for (uint32_t i = record->notice_count; i-- > 0;) {
        if (record->notices[i].correction.start_ms != 0)
            return record->notices[i].correction.start_ms;
    }
    if (played_before_timer(record))
        return 0;
    for (uint32_t i = record->judged_count; i-- > 0;) {
        const struct judged *claim = &record->judged[i];
        if (claim->role == ROLE_START)
            return (int64_t)(claim->made_us / 1000);
        if (claim->role == ROLE_MAY_START)
            return extremes_of(record, i + 1).earliest_ms;
    }
    return 0;
}

struct judged *model_finish_of(const struct record *record)
{
    for (uint32_t i = 0; i < record->judged_count; i++) {
        if (record->judged[i].role == ROLE_FINISH && !record->judged[i].voided)
            return &record->judged[i];
    }
    return NULL;
}

uint32_t model_timer_rows(const struct record *record, bool keeps_times)
{
    return (record->timer_rows == 0 ? 1U : 0) + keeps_times;
}

static bool is_cut_off(struct stoppages stops, const struct record *record, int64_t ms)
{
    if (stops.hunt->timer.cutoff_ms == 0)
        return false;
    const int64_t from_ms = start_of(record) != 0 ? start_of(record) : earliest_ms(record);
    return from_ms != 0 &&
           UINT64_C(1000) * seconds_between(stops, from_ms, ms) > stops.hunt->timer.cutoff_ms;
}

static bool start_is_open(const struct record *record, int64_t made_ms)
{
    return start_of(record) == 0 && model_finish_of(record) == NULL &&
           !played_before_timer(record) &&
           (earliest_ms(record) == 0 || made_ms <= earliest_ms(record));
}

/* Completes the times of a finish that is worth `value` before its penalty. Returns its points. */
static uint32_t score_finish(struct stoppages stops, struct model_times *times, uint32_t value)
{
    if (times->start_ms == 0)
        return 0;
    const struct hunt_timer *timer = &stops.hunt->timer;
    times->seconds = seconds_between(stops, times->start_ms, times->finish_ms);
    times->paused_ms =
        times->finish_ms - times->start_ms - played_ms(stops, times->start_ms, times->finish_ms);
    uint32_t points = value;
    for (uint64_t free_ms = timer->limit_ms;
         timer->limit_ms != 0 && points > 0 && free_ms < UINT64_C(1000) * times->seconds;
         free_ms += 60000)
        points -= points < timer->penalty ? points : timer->penalty;
    times->penalty = value - points;
    return points;
}

/* --- Judging ---------------------------------------------------------------------------------- */

static int64_t made_ms(const struct trial *trial)
{
    return (int64_t)(model_made_us(trial, 0) / 1000);
}

enum outcome model_judge_timer(struct trial *trial)
{
    const struct definition *hunt = &trial->version->definition;
    if (!model_has_timer(hunt) || trial->action->kind != ACTION_CLAIM)
        return OUTCOME_NONE;
    const struct judged *finish = model_finish_of(trial->record);
    if (finish != NULL && made_ms(trial) >= finish->times.finish_ms)
        trial->timed_out = WHY_FINISHED;
    else if (is_cut_off(ended_pauses(hunt), trial->record, made_ms(trial)))
        trial->timed_out = WHY_CUTOFF;
    return trial->timed_out != WHY_NONE ? OUTCOME_ENDED : OUTCOME_NONE;
}

static bool holds_more_than_start(const struct trial *trial)
{
    const char *start = trial->version->definition.timer.start.text;
    for (uint32_t i = 0; i < trial->record->judged_count; i++) {
        const struct judged *claim = &trial->record->judged[i];
        if (outcome_accepted(claim->outcome) && claim->outcome != OUTCOME_LOST && !claim->voided &&
            strcmp(model_treasure_name(trial->model, trial->action->hunt, claim->treasure),
                   start) != 0)
            return true;
    }
    return false;
}

bool model_timer_closes(const struct trial *trial, const struct treasure *treasure)
{
    const struct definition *hunt = &trial->version->definition;
    if (model_is_start(hunt, treasure))
        return !start_is_open(trial->record, made_ms(trial));
    if (!model_is_finish(hunt, treasure))
        return false;
    const int64_t start_ms = start_of(trial->record);
    const bool ran_a_minute =
        start_ms != 0 && played_ms(ended_pauses(hunt), start_ms, made_ms(trial)) >= 60000;
    return model_finish_of(trial->record) != NULL ||
           !(ran_a_minute || holds_more_than_start(trial));
}

bool model_awaits_start(const struct definition *hunt, const struct record *record, uint64_t t_us)
{
    for (uint32_t i = 0; i < hunt->treasure_count; i++) {
        const struct treasure *treasure = &hunt->treasures[i];
        if (model_is_start(hunt, treasure))
            return !model_holds(record, treasure->number) && !model_window_ended(treasure, t_us) &&
                   start_is_open(record, INT64_MAX);
    }
    return false;
}

static enum model_role role_of(const struct trial *trial)
{
    const struct definition *hunt = &trial->version->definition;
    if (model_is_finish(hunt, trial->treasure))
        return ROLE_FINISH;
    if (model_is_start(hunt, trial->treasure))
        return ROLE_START;
    const bool running = model_finish_of(trial->record) == NULL;
    return hunt->timer.start.text[0] == '\0' && running ? ROLE_MAY_START : ROLE_NONE;
}

bool model_time_claim(struct trial *trial)
{
    const struct definition *hunt = &trial->version->definition;
    const struct record *record = trial->record;
    if (!model_has_timer(hunt))
        return true;
    const enum model_role role = role_of(trial);
    const uint32_t rows = model_timer_rows(record, role == ROLE_FINISH);
    if (rows > 0 && !model_rows_fit(trial->model, trial->position->range, trial->action->hunt,
                                    rows + trial->reserves_row))
        return false;
    trial->role = role;
    trial->made_us = model_made_us(trial, 0);
    if (role != ROLE_FINISH)
        return true;
    struct model_times *times = &trial->times;
    *times = (struct model_times){.start_ms = start_of(record),
                                  .finish_ms = made_ms(trial),
                                  .costs = trial->treasure->points - trial->points};
    const int64_t bounds_ms[] = {times->start_ms,
                                 extremes_of(record, record->judged_count).latest_ms};
    for (size_t i = 0; i < sizeof bounds_ms / sizeof bounds_ms[0]; i++)
        times->finish_ms = bounds_ms[i] > times->finish_ms ? bounds_ms[i] : times->finish_ms;
    trial->points = score_finish(ended_pauses(hunt), times, trial->points);
    return true;
}

void model_count_timer_paths(uint64_t *counts, const struct trial *trial)
{
    const struct definition *hunt = &trial->version->definition;
    const struct model_times *times = &trial->times;
    counts[MODEL_PATH_AFTER_FINISH] += trial->timed_out == WHY_FINISHED;
    counts[MODEL_PATH_CUT_OFF] += trial->timed_out == WHY_CUTOFF;
    if (trial->outcome == OUTCOME_CLOSED && !trial->treasure->has_window) {
        counts[MODEL_PATH_START_CLOSED] += model_is_start(hunt, trial->treasure);
        counts[MODEL_PATH_FINISH_CLOSED] += model_is_finish(hunt, trial->treasure);
    }
    if (trial->made_us == 0)
        return;
    counts[MODEL_PATH_BEFORE_FINISH] += model_finish_of(trial->record) != NULL;
    counts[MODEL_PATH_START_ARRIVES_LATE] +=
        trial->role == ROLE_START && earliest_ms(trial->record) != 0;
    if (trial->role != ROLE_FINISH)
        return;
    counts[MODEL_PATH_FORGOTTEN_START] += times->start_ms == 0;
    if (times->start_ms == 0)
        return;
    counts[MODEL_PATH_FINISH]++;
    counts[MODEL_PATH_FINISH_OFFLINE] += trial->t_us / 1000 >= (uint64_t)times->finish_ms + 1000;
    counts[MODEL_PATH_FINISH_MOVED_UP] += times->finish_ms > made_ms(trial);
    counts[MODEL_PATH_FINISH_WORTH_0] += trial->points == 0;
    counts[MODEL_PATH_FINISH_ALONE] += !holds_more_than_start(trial);
    counts[MODEL_PATH_PENALTY] += times->penalty > 0;
    counts[MODEL_PATH_PAUSE_SUBTRACTED] += times->paused_ms > 0;
}

/* --- Repairs ---------------------------------------------------------------------------------- */

/* The organiser may be counting a wrong answer as right, so it and later ones cost nothing. */
static uint32_t costs_until(const struct record *record, const struct treasure *finish, int64_t ms)
{
    uint32_t costs = 0;
    for (uint32_t i = 0; i < record->tried_count; i++) {
        const struct tried *row = &record->tried[i];
        if (row->treasure == finish->number &&
            (row->is_tip || (int64_t)(row->hlc >> 12) / 1000 < ms))
            costs += row->cost;
    }
    return costs < finish->points ? costs : finish->points;
}

struct model_repair model_plan_repair(const struct model *model, const struct record *record,
                                      const struct version *version,
                                      const struct correction *repair, uint64_t hlc)
{
    const struct definition *hunt = &version->definition;
    const struct judged *old = model_finish_of(record);
    struct model_repair plan = {.times.start_ms = start_of(record), .finish = hunt->treasures};
    struct model_times *times = &plan.times;
    if (old != NULL)
        *times = (struct model_times){.start_ms = times->start_ms,
                                      .finish_ms = old->times.finish_ms,
                                      .costs = old->times.costs};
    while (!model_is_finish(hunt, plan.finish))
        plan.finish++;
    if (repair->start_ms != 0 && repair->start_ms != times->start_ms) {
        times->start_ms = repair->start_ms;
        plan.changes = true;
    }
    if (repair->finish_ms != 0 && repair->finish_ms != times->finish_ms) {
        times->finish_ms = repair->finish_ms;
        times->costs = costs_until(record, plan.finish, times->finish_ms);
        plan.changes = true;
    }
    const int64_t now_ms = (int64_t)((hlc >> 12) / 1000);
    plan.valid = repair->start_ms <= now_ms && repair->finish_ms <= now_ms &&
                 (times->finish_ms == 0 || times->start_ms <= times->finish_ms);
    if (!plan.valid || times->finish_ms == 0)
        return plan;
    const struct stoppages stops = {hunt,
                                    model_paused_since_ms(model, record->range, record->hunt,
                                                          model_epoch_of(hlc, model->epoch_ms))};
    plan.points =
        score_finish(stops, times, model_value(model, version, plan.finish, 0, times->costs));
    plan.changes |= old == NULL || old->treasure != plan.finish->number ||
                    old->points != plan.points || old->times.seconds != times->seconds;
    return plan;
}

/* --- Reads ------------------------------------------------------------------------------------ */

static struct stoppages stoppages_at(const struct model *model, const struct model_reading *reading,
                                     const struct definition *hunt)
{
    return (struct stoppages){
        hunt, model_paused_since_ms(model, reading->range, reading->hunt, reading->epoch)};
}

bool model_play_is_over(const struct model *model, const struct model_reading *reading,
                        const struct viewer *viewer)
{
    return model_has_timer(viewer->hunt) &&
           (model_finish_of(viewer->record) != NULL ||
            is_cut_off(stoppages_at(model, reading, viewer->hunt), viewer->record,
                       (int64_t)(reading->t_us / 1000)));
}

static struct engine_timer expected_timer(const struct model *model,
                                          const struct model_reading *reading)
{
    const struct record *record = model_record_find(model, reading->hunt, &reading->player);
    const struct version *version =
        model_version_active(model, reading->range, reading->hunt, reading->epoch);
    if (record == NULL || version == NULL || timed_from(record) == UINT64_MAX)
        return (struct engine_timer){0};
    const struct viewer viewer = {&version->definition, &reading->player, record};
    const struct judged *finish = model_finish_of(record);
    struct model_times times = {.start_ms = start_of(record)};
    if (finish != NULL)
        times = finish->times;
    else if (times.start_ms != 0)
        times.paused_ms = MOMENT_MS_MAX - times.start_ms -
                          played_ms(ended_pauses(viewer.hunt), times.start_ms, MOMENT_MS_MAX);
    return (struct engine_timer){
        .times = {times.start_ms, times.finish_ms, times.paused_ms, times.seconds, times.penalty},
        .lag_ms = extremes_of(record, record->judged_count).lag_ms,
        .known = true,
        .cut_off = finish == NULL && model_play_is_over(model, reading, &viewer),
    };
}

static void describe(const struct engine_timer *timer, char *text, size_t size)
{
    const struct timer_result *times = &timer->times;
    (void)snprintf(
        text, size, "%" PRId64 " to %" PRId64 " (paused %" PRId64 ", %u s, penalty %u, lag %u%s%s)",
        times->start_ms, times->finish_ms, times->paused_ms, times->elapsed_s, times->penalty,
        timer->lag_ms, timer->cut_off ? ", cut off" : "", timer->known ? "" : ", unknown");
}

bool model_compare_timer(const struct model *model, const struct model_reading *reading,
                         const struct engine_timer *actual, char *why, size_t size)
{
    const struct engine_timer expected = expected_timer(model, reading);
    char right[160], shown[160];
    describe(&expected, right, sizeof right);
    describe(actual, shown, sizeof shown);
    (void)snprintf(why, size, "timer: %s; expected %s", shown, right);
    return strcmp(right, shown) == 0;
}

bool model_agrees_on_seconds(const struct model *model, uint16_t hunt,
                             const struct player_id *player, uint64_t hlc, uint32_t seconds)
{
    const struct record *record = model_record_find(model, hunt, player);
    for (uint32_t i = 0; record != NULL && i < record->judged_count; i++) {
        if (record->judged[i].position.hlc == hlc)
            return record->judged[i].times.seconds == seconds;
    }
    return true;
}
