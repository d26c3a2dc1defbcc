/* tests/sim/cluster/step/replicas/test_slow_disks.c -- A slow write on a quorum delays claims, but
 * causes no election. */
#include "cluster/step/state.h"
#include "tests/lib/test.h"
#include "tests/sim/lib/scenario.h"

#define NODES    3
#define RANGES   8
#define EPOCH_MS 1000

#define CLAIM_EVERY_MS 20 /* so that leaders send entries instead of heartbeats */
#define SLOW_WRITE_MS  (GROUP_LAGGING_MS - 500)

static int begin(void **state)
{
    (void)state;
    memset(&play, 0, sizeof play);
    play_init(&play, NODES, RANGES, EPOCH_MS, 1);
    return 0;
}

TEST_FIXTURE(begin, scenario_end);

static uint64_t sum_of_terms(void)
{
    uint64_t sum = 0;
    for (uint32_t node = 0; node < NODES; node++) {
        sum += group_term(replicas_group(core(node), GROUP_SYSTEM));
        for (uint32_t range = 0; range < RANGES; range++)
            sum += group_term(replicas_group(core(node), range));
    }
    return sum;
}

static void set_stuck(bool stuck)
{
    for (uint32_t node = 0; node < NODES; node++)
        sim->nodes[node].stuck = stuck;
}

static uint32_t count_results(void)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < play.sent_count; i++)
        count += sim_result(sim, play.sent[i].request_id, play.sent[i].index) != NULL;
    return count;
}

/* Sends a new player's claim to each range, every `every_ms`, while no disk completes a write. */
static void expect_only_a_delay(uint32_t every_ms)
{
    const uint64_t terms = sum_of_terms();
    set_stuck(true);
    for (uint32_t round = 0; round < SLOW_WRITE_MS / every_ms; round++) {
        const uint16_t treasure = (uint16_t)(PLAY_OWN + round / PLAY_EACH);
        play_claim_everywhere(&play, round % PLAY_EACH, 1, treasure);
        sim_run(sim, every_ms);
    }
    assert_int_equal(play.sent_count, SLOW_WRITE_MS / every_ms * RANGES);
    assert_int_equal(count_results(), 0);

    set_stuck(false);
    SIM_AWAIT(sim, count_results() == play.sent_count, 100);
    for (uint32_t i = 0; i < play.sent_count; i++)
        assert_int_equal(play_answer(&play, &play.sent[i])->outcome, OUTCOME_FOUND);
    sim_run(sim, 4 * GROUP_ELECTION_MS);
    assert_int_equal(sum_of_terms(), terms);
}

TEST(a_slow_write_between_heartbeats_causes_no_election)
{
    expect_only_a_delay(SLOW_WRITE_MS);
}

TEST(a_slow_write_under_load_causes_no_election)
{
    expect_only_a_delay(CLAIM_EVERY_MS);
}

TEST(a_leader_steps_down_if_the_disks_of_its_followers_hang)
{
    const uint32_t leader = sim_leader(sim, 0);
    set_stuck(true);
    sim->nodes[leader].stuck = false;
    play_claim(&play, 0, 0, PLAY_OWN);
    sim_run(sim, GROUP_LAGGING_MS + 3 * GROUP_ELECTION_MS);
    assert_int_equal(sim_leader(sim, 0), SIM_NO_NODE);
    assert_int_equal(sim->nodes[leader].suspicions, 0);
}
