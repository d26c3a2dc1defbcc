/* tests/unit/cluster/epochs/test_settle.c -- Settlement: the earliest claims cluster-wide win, up
 * to the supply, however epochs are split into runs and shares into parts. */
#include <stdlib.h>
#include <string.h>

#include "cluster/epochs/settle.h"
#include "tests/lib/test.h"
#include "tests/unit/cluster/epochs/made_ledger.h"

/* --- Random histories ------------------------------------------------------------------------- */

#define STORY_RANGES 5
#define STORY_EPOCHS 12
#define STORY_FROM   20
#define AWARDED_MAX  64
#define LIST_MAX     4096

struct story {
    struct made made[STORY_EPOCHS][STORY_RANGES];
    bool silent[STORY_EPOCHS][STORY_RANGES]; /* no ledger is passed, not even an empty one */
};

static struct story *story_new(uint64_t seed)
{
    struct story *story = calloc(1, sizeof *story);
    assert_non_null(story);
    struct rng rng;
    rng_init(&rng, seed);
    for (uint32_t epoch = 0; epoch < STORY_EPOCHS; epoch++) {
        for (uint32_t range = 0; range < STORY_RANGES; range++) {
            struct made *made = &story->made[epoch][range];
            if (rng_chance(&rng, 2, 3))
                made_fill(made, &rng, STORY_FROM + epoch);
            story->silent[epoch][range] = ledger_empty(&made->ledger) && rng_chance(&rng, 1, 2);
        }
    }
    return story;
}

static uint32_t story_list(const struct story *story, uint32_t from, uint32_t through,
                           struct settle_ledger *list)
{
    uint32_t count = 0;
    for (uint32_t epoch = from; epoch <= through; epoch++) {
        for (uint32_t range = 0; range < STORY_RANGES; range++) {
            if (story->silent[epoch][range])
                continue;
            const struct ledger *ledger = &story->made[epoch][range].ledger;
            list[count++] = (struct settle_ledger){.epoch = STORY_FROM + epoch,
                                                   .range = range,
                                                   .digest = made_digest(ledger),
                                                   .ledger = ledger};
        }
    }
    return count;
}

/* The cluster's totals after some runs. */
struct totals {
    struct engine_awarded awarded[AWARDED_MAX];
    uint32_t awarded_count;
    uint64_t digest;
};

static uint32_t *totals_of(struct totals *totals, uint16_t hunt, uint16_t treasure)
{
    uint32_t at = 0;
    while (at < totals->awarded_count &&
           (totals->awarded[at].hunt < hunt ||
            (totals->awarded[at].hunt == hunt && totals->awarded[at].treasure < treasure)))
        at++;
    struct engine_awarded *entry = &totals->awarded[at];
    if (at == totals->awarded_count || entry->hunt != hunt || entry->treasure != treasure) {
        assert_true(totals->awarded_count < AWARDED_MAX);
        memmove(entry + 1, entry, (totals->awarded_count - at) * sizeof *entry);
        *entry = (struct engine_awarded){.hunt = hunt, .treasure = treasure};
        totals->awarded_count++;
    }
    return &entry->awarded;
}

static void totals_apply(struct totals *totals, const struct settlement *settlement)
{
    for (uint32_t i = 0; i < settlement->awarded_count; i++) {
        const struct engine_awarded *awarded = &settlement->awarded[i];
        *totals_of(totals, awarded->hunt, awarded->treasure) = awarded->awarded;
    }
    totals->digest = settlement->settled_digest;
}

static struct settlement *settle(const struct story *story, const struct totals *totals,
                                 uint32_t from, uint32_t through)
{
    struct settle_ledger list[STORY_EPOCHS * STORY_RANGES];
    const struct settle_input input = {
        .from = STORY_FROM + from,
        .through = STORY_FROM + through,
        .ranges = STORY_RANGES,
        .ledgers = list,
        .ledger_count = story_list(story, from, through, list),
        .awarded = totals->awarded,
        .awarded_count = totals->awarded_count,
        .settled_digest = totals->digest,
    };
    struct settlement *settlement = NULL;
    assert_int_equal(settle_compute(&input, &settlement), STATUS_OK);
    return settlement;
}

/* --- Naive model ------------------------------------------------------------------------------ */

struct naive {
    struct settle_winner candidates[LIST_MAX]; /* rank 0: has not won */
    uint32_t supplies[LIST_MAX];
    uint32_t candidate_count;
    struct settle_reaction reactions[LIST_MAX];
    uint32_t reaction_count;
};

static void naive_react(struct naive *naive, uint16_t hunt, const struct ledger_reaction *reaction)
{
    for (uint32_t i = 0; i < naive->reaction_count; i++) {
        struct settle_reaction *known = &naive->reactions[i];
        if (known->hunt != hunt || ledger_reaction_compare(&known->reaction, reaction) != 0)
            continue;
        const uint64_t sum = (uint64_t)known->reaction.count + reaction->count;
        known->reaction.count = sum > UINT32_MAX ? UINT32_MAX : (uint32_t)sum;
        return;
    }
    naive->reactions[naive->reaction_count++] =
        (struct settle_reaction){.hunt = hunt, .reaction = *reaction};
}

static void naive_read(struct naive *naive, uint64_t epoch, uint32_t range,
                       const struct ledger *ledger)
{
    for (uint32_t i = 0; i < ledger->hunt_count; i++) {
        const struct ledger_hunt *hunt = &ledger->hunts[i];
        for (uint32_t j = 0; j < hunt->reaction_count; j++)
            naive_react(naive, hunt->hunt, &hunt->reactions[j]);
        for (uint32_t j = 0; j < hunt->treasure_count; j++) {
            const struct ledger_treasure *treasure = &hunt->treasures[j];
            for (uint32_t k = 0; k < treasure->claim_count; k++) {
                naive->supplies[naive->candidate_count] = treasure->supply;
                naive->candidates[naive->candidate_count++] =
                    (struct settle_winner){.hunt = hunt->hunt,
                                           .treasure = treasure->number,
                                           .range = range,
                                           .epoch = epoch,
                                           .claim = treasure->claims[k]};
            }
        }
    }
}

