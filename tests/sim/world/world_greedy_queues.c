/* A noisy neighbour's attacks on what empties by itself: ledgers and queues. */
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/epochs/ledger.h"
#include "tests/sim/world/world_greedy.h"

/* --- Ledgers ---------------------------------------------------------------------------------- */

/* Each of the rushers acts this often in a flood, which exceeds the backlog of a noisy world. */
#define FLOOD_EACH 22
#define FLOODS     3

/* Reacts to made-up players. */
static void react(struct noisy *noisy, uint32_t count)
{
    struct action reactions[ACTIONS_PER_REQUEST_MAX];
    CHECK(count <= ACTIONS_PER_REQUEST_MAX);
    for (uint32_t i = 0; i < count; i++) {
        struct player_id to = {0};
        memcpy(to.bytes, &noisy->seq, sizeof noisy->seq);
        reactions[i] = noisy_reaction(noisy->greedy, &noisy->rushers[0], ++noisy->seq, &to);
    }
    greedy_act(noisy, reactions, count);
}

void exhaust_reactions(struct noisy *noisy)
{
    const uint32_t capacity = noisy->world->caps.core.epoch_reactions;
    const struct tally *tally = greedy_begin(noisy, "an epoch's reactions", "unavailable");
    greedy_await_epochs(noisy, 1);
    react(noisy, capacity);
    if (rng_chance(noisy->rng, 1, 2))
        noisy_await(noisy);
    honest_round(noisy);
    greedy_expect_refusal(noisy, tally->accepted, SHARE(capacity) - 16, SHARE(capacity));
}

/* Floods a range in several epochs. The honest hunt comes while the flood is in flight, in the open
 * epoch, and in a ledger. The first flood finds the backlog empty. */
static void exhaust_backlog(struct noisy *noisy, void (*flood)(struct noisy *, uint16_t round),
                            uint64_t each_bytes, uint64_t capacity_bytes)
{
    const struct tally *tally = &noisy->tallies[GREEDY];
    const uint32_t before = tally->accepted;
    greedy_await_epochs(noisy, 4);
    for (uint16_t round = 0; round < FLOODS; round++) {
        flood(noisy, round);
        if (round == 1)
            noisy_await(noisy);
        honest_round(noisy);
        if (round == 0)
            greedy_expect_refusal(noisy, each_bytes * (tally->accepted - before),
                                  SHARE(capacity_bytes) - 8 * each_bytes,
                                  SHARE(capacity_bytes) + each_bytes);
        greedy_await_epochs(noisy, 1);
    }
}

static void flood_reactions(struct noisy *noisy, uint16_t round)
{
    (void)round;
    react(noisy, RUSHERS * FLOOD_EACH);
}

/* A ledger also has a row for each treasure, which would fill much of so small a backlog. So the
 * claims are for few treasures. */
static void flood_prizes(struct noisy *noisy, uint16_t round)
{
    struct action claims[RUSHERS * FLOOD_EACH];
    for (uint32_t i = 0; i < RUSHERS * FLOOD_EACH; i++)
        claims[i] = noisy_claim(noisy->greedy, &noisy->rushers[i % RUSHERS], ++noisy->seq,
                                (uint16_t)(round * FLOOD_EACH + i / RUSHERS));
    greedy_act(noisy, claims, RUSHERS * FLOOD_EACH);
}

void exhaust_backlog_by_reactions(struct noisy *noisy)
{
    (void)greedy_begin(noisy, "the backlog of reactions", "unavailable");
    exhaust_backlog(noisy, flood_reactions, sizeof(struct ledger_reaction),
                    noisy->world->caps.core.backlog_bytes);
}

void exhaust_backlog_by_prizes(struct noisy *noisy)
{
    (void)greedy_begin(noisy, "the backlog of claims", "unavailable");
    greedy_publish(noisy, 'p', FLOODS * FLOOD_EACH, RUSHERS);
    exhaust_backlog(noisy, flood_prizes, sizeof(struct ledger_claim),
                    2 * (uint64_t)noisy->world->caps.core.backlog_bytes);
}

/* --- Queues ----------------------------------------------------------------------------------- */

/* Call with a burst in flight that exceeds the queue's capacity. */
static void check_queue(struct noisy *noisy, uint32_t capacity)
{
    const uint32_t held = noisy->tallies[GREEDY].waiting;
    honest_round(noisy);
    greedy_expect_refusal(noisy, held, SHARE(capacity) - 16, SHARE(capacity));
}

void exhaust_player_commands(struct noisy *noisy)
{
    (void)greedy_begin(noisy, "player commands", "full");
    const struct player_command naming = {.kind = RECORD_NAME,
                                          .hunt = noisy->greedy->number,
                                          .player = noisy->rushers[0],
                                          .generation = 1,
                                          .bytes = 1,
                                          .body = "x"};
    for (uint32_t i = 0; i < 300; i++)
        noisy_send(noisy, GREEDY, noisy->entry,
                   (struct cluster_event){.kind = EVENT_PLAYER_COMMAND, .command.what = &naming});
    check_queue(noisy, 256);
}

void exhaust_waiting_corrections(struct noisy *noisy)
{
    (void)greedy_begin(noisy, "waiting corrections", "full");
    const struct correction ban = {
        .kind = CORRECTION_BAN, .hunt = noisy->greedy->number, .player = noisy->banned[0]};
    for (uint32_t i = 0; i < 1100; i++)
        noisy_correct(noisy, GREEDY, BY_ORGANISER, ban);
    check_queue(noisy, 1000);
}

/* A node that leads every range answers at once. */
void exhaust_scatter_queries(struct noisy *noisy)
{
    (void)greedy_begin(noisy, "scatter queries", "full");
    while (noisy->entry == world_range_leader(noisy->world, 0))
        noisy->entry = noisy_any_node(noisy);
    for (uint32_t i = 0; i < 300; i++)
        noisy_list_players(noisy, GREEDY, noisy->entry, noisy->greedy);
    check_queue(noisy, 256);
}
