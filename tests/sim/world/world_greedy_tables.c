/* A noisy neighbour's attacks on what a range stores until a hunt is deleted. */
#include <string.h>

#include "cluster/hunt/engine_capacity.h"
#include "cluster/ranges/range_state.h"
#include "tests/sim/world/world_greedy.h"

#define BURST 200 /* corrections at once */

/* Returns the engine of the range that is under attack, or NULL after failing the world. */
static const struct engine *engine_of(struct noisy *noisy)
{
    const struct node *leader = world_range_leader(noisy->world, noisy->range);
    if (leader != NULL)
        return range_state_engine(cluster_range_state(leader->core, noisy->range));
    world_fail(noisy->world, "G14: range %u has lost its leader", noisy->range);
    return NULL;
}

static uint32_t held_by(struct noisy *noisy, const struct played_hunt *hunt, enum resource resource)
{
    const struct engine *engine = engine_of(noisy);
    return engine != NULL ? engine_hunt_usage(engine, hunt->number, resource) : 0;
}

static uint32_t left_of(struct noisy *noisy, enum resource resource)
{
    const struct engine *engine = engine_of(noisy);
    const struct usage usage = engine != NULL ? engine_usage(engine, resource) : (struct usage){0};
    return usage.capacity - usage.used;
}

static struct player_id join(struct noisy *noisy, const struct played_hunt *hunt, uint32_t range)
{
    const struct player_id player = call_new_player(noisy->world, range);
    noisy_join(noisy, GREEDY, noisy_any_node(noisy), hunt, &player);
    return player;
}

/* Bans and unbans a player in turn, without waiting. */
static void toggle_ban(struct noisy *noisy, enum sender sender, struct correction correction,
                       uint32_t count)
{
    for (uint32_t i = 0; i < count; i++) {
        correction.kind = i % 2 == 0 ? CORRECTION_BAN : CORRECTION_UNBAN;
        noisy_correct(noisy, GREEDY, sender, correction);
    }
}

/* In bursts, and then one at a time, so that the last refusal is final. Every 64 bytes of text
 * count as a correction. */
static void use_up_corrections(struct noisy *noisy, const struct played_hunt *hunt,
                               const struct player_id *player, uint32_t cost, uint32_t most)
{
    struct correction correction = {.hunt = hunt->number, .player = *player};
    correction.reason.text_bytes = (uint8_t)(64 * (cost - 1));
    memset(correction.reason.text, 'x', correction.reason.text_bytes);
    struct tally *tally = &noisy->tallies[GREEDY];
    tally->refusal = "too large, or full while others wait";
    uint32_t before, held = 0;
    do {
        before = held;
        toggle_ban(noisy, BY_ORGANISER, correction, BURST);
        noisy_await(noisy);
        held = held_by(noisy, hunt, RESOURCE_CORRECTIONS);
    } while (held > before && held <= most);
    tally->refusal = "too large";
    tally->refused = 0;
    for (uint32_t i = 0; i < 16 && greedy_gets_more(noisy); i++) {
        correction.kind = i % 2 == 0 ? CORRECTION_BAN : CORRECTION_UNBAN;
        noisy_correct(noisy, GREEDY, BY_ORGANISER, correction);
    }
    noisy_await(noisy);
}

/* --- A small hunt, which is bounded by its players -------------------------------------------- */

/* The last join slots of a hunt are granted one at a time, so a rush for them could time out. */
static struct player_id join_greedy(struct noisy *noisy, uint32_t range)
{
    const struct player_id player = join(noisy, noisy->greedy, range);
    noisy_await(noisy);
    return player;
}

void exhaust_players(struct noisy *noisy)
{
    const struct played_hunt *hunt = noisy->greedy;
    const struct tally *tally = greedy_begin(noisy, "players", "too large");
    noisy->finder = join_greedy(noisy, (noisy->range + 1) % noisy->world->settings.ranges);
    noisy->erased = join_greedy(noisy, noisy->range);
    for (uint32_t i = 0; i < BANNED; i++)
        noisy->banned[i] = join_greedy(noisy, noisy->range);
    for (uint32_t i = 0; i < RUSHERS; i++)
        noisy->rushers[i] = join_greedy(noisy, noisy->range);
    for (uint32_t i = 0; i < GREEDY_PLAYERS; i++)
        (void)join(noisy, hunt, noisy->range);
    honest_round(noisy);
    greedy_expect_refusal(noisy, tally->accepted, GREEDY_PLAYERS, GREEDY_PLAYERS);

    tally = greedy_begin(noisy, "a higher quota", "invalid");
    noisy_publish(noisy, GREEDY, BY_ORGANISER,
                  noisy_definition(noisy, hunt->name, noisy->quota + 1, 1));
    noisy_await(noisy);
    greedy_expect_refusal(noisy, tally->accepted, 0, 0);
}