static bool claimed_earlier(const struct settle_winner *a, const struct settle_winner *b)
{
    if (a->claim.hlc != b->claim.hlc)
        return a->claim.hlc < b->claim.hlc;
    if (a->range != b->range)
        return a->range < b->range;
    return a->claim.log_index < b->claim.log_index;
}

/* Awards a treasure's remaining supply in one epoch, one at a time to the earliest claim. */
static void naive_give(struct naive *naive, uint64_t epoch, uint16_t hunt, uint16_t treasure,
                       uint32_t *awarded)
{
    for (;;) {
        uint32_t best = UINT32_MAX;
        for (uint32_t i = 0; i < naive->candidate_count; i++) {
            const struct settle_winner *next = &naive->candidates[i];
            if (next->epoch != epoch || next->hunt != hunt || next->treasure != treasure ||
                next->rank != 0)
                continue;
            if (best == UINT32_MAX || claimed_earlier(next, &naive->candidates[best]))
                best = i;
        }
        if (best == UINT32_MAX || *awarded >= naive->supplies[best])
            return;
        naive->candidates[best].rank = ++*awarded;
    }
}

static const struct settle_winner *naive_winner(const struct naive *naive,
                                                const struct settle_winner *like)
{
    for (uint32_t i = 0; i < naive->candidate_count; i++) {
        const struct settle_winner *winner = &naive->candidates[i];
        if (winner->hunt == like->hunt && winner->treasure == like->treasure &&
            winner->rank == like->rank)
            return winner;
    }
    return NULL;
}

static void assert_winners_in_order(const struct settlement *settlement)
{
    for (uint32_t i = 1; i < settlement->winner_count; i++) {
        const struct settle_winner *last = &settlement->winners[i - 1], *next = last + 1;
        const uint64_t a = (uint64_t)last->hunt << 48 | (uint64_t)last->treasure << 32 | last->rank;
        const uint64_t b = (uint64_t)next->hunt << 48 | (uint64_t)next->treasure << 32 | next->rank;
        assert_true(a < b);
        if (last->hunt == next->hunt && last->treasure == next->treasure)
            assert_int_equal(next->rank, last->rank + 1);
    }
}

static void assert_as_naive(const struct settlement *settlement, const struct naive *naive)
{
    uint32_t won = 0;
    for (uint32_t i = 0; i < naive->candidate_count; i++)
        won += naive->candidates[i].rank != 0;
    assert_int_equal(settlement->winner_count, won);
    for (uint32_t i = 0; i < settlement->winner_count; i++) {
        const struct settle_winner *winner = &settlement->winners[i];
        const struct settle_winner *meant = naive_winner(naive, winner);
        assert_non_null(meant);
        assert_int_equal(winner->epoch, meant->epoch);
        assert_int_equal(winner->range, meant->range);
        assert_int_equal(winner->claim.hlc, meant->claim.hlc);
        assert_int_equal(winner->claim.log_index, meant->claim.log_index);
        assert_int_equal(winner->claim.seq, meant->claim.seq);
        assert_int_equal(winner->claim.uncertainty_us, meant->claim.uncertainty_us);
        assert_true(player_id_equal(&winner->claim.player, &meant->claim.player));
    }
    assert_winners_in_order(settlement);
    assert_int_equal(settlement->reaction_count, naive->reaction_count);
    for (uint32_t i = 0; i < settlement->reaction_count; i++) {
        const struct settle_reaction *sum = &settlement->reactions[i];
        assert_int_equal(settlement->reaction_ranges[i],
                         hash_range(hash_player(&sum->reaction.to), settlement->ranges));
        uint32_t like = 0;
        while (naive->reactions[like].hunt != sum->hunt ||
               ledger_reaction_compare(&naive->reactions[like].reaction, &sum->reaction) != 0)
            assert_true(++like < naive->reaction_count);
        assert_int_equal(sum->reaction.count, naive->reactions[like].reaction.count);
        if (i > 0 && sum[-1].hunt == sum->hunt)
            assert_true(ledger_reaction_compare(&sum[-1].reaction, &sum->reaction) < 0);
        else if (i > 0)
            assert_true(sum[-1].hunt < sum->hunt);
    }
}

static void naive_settle(struct naive *naive, const struct story *story, struct totals *totals,
                         uint32_t from, uint32_t through)
{
    memset(naive, 0, sizeof *naive);
    for (uint32_t epoch = from; epoch <= through; epoch++) {
        for (uint32_t range = 0; range < STORY_RANGES; range++)
            naive_read(naive, STORY_FROM + epoch, range, &story->made[epoch][range].ledger);
        for (uint16_t hunt = 0; hunt < MADE_HUNTS; hunt++) {
            for (uint16_t treasure = 0; treasure < MADE_TREASURES; treasure++)
                naive_give(naive, STORY_FROM + epoch, (uint16_t)(hunt * 20), treasure,
                           totals_of(totals, (uint16_t)(hunt * 20), treasure));
        }
    }
}

TEST(winners_match_a_naive_model)
{
    struct naive *naive = malloc(sizeof *naive);
    assert_non_null(naive);
    for (uint64_t seed = 1; seed <= 60; seed++) {
        struct story *story = story_new(seed);
        struct totals totals = {.digest = 0}, meant = {.digest = 0};
        for (uint32_t from = 0; from < STORY_EPOCHS; from += 4) {
            struct settlement *settlement = settle(story, &totals, from, from + 3);
            naive_settle(naive, story, &meant, from, from + 3);
            assert_as_naive(settlement, naive);
            totals_apply(&totals, settlement);
            for (uint32_t i = 0; i < meant.awarded_count; i++) {
                const struct engine_awarded *awarded = &meant.awarded[i];
                assert_int_equal(*totals_of(&totals, awarded->hunt, awarded->treasure),
                                 awarded->awarded);
            }
            settlement_free(settlement);
        }
        free(story);
    }
    free(naive);
}

