/* The phase with a noisy neighbour. In some worlds the random faults end early. Once the cluster
 * has healed, a greedy hunt exhausts everything that it can reach, beside an honest one. Then an
 * administrator deletes the greedy hunt.
 *
 * Uses its own random stream, so that a seed's other draws are unaffected. */
#include "tests/sim/world/world_noisy.h"

#include <stdio.h>
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/base/hash.h"
#include "tests/lib/sample_files.h"

/* The base of this module's request ids. The operation is added. */
#define REQUEST_IDS (UINT64_C(1) << 38)

#define REPLY_US_MAX UINT64_C(15000000)

static const struct emoji applause = {.length = 4, .text = "\xf0\x9f\x91\x8f"};

void noisy_draw(struct world *world)
{
    struct world_noisy *noisy = &world->noisy;
    const struct world_options *options = &world->options;
    rng_init(&noisy->rng, options->seed * UINT64_C(0x9e3779b97f4a7c15) + 6565);
    const bool drawn = rng_chance(&noisy->rng, 1, 25) && options->outage == OUTAGE_ANY &&
                       options->nodes <= REPLICAS_MAX && !options->plain && options->level == 0;
    /* A single node answers most requests at once, so its queues never fill. */
    noisy->happens = (options->noisy || drawn) && options->nodes >= 3;
    if (!noisy->happens)
        return;
    /* A flood must fit into one epoch, and a deletion takes dozens of them. */
    world->climate.epoch_ms = (uint32_t)rng_between(&noisy->rng, 500, 1000);
    world->climate.tail_bytes_max = TAIL_BYTES_MAX;
    if (world->climate.ranges > 4)
        world->climate.ranges = 4;
    /* A range is soon full, but a ninth of what the other hunts leave is enough for the honest one.
     */
    if (world->climate.hunts > 3)
        world->climate.hunts = 3;
    world->climate.players_max = 280 * world->climate.ranges;
}

/* --- Replies ---------------------------------------------------------------------------------- */

static struct tally *find_tally(const struct world *world, uint64_t request_id)
{
    struct noisy *noisy = world->noisy.phase;
    return noisy != NULL && request_id - REQUEST_IDS < OPERATIONS
               ? &noisy->tallies[request_id - REQUEST_IDS]
               : NULL;
}

/* `error` is NULL for a success. */
static void count(struct world *world, struct tally *tally, const char *error)
{
    CHECK(tally->waiting > 0);
    tally->waiting--;
    if (error == NULL)
        tally->accepted++;
    else if (tally->refusal != NULL && strstr(tally->refusal, error) != NULL)
        tally->refused++;
    else
        world_fail(world, "G14: %s got `%s`, while the greedy hunt was after %s",
                   tally == &world->noisy.phase->tallies[GREEDY] ? "a greedy request" : tally->name,
                   error, world->noisy.phase->tallies[GREEDY].name);
}

static const char *error_of(enum status status)
{
    return status == STATUS_OK ? NULL : status_name(status);
}

bool noisy_replied(struct world *world, const struct reply *reply)
{
    struct tally *tally = find_tally(world, reply->request_id);
    if (tally == NULL)
        return false;
    const enum outcome outcome = reply->result.outcome;
    const bool counts = outcome_accepted(outcome) || outcome == OUTCOME_REACTED ||
                        (outcome == OUTCOME_NOTHING && tally->action.request == REQUEST_ANSWER);
    if (counts && reply->request_id != REQUEST_IDS + GREEDY)
        clients_remember(world, &tally->action, &reply->result);
    count(world, tally, counts ? NULL : outcome_name(outcome));
    return true;
}

