/* A contest, which puts G3 and G4 to the test. Players of all ranges compete for one prize after
 * another, and go on claiming, joining and renaming themselves after the end, as do strangers. The
 * organiser changes supplies and closing times, pauses, voids and bans, passes prizes on or gives
 * them away, accepts wrong answers, and repeats a publication that was not confirmed. Nobody else
 * writes to this hunt, and the organiser often rests, because any write may change a final board.
 *
 * Uses its own random stream, so that a seed's other draws are unaffected. */
#include "tests/sim/world/world_contest.h"

#include <string.h>

#include "cluster/base/check.h"
#include "tests/sim/lib/generate_questions.h"
#include "tests/sim/world/world_calls.h"
#include "tests/sim/world/world_versions.h"

#define REQUESTS 2 /* per epoch */
#define CLAIMS   4 /* per request, at most; all in one range */

/* Treasure 0 is unlimited, and so is the question. */
#define QUESTION    1
#define FIRST_PRIZE 2

/* The first is right. */
static const char *const answers[] = {"50", "mammoth", "Gasse"};

#define PASSES (6 * REQUESTS) /* until a void has been settled, and then some retries */

/* Longer than a version takes to be activated. */
#define LEAD_US    1000000
#define LEAD_TRIPS 4

static int64_t now_ms(const struct world *world)
{
    return (int64_t)((WORLD_START_US + world->now_us) / 1000);
}

static uint64_t epochs_us(const struct world *world, uint64_t epochs)
{
    return epochs * world->settings.epoch_ms * 1000;
}

uint64_t contest_lead_us(const struct world *world, uint64_t epochs)
{
    return regions_extend_us(world, LEAD_US, LEAD_TRIPS) + epochs_us(world, epochs);
}

/* Each prize is contested for two epochs. After the last one, it is the first one's turn again. */
static uint64_t turn_of(const struct world *world)
{
    return (world_epoch(world) - world->contest.first_epoch) / 2;
}

/* --- The hunt --------------------------------------------------------------------------------- */

/* Supplies lie below and above the claims of one request, and grow with each round of prizes. */
static void draw_supplies(struct world *world)
{
    static const uint32_t supplies[] = {0, 1, 1, 1, 2, 3, 6, 8};
    struct world_contest *contest = &world->contest;
    for (uint32_t i = 0; i < CONTEST_PRIZES; i++) {
        const uint32_t supply = supplies[rng_below(&contest->rng, 8)];
        const uint32_t rounds =
            (uint32_t)((turn_of(world) + CONTEST_PRIZES - 1 - i) / CONTEST_PRIZES);
        contest->supplies[i] = supply == 0 ? 0 : supply + 4 * rounds;
    }
}

static struct definition *define(const struct world_contest *contest)
{
    struct definition *definition = clients_plain_hunt("contest", FIRST_PRIZE + CONTEST_PRIZES);
    CHECK(code_set(&definition->join.code, "WELCOME", strlen("WELCOME")) == STATUS_OK);
    struct treasure *question = &definition->treasures[QUESTION];
    generate_answers(definition, question, 0, 1);
    question->wrong_cost = 7;
    question->decay_per_ms = 2000;
    question->decay_points = 1;
    definition->treasure_count = FIRST_PRIZE;
    for (uint32_t i = 0; i < CONTEST_PRIZES; i++) {
        struct treasure prize = definition->treasures[FIRST_PRIZE + i];
        prize.supply = contest->supplies[i];
        if (prize.supply > 0)
            definition->treasures[definition->treasure_count++] = prize;
    }
    definition->has_closes_at = true;
    definition->closes_at_ms = contest->closes_at_ms;
    definition->late_ms = contest->late_ms;
    definition->ties = contest->ties;
    return definition;
}

void contest_begin(struct world *world)
{
    struct world_contest *contest = &world->contest;
    contest->first_epoch = world_epoch(world);
    contest->closes_at_ms = now_ms(world) + 3600000;
    contest->late_ms = rng_chance(&contest->rng, 1, 4) ? world->settings.epoch_ms : 0;
    draw_supplies(world);
    for (uint32_t i = 0; i < CONTEST_PLAYERS; i++)
        contest->players[i] = call_new_player(world, i % world->settings.ranges);
    contest->hunt = clients_create_scripted(world, define(contest));
    contest->next_claim_us = world->now_us;
}

