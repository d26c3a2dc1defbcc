/* tests/sim/cluster/step/hunts/test_deleting.c -- Deleting a hunt, as after a rehearsal, leaves
 * nothing behind. */
#include "cluster/hunt_numbers.h"
#include "tests/lib/test.h"
#include "tests/sim/lib/scenario.h"

#define EPOCH_MS 1000
#define RANGES   3

static const struct sim_defined *delete_hunt(uint16_t hunt)
{
    return play_ordered(&play, &(struct hunt_command){.kind = HUNT_DELETE, .hunt = hunt});
}

/* Counts the players and receipts that remain on running nodes. */
static uint32_t players_left(void)
{
    uint32_t players = 0;
    for (uint32_t node = 0; node < sim->count; node++) {
        for (uint32_t range = 0; !sim->nodes[node].off && range < RANGES; range++)
            players += engine_players(play_engine(&play, node, range)) +
                       engine_receipts(play_engine(&play, node, range));
    }
    return players;
}

static void run_until_forgotten(void)
{
    SIM_AWAIT(sim, players_left() == 0, 20000);
}

static void rehearse(void)
{
    play_claim_everywhere(&play, 0, 5, PLAY_OWN);
    play_claim_everywhere(&play, 0, 5, PLAY_RARE);
    sim_run(sim, 50);
    assert_true(players_left() > 0);
}

TEST(a_deleted_hunt_leaves_nothing_in_any_range)
{
    play_init(&play, 3, RANGES, EPOCH_MS, 2);
    rehearse();
    const struct sim_defined *deleted = delete_hunt(PLAY_HUNT);
    assert_int_equal(deleted->status, STATUS_OK);
    play_run_to_epoch(&play, deleted->active_from_epoch);
    assert_int_equal(play_now(&play, 0, 0, PLAY_OWN + 1).outcome, OUTCOME_NOT_OPEN);
    run_until_forgotten();
    for (uint32_t range = 0; range < RANGES; range++) {
        assert_null(engine_board(play_engine(&play, 1, range), PLAY_HUNT));
        assert_null(engine_treasure_id(play_engine(&play, 1, range), PLAY_HUNT, PLAY_OWN));
    }
    play_assert_replicas_agree(&play);
    play_fini(&play);
}

/* Claims from the rehearsal, resent with the same seqs, count as new in the new hunt. */
TEST(a_deleted_id_is_reusable_at_once_and_inherits_nothing)
{
    play_init(&play, 3, RANGES, EPOCH_MS, 2);
    struct play_sent *sent = play_next_claim(&play, 1, 0, PLAY_OWN);
    (void)play_send(&play, sent);
    sim_run(sim, 50);
    assert_int_equal(delete_hunt(PLAY_HUNT)->status, STATUS_OK);
    assert_null(system_state_find_hunt(system_of(0), "harbour"));
    play_define(&play, play_hunt(2));
    const struct hunt *again = system_state_find_hunt(system_of(0), "harbour");
    assert_non_null(again);
    assert_int_equal(again->number, PLAY_HUNT + 1);
    assert_int_equal(again->newest, 1);
    play_run_to_epoch(&play, sim->defined.active_from_epoch);
    sim_run(sim, 20);
    sent->action.hunt = again->number;
    (void)play_send(&play, sent);
    sim_run(sim, 50);
    assert_int_equal(play_answer(&play, sent)->outcome, OUTCOME_FOUND);
    assert_false(play_answer(&play, sent)->replayed);
    assert_int_equal(play_answer(&play, sent)->score, PLAY_OWN_POINTS);
    /* The old hunt is purged, and the new one is unaffected. */
    sim_run(sim, 4000);
    for (uint32_t node = 0; node < 3; node++) {
        assert_int_equal(engine_players(play_engine(&play, node, 1)), 1);
        assert_int_equal(engine_receipts(play_engine(&play, node, 1)), 1);
    }
    (void)play_send(&play, sent);
    sim_run(sim, 50);
    assert_true(play_answer(&play, sent)->replayed);
    play_assert_replicas_agree(&play);
    play_fini(&play);
}