/* Winners of several settlements in one list. */
struct winners {
    struct settle_winner list[LIST_MAX];
    uint32_t count;
};

static int compare_winners(const void *left, const void *right)
{
    const struct settle_winner *a = left, *b = right;
    const uint64_t one = (uint64_t)a->hunt << 48 | (uint64_t)a->treasure << 32 | a->rank;
    const uint64_t other = (uint64_t)b->hunt << 48 | (uint64_t)b->treasure << 32 | b->rank;
    return (one > other) - (one < other);
}

static struct totals settle_in_runs(const struct story *story, uint32_t length,
                                    struct winners *winners)
{
    struct totals totals = {.digest = 0};
    winners->count = 0;
    for (uint32_t from = 0; from < STORY_EPOCHS; from += length) {
        const uint32_t end = from + length < STORY_EPOCHS ? from + length : STORY_EPOCHS;
        struct settlement *settlement = settle(story, &totals, from, end - 1);
        for (uint32_t i = 0; i < settlement->winner_count; i++)
            winners->list[winners->count++] = settlement->winners[i];
        totals_apply(&totals, settlement);
        settlement_free(settlement);
    }
    qsort(winners->list, winners->count, sizeof winners->list[0], compare_winners);
    return totals;
}

TEST(winners_do_not_depend_on_how_many_epochs_are_settled_at_once)
{
    struct winners *single = malloc(sizeof *single), *runs = malloc(sizeof *runs);
    assert_non_null(single);
    assert_non_null(runs);
    for (uint64_t seed = 100; seed < 130; seed++) {
        struct story *story = story_new(seed);
        const struct totals meant = settle_in_runs(story, 1, single);
        assert_true(single->count > 0);
        assert_true(meant.digest != 0);
        for (uint32_t length = 2; length <= STORY_EPOCHS; length++) {
            const struct totals totals = settle_in_runs(story, length, runs);
            assert_int_equal(totals.digest, meant.digest);
            assert_int_equal(totals.awarded_count, meant.awarded_count);
            for (uint32_t i = 0; i < meant.awarded_count; i++)
                assert_int_equal(totals.awarded[i].awarded, meant.awarded[i].awarded);
            assert_int_equal(runs->count, single->count);
            for (uint32_t i = 0; i < runs->count; i++) {
                const struct settle_winner *a = &runs->list[i], *b = &single->list[i];
                assert_int_equal(a->epoch, b->epoch);
                assert_int_equal(a->range, b->range);
                assert_int_equal(a->rank, b->rank);
                assert_int_equal(a->claim.hlc, b->claim.hlc);
            }
        }
        free(story);
    }
    free(single);
    free(runs);
}

/* --- Hand-written cases for one treasure ------------------------------------------------------ */

/* A range's claims of one treasure in one epoch. */
struct claim_set {
    struct ledger ledger;
    struct ledger_hunt hunt;
    struct ledger_treasure treasure;
    struct ledger_claim claims[8];
};

static void make_claim_set(struct claim_set *claim_set, uint32_t supply, uint32_t count,
                           const uint64_t *hlcs)
{
    memset(claim_set, 0, sizeof *claim_set);
    for (uint32_t i = 0; i < count; i++)
        claim_set->claims[i] = (struct ledger_claim){
            .player = made_player((uint32_t)hlcs[i]), .seq = 1, .hlc = hlcs[i], .log_index = 5};
    claim_set->treasure = (struct ledger_treasure){
        .number = 3, .supply = supply, .claim_count = count, .claims = claim_set->claims};
    claim_set->hunt = (struct ledger_hunt){
        .hunt = 2, .version = 1, .treasure_count = 1, .treasures = &claim_set->treasure};
    claim_set->ledger = (struct ledger){.hunt_count = 1, .hunts = &claim_set->hunt};
}

static struct settle_ledger as_input(uint64_t epoch, uint32_t range,
                                     const struct claim_set *claim_set)
{
    return (struct settle_ledger){.epoch = epoch,
                                  .range = range,
                                  .digest = made_digest(&claim_set->ledger),
                                  .ledger = &claim_set->ledger};
}

static struct settlement *settle_list(const struct settle_ledger *list, uint32_t count)
{
    const struct settle_input input = {
        .from = 1, .through = 100, .ranges = 1024, .ledgers = list, .ledger_count = count};
    struct settlement *settlement = NULL;
    assert_int_equal(settle_compute(&input, &settlement), STATUS_OK);
    return settlement;
}

TEST(of_equal_stamps_the_lower_range_stands_first)
{
    struct claim_set low, high;
    make_claim_set(&low, 3, 2, (const uint64_t[]){50, 60});
    make_claim_set(&high, 3, 2, (const uint64_t[]){50, 55});
    const struct settle_ledger list[] = {as_input(1, 7, &low), as_input(1, 9, &high)};
    struct settlement *settlement = settle_list(list, 2);
    assert_int_equal(settlement->winner_count, 3);
    assert_int_equal(settlement->winners[0].range, 7);
    assert_int_equal(settlement->winners[1].range, 9);
    assert_int_equal(settlement->winners[1].claim.hlc, 50);
    assert_int_equal(settlement->winners[2].claim.hlc, 55);
    settlement_free(settlement);
}

TEST(a_supply_lowered_below_the_awarded_count_awards_nothing_until_it_is_raised)
{
    struct claim_set first, lowered, raised;
    make_claim_set(&first, 3, 3, (const uint64_t[]){1, 2, 3});
    make_claim_set(&lowered, 2, 2, (const uint64_t[]){11, 12});
    make_claim_set(&raised, 4, 4, (const uint64_t[]){21, 22, 23, 24});
    const struct settle_ledger list[] = {as_input(1, 0, &first), as_input(2, 0, &lowered),
                                         as_input(3, 0, &raised)};
    struct settlement *settlement = settle_list(list, 3);
    assert_int_equal(settlement->winner_count, 4);
    assert_int_equal(settlement->winners[3].claim.hlc, 21);
    assert_int_equal(settlement->winners[3].epoch, 3);
    assert_int_equal(settlement->winners[3].rank, 4);
    assert_int_equal(settlement->awarded_count, 1);
    assert_int_equal(settlement->awarded[0].hunt, 2);
    assert_int_equal(settlement->awarded[0].treasure, 3);
    assert_int_equal(settlement->awarded[0].awarded, 4);
    settlement_free(settlement);
}