/* One player finds the treasures of three versions. */
void exhaust_finds(struct noisy *noisy)
{
    const uint16_t treasures = (uint16_t)rng_between(noisy->rng, 700, 800);
    const uint32_t crowded = noisy->range, versions = 3;
    struct tally *tally = greedy_begin(noisy, "finds", "unavailable while others wait");
    noisy->range = noisy_range_of(noisy, &noisy->finder);
    for (uint32_t i = 0; i < versions && greedy_gets_more(noisy); i++) {
        greedy_publish(noisy, (char)('a' + i), treasures, 0);
        greedy_claim(noisy, noisy->greedy, &noisy->finder, 0, treasures);
    }
    honest_round(noisy);
    greedy_expect_refusal(noisy, tally->accepted - versions, 1024 + 1024, 1024 + 1024);
    tally->refusal = "full";
    greedy_claim(noisy, noisy->greedy, &noisy->finder, treasures - 1, 1);
    noisy_await(noisy);
    noisy->range = crowded;
}

/* Beyond the bound, a ban still passes. The unban after it must not pass for a retry. */
void exhaust_corrections(struct noisy *noisy)
{
    const struct played_hunt *hunt = noisy->greedy;
    const uint32_t bound = 128 + 32 * (GREEDY_PLAYERS - 1), excess = 16;
    (void)greedy_begin(noisy, "corrections", NULL);
    use_up_corrections(noisy, hunt, &noisy->banned[0], (uint32_t)rng_between(noisy->rng, 1, 4),
                       bound + excess);
    toggle_ban(noisy, BY_ORGANISER,
               (struct correction){.hunt = hunt->number, .player = noisy->banned[1]}, BURST);
    honest_round(noisy);
    greedy_expect_refusal(noisy, held_by(noisy, hunt, RESOURCE_CORRECTIONS), bound, bound + excess);
}

/* A name that follows the erasure must not create the player again. Erasing the id that has
 * replaced theirs succeeds, but replaces nothing. */
void exhaust_erasures(struct noisy *noisy)
{
    const struct played_hunt *hunt = noisy->greedy;
    struct node *leader = world_range_leader(noisy->world, noisy->range);
    const struct player_command naming = {.kind = RECORD_NAME,
                                          .hunt = hunt->number,
                                          .player = noisy->erased,
                                          .bytes = 1,
                                          .body = "x"};
    (void)greedy_begin(noisy, "players by erasures", "invalid");
    struct player_id player = noisy_erase(noisy, GREEDY, leader, hunt, &noisy->erased);
    noisy_send(noisy, GREEDY, leader,
               (struct cluster_event){.kind = EVENT_PLAYER_COMMAND, .command.what = &naming});
    noisy_await(noisy);
    greedy_expect_refusal(noisy, held_by(noisy, hunt, RESOURCE_PLAYERS), GREEDY_PLAYERS - 1,
                          GREEDY_PLAYERS - 1);

    const struct tally *tally = greedy_begin(noisy, "erasures", "not found");
    while (greedy_gets_more(noisy) && tally->accepted < 4)
        player = noisy_erase(noisy, GREEDY, noisy->entry, hunt, &player);
    honest_round(noisy);
    greedy_expect_refusal(noisy, tally->accepted, 1, 1);
}

/* --- A hunt whose quota exceeds a range, which is bounded by the share rule ------------------- */

/* In the finder's range, where its 33 players would allow for more. */
void exhaust_corrections_of_one(struct noisy *noisy)
{
    const struct played_hunt *hunt = noisy->hoarder;
    const uint32_t crowded = noisy->range;
    (void)greedy_begin(noisy, "one player's corrections", NULL);
    noisy->range = noisy_range_of(noisy, &noisy->finder);
    const struct player_id player = join(noisy, hunt, noisy->range);
    for (uint32_t i = 0; i < 32; i++)
        (void)join(noisy, hunt, noisy->range);
    noisy_await(noisy);
    use_up_corrections(noisy, hunt, &player, 1, 1025);
    honest_round(noisy);
    greedy_expect_refusal(noisy, held_by(noisy, hunt, RESOURCE_CORRECTIONS), 1024, 1025);
    noisy->range = crowded;
}

/* Its players join in batches, until one is refused. Those of earlier batches are listed. */
struct hoard {
    struct player_id players[HOARDER_PLAYERS];
    uint32_t count;
};

#define JOINS 20 /* per batch */

static void hoard_players(struct noisy *noisy, struct hoard *hoard)
{
    const uint64_t share = SHARE(left_of(noisy, RESOURCE_PLAYERS));
    const struct tally *tally = greedy_begin(noisy, "a range's players", "full");
    for (uint32_t sent = 0; greedy_gets_more(noisy) && sent < HOARDER_PLAYERS; sent += JOINS) {
        hoard->count = sent;
        for (uint32_t i = 0; i < JOINS; i++)
            hoard->players[sent + i] = join(noisy, noisy->hoarder, noisy->range);
    }
    honest_round(noisy);
    greedy_expect_refusal(noisy, tally->accepted, share - JOINS, share);
}