/* Snapshots are taken meanwhile, and nodes restart from them. */
TEST(deletion_completes_despite_node_failures)
{
    sim_init_with_snapshots(sim, 3, RANGES, EPOCH_MS, 4096);
    play_begin(&play, play_hunt(2));
    rehearse();
    assert_int_equal(delete_hunt(PLAY_HUNT)->status, STATUS_OK);
    sim_off(sim, sim_leader(sim, GROUP_SYSTEM));
    sim_settle(sim);
    run_until_forgotten();
    play_power_off(&play);
    play_power_on(&play);
    run_until_forgotten();
    assert_null(system_state_find_hunt(system_of(0), "harbour"));
    play_assert_replicas_agree(&play);
    play_fini(&play);
}

TEST(deletion_frees_capacity_for_another_hunt)
{
    play_init(&play, 1, RANGES, EPOCH_MS, 2);
    for (uint32_t i = 1; i < HUNTS_MAX; i++) {
        struct definition *definition = play_hunt(1);
        char name[8];
        const int length = snprintf(name, sizeof name, "h%u", (unsigned)i);
        assert_int_equal(name_set(&definition->hunt, name, (size_t)length), STATUS_OK);
        play_define(&play, definition);
    }
    assert_false(system_state_has_capacity(system_of(0)));
    rehearse();
    assert_int_equal(delete_hunt(PLAY_HUNT)->status, STATUS_OK);
    SIM_AWAIT(sim, system_state_has_capacity(system_of(0)), (BOARDS_KEPT + 5) * EPOCH_MS);
    play_define(&play, play_hunt(1));
    const struct hunt *next = system_state_find_hunt(system_of(0), "harbour");
    assert_int_equal(next->number, PLAY_HUNT);
    play_run_to_epoch(&play, sim->defined.active_from_epoch + 1);
    play_power_off(&play);
    play_power_on(&play);
    const struct result result = play_now(&play, 0, 0, PLAY_RARE);
    assert_int_equal(result.outcome, OUTCOME_PENDING);
    play_settle(&play, result.epoch);
    assert_int_equal(play_awards(&play, 0, PLAY_RARE), 1);
    play_fini(&play);
}

/* --- Nodes that have missed a deletion -------------------------------------------------------- */

static const struct query_reply *await_answer(void)
{
    SIM_AWAIT(sim, sim->answer_request_id == play.request_id, 8000);
    return &sim->answer;
}

static void assert_old_number_is_rejected(void)
{
    const struct player_command commands[] = {
        play_erasure(&play.players[0][0], &play.players[0][PLAY_EACH - 1]),
        play_naming(&play.players[0][0], "Anna"),
        {.kind = RECORD_ENTER, .player = play.players[0][0], .bytes = ENTER_NAME_AT},
        {.kind = RECORD_RENEW, .player = play.players[0][0], .bytes = RENEW_BYTES},
    };
    const uint32_t follower = (sim_leader(sim, 0) + 1) % 3;
    for (uint32_t i = 0; i < sizeof commands / sizeof commands[0]; i++) {
        play_submit_player_command(&play, follower, &commands[i]);
        assert_int_equal(await_answer()->done.status, STATUS_NOT_LEADER);
    }
    sim_query(sim, follower,
              &(struct query){.kind = QUERY_AWARDS, .request_id = ++play.request_id, .limit = 10});
    assert_int_equal(await_answer()->status, STATUS_NOT_LEADER);
}

TEST(ranges_reject_the_number_of_a_deleted_hunt)
{
    play_init(&play, 3, RANGES, EPOCH_MS, 2);
    play_claim_everywhere(&play, 0, 5, PLAY_OWN);
    assert_int_equal(delete_hunt(PLAY_HUNT)->status, STATUS_OK);
    play_define(&play, play_hunt(2));
    assert_true(players_left() > 0);
    assert_old_number_is_rejected();
    run_until_forgotten();
    assert_old_number_is_rejected();
    play_fini(&play);
}