TEST(earlier_awards_count_against_the_supply)
{
    struct claim_set claim_set;
    make_claim_set(&claim_set, 3, 3, (const uint64_t[]){1, 2, 3});
    const struct settle_ledger list[] = {as_input(1, 0, &claim_set)};
    const struct engine_awarded awarded[] = {{2, 2, 50, 0}, {2, 3, 2, 0}, {2, 4, 60, 0}};
    struct settle_input input = {.from = 1,
                                 .through = 1,
                                 .ranges = 1,
                                 .ledgers = list,
                                 .ledger_count = 1,
                                 .awarded = awarded,
                                 .awarded_count = 3};
    struct settlement *settlement = NULL;
    assert_int_equal(settle_compute(&input, &settlement), STATUS_OK);
    assert_int_equal(settlement->winner_count, 1);
    assert_int_equal(settlement->winners[0].rank, 3);
    settlement_free(settlement);
    input.awarded_count = 1;
    assert_int_equal(settle_compute(&input, &settlement), STATUS_OK);
    assert_int_equal(settlement->winner_count, 3);
    settlement_free(settlement);
}

/* The part carries the return to the ranges, which answer `sold_out` until they apply it. */
static void assert_part_has_return(const struct settlement *settlement)
{
    const struct settle_share share = {.settlement = settlement, .range = 0};
    uint8_t *bytes = malloc(SETTLE_PART_BYTES_MAX), *again = malloc(SETTLE_PART_BYTES_MAX);
    assert_non_null(bytes);
    assert_non_null(again);
    struct writer writer, second;
    writer_init(&writer, bytes, SETTLE_PART_BYTES_MAX);
    settle_encode_part(&share, 1, &writer);
    struct settle_part *part = NULL;
    assert_int_equal(settle_decode_part(&part, bytes, writer.used), STATUS_OK);
    assert_int_equal(part->awarded_count, 1);
    assert_int_equal(part->awarded[0].awarded, settlement->awarded[0].awarded);
    assert_int_equal(part->awarded[0].returned, 1);
    writer_init(&second, again, SETTLE_PART_BYTES_MAX);
    settle_put_part(part, &second);
    assert_int_equal(second.used, writer.used);
    assert_memory_equal(again, bytes, writer.used);
    free(part);
    free(bytes);
    free(again);
}

TEST(a_voided_award_lets_one_more_win_from_the_next_epoch_on)
{
    struct claim_set first, voided, later;
    make_claim_set(&first, 1, 2, (const uint64_t[]){1, 2});
    make_claim_set(&voided, 1, 1, (const uint64_t[]){11});
    make_claim_set(&later, 1, 2, (const uint64_t[]){21, 22});
    const struct ledger_return back = {.number = 3, .count = 1};
    voided.hunt.returns = &back;
    voided.hunt.return_count = 1;
    const struct settle_ledger list[] = {as_input(1, 0, &first), as_input(2, 0, &voided),
                                         as_input(3, 0, &later)};
    struct settlement *settlement = settle_list(list, 3);
    assert_int_equal(settlement->winner_count, 2);
    assert_int_equal(settlement->winners[0].claim.hlc, 1);
    assert_int_equal(settlement->winners[1].claim.hlc, 21);
    assert_int_equal(settlement->winners[1].rank, 2);
    assert_int_equal(settlement->awarded[0].awarded, 2);
    assert_part_has_return(settlement);
    settlement_free(settlement);

    /* The return is recorded even if nobody wins. */
    settlement = settle_list(list, 2);
    assert_int_equal(settlement->winner_count, 1);
    assert_int_equal(settlement->awarded[0].awarded, 1);
    assert_part_has_return(settlement);
    const struct settle_input input = {.from = 3,
                                       .through = 3,
                                       .ranges = 1,
                                       .ledgers = &list[2],
                                       .ledger_count = 1,
                                       .awarded = settlement->awarded,
                                       .awarded_count = 1};
    struct settlement *next = NULL;
    assert_int_equal(settle_compute(&input, &next), STATUS_OK);
    assert_int_equal(next->winner_count, 1);
    assert_int_equal(next->winners[0].rank, 2);
    settlement_free(next);
    settlement_free(settlement);
}

/* With each range's own supply, the claim at 3 would win and the one at 2 would not. */
TEST(the_lowest_supply_of_an_epoch_counts_for_all_its_ranges)
{
    struct claim_set reduced, late;
    make_claim_set(&reduced, 1, 1, (const uint64_t[]){2});
    make_claim_set(&late, 4, 2, (const uint64_t[]){1, 3});
    reduced.hunt.version = 2;
    const struct settle_ledger list[] = {as_input(1, 0, &reduced), as_input(1, 1, &late)};
    struct settlement *settlement = settle_list(list, 2);
    assert_int_equal(settlement->winner_count, 1);
    assert_int_equal(settlement->winners[0].claim.hlc, 1);
    settlement_free(settlement);

    const struct settle_ledger apart[] = {as_input(1, 0, &reduced), as_input(2, 1, &late)};
    settlement = settle_list(apart, 2);
    assert_int_equal(settlement->winner_count, 3);
    settlement_free(settlement);

    /* A recovery settles only some ledgers again, and must come to the same winners. */
    const struct settle_input again = {.from = 1,
                                       .through = 1,
                                       .ranges = 2,
                                       .ledgers = &list[1],
                                       .ledger_count = 1,
                                       .returning = list,
                                       .returning_count = 2};
    assert_int_equal(settle_compute(&again, &settlement), STATUS_OK);
    assert_int_equal(settlement->winner_count, 1);
    settlement_free(settlement);
}

