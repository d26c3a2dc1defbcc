/* tests/sim/cluster/recovery/test_recover_hunts.c -- Deleted and frozen hunts in a recovery. A hunt
 * stays deleted if any survivor knows of its deletion, and a frozen board is unchanged. */
#include "cluster/values/record.h"
#include "tests/lib/test.h"
#include "tests/sim/lib/old_logs.h"
#include "tests/sim/lib/recover_disks.h"
#include "tests/sim/lib/scenario.h"

#define RANGES   3
#define EPOCH_MS 1000
#define PLAYERS  4 /* per range */
#define LEFT     2 /* the node that survives */

static const struct system_state *system_left(void)
{
    return cluster_system(core(LEFT));
}

static uint64_t delete_hunt(void)
{
    const struct hunt_command order = {.kind = HUNT_DELETE, .hunt = PLAY_HUNT};
    const struct sim_defined *deleted = play_ordered(&play, &order);
    assert_int_equal(deleted->status, STATUS_OK);
    return deleted->active_from_epoch;
}

/* Drops the tail of the group's log, as if only the lost nodes had it. */
static void cut_log(uint32_t group, uint64_t from)
{
    play_forge(
        &play, LEFT,
        &(struct effect){.kind = EFFECT_TRUNCATE, .group = group, .truncate = {.from = from}});
}

static void lose_all(void)
{
    for (uint32_t node = 0; node < sim->count; node++)
        sim_off(sim, node);
}

static void begin(void)
{
    sim_init(sim, 3, RANGES, EPOCH_MS);
    play_begin(&play, play_hunt(2));
    play_claim_everywhere(&play, 0, PLAYERS, PLAY_OWN);
    sim_run(sim, 50);
    play_run_to_epoch(&play, sim_epoch(sim) + 1);
}

static uint32_t players_left(void)
{
    uint32_t players = 0;
    for (uint32_t range = 0; range < RANGES; range++)
        players += engine_players(play_engine(&play, LEFT, range));
    return players;
}

/* Only ranges have heard of it. */
TEST(a_pending_deletion_completes)
{
    begin();
    const uint64_t end = play_log_end(&play, LEFT, GROUP_SYSTEM);
    (void)delete_hunt();
    sim_run(sim, 50);
    lose_all();
    cut_log(GROUP_SYSTEM, end + 1);
    recover_alone(LEFT, 1, 77);
    assert_null(system_state_find_hunt(system_left(), "harbour"));
    assert_int_equal(players_left(), PLAYERS * RANGES);
    SIM_AWAIT(sim, players_left() == 0, 10000);
    assert_int_equal(sim->error_count, 0);
    play_fini(&play);
}

/* Recovers after `change`, which the survivor's logs of the ranges lack. */
static void recover_with_late_ranges(void (*change)(void))
{
    uint64_t ends[RANGES];
    for (uint32_t range = 0; range < RANGES; range++)
        ends[range] = play_log_end(&play, LEFT, range);
    change();
    sim_run(sim, 50);
    lose_all();
    for (uint32_t range = 0; range < RANGES; range++)
        cut_log(range, ends[range] + 1);
    recover_alone(LEFT, 1, 77);
    sim_run(sim, 5 * EPOCH_MS);
    assert_int_equal(sim->error_count, 0);
}

static void order_deletion(void)
{
    (void)delete_hunt();
}

TEST(a_deletion_known_only_to_the_system_group_completes)
{
    begin();
    recover_with_late_ranges(order_deletion);
    assert_null(system_state_find_hunt(system_left(), "harbour"));
    assert_int_equal(players_left(), 0);
    play_fini(&play);
}

static void raise_supply(void)
{
    play_define(&play, play_hunt(3));
}

TEST(a_version_known_only_to_the_system_group_reaches_every_range)
{
    begin();
    recover_with_late_ranges(raise_supply);
    for (uint32_t range = 0; range < RANGES; range++) {
        uint32_t version;
        assert_non_null(engine_definition(play_engine(&play, LEFT, range), PLAY_HUNT, &version));
        assert_int_equal(version, 2);
    }
    assert_int_equal(players_left(), PLAYERS * RANGES);
    play_fini(&play);
}

