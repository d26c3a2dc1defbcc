/* The probes of changes to hunts during a lasting outage. A change that succeeds must name exactly
 * the ranges that cannot have heard of it, and must be in force in all the others. */
#include "cluster/base/check.h"
#include "cluster/base/hlc.h"
#include "tests/sim/world/world_lasting.h"

#define BACKOFF_US UINT64_C(100000)
#define RETRIES    30

/* Forwards a request as the routes do: to the presumed leader, and from a follower once more. A
 * follower that hears nothing of its group could not forward it, which is outside the table. */
static struct node *system_leader_from(struct outage *outage, struct node *node)
{
    if (outage->system_cut != NULL && world_system_leader(outage->world) != NULL)
        return world_system_leader(outage->world);
    for (uint32_t hop = 0; hop < 2; hop++) {
        const uint64_t id =
            hop == 0 ? cluster_system_leader(node->core) : cluster_system_second_hop(node->core);
        struct node *next = probes_node(outage->world, id);
        if (!probes_reach(outage, node, next))
            break;
        node = next;
    }
    return node;
}

/* The hunt's previous change may be undecided, or a healthy system group may be changing leaders.
 */
static bool is_transient(const struct outage *outage, const struct node *node,
                         const struct call_answer *answer)
{
    return answer->status == STATUS_CONFLICT ||
           (answer->status == STATUS_NOT_LEADER && answer->elapsed_us == 0 &&
            !outage->system_lost && !set_has(outage->victims, node->number));
}

static struct call_answer change(struct outage *outage, struct node *node,
                                 struct cluster_event event)
{
    struct world *world = outage->world;
    struct call_answer answer = *call_node(world, system_leader_from(outage, node), event);
    for (uint32_t i = 0; i < RETRIES && is_transient(outage, node, &answer); i++) {
        world_wait(world, BACKOFF_US);
        answer = *call_node(world, system_leader_from(outage, node), event);
    }
    return answer;
}

static struct cluster_event command_for(const struct played_hunt *hunt, enum hunt_command_kind kind)
{
    return (struct cluster_event){.kind = EVENT_HUNT,
                                  .hunt_command = {.kind = kind, .hunt = hunt->number}};
}

/* Returns the ranges with a replica on the node that hears nothing of the system state. */
static uint32_t system_cut_ranges(const struct outage *outage)
{
    uint32_t ranges = 0;
    for (uint32_t range = 0; outage->system_cut != NULL && range < outage->world->settings.ranges;
         range++)
        ranges |= (uint32_t)(cluster_voters(outage->system_cut->core, range) > 0) << range;
    return ranges;
}

static enum service classify(struct outage *outage, const struct call_answer *answer)
{
    outage->behind |= system_cut_ranges(outage);
    if (answer->status == STATUS_NOT_LEADER || answer->status == STATUS_UNKNOWN)
        return SERVICE_NO_LEADER;
    if (answer->status == STATUS_NOT_FOUND)
        return SERVICE_REFUSED;
    if (answer->status != STATUS_OK || (answer->missing & ~outage->behind) != outage->lost)
        return SERVICE_WRONG;
    return outage->lost == 0 && outage->system_cut == NULL ? SERVICE_WORKS : SERVICE_MISSING_RANGES;
}

static bool is_paused(const struct hunt *hunt)
{
    return hunt->pause.number != 0 && hunt->pause.until_epoch == RECORD_NO_EPOCH;
}

/* Waits until the epoch has begun by every clock. */
static void wait_for_epoch(struct world *world, uint64_t epoch)
{
    const uint64_t from_us = epoch * world->settings.epoch_ms * 1000 + HLC_MAX_OFFSET_US;
    if (from_us > WORLD_START_US + world->now_us)
        world_wait(world, from_us - WORLD_START_US - world->now_us);
}

enum in_force { IN_FORCE_OPEN, IN_FORCE_PAUSED, IN_FORCE_DELETED };