static uint64_t inputs_digest_of(const struct settle_input *input)
{
    struct settlement *settlement = NULL;
    assert_int_equal(settle_compute(input, &settlement), STATUS_OK);
    const uint64_t digest = settlement->inputs_digest;
    settlement_free(settlement);
    return digest;
}

TEST(the_inputs_digest_covers_all_inputs)
{
    struct claim_set claim_set;
    make_claim_set(&claim_set, 3, 1, (const uint64_t[]){1});
    const struct ledger nothing = {.settled_any = false};
    struct settle_ledger list[] = {as_input(1, 0, &claim_set),
                                   {.epoch = 1, .range = 1, .digest = 4, .ledger = &nothing}};
    struct settle_input input = {
        .from = 1, .through = 1, .ranges = 2, .ledgers = list, .ledger_count = 1};
    const uint64_t digest = inputs_digest_of(&input);
    input.ledger_count = 2;
    assert_int_equal(inputs_digest_of(&input), digest); /* an empty one makes no difference */
    input.through = 2;
    assert_true(inputs_digest_of(&input) != digest);
    input.through = 1;
    input.settled_digest = 1;
    assert_true(inputs_digest_of(&input) != digest);
    input.settled_digest = 0;
    list[0].digest++;
    assert_true(inputs_digest_of(&input) != digest);
    list[0].digest--;
    input.ledger_count = 1;
    list[0].range = 1;
    assert_true(inputs_digest_of(&input) != digest);
}

TEST(the_digest_covers_every_award)
{
    struct claim_set claim_set;
    make_claim_set(&claim_set, 3, 2, (const uint64_t[]){5, 6});
    const struct settle_ledger list[] = {as_input(1, 0, &claim_set)};
    struct settlement *settlement = settle_list(list, 1);
    const uint64_t digest = settlement->settled_digest;
    settlement_free(settlement);
    claim_set.claims[1].uncertainty_us++;
    settlement = settle_list(list, 1);
    assert_true(settlement->settled_digest != digest);
    settlement_free(settlement);
    settlement = settle_list(list, 0);
    assert_int_equal(settlement->settled_digest, 0);
    assert_int_equal(settlement->winner_count, 0);
    assert_int_equal(settlement->awarded_count, 0);
    settlement_free(settlement);
}

/* Claims arrive in all 1024 ranges at once, and exactly the earliest win. */
TEST(hundreds_exhaust_a_supply_in_one_epoch_and_the_earliest_win)
{
    struct claim_set *claim_set = calloc(RANGES_MAX, sizeof *claim_set);
    struct settle_ledger *list = calloc(RANGES_MAX, sizeof *list);
    assert_non_null(claim_set);
    assert_non_null(list);
    struct rng rng;
    rng_init(&rng, 77);
    /* Each range has two of the stamps 1 to 2048, shuffled. */
    uint64_t stamps[2 * RANGES_MAX];
    for (uint64_t i = 0; i < 2 * RANGES_MAX; i++) {
        const uint64_t swap = rng_below(&rng, i + 1);
        stamps[i] = stamps[swap];
        stamps[swap] = i + 1;
    }
    uint32_t owner[2 * RANGES_MAX + 1];
    for (uint32_t range = 0; range < RANGES_MAX; range++) {
        uint64_t *pair = &stamps[(size_t)2 * range];
        if (pair[0] > pair[1]) {
            const uint64_t lower = pair[1];
            pair[1] = pair[0];
            pair[0] = lower;
        }
        owner[pair[0]] = range;
        owner[pair[1]] = range;
        make_claim_set(&claim_set[range], 700, 2, pair);
        list[range] = as_input(1, range, &claim_set[range]);
    }
    struct settlement *settlement = settle_list(list, RANGES_MAX);
    assert_int_equal(settlement->winner_count, 700);
    for (uint32_t i = 0; i < 700; i++) {
        assert_int_equal(settlement->winners[i].claim.hlc, i + 1);
        assert_int_equal(settlement->winners[i].rank, i + 1);
        assert_int_equal(settlement->winners[i].range, owner[i + 1]);
    }
    assert_int_equal(settlement->awarded[0].awarded, 700);
    settlement_free(settlement);
    free(list);
    free(claim_set);
}

TEST(sixty_idle_hours_cost_only_their_ledgers)
{
    struct claim_set claim_set;
    make_claim_set(&claim_set, 3, 1, (const uint64_t[]){5});
    const struct settle_ledger list[] = {as_input(10, 1, &claim_set),
                                         as_input(21600, 0, &claim_set)};
    const struct settle_input input = {
        .from = 1, .through = UINT64_MAX - 1, .ranges = 1024, .ledgers = list, .ledger_count = 2};
    struct settlement *settlement = NULL;
    assert_int_equal(settle_compute(&input, &settlement), STATUS_OK);
    assert_int_equal(settlement->winner_count, 2);
    assert_int_equal(settlement->winners[0].epoch, 10);
    assert_int_equal(settlement->winners[1].epoch, 21600);
    settlement_free(settlement);
}

/* --- Parts ------------------------------------------------------------------------------------ */

/* A two-range settlement of any size. */
struct big {
    struct settlement settlement;
    struct engine_awarded *awarded;
    struct settle_winner *winners;
    struct settle_reaction *reactions;
    uint32_t *ranges;
};

