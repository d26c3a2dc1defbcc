/* Uses its own random stream, so that a seed's other draws are unaffected. */
#include "tests/sim/world/world_once.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/base/array.h"
#include "cluster/base/check.h"
#include "cluster/base/hash.h"
#include "tests/sim/world/world_play.h"

/* A busy player's result leaves their 16 highest before its claim is resent. At other times, a late
 * copy of a claim can still be judged. */
#define EVERY_US       30000
#define IDLE_CLAIMS_IN 5

#define ATTEMPT_US  UINT64_C(1000000) /* after which a node resends */
#define SLOW_US_MAX UINT64_C(4000000)

/* The base of this module's request ids. */
#define REQUEST_IDS (UINT64_C(1) << 42)

enum once_kind { ONCE_CLAIM, ONCE_NAME, ONCE_CORRECTION };
enum once_answer { ONCE_UNKNOWN, ONCE_DONE, ONCE_REFUSED };

/* Its position in the history, from 1, is its seq or its name. */
struct once_request {
    enum once_kind kind;
    enum once_answer answer;
    uint64_t sent_us, answered_us;
    uint32_t effects; /* according to the model */
};

struct world_once {
    struct rng rng;
    uint64_t next_us;
    const struct played_hunt *hunt; /* NULL: none is known yet */
    struct player_id player;
    bool busy;
    bool banned; /* by the last correction that was sent */
    struct once_request *history;
    uint32_t count, capacity;
    struct slow_link {
        uint32_t from, to;
        uint64_t delay_us, until_us;
    } slow;
};

void once_draw(struct world *world)
{
    struct world_once *once = calloc(1, sizeof *once);
    CHECK(once != NULL);
    rng_init(&once->rng, world->options.seed * UINT64_C(0x9e3779b97f4a7c15) + 1111);
    const bool plays = rng_chance(&once->rng, 1, 3) && world->options.nodes > 1 &&
                       !world->options.plain && !world->options.what_if;
    const bool mutates = world->options.mutation == WORLD_REPEAT_NAME ||
                         world->options.mutation == WORLD_REFUSE_JUDGED;
    once->next_us = plays || mutates ? EVERY_US : UINT64_MAX;
    for (size_t i = 0; i < sizeof once->player.bytes; i++)
        once->player.bytes[i] = (uint8_t)rng_next(&once->rng);
    world->once = once;
}

void once_free(struct world *world)
{
    free(world->once->history);
    free(world->once);
}

/* --- Requests --------------------------------------------------------------------------------- */

static struct node *any_node(struct world *world)
{
    return &world->nodes[rng_below(&world->once->rng, world->options.nodes)];
}

/* Returns the request's position. */
static uint32_t record_request(struct world *world, enum once_kind kind)
{
    struct world_once *once = world->once;
    once->history =
        array_reserve(once->history, sizeof *once->history, once->count, &once->capacity, 256);
    CHECK(once->history != NULL);
    once->history[once->count++] = (struct once_request){.kind = kind, .sent_us = world->now_us};
    return once->count;
}

static void send_claim(struct world *world, struct node *node)
{
    const struct action claim = {
        .kind = ACTION_CLAIM,
        .hunt = world->once->hunt->number,
        .player = world->once->player,
        .seq = record_request(world, ONCE_CLAIM),
        .time_ms = (int64_t)((WORLD_START_US + world->now_us) / 1000),
    };
    const struct cluster_event event = {
        .kind = EVENT_ACTIONS,
        .actions = {.request_id = REQUEST_IDS + claim.seq, .list = &claim, .count = 1}};
    node_event(world, node, &event);
}

static void send_name(struct world *world, struct node *node)
{
    const uint32_t position = record_request(world, ONCE_NAME);
    struct player_command name = {
        .kind = RECORD_NAME, .hunt = world->once->hunt->number, .player = world->once->player};
    name.bytes = (uint32_t)snprintf((char *)name.body, sizeof name.body, "%u", position);
    const struct cluster_event event = {
        .kind = EVENT_PLAYER_COMMAND,
        .command = {.request_id = REQUEST_IDS + position, .what = &name}};
    node_event(world, node, &event);
}

static void toggle_ban(struct world *world, struct node *leader)
{
    struct world_once *once = world->once;
    once->banned = !once->banned;
    const struct correction correction = {.kind = once->banned ? CORRECTION_BAN : CORRECTION_UNBAN,
                                          .hunt = once->hunt->number,
                                          .player = once->player};
    const uint64_t request_id = REQUEST_IDS + record_request(world, ONCE_CORRECTION);
    const struct cluster_event event = {
        .kind = EVENT_CORRECT, .correct = {.request_id = request_id, .correction = &correction}};
    node_event(world, leader, &event);
}

/* Slows down one direction between the player's leader and another node. */
static void slow_down(struct world *world, const struct node *leader)
{
    struct world_once *once = world->once;
    const uint32_t other = any_node(world)->number;
    const bool replies = rng_chance(&once->rng, 1, 2);
    once->slow.from = replies ? leader->number : other;
    once->slow.to = replies ? other : leader->number;
    once->slow.delay_us =
        rng_between(&once->rng, ATTEMPT_US, 2 * regions_extend_us(world, ATTEMPT_US, 2));
    once->slow.until_us = world->now_us + rng_between(&once->rng, ATTEMPT_US, SLOW_US_MAX);
}

uint64_t once_delay_us(const struct world *world, uint32_t from, uint32_t to)
{
    const struct slow_link *slow = &world->once->slow;
    return !world->quiet && world->now_us < slow->until_us && from == slow->from && to == slow->to
               ? slow->delay_us
               : 0;
}

uint64_t once_next_us(const struct world *world)
{
    return world->quiet ? UINT64_MAX : world->once->next_us;
}

