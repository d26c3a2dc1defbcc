/* tests/sim/cluster/step/replicas/test_worklists.c -- Many ranges: an event visits only the groups
 * that it concerns, and a stall of the node causes no elections. */
#include "cluster/base/hash.h"
#include "cluster/raft/group_internal.h"
#include "cluster/step/state.h"
#include "tests/lib/test.h"
#include "tests/sim/lib/sim.h"
#include "tests/sim/lib/worklists_check.h"

#define NODES    3
#define EPOCH_MS 10000

/* More than FULL_TICK_RANGES, and than one word of a set. */
#define MANY_RANGES (FULL_TICK_RANGES + 44)
#define FEW_RANGES  8

#define HEARTBEAT_US 50000

static struct sim sim;

static struct cluster *core(uint32_t node)
{
    return sim.nodes[node].core;
}

/* Runs until the cluster is idle, and stops just after a round of heartbeats. */
static void begin(uint32_t ranges)
{
    sim_init(&sim, NODES, ranges, EPOCH_MS);
    sim_settle(&sim);
    sim_run(&sim, 200);
    while (sim.now_us % HEARTBEAT_US != 5000)
        sim_run(&sim, 1);
}

/* Counts the node's ranges whose group has been called in this turn or a later one. */
static uint32_t visited_since(uint32_t node, uint64_t write_seq)
{
    uint32_t count = 0;
    for (uint32_t range = 0; range < sim.settings.ranges; range++)
        count += replicas_group(core(node), range)->turn_write_seq >= write_seq;
    return count;
}

static uint64_t sum_of_terms(void)
{
    uint64_t sum = 0;
    for (uint32_t node = 0; node < NODES; node++) {
        for (uint32_t range = 0; range < sim.settings.ranges; range++)
            sum += group_term(replicas_group(core(node), range));
    }
    return sum;
}

static const struct action CLAIM = {.kind = ACTION_CLAIM, .seq = 1, .player = {{0xc1, 0x57}}};

static uint32_t claim_range(void)
{
    return hash_range(hash_player(&CLAIM.player), sim.settings.ranges);
}

TEST(a_claim_visits_only_its_range)
{
    begin(MANY_RANGES);
    const uint32_t leader = sim_leader(&sim, claim_range());
    const uint64_t applied = cluster_applied(core(leader), claim_range());
    uint64_t write_seqs[NODES], ticks[NODES];
    for (uint32_t node = 0; node < NODES; node++) {
        write_seqs[node] = cluster_write_seq(core(node));
        ticks[node] = sim.nodes[node].ticks;
    }
    sim_send(&sim, (leader + 1) % NODES, 1, &CLAIM, 1);
    sim_run(&sim, 35);
    assert_non_null(sim_result(&sim, 1, 0));
    assert_int_equal(cluster_applied(core(leader), claim_range()), applied + 1);
    for (uint32_t node = 0; node < NODES; node++) {
        assert_true(sim.nodes[node].ticks >= ticks[node] + 2);
        assert_int_equal(visited_since(node, write_seqs[node]), 1);
    }
    sim_fini(&sim);
}

TEST(many_idle_ranges_close_their_epoch_at_once)
{
    sim_init(&sim, NODES, MANY_RANGES, 1030); /* its end is no time for a full tick */
    sim_settle(&sim);
    sim_run(&sim, 100);
    const uint64_t next = sim_epoch(&sim) + 1;
    while (sim_epoch(&sim) < next)
        sim_run(&sim, 1);
    sim_run(&sim, 15);
    for (uint32_t range = 0; range < MANY_RANGES; range++) {
        const struct cluster *leader = core(sim_leader(&sim, range));
        assert_int_equal(range_state_open_epoch(cluster_range_state(leader, range)), next);
    }
    sim_fini(&sim);
}

static uint32_t heartbeats;

static enum sim_fate count_heartbeats(const struct message *message)
{
    heartbeats += message->kind == MESSAGE_GROUP && message->group.group == 0 &&
                  message->group.type == GROUP_APPEND;
    return SIM_ARRIVES;
}

/* Returns how many heartbeats one follower gets in a second. */
static uint32_t heartbeats_per_s(uint32_t ranges)
{
    begin(ranges);
    const uint64_t terms = sum_of_terms();
    heartbeats = 0;
    sim.fate = count_heartbeats;
    sim_run(&sim, 1000);
    assert_int_equal(sum_of_terms(), terms);
    sim_fini(&sim);
    return heartbeats / (NODES - 1);
}

TEST(many_ranges_get_half_as_many_heartbeats)
{
    assert_int_equal(heartbeats_per_s(FEW_RANGES), 20);
    assert_int_equal(heartbeats_per_s(MANY_RANGES), 10);
}

TEST(the_worklist_check_detects_a_missed_wake_up)
{
    begin(FEW_RANGES);
    const uint32_t leader = sim_leader(&sim, claim_range());
    sim_send(&sim, leader, 1, &CLAIM, 1);
    assert_null(worklists_check(core(leader)));
    range_set_drop(&core(leader)->worklists.unsynced, claim_range());
    assert_non_null(worklists_check(core(leader)));
    sim_fini(&sim);
}

/* Stalls all nodes just after their heartbeats, and lets each tick before it reads the replies. */
static void stall(uint32_t ms)
{
    sim_run(&sim, 1);
    while (cluster_raft_ms(core(0)) * 1000 % HEARTBEAT_US != 0)
        sim_run(&sim, 1);
    sim.now_us += UINT64_C(1000) * ms;
    for (uint32_t node = 0; node < NODES; node++)
        sim_event(&sim, node, &(struct cluster_event){.kind = EVENT_TICK});
}

TEST(stalls_cause_no_elections)
{
    begin(FEW_RANGES);
    const uint64_t terms = sum_of_terms();
    for (uint32_t i = 0; i < 10; i++) {
        stall(700 + 100 * i);
        for (uint32_t range = 0; range < FEW_RANGES; range++)
            assert_int_not_equal(sim_leader(&sim, range), SIM_NO_NODE);
    }
    sim_run(&sim, 1000);
    assert_int_equal(sum_of_terms(), terms);
    sim_fini(&sim);
}

TEST(a_leader_steps_down_after_a_long_stall)
{
    begin(FEW_RANGES);
    stall(RAFT_CLOCK_STALL_MS_MAX + 1000);
    for (uint32_t range = 0; range < FEW_RANGES; range++)
        assert_int_equal(sim_leader(&sim, range), SIM_NO_NODE);
    sim_settle(&sim);
    sim_fini(&sim);
}

TEST(a_silent_leader_is_replaced_on_time_after_a_stall)
{
    begin(FEW_RANGES);
    stall(1500);
    const uint32_t old = sim_leader(&sim, 0);
    sim.nodes[old].drops_outgoing = true;
    sim_run(&sim, 1000);
    assert_int_not_equal(sim_leader(&sim, 0), SIM_NO_NODE);
    assert_int_not_equal(sim_leader(&sim, 0), old);
    sim_fini(&sim);
}