static struct big big_new(uint32_t awarded, uint32_t winners, uint32_t reactions)
{
    struct big big = {
        .awarded = calloc(awarded + 1, sizeof *big.awarded),
        .winners = calloc(winners + 1, sizeof *big.winners),
        .reactions = calloc(reactions + 1, sizeof *big.reactions),
        .ranges = calloc(reactions + 1, sizeof *big.ranges),
    };
    assert_non_null(big.awarded);
    assert_non_null(big.winners);
    assert_non_null(big.reactions);
    assert_non_null(big.ranges);
    for (uint32_t i = 0; i < awarded; i++)
        big.awarded[i] = (struct engine_awarded){.hunt = (uint16_t)(i / TREASURE_NUMBERS_MAX),
                                                 .treasure = i % TREASURE_NUMBERS_MAX,
                                                 .awarded = 1 + i};
    for (uint32_t i = 0; i < winners; i++)
        big.winners[i] =
            (struct settle_winner){.hunt = 1,
                                   .treasure = (uint16_t)(i / 1000),
                                   .range = i % 2,
                                   .rank = 1 + i,
                                   .epoch = 70,
                                   .claim = {.player = made_player(i), .seq = 1 + i, .hlc = i}};
    for (uint32_t i = 0; i < reactions; i++) {
        big.reactions[i] = (struct settle_reaction){
            .hunt = 3,
            .reaction = {.to = made_player(i), .emoji = made_emoji("x"), .count = 1 + i}};
        big.ranges[i] = i % 2;
    }
    big.settlement = (struct settlement){
        .from = 60,
        .through = 70,
        .ranges = 2,
        .inputs_digest = 12,
        .settled_digest = 34,
        .awarded_count = awarded,
        .awarded = big.awarded,
        .winner_count = winners,
        .winners = big.winners,
        .reaction_count = reactions,
        .reactions = big.reactions,
        .reaction_ranges = big.ranges,
    };
    return big;
}

static void big_free(struct big *big)
{
    free(big->awarded);
    free(big->winners);
    free(big->reactions);
    free(big->ranges);
}

/* The items read so far from a share's parts. */
struct joined {
    uint32_t awarded, winners, reactions;
};

static void join(struct joined *joined, const struct settle_part *part,
                 const struct settlement *settlement, uint32_t range)
{
    for (uint32_t i = 0; i < part->awarded_count; i++)
        assert_memory_equal(&part->awarded[i], &settlement->awarded[joined->awarded++],
                            sizeof part->awarded[i]);
    for (uint32_t i = 0; i < part->winner_count; i++) {
        while (settlement->winners[joined->winners].range != range)
            joined->winners++;
        const struct settle_winner *meant = &settlement->winners[joined->winners++];
        assert_int_equal(part->winners[i].hunt, meant->hunt);
        assert_int_equal(part->winners[i].treasure, meant->treasure);
        assert_int_equal(part->winners[i].rank, meant->rank);
        assert_int_equal(part->winners[i].seq, meant->claim.seq);
        assert_int_equal(part->winners[i].uncertainty_us, meant->claim.uncertainty_us);
        assert_true(player_id_equal(&part->winners[i].player, &meant->claim.player));
    }
    for (uint32_t i = 0; i < part->reaction_count; i++) {
        while (settlement->reaction_ranges[joined->reactions] != range)
            joined->reactions++;
        const struct settle_reaction *meant = &settlement->reactions[joined->reactions++];
        assert_int_equal(part->reactions[i].hunt, meant->hunt);
        assert_int_equal(part->reactions[i].reaction.count, meant->reaction.count);
        assert_string_equal(part->reactions[i].reaction.emoji.text, meant->reaction.emoji.text);
        assert_int_equal(ledger_reaction_compare(&part->reactions[i].reaction, &meant->reaction),
                         0);
    }
}

/* Checks that none of this range's items is missing. */
static void assert_all_joined(const struct joined *joined, const struct settlement *settlement,
                              uint32_t range)
{
    assert_int_equal(joined->awarded, settlement->awarded_count);
    for (uint32_t i = joined->winners; i < settlement->winner_count; i++)
        assert_true(settlement->winners[i].range != range);
    for (uint32_t i = joined->reactions; i < settlement->reaction_count; i++)
        assert_true(settlement->reaction_ranges[i] != range);
}

/* Encodes and decodes all parts. Returns their count, and the size of the last. */
static uint32_t through_parts(const struct settlement *settlement, uint32_t range,
                              size_t *ret_last_size)
{
    const struct settle_share share = {
        .settlement = settlement, .range = range, .all_settled_next = 58};
    const uint32_t parts = settle_parts(&share);
    struct joined joined = {0, 0, 0};
    uint8_t *bytes = malloc(SETTLE_PART_BYTES_MAX);
    assert_non_null(bytes);
    for (uint32_t number = 1; number <= parts; number++) {
        struct writer writer;
        writer_init(&writer, bytes, SETTLE_PART_BYTES_MAX);
        settle_encode_part(&share, number, &writer);
        assert_true(writer_ok(&writer));
        struct settle_part *part = NULL;
        assert_int_equal(settle_decode_part(&part, bytes, writer.used), STATUS_OK);
        assert_int_equal(part->from, settlement->from);
        assert_int_equal(part->through, settlement->through);
        assert_int_equal(part->part, number);
        assert_int_equal(part->parts, parts);
        assert_int_equal(part->inputs_digest, settlement->inputs_digest);
        assert_int_equal(part->settled_digest, settlement->settled_digest);
        assert_int_equal(part->all_settled_next, 58);
        join(&joined, part, settlement, range);
        free(part);
        *ret_last_size = writer.used;
    }
    free(bytes);
    assert_all_joined(&joined, settlement, range);
    return parts;
}

TEST(an_empty_settlement_is_one_part)
{
    struct big big = big_new(0, 0, 0);
    size_t size = 0;
    assert_int_equal(through_parts(&big.settlement, 1, &size), 1);
    assert_int_equal(size, 72);
    big_free(&big);
}

static void assert_same_parts(const struct settle_share *a, const struct settle_share *b)
{
    static uint8_t bytes[2][SETTLE_PART_BYTES_MAX];
    assert_int_equal(settle_parts(a), settle_parts(b));
    for (uint32_t part = 1; part <= settle_parts(a); part++) {
        struct writer writers[2];
        writer_init(&writers[0], bytes[0], SETTLE_PART_BYTES_MAX);
        writer_init(&writers[1], bytes[1], SETTLE_PART_BYTES_MAX);
        settle_encode_part(a, part, &writers[0]);
        settle_encode_part(b, part, &writers[1]);
        assert_int_equal(writers[0].used, writers[1].used);
        assert_memory_equal(bytes[0], bytes[1], writers[0].used);
    }
}

