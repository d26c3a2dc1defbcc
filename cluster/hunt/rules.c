#include "cluster/hunt/rules.h"

#include <stddef.h>

#include "cluster/base/check.h"
#include "cluster/base/hlc.h"
#include "cluster/hunt/itinerary.h"
#include "cluster/hunt/phase.h"
#include "cluster/hunt/question.h"
#include "cluster/hunt/solutions.h"
#include "cluster/values/levels.h"

/* Client times and the times in a hunt file can overflow when converted to microseconds, so the
 * arithmetic saturates. */
#define US_PER_MS 1000

static int64_t us_from_ms(int64_t ms)
{
    if (ms > INT64_MAX / US_PER_MS)
        return INT64_MAX;
    if (ms < INT64_MIN / US_PER_MS)
        return INT64_MIN;
    return ms * US_PER_MS;
}

/* Returns a - b, saturating. */
static int64_t difference(int64_t a, int64_t b)
{
    if (b < 0 && a > INT64_MAX + b)
        return INT64_MAX;
    if (b > 0 && a < INT64_MIN + b)
        return INT64_MIN;
    return a - b;
}

/* `t_us` has 52 bits, so the cast is safe. */
static bool is_before(uint64_t t_us, int64_t moment_ms)
{
    return (int64_t)t_us < us_from_ms(moment_ms);
}

static uint64_t passed_us(uint64_t t_us, uint64_t since_us)
{
    return t_us > since_us ? t_us - since_us : 0;
}

/* Returns the earliest time at which the player can have made an action. One who has a token did
 * nothing before joining. A back end's player may have been offline before their first action. */
static uint64_t earliest_us(const struct trial *trial)
{
    const struct player *player = trial->player;
    return trial->level >= LEVEL_LATE_JOINS && player->generation != 0 ? hlc_us(player->joined) : 0;
}

/* Returns the time used for the timer, the speed and the rate: the stamp's time t or, with `timing:
 * player`, the player's own time, clamped to [t - claim_ttl_ms, t] and to earliest_us(). Queued
 * actions are then judged as if they had arrived when they were made. A player who lies gains
 * claim_ttl_ms only once, because neither check's clock runs backwards. */
static uint64_t pace_us(const struct trial *trial)
{
    const struct definition *definition = trial->hunt->definition;
    if (!definition->player_timing)
        return trial->t_us;
    const int64_t own_us = us_from_ms(trial->action->time_ms);
    const int64_t oldest_us =
        difference((int64_t)trial->t_us, us_from_ms(definition->claim_ttl_ms));
    const int64_t bounded = own_us < oldest_us ? oldest_us : own_us;
    const uint64_t first_us = earliest_us(trial);
    const uint64_t made_us = bounded < (int64_t)first_us ? first_us : (uint64_t)bounded;
    return made_us < trial->t_us ? made_us : trial->t_us;
}

/* Rule 3: a token bucket. An action costs per_ms x 1000 units, each microsecond adds `claims`
 * units, and a full bucket pays for `claims` actions. When a version changes the rate, the units
 * are kept, up to the new maximum. */
static_assert(UINT64_C(1000) * RATE_CLAIMS_MAX * RATE_PER_MS_MAX < UINT64_MAX / 2,
              "a full bucket and as much again fit in 64 bits");

static bool spend_allowance(const struct trial *trial, uint64_t now_us, struct bucket *ret_bucket)
{
    const struct definition *definition = trial->hunt->definition;
    const struct player *player = trial->player;
    const uint64_t action_cost = UINT64_C(1000) * definition->rate_per_ms;
    const uint64_t full = action_cost * definition->rate_claims;
    uint64_t units = full;
    if (player->has_bucket) {
        /* Any bucket is full after per_ms; before that, the product cannot overflow. */
        const uint64_t passed = passed_us(now_us, player->bucket.at_us);
        const uint64_t brought = passed < action_cost ? passed * definition->rate_claims : full;
        units = player->bucket.units < full ? player->bucket.units + brought : full;
        units = units < full ? units : full;
    }
    if (units < action_cost)
        return false;
    const bool later = !player->has_bucket || now_us > player->bucket.at_us;
    *ret_bucket = (struct bucket){
        .units = units - action_cost,
        .at_us = later ? now_us : player->bucket.at_us,
    };
    return true;
}