static void hoard_finds(struct noisy *noisy, const struct hoard *hoard)
{
    const uint64_t share = SHARE(left_of(noisy, RESOURCE_FINDS));
    const struct tally *tally = greedy_begin(noisy, "a range's finds", "full, or unavailable");
    for (uint32_t i = 0; i < hoard->count && greedy_gets_more(noisy); i++)
        greedy_claim(noisy, noisy->hoarder, &hoard->players[i], 0, HOARDER_TREASURES);
    honest_round(noisy);
    greedy_expect_refusal(noisy, tally->accepted, share - 16, share);
}

static uint32_t kinds_received(struct noisy *noisy, const struct played_hunt *hunt,
                               const struct player_id *player)
{
    struct node *leader = world_range_leader(noisy->world, noisy->range);
    const struct query query = {.kind = QUERY_PLAYER, .hunt = hunt->number, .player = *player};
    const struct query_reply *reply =
        leader != NULL ? node_query(noisy->world, leader, query) : NULL;
    return reply != NULL && reply->status == STATUS_OK ? reply->player.received_count : 0;
}

/* Every player gets each emoji. Nothing is refused, but some reactions count only in the total. */
static void hoard_emoji(struct noisy *noisy, const struct hoard *hoard)
{
    const struct played_hunt *hunt = noisy->hoarder;
    const uint32_t per_epoch = noisy->world->caps.core.epoch_reactions / 2 / EMOJI_MAX;
    const struct tally *tally = greedy_begin(noisy, "the counts by emoji", NULL);
    for (uint32_t i = 0; i < hoard->count; i++) {
        struct action reactions[EMOJI_MAX];
        for (uint32_t e = 0; e < EMOJI_MAX; e++) {
            reactions[e] = noisy_reaction(hunt, &hoard->players[(i + 1) % hoard->count],
                                          ++noisy->seq, &hoard->players[i]);
            reactions[e].emoji = hunt->definition->emoji[e];
        }
        greedy_act(noisy, reactions, EMOJI_MAX);
        if (i % per_epoch == 0)
            greedy_await_epochs(noisy, 1);
    }
    greedy_await_epochs(noisy, 1);
    const struct player_id recipient = noisy->honest_players[noisy->range].banned;
    honest_round(noisy);
    greedy_await_epochs(noisy, 3);
    uint32_t kinds = 0;
    for (uint32_t i = 0; i < hoard->count; i++)
        kinds += kinds_received(noisy, hunt, &hoard->players[i]);
    greedy_expect(noisy, kinds, hoard->count, tally->accepted - 1);
    if (kinds_received(noisy, noisy->honest, &recipient) != 1)
        world_fail(noisy->world, "G14: an honest reaction is not counted by its emoji");
}

/* A hunt is charged for both the number and the texts, and the table for the larger of them. */
static void hoard_corrections(struct noisy *noisy, const struct hoard *hoard)
{
    const struct played_hunt *hunt = noisy->hoarder;
    const uint32_t left = left_of(noisy, RESOURCE_CORRECTIONS);
    (void)greedy_begin(noisy, "a range's corrections", NULL);
    use_up_corrections(noisy, hunt, &hoard->players[0], (uint32_t)rng_between(noisy->rng, 2, 4),
                       4 * left);
    const uint32_t held = held_by(noisy, hunt, RESOURCE_CORRECTIONS);
    const uint32_t spare = left_of(noisy, RESOURCE_CORRECTIONS);
    honest_round(noisy);
    greedy_expect_refusal(noisy, held, 8 * (uint64_t)spare - 32, 8 * (uint64_t)spare + 128);
}

/* An administrator is not bounded, and can fill the table. Bans and erasures must fit even then. */
static void fill_corrections(struct noisy *noisy, const struct hoard *hoard)
{
    const struct played_hunt *hunt = noisy->hoarder;
    (void)greedy_begin(noisy, "a range's corrections, as an administrator", "full");
    while (greedy_gets_more(noisy))
        toggle_ban(noisy, BY_ADMIN,
                   (struct correction){.hunt = hunt->number, .player = hoard->players[1]}, BURST);
    honest_remove_players(noisy);
}

void exhaust_range(struct noisy *noisy)
{
    struct hoard hoard = {0};
    hoard_players(noisy, &hoard);
    hoard_emoji(noisy, &hoard);
    hoard_finds(noisy, &hoard);
    memory_check(noisy->world);
    hoard_corrections(noisy, &hoard);
    fill_corrections(noisy, &hoard);
}
