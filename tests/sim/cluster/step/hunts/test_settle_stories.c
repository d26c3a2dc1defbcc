/* tests/sim/cluster/step/hunts/test_settle_stories.c -- Settlement as players see it: the winners
 * of limited treasures, the delivery of reactions, and the effects of a new hunt version or an
 * unavailable range. */
#include "tests/lib/test.h"
#include "tests/sim/lib/scenario.h"

#define EPOCH_MS 1000

static bool holds(const uint16_t *list, uint16_t count, uint16_t number)
{
    for (uint16_t i = 0; i < count; i++) {
        if (list[i] == number)
            return true;
    }
    return false;
}

/* ---- A limited treasure. */

/* Ten players of each range at a time, a few milliseconds apart. */
static void four_hundred_claim(void)
{
    const uint64_t epoch = sim_epoch(sim);
    for (uint32_t first = 0; first < 50; first += 10) {
        play_claim_everywhere(&play, first, 10, PLAY_RARE);
        sim_run(sim, 7);
    }
    sim_run(sim, 50);
    assert_true(sim_epoch(sim) == epoch);
    for (uint32_t i = 0; i < play.sent_count; i++)
        assert_int_equal(play_answer(&play, &play.sent[i])->outcome, OUTCOME_PENDING);
    assert_int_equal(play.sent_count, 400);
}

TEST(the_earliest_three_of_four_hundred_claims_win)
{
    for (uint32_t nodes = 1; nodes <= 3; nodes += 2) {
        play_init(&play, nodes, 8, EPOCH_MS, 3);
        four_hundred_claim();
        play_settle(&play, sim_epoch(sim));
        assert_int_equal(play_assert_earliest_won(&play, PLAY_RARE, 3), 3);
        play_assert_points(&play, 3 * PLAY_RARE_POINTS);
        play_assert_replicas_agree(&play);
        play_fini(&play);
    }
}

/* One batch of each range: their stamps overlap, so that some are equal. */
TEST(the_claim_of_the_lower_range_wins_if_stamps_are_equal)
{
    play_init(&play, 1, 8, EPOCH_MS, 5);
    play_claim_everywhere(&play, 0, 10, PLAY_RARE);
    sim_run(sim, 50);
    struct play_pending *list;
    const uint32_t count = play_list_pending(&play, PLAY_RARE, &list);
    uint32_t equal = 0;
    for (uint32_t i = 1; i < 6; i++)
        equal += list[i - 1].result->hlc == list[i].result->hlc;
    free(list);
    assert_int_equal(count, 80);
    assert_true(equal > 0);
    play_settle(&play, sim_epoch(sim));
    assert_int_equal(play_assert_earliest_won(&play, PLAY_RARE, 5), 5);
    play_fini(&play);
}

TEST(a_claim_is_pending_and_scores_nothing_until_its_epoch_is_settled)
{
    play_init(&play, 3, 4, EPOCH_MS, 3);
    const struct play_sent *sent = play_claim(&play, 1, 0, PLAY_RARE);
    play_run_before_end(&play, 1);
    assert_int_equal(play_answer(&play, sent)->points, PLAY_RARE_POINTS);
    assert_false(play_answer(&play, sent)->final);
    assert_int_equal(play_receipt(&play, sent).outcome, OUTCOME_PENDING);
    const struct player_page *page = play_page(&play, 1, 0);
    assert_true(page->score == 0);
    assert_true(holds(page->pending, page->pending_count, PLAY_RARE));
    assert_int_equal(page->won_count, 0);
    play_assert_points(&play, 0);
    play_fini(&play);
}

