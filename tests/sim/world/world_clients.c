/* The clients of a simulated world: players, who send requests, lose replies and retry with the
 * same seq until they have a result; and the organiser who uploads new versions of the hunts. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/base/hash.h"
#include "cluster/step/hunts/rollout.h"
#include "tests/sim/lib/generate_questions.h"
#include "tests/sim/lib/generate_routes.h"
#include "tests/sim/world/world_versions.h"

#define PLAYERS_PER_HUNT 24
#define PATIENCE_US      UINT64_C(800000) /* retry timeout */
#define REQUESTS_MAX     200              /* open at a time */
#define ADOPT_US         5000             /* how often the players look for new versions */

static struct definition *new_version(struct world *world, struct played_hunt *hunt)
{
    if (hunt->rush)
        return rush_definition(world, hunt->name);
    const struct generate_hunt spec = {
        .name = hunt->name,
        .features =
            world->climate.features | (world->options.codes ? GENERATE_CODES | GENERATE_MISSES : 0),
        .treasures = (uint16_t)rng_between(&world->rng, 4, 16),
        .start_ms = (int64_t)(WORLD_START_US / 1000),
        .length_ms = (int64_t)world->options.seconds * 1000,
    };
    if (hunt->definition == NULL)
        hunt->next_id = spec.treasures;
    struct definition *definition =
        hunt->definition != NULL
            ? generate_next(&world->rng, &spec, hunt->definition, &hunt->next_id)
            : generate_definition(&world->rng, &spec);
    if (world->options.routes)
        generate_routes(&world->rng, &spec, hunt->players, definition);
    if (world->options.questions)
        generate_questions(&world->rng, definition);
    photos_choose(world, definition);
    timers_choose(world, hunt->definition, definition);
    return definition;
}

/* With only its end and its freeze changed, it is logged as an amendment. */
static struct definition *same_version(const struct played_hunt *hunt)
{
    struct definition *definition = definition_copy(hunt->definition);
    CHECK(definition != NULL);
    definition->instance = 0;
    definition->resumes = 0;
    definition->keeps_freeze = false;
    definition->pauses.count = 0;
    return definition;
}

static void want_version(struct world *world, struct played_hunt *hunt)
{
    const bool amends = hunt->definition != NULL && rng_chance(&world->rng, 1, 4);
    hunt->wanted = amends ? same_version(hunt) : new_version(world, hunt);
    frozen_choose(world, hunt);
    final_choose(world, hunt);
    runs_choose(world, hunt);
}

static struct played_hunt *add_hunt(struct world *world, const char *name)
{
    CHECK(world->hunt_count < WORLD_HUNTS_MAX);
    struct played_hunt *hunt = &world->hunts[world->hunt_count++];
    (void)snprintf(hunt->name, sizeof hunt->name, "%.15s", name);
    world->report->hunts++;
    return hunt;
}

void clients_create(struct world *world, const char *name)
{
    struct played_hunt *hunt = add_hunt(world, name);
    hunt->rush = world->rush.happens &&
                 (world->hunt_count == world->climate.hunts || hunt == world->runs.hunt);
    want_version(world, hunt);
    hunt->put_us = world->now_us + rng_below(&world->rng, 1000000);
}

struct played_hunt *clients_succeed(struct world *world, struct played_hunt *hunt)
{
    struct played_hunt *next = add_hunt(world, hunt->name);
    next->scripted = hunt->scripted;
    next->rush = hunt->rush;
    next->next_id = hunt->next_id;
    next->wanted = hunt->wanted;
    next->put_us = hunt->put_us;
    next->put_waits = hunt->put_waits;
    next->put_request_id = hunt->put_request_id;
    hunt->ending = hunt->succeeded = true;
    hunt->wanted = NULL;
    hunt->put_waits = false;
    world->next_adopt_us = world->now_us;
    return next;
}

struct name clients_plain_id(uint16_t treasure)
{
    struct name id = {0};
    char text[16];
    const int length = snprintf(text, sizeof text, "t%u", (unsigned)treasure);
    CHECK(name_set(&id, text, (size_t)length) == STATUS_OK);
    return id;
}

