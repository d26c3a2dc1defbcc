/* The judging rules: one function for each numbered rule of docs/hunts.md, in the same order. */
#include <math.h>
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/base/hlc.h"
#include "tests/sim/model/model_trial.h"

static bool choose(struct chooser *chooser, bool computed, bool close)
{
    if (!close || chooser->used == BORDERLINE_MAX)
        return computed;
    return computed != ((chooser->bits >> chooser->used++ & 1) != 0);
}

/* 1. Version and window. */

static bool same_content(const struct action *a, const struct action *b)
{
    if (a->kind != b->kind || a->time_ms != b->time_ms)
        return false;
    if (a->request > REQUEST_ANSWER || b->request > REQUEST_ANSWER)
        return a->request == b->request && a->treasure == b->treasure && a->tip == b->tip &&
               (a->request != REQUEST_PHOTO || model_same_photo_claim(a, b));
    if (a->kind == ACTION_CLAIM)
        return a->x == b->x && a->y == b->y && a->placeless == b->placeless &&
               strcmp(a->code.text, b->code.text) == 0;
    return memcmp(a->to.bytes, b->to.bytes, sizeof a->to.bytes) == 0 &&
           strcmp(a->emoji.text, b->emoji.text) == 0;
}

uint64_t model_range_capacity(const struct model *model, uint32_t range)
{
    const double all = model->players_max, equal = ceil(all / model->ranges);
    const double plain = equal + floor(equal / 16);
    const double mean = ceil(all * ceil(65536.0 / model->ranges) / 65536);
    const double safe = fmin(mean + 8 * ceil(sqrt(mean)) + 20, all);
    return (uint64_t)(model->logs[range].level >= 9 ? fmax(plain, safe) : plain);
}

static bool no_capacity(const struct trial *trial)
{
    const struct model *model = trial->model;
    if (trial->known || model->players_max == 0)
        return false;
    uint64_t held = 0;
    for (uint32_t i = 0; i < model->record_count; i++)
        held += model->records[i].range == trial->position->range;
    return held >= model_range_capacity(model, trial->position->range);
}

static enum outcome line_window(struct trial *trial)
{
    if (trial->version == NULL)
        return OUTCOME_NOT_OPEN;
    const uint32_t seq = trial->action->seq;
    const struct judged *stored = model_kept(trial->record, seq);
    if (stored != NULL) {
        if (stored->grant || !same_content(&stored->action, trial->action))
            return OUTCOME_CONFLICT;
        trial->stored = stored;
        return stored->outcome;
    }
    trial->wraps = model_seq_wraps(trial->model, trial->record, seq);
    if (!trial->wraps && !model_window_holds(trial->record, seq))
        return OUTCOME_STALE;
    /* Between rules 1 and 2: a banned player's action is rejected and not stored. */
    trial->banned = trial->known && model_score_current(trial->record)->banned;
    if (trial->banned)
        return OUTCOME_ENDED;
    return OUTCOME_NONE;
}

/* Between rules 1 and 2: paused hunts, the time of an upload, and then the player's timer. */

static enum outcome line_pause(struct trial *trial)
{
    const struct model_position *position = trial->position;
    trial->paused = model_paused(trial->model, position->range, trial->action->hunt, trial->epoch,
                                 hlc_us(position->hlc));
    if (trial->paused)
        return OUTCOME_NOT_OPEN;
    const enum outcome upload =
        trial->action->request == REQUEST_PHOTO ? model_judge_upload(trial) : OUTCOME_NONE;
    return upload != OUTCOME_NONE ? upload : model_judge_timer(trial);
}

/* 2. Opening times. */

static bool before(uint64_t t_us, int64_t time_ms)
{
    return (int64_t)t_us < model_us_of_ms(time_ms);
}

/* Returns true if the player joined for a token, and can have made no claim before that. */
static bool bound_to_join(const struct trial *trial)
{
    return trial->model->logs[trial->position->range].level >= 12 && trial->record->generation > 0;
}

enum timeliness { IN_TIME, LATE, TOO_LATE };

static bool made_in_time(const struct trial *trial, const struct definition *hunt)
{
    return trial->action->kind == ACTION_CLAIM && trial->action->time_ms < hunt->closes_at_ms &&
           (!bound_to_join(trial) || before(hlc_us(trial->record->joined), hunt->closes_at_ms));
}

