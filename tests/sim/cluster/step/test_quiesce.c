/* tests/sim/cluster/step/test_quiesce.c -- Quiescence: an idle cluster ticks rarely, but reacts at
 * once to any activity. */
#include "cluster/raft/group.h"
#include "tests/lib/test.h"
#include "tests/sim/lib/scenario.h"

#define NODES    3
#define RANGES   8
#define EPOCH_MS 10000

/* For a heartbeat each 50 ms, and a probe each 200 ms. */
#define QUIESCENT_TICKS 20
#define PROBES          5

/* While something is under way there is a tick each 10 ms. */
#define STIRRED_MS    30
#define STIRRED_TICKS 2

/* A write, a message and its answer take a millisecond each. */
#define CLOSED_MS 5

/* Runs to the middle of an epoch, with all earlier ones settled. */
static void begin(void)
{
    play_init(&play, NODES, RANGES, EPOCH_MS, 3);
    play_run_before_end(&play, EPOCH_MS / 2);
}

/* Counts each node's ticks over a period. */
static void count_ticks(uint32_t ms, uint64_t ticks[NODES])
{
    for (uint32_t node = 0; node < NODES; node++)
        ticks[node] = sim->nodes[node].ticks;
    sim_run(sim, ms);
    for (uint32_t node = 0; node < NODES; node++)
        ticks[node] = sim->nodes[node].ticks - ticks[node];
}

TEST(an_idle_node_ticks_only_for_heartbeats_and_probes)
{
    uint64_t ticks[NODES];
    begin();
    count_ticks(1000, ticks);
    for (uint32_t node = 0; node < NODES; node++)
        assert_in_range(ticks[node], QUIESCENT_TICKS, QUIESCENT_TICKS + PROBES);
    play_fini(&play);
}

TEST(a_claim_wakes_every_node_involved)
{
    uint64_t ticks[NODES];
    begin();
    (void)play_claim(&play, 0, 0, PLAY_OWN);
    count_ticks(STIRRED_MS, ticks);
    for (uint32_t node = 0; node < NODES; node++)
        assert_true(ticks[node] >= STIRRED_TICKS);
    play_fini(&play);
}

TEST(an_idle_cluster_closes_its_epoch_on_time)
{
    begin();
    const uint64_t next = sim_epoch(sim) + 1;
    play_run_to_epoch(&play, next);
    sim_run(sim, CLOSED_MS);
    for (uint32_t range = 0; range < RANGES; range++) {
        const struct cluster *leader = sim->nodes[sim_leader(sim, range)].core;
        assert_int_equal(range_state_open_epoch(cluster_range_state(leader, range)), next);
    }
    play_fini(&play);
}