/* Rule 4. Returns OUTCOME_NONE if the client's time is acceptable. */
static enum outcome judge_clock(const struct definition *definition, int64_t time_ms, uint64_t t_us)
{
    const int64_t ahead_us = difference(us_from_ms(time_ms), (int64_t)t_us);
    const int64_t behind_us = difference((int64_t)t_us, us_from_ms(time_ms));
    if (definition->clock_tolerance_ms > 0 && ahead_us > us_from_ms(definition->clock_tolerance_ms))
        return OUTCOME_CLOCK_SKEW;
    if (definition->claim_ttl_ms > 0 && behind_us > us_from_ms(definition->claim_ttl_ms))
        return OUTCOME_EXPIRED;
    return OUTCOME_NONE;
}

/* Rule 5. */
static enum outcome judge_reaction(const struct definition *definition, const struct action *action)
{
    if (player_id_equal(&action->player, &action->to))
        return OUTCOME_INVALID;
    for (uint32_t i = 0; i < definition->emoji_count; i++) {
        if (emoji_equal(&definition->emoji[i], &action->emoji))
            return OUTCOME_REACTED;
    }
    return OUTCOME_INVALID;
}

/* Rule 6. */
static bool is_too_fast(const struct trial *trial, uint64_t now_us, const struct spot *here)
{
    const struct definition *definition = trial->hunt->definition;
    const struct player *player = trial->player;
    if (definition->max_speed == 0 || !player->has_place)
        return false;
    const struct spot there = geo_spot(definition->plane, player->place_x, player->place_y);
    return geo_too_fast(definition->plane, &there, here, definition->max_speed,
                        passed_us(now_us, player->place_us));
}

bool rules_unlocked(const struct treasure *treasure, const struct player *player)
{
    return player->reactions >= treasure->unlock_reactions;
}

bool rules_requires_met(const struct definition *definition, const struct treasure *treasure,
                        struct holdings *holdings)
{
    uint32_t spare = treasure->requires_count - treasure_requires_needed(treasure);
    for (uint32_t i = 0; i < treasure->requires_count; i++) {
        CHECK(treasure->requires[i] < definition->treasure_count);
        if (!holdings_own(holdings, definition->treasures[treasure->requires[i]].number) &&
            spare-- == 0)
            return false;
    }
    return true;
}

bool rules_in_window(const struct treasure *treasure, uint64_t t_us)
{
    return !treasure->has_window ||
           (!is_before(t_us, treasure->window_from_ms) && !rules_window_ended(treasure, t_us));
}

bool rules_window_ended(const struct treasure *treasure, uint64_t t_us)
{
    return !is_before(t_us, treasure_closes_ms(treasure));
}

const struct treasure *rules_awaited_start(const struct definition *definition,
                                           const struct timer_state *timer,
                                           struct holdings *holdings, uint64_t t_us)
{
    if (!timer_may_start(timer, INT64_MAX))
        return NULL;
    const struct treasure *start = timer_treasure(definition, &definition->timer.start);
    const bool awaited =
        start != NULL && !holdings_own(holdings, start->number) && !rules_window_ended(start, t_us);
    return awaited ? start : NULL;
}

static int64_t time_ms_of(const struct trial *trial)
{
    return (int64_t)(trial->t_us / US_PER_MS);
}

static bool is_made_in_time(const struct trial *trial, const struct definition *definition)
{
    return trial->action->kind == ACTION_CLAIM &&
           trial->action->time_ms < definition->closes_at_ms &&
           is_before(earliest_us(trial), definition->closes_at_ms);
}

/* Returns the action's phase by a version's closing time. A claim that was made before it may
 * arrive in the late phase. */
