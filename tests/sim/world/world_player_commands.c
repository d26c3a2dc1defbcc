/* Random player commands. The organiser sends one at a time, to any node, and retries until it is
 * acknowledged. Every acknowledged command must be in a log. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/base/hash.h"
#include "cluster/base/hlc.h"
#include "tests/sim/model/model_timer.h"
#include "tests/sim/world/world_internal.h"
#include "tests/sim/world/world_play.h"

#define PATIENCE_US UINT64_C(4000000) /* longer than a node holds it */

void organiser_draw(struct world *world)
{
    struct world_player_commands *commands = &world->player_commands;
    rng_init(&commands->rng, ~world->options.seed);
    commands->every_us =
        rng_chance(&commands->rng, 3, 4) ? rng_between(&commands->rng, 50000, 1000000) : 0;
    commands->next_us = commands->every_us > 0 ? 1000000 : UINT64_MAX;
}

void organiser_free(struct world *world)
{
    free(world->player_commands.done);
}

uint64_t organiser_next_us(const struct world *world)
{
    const struct world_player_commands *commands = &world->player_commands;
    if (commands->open)
        return commands->retry_us;
    return world->draining ? UINT64_MAX : commands->next_us;
}

bool organiser_quiet(const struct world *world)
{
    return !world->player_commands.open;
}

/* Names range from one letter to the maximum length. */
static void draw_naming(struct world_player_commands *commands)
{
    struct player_command *command = &commands->command;
    command->kind = RECORD_NAME;
    command->bytes =
        rng_chance(&commands->rng, 1, 8) ? 0 : (uint32_t)rng_between(&commands->rng, 1, 40);
    if (rng_chance(&commands->rng, 1, 8))
        command->bytes = PLAYER_NAME_BYTES_MAX;
    for (uint32_t i = 0; i < command->bytes; i++)
        command->body[i] = (uint8_t)rng_between(&commands->rng, 'a', 'z');
    if (rng_chance(&commands->rng, 1, 3))
        command->generation = (uint16_t)rng_between(&commands->rng, 1, 2); /* the player asks */
}

/* Bans those of one range who joined within up to a second. */
static void draw_ban_joined(struct world *world)
{
    struct world_player_commands *commands = &world->player_commands;
    const uint64_t from_us = WORLD_START_US + rng_below(&commands->rng, world->now_us);
    const struct ban_joined ban = {
        .from = hlc_from_us(from_us),
        .before = hlc_from_us(from_us + rng_between(&commands->rng, 1, 1000000)),
    };
    commands->command.kind = RECORD_BAN_JOINED;
    commands->command.bytes = ban_joined_write(&ban, commands->command.body);
}

/* The replacement id must hash to the same range. */
static void draw_erasure(struct world *world)
{
    struct world_player_commands *commands = &world->player_commands;
    struct player_command *command = &commands->command;
    const uint32_t ranges = world->settings.ranges;
    struct player_id other;
    do {
        for (size_t i = 0; i < sizeof other.bytes; i++)
            other.bytes[i] = (uint8_t)rng_next(&commands->rng);
    } while (hash_range(hash_player(&other), ranges) !=
             hash_range(hash_player(&command->player), ranges));
    command->kind = RECORD_ERASE;
    command->bytes = 2 * sizeof other.bytes;
    memcpy(command->body, other.bytes, sizeof other.bytes);
    memcpy(command->body + sizeof other.bytes, command->player.bytes, sizeof command->player.bytes);
    thief_learns(world, command, 0); /* the old id now means a new player, with a new token */
}

/* The player joins again with their key, or has lost it. Older releases do not support this. */
static void draw_join(struct world_player_commands *commands)
{
    struct player_command *command = &commands->command;
    command->kind = RECORD_ENTER;
    command->bytes = ENTER_NAME_AT + (uint32_t)rng_below(&commands->rng, 10);
    memset(command->body + ENTER_NAME_AT, 'e', command->bytes - ENTER_NAME_AT);
}

static void draw_renewal(struct player_command *command)
{
    command->kind = RECORD_RENEW;
    command->bytes = RENEW_BYTES;
}

static bool begin(struct world *world)
{
    struct world_player_commands *commands = &world->player_commands;
    const struct played_hunt *hunt = &world->hunts[rng_below(&commands->rng, world->hunt_count)];
    commands->next_us = world->now_us + rng_between(&commands->rng, 1, 2 * commands->every_us);
    if (!hunt->known || hunt->ending || hunt->scripted)
        return false;
    const uint32_t at = (uint32_t)rng_below(&commands->rng, generate_players_count(hunt->players));
    commands->command = (struct player_command){.hunt = hunt->number,
                                                .player = *generate_player(hunt->players, at)};
    /* A seq near the end of the range is rejected based on the player's record, which erasure
     * removes. */
    if (!world->options.high && !world->options.misnumbered && rng_chance(&commands->rng, 1, 6))
        draw_erasure(world);
    else if (rng_chance(&commands->rng, 1, 4))
        draw_join(commands);
    else if (rng_chance(&commands->rng, 1, 3))
        draw_renewal(&commands->command);
    else if (rng_chance(&commands->rng, 1, 6))
        draw_ban_joined(world);
    else
        draw_naming(commands);
    timers_choose_command(world, &commands->command);
    commands->open = true;
    return true;
}