static enum timeliness timeliness(const struct trial *trial, const struct definition *hunt)
{
    if (!hunt->has_closes_at || before(trial->t_us, hunt->closes_at_ms))
        return IN_TIME;
    return made_in_time(trial, hunt) && before(trial->t_us, hunt->closes_at_ms + hunt->late_ms)
               ? LATE
               : TOO_LATE;
}

static enum outcome line_opening(struct trial *trial)
{
    const struct definition *hunt = &trial->version->definition;
    const struct version *waiting = model_version_waiting(trial->model, trial->position->range,
                                                          trial->action->hunt, trial->epoch);
    const struct definition *newest = waiting != NULL ? &waiting->definition : hunt;
    const enum timeliness now = timeliness(trial, hunt), next = timeliness(trial, newest);
    trial->paused = next < now;
    trial->made_in_time = made_in_time(trial, newest);
    if (trial->paused)
        return OUTCOME_NOT_OPEN;
    if (next == TOO_LATE && now != TOO_LATE)
        return OUTCOME_ENDED;
    const bool running =
        !hunt->has_closes_at || before(trial->t_us, hunt->closes_at_ms + hunt->late_ms);
    if ((hunt->has_opens_at && before(trial->t_us, hunt->opens_at_ms)) || (hunt->lobby && running))
        return OUTCOME_NOT_OPEN;
    trial->late = next != IN_TIME && running;
    trial->stranger = !trial->known && trial->model->logs[trial->position->range].level >= 13 &&
                      !running && !before(trial->t_us, newest->closes_at_ms + newest->late_ms);
    return next == TOO_LATE ? OUTCOME_ENDED : OUTCOME_NONE;
}

uint64_t model_made_us(const struct trial *trial, uint64_t counted_us)
{
    const struct definition *hunt = &trial->version->definition;
    uint64_t made_us = trial->t_us;
    if (hunt->player_timing) {
        const int64_t age_us = (int64_t)trial->t_us - model_us_of_ms(trial->action->time_ms);
        const int64_t life_us = (int64_t)hunt->claim_ttl_ms * 1000;
        if (age_us > 0)
            made_us -= (uint64_t)(age_us < life_us ? age_us : life_us);
        if (bound_to_join(trial) && made_us < hlc_us(trial->record->joined))
            made_us = hlc_us(trial->record->joined);
    }
    return made_us > counted_us ? made_us : counted_us;
}

/* 3. Rate. */

struct model_wide model_bucket_claim_units(const struct trial *trial)
{
    return model_wide_multiply(model_wide_of(trial->version->definition.rate_per_ms),
                               model_wide_of(1000));
}

struct model_wide model_bucket_units(const struct trial *trial)
{
    const struct model_wide claims = model_wide_of(trial->version->definition.rate_claims);
    const struct model_wide most = model_wide_multiply(claims, model_bucket_claim_units(trial));
    if (!trial->record->bucket_used)
        return most;
    const uint64_t bucket_us = trial->record->bucket_us;
    const uint64_t passed_us = model_made_us(trial, bucket_us) - bucket_us;
    const struct model_wide refill = model_wide_multiply(claims, model_wide_of(passed_us));
    const struct model_wide units = model_wide_add(trial->record->bucket_units, refill);
    return model_wide_compare(units, most) > 0 ? most : units;
}

static enum outcome line_rate(struct trial *trial)
{
    if (trial->version->definition.rate_claims == 0)
        return OUTCOME_NONE;
    if (model_wide_compare(model_bucket_units(trial), model_bucket_claim_units(trial)) < 0)
        return OUTCOME_RATE_LIMITED;
    return OUTCOME_NONE;
}

/* 4. The client's clock. */

static enum outcome line_client_time(struct trial *trial)
{
    const struct definition *hunt = &trial->version->definition;
    const int64_t ahead_us = model_us_of_ms(trial->action->time_ms) - (int64_t)trial->t_us;
    const int64_t tolerance_us = (int64_t)hunt->clock_tolerance_ms * 1000;
    const int64_t ttl_us = (int64_t)hunt->claim_ttl_ms * 1000;
    if (tolerance_us != 0 && ahead_us > tolerance_us)
        return OUTCOME_CLOCK_SKEW;
    if (ttl_us != 0 && -ahead_us > ttl_us)
        return OUTCOME_EXPIRED;
    return OUTCOME_NONE;
}

/* 5. Reactions. */