static enum hunt_phase rate_closing(const struct trial *trial, const struct definition *definition)
{
    const enum hunt_phase phase = hunt_closing_phase(definition, time_ms_of(trial));
    if (phase != PHASE_LATE)
        return phase;
    return is_made_in_time(trial, definition) ? PHASE_LATE : PHASE_ENDED;
}

/* The closing time of a waiting version applies at once. */
static const struct definition *closing_version(const struct trial *trial)
{
    return trial->waiting != NULL ? trial->waiting : trial->hunt->definition;
}

static enum hunt_phase closing_of(const struct trial *trial)
{
    return rate_closing(trial, closing_version(trial));
}

/* Rule 2; pauses are judged before it. Leaves OUTCOME_NONE if the hunt accepts the action. One that
 * only a waiting version would accept must wait for it, so that every accepted claim is valid under
 * the version in its receipt. */
static void judge_phase(const struct trial *trial, struct verdict *verdict)
{
    const struct definition *active = trial->hunt->definition;
    const enum hunt_phase closing = closing_of(trial);
    const enum hunt_phase own = trial->waiting != NULL ? rate_closing(trial, active) : closing;
    const bool cut_short = closing == PHASE_ENDED && own != PHASE_ENDED;
    verdict->too_early = closing < own;
    if (verdict->too_early ||
        (!cut_short && hunt_phase(active, NOT_PAUSED, time_ms_of(trial)) == PHASE_SCHEDULED))
        verdict->outcome = OUTCOME_NOT_OPEN;
    else if (closing == PHASE_ENDED)
        verdict->outcome = OUTCOME_ENDED;
    verdict->over = verdict->outcome == OUTCOME_ENDED && time_ms_of(trial) >= hunt_end_ms(active) &&
                    (trial->waiting == NULL || time_ms_of(trial) >= hunt_end_ms(trial->waiting));
}

/* Rule 7: the state of a treasure that is open to the player. The lowest class wins. */
enum candidate_class {
    CLASS_FREE,
    CLASS_SOLD_OUT,
    CLASS_CLOSED,
    CLASS_ALREADY,
    CLASS_NONE,
};

static enum candidate_class classify(const struct trial *trial, const struct treasure *treasure,
                                     struct holdings *holdings)
{
    if (holdings_own(holdings, treasure->number) || holdings_pending(holdings, treasure->number))
        return CLASS_ALREADY;
    if (!rules_in_window(treasure, trial->t_us))
        return CLASS_CLOSED;
    if (treasure->supply == 0)
        return CLASS_FREE;
    /* Late claims win no prizes, so that awards and proofs settle on time. */
    if (closing_of(trial) == PHASE_LATE)
        return CLASS_CLOSED;
    return hunt_state_left(trial->hunt, treasure->number) == 0 ? CLASS_SOLD_OUT : CLASS_FREE;
}

struct rules_candidate {
    enum candidate_class class;
    uint64_t square;
    uint16_t index;
};

static bool is_better(const struct rules_candidate *a, const struct rules_candidate *b)
{
    if (a->class != b->class)
        return a->class < b->class;
    if (a->square != b->square)
        return a->square < b->square;
    return a->index < b->index;
}

static bool holds_more_than_start(const struct trial *trial)
{
    const struct name *start = &trial->hunt->definition->timer.start;
    const struct receipt *receipt = receipts_at(trial->receipts, trial->player->receipts);
    for (; receipt != NULL; receipt = receipts_at(trial->receipts, receipt->next)) {
        if ((receipt_counts(receipt) || receipt->outcome == OUTCOME_PENDING) &&
            !name_equal(hunt_state_name(trial->hunt, receipt->treasure), start))
            return true;
    }
    return false;
}

static bool may_finish(const struct trial *trial, int64_t at_ms)
{
    const struct timer_span span = {.from_ms = trial->timer->start_ms, .to_ms = at_ms};
    return trial->timer->finish_ms == 0 &&
           (holds_more_than_start(trial) ||
            (span.from_ms != 0 &&
             timer_elapsed_s(trial->hunt->definition, span) >= TIMER_EMPTY_RUN_S));
}

/* Rule 7 for the start and the finish. A position that hits several treasures finds the start
 * first and the finish last, because nothing can make up for either mistake. */
