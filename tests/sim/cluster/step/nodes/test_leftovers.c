/* tests/sim/cluster/step/nodes/test_leftovers.c -- Empty nodes that have heard an existing cluster
 * found another once its members have been emptied, and never because they are silent. */
#include <stdio.h>

#include "tests/lib/test.h"
#include "tests/sim/lib/roster.h"
#include "tests/sim/lib/scenario.h"

#define FOUNDERS 3
#define LONG_MS  30000 /* beyond every timeout of the start-up */

/* For sim_resolve. */
enum { N0 = 1, N1 = 2, N2 = 4, N3 = 8 };

/* A cluster of five, all with replicas. */
static int begin(void **state)
{
    (void)state;
    memset(&play, 0, sizeof play);
    sim_init_empty(sim, 5, 1, 1000);
    found_three_and_join();
    return 0;
}

TEST_FIXTURE(begin, scenario_end);

static void assert_says(uint32_t node, const char *part)
{
    const char *reason = "";
    if (cluster_ready(core(node), &reason) || strstr(reason, part) == NULL)
        fail_msg("node %u says \"%s\", not \"%s\"", (unsigned)node, reason, part);
}

static void wipe(uint32_t node)
{
    sim_off(sim, node);
    sim_replace_disk(sim, node);
}

static void stop_all(void)
{
    for (uint32_t node = 0; node < sim->count; node++)
        sim_off(sim, node);
    sim_run(sim, 10);
}

static void resolve_founders(uint32_t nodes)
{
    for (uint32_t node = 0; node < FOUNDERS; node++)
        sim_resolve(sim, node, nodes, FOUNDERS);
}

/* Stops the cluster, and starts its first three nodes with empty disks. */
static void start_afresh(uint32_t resolved)
{
    stop_all();
    for (uint32_t node = 0; node < FOUNDERS; node++)
        wipe(node);
    resolve_founders(resolved);
}

static void restart_empty(uint32_t node)
{
    wipe(node);
    sim_join(sim, node, 0);
}

static void assert_no_founding(void)
{
    sim_run(sim, LONG_MS);
    assert_int_equal(0, sim->founded);
}

static void await_new_cluster(uint32_t members)
{
    SIM_POLL(sim, system_state_members(system_of(0)) == members, 5000, 10);
    sim_settle(sim);
    assert_int_equal(1, sim->founded);
}

TEST(founders_report_a_member_of_an_old_cluster_and_found_once_it_is_emptied)
{
    start_afresh(N0 | N1 | N2);
    sim_restart(sim, 3);
    assert_no_founding();
    for (uint32_t node = 0; node < FOUNDERS; node++)
        assert_says(node, "not founding a cluster: the node at tcp://n4:1 belongs to an existing");
    assert_says(0, "restart it with an empty data directory, or stop it and restart this node");
    restart_empty(3);
    await_new_cluster(4);
}

TEST(a_leftover_counts_once_however_often_it_restarts)
{
    start_afresh(N0 | N1 | N2);
    for (uint32_t round = 0; round < 3; round++) {
        sim_restart(sim, 3);
        sim_run(sim, 1500);
    }
    assert_says(0, "tcp://n4:1 belongs");
    restart_empty(3);
    await_new_cluster(4);
}

TEST(founding_waits_until_every_known_old_member_is_emptied)
{
    start_afresh(N0 | N1 | N2);
    sim_restart(sim, 3);
    sim_restart(sim, 4);
    sim_run(sim, 3000);
    assert_says(0, "(and 1 more)");
    sim_off(sim, 4);
    restart_empty(3);
    assert_no_founding();
    assert_says(0, "tcp://n5:1 belongs");
    restart_empty(4);
    await_new_cluster(5);
}

TEST(an_old_member_that_only_responded_blocks_founding_after_dns_has_dropped_it)
{
    start_afresh(N0 | N1 | N2 | N3);
    memset(sim->nodes[3].forgot, true, sizeof sim->nodes[3].forgot);
    sim_restart(sim, 3);
    sim_run(sim, 1000);
    sim_off(sim, 3);
    resolve_founders(N0 | N1 | N2);
    assert_no_founding();
    restart_empty(3);
    await_new_cluster(4);
}

TEST(founders_found_a_cluster_if_they_restart_after_the_old_member_has_stopped)
{
    start_afresh(N0 | N1 | N2);
    sim_restart(sim, 3);
    sim_run(sim, 1000);
    start_afresh(N0 | N1 | N2);
    await_new_cluster(3);
}