TEST(pages_and_retries_show_who_won_and_who_lost)
{
    play_init(&play, 3, 4, EPOCH_MS, 1);
    struct play_sent *winner = play_next_claim(&play, 2, 0, PLAY_RARE);
    play_send(&play, winner);
    sim_run(sim, 5);
    struct play_sent *loser = play_next_claim(&play, 1, 0, PLAY_RARE);
    play_send(&play, loser);
    play_settle(&play, sim_epoch(sim));

    const struct player_page *page = play_page(&play, 2, 0);
    assert_true(page->score == PLAY_RARE_POINTS);
    assert_true(holds(page->won, page->won_count, PLAY_RARE));
    assert_int_equal(page->pending_count, 0);
    page = play_page(&play, 1, 0);
    assert_true(page->score == 0);
    assert_true(holds(page->lost, page->lost_count, PLAY_RARE));
    assert_int_equal(page->pending_count, 0);

    play_send(&play, winner);
    play_send(&play, loser);
    sim_run(sim, 50);
    assert_true(play_answer(&play, winner)->replayed);
    assert_int_equal(play_answer(&play, winner)->outcome, OUTCOME_WON);
    assert_int_equal(play_answer(&play, winner)->points, PLAY_RARE_POINTS);
    assert_int_equal(play_answer(&play, loser)->outcome, OUTCOME_LOST);
    assert_int_equal(play_answer(&play, loser)->points, 0);
    play_fini(&play);
}

TEST(an_exhausted_treasure_is_sold_out_for_all_but_its_winners)
{
    play_init(&play, 3, 4, EPOCH_MS, 1);
    play_claim(&play, 2, 0, PLAY_RARE);
    sim_run(sim, 5);
    play_claim(&play, 1, 0, PLAY_RARE);
    play_settle(&play, sim_epoch(sim));
    assert_int_equal(play_now(&play, 2, 0, PLAY_RARE).outcome, OUTCOME_ALREADY);
    assert_int_equal(play_now(&play, 1, 0, PLAY_RARE).outcome, OUTCOME_SOLD_OUT);
    for (uint32_t range = 0; range < 4; range++)
        assert_int_equal(play_now(&play, range, 7, PLAY_RARE).outcome, OUTCOME_SOLD_OUT);
    play_settle(&play, sim_epoch(sim));
    play_assert_points(&play, PLAY_RARE_POINTS);
    play_fini(&play);
}

TEST(a_loser_may_win_remaining_supply_in_a_later_epoch)
{
    play_init(&play, 1, 4, EPOCH_MS, 4);
    /* Three ranks are awarded, so a later claim gets the fourth. */
    for (uint32_t i = 0; i < 3; i++)
        play_claim(&play, i, 0, PLAY_RARE);
    play_settle(&play, sim_epoch(sim));
    const struct play_sent *fourth = play_claim(&play, 3, 1, PLAY_RARE);
    sim_run(sim, 5);
    play_claim(&play, 0, 1, PLAY_RARE);
    play_settle(&play, sim_epoch(sim));
    assert_int_equal(play_receipt(&play, fourth).outcome, OUTCOME_WON);
    assert_int_equal(play_assert_earliest_won(&play, PLAY_RARE, 4), 4);
    play_fini(&play);
}

/* Claims in every epoch, more of them than there is supply, and two treasures at once. */
TEST(awards_over_many_epochs_do_not_exceed_the_supply)
{
    enum { EPOCHS = 6, SUPPLY = 11 };
    play_init(&play, 3, 4, EPOCH_MS, SUPPLY);
    for (uint32_t i = 0; i < EPOCHS; i++) {
        const uint64_t epoch = sim_epoch(sim);
        play_claim_everywhere(&play, 2 * i, 1, PLAY_RARE);
        sim_run(sim, 200);
        play_claim_everywhere(&play, 2 * i + 1, 1, PLAY_BELL);
        play_run_to_epoch(&play, epoch + 1);
    }
    play_settle(&play, sim_epoch(sim));
    assert_int_equal(play_assert_earliest_won(&play, PLAY_RARE, SUPPLY), SUPPLY);
    assert_int_equal(play_assert_earliest_won(&play, PLAY_BELL, 2), 2);
    play_assert_points(&play, SUPPLY * PLAY_RARE_POINTS + 2 * PLAY_BELL_POINTS);
    play_assert_replicas_agree(&play);
    play_fini(&play);
}

/* ---- The boundary. */

/* Puts a claim into the log at this very microsecond. */
static const struct play_sent *claim_at_once(uint32_t range, uint16_t treasure)
{
    const struct play_sent *sent = play_claim(&play, range, 0, treasure);
    const struct cluster_event flush = {.kind = EVENT_FLUSH};
    sim_event(sim, sim_leader(sim, range), &flush);
    return sent;
}

