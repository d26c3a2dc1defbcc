/* A hunt with `join.max`. New players keep joining it at any node. An administrator appoints and
 * revokes its organiser, and `max` is lowered and raised, also beyond the organiser's quota, which
 * must fail.
 *
 * No more than `max` players may join, from when the ranges hold no more slots than that. When the
 * faults are over, players join until one is turned away, and then there must be exactly `max`.
 *
 * Uses its own random stream, so that a seed's other draws are unaffected. */
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/ranges/range_state.h"
#include "tests/sim/world/world_calls.h"

#define EVERY_US UINT64_C(150000)
#define FILL_US  UINT64_C(60000000)

#define FILL_PLAYERS_MAX 100 /* more would lengthen the run */

static struct definition *define(struct world_quotas *quotas, uint32_t max)
{
    struct definition *definition = clients_plain_hunt("limited", 1);
    CHECK(code_set(&definition->join.code, "WELCOME", strlen("WELCOME")) == STATUS_OK);
    definition->join.max = quotas->max = max;
    definition->treasures[0].points = ++quotas->uploads;
    quotas->ceiling = max > quotas->ceiling ? max : quotas->ceiling;
    return definition;
}

void quotas_draw(struct world *world)
{
    struct world_quotas *quotas = &world->quotas;
    rng_init(&quotas->rng, world->options.seed * UINT64_C(0x9e3779b97f4a7c15) + 4141);
    quotas->next_us = UINT64_MAX;
    if (rng_chance(&quotas->rng, 1, 3) && !world->options.single)
        quotas_begin(world);
}

void quotas_begin(struct world *world)
{
    struct world_quotas *quotas = &world->quotas;
    if (quotas->hunt != NULL)
        return;
    const uint64_t max = rng_between(&quotas->rng, 1, rng_chance(&quotas->rng, 1, 2) ? 60 : 500);
    quotas->hunt = clients_create_scripted(world, define(quotas, (uint32_t)max));
    quotas->next_us = world->quiet ? UINT64_MAX : world->now_us;
}

static const struct hunt *hunt_at(const struct world *world, const struct node *node)
{
    return system_state_find_hunt(cluster_system(node->core), world->quotas.hunt->name);
}

/* --- While faults last ------------------------------------------------------------------------ */

static void join(struct world *world, struct node *node)
{
    struct world_quotas *quotas = &world->quotas;
    const uint32_t range = (uint32_t)rng_below(&quotas->rng, world->settings.ranges);
    const struct player_command command = {.kind = RECORD_ENTER,
                                           .hunt = quotas->hunt->number,
                                           .player = call_new_player(world, range),
                                           .bytes = ENTER_NAME_AT};
    node_event(
        world, node,
        &(struct cluster_event){.kind = EVENT_PLAYER_COMMAND,
                                .command = {.request_id = QUOTAS_REQUEST_ID, .what = &command}});
}

bool quotas_answered(struct world *world, const struct effect *effect)
{
    const struct query_reply *reply = effect->queried.reply;
    if (effect->queried.request_id != QUOTAS_REQUEST_ID)
        return false;
    world->report->admitted += reply->status == STATUS_OK && reply->done.status == STATUS_OK;
    if (world->report->admitted > world->quotas.ceiling)
        world_fail(world, "more than `join.max`, %u, players have joined", world->quotas.ceiling);
    return true;
}

static void change_organiser(struct world *world, struct node *leader)
{
    struct world_quotas *quotas = &world->quotas;
    const bool revokes = rng_chance(&quotas->rng, 1, 3);
    const uint32_t quota = (uint32_t)rng_between(&quotas->rng, 1, 2 * (uint64_t)quotas->max + 10);
    quotas->request_id = ++world->next_request_id;
    quotas->organiser = (struct organiser){.players_max = revokes ? 0 : quota};
    quotas->in_doubt = true;
    if (!revokes)
        memcpy(quotas->organiser.token_hash, &quotas->request_id, sizeof quotas->request_id);
    world_trace(world, "%s: organiser with quota %u", quotas->hunt->name,
                quotas->organiser.players_max);
    node_event(world, leader,
               &(struct cluster_event){
                   .kind = EVENT_HUNT,
                   .hunt_command = {.request_id = quotas->request_id,
                                    .kind = revokes ? HUNT_REVOKE_ORGANISER : HUNT_SET_ORGANISER,
                                    .hunt = quotas->hunt->number,
                                    .organiser = quotas->organiser}});
}

void quotas_defined(struct world *world, const struct effect *effect)
{
    if (effect->defined.request_id != world->quotas.request_id ||
        effect->defined.status != STATUS_OK)
        return;
    world->quotas.in_doubt = false;
    world->report->organisers++;
}

static void check_organiser_quota(struct world *world, const struct node *node)
{
    const struct hunt *hunt = hunt_at(world, node);
    if (hunt != NULL && hunt->organiser.players_max != 0 &&
        hunt_join_settings(hunt)->max > hunt->organiser.players_max)
        world_fail(world, "n%u: `join.max` is %u, above the organiser's quota of %u",
                   node->number + 1, hunt_join_settings(hunt)->max, hunt->organiser.players_max);
}

/* The new limit is near the number of players, or far above it, which hands out many slots. */
static void change_max(struct world *world)
{
    struct world_quotas *quotas = &world->quotas;
    const uint64_t above = rng_chance(&quotas->rng, 1, 3) ? 500 : 20;
    const uint64_t joined = world->report->admitted;
    const uint64_t max = rng_between(&quotas->rng, joined > 5 ? joined - 5 : 1, joined + above);
    clients_upload(world, quotas->hunt, define(quotas, (uint32_t)max));
}

