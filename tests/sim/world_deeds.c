/* The organiser of a simulated world: he names players and erases some, at any node, one after the
 * other, and asks again until he knows that it is done. What he was told is done stands in a log.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/base/hash.h"
#include "tests/sim/world_internal.h"
#include "tests/sim/world_play.h"

#define PATIENCE_US UINT64_C(4000000) /* longer than a node holds it */

void organiser_draw(struct world *world)
{
    struct world_deeds *deeds = &world->deeds;
    rng_init(&deeds->rng, ~world->options.seed);
    deeds->every_us = rng_chance(&deeds->rng, 3, 4) ? rng_between(&deeds->rng, 50000, 1000000) : 0;
    deeds->next_us = deeds->every_us > 0 ? 1000000 : UINT64_MAX;
}

void organiser_free(struct world *world)
{
    free(world->deeds.done);
}

uint64_t organiser_next_us(const struct world *world)
{
    const struct world_deeds *deeds = &world->deeds;
    if (deeds->open)
        return deeds->retry_us;
    return world->calm ? UINT64_MAX : deeds->next_us;
}

bool organiser_quiet(const struct world *world)
{
    return !world->deeds.open;
}

/* From one letter to the longest name. */
static void name_somebody(struct world_deeds *deeds)
{
    struct deed *deed = &deeds->deed;
    deed->kind = RECORD_NAME;
    deed->bytes = rng_chance(&deeds->rng, 1, 8) ? 0 : (uint32_t)rng_between(&deeds->rng, 1, 40);
    if (rng_chance(&deeds->rng, 1, 8))
        deed->bytes = PLAYER_NAME_BYTES_MAX;
    for (uint32_t i = 0; i < deed->bytes; i++)
        deed->body[i] = (uint8_t)rng_between(&deeds->rng, 'a', 'z');
}

/* Who takes his place lies in the same range. */
static void erase_somebody(struct world *world)
{
    struct world_deeds *deeds = &world->deeds;
    struct deed *deed = &deeds->deed;
    const uint32_t ranges = world->settings.ranges;
    struct player_id other;
    do {
        for (size_t i = 0; i < sizeof other.bytes; i++)
            other.bytes[i] = (uint8_t)rng_next(&deeds->rng);
    } while (hash_range(hash_player(&other), ranges) !=
             hash_range(hash_player(&deed->player), ranges));
    deed->kind = RECORD_ERASE;
    deed->bytes = 2 * sizeof other.bytes;
    memcpy(deed->body, other.bytes, sizeof other.bytes);
    memcpy(deed->body + sizeof other.bytes, deed->player.bytes, sizeof deed->player.bytes);
    thief_learns(world, deed, 0); /* whoever comes with his old id is new, and so is his token */
}

/* He comes back with his key, or has lost it; older programs know nothing of that. */
static void enter_somebody(struct world_deeds *deeds)
{
    struct deed *deed = &deeds->deed;
    deed->kind = RECORD_ENTER;
    deed->bytes = ENTER_NAME_AT + (uint32_t)rng_below(&deeds->rng, 10);
    memset(deed->body + ENTER_NAME_AT, 'e', deed->bytes - ENTER_NAME_AT);
}

static void renew_somebody(struct deed *deed)
{
    deed->kind = RECORD_RENEW;
    deed->bytes = RENEW_BYTES;
}

static bool begin(struct world *world)
{
    struct world_deeds *deeds = &world->deeds;
    const struct played_hunt *hunt = &world->hunts[rng_below(&deeds->rng, world->hunt_count)];
    deeds->next_us = world->now_us + rng_between(&deeds->rng, 1, 2 * deeds->every_us);
    if (!hunt->known || hunt->ending)
        return false;
    const uint32_t at = (uint32_t)rng_below(&deeds->rng, generate_players_count(hunt->players));
    deeds->deed =
        (struct deed){.hunt = hunt->number, .player = *generate_player(hunt->players, at)};
    /* Whose numbers are near their end is refused by what is known of him, which is over then. */
    if (!world->options.high && !world->options.misnumbered && rng_chance(&deeds->rng, 1, 6))
        erase_somebody(world);
    else if (rng_chance(&deeds->rng, 1, 4))
        enter_somebody(deeds);
    else if (rng_chance(&deeds->rng, 1, 3))
        renew_somebody(&deeds->deed);
    else
        name_somebody(deeds);
    deeds->open = true;
    return true;
}