bool noisy_queried(struct world *world, const struct effect *effect)
{
    struct tally *tally = find_tally(world, effect->queried.request_id);
    if (tally == NULL)
        return false;
    const struct query_reply *reply = effect->queried.reply;
    enum status status = reply->status;
    if (status == STATUS_OK && tally->kind == EVENT_CORRECT)
        status = reply->corrected.status;
    else if (status == STATUS_OK && tally->kind == EVENT_PLAYER_COMMAND)
        status = reply->done.status;
    count(world, tally, error_of(status));
    return true;
}

void noisy_defined(struct world *world, const struct effect *effect)
{
    static const char *const limits[] = {[ORGANISER_LIMIT_REQUESTS] = "too many requests",
                                         [ORGANISER_LIMIT_CHANGES] = "too many changes",
                                         [ORGANISER_LIMIT_BYTES] = "too many bytes",
                                         [ORGANISER_LIMIT_FILES] = "too many files"};
    struct tally *tally = find_tally(world, effect->defined.request_id);
    if (tally == NULL)
        return;
    const char *error = error_of(effect->defined.status);
    if (effect->defined.limit != ORGANISER_LIMIT_NONE) {
        error = limits[effect->defined.limit];
        tally->retry_after_ms = effect->defined.retry_after_ms;
    }
    count(world, tally, effect->defined.missing_count > 0 ? "missing ranges" : error);
}

static bool is_answered(struct world *world)
{
    for (uint32_t i = 0; i < OPERATIONS; i++) {
        if (world->noisy.phase->tallies[i].waiting > 0)
            return false;
    }
    return true;
}

void noisy_await(struct noisy *noisy)
{
    if (!world_await(noisy->world, is_answered, REPLY_US_MAX))
        world_fail(noisy->world, "G14: a request got no reply, while the greedy hunt was after %s",
                   noisy->tallies[GREEDY].name);
}

/* --- Requests --------------------------------------------------------------------------------- */

struct node *noisy_any_node(struct noisy *noisy)
{
    return &noisy->world->nodes[rng_below(noisy->rng, noisy->world->options.nodes)];
}

uint32_t noisy_range_of(const struct noisy *noisy, const struct player_id *player)
{
    return hash_range(hash_player(player), noisy->world->settings.ranges);
}

void noisy_send(struct noisy *noisy, enum operation operation, struct node *node,
                struct cluster_event event)
{
    struct tally *tally = &noisy->tallies[operation];
    if (node == NULL)
        world_fail(noisy->world, "G14: a group lost its leader, while the greedy hunt was after %s",
                   noisy->tallies[GREEDY].name);
    if (node == NULL || noisy->world->report->failed)
        return;
    tally->kind = event.kind;
    tally->waiting += event.kind == EVENT_ACTIONS ? event.actions.count : 1;
    if (event.kind == EVENT_ACTIONS)
        tally->action = event.actions.list[0];
    call_set_request_id(&event, REQUEST_IDS + operation);
    node_event(noisy->world, node, &event);
}

void noisy_join(struct noisy *noisy, enum operation operation, struct node *node,
                const struct played_hunt *hunt, const struct player_id *player)
{
    const struct player_command join = {
        .kind = RECORD_ENTER, .hunt = hunt->number, .player = *player, .bytes = ENTER_NAME_AT};
    noisy_send(noisy, operation, node,
               (struct cluster_event){.kind = EVENT_PLAYER_COMMAND, .command.what = &join});
}

struct player_id noisy_erase(struct noisy *noisy, enum operation operation, struct node *node,
                             const struct played_hunt *hunt, const struct player_id *player)
{
    const struct player_id other = call_new_player(noisy->world, noisy_range_of(noisy, player));
    struct player_command erasure = {
        .kind = RECORD_ERASE, .hunt = hunt->number, .player = *player, .bytes = sizeof other.bytes};
    memcpy(erasure.body, other.bytes, sizeof other.bytes);
    noisy_send(noisy, operation, node,
               (struct cluster_event){.kind = EVENT_PLAYER_COMMAND, .command.what = &erasure});
    return other;
}

