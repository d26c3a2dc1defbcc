/* tests/sim/cluster/step/hunts/test_rollout.c -- Large hunts and many ranges: the pace of a
 * rollout, and the memory that it leaves in use. */
#include "cluster/raft/group_internal.h"
#include "cluster/step/hunts/learning.h"
#include "cluster/step/state.h"
#include "tests/lib/test.h"
#include "tests/sim/lib/scenario.h"

#define EPOCH_MS 1000

/* Every treasure has a hint of the maximum length. */
static struct definition *hunt_new(uint32_t number, uint16_t treasures)
{
    char hint[HINT_BYTES_MAX];
    memset(hint, 'h', sizeof hint);
    struct definition *hunt = sample_hunt(treasures, 1);
    (void)snprintf(hunt->hunt.text, sizeof hunt->hunt.text, "h%u", (unsigned)number);
    for (uint16_t i = 0; i < treasures; i++)
        hunt->treasures[i].hint = definition_text(hunt, hint, sizeof hint);
    return hunt;
}

/* Returns the size of the definition. */
static size_t start_rollout(uint32_t number, uint16_t treasures)
{
    struct definition *hunt = hunt_new(number, treasures);
    const size_t bytes = definition_bytes(hunt);
    sim_define(sim, sim_leader(sim, GROUP_SYSTEM), ++play.request_id, hunt);
    definition_free(hunt);
    return bytes;
}

static void begin(uint32_t nodes, uint32_t ranges, uint32_t learn_bytes)
{
    memset(&play, 0, sizeof play);
    sim_init_empty(sim, nodes, ranges, EPOCH_MS);
    sim->caps.learn_bytes = learn_bytes;
    sim_found(sim, nodes);
    sim_settle(sim);
}

static const struct definition *active(uint32_t node, uint32_t range, uint16_t hunt)
{
    uint32_t version;
    return engine_definition(play_engine(&play, node, range), hunt, &version);
}

/* Asserts that the node's ranges have one copy of the hunt, and their logs' caches none. */
static void assert_one_copy(uint32_t node, size_t bytes)
{
    assert_non_null(active(node, 0, 0));
    assert_in_range(core(node)->hunt_pool.bytes, bytes, 2 * bytes);
    for (uint32_t range = 0; range < sim->settings.ranges; range++) {
        const struct group *group = replicas_group(core(node), range);
        assert_ptr_equal(active(node, 0, 0), active(node, range, 0));
        assert_true(tail_bytes(&group->tail) < bytes);
        assert_null(group->kept_block);
        assert_int_equal(0, group->tail.released_count);
    }
}

TEST(a_node_keeps_one_copy_from_its_log_its_snapshots_or_its_leaders)
{
    begin(3, 6, 0);
    const uint32_t away = (sim_leader(sim, GROUP_SYSTEM) + 1) % 3, other = (away + 1) % 3;
    sim_off(sim, away);
    sim_settle(sim);
    const size_t bytes = start_rollout(0, 100);
    sim_run(sim, 3 * EPOCH_MS);
    assert_one_copy(other, bytes);

    sim_restart(sim, other);
    sim_run(sim, 3 * EPOCH_MS);
    assert_one_copy(other, bytes);

    /* Two snapshots strand the replicas that are away. */
    for (uint32_t round = 0; round < 3; round++) {
        sim_restart_with_snapshots(sim, other, 100);
        sim_restart_with_snapshots(sim, 3 - away - other, 100);
        sim_settle(sim);
        struct definition *changed = hunt_new(0, 100);
        changed->treasures[0].points += round + 1;
        play_define(&play, changed);
        sim_run(sim, 2 * EPOCH_MS);
    }
    assert_true(disk_find(&sim->nodes[other].disk, 0)->snapshot_index > 0);
    assert_one_copy(other, bytes);

    sim_restart(sim, away);
    sim_run(sim, 3 * EPOCH_MS);
    assert_true(sim->nodes[away].disk.adopted >= sim->settings.ranges);
    assert_one_copy(away, bytes);
    play_assert_replicas_agree(&play);
    play_fini(&play);
}

static uint32_t count_learning(void)
{
    uint32_t count = 0;
    for (uint32_t range = 0; range < sim->settings.ranges; range++)
        count += cluster_range_replica(core(0), range)->logged.learning.index != 0;
    return count;
}

TEST(a_rollout_waits_for_the_disk_with_one_window_in_flight)
{
    begin(1, 32, 0);
    const size_t bytes = start_rollout(0, 200);
    while (count_learning() == 0)
        sim_run(sim, 1);
    sim->nodes[0].stuck = true;
    sim_run(sim, 500);
    assert_int_equal(LEARN_WINDOW_BYTES_MIN / bytes + 1, count_learning());
    sim->nodes[0].stuck = false;
    sim_run(sim, 500);
    assert_int_equal(1, sim->defined_count);
    assert_int_equal(STATUS_OK, sim->defined.status);
    play_fini(&play);
}