TEST(claims_a_microsecond_apart_across_an_epoch_boundary_are_settled_separately)
{
    for (uint32_t nodes = 1; nodes <= 3; nodes += 2) {
        play_init(&play, nodes, 4, EPOCH_MS, 2);
        const uint64_t epoch = sim_epoch(sim);
        play_run_before_end(&play, 1);
        sim->now_us += 999;
        const struct play_sent *last = claim_at_once(3, PLAY_RARE);
        sim->now_us += 1;
        const struct play_sent *first = claim_at_once(0, PLAY_RARE);
        sim_run(sim, 50);
        const uint64_t start_us = UINT64_C(1000) * EPOCH_MS * (epoch + 1);
        assert_true(hlc_us(play_answer(&play, last)->hlc) == start_us - 1);
        assert_true(hlc_us(play_answer(&play, first)->hlc) == start_us);
        assert_true(play_answer(&play, last)->epoch == epoch);
        assert_true(play_answer(&play, first)->epoch == epoch + 1);

        play_settle(&play, epoch);
        assert_int_equal(play_receipt(&play, last).outcome, OUTCOME_WON);
        assert_int_equal(play_receipt(&play, first).outcome, OUTCOME_PENDING);
        play_settle(&play, epoch + 1);
        assert_int_equal(play_receipt(&play, first).outcome, OUTCOME_WON);
        assert_true(play_receipt(&play, last).final_epoch == epoch + 1);
        assert_true(play_receipt(&play, first).final_epoch == epoch + 2);
        play_fini(&play);
    }
}

/* ---- Another version of the hunt. */

/* Of the claims pending in one epoch the first `won` have won, with the ranks after `before`. */
static void assert_won_in(uint64_t epoch, uint32_t before, uint32_t won)
{
    struct play_pending *list;
    const uint32_t count = play_list_pending(&play, PLAY_RARE, &list);
    uint32_t at = 0;
    for (uint32_t i = 0; i < count; i++) {
        if (list[i].result->epoch != epoch)
            continue;
        const enum outcome outcome = at < won ? OUTCOME_WON : OUTCOME_LOST;
        assert_int_equal(play_receipt(&play, list[i].sent).outcome, outcome);
        if (at < won)
            play_assert_award(&play, before + at + 1, &list[i]);
        at++;
    }
    free(list);
    assert_true(at > won);
}

TEST(a_claim_is_settled_against_the_supply_of_its_epoch)
{
    play_init(&play, 3, 4, EPOCH_MS, 2);
    const uint64_t first = sim_epoch(sim);
    play_claim_everywhere(&play, 0, 2, PLAY_RARE);
    play_settle(&play, first);
    assert_won_in(first, 0, 2);

    /* Three more. */
    play_define(&play, play_hunt(5));
    play_run_to_epoch(&play, sim->defined.active_from_epoch);
    assert_int_equal(play_now(&play, 0, 5, PLAY_RARE).outcome, OUTCOME_PENDING);
    /* The new supply is below the number awarded, but this epoch still has five. */
    play_define(&play, play_hunt(1));
    const uint64_t second = sim_epoch(sim);
    assert_true(sim->defined.active_from_epoch == second + 1);
    play_claim_everywhere(&play, 6, 2, PLAY_RARE);
    play_settle(&play, second);
    assert_won_in(second, 2, 3);

    for (uint32_t range = 0; range < 4; range++)
        assert_int_equal(play_now(&play, range, 9, PLAY_RARE).outcome, OUTCOME_SOLD_OUT);
    play_settle(&play, sim_epoch(sim));
    play_assert_points(&play, 5 * PLAY_RARE_POINTS);
    play_assert_replicas_agree(&play);
    play_fini(&play);
}