void contest_draw(struct world *world)
{
    struct world_contest *contest = &world->contest;
    const struct world_options *options = &world->options;
    rng_init(&contest->rng, options->seed * UINT64_C(0x9e3779b97f4a7c15) + 7373);
    contest->next_claim_us = contest->next_move_us = UINT64_MAX;
    const bool drawn =
        rng_chance(&contest->rng, 1, options->nodes >= 5 || world->gifts.happen ? 2 : 4);
    if (options->single || options->what_if || world->noisy.happens)
        return;
    /* Lasting splits have a contest of their own, unless this one has to see the level rise. */
    if (!world->levels.upgrades && (!drawn || world->lasting.kind == OUTAGE_SPLITS))
        return;
    contest_begin(world);
    contest->next_move_us = 0;
    contest->busy_at_rise = rng_chance(&contest->rng, 1, 2);
}

void contest_free(struct world *world)
{
    definition_free(world->contest.published);
}

/* --- The organiser ---------------------------------------------------------------------------- */

static void send_change(struct world *world, struct cluster_event event)
{
    struct world_contest *contest = &world->contest;
    struct node *leader = world_system_leader(world);
    contest->unconfirmed = 0;
    contest->request_id = leader != NULL ? ++world->next_request_id : 0;
    contest->repeats = event.kind == EVENT_HUNT && event.hunt_command.kind == HUNT_AWAIT_RANGES;
    contest->publishes = event.kind == EVENT_DEFINE || contest->repeats;
    call_set_request_id(&event, contest->request_id);
    if (leader != NULL)
        node_event(world, leader, &event);
}

static void command(struct world *world, enum hunt_command_kind kind)
{
    const bool extends = rng_chance(&world->contest.rng, 1, 2);
    send_change(world, (struct cluster_event){.kind = EVENT_HUNT,
                                              .hunt_command = {.kind = kind,
                                                               .hunt = world->contest.hunt->number,
                                                               .extends = extends}});
}

static void publish(struct world *world)
{
    struct world_contest *contest = &world->contest;
    definition_free(contest->published);
    contest->published = define(contest);
    const bool allow_missing = rng_chance(&contest->rng, 7, 8) || contest->scripted;
    send_change(world, (struct cluster_event){.kind = EVENT_DEFINE,
                                              .define = {.definition = contest->published,
                                                         .allow_missing = allow_missing}});
}

static void close_in(struct world *world, uint64_t us)
{
    world->contest.closes_at_ms = now_ms(world) + (int64_t)(us / 1000);
    publish(world);
}

/* Returns the contest's next result after `after`, which may be NULL, with this outcome. */
static const struct acknowledgement *
next_result(const struct world *world, const struct acknowledgement *after, enum outcome outcome)
{
    uint32_t at = after != NULL ? (uint32_t)(after - world->acknowledgements) + 1 : 0;
    for (; at < world->acknowledged; at++) {
        const struct acknowledgement *each = &world->acknowledgements[at];
        if (each->action.hunt == world->contest.hunt->number && each->result.outcome == outcome)
            return each;
    }
    return NULL;
}

static const struct acknowledgement *any_result(struct world *world, enum outcome outcome)
{
    const struct acknowledgement *chosen = NULL, *each = NULL;
    for (uint64_t seen = 1; (each = next_result(world, each, outcome)) != NULL; seen++)
        chosen = rng_chance(&world->contest.rng, 1, 1 + (uint32_t)seen / 8) ? each : chosen;
    return chosen;
}

static struct correction correction_of(const struct acknowledgement *claim,
                                       enum correction_kind kind)
{
    struct correction correction = {
        .kind = kind, .hunt = claim->action.hunt, .player = claim->action.player};
    if (kind == CORRECTION_VOID)
        correction.seq = claim->action.seq;
    if (kind == CORRECTION_GRANT) {
        correction.as_of = claim->result.hlc;
        correction.key = clients_plain_id((uint16_t)(claim->action.x / PLAIN_SPACING));
    }
    return correction;
}

/* The organiser does not look up who has won, so some of these requests are refused. */
static void pass_on(struct world *world, const struct acknowledgement *claim)
{
    struct world_contest *contest = &world->contest;
    const struct acknowledgement *first = NULL, *each = NULL;
    for (uint32_t count = 0; (each = next_result(world, each, OUTCOME_PENDING)) != NULL;) {
        if (each->action.x != claim->action.x)
            continue;
        first = first != NULL ? first : each;
        contest->heirs[1] = contest->heirs[0];
        contest->heirs[0] = correction_of(each, CORRECTION_GRANT);
        contest->passes = ++count > 1 ? PASSES : 0;
    }
    CHECK(first != NULL);
    corrections_send(world, correction_of(first, CORRECTION_VOID));
}

/* A player's later answers are worth less, so accepting them too must change nothing. */
static void accept_answers(struct world *world, const struct player_id player)
{
    struct correction grants[3];
    uint32_t count = 0;
    const struct acknowledgement *each = NULL;
    while (count < 3 && (each = next_result(world, each, OUTCOME_NOTHING)) != NULL) {
        if (each->action.request == REQUEST_ANSWER &&
            player_id_equal(&each->action.player, &player))
            grants[count++] = correction_of(each, CORRECTION_GRANT);
    }
    const bool backwards = rng_chance(&world->contest.rng, 1, 3);
    for (uint32_t i = 0; i < count; i++)
        corrections_send(world, grants[backwards ? count - 1 - i : i]);
}