/* Waits for the change's epoch, and then claims in every range that it does not name as missing. */
static bool is_in_force(struct outage *outage, struct node *node, const struct played_hunt *hunt,
                        const struct call_answer *changed, enum in_force expected)
{
    struct world *world = outage->world;
    wait_for_epoch(world, changed->active_from_epoch);
    for (uint32_t range = 0; range < world->settings.ranges; range++) {
        if (set_has(changed->missing, range))
            continue;
        const struct player_id player = call_new_player(world, range);
        const struct result *result = &probes_claim(outage, node, hunt, &player, 0)->result;
        /* A refusal consumes no seq, so a change of leader makes it `unavailable` (forward.h). */
        if (expected != IN_FORCE_OPEN && result->outcome == OUTCOME_UNAVAILABLE)
            result = &probes_claim(outage, node, hunt, &player, 0)->result;
        const bool right =
            expected == IN_FORCE_OPEN
                ? result->outcome == OUTCOME_FOUND && result->definition_version >= changed->version
            : expected == IN_FORCE_PAUSED
                ? result->why == WHY_PAUSED
                : result->outcome == OUTCOME_NOT_OPEN || result->outcome == OUTCOME_ENDED;
        if (!right) {
            world_fail(world, "a change of %s is not in force in range %u: a claim got %s",
                       hunt->name, range, outcome_name(result->outcome));
            return false;
        }
    }
    return true;
}

static enum service change_and_check(struct outage *outage, struct node *node,
                                     const struct played_hunt *hunt, struct cluster_event event,
                                     enum in_force expected)
{
    outage->behind |= system_cut_ranges(outage);
    const struct call_answer answer = change(outage, node, event);
    const enum service service = classify(outage, &answer);
    return answer.status != STATUS_OK || is_in_force(outage, node, hunt, &answer, expected)
               ? service
               : SERVICE_WRONG;
}

/* A range that paused before the outage is not missing from a repeated pause, so end that first. */
enum service probe_pause(struct outage *outage, struct node *node)
{
    const struct played_hunt *hunt = outage->changing;
    if (is_paused(system_state_hunt(cluster_system(node->core), hunt->number)))
        (void)change_and_check(outage, node, hunt, command_for(hunt, HUNT_RESUME), IN_FORCE_OPEN);
    const enum service paused =
        change_and_check(outage, node, hunt, command_for(hunt, HUNT_PAUSE), IN_FORCE_PAUSED);
    const enum service resumed =
        change_and_check(outage, node, hunt, command_for(hunt, HUNT_RESUME), IN_FORCE_OPEN);
    return paused == resumed ? resumed : SERVICE_WRONG;
}

enum service probe_publish(struct outage *outage, struct node *node)
{
    struct definition *definition = rush_definition(outage->world, outage->changing->name);
    const enum service service = change_and_check(
        outage, node, outage->changing,
        (struct cluster_event){.kind = EVENT_DEFINE,
                               .define = {.definition = definition, .allow_missing = true}},
        IN_FORCE_OPEN);
    definition_free(definition);
    return service;
}

static uint32_t newest_version(struct outage *outage, struct node *node)
{
    const struct cluster *core = system_leader_from(outage, node)->core;
    return system_state_hunt(cluster_system(core), outage->changing->number)->newest;
}

enum service probe_publish_strict(struct outage *outage, struct node *node)
{
    struct definition *definition = rush_definition(outage->world, outage->changing->name);
    const uint32_t before = newest_version(outage, node);
    const struct call_answer answer =
        change(outage, node,
               (struct cluster_event){.kind = EVENT_DEFINE, .define.definition = definition});
    definition_free(definition);
    const enum service service = classify(outage, &answer);
    return service == SERVICE_REFUSED && newest_version(outage, node) != before ? SERVICE_WRONG
                                                                                : service;
}

/* No node may lose sight of a freeze, not even between two ranges' summaries of one epoch. */
static void watch_freeze(struct outage *outage, const struct played_hunt *played)
{
    struct world *world = outage->world;
    const uint64_t until_epoch = world_epoch(world) + 3;
    while (world_epoch(world) < until_epoch && !world->report->failed) {
        for (uint32_t i = 0; i < world->options.nodes; i++) {
            if (set_has(outage->victims, i))
                continue;
            const struct cluster *core = world->nodes[i].core;
            const struct hunt *hunt = system_state_hunt(cluster_system(core), played->number);
            uint64_t last;
            if (!cluster_frozen(core, hunt, world_epoch(world), &last))
                world_fail(world, "G13: n%u does not treat %s as frozen", i + 1, played->name);
        }
        world_wait(world, 1);
    }
}

