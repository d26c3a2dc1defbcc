/* tests/sim/cluster/step/nodes/test_discovery.c -- Founding a cluster through one host name, and
 * reconnecting through cluster.join. */
#include "cluster/step/nodes/inquiry.h"
#include "cluster/step/nodes/join.h"
#include "cluster/step/replicas/replicas.h"
#include "tests/lib/test.h"
#include "tests/sim/lib/roster.h"
#include "tests/sim/lib/scenario.h"

#define EPOCH_MS       1000
#define SNAPSHOT_BYTES 256

/* For sim_resolve. Ids rise with the nodes' numbers. */
enum { N0 = 1, N1 = 2, N2 = 4, N3 = 8 };

static void assert_says(uint32_t node, const char *part)
{
    const char *reason = "";
    if (cluster_ready(core(node), &reason) || strstr(reason, part) == NULL)
        fail_msg("node %u says \"%s\", not \"%s\"", (unsigned)node, reason, part);
}

/* --- Founding --------------------------------------------------------------------------------- */

static int set_up_empty(void **state)
{
    (void)state;
    memset(&play, 0, sizeof play);
    sim_init_empty(sim, 4, 1, EPOCH_MS);
    sim->settings.founding_replicas = 3;
    return 0;
}

/* The first `count` nodes. */
static void resolve_all(uint32_t count, uint32_t expect)
{
    for (uint32_t node = 0; node < count; node++)
        sim_resolve(sim, node, (1U << count) - 1, expect);
}

static void assert_one_cluster(uint32_t count)
{
    sim_run(sim, 6000);
    assert_int_equal(1, sim->founded);
    for (uint32_t node = 0; node < count; node++)
        assert_int_equal(count, system_state_members(cluster_system(core(node))));
}

TEST_WITH(nodes_that_resolve_only_to_themselves_wait_for_each_other, set_up_empty, scenario_end)
{
    for (uint32_t node = 0; node < 3; node++)
        sim_resolve(sim, node, 1U << node, 0);
    sim_run(sim, 5000);
    assert_int_equal(0, sim->founded);
    assert_says(0, "set cluster.expect to 1");
    resolve_all(3, 0);
    assert_one_cluster(3);
}

TEST_WITH(a_node_that_expects_a_cluster_of_one_founds_it_alone, set_up_empty, scenario_end)
{
    resolve_all(1, 1);
    assert_one_cluster(1);
}

TEST_WITH(founding_waits_for_the_expected_number, set_up_empty, scenario_end)
{
    resolve_all(2, 3);
    sim_run(sim, 5000);
    assert_int_equal(0, sim->founded);
    assert_says(0, "cluster.expect is 3, and the number of empty nodes is 2");
    resolve_all(3, 3);
    assert_one_cluster(3);
    resolve_all(4, 3); /* a later node joins, with the same configuration */
    assert_one_cluster(4);
}

TEST_WITH(more_nodes_than_expected_do_not_found, set_up_empty, scenario_end)
{
    resolve_all(4, 3);
    sim_run(sim, 5000);
    assert_int_equal(0, sim->founded);
    assert_says(0, "the number of empty nodes is 4");
}

TEST_WITH(a_silent_address_is_awaited_until_dns_drops_it, set_up_empty, scenario_end)
{
    for (uint32_t node = 0; node < 3; node++)
        sim_resolve(sim, node, N0 | N1 | N2 | N3, 3);
    sim_run(sim, 5000);
    assert_int_equal(0, sim->founded);
    assert_says(0, "tcp://n4:1 does not answer; check that it runs and has the same peer.keys");
    resolve_all(3, 3);
    assert_one_cluster(3);
}

/* Nodes 0 and 1 each have the smallest id of those that they know. */
TEST_WITH(a_stale_answer_of_the_name_server_makes_no_second_founder, set_up_empty, scenario_end)
{
    sim_resolve(sim, 0, N0 | N1 | N2, 0);
    sim_resolve(sim, 1, N1 | N2, 0);
    sim_resolve(sim, 2, N1 | N2, 0);
    sim_run(sim, 2 * INQUIRY_COMPETITOR_MS);
    assert_int_equal(1, sim->founded);
    resolve_all(3, 0);
    assert_one_cluster(3);
}