__attribute__((noinline)) static void judge_timed(const struct trial *trial,
                                                  struct rules_candidate *candidate)
{
    const struct definition *definition = trial->hunt->definition;
    const enum timer_role role = timer_role(definition, &definition->treasures[candidate->index]);
    const int64_t at_ms = (int64_t)(pace_us(trial) / US_PER_MS);
    if (role == TIMER_NONE)
        candidate->square++;
    else if (role == TIMER_START ? !timer_may_start(trial->timer, at_ms)
                                 : !may_finish(trial, at_ms))
        candidate->class = CLASS_CLOSED;
    else
        candidate->square = role == TIMER_START ? 0 : UINT64_MAX;
}

static struct rules_candidate candidate_of(const struct trial *trial, const struct places_hit *hit,
                                           struct itinerary *itinerary)
{
    struct holdings *holdings = itinerary->holdings;
    const struct definition *definition = trial->hunt->definition;
    const struct treasure *treasure = &definition->treasures[hit->index];
    if (!rules_unlocked(treasure, trial->player) ||
        !rules_requires_met(definition, treasure, holdings))
        return (struct rules_candidate){.class = CLASS_NONE};
    if (itinerary->stations != NULL && !holdings_own(holdings, treasure->number) &&
        !itinerary_allows(itinerary, hit->index))
        return (struct rules_candidate){.class = CLASS_NONE};
    struct rules_candidate candidate = {
        .class = classify(trial, treasure, holdings),
        .square = hit->square,
        .index = hit->index,
    };
    if (trial->timer != NULL && candidate.class == CLASS_FREE)
        judge_timed(trial, &candidate);
    return candidate;
}

static struct itinerary itinerary_of(const struct trial *trial, struct holdings *ret_holdings)
{
    holdings_init(ret_holdings, trial->player, trial->receipts);
    return (struct itinerary){
        .definition = trial->hunt->definition,
        .stations = trial->hunt->stations,
        .player = &trial->action->player,
        .holdings = ret_holdings,
    };
}

/* Here and below, `spot` is NULL for a claim without a position. */
static struct rules_candidate named_candidate(const struct trial *trial, const struct spot *spot)
{
    const struct action *claim = trial->action;
    struct places_hit hit;
    if (!places_named(trial->hunt->places, claim->treasure, spot, action_asks_for_help(claim),
                      &hit))
        return (struct rules_candidate){.class = CLASS_NONE};
    struct holdings holdings;
    struct itinerary itinerary = itinerary_of(trial, &holdings);
    return candidate_of(trial, &hit, &itinerary);
}

static struct rules_candidate best_candidate(const struct trial *trial, const struct spot *spot)
{
    const struct places *places = trial->hunt->places;
    const struct code *code = &trial->action->code;
    struct rules_candidate best = {.class = CLASS_NONE};
    struct holdings holdings;
    struct itinerary itinerary = itinerary_of(trial, &holdings);
    struct places_hit hit;
    if (code_given(code))
        return places_coded(places, code, spot, &hit) ? candidate_of(trial, &hit, &itinerary)
                                                      : best;
    struct places_scan scan = places_around(places, spot);
    while (places_next(&scan, &hit)) {
        const struct rules_candidate candidate = candidate_of(trial, &hit, &itinerary);
        if (is_better(&candidate, &best))
            best = candidate;
    }
    return best;
}

static bool has_supply_left(const struct hunt_state *hunt, const struct places_hit *hit)
{
    const struct treasure *treasure = &hunt->definition->treasures[hit->index];
    return treasure->supply > 0 && hunt_state_left(hunt, treasure->number) > 0;
}