TEST(a_split_settlement_has_only_a_ranges_own_items_and_the_same_parts)
{
    struct big big = big_new(7, 20001, 30001);
    big.settlement.ranges = 3; /* the last has no items */
    struct settlement *shares = settlement_split(&big.settlement);
    assert_non_null(shares);
    assert_int_equal(shares[0].winner_count, 10001);
    assert_int_equal(shares[1].reaction_count, 15000);
    assert_int_equal(shares[2].winner_count + shares[2].reaction_count, 0);
    for (uint32_t range = 0; range < 3; range++)
        assert_same_parts(&(struct settle_share){.settlement = &big.settlement, .range = range},
                          &(struct settle_share){.settlement = &shares[range], .range = range});
    settlement_free(shares);
    big_free(&big);
}

/* The header takes 72 bytes, an award 8, a winner 32 and a reaction with one letter 24. */
TEST(a_part_is_filled_to_its_last_byte_and_not_beyond)
{
    const uint32_t fit = ((256 << 10) - 72) / 8;
    size_t size = 0;
    for (uint32_t awarded = fit - 1; awarded <= fit + 1; awarded++) {
        struct big big = big_new(awarded, 0, 0);
        const uint32_t parts = through_parts(&big.settlement, 0, &size);
        assert_int_equal(parts, awarded <= fit ? 1 : 2);
        if (awarded == fit)
            assert_int_equal(size, SETTLE_PART_BYTES_MAX);
        if (awarded == fit + 1)
            assert_int_equal(size, 72 + 8);
        big_free(&big);
    }
}

TEST(one_returned_unit_widens_every_award_of_a_part_to_12_bytes)
{
    const uint32_t fit = ((256 << 10) - 72) / 12;
    size_t size = 0;
    for (uint32_t awarded = fit; awarded <= fit + 1; awarded++) {
        struct big big = big_new(awarded, 0, 0);
        big.awarded[awarded - 1].returned = 1;
        assert_int_equal(through_parts(&big.settlement, 0, &size), awarded == fit ? 1 : 2);
        assert_int_equal(size, 72 + 12 * (awarded == fit ? fit : 1));
        big_free(&big);
    }
}

TEST(the_size_of_a_part_includes_every_byte_of_a_reactions_emoji)
{
    const struct emoji fire = made_emoji("\xf0\x9f\x94\xa5");
    const uint32_t bytes = 23 + 4, fit = ((256 << 10) - 72) / bytes;
    size_t size = 0;
    for (uint32_t own = fit; own <= fit + 1; own++) {
        struct big big = big_new(0, 0, 2 * own);
        for (uint32_t i = 0; i < 2 * own; i++)
            big.reactions[i].reaction.emoji = fire;
        assert_int_equal(through_parts(&big.settlement, 0, &size), own == fit ? 1 : 2);
        assert_int_equal(size, 72 + bytes * (own == fit ? fit : 1));
        big_free(&big);
    }
}

TEST(parts_cover_a_share_exactly_once)
{
    static const uint32_t counts[] = {0, 1, 2, 8189, 8190, 16378, 16380, 16381, 40000};
    static const uint32_t awards[] = {0, 3, 32758, 33000};
    size_t size = 0;
    for (size_t i = 0; i < sizeof counts / sizeof counts[0]; i++) {
        for (size_t j = 0; j < sizeof awards / sizeof awards[0]; j++) {
            struct big big = big_new(awards[j], counts[i], counts[(i + j) % 9]);
            const uint32_t own = (counts[i] + 1) / 2, sums = (counts[(i + j) % 9] + 1) / 2;
            const uint64_t items = (uint64_t)awards[j] * 8 + (uint64_t)own * 32 + sums * 24U;
            const uint32_t parts = through_parts(&big.settlement, 0, &size);
            assert_true((uint64_t)parts * (SETTLE_PART_BYTES_MAX - 72) >= items);
            /* Each part wastes less than one item's size. */
            assert_true((uint64_t)(parts - 1) * (SETTLE_PART_BYTES_MAX - 72 - 31) <= items);
            through_parts(&big.settlement, 1, &size);
            big_free(&big);
        }
    }
}

TEST(a_computed_settlement_round_trips_through_parts)
{
    for (uint64_t seed = 1; seed <= 20; seed++) {
        struct story *story = story_new(seed);
        const struct totals totals = {.digest = 0};
        struct settlement *settlement = settle(story, &totals, 0, STORY_EPOCHS - 1);
        size_t size = 0;
        for (uint32_t range = 0; range < STORY_RANGES; range++)
            assert_int_equal(through_parts(settlement, range, &size), 1);
        settlement_free(settlement);
        free(story);
    }
}

/* --- Untrusted bytes -------------------------------------------------------------------------- */

static size_t small_part(uint8_t bytes[1024])
{
    struct big big = big_new(3, 4, 4);
    const struct settle_share share = {.settlement = &big.settlement, .range = 1};
    struct writer writer;
    writer_init(&writer, bytes, 1024);
    settle_encode_part(&share, 1, &writer);
    assert_true(writer_ok(&writer));
    big_free(&big);
    return writer.used;
}

static enum status decode_exact(const uint8_t *bytes, size_t size)
{
    uint8_t *copy = malloc(size + (size == 0));
    assert_non_null(copy);
    memcpy(copy, bytes, size);
    struct settle_part *part = NULL;
    const enum status status = settle_decode_part(&part, copy, size);
    assert_true((status == STATUS_OK) == (part != NULL));
    free(part);
    free(copy);
    return status;
}