void noisy_correct(struct noisy *noisy, enum operation operation, enum sender sender,
                   struct correction correction)
{
    correction.reason.role = sender == BY_ORGANISER ? AUTHOR_ORGANISER : AUTHOR_ADMIN;
    noisy_send(noisy, operation,
               world_range_leader(noisy->world, noisy_range_of(noisy, &correction.player)),
               (struct cluster_event){.kind = EVENT_CORRECT, .correct.correction = &correction});
}

void noisy_list_players(struct noisy *noisy, enum operation operation, struct node *node,
                        const struct played_hunt *hunt)
{
    const struct query query = {
        .kind = QUERY_PLAYERS, .hunt = hunt->number, .limit = 10, .order = PLAYERS_JOINED};
    noisy_send(noisy, operation, node, (struct cluster_event){.kind = EVENT_QUERY, .query = query});
}

void noisy_publish(struct noisy *noisy, enum operation operation, enum sender sender,
                   struct definition *definition)
{
    const struct cluster_event event = {
        .kind = EVENT_DEFINE,
        .define = {.definition = definition, .by_organiser = sender == BY_ORGANISER}};
    noisy_send(noisy, operation, world_system_leader(noisy->world), event);
    definition_free(definition);
}

void noisy_command(struct noisy *noisy, enum operation operation, enum sender sender,
                   struct hunt_command command)
{
    command.by_organiser = sender == BY_ORGANISER;
    noisy_send(noisy, operation, world_system_leader(noisy->world),
               (struct cluster_event){.kind = EVENT_HUNT, .hunt_command = command});
}

struct hunt_command noisy_new_message(struct noisy *noisy, const struct played_hunt *hunt)
{
    const int bytes = snprintf(noisy->text, sizeof noisy->text, "%u", (unsigned)++noisy->serial);
    return (struct hunt_command){.kind = HUNT_SET_MESSAGE,
                                 .hunt = hunt->number,
                                 .text = (const uint8_t *)noisy->text,
                                 .text_bytes = (size_t)bytes};
}

struct hunt_command noisy_new_picture(struct noisy *noisy, const struct played_hunt *hunt,
                                      uint32_t bytes)
{
    const struct file_info file = sample_file(++noisy->serial, bytes);
    return (struct hunt_command){.kind = HUNT_PUT_FILE,
                                 .hunt = hunt->number,
                                 .file = file,
                                 .content = sample_content(&file)};
}

struct definition *noisy_definition(struct noisy *noisy, const char *name, uint32_t quota,
                                    uint16_t treasures)
{
    struct definition *definition = clients_plain_hunt(name, treasures);
    const int bytes = snprintf(noisy->text, sizeof noisy->text, "%u", (unsigned)++noisy->serial);
    definition->title = definition_text(definition, noisy->text, (size_t)bytes);
    CHECK(code_set(&definition->join.code, "WELCOME", strlen("WELCOME")) == STATUS_OK);
    definition->join.max = quota;
    definition->emoji[definition->emoji_count++] = applause;
    return definition;
}

struct action noisy_claim(const struct played_hunt *hunt, const struct player_id *player,
                          uint32_t seq, uint16_t treasure)
{
    return (struct action){.kind = ACTION_CLAIM,
                           .hunt = hunt->number,
                           .generation = 1,
                           .seq = seq,
                           .player = *player,
                           .x = PLAIN_SPACING * treasure};
}

struct action noisy_reaction(const struct played_hunt *hunt, const struct player_id *player,
                             uint32_t seq, const struct player_id *to)
{
    return (struct action){.kind = ACTION_REACTION,
                           .hunt = hunt->number,
                           .generation = 1,
                           .seq = seq,
                           .player = *player,
                           .to = *to,
                           .emoji = applause};
}

/* --- The phase -------------------------------------------------------------------------------- */