/* The treasure is in the first of three versions, and a range skips to the last. */
static void add_a_decaying_treasure(void)
{
    for (uint32_t supply = 3; supply <= 5; supply++) {
        struct definition *hunt = play_hunt(supply);
        struct treasure *added = &hunt->treasures[PLAY_OWN];
        added->id = (struct name){"added"};
        added->points = 1000;
        added->decay_per_ms = EPOCH_MS;
        added->decay_points = 1;
        play_define(&play, hunt);
        play_run_to_epoch(&play, sim->defined.active_from_epoch + 1);
    }
}

/* The survivor's log of the group `stale` ends before the treasure was added, as range 0's does. */
static void assert_equal_decay_after_recovery(uint32_t stale)
{
    begin();
    const uint64_t range_end = play_log_end(&play, LEFT, 0), end = play_log_end(&play, LEFT, stale);
    add_a_decaying_treasure();
    lose_all();
    cut_log(0, range_end + 1);
    cut_log(stale, end + 1);
    recover_alone(LEFT, 1, 77);
    play_run_to_epoch(&play, sim_epoch(sim) + 2);
    const uint32_t points = play_now(&play, RANGES - 1, 0, PLAY_OWN).points;
    assert_in_range(points, 980, 996);
    assert_int_equal(points, play_now(&play, 0, 0, PLAY_OWN).points);
    play_fini(&play);
}

TEST(treasures_decay_equally_after_the_recovery_of_a_range_that_missed_versions)
{
    assert_equal_decay_after_recovery(1);
}

TEST(treasures_decay_equally_after_the_recovery_of_a_system_group_that_missed_versions)
{
    assert_equal_decay_after_recovery(GROUP_SYSTEM);
}

/* The ledgers that announced the supply have long been dropped. */
TEST(pending_claims_are_settled_by_the_supply_table_and_the_new_cluster_announces_it_again)
{
    begin();
    sim_run(sim, (BOARDS_KEPT + 2) * EPOCH_MS);
    assert_int_equal(OUTCOME_PENDING, play_now(&play, 0, 0, PLAY_RARE).outcome);
    lose_all();
    recover_alone(LEFT, 1, 77);
    assert_int_equal(1, play_awards(&play, LEFT, PLAY_RARE));
    play_run_to_epoch(&play, sim_epoch(sim) + 2);
    for (uint32_t range = 1; range < RANGES; range++)
        assert_int_equal(OUTCOME_PENDING, play_now(&play, range, 0, PLAY_RARE).outcome);
    play_settle(&play, sim_epoch(sim));
    assert_int_equal(2, play_awards(&play, LEFT, PLAY_RARE));
    play_fini(&play);
}

/* The ranges have learned the deletion, but only the lost logs say whether it was cancelled. */
TEST(an_undecided_deletion_is_cancelled)
{
    sim_init_empty(sim, 3, RANGES, EPOCH_MS);
    old_found(LEVEL_VERSIONS - 1, 3);
    old_create(play_hunt(2));
    for (uint32_t i = 0; i < PLAYERS * RANGES; i++)
        (void)old_claim(i % RANGES, i, PLAY_OWN);
    const uint64_t end = play_log_end(&play, LEFT, GROUP_SYSTEM);
    old_log(GROUP_SYSTEM, (struct record){.kind = RECORD_DELETE, .hunt = PLAY_HUNT});
    old_learn(OLD_ALL);
    cut_log(GROUP_SYSTEM, end + 1);
    recover_alone(LEFT, 1, 77);
    sim_run(sim, 3 * EPOCH_MS);
    assert_non_null(system_state_find_hunt(system_left(), "harbour"));
    assert_int_equal(players_left(), PLAYERS * RANGES);
    /* It can be repeated. */
    play_run_to_epoch(&play, delete_hunt() + 3);
    assert_int_equal(players_left(), 0);
    assert_int_equal(sim->error_count, 0);
    play_fini(&play);
}