bool rules_at_limited(const struct hunt_state *hunt, const struct action *claim)
{
    const struct spot spot = geo_spot(hunt->definition->plane, claim->x, claim->y);
    const struct spot *here = claim->placeless ? NULL : &spot;
    struct places_hit hit;
    if (action_asks_for_help(claim) || claim->request == REQUEST_PHOTO)
        return false;
    if (claim->request == REQUEST_ANSWER &&
        places_named(hunt->places, claim->treasure, here, false, &hit) &&
        question_needs_name(&hunt->definition->treasures[hit.index]))
        return has_supply_left(hunt, &hit);
    if (code_given(&claim->code))
        return places_coded(hunt->places, &claim->code, here, &hit) && has_supply_left(hunt, &hit);
    struct places_scan scan = places_around(hunt->places, &spot);
    while (places_next(&scan, &hit)) {
        if (has_supply_left(hunt, &hit))
            return true;
    }
    return false;
}

/* Rule 8. */
static bool is_tap(const struct trial *trial, const struct treasure *treasure)
{
    if (treasure->taps_count == 0)
        return false;
    const uint32_t before =
        taps_count(trial->taps, treasure->number, trial->t_us, treasure->taps_within_ms);
    return before + 1 < treasure->taps_count;
}

/* Rule 9. */
static int64_t decay_base_us(const struct hunt_state *hunt, const struct treasure *treasure,
                             uint32_t epoch_ms)
{
    const struct definition *definition = hunt->definition;
    if (treasure->has_window)
        return us_from_ms(treasure->window_from_ms);
    if (definition->has_opens_at)
        return us_from_ms(definition->opens_at_ms);
    const uint64_t epoch = hunt_state_first_epoch(hunt, treasure->number);
    return (int64_t)hlc_us(epoch_start(epoch, epoch_ms));
}

/* The sum cannot overflow: both terms are bounded by 2^53 us or MOMENT_MS_MAX. */
static int64_t decay_start_us(const struct hunt_state *hunt, const struct treasure *treasure,
                              uint32_t epoch_ms)
{
    return decay_base_us(hunt, treasure, epoch_ms) + us_from_ms(treasure->decay_delay_ms);
}

static uint32_t decayed_points(const struct hunt_state *hunt, const struct treasure *treasure,
                               uint32_t epoch_ms, uint64_t t_us)
{
    if (treasure->decay_per_ms == 0 || treasure->points <= treasure->decay_floor)
        return treasure->points;
    const int64_t start = decay_start_us(hunt, treasure, epoch_ms);
    const int64_t passed = difference((int64_t)t_us, start);
    if (passed < 0)
        return treasure->points;
    const uint64_t steps = (uint64_t)passed / (UINT64_C(1000) * treasure->decay_per_ms);
    const uint32_t range = treasure->points - treasure->decay_floor;
    if (treasure->decay_points == 0 || steps <= range / treasure->decay_points)
        return treasure->points - (uint32_t)(steps * treasure->decay_points);
    return treasure->decay_floor;
}

int64_t rules_next_decay_ms(const struct hunt_state *hunt, const struct treasure *treasure,
                            uint32_t epoch_ms, uint64_t t_us)
{
    if (treasure->decay_per_ms == 0)
        return 0;
    const int64_t start_ms = decay_start_us(hunt, treasure, epoch_ms) / US_PER_MS;
    const int64_t passed_ms = (int64_t)(t_us / US_PER_MS) - start_ms;
    const int64_t steps = passed_ms > 0 ? passed_ms / treasure->decay_per_ms : 0;
    return start_ms + (steps + 1) * treasure->decay_per_ms;
}

uint32_t rules_value(const struct hunt_state *hunt, const struct treasure *treasure,
                     uint32_t epoch_ms, uint64_t t_us, uint32_t costs)
{
    const uint32_t points = decayed_points(hunt, treasure, epoch_ms, t_us);
    return points > costs ? points - costs : 0;
}

static struct attempts_made attempts_of(const struct trial *trial, const struct treasure *treasure,
                                        const struct answer_text *answer)
{
    if (!trial->player->attempted)
        return (struct attempts_made){0};
    return attempts_made(trial->attempts, players_slot(trial->players, trial->player),
                         treasure->number, answer);
}

/* Keeps a claim that would have competed for the prize, so that the organiser can tell who came
 * next. The outcome does not say whether an answer was right. */