TEST(a_shortened_or_lengthened_part_is_refused)
{
    uint8_t bytes[1024] = {0};
    const size_t size = small_part(bytes);
    assert_int_equal(decode_exact(bytes, size), STATUS_OK);
    for (size_t left = 0; left < size; left++)
        assert_int_equal(decode_exact(bytes, left), STATUS_INVALID);
    assert_int_equal(decode_exact(bytes, size + 1), STATUS_INVALID);
}

static uint32_t put_again(const struct settle_part *part, struct writer *writer)
{
    struct big big = big_new(part->awarded_count, part->winner_count, part->reaction_count);
    for (uint32_t i = 0; i < part->winner_count; i++) {
        const struct engine_winner *winner = &part->winners[i];
        big.winners[i] =
            (struct settle_winner){.hunt = winner->hunt,
                                   .treasure = winner->treasure,
                                   .rank = winner->rank,
                                   .claim = {.player = winner->player,
                                             .seq = winner->seq,
                                             .uncertainty_us = winner->uncertainty_us}};
    }
    for (uint32_t i = 0; i < part->reaction_count; i++) {
        big.reactions[i] = part->reactions[i];
        big.ranges[i] = 0;
    }
    for (uint32_t i = 0; i < part->awarded_count; i++)
        big.awarded[i] = part->awarded[i];
    big.settlement.from = part->from;
    big.settlement.through = part->through;
    big.settlement.inputs_digest = part->inputs_digest;
    big.settlement.settled_digest = part->settled_digest;
    const struct settle_share share = {.settlement = &big.settlement,
                                       .all_settled_next = part->all_settled_next};
    settle_encode_part(&share, 1, writer);
    const uint32_t parts = settle_parts(&share);
    big_free(&big);
    return parts;
}

/* Any changed byte is either rejected or gives the canonical encoding of another part. */
TEST(a_changed_part_is_rejected_or_canonical)
{
    uint8_t bytes[1024] = {0}, again[1024] = {0};
    const size_t size = small_part(bytes);
    uint32_t refused = 0, accepted = 0;
    for (size_t at = 0; at < size; at++) {
        for (unsigned change = 1; change < 256; change++) {
            bytes[at] ^= (uint8_t)change;
            struct settle_part *part = NULL;
            if (settle_decode_part(&part, bytes, size) == STATUS_OK) {
                accepted++;
                struct writer writer;
                writer_init(&writer, again, sizeof again);
                /* Re-encoding a single part cannot reproduce its number and the part count. */
                assert_int_equal(put_again(part, &writer), 1);
                memcpy(again + 24, bytes + 24, 8);
                assert_int_equal(writer.used, size);
                assert_memory_equal(again, bytes, size);
            } else {
                assert_null(part);
                refused++;
            }
            free(part);
            bytes[at] ^= (uint8_t)change;
        }
    }
    assert_true(refused > 0);
    assert_true(accepted > 0);
}

static enum status decode_mutated(size_t at, uint8_t value)
{
    uint8_t bytes[1024] = {0};
    const size_t size = small_part(bytes);
    assert_true(bytes[at] != value);
    bytes[at] = value;
    return decode_exact(bytes, size);
}

/* The offsets follow the layout: three awards at 72, two winners at 96, two reactions at 160. */
TEST(an_invalid_part_is_rejected)
{
    assert_int_equal(decode_mutated(0, 2), STATUS_INVALID);     /* version */
    assert_int_equal(decode_mutated(7, 1), STATUS_INVALID);     /* zeros */
    assert_int_equal(decode_mutated(16, 59), STATUS_INVALID);   /* through before from */
    assert_int_equal(decode_mutated(24, 0), STATUS_INVALID);    /* part 0 */
    assert_int_equal(decode_mutated(24, 2), STATUS_INVALID);    /* part 2 of 1 */
    assert_int_equal(decode_mutated(28, 2), STATUS_OK);         /* part 1 of 2 */
    assert_int_equal(decode_mutated(59, 0xff), STATUS_INVALID); /* far too many awards */
    assert_int_equal(decode_mutated(68, 1), STATUS_INVALID);    /* zeros */
    assert_int_equal(decode_mutated(72, HUNTS_MAX), STATUS_INVALID);
    assert_int_equal(decode_mutated(75, 0x10), STATUS_INVALID); /* treasure 4096 */
    assert_int_equal(decode_mutated(76, 0), STATUS_INVALID);    /* awarded nothing */
    assert_int_equal(decode_mutated(82, 0), STATUS_INVALID);    /* the same treasure again */
    assert_int_equal(decode_mutated(100, 0), STATUS_INVALID);   /* rank 0 */
    assert_int_equal(decode_mutated(132, 1), STATUS_INVALID);   /* an earlier rank */
    assert_int_equal(decode_mutated(120, 0), STATUS_INVALID);   /* seq 0 */
    assert_int_equal(decode_mutated(178, 0), STATUS_INVALID);   /* no emoji */
    assert_int_equal(decode_mutated(178, 33), STATUS_INVALID);  /* emoji too long */
    assert_int_equal(decode_mutated(179, 0), STATUS_INVALID);   /* NUL in the emoji */
    assert_int_equal(decode_mutated(180, 0), STATUS_INVALID);   /* count 0 */
    assert_int_equal(decode_mutated(201, 0), STATUS_INVALID);   /* an earlier recipient */
    uint8_t *large = calloc(1, SETTLE_PART_BYTES_MAX + 1);
    assert_non_null(large);
    assert_int_equal(decode_exact(large, SETTLE_PART_BYTES_MAX + 1), STATUS_INVALID);
    free(large);
}

TEST(of_several_parts_none_is_empty)
{
    struct big big = big_new(0, 0, 0);
    const struct settle_share share = {.settlement = &big.settlement};
    uint8_t bytes[72];
    struct writer writer;
    writer_init(&writer, bytes, sizeof bytes);
    settle_encode_part(&share, 1, &writer);
    assert_int_equal(decode_exact(bytes, writer.used), STATUS_OK);
    bytes[28] = 2;
    assert_int_equal(decode_exact(bytes, writer.used), STATUS_INVALID);
    big_free(&big);
}