TEST(a_prize_is_sold_out_until_its_supply_exceeds_its_awards_again)
{
    play_init(&play, 1, 4, EPOCH_MS, 3);
    play_claim_everywhere(&play, 0, 1, PLAY_RARE);
    play_settle(&play, sim_epoch(sim));
    const uint32_t supplies[] = {1, 3, 4};
    const enum outcome outcomes[] = {OUTCOME_SOLD_OUT, OUTCOME_SOLD_OUT, OUTCOME_PENDING};
    for (uint32_t i = 0; i < 3; i++) {
        play_define(&play, play_hunt(supplies[i]));
        play_run_to_epoch(&play, sim->defined.active_from_epoch);
        for (uint32_t range = 0; range < 4; range++)
            assert_int_equal(play_now(&play, range, 1 + i, PLAY_RARE).outcome, outcomes[i]);
        play_settle(&play, sim_epoch(sim));
    }
    assert_int_equal(play_awards(&play, 0, PLAY_RARE), 4);
    play_assert_points(&play, 4 * PLAY_RARE_POINTS);
    play_fini(&play);
}

/* The hunt without PLAY_RARE. */
static struct definition *hunt_without_rare(void)
{
    struct definition *definition = play_hunt(3);
    definition->treasure_count--;
    memmove(&definition->treasures[0], &definition->treasures[1],
            definition->treasure_count * sizeof definition->treasures[0]);
    return definition;
}

TEST(claims_on_a_treasure_that_is_removed_meanwhile_are_settled)
{
    play_init(&play, 3, 4, EPOCH_MS, 3);
    play_define(&play, hunt_without_rare());
    const uint64_t epoch = sim_epoch(sim);
    assert_true(sim->defined.active_from_epoch == epoch + 1);
    play_claim_everywhere(&play, 0, 5, PLAY_RARE);
    play_settle(&play, epoch);
    assert_int_equal(play_assert_earliest_won(&play, PLAY_RARE, 3), 3);
    assert_int_equal(play_now(&play, 0, 20, PLAY_RARE).outcome, OUTCOME_NOTHING);

    /* The treasure never returns, and its winners keep their points. */
    play_settle(&play, sim_epoch(sim));
    assert_int_equal(play_assert_earliest_won(&play, PLAY_RARE, 3), 3);
    play_assert_points(&play, 3 * PLAY_RARE_POINTS);
    play_assert_replicas_agree(&play);
    play_fini(&play);
}

/* Points of version 2 are twice those of version 1. */
static struct definition *hunt_worth_twice(uint32_t supply)
{
    struct definition *definition = play_hunt(supply);
    for (uint16_t i = 0; i < definition->treasure_count; i++)
        definition->treasures[i].points *= 2;
    return definition;
}

static void assert_version(const struct result *result, uint64_t active_from)
{
    const uint32_t version = result->epoch < active_from ? 1 : 2;
    assert_int_equal(result->definition_version, version);
    if (result->outcome == OUTCOME_PENDING || result->outcome == OUTCOME_WON)
        assert_int_equal(result->points, version * PLAY_RARE_POINTS);
}

/* Every range has claims pending in each epoch while the version becomes active. */
TEST(a_version_published_under_load_applies_from_the_same_epoch_in_every_range)
{
    enum { ROUNDS = 50, RANGES = 4, SUPPLY = 120 };
    play_init(&play, 3, RANGES, EPOCH_MS, SUPPLY);
    const uint64_t first = sim_epoch(sim);
    for (uint32_t round = 0; round < ROUNDS; round++) {
        if (round == ROUNDS / 3)
            play_define(&play, hunt_worth_twice(SUPPLY));
        play_claim_everywhere(&play, round, 1, PLAY_RARE);
        sim_run(sim, 3 * EPOCH_MS / ROUNDS);
    }
    const uint64_t active_from = sim->defined.active_from_epoch;
    assert_true(active_from > first && active_from < sim_epoch(sim));
    play_settle(&play, sim_epoch(sim));
    assert_int_equal(play_assert_earliest_won(&play, PLAY_RARE, SUPPLY), SUPPLY);

    uint32_t judged[2] = {0};
    int64_t points = 0;
    for (uint32_t i = 0; i < play.sent_count; i++) {
        const struct result *answer = play_answer(&play, &play.sent[i]);
        const struct result receipt = play_receipt(&play, &play.sent[i]);
        if (answer->outcome != OUTCOME_SOLD_OUT)
            assert_int_equal(answer->outcome, OUTCOME_PENDING);
        assert_version(answer, active_from);
        if (answer->outcome == OUTCOME_PENDING)
            assert_version(&receipt, active_from);
        points += receipt.points;
        judged[answer->epoch >= active_from]++;
    }
    assert_true(judged[0] > 0 && judged[1] > 0);
    play_assert_points(&play, points);
    play_assert_replicas_agree(&play);
    play_fini(&play);
}

