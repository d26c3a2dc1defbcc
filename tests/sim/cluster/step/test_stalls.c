/* tests/sim/cluster/step/test_stalls.c -- When the cluster cannot make progress, its nodes name the
 * cause. */
#include "node/turn/alarms.h"
#include "tests/lib/test.h"
#include "tests/sim/lib/roster.h"
#include "tests/sim/lib/scenario.h"

#define RANGES   4
#define EPOCH_MS 500
#define WAIT_MS  30000

static struct alarms alarms;

static int begin(void **state)
{
    (void)state;
    memset(&play, 0, sizeof play);
    return 0;
}

TEST_FIXTURE(begin, scenario_end);

static const char *warning(uint32_t node, enum alarm_kind kind)
{
    struct cluster_health health;
    struct cluster_stalls stalls;
    cluster_health(core(node), &health);
    cluster_stalls(core(node), &stalls);
    memset(&alarms, 0, sizeof alarms);
    alarms_add_health(&alarms, core(node), &health);
    alarms_add_stalls(&alarms, core(node), &stalls);
    return alarms.text[kind];
}

static void await_warning(uint32_t node, enum alarm_kind kind, const char *part)
{
    for (uint32_t ms = 0; strstr(warning(node, kind), part) == NULL; ms += 50) {
        if (ms >= WAIT_MS)
            fail_msg("node %u says \"%s\", not \"%s\"", node, alarms.text[kind], part);
        sim_run(sim, 50);
    }
}

/* Returns NULL if no running node has a warning. Some tests have more nodes than ranges. */
static const char *any_warning(void)
{
    for (uint32_t node = 0; node < sim->count; node++) {
        if (sim->nodes[node].off)
            continue;
        (void)warning(node, ALARM_MAJORITY);
        for (int kind = 0; kind < ALARM_COUNT; kind++) {
            if (alarms.text[kind][0] != '\0' && kind != ALARM_FEW_RANGES)
                return alarms.text[kind];
        }
    }
    return NULL;
}

static void await_no_warning(void)
{
    for (uint32_t ms = 0; any_warning() != NULL; ms += 50) {
        if (ms >= WAIT_MS)
            fail_msg("a warning stays: %s", any_warning());
        sim_run(sim, 50);
    }
}

/* Starts a cluster with three replicas per range on some of the simulation's nodes. */
static void grow(uint32_t running, uint32_t nodes)
{
    sim_init_alone(sim, nodes, 3, RANGES, EPOCH_MS);
    sim_settle(sim);
    for (uint32_t node = 1; node < running; node++)
        roster_add(&play, node, 0);
    roster_await_stable(&play);
}

TEST(an_idle_cluster_warns_of_nothing_and_every_node_knows_the_leaders)
{
    grow(6, 6);
    sim_run(sim, 6000);
    for (uint32_t ms = 0; ms < 12000; ms += 100) {
        assert_null(any_warning());
        sim_run(sim, 100);
    }
    for (uint32_t node = 0; node < sim->count; node++) {
        for (uint32_t range = 0; range < RANGES; range++)
            assert_int_equal(cluster_range_live_leader(core(node), range),
                             sim->members[sim_leader(sim, range)].id);
    }
}

TEST(a_leaderless_range_is_named_and_so_is_its_effect_on_settling)
{
    grow(5, 5);
    uint32_t stranger = 0;
    while (roster_holds(&play, stranger, 2))
        stranger++;
    /* A forwarded claim leaves a route to the leader. */
    play_begin(&play, play_hunt(1));
    sim_send(sim, stranger, ++play.request_id, &play_next_claim(&play, 2, 0, PLAY_OWN)->action, 1);
    sim_run(sim, 100);
    sim->silent_group = 2;
    for (uint32_t node = 0; node < sim->count; node++) {
        await_warning(node, ALARM_NO_LEADER,
                      "ranges 2 have no leader although most of their voters are alive");
        await_warning(node, ALARM_SETTLING, "no epoch summary arrives from ranges 2");
        assert_int_equal(cluster_range_live_leader(core(node), 2), 0);
    }
    sim->silent_group = SIM_NO_GROUP;
    await_no_warning();
}

static uint64_t pulls_from; /* the first epoch that can be pulled */

static enum sim_fate lose_old_pulls(const struct message *message)
{
    const bool old = message->kind == MESSAGE_PULL && message->pull.epoch < pulls_from;
    return old ? SIM_LOST : SIM_ARRIVES;
}

