/* tests/sim/cluster/step/hunts/test_frozen.c -- Frozen boards on nodes that lag or restart, while
 * a range is lost, and with more players than a board lists. */
#include "tests/lib/test.h"
#include "tests/sim/lib/scenario.h"

#define EPOCH_MS 200
#define PLAYERS  3 /* per range, before the freeze and again after it */

static const struct hunt *hunt_on(uint32_t node)
{
    return system_state_hunt(cluster_system(core(node)), PLAY_HUNT);
}

static void pass_epochs(uint32_t epochs)
{
    sim_run(sim, epochs * EPOCH_MS);
}

/* Publishes a freeze a few epochs ahead, and returns its time. */
static uint64_t publish_freeze(void)
{
    struct definition *definition = play_hunt(2);
    const uint64_t at_ms = (sim_epoch(sim) + 4) * EPOCH_MS + EPOCH_MS / 2;
    definition->has_frozen_at = true;
    definition->frozen_at_ms = (int64_t)at_ms;
    play_define(&play, definition);
    return at_ms;
}

static void play_through_freeze(void)
{
    play_claim_everywhere(&play, 0, PLAYERS, PLAY_OWN);
    (void)publish_freeze();
    pass_epochs(5);
    play_claim_everywhere(&play, PLAYERS, PLAYERS, PLAY_OWN);
    pass_epochs(3);
}

static struct global_board *public_board(uint32_t node)
{
    uint64_t epoch;
    struct global_board *board =
        cluster_public_board(core(node), hunt_on(node), sim_epoch(sim), &epoch);
    assert_non_null(board);
    return board;
}

static void assert_frozen_on(uint32_t node)
{
    struct global_board *board = public_board(node);
    assert_int_equal(global_board_hunt(board, PLAY_HUNT)->players, PLAYERS * sim->settings.ranges);
    global_board_release(board);
    assert_true(cluster_frozen_since(core(node), hunt_on(node), SIM_START_US + sim->now_us) != 0);
}

static void begin(uint32_t ranges)
{
    sim_init(sim, 3, ranges, EPOCH_MS);
    play_begin(&play, play_hunt(2));
}

/* Returns a node that leads no group. */
static uint32_t find_follower(void)
{
    for (uint32_t node = 0;; node++) {
        uint64_t term;
        assert_true(node < sim->count);
        bool leads = cluster_leads(core(node), GROUP_SYSTEM, &term);
        for (uint32_t range = 0; range < sim->settings.ranges; range++)
            leads = leads || cluster_leads(core(node), range, &term);
        if (!leads)
            return node;
    }
}

/* In the version's first epoch, no summary has the freeze yet. */
TEST(a_node_that_missed_the_freeze_learns_it_from_its_replicas)
{
    begin(1);
    const uint32_t node = find_follower();
    sim->nodes[node].drops_group = GROUP_SYSTEM;
    sim->fate = sim_lose_system_pulls;
    play_claim_everywhere(&play, 0, PLAYERS, PLAY_OWN);
    (void)publish_freeze();
    play_run_to_epoch(&play, sim->defined.active_from_epoch);
    sim_run(sim, EPOCH_MS - 10);
    uint64_t last;
    assert_true(cluster_frozen(core(node), hunt_on(node), sim_epoch(sim), &last));
    play_claim_everywhere(&play, PLAYERS, PLAYERS, PLAY_OWN);
    pass_epochs(3);
    assert_int_equal(hunt_on(node)->newest, 1);
    assert_frozen_on(node);
    play_fini(&play);
}

TEST(a_node_without_replicas_learns_of_the_freeze_from_the_summaries)
{
    sim_init_alone(sim, 3, 1, 1, EPOCH_MS);
    sim_settle(sim);
    sim_join(sim, 1, 0);
    sim_join(sim, 2, 0);
    sim_run(sim, 5000);
    play_begin(&play, play_hunt(2));
    sim_run(sim, 2000);
    const uint32_t node = find_follower();
    assert_null(cluster_range_state(core(node), 0));
    sim->fate = sim_lose_system_pulls;
    play_through_freeze();
    assert_int_equal(hunt_on(node)->newest, 1);
    assert_frozen_on(node);
    play_fini(&play);
}