static void check_final(struct world *world, const struct played_hunt *hunt)
{
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        struct global_board *board = final_complete_board(world->nodes[i].core);
        if (board == NULL || !cluster_board_final(world->nodes[i].core, board, hunt->number))
            world_fail(world, "G11: %s has ended, but its board is not final on n%u", hunt->name,
                       i + 1);
        global_board_release(board);
    }
}

/* A range that misses this version plays on, so the board must not become final (world_final.c). */
static void end_and_freeze(struct outage *outage, struct node *node, const struct played_hunt *hunt)
{
    struct world *world = outage->world;
    struct definition *definition = rush_definition(world, hunt->name);
    definition->has_closes_at = definition->has_frozen_at = true;
    definition->closes_at_ms = (int64_t)((WORLD_START_US + world->now_us) / 1000);
    definition->frozen_at_ms = definition->closes_at_ms - 1;
    const struct call_answer answer =
        change(outage, node,
               (struct cluster_event){.kind = EVENT_DEFINE,
                                      .define = {.definition = definition, .allow_missing = true}});
    definition_free(definition);
    /* One range that has the version is enough to notify every node. */
    if (answer.status != STATUS_OK || answer.missing == (UINT32_C(1) << world->settings.ranges) - 1)
        return;
    wait_for_epoch(world, answer.active_from_epoch);
    world_wait(world, probes_lag_us(world));
    watch_freeze(outage, hunt);
    if (outage->lost == 0 && outage->system_cut == NULL)
        check_final(world, hunt);
}

enum service probe_delete(struct outage *outage, struct node *node)
{
    struct played_hunt *hunt = outage->doomed;
    if (outage->deleted && !set_has(outage->victims, node->number))
        return SERVICE_NOT_POSSIBLE;
    if (!hunt->ending &&
        (rng_chance(&outage->world->lasting.rng, 1, 2) || outage->world->lasting.kind == OUTAGE_L))
        end_and_freeze(outage, node, hunt);
    hunt->ending = true;
    const enum service service =
        change_and_check(outage, node, hunt, command_for(hunt, HUNT_DELETE), IN_FORCE_DELETED);
    outage->deleted |= service == SERVICE_MISSING_RANGES || service == SERVICE_WORKS;
    return service;
}

/* --- Before and after ------------------------------------------------------------------------- */

static void begin_pause(struct outage *outage, struct node *leader)
{
    (void)change(outage, leader, command_for(outage->changing, HUNT_PAUSE));
}

void probes_begin_change(struct outage *outage)
{
    struct world *world = outage->world;
    struct node *leader = world_system_leader(world);
    const uint64_t dice = rng_below(&world->lasting.rng, 6);
    if (leader == NULL)
        return;
    if (dice < 3)
        begin_pause(outage, leader);
    struct definition *definition = rush_definition(world, outage->changing->name);
    struct cluster_event event = {.kind = EVENT_DEFINE, .define.definition = definition};
    if (dice == 0 || dice == 3)
        event = command_for(outage->changing, dice == 0 ? HUNT_RESUME : HUNT_PAUSE);
    node_event(world, leader, &event);
    definition_free(definition);
}

void probes_check_healed(struct outage *outage)
{
    struct world *world = outage->world;
    struct node *leader = world_system_leader(world);
    CHECK(leader != NULL);
    const struct hunt *hunt =
        system_state_hunt(cluster_system(leader->core), outage->changing->number);
    const struct hunt_version *newest = hunt_newest_active(hunt);
    const struct call_answer last = {.version = newest->version,
                                     .active_from_epoch = newest->active_from_epoch};
    (void)is_in_force(outage, leader, outage->changing, &last,
                      is_paused(hunt) ? IN_FORCE_PAUSED : IN_FORCE_OPEN);
}