/* Node 1 knows of the cluster and cannot join it yet; node 0 knows only node 1. */
TEST_WITH(a_node_that_is_about_to_join_does_not_count_as_empty, set_up_empty, scenario_end)
{
    sim_resolve(sim, 1, N1, 0);
    sim_event(sim, 1,
              &(struct cluster_event){
                  .kind = EVENT_OVERHEARD,
                  .overheard = {.node = 99, .cluster = 1, .source = "x", .address = ""}});
    sim_resolve(sim, 0, N0 | N1, 0);
    sim_run(sim, 5000);
    assert_int_equal(0, sim->founded);
}

TEST_WITH(waiting_for_a_vanished_candidate_times_out, set_up_empty, scenario_end)
{
    sim_resolve(sim, 0, N0 | N1 | N2 | N3, 0);
    sim_resolve(sim, 1, N1 | N2, 0);
    sim_resolve(sim, 2, N1 | N2, 0);
    sim_run(sim, 3000);
    sim_off(sim, 0);
    sim_run(sim, INQUIRY_COMPETITOR_MS - 1000);
    assert_int_equal(0, sim->founded);
    sim_run(sim, 2000);
    assert_int_equal(1, sim->founded);
}

static bool answers_competitor(uint32_t node, uint64_t competitor)
{
    const struct message message = {
        .kind = MESSAGE_WATERMARK,
        .watermark = {.kind = WATERMARK_REQUEST,
                      .node = competitor,
                      .boot = 1,
                      .founds = true,
                      .address = "tcp://x:1"},
    };
    sim_event(
        sim, node,
        &(struct cluster_event){.kind = EVENT_MESSAGE,
                                .received = {.node = competitor, .boot = 1, .message = &message}});
    return sim->effects.count > 0 && sim->effects.list[0].kind == EFFECT_SEND &&
           sim->effects.list[0].send.message->watermark.kind == WATERMARK_RESPONSE;
}

TEST_WITH(a_candidate_beyond_the_cap_is_not_answered, set_up_empty, scenario_end)
{
    sim->members[0].id = 1000;
    resolve_all(1, 0);
    for (uint32_t i = 0; i <= NODES_MAX; i++)
        assert_int_equal(i < NODES_MAX, answers_competitor(0, 500 + i));
    assert_true(answers_competitor(0, 500));
}

/* --- Reconnecting ----------------------------------------------------------------------------- */

static void begin(uint32_t ranges, uint32_t snapshot_bytes, uint32_t replace_after_ms)
{
    memset(&play, 0, sizeof play);
    sim_init_empty(sim, SIM_NODES_MAX, ranges, EPOCH_MS);
    sim->settings.founding_replicas = 3;
    sim->settings.replace_after_ms = replace_after_ms;
    sim->snapshot_bytes = snapshot_bytes;
    sim_found(sim, 3);
    play_begin(&play, play_hunt(3));
    sim_run(sim, 2000);
}

static void restart_from_snapshot(uint32_t node)
{
    sim_restart(sim, node);
    assert_non_null(cluster_settings(core(node)));
}

TEST(nodes_with_snapshots_find_each_other_when_all_have_moved)
{
    begin(2, SNAPSHOT_BYTES, 600000);
    for (uint32_t node = 0; node < 3; node++) {
        sim_off(sim, node);
        sim_move(sim, node);
    }
    for (uint32_t node = 0; node < 3; node++)
        restart_from_snapshot(node);
    for (uint32_t node = 0; node < 3; node++)
        roster_await_ready(&play, node);
    for (uint32_t node = 0; node < 3; node++)
        SIM_AWAIT(sim, !cluster_needs_contacts(core(node)), 2 * JOIN_REQUEST_MS);
    play_fini(&play);
}

static bool is_join_of(const struct message *message, uint32_t node)
{
    struct reader reader;
    struct member member;
    reader_init(&reader, message->join.member, message->join.bytes);
    return member_decode(&member, &reader) && member.id == sim->members[node].id;
}

static enum sim_fate lose_all_addresses_but_the_third(const struct message *message)
{
    const bool arrives = message->kind == MESSAGE_WATERMARK || message->kind == MESSAGE_LEVEL ||
                         message->kind == MESSAGE_GROUP ||
                         (message->kind == MESSAGE_JOIN && is_join_of(message, 2));
    return arrives ? SIM_ARRIVES : SIM_LOST;
}