static bool preferred_leaders_serve(struct world *world)
{
    const struct placement *placement =
        system_state_placement(cluster_system(world->nodes[0].core));
    for (uint32_t range = 0; range < world->settings.ranges; range++) {
        const struct placed_replica *preferred = placement_leader(placement, range);
        const struct node *leader = world_range_leader(world, range);
        if (leader == NULL || (preferred != NULL && preferred->node != leader->id))
            return false;
    }
    return true;
}

/* Seconds after an election, the winner transfers leadership to the preferred leader. A correction
 * that meets the transfer fails, and the clients of this phase do not retry. */
static void await_lasting_leaders(struct world *world)
{
    world_await_stable(world);
    if (!world_await(world, preferred_leaders_serve, REPLY_US_MAX))
        world_fail(world, "liveness: a range is not led by its preferred leader");
}

void noisy_restart(struct noisy *noisy, uint32_t backlog_bytes)
{
    struct world *world = noisy->world;
    world->caps.core.backlog_bytes = backlog_bytes;
    for (uint32_t i = 0; i < world->options.nodes && !world->report->failed; i++) {
        node_crash(world, &world->nodes[i]);
        world->nodes[i].restart_us = world->now_us;
    }
    await_lasting_leaders(world);
}

static void appoint_organiser(struct noisy *noisy, const struct played_hunt *hunt)
{
    if (noisy->world->report->failed)
        return;
    const struct organiser organiser = {.token_hash = {(uint8_t)hunt->number},
                                        .players_max = hunt->definition->join.max};
    noisy_command(noisy, GREEDY, BY_ADMIN,
                  (struct hunt_command){
                      .kind = HUNT_SET_ORGANISER, .hunt = hunt->number, .organiser = organiser});
}

static struct definition *hoarder_definition(struct noisy *noisy)
{
    struct definition *definition =
        noisy_definition(noisy, "hoarder", HOARDER_PLAYERS, HOARDER_TREASURES);
    for (; definition->emoji_count < EMOJI_MAX; definition->emoji_count++) {
        struct emoji *emoji = &definition->emoji[definition->emoji_count];
        *emoji = applause;
        emoji->text[3] = (char)(emoji->text[3] + definition->emoji_count);
    }
    return definition;
}

static void create_hunts(struct noisy *noisy)
{
    struct world *world = noisy->world;
    const uint32_t first = world->hunt_count;
    noisy->honest = clients_create_scripted(world, honest_definition(noisy));
    noisy->greedy =
        clients_create_scripted(world, noisy_definition(noisy, "greedy", noisy->quota, 1));
    noisy->hoarder = clients_create_scripted(world, hoarder_definition(noisy));
    for (uint32_t i = 0; i < ACCOMPLICES; i++) {
        char name[16];
        (void)snprintf(name, sizeof name, "accomplice%u", (unsigned)i);
        noisy->accomplices[i] = clients_create_scripted(world, noisy_definition(noisy, name, 1, 1));
    }
    world_await_stable(world);
    for (uint32_t i = first; i < world->hunt_count; i++)
        appoint_organiser(noisy, &world->hunts[i]);
    noisy_await(noisy);
}

void noisy_run(struct world *world)
{
    struct noisy noisy = {.world = world, .rng = &world->noisy.rng};
    noisy.tallies[GREEDY].name = "nothing yet";
    await_lasting_leaders(world);
    if (world->report->failed)
        return;
    world->noisy.phase = &noisy;
    noisy.quota = GREEDY_PLAYERS;
    noisy.range = (uint32_t)rng_below(noisy.rng, world->settings.ranges);
    create_hunts(&noisy);
    honest_begin(&noisy);
    greedy_run(&noisy);
    for (uint32_t i = 0; i < GREEDY; i++) {
        if (noisy.tallies[i].accepted == 0)
            world_fail(world, "G14: %s was never exercised", noisy.tallies[i].name);
        world->report->honest_requests += noisy.tallies[i].accepted;
    }
    world->report->noisy = 1;
    world->noisy.phase = NULL;
}
