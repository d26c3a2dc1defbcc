/* The organiser's operations on whole hunts: messages to the players, and deleting a hunt while its
 * players still send claims, as after a rehearsal. Some hunts are recreated under the same id.
 *
 * Uses its own random stream, so that a seed's other draws are unaffected. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/ranges/range_state.h"
#include "tests/sim/model/model.h"
#include "tests/sim/world/world_internal.h"

#define EVERY_US UINT64_C(700000)

void hunts_draw(struct world *world)
{
    struct world_hunts *hunts = &world->whole;
    rng_init(&hunts->rng, world->options.seed * UINT64_C(0x9e3779b97f4a7c15) + 1717);
    hunts->next_us = rng_chance(&hunts->rng, 2, 3) ? EVERY_US : UINT64_MAX;
    /* A seq near the end of the range is rejected based on the player's record, which deletion
     * removes. */
    hunts->deletes =
        rng_chance(&hunts->rng, 1, 3) && !world->options.high && !world->options.misnumbered;
    hunts->delete_us = rng_below(&hunts->rng, UINT64_C(700000) * world->options.seconds);
}

uint64_t hunts_next_us(const struct world *world)
{
    return world->whole.next_us;
}

/* --- Messages to players ---------------------------------------------------------------------- */

/* Messages are increasing numbers, such as "7". All nodes must show the same one, and it must not
 * be older than the last acknowledged one. */
static void check_message(struct world *world, uint32_t at)
{
    const struct played_hunt *hunt = &world->hunts[at];
    const char *first = NULL;
    for (uint32_t i = 0; i < world->options.nodes && !hunt->ending; i++) {
        const struct hunt *known =
            system_state_find_hunt(cluster_system(world->nodes[i].core), hunt->name);
        const char *shown = known != NULL ? known->message : "";
        first = first != NULL ? first : shown;
        if (strtoul(shown, NULL, 10) < world->whole.acknowledged[at] || strcmp(shown, first) != 0)
            world_fail(world,
                       "G1: n%u shows the players of %s message '%s', after '%u' was acknowledged",
                       i + 1, hunt->name, shown, (unsigned)world->whole.acknowledged[at]);
    }
}

/* --- Commands --------------------------------------------------------------------------------- */

/* A hunt is not deleted while an upload is in flight, which would create a new hunt with its
 * name. */
static bool is_to_end(const struct world *world, const struct played_hunt *hunt)
{
    return world->whole.deletes && hunt != &world->hunts[0] && hunt != world->runs.hunt &&
           hunt->wanted == NULL && world->now_us > world->whole.delete_us;
}

/* Called once the leader knows that the hunt is deleted. */
static void create_again(struct world *world, struct played_hunt *hunt)
{
    if (world->hunt_count >= WORLD_RANDOM_HUNTS_MAX || !rng_chance(&world->whole.rng, 1, 2))
        return;
    char name[sizeof hunt->name];
    memcpy(name, hunt->name, sizeof name);
    world_trace(world, "%s: recreate", name);
    hunt->succeeded = true;
    clients_create(world, name);
    world->report->recreated++;
}

static bool is_deleted(const struct node *leader, const struct played_hunt *hunt)
{
    const struct system_state *system = cluster_system(leader->core);
    return hunt->number < system_state_hunts(system) &&
           system_state_hunt(system, hunt->number)->ended_from != 0;
}

void hunts_wake(struct world *world)
{
    struct world_hunts *hunts = &world->whole;
    if (world->now_us < hunts->next_us)
        return;
    hunts->next_us = world->now_us + rng_between(&hunts->rng, 1, 2 * EVERY_US);
    const uint32_t at = (uint32_t)rng_below(&hunts->rng, world->hunt_count);
    struct played_hunt *hunt = &world->hunts[at];
    struct node *leader = world_system_leader(world);
    char text[16];
    if (!hunt->known || hunt->succeeded || hunt->scripted || leader == NULL)
        return;
    if (is_deleted(leader, hunt)) {
        create_again(world, hunt);
        return;
    }
    const struct hunt *there = system_state_find_hunt(cluster_system(leader->core), hunt->name);
    if (there == NULL || there->number != hunt->number)
        return;
    if (!hunt->ending && is_to_end(world, hunt)) {
        hunt->ending = true;
        hunts->delete_us = world->now_us + rng_below(&hunts->rng, 10 * EVERY_US);
    }
    const int bytes = snprintf(text, sizeof text, "%u", (unsigned)++hunts->last);
    hunts->pending = (struct pending_command){
        .at = at, .number = hunts->last, .request_id = ++world->next_request_id};
    struct cluster_event event = {.kind = EVENT_HUNT,
                                  .hunt_command = {.request_id = hunts->pending.request_id,
                                                   .kind = HUNT_SET_MESSAGE,
                                                   .hunt = hunt->number,
                                                   .text = (const uint8_t *)text,
                                                   .text_bytes = (size_t)bytes}};
    if (hunt->ending)
        event.hunt_command = (struct hunt_command){
            .request_id = hunts->pending.request_id, .kind = HUNT_DELETE, .hunt = hunt->number};
    world_trace(world, "%s: %s", hunt->name, hunt->ending ? "delete" : text);
    node_event(world, leader, &event);
}

void hunts_defined(struct world *world, const struct effect *effect)
{
    const struct pending_command *pending = &world->whole.pending;
    if (effect->defined.request_id == pending->request_id && effect->defined.status == STATUS_OK &&
        !world->hunts[pending->at].ending)
        world->whole.acknowledged[pending->at] = pending->number;
}

/* --- At the end ------------------------------------------------------------------------------- */

/* Checks that a deleted hunt is purged from every range that has settled all its actions. */
static void check_forgotten(struct world *world, const struct model *model,
                            const struct played_hunt *hunt)
{
    for (uint32_t i = 0; i < world->options.nodes * world->settings.ranges; i++) {
        const uint32_t range = i % world->settings.ranges;
        struct range_state *state =
            cluster_range_state(world->nodes[i / world->settings.ranges].core, range);
        if (state == NULL || !model_forgotten(model, range, hunt->number))
            continue;
        world->report->forgotten++;
        if (engine_treasure_id(range_state_engine(state), hunt->number, 0) != NULL)
            world_fail(world, "range %u still has %s, which was deleted", range, hunt->name);
    }
}

void hunts_check(struct world *world, const struct model *model)
{
    for (uint32_t i = 0; i < world->hunt_count && !world->report->failed; i++) {
        check_message(world, i);
        if (world->hunts[i].known)
            check_forgotten(world, model, &world->hunts[i]);
    }
}

bool hunts_ending(const struct world *world, uint16_t number)
{
    for (uint32_t i = 0; i < world->hunt_count; i++) {
        if (world->hunts[i].known && world->hunts[i].number == number && world->hunts[i].ending)
            return true;
    }
    return false;
}