static void send_command(struct world *world)
{
    struct world_player_commands *commands = &world->player_commands;
    struct node *node = &world->nodes[rng_below(&commands->rng, world->options.nodes)];
    commands->retry_us =
        world->now_us + regions_extend_us(world, PATIENCE_US, TIMEOUTS_FAILOVER_TRIPS);
    commands->request_id = ++world->next_request_id;
    commands->node = node->number;
    if (node->core == NULL || faults_paused(world, node)) {
        commands->retry_us = world->now_us + 100000;
        return;
    }
    const struct cluster_event event = {
        .kind = EVENT_PLAYER_COMMAND,
        .command = {.request_id = commands->request_id, .what = &commands->command}};
    node_event(world, node, &event);
}

void organiser_wake(struct world *world)
{
    const struct world_player_commands *commands = &world->player_commands;
    if (world->now_us < organiser_next_us(world))
        return;
    thief_strikes(world);
    if (commands->open || begin(world))
        send_command(world);
}

static void remember(struct world_player_commands *commands)
{
    commands->done = realloc(commands->done, (commands->done_count + 1) * sizeof *commands->done);
    CHECK(commands->done != NULL);
    commands->done[commands->done_count++] = commands->command;
}

/* In a hunt with an organiser, that would create a player beyond the quota. */
static bool names_erased_player(const struct world *world)
{
    const struct world_player_commands *commands = &world->player_commands;
    const struct player_command *command = &commands->command;
    if (command->kind != RECORD_NAME || world->runs.hunt == NULL ||
        world->runs.hunt->number != command->hunt)
        return false;
    for (uint32_t i = 0; i < commands->done_count; i++) {
        if (commands->done[i].kind == RECORD_ERASE &&
            player_id_equal(&commands->done[i].player, &command->player))
            return true;
    }
    return false;
}

bool organiser_answered(struct world *world, const struct node *node, uint64_t request_id,
                        const struct query_reply *reply)
{
    struct world_player_commands *commands = &world->player_commands;
    if (!commands->open || commands->request_id != request_id || commands->node != node->number)
        return false;
    /* Valid rejections: the level is too low, the player has a pending claim or has not played, the
     * hunt is deleted, or players may not name themselves, or not join after the end. */
    const enum status done = reply->status == STATUS_OK ? reply->done.status : STATUS_OK;
    const bool own_name = commands->command.generation != 0;
    const bool refused =
        reply->status == STATUS_UNSUPPORTED || hunts_ending(world, commands->command.hunt) ||
        (done == STATUS_INVALID && names_erased_player(world)) ||
        ((own_name || commands->command.kind == RECORD_ENTER) && done == STATUS_ENDED) ||
        (own_name && (done == STATUS_FORBIDDEN || done == STATUS_LOCKED)) ||
        ((commands->command.kind != RECORD_NAME || own_name) &&
         (done == STATUS_CONFLICT || done == STATUS_NOT_FOUND));
    if (reply->status == STATUS_OK && reply->done.status == STATUS_OK) {
        commands->open = false;
        if (commands->command.kind == RECORD_RENEW)
            thief_learns(world, &commands->command, reply->done.generation);
        if (commands->command.kind == RECORD_RENEW || commands->command.kind == RECORD_ENTER)
            memcpy(commands->command.body, &reply->done.generation, RENEW_BYTES);
        if (commands->command.kind != RECORD_BAN_JOINED) /* the boards show its effect */
            remember(commands);
        world->report->commands++;
        world_fold(world, reply->done.hlc);
    } else if (refused) {
        commands->open = false;
    } else if (reply->status == STATUS_OK && done != STATUS_NOT_LEADER) {
        world_fail(world, "a player command failed: %s", status_name(reply->done.status));
    } else {
        commands->retry_us = world->now_us + 100000;
    }
    return true;
}

static bool was_done(const struct model *model, const struct player_command *command)
{
    struct model_page page;
    struct player_name name;
    uint16_t generation;
    memcpy(&generation, command->body, sizeof generation);
    if (command->kind == RECORD_ENTER || command->kind == RECORD_RENEW)
        return model_had_token(model, command->hunt, &command->player, generation);
    if (command->kind == RECORD_ERASE)
        return model_player(model, command->hunt, (const struct player_id *)command->body, &page);
    CHECK(player_name_set(&name, command->body, command->bytes) == STATUS_OK);
    if (command->kind == RECORD_DIVISION)
        return model_was_in_division(model, command->hunt, &command->player, name.text);
    return model_was_called(model, command->hunt, &command->player, name.text);
}

void organiser_check(struct world *world, const struct model *model)
{
    const struct world_player_commands *commands = &world->player_commands;
    for (uint32_t i = 0; i < commands->done_count; i++) {
        if (!hunts_ending(world, commands->done[i].hunt) && !was_done(model, &commands->done[i]))
            world_fail(world, "G1: an acknowledged player command is not in any log");
    }
}