struct definition *clients_plain_hunt(const char *name, uint16_t treasures)
{
    struct definition *definition = definition_new(treasures);
    CHECK(definition != NULL && name_set(&definition->hunt, name, strlen(name)) == STATUS_OK);
    definition->treasure_count = treasures;
    for (uint16_t i = 0; i < treasures; i++)
        definition->treasures[i] = (struct treasure){
            .id = clients_plain_id(i), .x = PLAIN_SPACING * i, .radius = 10, .points = 100};
    return definition;
}

void clients_upload(struct world *world, struct played_hunt *hunt, struct definition *definition)
{
    CHECK(hunt->wanted == NULL);
    hunt->wanted = definition;
    hunt->put_us = world->now_us;
}

struct played_hunt *clients_create_scripted(struct world *world, struct definition *definition)
{
    struct played_hunt *hunt = add_hunt(world, definition->hunt.text);
    hunt->scripted = true;
    clients_upload(world, hunt, definition);
    return hunt;
}

void clients_start(struct world *world)
{
    for (uint32_t i = 0; i < world->climate.hunts; i++) {
        char name[16];
        (void)snprintf(name, sizeof name, "hunt%u", (unsigned)i);
        clients_create(world, name);
    }
    world->next_redefine_us = 1000000 + UINT64_C(1000) * world->climate.redefine_every_ms;
    if (world->options.single)
        world->next_redefine_us = UINT64_MAX;
    world->next_request_us = 200000;
    world->retry_us = UINT64_MAX;
    rng_init(&world->numbers, world->options.seed);
}

static void request_free(struct request *request)
{
    free(request);
}

void clients_free(struct world *world)
{
    for (uint32_t i = 0; i < world->hunt_count; i++) {
        definition_free(world->hunts[i].wanted);
        definition_free(world->hunts[i].definition);
        generate_players_free(world->hunts[i].players);
    }
    while (world->requests != NULL) {
        struct request *request = world->requests;
        world->requests = request->next;
        request_free(request);
    }
}

static struct node *any_node(struct world *world)
{
    return &world->nodes[rng_below(&world->rng, world->options.nodes)];
}

/* During a split, a load balancer would soon find the side on which a player's range works. */
static struct node *node_for(struct world *world, const struct request *request)
{
    const uint64_t hash = hash_player(&request->actions[0].player);
    struct node *leader = world->lasting.side != 0 && rng_chance(&world->rng, 3, 4)
                              ? world_range_leader(world, hash_range(hash, world->settings.ranges))
                              : NULL;
    return leader != NULL ? leader : any_node(world);
}

/* Sends the request's unanswered actions to a random node, and schedules a retry. */
static void send_request(struct world *world, struct request *request)
{
    struct node *node = node_for(world, request);
    request->retry_us =
        world->now_us + regions_extend_us(world, PATIENCE_US, 2) + rng_below(&world->rng, 200000);
    if (node->core == NULL || faults_paused(world, node))
        return;
    struct action actions[REQUEST_ACTIONS_MAX];
    uint32_t count = 0;
    /* Each attempt has a new request id, because its actions are renumbered. */
    request->request_id = ++world->next_request_id;
    request->node = node->number;
    for (uint32_t i = 0; i < request->count; i++) {
        if (!request->done[i]) {
            request->indexes[count] = i;
            actions[count++] = request->actions[i];
        }
    }
    request->unanswered = count;
    const struct cluster_event event = {
        .kind = EVENT_ACTIONS,
        .actions = {.request_id = request->request_id, .list = actions, .count = count},
    };
    delays_requested(world, node, request->request_id, count);
    node_event(world, node, &event);
}

static int64_t client_time_ms(const struct world *world)
{
    return (int64_t)((WORLD_START_US + world->now_us) / 1000);
}

static void misnumber(struct world *world, struct action *action)
{
    if (rng_chance(&world->numbers, 1, 20))
        action->seq = SEQ_MAX - (uint32_t)rng_below(&world->numbers, SEQS_GUARDED);
}

void clients_send(struct world *world, const struct action *actions, uint32_t count)
{
    if (world->open_requests >= REQUESTS_MAX)
        return;
    struct request *request = calloc(1, sizeof *request);
    CHECK(request != NULL && count <= REQUEST_ACTIONS_MAX);
    request->count = request->waiting = count;
    memcpy(request->actions, actions, count * sizeof *actions);
    world->report->actions += count;
    request->next = world->requests;
    world->requests = request;
    world->open_requests++;
    send_request(world, request);
    if (request->retry_us < world->retry_us)
        world->retry_us = request->retry_us;
}