__attribute__((noinline)) static void
judge_sold_out(const struct trial *trial, const struct treasure *treasure, struct verdict *verdict)
{
    const struct action *claim = trial->action;
    verdict->outcome = OUTCOME_SOLD_OUT;
    if (trial->level < LEVEL_GIFTS || action_asks_for_help(claim) ||
        (claim->request == REQUEST_ANSWER && question_needs_name(treasure) &&
         question_judge(trial->hunt->definition->matcher, treasure, claim) != ANSWER_RIGHT))
        return;
    verdict->attempt = ATTEMPT_SOLD_OUT;
    verdict->tried = treasure->number;
}

/* The rest of rule 7, and rules 8 and 9. Inlined by force, since every claim takes this path. */
__attribute__((always_inline)) static inline void
judge_candidate(const struct trial *trial, const struct rules_candidate *best,
                struct verdict *verdict)
{
    if (best->class == CLASS_NONE) {
        verdict->outcome = OUTCOME_NOTHING;
        return;
    }
    const struct treasure *treasure = &trial->hunt->definition->treasures[best->index];
    verdict->treasure = treasure;
    if (best->class == CLASS_ALREADY)
        verdict->outcome = OUTCOME_ALREADY;
    else if (best->class == CLASS_CLOSED)
        verdict->outcome = OUTCOME_CLOSED;
    else if (best->class == CLASS_SOLD_OUT)
        judge_sold_out(trial, treasure, verdict);
    else if (is_tap(trial, treasure))
        verdict->outcome = OUTCOME_TAP;
    else {
        const struct attempts_made made = attempts_of(trial, treasure, NULL);
        verdict->outcome = treasure->supply > 0 ? OUTCOME_PENDING : OUTCOME_FOUND;
        verdict->moves = !trial->action->placeless;
        verdict->points = rules_value(trial->hunt, treasure, trial->epoch_ms, trial->t_us,
                                      made.tip_costs + made.wrong_costs);
    }
}

/* Tips wait for the start, or a player could buy them all before their clock runs. */
static bool is_tip_open(const struct trial *trial, const struct treasure *treasure, uint32_t tip)
{
    struct holdings holdings;
    holdings_init(&holdings, trial->player, trial->receipts);
    return !is_before(trial->t_us, treasure_tip_from_ms(treasure, tip)) &&
           (trial->timer == NULL || rules_awaited_start(trial->hunt->definition, trial->timer,
                                                        &holdings, trial->t_us) == NULL);
}

static void judge_tip(const struct trial *trial, const struct treasure *treasure,
                      struct verdict *verdict)
{
    const uint32_t tip = trial->action->tip, revealed = attempts_of(trial, treasure, NULL).tips;
    if (tip > revealed + 1 || tip > treasure->tip_count)
        return;
    verdict->treasure = treasure;
    if (tip <= revealed || !is_tip_open(trial, treasure, revealed)) {
        verdict->outcome = tip <= revealed ? OUTCOME_ALREADY : OUTCOME_CLOSED;
        return;
    }
    verdict->outcome = OUTCOME_REVEALED;
    verdict->needs_row = true;
    verdict->attempt = ATTEMPT_TIP;
    verdict->tried = treasure->number;
    verdict->cost = treasure->tips[revealed].cost;
}

/* Rule 7 for a tip or a skip. */
static void judge_help(const struct trial *trial, const struct rules_candidate *named,
                       struct verdict *verdict)
{
    const struct treasure *treasure = &trial->hunt->definition->treasures[named->index];
    const bool skips = trial->action->request == REQUEST_SKIP;
    /* A rejected photo must not block a route, so the player may then skip the treasure. */
    const bool may_skip =
        treasure->skip || (treasure->photo && attempts_of(trial, treasure, NULL).rejected);
    if (skips ? !may_skip : treasure->tip_count == 0)
        return;
    if (named->class != CLASS_FREE) {
        judge_candidate(trial, named, verdict);
    } else if (skips) {
        verdict->outcome = OUTCOME_FOUND;
        verdict->how = HOW_SKIPPED;
        verdict->treasure = treasure;
    } else {
        judge_tip(trial, treasure, verdict);
    }
}