/* The node's own range, which never hears of the freeze, closes each epoch before the other one. */
TEST(a_range_that_missed_the_freeze_does_not_unfreeze_the_other_ranges)
{
    const uint32_t node = 3;
    sim_init_alone(sim, 4, 3, 2, EPOCH_MS);
    sim_settle(sim);
    play_grow(&play, 3);
    sim_join(sim, node, 0);
    sim_run(sim, 20000);
    play_begin(&play, play_hunt(2));
    const uint32_t late = cluster_range_state(core(node), 0) != NULL ? 0 : 1;
    assert_null(cluster_range_state(core(node), 1 - late));
    const uint32_t leader = sim_leader(sim, late);
    assert_int_not_equal(leader, sim_leader(sim, GROUP_SYSTEM));
    assert_int_not_equal(leader, sim_leader(sim, 1 - late));
    sim->nodes[leader].drops_group = GROUP_SYSTEM;
    sim->nodes[leader].offset_us = 20000;
    sim->fate = sim_lose_system_pulls;
    play_through_freeze();
    assert_int_equal(hunt_on(node)->newest, 1);
    for (uint32_t ms = 0; ms < 2 * EPOCH_MS; ms++) {
        struct global_board *board = public_board(node);
        assert_false(board->complete);
        assert_int_equal(board->missing[0], late);
        assert_int_equal(global_board_hunt(board, PLAY_HUNT)->players, PLAYERS);
        global_board_release(board);
        sim_run(sim, 1);
    }
    play_fini(&play);
}

TEST(a_freeze_that_no_range_has_heard_of_outlasts_the_retained_boards)
{
    begin(1);
    play_claim_everywhere(&play, 0, PLAYERS, PLAY_OWN);
    sim->nodes[sim_leader(sim, 0)].drops_group = GROUP_SYSTEM;
    sim->fate = sim_lose_system_pulls;
    sim_run(sim, 3000);
    (void)publish_freeze();
    play_claim_everywhere(&play, PLAYERS, PLAYERS, PLAY_OWN);
    pass_epochs(2 * BOARDS_KEPT);
    assert_int_equal(range_state_learned(cluster_range_state(core(0), 0), PLAY_HUNT), 1);
    assert_frozen_on(sim_leader(sim, GROUP_SYSTEM));
    play_fini(&play);
}

TEST(a_slow_clock_does_not_delay_the_freeze)
{
    begin(1);
    const uint32_t node = find_follower();
    const uint64_t at_ms = publish_freeze(), slow_us = UINT64_C(1000) * (at_ms - 150);
    while (SIM_START_US + sim->now_us < slow_us)
        sim_run(sim, 1);
    assert_int_equal(cluster_frozen_since(core(node), hunt_on(node), slow_us), 0);
    sim_run(sim, 151);
    (void)play_claim(&play, 0, 0, PLAY_OWN);
    sim_run(sim, 90);
    assert_true(cluster_frozen_since(core(node), hunt_on(node), slow_us) != 0);
    play_fini(&play);
}

TEST(a_restarted_node_knows_that_it_may_have_missed_a_freeze)
{
    sim_init_with_snapshots(sim, 3, 1, EPOCH_MS, 200);
    play_begin(&play, play_hunt(2));
    pass_epochs(5);
    const uint32_t node = find_follower();
    sim_off(sim, node);
    play_through_freeze();
    sim_restart(sim, node);
    assert_non_null(cluster_settings(core(node)));
    for (uint32_t ms = 0; !cluster_freezes_known(core(node)); ms++) {
        assert_in_range(ms, 0, 2000);
        sim_run(sim, 1);
    }
    assert_true(cluster_frozen_since(core(node), hunt_on(node), SIM_START_US + sim->now_us) != 0);
    play_fini(&play);
}

#define LOST 1

static void lose_range(void)
{
    sim->silent_group = LOST;
    pass_epochs(2 * BOARDS_KEPT);
}

static void assert_partial_on(uint32_t node, uint32_t players)
{
    struct global_board *board = public_board(node);
    assert_false(board->complete);
    assert_int_equal(board->ranges - board->ranges_in, 1);
    assert_int_equal(board->missing[0], LOST);
    assert_int_equal(global_board_hunt(board, PLAY_HUNT)->players, players);
    global_board_release(board);
}

static bool is_listed(uint32_t node, const struct player_id *player)
{
    struct global_board *board = public_board(node);
    const bool listed = global_hunt_entry(global_board_hunt(board, PLAY_HUNT), player) != NULL;
    global_board_release(board);
    return listed;
}

TEST(bans_and_erasures_reach_the_board_while_a_range_is_lost)
{
    begin(3);
    play_through_freeze();
    lose_range();
    const struct correction ban = {.kind = CORRECTION_BAN, .player = play.players[0][0]};
    const struct player_command erasure =
        play_erasure(&play.players[2][0], &play.players[2][2 * PLAYERS]);
    assert_true(is_listed(0, &ban.player) && is_listed(0, &erasure.player));
    sim_event(
        sim, sim_leader(sim, 0),
        &(struct cluster_event){.kind = EVENT_CORRECT,
                                .correct = {.request_id = ++play.request_id, .correction = &ban}});
    play_submit_player_command(&play, 0, &erasure);
    pass_epochs(3);
    sim_off(sim, 2);
    sim_restart(sim, 2);
    sim_run(sim, 4000);
    for (uint32_t node = 0; node < 3; node++) {
        assert_partial_on(node, 2 * PLAYERS - 1);
        assert_false(is_listed(node, &ban.player) || is_listed(node, &erasure.player));
    }
    sim->silent_group = SIM_NO_GROUP;
    sim_settle(sim);
    pass_epochs(5);
    struct global_board *board = public_board(0);
    assert_true(board->complete);
    assert_int_equal(global_board_hunt(board, PLAY_HUNT)->players, 3 * PLAYERS - 1);
    global_board_release(board);
    play_fini(&play);
}