static enum outcome line_reaction(struct trial *trial)
{
    const struct action *action = trial->action;
    const struct definition *hunt = &trial->version->definition;
    if (action->kind != ACTION_REACTION)
        return OUTCOME_NONE;
    if (memcmp(action->to.bytes, action->player.bytes, sizeof action->to.bytes) == 0)
        return OUTCOME_INVALID;
    for (uint32_t i = 0; i < hunt->emoji_count; i++)
        if (strcmp(hunt->emoji[i].text, action->emoji.text) == 0)
            return OUTCOME_REACTED;
    return OUTCOME_INVALID;
}

/* 6. Speed. A photo, or a claim without a position, has no speed, and leaves the last position
 * unchanged. */

static const struct judged *last_move(const struct record *record)
{
    for (uint32_t i = record->judged_count; i-- > 0;)
        if (record->judged[i].moves)
            return &record->judged[i];
    return NULL;
}

static enum outcome line_speed(struct trial *trial)
{
    const struct definition *hunt = &trial->version->definition;
    const struct judged *last = last_move(trial->record);
    if (hunt->max_speed == 0 || last == NULL || trial->action->placeless ||
        trial->action->request == REQUEST_PHOTO)
        return OUTCOME_NONE;
    const struct distance way = model_distance_between(hunt->plane, last->action.x, last->action.y,
                                                       trial->action->x, trial->action->y);
    const uint64_t place_us = trial->record->place_us;
    const uint64_t passed_us = model_made_us(trial, place_us) - place_us;

    /* distance > speed * elapsed / 10^6, with both sides times 10^6, and squared if flat. */
    const uint64_t million = 1000000;
    if (hunt->plane == PLANE_GEO) {
        const long double allowed =
            (long double)hunt->max_speed * (long double)passed_us / (long double)million;
        const long double slack = fmaxl(way.metres * 0.005L, 0.02L);
        const bool close = fabsl(way.metres - allowed) <= slack;
        return choose(&trial->chooser, way.metres > allowed, close) ? OUTCOME_TOO_FAST
                                                                    : OUTCOME_NONE;
    }
    const struct model_wide allowed =
        model_wide_multiply(model_wide_of(hunt->max_speed), model_wide_of(passed_us));
    const struct model_wide scale = model_wide_of(million * million);
    if (model_wide_compare(model_wide_multiply(way.squared, scale),
                           model_wide_multiply(allowed, allowed)) > 0)
        return OUTCOME_TOO_FAST;
    return OUTCOME_NONE;
}

/* 7. Candidates. */

/* Returns true if the player has claimed this treasure with either outcome. */
static bool has(const struct record *record, uint16_t treasure, enum outcome a, enum outcome b)
{
    for (uint32_t i = 0; i < record->judged_count; i++) {
        const struct judged *judged = &record->judged[i];
        if (judged->treasure == treasure && !judged->voided &&
            (judged->outcome == a || judged->outcome == b))
            return true;
    }
    return false;
}

bool model_holds(const struct record *record, uint16_t treasure)
{
    return has(record, treasure, OUTCOME_FOUND, OUTCOME_WON);
}

bool model_holds_or_awaits(const struct record *record, uint16_t treasure)
{
    return model_holds(record, treasure) || has(record, treasure, OUTCOME_PENDING, OUTCOME_PENDING);
}

bool model_requires_met(const struct viewer *viewer, const struct treasure *treasure)
{
    uint32_t held = 0;
    for (uint32_t i = 0; i < treasure->requires_count; i++)
        held += model_holds(viewer->record, viewer->hunt->treasures[treasure->requires[i]].number);
    return held == treasure->requires_count ||
           (treasure->requires_any > 0 && held >= treasure->requires_any);
}

bool model_window_ended(const struct treasure *treasure, uint64_t t_us)
{
    return treasure->has_window && treasure->window_to_ms != 0 &&
           !before(t_us, treasure->window_to_ms);
}

bool model_unlocked(const struct record *record, const struct treasure *treasure)
{
    uint64_t received = 0;
    for (uint32_t i = 0; i < record->received_count; i++)
        received += record->received[i].count;
    return received >= treasure->unlock_reactions;
}

bool model_sold_out(const struct model *model, uint32_t range, uint16_t hunt,
                    const struct treasure *treasure)
{
    const struct awarded *awarded = model_awarded_so_far(model, range, hunt, treasure->number);
    return treasure->supply != 0 && awarded != NULL &&
           awarded->count >= treasure->supply + awarded->returned;
}