static void new_request(struct world *world)
{
    struct played_hunt *hunt = &world->hunts[rng_below(&world->rng, world->hunt_count)];
    if (!hunt->known || world->open_requests >= REQUESTS_MAX)
        return;
    struct action actions[REQUEST_ACTIONS_MAX];
    const uint32_t count = (uint32_t)rng_between(&world->rng, 1, REQUEST_ACTIONS_MAX);
    for (uint32_t i = 0; i < count; i++) {
        generate_action(hunt->players, &world->rng, client_time_ms(world), &actions[i]);
        if (world->options.misnumbered)
            misnumber(world, &actions[i]);
    }
    clients_send(world, actions, count);
}

/* Frees answered requests, and computes when the next retry is due. */
static void drop_answered(struct world *world)
{
    struct request **link = &world->requests;
    world->retry_us = UINT64_MAX;
    world->request_answered = false;
    world->replied = NULL;
    while (*link != NULL) {
        struct request *request = *link;
        if (request->waiting > 0) {
            if (request->retry_us < world->retry_us)
                world->retry_us = request->retry_us;
            link = &request->next;
            continue;
        }
        *link = request->next;
        request_free(request);
        world->open_requests--;
    }
}

void clients_remember(struct world *world, const struct action *action, const struct result *result)
{
    if (world->acknowledged == world->acknowledged_capacity) {
        world->acknowledged_capacity =
            world->acknowledged_capacity == 0 ? 256 : 2 * world->acknowledged_capacity;
        world->acknowledgements =
            realloc(world->acknowledgements,
                    world->acknowledged_capacity * sizeof *world->acknowledgements);
        CHECK(world->acknowledgements != NULL);
    }
    world->acknowledgements[world->acknowledged++] =
        (struct acknowledgement){.action = *action, .result = *result};
    world->acknowledgements[world->acknowledged - 1].result.treasure_id = NULL;
}

/* During a lasting outage the players give up soon, or they would do nothing but retry. */
static void retry_soon(struct world *world, struct request *request)
{
    if (world->lasting.under_way && rng_chance(&world->rng, 1, 2)) {
        request->waiting = 0;
        world->request_answered = true;
        return;
    }
    const uint64_t soon = world->now_us + rng_between(&world->rng, 1000, 100000);
    if (soon < request->retry_us)
        request->retry_us = soon;
    if (soon < world->retry_us)
        world->retry_us = soon;
}

static void handle_result(struct world *world, struct request *request, uint32_t at,
                          const struct result *result)
{
    const struct action *action = &request->actions[at];
    if (result->outcome == OUTCOME_UNAVAILABLE) {
        world->report->unavailable++;
        return;
    }
    if (!player_id_equal(&result->player, &action->player) || result->seq != action->seq) {
        world_fail(world, "a reply does not match the action that was sent");
        return;
    }
    /* The seq is not consumed, so some players retry until the hunt resumes. */
    if (result->why == WHY_PAUSED && hunt_commands_insist(world)) {
        clients_remember(world, action, result);
        return;
    }
    if (result->why == WHY_UPLOAD && photos_upload_again(world, &request->actions[at])) {
        clients_remember(world, action, result);
        return;
    }
    request->done[at] = true;
    request->waiting--;
    world->request_answered |= request->waiting == 0;
    world->report->acknowledged++;
    world->report->replays += result->replayed;
    world->report->outcomes[result->outcome]++;
    clients_remember(world, action, result);
    for (uint32_t i = 0; i < world->hunt_count; i++) {
        if (world->hunts[i].known && world->hunts[i].number == action->hunt)
            generate_learn(world->hunts[i].players, result);
    }
    world_fold(world, result->hlc);
    world_fold(world, (uint64_t)result->outcome);
}