/* A range that missed the deletion still runs the hunt, and no other group knows its versions. */
TEST(a_purged_hunt_does_not_reappear)
{
    begin();
    const uint64_t end = play_log_end(&play, LEFT, 1);
    (void)delete_hunt();
    SIM_AWAIT(sim, system_state_hunt(system_left(), PLAY_HUNT)->freed,
              (BOARDS_KEPT + 5) * EPOCH_MS);
    lose_all();
    cut_log(1, end + 1);
    recover_alone(LEFT, 1, 77);
    assert_null(system_state_find_hunt(system_left(), "harbour"));
    assert_true(system_state_hunt(system_left(), PLAY_HUNT)->freed);
    /* A hunt created under its name is a new hunt. */
    play_define(&play, play_hunt(2));
    assert_int_equal(system_state_find_hunt(system_left(), "harbour")->number, PLAY_HUNT + 1);
    sim_restart(sim, LEFT);
    sim_settle(sim);
    assert_int_equal(sim->error_count, 0);
    play_fini(&play);
}

static bool all_have_ended(void)
{
    for (uint32_t range = 0; range < RANGES; range++) {
        uint32_t version;
        if (engine_definition(play_engine(&play, LEFT, range), PLAY_HUNT, &version) != NULL)
            return false;
    }
    return true;
}

/* The system group has lost the delete command, and the ranges have not purged the hunt yet. */
TEST(a_hunt_deleted_only_in_the_ranges_stays_deleted)
{
    begin();
    const uint64_t end = play_log_end(&play, LEFT, GROUP_SYSTEM);
    play_run_to_epoch(&play, delete_hunt());
    SIM_AWAIT(sim, all_have_ended(), EPOCH_MS);
    assert_int_equal(players_left(), PLAYERS * RANGES);
    lose_all();
    cut_log(GROUP_SYSTEM, end + 1);
    recover_alone(LEFT, 1, 77);
    assert_null(system_state_find_hunt(system_left(), "harbour"));
    assert_int_equal(players_left(), 0);
    play_fini(&play);
}

/* Returns the board of the epoch before the freeze, or NULL if the node has none. */
static struct global_board *frozen_board(void)
{
    const struct hunt *hunt = system_state_find_hunt(system_left(), "harbour");
    uint64_t last;
    assert_non_null(hunt);
    assert_true(cluster_frozen(core(LEFT), hunt, sim_epoch(sim), &last));
    return cluster_frozen_board(core(LEFT), hunt->number, last);
}

static uint64_t players_seen(void)
{
    struct global_board *board = frozen_board();
    const uint64_t players =
        board != NULL ? global_board_hunt(board, PLAY_HUNT)->players : UINT64_MAX;
    global_board_release(board);
    return players;
}

TEST(a_frozen_board_is_unchanged_by_recovery)
{
    struct definition *definition = play_hunt(2);
    definition->has_frozen_at = true;
    definition->frozen_at_ms = (int64_t)(SIM_START_US / 1000) + 8 * EPOCH_MS;
    play_init_with(&play, 3, RANGES, EPOCH_MS, definition);
    play_claim_everywhere(&play, 0, PLAYERS, PLAY_OWN);
    while (sim->now_us < UINT64_C(9000) * EPOCH_MS)
        sim_run(sim, 1);
    play_claim_everywhere(&play, PLAYERS, PLAYERS, PLAY_OWN);
    sim_run(sim, 3 * EPOCH_MS);
    assert_int_equal(players_seen(), PLAYERS * RANGES);
    lose_all();
    recover_alone(LEFT, 1, 77);
    sim_run(sim, 4 * EPOCH_MS);
    assert_int_equal(players_seen(), PLAYERS * RANGES);
    assert_int_equal(players_left(), 2 * PLAYERS * RANGES);
    play_fini(&play);
}