/* Only what it has heard keeps node 0 from founding a cluster of one. */
TEST(a_founder_that_lost_its_disk_waits_out_a_partition_and_a_restart)
{
    stop_all();
    wipe(0);
    sim_resolve(sim, 0, N0, 1);
    sim_restart(sim, 1);
    sim_run(sim, 1000);
    sim->nodes[1].drops_outgoing = sim->nodes[1].drops_incoming = true;
    assert_no_founding();
    sim_off(sim, 1);
    sim->nodes[1].drops_outgoing = sim->nodes[1].drops_incoming = false;
    assert_no_founding();
    for (uint32_t node = 1; node < sim->count; node++)
        sim_restart(sim, node);
    sim_resolve(sim, 0, N0 | N1, 1);
    roster_await_ready(&play, 0);
    sim_settle(sim);
    assert_int_equal(0, sim->founded);
    assert_non_null(system_state_find_member(system_of(1), sim->members[0].id));
}

static uint32_t addressed_reports;

static enum sim_fate count_addressed_reports(const struct message *message)
{
    addressed_reports += message->kind == MESSAGE_WATERMARK &&
                         message->watermark.kind == WATERMARK_REPORT &&
                         message->watermark.address[0] != '\0';
    return SIM_ARRIVES;
}

TEST(members_send_their_address_only_to_a_member_that_they_cannot_reach)
{
    sim->fate = count_addressed_reports;
    sim_run(sim, 5000);
    assert_int_equal(0, addressed_reports);
    sim_off(sim, 4);
    SIM_POLL(sim, addressed_reports >= 4, 3000, 10);
}

/* --- Single messages -------------------------------------------------------------------------- */

static uint32_t probe_handles[NODES_MAX + 1]; /* by the number in the probed address */

/* Leaves node 0 to found a cluster of one. */
static void start_alone(void)
{
    stop_all();
    wipe(0);
    sim_resolve(sim, 0, N0, 1);
}

static void overhear(uint32_t number, bool advertises)
{
    char address[32];
    (void)snprintf(address, sizeof address, "tcp://old:%u", (unsigned)number);
    sim_event(sim, 0,
              &(struct cluster_event){.kind = EVENT_OVERHEARD,
                                      .overheard = {.node = 1000 + number,
                                                    .cluster = 1,
                                                    .source = "10.0.0.7",
                                                    .address = advertises ? address : ""}});
}

/* Ticks node 0 when its next probes are due. */
static void collect_probes(void)
{
    sim->now_us += 1000000;
    sim_event(sim, 0, &(struct cluster_event){.kind = EVENT_TICK});
    for (uint32_t i = 0; i < sim->effects.count; i++) {
        const struct effect *effect = &sim->effects.list[i];
        unsigned number;
        if (effect->kind == EFFECT_SEND && effect->send.address != NULL &&
            sscanf(effect->send.address, "tcp://old:%2u", &number) == 1)
            probe_handles[number] = effect->send.message->watermark.handle;
    }
}

static void respond(uint32_t number, bool member)
{
    const struct message message = {
        .kind = MESSAGE_WATERMARK,
        .watermark = {.kind = WATERMARK_RESPONSE,
                      .node = sim->members[0].id,
                      .boot = sim->nodes[0].boot,
                      .handle = probe_handles[number],
                      .from = 2000 + number,
                      .member = member,
                      .address = ""},
    };
    sim_event(sim, 0,
              &(struct cluster_event){
                  .kind = EVENT_MESSAGE,
                  .received = {.node = 2000 + number, .boot = 1, .message = &message}});
}

static void respond_empty(uint32_t number)
{
    respond(number, false);
}

TEST(a_member_is_forgotten_only_if_it_was_probed_and_is_empty)
{
    start_alone();
    overhear(0, false);
    probe_handles[0] = 0; /* as in a contact's response */
    respond_empty(0);
    assert_no_founding();
    overhear(0, true);
    collect_probes();
    respond(0, true);
    assert_no_founding();
}

TEST(a_response_older_than_a_members_last_message_does_not_prove_it_empty)
{
    start_alone();
    overhear(0, true);
    collect_probes();
    overhear(0, false);
    respond_empty(0);
    assert_no_founding();
    respond_empty(0);
    assert_no_founding();
    collect_probes();
    respond_empty(0);
    await_new_cluster(1);
}

TEST(a_member_is_named_by_its_host_until_it_sends_its_address)
{
    start_alone();
    overhear(0, false);
    assert_no_founding();
    assert_says(0, "the node at 10.0.0.7 belongs");
    overhear(0, true);
    assert_says(0, "the node at tcp://old:0 belongs");
    collect_probes();
    respond_empty(0);
    await_new_cluster(1);
}

TEST(a_member_beyond_the_cap_is_never_forgotten)
{
    start_alone();
    for (uint32_t number = 0; number <= NODES_MAX; number++)
        overhear(number, true);
    collect_probes();
    for (uint32_t number = 0; number < NODES_MAX; number++)
        respond_empty(number);
    assert_no_founding();
    assert_says(0, "the node at an unknown address belongs");
}