/* Returns NULL if the reply is to an abandoned attempt. Replies to one request arrive together. */
static struct request *find_request(struct world *world, const struct node *node,
                                    uint64_t request_id)
{
    struct request *request = world->replied;
    if (request != NULL && request->request_id == request_id && request->node == node->number)
        return request;
    request = world->requests;
    while (request != NULL && (request->request_id != request_id || request->node != node->number))
        request = request->next;
    if (request != NULL)
        world->replied = request;
    return request;
}

void clients_replied(struct world *world, struct node *node, const struct reply *reply)
{
    delays_answered(world, node, reply);
    if (thief_answered(world, node, reply))
        return;
    if (!world->quiet && rng_chance(&world->rng, world->climate.reply_loss_percent, 100))
        return;
    struct request *request = find_request(world, node, reply->request_id);
    if (request == NULL)
        return;
    const uint32_t at = request->indexes[reply->index];
    if (!request->done[at])
        handle_result(world, request, at, &reply->result);
    /* A client gets the results of a request together. */
    if (--request->unanswered == 0 && request->waiting > 0)
        retry_soon(world, request);
}

/* Retries the requests that are due. Sending may deliver replies but never frees a request, so the
 * iteration is safe. */
static void retry_due(struct world *world)
{
    for (struct request *request = world->requests; request != NULL; request = request->next) {
        if (request->waiting > 0 && world->now_us >= request->retry_us)
            send_request(world, request);
    }
}

/* A lagging node may still have a deleted hunt under this name. */
static bool is_of_another(const struct world *world, const struct played_hunt *hunt,
                          uint16_t number)
{
    for (const struct played_hunt *other = world->hunts; other < hunt; other++) {
        if (other->succeeded && other->number == number)
            return true;
    }
    return false;
}

/* Gives the players the active version, with its treasure numbers, from the system group. */
static void adopt_active(struct world *world, struct played_hunt *hunt)
{
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        const struct cluster *core = world->nodes[i].core;
        if (core == NULL)
            continue;
        const struct hunt *known =
            hunt->known ? system_state_hunt(cluster_system(core), hunt->number) : NULL;
        if (known != NULL && known->newest <= hunt->version)
            continue;
        known = system_state_find_hunt(cluster_system(core), hunt->name);
        const struct hunt_version *active = known != NULL ? hunt_newest_active(known) : NULL;
        if (active == NULL || active->version <= hunt->version ||
            is_of_another(world, hunt, known->number))
            continue;
        uint8_t *bytes = malloc(definition_bytes(active->definition));
        CHECK(bytes != NULL);
        struct writer writer;
        writer_init(&writer, bytes, definition_bytes(active->definition));
        definition_encode(active->definition, &writer);
        struct definition *copy = NULL;
        CHECK(definition_decode(&copy, bytes, writer.used) == STATUS_OK);
        free(bytes);
        if (hunt->players == NULL)
            hunt->players =
                generate_players_new(&world->rng, PLAYERS_PER_HUNT, known->number, copy);
        else
            generate_change(hunt->players, copy);
        if (world->options.high && !hunt->known)
            generate_high_seqs(hunt->players);
        if (world->options.questions)
            generate_named_claims(hunt->players);
        timers_adopt(world, hunt);
        definition_free(hunt->definition);
        hunt->definition = copy;
        hunt->number = known->number;
        hunt->version = active->version;
        hunt->known = true;
        if (hunt->version > world->report->versions_max)
            world->report->versions_max = hunt->version;
        world_trace(world, "%s: version %u is active from epoch %llu", hunt->name, active->version,
                    (unsigned long long)active->active_from_epoch);
    }
}

void clients_defined(struct world *world, const struct effect *effect)
{
    for (uint32_t i = 0; i < world->hunt_count; i++) {
        struct played_hunt *hunt = &world->hunts[i];
        if (!hunt->put_waits || hunt->put_request_id != effect->defined.request_id)
            continue;
        world_trace(world, "%s: upload: %s", hunt->name, status_name(effect->defined.status));
        versions_answered(world, hunt->name, effect);
        hunt->put_waits = false;
        hunt->put_us = world->now_us + rng_between(&world->rng, 10000, 300000);
        if (effect->defined.status == STATUS_OK && hunt->repeats > 0 && !world->quiet) {
            hunt->repeats--;
            hunt->put_us = world->now_us;
        } else if (effect->defined.status == STATUS_OK ||
                   effect->defined.status == STATUS_INVALID) {
            definition_free(hunt->wanted);
            hunt->wanted = NULL;
        }
    }
}

