/* The honest hunt beside a noisy neighbour. Its organiser and players do everything once in each
 * round. Any error fails the world, and the model checks the results at the end. */
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/system/hunt_organiser.h"
#include "tests/sim/world/world_noisy.h"
#include "tests/sim/world/world_versions.h"

#define QUOTA         1000
#define PICTURE_BYTES 2000

enum { TREASURE_PLAIN, TREASURE_PRIZE, TREASURES };

static const char *const names[GREEDY] = {
    [HONEST_PUBLISH] = "an honest publication",   [HONEST_MESSAGE] = "an honest message",
    [HONEST_PICTURE] = "an honest picture",       [HONEST_JOIN] = "an honest join",
    [HONEST_CLAIM] = "an honest claim",           [HONEST_PRIZE] = "an honest claim of a prize",
    [HONEST_REACT] = "an honest reaction",        [HONEST_BAN] = "an honest ban",
    [HONEST_ADJUST] = "an honest adjustment",     [HONEST_ERASE] = "an honest erasure",
    [HONEST_QUERY] = "an honest list of players",
};

struct definition *honest_definition(struct noisy *noisy)
{
    struct definition *definition = noisy_definition(noisy, "honest", QUOTA, TREASURES);
    definition->treasures[TREASURE_PRIZE].supply = QUOTA;
    return definition;
}

/* The player who was banned is the next to be erased. */
static void join_players(struct noisy *noisy, struct node *node, uint32_t range)
{
    struct honest_players *players = &noisy->honest_players[range];
    players->erased = players->banned;
    players->active = call_new_player(noisy->world, range);
    players->banned = call_new_player(noisy->world, range);
    noisy_join(noisy, HONEST_JOIN, node, noisy->honest, &players->active);
    noisy_join(noisy, HONEST_JOIN, node, noisy->honest, &players->banned);
}

void honest_begin(struct noisy *noisy)
{
    const uint32_t ranges = noisy->world->settings.ranges;
    for (uint32_t i = 0; i < GREEDY; i++)
        noisy->tallies[i].name = names[i];
    for (uint32_t i = 0; i < 2 * ranges; i++)
        join_players(noisy, noisy_any_node(noisy), i % ranges);
    noisy_await(noisy);
}

static void act(struct noisy *noisy, enum operation operation, struct node *node,
                struct action action)
{
    noisy_send(
        noisy, operation, node,
        (struct cluster_event){.kind = EVENT_ACTIONS, .actions = {.list = &action, .count = 1}});
}

static void play(struct noisy *noisy, struct node *node, const struct honest_players *players)
{
    const struct played_hunt *hunt = noisy->honest;
    act(noisy, HONEST_CLAIM, node, noisy_claim(hunt, &players->active, 1, TREASURE_PLAIN));
    act(noisy, HONEST_PRIZE, node, noisy_claim(hunt, &players->active, 2, TREASURE_PRIZE));
    act(noisy, HONEST_REACT, node, noisy_reaction(hunt, &players->active, 3, &players->banned));
}

static struct correction correction_of(const struct noisy *noisy, enum correction_kind kind,
                                       const struct player_id *player)
{
    struct correction correction = {.kind = kind, .hunt = noisy->honest->number, .player = *player};
    CHECK(reason_set(&correction.reason, "seen by a marshal", "the organiser") == STATUS_OK);
    return correction;
}

static void adjust(struct noisy *noisy, const struct player_id *player)
{
    struct correction correction = correction_of(noisy, CORRECTION_ADJUST, player);
    correction.points = 10;
    CHECK(name_set(&correction.key, "bonus", strlen("bonus")) == STATUS_OK);
    noisy_correct(noisy, HONEST_ADJUST, BY_ORGANISER, correction);
}

void honest_remove_players(struct noisy *noisy)
{
    const struct honest_players *players = &noisy->honest_players[noisy->range];
    noisy_correct(noisy, HONEST_BAN, BY_ORGANISER,
                  correction_of(noisy, CORRECTION_BAN, &players->banned));
    (void)noisy_erase(noisy, HONEST_ERASE, noisy->entry, noisy->honest, &players->erased);
    join_players(noisy, noisy->entry, noisy->range);
    noisy_await(noisy);
}

void honest_round_by(struct noisy *noisy, enum sender sender)
{
    const struct played_hunt *hunt = noisy->honest;
    const struct honest_players *players = &noisy->honest_players[noisy->range];
    play(noisy, noisy->entry, players);
    adjust(noisy, &players->active);
    noisy_list_players(noisy, HONEST_QUERY, noisy->entry, hunt);
    noisy_publish(noisy, HONEST_PUBLISH, sender, honest_definition(noisy));
    noisy_command(noisy, HONEST_MESSAGE, sender, noisy_new_message(noisy, hunt));
    noisy_command(noisy, HONEST_PICTURE, sender, noisy_new_picture(noisy, hunt, PICTURE_BYTES));
    honest_remove_players(noisy);
}

void honest_round(struct noisy *noisy)
{
    honest_round_by(noisy, BY_ORGANISER);
}
