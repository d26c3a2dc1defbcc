/* tests/sim/cluster/step/nodes/test_time_jump.c -- Nodes that start with a clock far ahead of their
 * logs, because they were off for a year or because the clock is wrong. */
#include "cluster/step/nodes/time_jump.h"
#include "tests/lib/test.h"
#include "tests/sim/lib/scenario.h"

#define RANGES   4
#define EPOCH_MS 1000
#define DAY_US   (INT64_C(86400) * 1000000)
#define YEAR_US  (365 * DAY_US)

static void play_a_while(void)
{
    play_claim_everywhere(&play, 0, 3, PLAY_OWN);
    sim_run(sim, 2 * EPOCH_MS);
}

static void switch_off(void)
{
    for (uint32_t i = 0; i < sim->count; i++)
        sim_off(sim, i);
}

static void begin_and_switch_off(uint32_t nodes)
{
    play_init(&play, nodes, RANGES, EPOCH_MS, 3);
    play_a_while();
    switch_off();
}

static void start(uint32_t node, int64_t offset_us, bool synchronised)
{
    sim->nodes[node].offset_us = offset_us;
    sim->nodes[node].unsynchronised = !synchronised;
    sim_restart(sim, node);
}

static void assert_waits(uint32_t node, const char *awaited)
{
    const char *reason;
    sim_run(sim, 3000);
    assert_false(cluster_ready(core(node), &reason));
    assert_false(cluster_may_use_id(core(node)));
    if (strstr(reason, awaited) == NULL || strstr(reason, "--allow-clock-jump") == NULL)
        fail_msg("node %u says \"%s\"", (unsigned)node, reason);
}

/* Asserts that a claim is stamped, and its epoch settled, at the time of this clock. */
static void assert_plays_at(int64_t offset_us)
{
    uint64_t settled = 0;
    sim_run(sim, 4000); /* sim_settle() would wait for nodes with wrong clocks too */
    const struct result result = play_now(&play, 0, 5, PLAY_OWN);
    const uint64_t now_us = SIM_START_US + sim->now_us + (uint64_t)offset_us;
    assert_int_equal(OUTCOME_FOUND, result.outcome);
    assert_in_range(hlc_us(result.hlc), now_us - 1000000, now_us + 1000000);
    sim_run(sim, 5 * EPOCH_MS);
    assert_true(cluster_settled(core(sim_leader(sim, 0)), &settled));
    assert_true(settled >= epoch_of(result.hlc, EPOCH_MS));
}

TEST_FIXTURE(NULL, scenario_end);

TEST(a_lone_node_waits_until_its_clock_is_synchronised)
{
    begin_and_switch_off(1);
    start(0, YEAR_US, false);
    assert_waits(0, "365 days ahead of the log: waiting for NTP synchronisation.");
    start(0, YEAR_US, false); /* waiting has not made the log any newer */
    assert_waits(0, "365 days");
    sim->nodes[0].unsynchronised = false;
    assert_plays_at(YEAR_US);
}

TEST(a_clock_jump_within_the_limit_needs_no_confirmation)
{
    begin_and_switch_off(1);
    start(0, TIME_JUMP_DAYS * DAY_US + 60000000, false);
    assert_waits(0, "30 days");
    start(0, TIME_JUMP_DAYS * DAY_US - 60000000, false);
    assert_plays_at(TIME_JUMP_DAYS * DAY_US - 60000000);
}

TEST(a_corrected_clock_leaves_no_trace_in_the_stamps)
{
    begin_and_switch_off(1);
    start(0, YEAR_US, false);
    assert_waits(0, "NTP");
    sim->nodes[0].offset_us = 0;
    assert_plays_at(0);
}

TEST(a_majority_with_the_same_time_starts_without_the_outlier)
{
    begin_and_switch_off(3);
    start(0, YEAR_US, false);
    start(1, YEAR_US + TIME_JUMP_AGREE_US + 1000000, false);
    assert_waits(0, "most members");
    assert_waits(1, "most members");
    start(2, YEAR_US - 100000, false);
    assert_plays_at(YEAR_US);
    assert_waits(1, "the running nodes");
}

/* With three replicas, the two could be a quorum of some range. */
TEST(two_of_five_nodes_cannot_confirm_a_clock_jump)
{
    begin_and_switch_off(5);
    start(0, YEAR_US, false);
    start(1, YEAR_US, false);
    assert_waits(0, "most members");
    assert_waits(1, "most members");
}

TEST(a_stopped_peer_no_longer_confirms_a_clock_jump)
{
    begin_and_switch_off(5);
    start(0, YEAR_US, false);
    start(1, YEAR_US, false);
    assert_waits(0, "most members");
    sim_off(sim, 1);
    sim_run(sim, TIME_JUMP_FRESH_MS);
    start(2, YEAR_US, false);
    assert_waits(0, "most members");
}

TEST(nodes_without_a_system_replica_accept_a_clock_jump_that_all_nodes_share)
{
    const char *reason;
    begin_and_switch_off(5);
    for (uint32_t i = 0; i < 5; i++)
        start(i, YEAR_US, false);
    assert_plays_at(YEAR_US);
    for (uint32_t i = 0; i < 5; i++)
        assert_true(cluster_ready(core(i), &reason));
}

TEST(running_nodes_overrule_a_wrong_time_server)
{
    play_init(&play, 3, RANGES, EPOCH_MS, 3);
    play_a_while();
    start(2, YEAR_US, true);
    assert_waits(2, "the running nodes");
    assert_plays_at(0);
}