TEST(a_leader_that_lacks_a_ledger_names_its_range)
{
    grow(5, 5);
    const uint32_t leader = sim_leader(sim, 0);
    uint32_t lost_range = 0;
    while (roster_holds(&play, leader, lost_range))
        assert_true(++lost_range < RANGES);
    sim->fate = sim_lose_summaries;
    sim_run(sim, 2 * EPOCH_MS);
    pulls_from = sim_epoch(sim);
    sim->fate = lose_old_pulls;
    await_warning(leader, ALARM_SETTLING, "this node lacks the ledgers of ranges ");
    sim->fate = NULL;
    await_no_warning();
}

TEST(groups_without_a_quorum_name_the_nodes_to_start)
{
    grow(3, 3);
    sim_off(sim, 1);
    sim_off(sim, 2);
    await_warning(0, ALARM_SYSTEM_MAJORITY,
                  "nodes cannot join and hunts cannot change until n2 or n3 is back");
    sim_run(sim, 5000);
    assert_string_equal(warning(0, ALARM_NO_LEADER), "");
}

TEST(replicas_that_do_not_start_name_their_groups_and_voters)
{
    grow(3, 3);
    for (uint32_t node = 0; node < 3; node++)
        sim_off(sim, node);
    sim_restart(sim, 0);
    sim_run(sim, 3000);
    await_warning(0, ALARM_NOT_STARTED, "ranges 0-3 and the system group have not started");
    /* Its log is not applied, but has the names. */
    await_warning(0, ALARM_NOT_STARTED,
                  "Start n2 or n3, or check the network to them and that peer.keys is the same");
    sim_restart(sim, 1);
    sim_restart(sim, 2);
    await_no_warning();
}

static enum sim_fate lose_all_but_first_chunk(const struct message *message)
{
    return message->kind == MESSAGE_SNAPSHOT && message->snapshot.chunk > 0 ? SIM_LOST
                                                                            : SIM_ARRIVES;
}

TEST(a_node_that_cannot_join_says_at_which_step)
{
    grow(3, 4);
    sim->silent_group = GROUP_SYSTEM;
    sim_run(sim, 1000);
    sim_join(sim, 3, 0);
    sim_run(sim, 1000);
    await_warning(3, ALARM_JOINING, "no member has admitted this node");
    sim->silent_group = SIM_NO_GROUP;
    sim->fate = lose_all_but_first_chunk;
    await_warning(3, ALARM_JOINING, "the transfer of the cluster's state has not finished");
    sim->fate = NULL;
    await_no_warning();
}

TEST(a_node_that_is_rejected_says_why)
{
    grow(3, 4);
    sim->members[3].name = sim->members[1].name;
    sim_join(sim, 3, 0);
    await_warning(3, ALARM_JOINING, "does not take this node in: another member has the same name");
}

static enum sim_fate lose_appends_to_new_replicas(const struct message *message)
{
    const bool lost = message->kind == MESSAGE_GROUP && message->group.to > 3 * (RANGES + 1);
    return lost ? SIM_LOST : SIM_ARRIVES;
}

TEST(moves_that_stand_still_are_reported_until_they_go_on)
{
    grow(3, 4);
    sim->fate = lose_appends_to_new_replicas;
    sim_join(sim, 3, 0);
    await_warning(sim_leader(sim, GROUP_SYSTEM), ALARM_MOVES, "replicas are to move, and wait for");
    sim->fate = NULL;
    await_no_warning();
}

/* As many nodes as there can be, with the longest names, and ranges that make the longest list. */
TEST(the_quorum_warning_names_every_node)
{
    static struct cluster_health health = {.ranges_stalled = 1, .missing_count = NODES_MAX};
    sim_init_empty(sim, 1, RANGES, EPOCH_MS);
    memset(sim->members[0].name.text, 'n', NAME_LENGTH_MAX);
    sim_found(sim, 1);
    sim_settle(sim);
    for (uint32_t i = 0; i < NODES_MAX; i++)
        health.missing[i] = sim->members[0].id;
    for (uint32_t range = 100; range < 1000; range++)
        health.stalled[range] = range % 3 != 0;
    memset(&alarms, 0, sizeof alarms);
    alarms_add_health(&alarms, core(0), &health);
    char *text = alarms.text[ALARM_MAJORITY];
    assert_non_null(strstr(text, ", 193-194 and 536 more have no majority"));
    assert_true(strlen(text) > (size_t)NODES_MAX * NAME_LENGTH_MAX);
    assert_string_equal(text + strlen(text) - strlen("n is back"), "n is back");

    alarm_add(text, "%*s", ALARM_BYTES, "x");
    assert_string_equal(text + ALARM_BYTES - sizeof "...", "...");
}
