/* Timers, timed stations and divisions in the random hunts. Timed hunts get more claims than
 * others, and short pauses. Repairs, changes of division, and joins with a division or a first
 * generation are sent at any time, also at levels that do not support them.
 *
 * Uses its own random stream, so that a seed's other draws are unaffected. */
#include <string.h>

#include "cluster/base/check.h"
#include "tests/sim/lib/generate_timer.h"
#include "tests/sim/world/world_internal.h"

#define EVERY_US UINT64_C(50000)
#define CLAIMS   4 /* per request */

void timers_draw(struct world *world)
{
    struct world_timers *timers = &world->timers;
    struct world_options *options = &world->options;
    rng_init(&timers->rng, options->seed * UINT64_C(0x9e3779b97f4a7c15) + 9696);
    const bool drawn = rng_chance(&timers->rng, 2, 5) && !world->noisy.happens;
    timers->happen = options->timers == FEATURE_ALWAYS || (options->timers == FEATURE_ANY && drawn);
    timers->next_us = timers->happen ? EVERY_US : UINT64_MAX;
    /* A finish can be a question, and tips and skips matter to a timer. */
    if (timers->happen && rng_chance(&timers->rng, 1, 2))
        options->codes = options->routes = options->questions = true;
}

static struct generate_hunt span_of(const struct world *world)
{
    return (struct generate_hunt){.start_ms = (int64_t)(WORLD_START_US / 1000),
                                  .length_ms = INT64_C(1000) * world->options.seconds};
}

void timers_choose(struct world *world, const struct definition *before,
                   struct definition *definition)
{
    const struct generate_hunt span = span_of(world);
    if (world->timers.happen && levels_risen(world))
        generate_timer(&world->timers.rng, &span, before, definition);
}

void timers_adopt(const struct world *world, struct played_hunt *hunt)
{
    const struct generate_hunt span = span_of(world);
    if (world->timers.happen && !hunt->scripted)
        generate_timed_play(hunt->players, &span);
}

void timers_choose_command(struct world *world, struct player_command *command)
{
    struct rng *rng = &world->timers.rng;
    if (!world->timers.happen || command->kind == RECORD_ERASE || !rng_chance(rng, 2, 3))
        return;
    const struct name id = rng_chance(rng, 1, 6) ? (struct name){""} : generate_division(rng);
    if (command->kind == RECORD_ENTER) {
        /* The low byte of 256 looks like the end of a text. */
        struct player_entry entry = {.division = id,
                                     .first_generation =
                                         rng_chance(rng, 1, 3) ? 1 : 256 + command->hunt % 2};
        CHECK(player_name_set(&entry.name, command->body + ENTER_NAME_AT,
                              command->bytes - ENTER_NAME_AT) == STATUS_OK);
        player_command_set_entry(command, &entry);
        return;
    }
    *command = (struct player_command){.kind = RECORD_DIVISION,
                                       .hunt = command->hunt,
                                       .player = command->player,
                                       .bytes = (uint32_t)strlen(id.text)};
    memcpy(command->body, id.text, command->bytes);
}

/* Returns a hunt with a timer if there is one, or else any hunt. */
static const struct played_hunt *choose_hunt(struct world *world)
{
    const uint64_t first = rng_below(&world->timers.rng, world->hunt_count);
    for (uint32_t i = 0; i < world->hunt_count; i++) {
        const struct played_hunt *hunt = &world->hunts[(first + i) % world->hunt_count];
        if (hunt->known && !hunt->ending && definition_has_timer(hunt->definition))
            return hunt;
    }
    return &world->hunts[first];
}

static void pause_or_resume(struct world *world, const struct played_hunt *played)
{
    struct rng *rng = &world->timers.rng;
    struct node *leader = world_system_leader(world);
    const struct hunt *hunt =
        leader != NULL ? system_state_hunt(cluster_system(leader->core), played->number) : NULL;
    if (hunt == NULL || hunt->ended_from != 0)
        return;
    const bool paused = hunt_paused(hunt, RECORD_NO_EPOCH - 1);
    if (!paused && !rng_chance(rng, 100, world->settings.epoch_ms + 1500))
        return;
    const struct hunt_command command = {.request_id = ++world->next_request_id,
                                         .kind = paused ? HUNT_RESUME : HUNT_PAUSE,
                                         .hunt = hunt->number,
                                         .extends = rng_chance(rng, 1, 2)};
    world_trace(world, "%s: %s", played->name, paused ? "resume" : "pause");
    node_event(world, leader, &(struct cluster_event){.kind = EVENT_HUNT, .hunt_command = command});
}

void timers_wake(struct world *world)
{
    struct world_timers *timers = &world->timers;
    if (world->now_us < timers->next_us)
        return;
    timers->next_us = world->now_us + rng_between(&timers->rng, 1, 2 * EVERY_US);
    const struct played_hunt *hunt = choose_hunt(world);
    const int64_t now_ms = (int64_t)((WORLD_START_US + world->now_us) / 1000);
    const uint64_t dice = rng_below(&timers->rng, 6);
    if (!hunt->known || hunt->scripted)
        return;
    if (dice == 0) {
        pause_or_resume(world, hunt);
    } else if (dice == 1) {
        struct correction repair;
        generate_repair(hunt->players, &timers->rng, now_ms, &repair);
        corrections_send(world, repair);
    } else if (definition_has_timer(hunt->definition)) {
        struct action claims[CLAIMS];
        for (uint32_t i = 0; i < CLAIMS; i++)
            generate_action(hunt->players, &timers->rng, now_ms, &claims[i]);
        clients_send(world, claims, CLAIMS);
    }
}