/* ---- Reactions. */

static uint32_t received(uint32_t range, uint32_t number)
{
    return play_page(&play, range, number)->reactions;
}

TEST(reactions_arrive_when_their_epoch_is_settled)
{
    play_init(&play, 3, 4, EPOCH_MS, 3);
    const uint64_t epoch = sim_epoch(sim);
    play_claim_everywhere(&play, 0, 2, PLAY_OWN);
    sim_run(sim, 20);
    const struct player_id *near = &play.players[1][1], *far = &play.players[2][0];
    const struct play_sent *sent[] = {
        play_react(&play, 1, 0, near, &PLAY_FIRE), play_react(&play, 1, 0, far, &PLAY_FIRE),
        play_react(&play, 3, 0, far, &PLAY_FIRE), play_react(&play, 3, 0, far, &PLAY_CLAP)};
    play_run_before_end(&play, 1);
    for (uint32_t i = 0; i < 4; i++) {
        assert_int_equal(play_answer(&play, sent[i])->outcome, OUTCOME_REACTED);
        assert_false(play_receipt(&play, sent[i]).final);
    }
    assert_int_equal(received(1, 1), 0); /* neither in the same range */
    assert_int_equal(received(2, 0), 0);

    play_settle(&play, epoch);
    for (uint32_t i = 0; i < 4; i++)
        assert_true(play_receipt(&play, sent[i]).final);
    assert_int_equal(received(1, 1), 1);
    assert_int_equal(received(2, 0), 3);
    struct engine_received kinds[RECEIVED_KINDS_MAX];
    assert_int_equal(engine_reactions(play_leading(&play, 2), PLAY_HUNT, far, kinds), 2);
    assert_int_equal(kinds[0].count + kinds[1].count, 3);

    /* Once and not again. */
    play_settle(&play, sim_epoch(sim));
    assert_int_equal(received(1, 1), 1);
    assert_int_equal(received(2, 0), 3);
    play_assert_replicas_agree(&play);
    play_fini(&play);
}

TEST(reactions_to_unknown_players_are_dropped)
{
    play_init(&play, 1, 4, EPOCH_MS, 3);
    const struct play_sent *sent = play_react(&play, 0, 0, &play.players[3][9], &PLAY_FIRE);
    play_react(&play, 0, 1, &play.players[3][9], &PLAY_FIRE);
    play_settle(&play, sim_epoch(sim));
    assert_true(play_receipt(&play, sent).final);
    assert_true(engine_tally(play_leading(&play, 3))->reactions_dropped == 2);
    assert_int_equal(engine_players(play_leading(&play, 3)), 0);

    /* The player appears later, and has no reactions. */
    assert_int_equal(play_now(&play, 3, 9, PLAY_OWN).outcome, OUTCOME_FOUND);
    play_settle(&play, sim_epoch(sim));
    assert_int_equal(received(3, 9), 0);
    play_fini(&play);
}

TEST(reactions_unlock_treasures_in_all_ranges_once_settled)
{
    enum { RANGES = 4 };
    play_init(&play, 3, RANGES, EPOCH_MS, 3);
    const uint64_t epoch = sim_epoch(sim);
    play_claim_everywhere(&play, 0, 2, PLAY_OWN);
    sim_run(sim, 20);
    /* Player 0 of each range gets one reaction from the same range and one from the next. Player 1
     * gets only one, which is not enough. */
    for (uint32_t range = 0; range < RANGES; range++) {
        const uint32_t next = (range + 1) % RANGES;
        play_react(&play, range, 1, &play.players[range][0], &PLAY_FIRE);
        play_react(&play, next, 1, &play.players[range][0], &PLAY_CLAP);
        play_react(&play, next, 1, &play.players[range][1], &PLAY_CLAP);
    }
    for (uint32_t range = 0; range < RANGES; range++)
        assert_int_equal(play_now(&play, range, 0, PLAY_GATE).outcome, OUTCOME_NOTHING);
    assert_true(sim_epoch(sim) == epoch);

    play_settle(&play, epoch);
    assert_true(sim_epoch(sim) == epoch + 1);
    for (uint32_t range = 0; range < RANGES; range++) {
        assert_int_equal(play_now(&play, range, 0, PLAY_GATE).outcome, OUTCOME_FOUND);
        assert_int_equal(play_now(&play, range, 1, PLAY_GATE).outcome, OUTCOME_NOTHING);
    }
    play_assert_points(&play, RANGES * (2 * PLAY_OWN_POINTS + PLAY_GATE_POINTS));
    play_fini(&play);
}