static void correct(struct world *world)
{
    static const enum correction_kind kinds[] = {CORRECTION_VOID, CORRECTION_BAN, CORRECTION_UNBAN};
    struct world_contest *contest = &world->contest;
    const uint64_t dice = rng_below(&contest->rng, 8);
    const struct acknowledgement *claim = any_result(world, OUTCOME_PENDING);
    if (claim != NULL && dice < 3)
        corrections_send(world, correction_of(claim, kinds[dice]));
    else if (claim != NULL)
        pass_on(world, claim);
    contest->gifts = world->gifts.happen ? PASSES : 0;
    for (uint32_t i = 0; i < 2; i++)
        accept_answers(world, contest->players[rng_below(&contest->rng, CONTEST_PLAYERS)]);
}

void contest_move(struct world *world, enum contest_move move)
{
    struct world_contest *contest = &world->contest;
    world_trace(world, "contest: move %d", (int)move);
    switch (move) {
    case MOVE_SUPPLIES:
        draw_supplies(world);
        publish(world);
        break;
    case MOVE_END_NOW:
        contest->ties = TIES_SHARED;
        close_in(world, 0);
        break;
    case MOVE_END_SOON:
        close_in(world, 2 * contest_lead_us(world, 2));
        break;
    case MOVE_EXTEND:
        close_in(world, UINT64_C(3600000000));
        break;
    case MOVE_BREAK_TIES:
        contest->ties = TIES_FIRST;
        publish(world);
        break;
    case MOVE_PAUSE:
        command(world, HUNT_PAUSE);
        break;
    case MOVE_RESUME:
        command(world, HUNT_RESUME);
        break;
    case MOVE_REPEAT:
        if (contest->unconfirmed != 0)
            command(world, HUNT_AWAIT_RANGES);
        break;
    case MOVE_CORRECT:
        correct(world);
        break;
    case MOVE_NONE:
        break;
    }
}

void contest_defined(struct world *world, const struct effect *effect)
{
    struct world_contest *contest = &world->contest;
    if (contest->request_id == 0 || effect->defined.request_id != contest->request_id)
        return;
    world_trace(world, "contest: %s, version %u from epoch %llu, %u ranges missing",
                status_name(effect->defined.status), effect->defined.version,
                (unsigned long long)effect->defined.active_from_epoch,
                effect->defined.missing_count);
    contest->request_id = 0;
    if (!contest->publishes || effect->defined.status != STATUS_OK)
        return;
    if (!contest->repeats)
        versions_answered(world, contest->hunt->name, effect);
    contest->unconfirmed = effect->defined.missing_count > 0 ? effect->defined.version : 0;
}

static enum contest_move choose_move(struct world *world)
{
    static const enum contest_move open[8] = {MOVE_SUPPLIES, MOVE_SUPPLIES, MOVE_SUPPLIES,
                                              MOVE_CORRECT,  MOVE_CORRECT,  MOVE_END_NOW,
                                              MOVE_END_SOON, MOVE_PAUSE},
                                   ending[8] = {MOVE_EXTEND,     MOVE_EXTEND,  MOVE_EXTEND,
                                                MOVE_EXTEND,     MOVE_CORRECT, MOVE_CORRECT,
                                                MOVE_BREAK_TIES, MOVE_PAUSE};
    struct world_contest *contest = &world->contest;
    const uint64_t dice = rng_below(&contest->rng, 8);
    if (contest->unconfirmed != 0 && rng_chance(&contest->rng, 1, 2))
        return MOVE_REPEAT;
    const struct node *leader = world_system_leader(world);
    const struct hunt *hunt =
        leader != NULL ? system_state_hunt(cluster_system(leader->core), contest->hunt->number)
                       : NULL;
    if (hunt != NULL && hunt_paused(hunt, RECORD_NO_EPOCH - 1))
        return dice < 5 ? MOVE_RESUME : MOVE_CORRECT;
    return contest->closes_at_ms > now_ms(world) + 60000 ? open[dice] : ending[dice];
}

/* Until the level has risen, the hunt is kept open, and in half of the worlds a changed supply is
 * usually waiting for its epoch. Then the organiser rests, so that the claims depend on versions
 * that were logged at the old level. */