void once_wake(struct world *world)
{
    struct world_once *once = world->once;
    if (world->now_us < once_next_us(world))
        return;
    once->next_us = world->now_us + rng_between(&once->rng, 1, 2 * EVERY_US);
    const struct played_hunt *hunt = &world->hunts[rng_below(&once->rng, world->hunt_count)];
    if (once->hunt == NULL && hunt->known && !hunt->scripted)
        once->hunt = hunt;
    if (once->hunt == NULL || once->hunt->ending)
        return;
    struct node *node = any_node(world);
    struct node *leader =
        world_range_leader(world, hash_range(hash_player(&once->player), world->settings.ranges));
    if (leader != NULL && world->now_us >= once->slow.until_us) {
        slow_down(world, leader);
        once->busy = rng_chance(&once->rng, 1, 3);
    }
    if (leader != NULL && rng_chance(&once->rng, 1, 25))
        toggle_ban(world, leader);
    else if (node_responds(world, node) && rng_chance(&once->rng, 1, 6))
        send_name(world, node);
    else if (node_responds(world, node) &&
             (once->busy || rng_chance(&once->rng, 1, IDLE_CLAIMS_IN)))
        send_claim(world, node);
}

/* --- Replies ---------------------------------------------------------------------------------- */

/* As listed in docs/hunts.md. */
static bool leaves_seq_unused(const struct result *result)
{
    const enum outcome outcome = result->outcome;
    return outcome == OUTCOME_STALE || outcome == OUTCOME_CONFLICT || outcome == OUTCOME_FULL ||
           outcome == OUTCOME_UNAVAILABLE || result->why == WHY_BANNED ||
           result->why == WHY_PAUSED || result->why == WHY_FINISHED || result->why == WHY_CUTOFF ||
           (outcome == OUTCOME_NOT_OPEN && !result->replayed && result->definition_version == 0);
}

static bool record_answer(struct world *world, uint64_t request_id, bool known, bool refused)
{
    struct world_once *once = world->once;
    if (request_id <= REQUEST_IDS || request_id > REQUEST_IDS + once->count)
        return false;
    struct once_request *request = &once->history[request_id - REQUEST_IDS - 1];
    if (request->answered_us != 0)
        world_fail(world, "a request was answered twice");
    request->answered_us = world->now_us;
    if (known)
        request->answer = refused ? ONCE_REFUSED : ONCE_DONE;
    return true;
}

bool once_replied(struct world *world, const struct reply *reply)
{
    return record_answer(world, reply->request_id, reply->result.outcome != OUTCOME_UNAVAILABLE,
                         leaves_seq_unused(&reply->result));
}

bool once_answered(struct world *world, const struct effect *effect)
{
    const struct query_reply *reply = effect->queried.reply;
    const bool known = reply->status == STATUS_OK;
    return record_answer(world, effect->queried.request_id, known,
                         known && reply->done.status != STATUS_OK);
}

/* --- Checks ----------------------------------------------------------------------------------- */

static struct once_request *request_at(const struct world_once *once, unsigned long position)
{
    CHECK(position >= 1 && position <= once->count);
    return &once->history[position - 1];
}

static void count_judgements(struct world *world, const struct play *play)
{
    const struct world_once *once = world->once;
    size_t count;
    const struct occurrence *list = play_occurrences(play, &count);
    for (const struct occurrence *each = list; each < list + count; each++) {
        if (!player_id_equal(&each->player, &once->player) || each->expected.replayed ||
            leaves_seq_unused(&each->expected))
            continue;
        struct once_request *claim = request_at(once, each->seq);
        claim->effects++;
        if (world_mutate(world, WORLD_REFUSE_JUDGED))
            claim->answer = ONCE_REFUSED;
    }
}

static void follow_names(struct world *world, const struct model *model)
{
    const struct world_once *once = world->once;
    uint64_t latest_sent_us = 0;
    for (uint32_t i = 0;; i++) {
        const char *text = model_name_at(model, once->hunt->number, &once->player, i);
        if (text == NULL)
            return;
        struct once_request *name = request_at(once, strtoul(text, NULL, 10));
        name->effects += world_mutate(world, WORLD_REPEAT_NAME) ? 2 : 1;
        if (name->answer == ONCE_DONE && name->answered_us < latest_sent_us)
            world_fail(world, "name %s replaced one that was sent after its acknowledgement", text);
        if (name->sent_us > latest_sent_us)
            latest_sent_us = name->sent_us;
    }
}

void once_check(struct world *world, const struct play *play)
{
    static const char *const answers[] = {
        [ONCE_UNKNOWN] = "left open", [ONCE_DONE] = "acknowledged", [ONCE_REFUSED] = "refused"};
    const struct world_once *once = world->once;
    if (once->hunt == NULL || once->hunt->ending)
        return;
    count_judgements(world, play);
    follow_names(world, play_model(play));
    for (uint32_t position = 1; position <= once->count; position++) {
        const struct once_request *request = request_at(once, position);
        if (request->kind == ONCE_CORRECTION)
            continue;
        const bool right = request->answer == ONCE_UNKNOWN
                               ? request->effects <= 1
                               : request->effects == (request->answer == ONCE_DONE);
        if (!right)
            world_fail(world, "%s %u was sent once, at %u ms, and %s, but took effect %u times",
                       request->kind == ONCE_NAME ? "name" : "claim", position,
                       (unsigned)(request->sent_us / 1000), answers[request->answer],
                       request->effects);
        world->report->once_done += request->answer == ONCE_DONE;
        world->report->once_refused += request->answer == ONCE_REFUSED;
        world->report->once_in_doubt += request->answer == ONCE_UNKNOWN && request->effects == 1;
    }
}