TEST(a_freeze_that_begins_while_a_range_is_lost_has_a_board_but_no_ranks)
{
    begin(3);
    play_claim_everywhere(&play, 0, PLAYERS, PLAY_OWN);
    const uint64_t at_ms = publish_freeze();
    sim->silent_group = LOST;
    for (uint32_t epochs = 6; epochs <= 2 * BOARDS_KEPT; epochs += BOARDS_KEPT) {
        pass_epochs(epochs);
        assert_partial_on(0, 2 * PLAYERS);
        sim_query(sim, sim_leader(sim, 0),
                  &(struct query){.kind = QUERY_PLAYER,
                                  .request_id = ++play.request_id,
                                  .hunt = PLAY_HUNT,
                                  .player = play.players[0][0],
                                  .before = epoch_start(at_ms / EPOCH_MS, EPOCH_MS)});
        assert_int_equal(sim->answer.player.page.score, PLAY_OWN_POINTS);
        assert_false(sim->answer.player.ranked);
    }
    assert_int_equal(play_now(&play, 0, PLAYERS, PLAY_OWN).outcome, OUTCOME_FOUND);
    pass_epochs(3);
    assert_partial_on(0, 2 * PLAYERS);
    play_fini(&play);
}

TEST(a_node_that_is_cut_off_does_not_show_a_withdrawn_reveal)
{
    const uint32_t epoch_ms = 5000;
    struct definition *frozen = play_hunt(2);
    frozen->has_frozen_at = true;
    frozen->frozen_at_ms = (int64_t)(SIM_START_US / 1000);
    play_init_with(&play, 3, 1, epoch_ms, definition_copy(frozen));
    const uint32_t node = find_follower();
    play_define(&play, play_hunt(2));
    const uint64_t reveals = sim->defined.active_from_epoch;
    sim_run(sim, 100);
    sim->nodes[node].drops_incoming = sim->nodes[node].drops_outgoing = true;
    play_define(&play, frozen);
    assert_int_equal(sim->defined.active_from_epoch, reveals);
    assert_int_equal(hunt_on(node)->newest, 2);
    play_run_to_epoch(&play, reveals + 1);
    uint64_t last;
    assert_true(cluster_frozen(core(node), hunt_on(node), sim_epoch(sim), &last));
    play_fini(&play);
}

static struct player_id numbered(uint32_t number)
{
    return (struct player_id){.bytes = {9, (uint8_t)number, (uint8_t)(number >> 8)}};
}

static void claim_as(uint32_t number, uint32_t seq, uint16_t treasure)
{
    const struct action action = {.kind = ACTION_CLAIM,
                                  .seq = seq,
                                  .player = numbered(number),
                                  .time_ms = (int64_t)(SIM_START_US / 1000),
                                  .x = 100 * treasure};
    sim_send(sim, 0, ++play.request_id, &action, 1);
}

/* The player who moves up was on no list at the freeze, and has taken the lead since. */
TEST(a_ban_moves_the_next_player_onto_a_full_board)
{
    sim_init_empty(sim, 1, 1, EPOCH_MS);
    sim->settings.players_max = 2 * BOARD_TOP;
    sim_found(sim, 1);
    play_begin(&play, play_hunt(2));
    for (uint32_t number = 0; number < BOARD_TOP + 2; number++) {
        claim_as(number, 1, PLAY_OWN);
        sim_run(sim, 1);
    }
    (void)publish_freeze();
    pass_epochs(5);
    claim_as(BOARD_TOP, 2, PLAY_OWN + 1);
    pass_epochs(2);
    const struct correction ban = {.kind = CORRECTION_BAN, .player = numbered(0)};
    sim_event(
        sim, 0,
        &(struct cluster_event){.kind = EVENT_CORRECT,
                                .correct = {.request_id = ++play.request_id, .correction = &ban}});
    pass_epochs(2);
    struct global_board *board = public_board(0);
    const struct global_hunt *hunt = global_board_hunt(board, PLAY_HUNT);
    assert_int_equal(hunt->players, BOARD_TOP + 1);
    assert_int_equal(hunt->entry_count, BOARD_TOP);
    for (uint32_t i = 0; i < BOARD_TOP; i++) {
        const struct player_id player = numbered(i + 1);
        assert_true(player_id_equal(&hunt->entries[i].entry.player, &player));
        assert_int_equal(hunt->entries[i].entry.score, PLAY_OWN_POINTS);
        assert_int_equal(hunt->entries[i].rank, i + 1);
    }
    global_board_release(board);
    play_fini(&play);
}