static void organise(struct world *world)
{
    struct world_contest *contest = &world->contest;
    const bool rises = world->levels.upgrades && world->quiet && !levels_risen(world);
    enum contest_move move = choose_move(world);
    const bool rests = rng_chance(&contest->rng, 1, move == MOVE_SUPPLIES ? 3 : 2) && !rises;
    contest->next_move_us = world->now_us + (rests ? contest_lead_us(world, 4) : 0) +
                            rng_between(&contest->rng, 1, contest_lead_us(world, 0));
    if (rises && move != MOVE_RESUME && move != MOVE_EXTEND)
        move = contest->busy_at_rise ? MOVE_SUPPLIES : MOVE_NONE;
    contest_move(world, move);
}

void contest_level_risen(struct world *world)
{
    struct world_contest *contest = &world->contest;
    contest->until_us = world->now_us + contest_lead_us(world, 2);
    if (contest->next_move_us != UINT64_MAX)
        contest->next_move_us = contest->until_us;
}

/* --- The players ------------------------------------------------------------------------------ */

/* The reply is of no interest: the boards show what has changed. */
static void join_or_rename(struct world *world, const struct player_id *player)
{
    struct world_contest *contest = &world->contest;
    struct node *node = &world->nodes[rng_below(&contest->rng, world->options.nodes)];
    const bool joins = rng_chance(&contest->rng, 1, 2);
    struct player_command command = {.kind = joins ? RECORD_ENTER : RECORD_NAME,
                                     .hunt = contest->hunt->number,
                                     .player = *player,
                                     .generation = joins ? 0 : 1,
                                     .bytes = joins ? ENTER_NAME_AT : 0};
    command.body[command.bytes++] = (uint8_t)rng_between(&contest->rng, 'a', 'z');
    if (node_responds(world, node))
        node_event(world, node,
                   &(struct cluster_event){
                       .kind = EVENT_PLAYER_COMMAND,
                       .command = {.request_id = CONTEST_REQUEST_ID, .what = &command}});
}

static void play(struct world *world)
{
    struct world_contest *contest = &world->contest;
    const uint32_t ranges = world->settings.ranges;
    const uint32_t first = (uint32_t)rng_below(&contest->rng, CONTEST_PLAYERS);
    const bool stranger =
        rng_chance(&contest->rng, 1, contest->closes_at_ms < now_ms(world) ? 4 : 32);
    const uint64_t dice = rng_below(&contest->rng, 10);
    const uint16_t treasure =
        (uint16_t)(dice == 0  ? 0
                   : dice < 3 ? QUESTION
                              : FIRST_PRIZE + turn_of(world) % CONTEST_PRIZES);
    const struct name id = clients_plain_id(treasure);
    struct action claims[CLAIMS];
    uint32_t count = 0;
    for (uint32_t at = first; at < CONTEST_PLAYERS && count < CLAIMS; at += ranges)
        claims[count++] = (struct action){.kind = ACTION_CLAIM,
                                          .hunt = contest->hunt->number,
                                          .seq = ++contest->seq,
                                          .player = contest->players[at],
                                          .time_ms = now_ms(world),
                                          .x = PLAIN_SPACING * treasure};
    for (uint32_t i = 0; i < count && treasure == QUESTION; i++)
        generate_answer(&id, answers[(rng_below(&contest->rng, 5) + 1) / 2], &claims[i]);
    if (stranger)
        claims[0].player = call_new_player(world, first % ranges);
    if (rng_chance(&contest->rng, 1, 4))
        join_or_rename(world, &claims[0].player);
    else
        clients_send(world, claims, count);
}

/* --- Scheduling ------------------------------------------------------------------------------- */

/* The level usually rises when the faults are over, and the other clients have stopped. */
bool contest_is_running(const struct world *world)
{
    const struct world_contest *contest = &world->contest;
    return contest->hunt != NULL &&
           (!world->draining || contest->scripted || world->now_us < contest->until_us ||
            (world->levels.upgrades && world->levels.risen < LEVEL_NEWEST));
}

uint64_t contest_next_us(const struct world *world)
{
    return contest_is_running(world) ? world->contest.next_claim_us : UINT64_MAX;
}

void contest_wake(struct world *world)
{
    struct world_contest *contest = &world->contest;
    if (world->now_us < contest_next_us(world))
        return;
    contest->next_claim_us =
        world->now_us + rng_between(&contest->rng, 1, 2 * epochs_us(world, 1) / REQUESTS);
    if (!contest->hunt->known || contest->hunt->wanted != NULL)
        return;
    play(world);
    for (uint32_t i = 0; i < 2 && contest->passes > 0; i++) {
        if (rng_chance(&contest->rng, 1, 2))
            corrections_send(world, contest->heirs[i]);
    }
    contest->passes -= contest->passes > 0;
    for (uint32_t i = 0; i < 3 && contest->gifts > 0; i++)
        gifts_give(world, contest->hunt);
    contest->gifts -= contest->gifts > 0;
    if (world->now_us >= contest->next_move_us && !world->report->failed)
        organise(world);
}