static void ask(struct world *world)
{
    struct world_deeds *deeds = &world->deeds;
    struct node *node = &world->nodes[rng_below(&deeds->rng, world->options.nodes)];
    deeds->retry_us = world->now_us + PATIENCE_US;
    deeds->token = ++world->next_token;
    deeds->node = node->number;
    if (node->core == NULL || faults_paused(world, node)) {
        deeds->retry_us = world->now_us + 100000;
        return;
    }
    const struct event event = {.kind = EVENT_DEED,
                                .deed = {.token = deeds->token, .what = &deeds->deed}};
    node_event(world, node, &event);
}

void organiser_wake(struct world *world)
{
    const struct world_deeds *deeds = &world->deeds;
    if (world->now_us < organiser_next_us(world))
        return;
    thief_strikes(world);
    if (deeds->open || begin(world))
        ask(world);
}

static void remember(struct world_deeds *deeds)
{
    deeds->done = realloc(deeds->done, (deeds->done_count + 1) * sizeof *deeds->done);
    CHECK(deeds->done != NULL);
    deeds->done[deeds->done_count++] = deeds->deed;
}

bool organiser_answered(struct world *world, const struct node *node, uint64_t token,
                        const struct query_reply *reply)
{
    struct world_deeds *deeds = &world->deeds;
    if (!deeds->open || deeds->token != token || deeds->node != node->number)
        return false;
    /* Older programs are there; or a claim of his is pending, or he has not played; or the hunt is
     * gone. */
    const bool refused =
        reply->status == STATUS_UNSUPPORTED || hunts_ending(world, deeds->deed.hunt) ||
        (reply->status == STATUS_OK && deeds->deed.kind != RECORD_NAME &&
         (reply->done.status == STATUS_CONFLICT || reply->done.status == STATUS_NOT_FOUND));
    if (reply->status == STATUS_OK && reply->done.status == STATUS_OK) {
        deeds->open = false;
        if (deeds->deed.kind == RECORD_RENEW)
            thief_learns(world, &deeds->deed, reply->done.generation);
        if (deeds->deed.kind == RECORD_RENEW || deeds->deed.kind == RECORD_ENTER)
            memcpy(deeds->deed.body, &reply->done.generation, RENEW_BYTES);
        remember(deeds);
        world->report->deeds++;
        world_fold(world, reply->done.hlc);
    } else if (refused) {
        deeds->open = false;
    } else if (reply->status == STATUS_OK) {
        world_fail(world, "nothing can be done to a player: %s", status_name(reply->done.status));
    } else {
        deeds->retry_us = world->now_us + 100000;
    }
    return true;
}

static bool was_done(const struct model *model, const struct deed *deed)
{
    struct model_page page;
    struct player_name name;
    uint16_t generation;
    memcpy(&generation, deed->body, sizeof generation);
    if (deed->kind == RECORD_ENTER || deed->kind == RECORD_RENEW)
        return model_had_token(model, deed->hunt, &deed->player, generation);
    if (deed->kind == RECORD_ERASE)
        return model_player(model, deed->hunt, (const struct player_id *)deed->body, &page);
    CHECK(player_name_set(&name, deed->body, deed->bytes) == STATUS_OK);
    return model_was_called(model, deed->hunt, &deed->player, name.text);
}

void organiser_check(struct world *world, const struct model *model)
{
    const struct world_deeds *deeds = &world->deeds;
    for (uint32_t i = 0; i < deeds->done_count; i++) {
        if (!hunts_ending(world, deeds->done[i].hunt) && !was_done(model, &deeds->done[i]))
            world_fail(world, "P1: something was done to a player, and no log has it");
    }
}