/* `made` compares the logged bytes. Different guesses can be cut to the same text, so a cut answer
 * never counts as repeated. Choices differ before the cut, so they can. */
static bool is_repeated(const struct trial *trial, const struct treasure *treasure,
                        const struct attempts_made *made)
{
    const struct answer_text *answer = &trial->action->answer;
    if (treasure->choice_count > 0)
        return made->repeated;
    if (answer->cut || made->wrong == 0)
        return false;
    return made->repeated ||
           (trial->hunt->definition->matcher >= MATCHER_SECOND &&
            attempts_have_form(trial->attempts, players_slot(trial->players, trial->player),
                               treasure->number, answer));
}

/* Rule 7 for an answer to a question that the player can solve here and now. */
static void judge_answer(const struct trial *trial, const struct rules_candidate *named,
                         struct verdict *verdict)
{
    const struct definition *definition = trial->hunt->definition;
    const struct treasure *treasure = &definition->treasures[named->index];
    const struct answer_text *answer = &trial->action->answer;
    const struct attempts_made made = attempts_of(trial, treasure, answer);
    const uint32_t tries = question_tries(treasure);
    const bool counts = tries > 0 || treasure->wrong_cost > 0;
    const bool has_row = made.wrong < (tries > 0 ? tries : TRIES_MAX);
    verdict->needs_row = counts && has_row;

    const enum question_verdict judged =
        question_judge(definition->matcher, treasure, trial->action);
    if (judged == ANSWER_RIGHT)
        judge_candidate(trial, named, verdict);
    verdict->no_number = judged == ANSWER_NO_NUMBER;
    if (judged != ANSWER_WRONG || !question_keeps_wrong(definition, treasure) ||
        is_repeated(trial, treasure, &made))
        return;
    if (has_row) {
        verdict->attempt = ATTEMPT_WRONG;
        verdict->tried = treasure->number;
        verdict->cost = treasure->wrong_cost;
    }
    if (verdict->needs_row || tries > 0)
        verdict->treasure = treasure;
    if (question_tries_left(treasure, made.wrong) == 1) {
        verdict->outcome = OUTCOME_FOUND;
        verdict->how = HOW_FAILED;
        verdict->moves = !trial->action->placeless;
    }
}

/* Returns false if the claim is an answer that its code decides, as if it had no name. Not inlined,
 * which would slow down all other claims. */
__attribute__((noinline)) static bool judge_named(const struct trial *trial,
                                                  const struct spot *spot, struct verdict *verdict)
{
    const struct rules_candidate named = named_candidate(trial, spot);
    const bool wants_help = action_asks_for_help(trial->action);
    verdict->outcome = OUTCOME_NOTHING;
    if (named.class == CLASS_NONE)
        return wants_help;
    const struct treasure *treasure = &trial->hunt->definition->treasures[named.index];
    if (wants_help)
        judge_help(trial, &named, verdict);
    else if (treasure->photo)
        return true;
    else if (named.class == CLASS_FREE && treasure->answer_count > 0)
        judge_answer(trial, &named, verdict);
    else if (question_needs_name(treasure))
        judge_candidate(trial, &named, verdict);
    else
        return false;
    return true;
}

/* Rules 7 and 9 for a photo. Later finds can arrive during its upload, so the speed check neither
 * judges it nor starts from it. */
__attribute__((noinline)) static void judge_photo(const struct trial *trial,
                                                  const struct spot *spot, struct verdict *verdict)
{
    struct rules_candidate named = named_candidate(trial, spot);
    const struct treasure *treasure = &trial->hunt->definition->treasures[named.index];
    if (!treasure->photo)
        named.class = CLASS_NONE;
    else if (named.class == CLASS_FREE &&
             treasure_photos_left(treasure, attempts_of(trial, treasure, NULL).photos) == 0)
        named.class = CLASS_CLOSED;
    judge_candidate(trial, &named, verdict);
    verdict->moves = false;
    if (verdict->outcome != OUTCOME_FOUND)
        return;
    verdict->needs_row = true;
    verdict->attempt = ATTEMPT_PHOTO;
    verdict->tried = treasure->number;
}