static bool is_open(struct trial *trial, const struct treasure *treasure)
{
    const struct viewer viewer = {&trial->version->definition, &trial->action->player,
                                  trial->record};
    if (!model_requires_met(&viewer, treasure) || !model_unlocked(trial->record, treasure))
        return false;
    if (model_holds(trial->record, treasure->number))
        return true;
    const enum model_path bar = model_route_bar(&viewer, treasure);
    if (bar != MODEL_PATH_NONE)
        trial->barred = bar;
    return bar == MODEL_PATH_NONE;
}

static bool within_radius(struct trial *trial, const struct treasure *treasure,
                          const struct distance *distance)
{
    if (distance->plane == PLANE_GEO) {
        const long double radius = treasure->radius;
        const bool close = fabsl(distance->metres - radius) <= radius * 0.005L;
        return choose(&trial->chooser, distance->metres <= radius, close);
    }
    const struct model_wide radius = model_wide_of(treasure->radius);
    return model_wide_compare(distance->squared, model_wide_multiply(radius, radius)) <= 0;
}

static enum outcome class_of(const struct trial *trial, const struct treasure *treasure)
{
    if (model_holds_or_awaits(trial->record, treasure->number))
        return OUTCOME_ALREADY;
    if ((treasure->has_window && before(trial->t_us, treasure->window_from_ms)) ||
        model_window_ended(treasure, trial->t_us) || model_timer_closes(trial, treasure))
        return OUTCOME_CLOSED;
    if (trial->late && treasure->supply != 0)
        return OUTCOME_CLOSED;
    if (model_sold_out(trial->model, trial->position->range, trial->action->hunt, treasure))
        return OUTCOME_SOLD_OUT;
    return OUTCOME_NONE; /* continues with rule 8 */
}

struct candidate {
    const struct treasure *treasure;
    struct distance distance;
    enum outcome class;
};

/* Class (a) ranks highest. Within it, the start comes first and the finish last. */
static unsigned class_rank(const struct definition *hunt, const struct candidate *candidate)
{
    if (candidate->class == OUTCOME_NONE)
        return model_is_start(hunt, candidate->treasure)    ? 0
               : model_is_finish(hunt, candidate->treasure) ? 2
                                                            : 1;
    return candidate->class == OUTCOME_SOLD_OUT ? 3 : candidate->class == OUTCOME_CLOSED ? 4 : 5;
}

static bool nearer(struct trial *trial, const struct candidate *a, const struct candidate *b)
{
    if (a->distance.plane == PLANE_FLAT)
        return model_wide_compare(a->distance.squared, b->distance.squared) < 0;
    if (a->treasure->x == b->treasure->x && a->treasure->y == b->treasure->y)
        return false;
    const long double slack =
        ((long double)a->treasure->radius + (long double)b->treasure->radius) * 0.005L;
    const bool close = fabsl(a->distance.metres - b->distance.metres) <= slack;
    return choose(&trial->chooser, a->distance.metres < b->distance.metres, close);
}

static bool accepts_code(const struct treasure *treasure, const struct code *code)
{
    for (uint32_t i = 0; i < treasure->answer_count; i++) {
        if (strcmp(code->text, treasure->answers[i].code.text) == 0)
            return true;
    }
    return treasure->answer_count == 0 && strcmp(code->text, treasure->code.text) == 0;
}

static bool is_at(struct trial *trial, const struct treasure *treasure,
                  const struct distance *distance)
{
    return treasure->placeless ||
           (!trial->action->placeless && within_radius(trial, treasure, distance));
}

/* Returns true if the claim matches the treasure. A claim with a code matches only the treasure
 * with that code. */
static bool comes_to(struct trial *trial, const struct treasure *treasure,
                     const struct distance *distance)
{
    if (!accepts_code(treasure, &trial->action->code))
        return false;
    if (treasure->photo) {
        if (!treasure->placeless && is_at(trial, treasure, distance))
            trial->named_path = MODEL_PATH_PHOTO_MISSING;
        return false;
    }
    if (!model_needs_name(treasure))
        return is_at(trial, treasure, distance);
    trial->named_path = MODEL_PATH_BARE_CODE;
    return false;
}