/* Hearing a leader is not enough: it forgets an address that it has not logged. */
TEST(a_moved_node_keeps_its_contacts_until_its_address_is_logged)
{
    begin(1, SNAPSHOT_BYTES, 600000);
    sim_off(sim, 2); /* it falls behind, so it rejects a leader's first entries */
    sim_off(sim, 1);
    sim_restart(sim, 1);
    sim_run(sim, 3000);
    sim_off(sim, 1);
    sim_off(sim, 0);
    for (uint32_t node = 0; node < 3; node++) {
        sim_move(sim, node);
        sim->nodes[node].forgot[2] = true;
    }
    restart_from_snapshot(0);
    restart_from_snapshot(1);
    sim_run(sim, 5000);
    sim->nodes[2].forgot[1 - sim_leader(sim, GROUP_SYSTEM)] = true;
    sim->fate = lose_all_addresses_but_the_third;
    restart_from_snapshot(2);
    SIM_AWAIT(sim, cluster_needs_contacts(core(2)), 3000);
    sim->nodes[0].stuck = sim->nodes[1].stuck = true;
    SIM_AWAIT(sim, group_leader_node(replicas_group(core(2), GROUP_SYSTEM)) != 0, 3000);
    for (uint32_t node = 0; node < 2; node++) {
        sim_off(sim, node);
        sim->nodes[node].stuck = false;
    }
    sim_run(sim, 100);
    sim->fate = NULL;
    restart_from_snapshot(0);
    restart_from_snapshot(1);
    SIM_AWAIT(sim, system_states_agree() && !cluster_needs_contacts(core(2)), 10000);
    play_fini(&play);
}

/* The log that is applied after the election names the old addresses. */
TEST(replaying_the_log_does_not_bring_back_the_old_addresses_of_moved_nodes)
{
    begin(1, 0, 600000);
    for (uint32_t round = 0; round < 3; round++) {
        for (uint32_t node = 0; node < 3; node++) {
            sim_off(sim, node);
            sim_move(sim, node);
        }
        for (uint32_t node = 0; node < 3; node++) {
            sim_restart(sim, node);
            sim_run(sim, 7 * round);
        }
        for (uint32_t ms = 0; ms < 3000; ms++) {
            const bool found = strcmp(sim->nodes[0].dialled[1], sim->members[1].peer) == 0;
            sim_run(sim, 1);
            assert_true(!found || strcmp(sim->nodes[0].dialled[1], sim->members[1].peer) == 0);
        }
        sim_settle(sim);
    }
    play_fini(&play);
}

TEST(a_node_whose_snapshot_names_only_former_members_uses_its_contacts)
{
    begin(1, SNAPSHOT_BYTES, 3000);
    sim_off(sim, 0);
    for (uint32_t node = 3; node < SIM_NODES_MAX; node++)
        roster_add(&play, node, 1);
    sim_run(sim, 10000);
    for (uint32_t node = 1; node < 3; node++) {
        assert_int_equal(STATUS_OK, roster_order(&play, node, MEMBER_STATE_DRAINING, false));
        sim_run(sim, 10000);
        roster_remove(&play, node);
    }
    restart_from_snapshot(0);
    roster_await_ready(&play, 0);
    sim_run(sim, 5000);
    assert_int_equal(4, system_state_members(cluster_system(core(0))));
    play_fini(&play);
}

/* Returns a node that holds ranges only, restarted with an old copy of its directory. */
static uint32_t put_back_without_system_replica(bool moved)
{
    begin(4, 0, 600000);
    for (uint32_t node = 3; node < 5; node++)
        roster_add(&play, node, 0);
    roster_await_stable(&play);
    uint32_t node = 0;
    while (roster_holds(&play, node, GROUP_SYSTEM))
        node++;
    struct disk backup;
    disk_init(&backup);
    disk_copy(&backup, &sim->nodes[node].disk);
    play_claim_everywhere(&play, 0, 3, PLAY_OWN);
    sim_run(sim, 3000);
    sim_off(sim, node);
    sim_put_back(sim, node, &backup);
    disk_fini(&backup);
    if (moved)
        sim_move(sim, node);
    sim_restart(sim, node);
    sim_run(sim, 6000);
    assert_true(cluster_stays_out(core(node)));
    return node;
}

TEST(an_old_directory_without_a_system_replica_rejoins_empty)
{
    const uint32_t node = put_back_without_system_replica(false);
    assert_true(cluster_rejoins(core(node)));
    play_fini(&play);
}

TEST(an_old_directory_at_another_address_is_kept_as_a_possible_copy)
{
    const uint32_t node = put_back_without_system_replica(true);
    assert_false(cluster_rejoins(core(node)));
    play_fini(&play);
}