/* ---- A range without a quorum. */

#define SILENT 2

/* Two players of one range claim before all others, and then that range goes silent. The others
 * claim in three epochs. Returns the epoch of the first two claims. */
static uint64_t play_with_a_silent_range(void)
{
    play_init(&play, 3, 4, EPOCH_MS, 5);
    const uint64_t epoch = sim_epoch(sim);
    play_claim(&play, SILENT, 0, PLAY_RARE);
    play_claim(&play, SILENT, 1, PLAY_RARE);
    sim_run(sim, 30);
    sim->silent_group = SILENT;
    for (uint32_t i = 0; i < 3; i++) {
        for (uint32_t range = 0; range < 4; range++) {
            if (range != SILENT)
                play_claim(&play, range, i, PLAY_RARE);
        }
        sim_run(sim, 20);
        play_run_to_epoch(&play, epoch + 1 + i);
    }
    sim_run(sim, EPOCH_MS / 2);
    assert_int_equal(sim_leader(sim, SILENT), SIM_NO_NODE);
    return epoch;
}

TEST(a_silent_range_keeps_the_claims_of_all_other_ranges_pending)
{
    const uint64_t epoch = play_with_a_silent_range();
    for (uint32_t i = 0; i < play.sent_count; i++) {
        if (play.sent[i].range != SILENT)
            assert_int_equal(play_receipt(&play, &play.sent[i]).outcome, OUTCOME_PENDING);
    }
    /* No range has settled this epoch. All but the silent one have settled the previous epoch. */
    for (uint32_t range = 0; range < 4; range++) {
        for (uint32_t node = 0; node < 3; node++) {
            const uint64_t next = range_state_settle_next(cluster_range_state(core(node), range));
            assert_true(range == SILENT ? next <= epoch : next == epoch);
        }
    }
    play_assert_points(&play, 0);
    play_fini(&play);
}

TEST(unlimited_finds_continue_beside_a_silent_range_and_boards_name_it)
{
    const uint64_t epoch = play_with_a_silent_range();
    for (uint32_t range = 0; range < 4; range++) {
        if (range != SILENT)
            assert_int_equal(play_now(&play, range, 0, PLAY_OWN).outcome, OUTCOME_FOUND);
    }
    sim_run(sim, 300); /* until the others have heard that it is committed */
    play_assert_points(&play, 3 * PLAY_OWN_POINTS);
    const struct merge *merge = cluster_merge(core(0));
    uint64_t newest;
    assert_true(merge_newest(merge, &newest));
    assert_true(newest > epoch);
    uint32_t missing[RANGES_MAX];
    assert_int_equal(merge_missing(merge, newest, missing), 1);
    assert_int_equal(missing[0], SILENT);
    play_fini(&play);
}

TEST(the_earliest_claims_win_once_a_silent_range_returns)
{
    (void)play_with_a_silent_range();
    sim->silent_group = SIM_NO_GROUP;
    sim_settle(sim);
    play_settle(&play, sim_epoch(sim) - 1);
    assert_int_equal(play_assert_earliest_won(&play, PLAY_RARE, 5), 5);
    for (uint32_t i = 0; i < 2; i++) /* those of the silent range came first */
        assert_int_equal(play_receipt(&play, &play.sent[i]).outcome, OUTCOME_WON);
    play_assert_points(&play, 5 * PLAY_RARE_POINTS);
    play_assert_replicas_agree(&play);
    play_fini(&play);
}