/* Returns the treasure that the claim names, if it offers that, is in reach and is open. */
static const struct treasure *find_named(struct trial *trial)
{
    const struct definition *hunt = &trial->version->definition;
    const struct action *action = trial->action;
    const struct treasure *treasure = hunt->treasures, *end = treasure + hunt->treasure_count;
    while (treasure < end && action_name_hash(&treasure->id) != action->treasure)
        treasure++;
    if (treasure == end || !model_offers(trial, treasure))
        return NULL;
    const bool anywhere = action->request == REQUEST_TIP || action->request == REQUEST_SKIP;
    const struct distance distance =
        model_distance_between(hunt->plane, treasure->x, treasure->y, action->x, action->y);
    return (anywhere || is_at(trial, treasure, &distance)) && is_open(trial, treasure) ? treasure
                                                                                       : NULL;
}

static void keep_if_late(struct trial *trial)
{
    if (trial->model->logs[trial->position->range].level < 13 || !trial->known ||
        !trial->made_in_time || !trial->version->definition.keep_answers ||
        trial->action->request != REQUEST_ANSWER)
        return;
    const struct treasure *treasure = find_named(trial);
    if (treasure != NULL && treasure->supply == 0 &&
        !model_holds_or_awaits(trial->record, treasure->number))
        model_keep_late(trial, treasure);
}

static enum outcome match_named(struct trial *trial)
{
    const struct action *action = trial->action;
    const struct treasure *treasure = find_named(trial);
    if (treasure == NULL)
        return OUTCOME_NOTHING;
    const bool answers = action->request == REQUEST_ANSWER;
    const enum outcome class = class_of(trial, treasure);
    if (class == OUTCOME_NONE)
        return model_judge_named(trial, treasure);
    /* Without the keys of a question, only the right code leads to the treasure. */
    if (answers && !model_needs_name(treasure) && !accepts_code(treasure, &action->code))
        return OUTCOME_NOTHING;
    trial->treasure = treasure;
    return class;
}

/* A shortcut, since exact distances are slow, and most treasures of a flat hunt are nowhere near.
 */
static bool is_far(const struct trial *trial, const struct treasure *treasure)
{
    const int64_t apart = (int64_t)treasure->x - trial->action->x;
    return trial->version->definition.plane == PLANE_FLAT && !treasure_needs_code(treasure) &&
           !model_needs_name(treasure) && (apart > treasure->radius || -apart > treasure->radius);
}

static enum outcome line_candidates(struct trial *trial)
{
    if (trial->action->request != REQUEST_NONE)
        return match_named(trial);
    const struct definition *hunt = &trial->version->definition;
    struct candidate best = {.treasure = NULL};
    for (uint32_t i = 0; i < hunt->treasure_count; i++) {
        const struct treasure *treasure = &hunt->treasures[i];
        if (is_far(trial, treasure))
            continue;
        struct candidate next = {.treasure = treasure};
        next.distance = model_distance_between(hunt->plane, treasure->x, treasure->y,
                                               trial->action->x, trial->action->y);
        if (!comes_to(trial, treasure, &next.distance) || !is_open(trial, treasure))
            continue;
        next.class = class_of(trial, treasure);
        const unsigned rank = class_rank(hunt, &next);
        if (best.treasure == NULL || rank < class_rank(hunt, &best) ||
            (rank == class_rank(hunt, &best) && nearer(trial, &next, &best)))
            best = next;
    }
    trial->treasure = best.treasure;
    return best.treasure == NULL ? OUTCOME_NOTHING : best.class;
}

/* 8. Tap patterns. */

static enum outcome line_taps(struct trial *trial)
{
    const struct treasure *treasure = trial->treasure;
    if (treasure->taps_count == 0)
        return OUTCOME_NONE;
    uint32_t clicks = 1; /* this one */
    for (uint32_t i = 0; i < trial->record->pattern_count; i++) {
        const struct pattern *pattern = &trial->record->patterns[i];
        if (pattern->treasure != treasure->number)
            continue;
        for (uint32_t j = 0; j < pattern->click_count; j++)
            clicks +=
                trial->t_us - pattern->clicks_us[j] <= (uint64_t)treasure->taps_within_ms * 1000;
    }
    return clicks < treasure->taps_count ? OUTCOME_TAP : OUTCOME_NONE;
}

/* 9. Points. */

