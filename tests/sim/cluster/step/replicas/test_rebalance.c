/* tests/sim/cluster/step/replicas/test_rebalance.c -- The pace of rebalancing: small ranges move
 * together, large ones and those of unknown size four at a time. */
#include "cluster/system/plan.h"
#include "tests/lib/test.h"
#include "tests/sim/lib/scenario.h"
#include "tests/sim/lib/wide_hunt.h"

#define NODES       6
#define EPOCH_MS    10000
#define PATIENCE_MS 120000

static struct {
    uint32_t moving_max;          /* ranges at once */
    uint32_t sizes, left;         /* RANGE_SIZES and LEFT messages */
    uint32_t snapshots, declined; /* sent to replicas */
    uint32_t messages;            /* that may be lost */
    uint32_t loses;               /* one in so many; 0: none */
} seen;

static enum sim_fate fate(const struct message *message)
{
    seen.snapshots +=
        message->kind == MESSAGE_SNAPSHOT && message->snapshot.to != 0 && message->snapshot.last;
    seen.declined += message->kind == MESSAGE_SNAPSHOT_ACK && message->snapshot_ack.chunks == 0;
    seen.left += message->kind == MESSAGE_LEFT;
    seen.sizes += message->kind == MESSAGE_RANGE_SIZES;
    if (seen.loses == 0 || (message->kind != MESSAGE_RANGE_SIZES && message->kind != MESSAGE_LEFT &&
                            message->kind != MESSAGE_SYSTEM_CHANGES))
        return SIM_ARRIVES;
    return ++seen.messages % seen.loses == 0 ? SIM_LOST : SIM_ARRIVES;
}

/* Node 1 has a replica of the system group throughout. */
static const struct placement *placement(void)
{
    return system_state_placement(cluster_system(core(1)));
}

static uint32_t count_moving(void)
{
    uint32_t moving = 0;
    for (uint32_t range = 0; range < sim->settings.ranges; range++)
        moving += placement_staying(placement(), range) < placement()->groups[range].count;
    return moving;
}

static bool is_balanced(void)
{
    const uint32_t ranges = sim->settings.ranges;
    for (uint32_t node = 0; node < NODES; node++) {
        uint32_t held = 0, led = 0;
        for (uint32_t range = 0; range < ranges; range++) {
            held += cluster_range_state(core(node), range) != NULL;
            led += cluster_serves(core(node), range);
        }
        if (held != 3 * ranges / NODES || led != ranges / NODES)
            return false;
    }
    return count_moving() == 0;
}

static void run_a_little(void)
{
    sim_run(sim, 10);
    const uint32_t moving = count_moving();
    seen.moving_max = moving > seen.moving_max ? moving : seen.moving_max;
}

static void await_balance(void)
{
    for (uint32_t ms = 0; !is_balanced(); ms += 10) {
        assert_true(ms < PATIENCE_MS);
        run_a_little();
    }
}

/* Founds a cluster on three nodes. */
static void begin(uint32_t ranges)
{
    memset(&seen, 0, sizeof seen);
    sim_init_empty(sim, NODES, ranges, EPOCH_MS);
    sim->settings.founding_replicas = 3;
    sim->settings.replace_after_ms = 600000;
    sim->spread_after_ms = SPREAD_AFTER_MS;
    sim->fate = fate;
    sim_found(sim, 3);
    sim_settle(sim);
}

static void grow(void)
{
    for (uint32_t node = 3; node < NODES; node++)
        sim_join(sim, node, 1);
}

TEST_FIXTURE(NULL, scenario_end);

TEST(small_ranges_move_together_up_to_the_limit)
{
    enum { RANGES = 150 };
    static_assert(RANGES > PLAN_MOVES_MAX, "the limit is reached");
    begin(RANGES);
    const uint64_t before = placement()->next_number;
    grow();
    await_balance();
    assert_int_equal(PLAN_MOVES_MAX, seen.moving_max);
    assert_int_equal(3 * RANGES / 2, placement()->next_number - before);
    /* A cluster at rest exchanges no sizes. */
    sim_run(sim, 100);
    seen.sizes = 0;
    sim_run(sim, 2000);
    assert_int_equal(0, seen.sizes);
}

TEST(ranges_with_large_hunts_move_fewer_at_a_time)
{
    begin(18);
    size_t bytes = 0;
    for (uint32_t hunt = 0; hunt < 8; hunt++) {
        struct definition *definition = wide_hunt(hunt, 0);
        bytes += definition_bytes(definition);
        play_define(&play, definition);
    }
    grow();
    for (uint32_t ms = 0; ms < 3000; ms += 10)
        run_a_little();
    const uint32_t fitting = (uint32_t)(PLAN_MOVING_BYTES_MAX / bytes);
    assert_in_range(fitting, PLAN_LARGE_MOVES_MAX + 1, 16);
    assert_in_range(seen.moving_max, fitting, fitting + 1);
}

TEST(senders_of_snapshots_back_off_and_send_each_once)
{
    enum { RANGES = 24, SENDERS = 3 };
    begin(RANGES);
    play_define(&play, wide_hunt(0, 0));
    for (uint32_t node = SENDERS; node < NODES; node++)
        sim->nodes[node].full = true;
    grow();
    sim_run(sim, 3000);
    /* After a failed write, a node declines for some seconds. */
    seen.declined = 0;
    sim_run(sim, 1000);
    assert_in_range(seen.declined, SENDERS * 3, SENDERS * 5);
    for (uint32_t node = SENDERS; node < NODES; node++)
        sim->nodes[node].full = false;
    seen.snapshots = 0;
    await_balance();
    assert_int_equal(3 * RANGES / 2, seen.snapshots);
}

TEST(a_follower_passes_on_the_report_of_a_removed_replica)
{
    begin(1);
    const uint32_t leader = sim_leader(sim, GROUP_SYSTEM);
    const struct message left = {.kind = MESSAGE_LEFT, .left = {.replica = 1000}};
    const struct cluster_event event = {
        .kind = EVENT_MESSAGE,
        .received = {.node = sim->members[leader].id, .boot = 1, .message = &left}};
    sim_event(sim, (leader + 1) % 3, &event);
    sim_run(sim, 100);
    assert_int_equal(1, seen.left);
}

/* A new leader of an idle range needs an entry of its term before it can transfer leadership. */
TEST(a_restarted_node_leads_its_share_of_idle_ranges_at_the_first_rebalance)
{
    begin(6);
    play_run_to_epoch(&play, sim_epoch(sim) + 1);
    sim_run(sim, 500);
    sim_off(sim, 1);
    sim_run(sim, 1000);
    sim_restart(sim, 1);
    sim_run(sim, SPREAD_AFTER_MS);
    uint32_t led = 0;
    for (uint32_t range = 0; range < 6; range++)
        led += sim_leader(sim, range) == 1;
    assert_int_equal(2, led);
}

TEST(many_moves_finish_despite_losses_and_restarts)
{
    begin(48);
    seen.loses = 3;
    grow();
    for (uint32_t ms = 0; count_moving() < 24; ms += 10) {
        assert_true(ms < PATIENCE_MS);
        run_a_little();
    }
    const uint32_t leader = sim_leader(sim, GROUP_SYSTEM);
    sim_off(sim, leader);
    sim_off(sim, 4);
    sim_run(sim, 2000);
    sim_restart(sim, leader);
    sim_restart(sim, 4);
    sim_settle(sim);
    await_balance();
    assert_int_equal(0, sim->error_count);
}