/* A node forwards an upload to the system group's leader, if it knows one. */
static struct node *system_leader_of(struct world *world, struct node *entry_node)
{
    const uint64_t leader = entry_node->core != NULL ? cluster_system_leader(entry_node->core) : 0;
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        if (world->nodes[i].id == leader)
            return &world->nodes[i];
    }
    return entry_node;
}

static void put_hunt(struct world *world, struct played_hunt *hunt)
{
    struct node *node = system_leader_of(world, any_node(world));
    /* An organiser who always gave up before a rollout can finish would upload for ever. So once
     * the faults have ended, a repeated upload gets as long as a node may take to answer it. */
    const uint64_t patience_us =
        world->quiet && hunt->put_waits ? UINT64_C(1000) * ROLLOUT_ANSWER_MS : 0;
    hunt->put_us = world->now_us + regions_extend_us(world, patience_us + 2 * PATIENCE_US, 24);
    if (node->core == NULL || faults_paused(world, node))
        return;
    hunt->put_waits = true;
    hunt->put_request_id = ++world->next_request_id;
    const struct cluster_event event = {
        .kind = EVENT_DEFINE,
        .define = {.request_id = hunt->put_request_id,
                   .definition = hunt->wanted,
                   .by_organiser = runs_by_organiser(world, node, hunt),
                   .allow_missing = rng_chance(&world->rng, 2, 3)},
    };
    node_event(world, node, &event);
}

void clients_redefine_all(struct world *world, uint64_t within_us)
{
    for (uint32_t i = 0; i < world->hunt_count && !world->options.single; i++) {
        struct played_hunt *hunt = &world->hunts[i];
        if (hunt->wanted != NULL || hunt->ending || hunt->scripted)
            continue;
        want_version(world, hunt);
        hunt->put_us = world->now_us + rng_below(&world->rng, within_us);
    }
}

static void wake_hunts(struct world *world)
{
    const bool adopts = world->now_us >= world->next_adopt_us;
    if (adopts)
        world->next_adopt_us = world->now_us + ADOPT_US;
    for (uint32_t i = 0; i < world->hunt_count; i++) {
        struct played_hunt *hunt = &world->hunts[i];
        if (adopts && !hunt->succeeded)
            adopt_active(world, hunt);
        if (hunt->wanted != NULL && world->now_us >= hunt->put_us)
            put_hunt(world, hunt);
    }
    if (world->draining || world->now_us < world->next_redefine_us)
        return;
    world->next_redefine_us = world->now_us + UINT64_C(1000) * world->climate.redefine_every_ms;
    struct played_hunt *hunt = &world->hunts[rng_below(&world->rng, world->hunt_count)];
    if (hunt->wanted == NULL && !hunt->ending && !hunt->scripted) {
        want_version(world, hunt);
        hunt->put_us = world->now_us;
    }
}

uint64_t clients_next_us(const struct world *world)
{
    uint64_t next = world->draining ? UINT64_MAX : world->next_request_us;
    if (world->retry_us < next)
        next = world->retry_us;
    for (uint32_t i = 0; i < world->hunt_count; i++) {
        if (world->hunts[i].wanted != NULL && world->hunts[i].put_us < next)
            next = world->hunts[i].put_us;
    }
    if (!world->draining && world->next_redefine_us < next)
        next = world->next_redefine_us;
    return next;
}

void clients_wake(struct world *world)
{
    const bool retries = world->now_us >= world->retry_us;
    bool changed = retries;
    wake_hunts(world);
    if (retries)
        retry_due(world);
    if (!world->draining && world->now_us >= world->next_request_us) {
        world->next_request_us =
            world->now_us +
            rng_between(&world->rng, 1, 2 * (uint64_t)world->climate.request_every_us);
        new_request(world);
        changed = true;
    }
    if (changed || world->request_answered)
        drop_answered(world);
}

bool clients_quiet(const struct world *world)
{
    for (uint32_t i = 0; i < world->hunt_count; i++) {
        if (world->hunts[i].wanted != NULL)
            return false;
    }
    return world->requests == NULL;
}