static int64_t first_activation_us(const struct model *model, const struct model_version *active,
                                   uint16_t number)
{
    const uint64_t dated = model_first_epoch(model, active->hunt, number);
    uint64_t first = dated < active->active_from_epoch ? dated : active->active_from_epoch;
    for (uint32_t i = 0; i < model->version_count; i++) {
        const struct version *version = &model->versions[i];
        if (version->what.range != active->range || version->what.hunt != active->hunt ||
            version->replaced || version->what.active_from_epoch >= first)
            continue;
        for (uint32_t j = 0; j < version->definition.treasure_count; j++)
            if (version->definition.treasures[j].number == number)
                first = version->what.active_from_epoch;
    }
    return (int64_t)(first * model->epoch_ms * 1000);
}

static int64_t decay_start_us(const struct model *model, const struct version *version,
                              const struct treasure *treasure)
{
    const struct definition *hunt = &version->definition;
    int64_t start_us = first_activation_us(model, &version->what, treasure->number);
    if (treasure->has_window)
        start_us = model_us_of_ms(treasure->window_from_ms);
    else if (hunt->has_opens_at)
        start_us = model_us_of_ms(hunt->opens_at_ms);
    return start_us + model_us_of_ms(treasure->decay_delay_ms);
}

int64_t model_next_decay_ms(const struct model *model, const struct version *version,
                            const struct treasure *treasure, uint64_t t_us)
{
    if (treasure->decay_per_ms == 0)
        return 0;
    const int64_t step_us = INT64_C(1000) * treasure->decay_per_ms;
    const int64_t first_us = decay_start_us(model, version, treasure) + step_us;
    if ((int64_t)t_us < first_us)
        return first_us / 1000;
    return ((int64_t)t_us + step_us - ((int64_t)t_us - first_us) % step_us) / 1000;
}

static uint32_t points_at(const struct model *model, const struct version *version,
                          const struct treasure *treasure, uint64_t t_us)
{
    if (treasure->decay_per_ms == 0)
        return treasure->points;
    const int64_t start_us = decay_start_us(model, version, treasure);
    if ((int64_t)t_us < start_us)
        return treasure->points;
    const uint64_t passed_us = (uint64_t)((int64_t)t_us - start_us);
    const uint64_t steps = passed_us / ((uint64_t)treasure->decay_per_ms * 1000);
    const struct model_wide loss =
        model_wide_multiply(model_wide_of(steps), model_wide_of(treasure->decay_points));
    const struct model_wide spare = model_wide_of(treasure->points - treasure->decay_floor);
    if (model_wide_compare(loss, spare) >= 0)
        return treasure->decay_floor;
    return treasure->points - loss.limbs[0];
}

uint32_t model_value(const struct model *model, const struct version *version,
                     const struct treasure *treasure, uint64_t t_us, uint32_t costs)
{
    const uint32_t points = points_at(model, version, treasure, t_us);
    return points > costs ? points - costs : 0;
}

static enum outcome line_points(struct trial *trial)
{
    const struct spent spent = model_spent(trial->record, trial->treasure->number);
    trial->points = model_value(trial->model, trial->version, trial->treasure, trial->t_us,
                                spent.on_tips + spent.on_wrong);
    return trial->treasure->supply == 0 ? OUTCOME_FOUND : OUTCOME_PENDING;
}

/* Discards what the rules have found, since nothing of it is stored. */
static void refuse_as_full(struct trial *trial, enum model_path path)
{
    *trial = (struct trial){.model = trial->model,
                            .position = trial->position,
                            .action = trial->action,
                            .record = trial->record,
                            .version = trial->version,
                            .line = 1,
                            .outcome = OUTCOME_FULL,
                            .named_path = path};
}

void model_try_action(struct trial *trial)
{
    enum outcome (*const lines[])(struct trial *) = {
        line_window,   line_pause, line_opening,    line_rate, line_client_time,
        line_reaction, line_speed, line_candidates, line_taps, line_points,
    };
    trial->outcome = OUTCOME_NONE;
    for (trial->line = 0; trial->outcome == OUTCOME_NONE; trial->line++)
        trial->outcome = lines[trial->line](trial);
    if (trial->outcome == OUTCOME_ENDED)
        keep_if_late(trial);
    if (trial->stored == NULL && trial->outcome == OUTCOME_SOLD_OUT)
        trial->sold_out = model_sold_out_path(trial);
    /* Only an action that would be stored needs capacity. */
    if (trial->line > 2 && !trial->paused && !trial->stranger && no_capacity(trial))
        refuse_as_full(trial, MODEL_PATH_NONE);
    if (trial->stored == NULL && outcome_accepted(trial->outcome) && !model_time_claim(trial))
        refuse_as_full(trial, MODEL_PATH_TIMER_FULL);
}