static bool is_outdated(uint32_t node)
{
    const struct hunt *hunt = system_state_find_hunt(system_of(node), "harbour");
    assert_non_null(hunt);
    return cluster_hunt_outdated(core(node), hunt);
}

static bool may_hold_write(uint32_t node)
{
    return cluster_may_hold_write(core(node), &play.players[0][0]);
}

/* It leads nothing, so that versions are rolled out without it. */
static uint32_t make_follower(void)
{
    sim_off(sim, 2);
    sim_settle(sim);
    sim_restart(sim, 2);
    sim_settle(sim);
    return 2;
}

TEST(a_node_whose_replicas_saw_the_deletion_does_not_resolve_the_id)
{
    play_init(&play, 3, RANGES, EPOCH_MS, 2);
    const uint32_t node = make_follower();
    sim->nodes[node].drops_group = GROUP_SYSTEM;
    play_define(&play, play_hunt(3));
    sim_run(sim, 100);
    assert_false(is_outdated(node));
    assert_int_equal(delete_hunt(PLAY_HUNT)->status, STATUS_OK);
    play_define(&play, play_hunt(2));
    sim_run(sim, 100);
    assert_true(is_outdated(node));
    sim->nodes[node].drops_group = SIM_NO_GROUP;
    sim_settle(sim);
    sim_run(sim, 500);
    assert_false(is_outdated(node));
    play_fini(&play);
}

static void cut_off(uint32_t node, bool cut)
{
    sim->nodes[node].drops_incoming = cut;
    sim->nodes[node].drops_outgoing = cut;
}

/* In time for the earliest moment at which another hunt could get the number. */
static void assert_lease_expires_before_reuse(uint32_t node)
{
    cut_off(node, true);
    assert_int_equal(delete_hunt(PLAY_HUNT)->status, STATUS_OK);
    sim_run(sim, 4000);
    assert_true(may_hold_write(node));
    while (may_hold_write(node)) {
        assert_false(system_state_hunt(system_of(0), PLAY_HUNT)->freed);
        sim_run(sim, 10);
    }
    assert_false(cluster_system_current(core(node)));
    /* It still serves stale reads, with the time since which it is behind. */
    assert_false(is_outdated(node));
    cut_off(node, false);
    for (uint32_t ms = 0; system_state_find_hunt(system_of(node), "harbour") != NULL; ms++) {
        assert_true(ms < 20000);
        assert_true(!may_hold_write(node) || is_outdated(node));
        sim_run(sim, 1);
    }
}

TEST(a_partitioned_node_stops_using_a_number_before_it_can_be_reused)
{
    play_init(&play, 3, RANGES, EPOCH_MS, 2);
    assert_lease_expires_before_reuse(make_follower());
    play_fini(&play);
}

TEST(a_partitioned_node_without_replicas_stops_using_a_number_too)
{
    sim_init_beside(sim, 3, 1, EPOCH_MS);
    play_begin(&play, play_hunt(2));
    sim_join(sim, 3, 0);
    sim_settle(sim);
    assert_false(is_outdated(3));
    assert_true(may_hold_write(3));
    sim_run(sim, 2000);
    assert_lease_expires_before_reuse(3);
    play_fini(&play);
}

TEST(numbers_stay_usable_while_only_the_system_group_is_down)
{
    play_init(&play, 3, RANGES, EPOCH_MS, 2);
    sim->silent_group = GROUP_SYSTEM;
    for (uint32_t ms = 0; ms < BOARDS_KEPT * EPOCH_MS; ms += 100) {
        sim_run(sim, 100);
        for (uint32_t node = 0; node < 3; node++)
            assert_true(may_hold_write(node) && !is_outdated(node));
    }
    play_fini(&play);
}