static void lower_ceiling(struct world *world, const struct node *node)
{
    struct world_quotas *quotas = &world->quotas;
    const struct hunt *hunt = hunt_at(world, node);
    const struct hunt_version *version = hunt != NULL ? hunt_newest_active(hunt) : NULL;
    if (version != NULL && version->definition->treasures[0].points == quotas->uploads &&
        hunt_quota_pool(hunt) >= 0)
        quotas->ceiling = quotas->max;
}

void quotas_wake(struct world *world)
{
    struct world_quotas *quotas = &world->quotas;
    if (world->now_us < quotas->next_us)
        return;
    quotas->next_us =
        world->quiet ? UINT64_MAX : world->now_us + rng_between(&quotas->rng, 1, 2 * EVERY_US);
    struct node *node = &world->nodes[rng_below(&quotas->rng, world->options.nodes)];
    struct node *leader = world_system_leader(world);
    const uint64_t dice = rng_below(&quotas->rng, 30);
    if (!quotas->hunt->known || !node_responds(world, node) || world->quiet)
        return;
    check_organiser_quota(world, node);
    lower_ceiling(world, node);
    if (dice < 2 && quotas->hunt->wanted == NULL)
        change_max(world);
    else if (dice < 4 && leader != NULL)
        change_organiser(world, leader);
    else
        join(world, node);
}

/* --- At the end ------------------------------------------------------------------------------- */

/* Every node has the version that the system group's leader has, and so has every range. */
static const char *why_not_known(struct world *world)
{
    const struct node *leader = world_system_leader(world);
    const struct hunt *newest = leader != NULL ? hunt_at(world, leader) : NULL;
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        const struct node *node = &world->nodes[i];
        const struct hunt *hunt = node->core != NULL ? hunt_at(world, node) : NULL;
        if (newest == NULL || hunt == NULL || hunt->newest != newest->newest ||
            hunt_undecided(hunt) != NULL)
            return "a version of a hunt has not reached every node";
    }
    return NULL;
}

static const char *why_unled(struct world *world)
{
    for (uint32_t range = 0; range < world->settings.ranges; range++) {
        if (world_range_leader(world, range) == NULL)
            return "a range has no leader";
    }
    return NULL;
}

static uint32_t count_entered(struct world *world)
{
    uint32_t entered = 0;
    overtime_await(world, why_unled, FILL_US);
    for (uint32_t range = 0; range < world->settings.ranges && !world->report->failed; range++) {
        struct cluster *core = world_range_leader(world, range)->core;
        const struct engine *engine = range_state_engine(cluster_range_state(core, range));
        entered += engine_join_counts(engine, world->quotas.hunt->number).entered;
    }
    return entered;
}

/* Players join the range until one is turned away. */
static void fill_range(struct world *world, uint32_t range)
{
    const uint16_t hunt = world->quotas.hunt->number;
    uint64_t since_us = world->now_us;
    struct player_id player = call_new_player(world, range);
    while (!world->report->failed) {
        if (world->now_us - since_us > FILL_US)
            overtime_missed(world, world->now_us - since_us, FILL_US,
                            "joins in range %u neither succeed nor find the hunt full", range);
        struct node *leader = world_range_leader(world, range);
        const struct call_answer *answer =
            leader != NULL ? call_join(world, leader, hunt, &player) : NULL;
        if (answer == NULL || answer->status != STATUS_OK) {
            world_wait(world, EVERY_US);
        } else if (answer->reply.done.status == STATUS_OK) {
            player = call_new_player(world, range);
            since_us = world->now_us;
        } else if (answer->reply.done.status != STATUS_TOO_LARGE) {
            world_fail(world, "a join failed: %s", status_name(answer->reply.done.status));
        } else if (cluster_serves(leader->core, range)) {
            return;
        }
    }
}

void quotas_fill(struct world *world)
{
    struct world_quotas *quotas = &world->quotas;
    if (quotas->hunt == NULL)
        return;
    overtime_await(world, why_not_known, FILL_US);
    if (world->report->failed)
        return;
    const struct node *leader = world_system_leader(world);
    const uint32_t max = hunt_join_settings(hunt_at(world, leader))->max;
    const uint32_t before = count_entered(world);
    if (max > before + FILL_PLAYERS_MAX)
        return;
    /* Any one range must get all slots. */
    fill_range(world, (uint32_t)rng_below(&quotas->rng, world->settings.ranges));
    const uint32_t least = count_entered(world);
    for (uint32_t range = 0; range < world->settings.ranges; range++)
        fill_range(world, range);
    const uint32_t entered = count_entered(world);
    const uint32_t most = max > before ? max : before;
    if (least < max || entered < max || entered > most)
        world_fail(world, "%u players could join a hunt with a `join.max` of %u",
                   least < max ? least : entered, max);
}

void quotas_check(struct world *world)
{
    const struct world_quotas *quotas = &world->quotas;
    for (uint32_t i = 0; quotas->hunt != NULL && i < world->options.nodes; i++) {
        const struct node *node = &world->nodes[i];
        check_organiser_quota(world, node);
        if (!quotas->in_doubt && memcmp(&hunt_at(world, node)->organiser, &quotas->organiser,
                                        sizeof quotas->organiser) != 0)
            world_fail(world, "n%u has lost an acknowledged change of an organiser", i + 1);
    }
}