/* Runs on a disk that completes its writes every `write_ms`. Returns the most records in flight. */
static uint32_t run_on_disk(uint32_t write_ms, uint32_t writes)
{
    uint32_t most = 0;
    for (uint32_t ms = 1; ms <= writes * write_ms; ms++) {
        sim->nodes[0].stuck = ms % write_ms != 0;
        sim_run(sim, 1);
        most = count_learning() > most ? count_learning() : most;
    }
    return most;
}

TEST(the_window_grows_on_a_fast_disk_and_shrinks_on_a_slow_one)
{
    begin(1, 128, 0);
    const size_t bytes = start_rollout(0, 200);
    const uint32_t least = (uint32_t)(LEARN_WINDOW_BYTES_MIN / bytes + 1);
    const uint32_t most = (uint32_t)(LEARN_WINDOW_BYTES_MAX / bytes + 1);
    SIM_AWAIT(sim, count_learning() > 0, 1000);
    assert_int_equal(least, run_on_disk(2 * LEARN_PROMPT_MS, 4));
    assert_int_equal(most, run_on_disk(LEARN_PROMPT_MS / 2, 5));
    (void)run_on_disk(2 * LEARN_PROMPT_MS, 4);
    assert_int_equal(least, run_on_disk(2 * LEARN_PROMPT_MS, 2));
    SIM_AWAIT(sim, sim->defined_count == 1, 1000);

    start_rollout(1, 200);
    SIM_AWAIT(sim, count_learning() > 0, 1000);
    assert_int_equal(least, count_learning());
    play_fini(&play);
}

TEST(the_most_hunts_can_be_published_at_once_to_the_most_ranges)
{
    begin(1, RANGES_MAX, 0);
    for (uint32_t i = 0; i < HUNTS_MAX; i++)
        start_rollout(i, 1);
    while (sim->defined_count < HUNTS_MAX)
        sim_run(sim, 1);
    play_run_to_epoch(&play, sim->defined.active_from_epoch);
    sim_run(sim, 100);
    for (uint16_t hunt = 0; hunt < HUNTS_MAX; hunt++) {
        assert_non_null(active(0, 0, hunt));
        assert_ptr_equal(active(0, 0, hunt), active(0, RANGES_MAX - 1, hunt));
    }
    assert_in_range(core(0)->hunt_pool.count, HUNTS_MAX, 2 * HUNTS_MAX);
    play_fini(&play);
}

static void move_a_range_leader_away(uint32_t trip_ms)
{
    uint32_t range = 0;
    while (sim_leader(sim, range) == sim_leader(sim, GROUP_SYSTEM)) {
        range++;
        assert_true(range < sim->settings.ranges);
    }
    const uint32_t far = sim_leader(sim, range);
    for (uint32_t node = 0; node < sim->count; node++)
        sim->trips_ms[node][far] = sim->trips_ms[far][node] = node != far ? trip_ms : 0;
}

/* One leader is two epochs away. Each hunt gets its next version as soon as the last is decided. */
static void claim_during_endless_rollouts(uint32_t hunts)
{
    enum { RANGES = 6, TRIP_MS = 200, ROUNDS = 5, WAIT_MS_MAX = 4000 };
    memset(&play, 0, sizeof play);
    sim_init_empty(sim, 3, RANGES, TRIP_MS / 2);
    sim->round_trip_ms = TRIP_MS;
    sim_found(sim, 3);
    play_begin(&play, play_hunt(1));
    for (uint32_t i = 1; i <= hunts; i++)
        play_define(&play, hunt_new(i, 1));
    move_a_range_leader_away(TRIP_MS);
    const struct system_state *system = core(sim_leader(sim, GROUP_SYSTEM))->system;
    for (uint32_t round = 0; round < ROUNDS; round++) {
        const struct play_sent *sent[RANGES];
        for (uint32_t range = 0; range < RANGES; range++)
            sent[range] = play_claim(&play, range, round, PLAY_OWN);
        for (uint32_t ms = 0; ms < WAIT_MS_MAX; ms += 10) {
            for (uint32_t i = 1; i <= hunts; i++) {
                if (hunt_undecided(system_state_hunt(system, i)) == NULL)
                    start_rollout(i, 1);
            }
            sim_run(sim, 10);
        }
        for (uint32_t range = 0; range < RANGES; range++) {
            assert_non_null(sim_result(sim, sent[range]->request_id, 0));
            assert_int_equal(OUTCOME_FOUND, sim_result(sim, sent[range]->request_id, 0)->outcome);
        }
    }
    for (uint32_t i = 1; i <= hunts; i++)
        assert_true(hunt_newest_active(system_state_hunt(system, i))->version > ROUNDS);
    play_fini(&play);
}

TEST(consecutive_rollouts_do_not_starve_claims)
{
    claim_during_endless_rollouts(1);
}

TEST(overlapping_rollouts_starve_neither_claims_nor_each_other)
{
    claim_during_endless_rollouts(5);
}