/* Rules 6 to 9. */
static void judge_claim(const struct trial *trial, struct verdict *verdict)
{
    const struct definition *definition = trial->hunt->definition;
    const struct spot spot = geo_spot(definition->plane, trial->action->x, trial->action->y);
    const struct spot *here = trial->action->placeless ? NULL : &spot;
    if (trial->action->request == REQUEST_PHOTO) {
        judge_photo(trial, here, verdict);
        return;
    }
    if (here != NULL && is_too_fast(trial, verdict->pace_us, here)) {
        verdict->outcome = OUTCOME_TOO_FAST;
        return;
    }
    verdict->moves = here != NULL && definition->max_speed_misses;
    if (trial->action->request != REQUEST_NONE && judge_named(trial, here, verdict))
        return;
    const struct rules_candidate best = best_candidate(trial, here);
    judge_candidate(trial, &best, verdict);
}

/* After rule 2 has ended an action: keeps the first answer that was made in time to each question
 * that is open to the player, so that the organiser can credit it. Prizes cannot be credited.
 * The player chooses the time, so none is kept once they could have read the solution. */
__attribute__((noinline)) static void keep_late_answer(const struct trial *trial,
                                                       struct verdict *verdict)
{
    const struct definition *definition = trial->hunt->definition;
    const struct action *claim = trial->action;
    if (trial->level < LEVEL_LATE_ANSWERS || !definition->keep_answers || !trial->known ||
        !is_made_in_time(trial, closing_version(trial)) || claim->request != REQUEST_ANSWER ||
        (trial->level >= LEVEL_LATE_CUTOFF && hunt_releases_solutions(closing_version(trial))))
        return;
    const struct spot spot = geo_spot(definition->plane, claim->x, claim->y);
    const struct rules_candidate named = named_candidate(trial, claim->placeless ? NULL : &spot);
    if (named.class == CLASS_NONE || named.class == CLASS_ALREADY)
        return;
    const struct treasure *treasure = &definition->treasures[named.index];
    if (treasure->answer_count == 0 || treasure->supply > 0 ||
        attempts_of(trial, treasure, NULL).late)
        return;
    verdict->attempt = ATTEMPT_LATE;
    verdict->tried = treasure->number;
}

void rules_judge(const struct trial *trial, struct verdict *ret_verdict)
{
    const struct definition *definition = trial->hunt->definition;
    const struct action *action = trial->action;
    CHECK(definition != NULL);
    CHECK(trial->t_us <= HLC_US_MAX);
    *ret_verdict = (struct verdict){.outcome = OUTCOME_NONE, .pace_us = pace_us(trial)};
    if (trial->timer != NULL && action->kind == ACTION_CLAIM) {
        const int64_t at_ms = (int64_t)(ret_verdict->pace_us / US_PER_MS);
        ret_verdict->ended = (uint8_t)timer_ended(definition, trial->timer, at_ms, 0);
        if (ret_verdict->ended != WHY_NONE) {
            ret_verdict->outcome = OUTCOME_ENDED;
            return;
        }
    }
    judge_phase(trial, ret_verdict);
    if (ret_verdict->outcome == OUTCOME_ENDED)
        keep_late_answer(trial, ret_verdict);
    if (ret_verdict->outcome != OUTCOME_NONE)
        return;
    if (definition->rate_claims > 0) {
        ret_verdict->spent_allowance =
            spend_allowance(trial, ret_verdict->pace_us, &ret_verdict->bucket);
        if (!ret_verdict->spent_allowance) {
            ret_verdict->outcome = OUTCOME_RATE_LIMITED;
            return;
        }
    }
    ret_verdict->outcome = judge_clock(definition, action->time_ms, trial->t_us);
    if (ret_verdict->outcome != OUTCOME_NONE)
        return;
    if (action->kind == ACTION_REACTION)
        ret_verdict->outcome = judge_reaction(definition, action);
    else
        judge_claim(trial, ret_verdict);
}
