/* tests/sim/cluster/step/nodes/test_grow.c -- Growing a cluster from one node: new nodes join, get
 * replicas, vote and lead their share, and acknowledged claims survive the loss of the founder. */
#include "cluster/system/placement.h"
#include "tests/lib/test.h"
#include "tests/sim/lib/scenario.h"

#define RANGES   6
#define EPOCH_MS 10000

#define GROWN_MS 10000 /* joined, caught up, voting, spread */

static uint32_t members_of(uint32_t node)
{
    return system_state_members(cluster_system(core(node)));
}

/* Checks that every replica of the group has this number of voters. */
static bool have_voters(uint32_t group, uint32_t voters)
{
    uint32_t holders = 0;
    for (uint32_t node = 0; node < sim->count; node++) {
        const uint32_t known = sim->nodes[node].off ? 0 : cluster_voters(core(node), group);
        if (known != 0 && known != voters)
            return false;
        holders += known != 0;
    }
    return holders >= voters;
}

static bool all_have_voters(uint32_t voters)
{
    for (uint32_t range = 0; range < RANGES; range++) {
        if (!have_voters(range, voters))
            return false;
    }
    return have_voters(GROUP_SYSTEM, voters);
}

/* Each of the first `nodes` leads an equal share. */
static bool is_spread(uint32_t nodes)
{
    uint32_t leads[SIM_NODES_MAX] = {0};
    for (uint32_t range = 0; range < RANGES; range++) {
        const uint32_t leader = sim_leader(sim, range);
        if (leader == SIM_NO_NODE || ++leads[leader] > RANGES / nodes)
            return false;
    }
    return true;
}

static void run_until(bool (*holds)(void), const char *what)
{
    for (uint32_t ms = 0; !holds(); ms += 10) {
        if (ms >= GROWN_MS)
            fail_msg("not in %u ms: %s", (unsigned)GROWN_MS, what);
        sim_run(sim, 10);
    }
}

static bool three_voters(void)
{
    return all_have_voters(3);
}

static bool five_voters(void)
{
    return all_have_voters(5);
}

static bool spread_over_three(void)
{
    return is_spread(3);
}

/* A hunt is played on one node, with claims by players of all ranges. */
static void begin(uint32_t nodes, uint32_t replicas)
{
    memset(&play, 0, sizeof play);
    sim_init_alone(sim, nodes, replicas, RANGES, EPOCH_MS);
    sim_settle(sim);
    play_find_players(&play);
    play_define(&play, play_hunt(3));
    play_run_to_epoch(&play, sim->defined.active_from_epoch);
    play_claim_everywhere(&play, 0, 5, PLAY_OWN);
    sim_run(sim, 20);
    for (uint32_t i = 0; i < play.sent_count; i++)
        assert_int_equal(OUTCOME_FOUND, play_answer(&play, &play.sent[i])->outcome);
}

TEST(a_joining_node_is_ready_and_forwards_claims_within_half_a_second)
{
    begin(2, 3);
    sim_join(sim, 1, 0);
    sim_run(sim, 500);
    assert_int_equal(2, members_of(0));
    assert_int_equal(2, members_of(1));
    assert_non_null(system_state_find_hunt(cluster_system(core(1)), "harbour"));
    const char *reason = "";
    assert_true(cluster_ready(core(1), &reason));
    /* Two nodes cannot have more than one voter. The second accepts claims and forwards them. */
    assert_true(all_have_voters(1));
    struct play_sent *sent = play_next_claim(&play, 2, 7, PLAY_OWN);
    sent->request_id = ++play.request_id;
    sim_send(sim, 1, sent->request_id, &sent->action, 1);
    sim_run(sim, 50);
    assert_int_equal(OUTCOME_FOUND, sim_result(sim, sent->request_id, 0)->outcome);
    play_fini(&play);
}

/* The system state then does not fit into one response. */
TEST(a_node_joins_a_cluster_whose_state_exceeds_one_response)
{
    begin(3, 3);
    char name[] = "hunt-a";
    for (uint32_t i = 0; i < 20; i++) {
        struct definition *definition = play_hunt(3);
        name[5] = (char)('a' + (int)i);
        assert_int_equal(STATUS_OK, name_set(&definition->hunt, name, 6));
        play_define(&play, definition);
    }
    sim_join(sim, 1, 0);
    sim_run(sim, 2000);
    const char *reason = "";
    assert_true(cluster_ready(core(1), &reason));
    assert_non_null(system_state_find_hunt(cluster_system(core(1)), name));
    /* The next node learns the state from this one, while the founder may be restarting. */
    sim_join(sim, 2, 1);
    sim_run(sim, 100);
    sim_restart(sim, 0);
    sim_run(sim, 5000);
    assert_true(cluster_ready(core(2), &reason));
    assert_non_null(system_state_find_hunt(cluster_system(core(2)), name));
    play_fini(&play);
}

/* With two voters, neither could make progress alone. A non-voting copy still survives the loss of
 * the first node's disk. */
TEST(of_two_nodes_the_second_keeps_a_copy_without_a_vote)
{
    begin(2, 3);
    sim_join(sim, 1, 0);
    sim_run(sim, 2000);
    play_claim_everywhere(&play, 10, 5, PLAY_OWN);
    sim_run(sim, 500);
    assert_true(all_have_voters(1));
    for (uint32_t range = 0; range < RANGES; range++) {
        assert_true(cluster_applied(core(1), range) > 0);
        assert_int_equal(cluster_applied(core(0), range), cluster_applied(core(1), range));
    }
    struct cluster_health health;
    cluster_health(core(0), &health);
    assert_int_equal(3, health.copies_wanted);
    assert_int_equal(1, health.copies_least);
    assert_int_equal(RANGES, health.ranges_short);
    assert_int_equal(0, health.ranges_stalled);
    play_fini(&play);
}

static bool all_copies_there(void)
{
    struct cluster_health health;
    cluster_health(core(0), &health);
    return health.ranges_short == 0 && health.copies_least == 3;
}

/* The second node is permanently gone when others join. Its replicas must not count. */
TEST(a_node_that_joins_after_a_loss_replaces_the_lost_one)
{
    begin(4, 3);
    sim_join(sim, 1, 0);
    sim_run(sim, 2000);
    sim_off(sim, 1);
    sim_join(sim, 2, 0);
    sim_join(sim, 3, 0);
    sim_run(sim, sim->settings.replace_after_ms);
    run_until(three_voters, "three voters among those who are there");
    run_until(all_copies_there, "three copies of each range");
    sim_off(sim, 0);
    sim_settle(sim);
    for (uint32_t i = 0; i < RANGES * 5; i++)
        assert_int_equal(OUTCOME_FOUND, play_receipt(&play, &play.sent[i]).outcome);
    play_fini(&play);
}

/* With two voters either one's death would stop the range. */
TEST(a_group_keeps_one_voter_while_one_of_two_new_replicas_is_unreachable)
{
    begin(3, 3);
    sim_join(sim, 1, 0);
    sim_join(sim, 2, 0);
    SIM_AWAIT(sim, members_of(0) >= 3 && members_of(2) >= 3, GROWN_MS);
    sim->nodes[2].drops_outgoing = sim->nodes[2].drops_incoming = true;
    for (uint32_t ms = 0; ms < 5000; ms += 10) {
        sim_run(sim, 10);
        for (uint32_t range = 0; range < RANGES; range++)
            assert_int_equal(1, cluster_voters(core(0), range));
    }
    sim->nodes[2].drops_outgoing = sim->nodes[2].drops_incoming = false;
    run_until(three_voters, "three voters in every group");
    play_fini(&play);
}

TEST(a_founder_that_gains_two_others_has_three_voters_everywhere)
{
    begin(3, 3);
    sim_join(sim, 1, 0);
    sim_join(sim, 2, 0);
    run_until(three_voters, "three voters in every group");
    run_until(spread_over_three, "leaders spread");
    for (uint32_t node = 0; node < 3; node++)
        assert_int_equal(3, members_of(node));
    sim_run(sim, 500);
    assert_int_equal(system_state_digest(cluster_system(core(0))),
                     system_state_digest(cluster_system(core(1))));
    assert_int_equal(system_state_digest(cluster_system(core(0))),
                     system_state_digest(cluster_system(core(2))));
    play_fini(&play);
}

TEST(claims_acknowledged_by_the_founder_survive_its_loss)
{
    begin(3, 3);
    sim_join(sim, 1, 0);
    sim_join(sim, 2, 1); /* by another member */
    run_until(three_voters, "three voters in every group");
    sim_off(sim, 0);
    sim_settle(sim);
    for (uint32_t i = 0; i < RANGES * 5; i++) {
        const struct result receipt = play_receipt(&play, &play.sent[i]);
        assert_int_equal(OUTCOME_FOUND, receipt.outcome);
        assert_int_equal(play_answer(&play, &play.sent[i])->hlc, receipt.hlc);
    }
    play_claim_everywhere(&play, 10, 5, PLAY_OWN);
    sim_run(sim, 100);
    for (uint32_t i = RANGES * 5; i < play.sent_count; i++)
        assert_int_equal(OUTCOME_FOUND, play_answer(&play, &play.sent[i])->outcome);
    play_fini(&play);
}

TEST(no_claim_is_refused_while_the_cluster_grows)
{
    begin(3, 3);
    sim_join(sim, 1, 0);
    sim_join(sim, 2, 0);
    uint32_t number = 6;
    for (uint32_t ms = 0; ms < 4000; ms += 100) {
        for (uint32_t range = 0; range < RANGES; range++) {
            struct play_sent *sent = play_next_claim(&play, range, number, PLAY_OWN);
            sent->request_id = ++play.request_id;
            sim_send(sim, ms / 100 % 3, sent->request_id, &sent->action, 1);
        }
        number++;
        sim_run(sim, 100);
    }
    sim_run(sim, 3000);
    assert_true(all_have_voters(3));
    for (uint32_t i = RANGES * 5; i < play.sent_count; i++) {
        const struct result *result = sim_result(sim, play.sent[i].request_id, 0);
        assert_non_null(result);
        /* A claim that reached a node before it was a member. */
        if (result->outcome == OUTCOME_UNAVAILABLE && i < RANGES * 12)
            continue;
        assert_int_equal(OUTCOME_FOUND, result->outcome);
    }
    play_fini(&play);
}

TEST(five_nodes_hold_three_replicas_of_each_range)
{
    begin(5, 3);
    for (uint32_t node = 1; node < 5; node++) {
        sim_join(sim, node, node - 1);
        sim_run(sim, 500);
    }
    run_until(three_voters, "three voters in every group");
    /* Nodes beyond the first three only forward. */
    for (uint32_t node = 0; node < 5; node++) {
        struct play_sent *sent = play_next_claim(&play, node, 20, PLAY_OWN);
        sent->request_id = ++play.request_id;
        sim_send(sim, node, sent->request_id, &sent->action, 1);
        sim_run(sim, 100);
        assert_int_equal(OUTCOME_FOUND, sim_result(sim, sent->request_id, 0)->outcome);
    }
    play_fini(&play);
}

/* It knows the leader only from other nodes, and none reports that the leader hangs. */
TEST(a_node_without_replicas_does_not_wait_for_a_leader_that_hangs)
{
    begin(5, 3);
    for (uint32_t node = 1; node < 5; node++) {
        sim_join(sim, node, node - 1);
        sim_run(sim, 500);
    }
    run_until(three_voters, "three voters in every group");
    sim_run(sim, 5000);
    uint32_t router = 0;
    while (cluster_voters(core(router), 0) > 0)
        router++;
    struct play_sent *first = play_next_claim(&play, 0, 20, PLAY_OWN);
    first->request_id = ++play.request_id;
    sim_send(sim, router, first->request_id, &first->action, 1);
    sim_run(sim, 100);
    const uint32_t leader = sim_leader(sim, 0);
    sim->nodes[leader].drops_outgoing = sim->nodes[leader].drops_incoming = true;
    struct play_sent *sent = play_next_claim(&play, 0, 21, PLAY_OWN);
    sent->request_id = ++play.request_id;
    sim_send(sim, router, sent->request_id, &sent->action, 1);
    uint32_t ms = 0;
    for (; sim_result(sim, sent->request_id, 0) == NULL; ms++)
        sim_run(sim, 1);
    assert_int_equal(OUTCOME_FOUND, sim_result(sim, sent->request_id, 0)->outcome);
    /* After a second it asks others, who may have to find out themselves. */
    assert_true(ms < 2000);
    play_fini(&play);
}

TEST(a_cluster_grows_from_one_voter_to_five_in_every_group)
{
    begin(5, 5);
    for (uint32_t node = 1; node < 5; node++)
        sim_join(sim, node, 0);
    run_until(five_voters, "five voters in every group");
    play_fini(&play);
}

TEST(a_duplicate_name_is_rejected_and_logged)
{
    begin(2, 3);
    sim->members[1].name = sim->members[0].name;
    sim_join(sim, 1, 0);
    sim_run(sim, 1000);
    assert_int_equal(1, members_of(0));
    assert_non_null(strstr(sim->error, "name"));
    play_fini(&play);
}

TEST(a_restarted_member_keeps_its_identity)
{
    begin(3, 3);
    sim_join(sim, 1, 0);
    sim_join(sim, 2, 0);
    run_until(three_voters, "three voters in every group");
    sim_restart(sim, 1);
    sim_settle(sim);
    sim_run(sim, 1000);
    for (uint32_t node = 0; node < 3; node++) {
        assert_int_equal(3, members_of(node));
        const struct member *member =
            system_state_find_member(cluster_system(core(node)), sim->members[1].id);
        assert_int_equal(2, member->boot);
    }
    assert_true(all_have_voters(3));
    play_fini(&play);
}

TEST(the_last_running_node_reports_its_stalled_ranges_and_the_missing_nodes)
{
    begin(3, 3);
    sim_join(sim, 1, 0);
    sim_join(sim, 2, 0);
    run_until(three_voters, "three voters in every group");
    sim_off(sim, 1);
    sim_run(sim, 2000);
    struct cluster_health health;
    cluster_health(core(0), &health);
    assert_int_equal(2, health.copies_least);
    assert_int_equal(0, health.ranges_stalled);
    sim_off(sim, 2);
    sim_run(sim, 10000);
    cluster_health(core(0), &health);
    assert_int_equal(1, health.copies_least);
    assert_int_equal(RANGES, health.ranges_stalled);
    assert_true(health.stalled[0] && health.stalled[RANGES - 1]);
    assert_int_equal(2, health.missing_count);
    assert_int_equal(sim->members[1].id, health.missing[0]);
    play_fini(&play);
}

/* All nodes lose power at any moment while the cluster grows. Growth must then resume. */
TEST(growing_survives_power_loss)
{
    for (uint32_t after_ms = 0; after_ms < 600; after_ms += 60) {
        begin(3, 3);
        sim_join(sim, 1, 0);
        sim_join(sim, 2, 0);
        sim_run(sim, after_ms);
        for (uint32_t node = 0; node < 3; node++) {
            if (sim->nodes[node].disk.group_count > 0) {
                sim_restart(sim, node);
                continue;
            }
            sim_off(sim, node);
            sim_join(sim, node, 0);
        }
        run_until(three_voters, "three voters in every group");
        sim_settle(sim);
        for (uint32_t i = 0; i < RANGES * 5; i++)
            assert_int_equal(OUTCOME_FOUND, play_receipt(&play, &play.sent[i]).outcome);
        play_fini(&play);
    }
}

TEST(a_stopping_node_transfers_all_its_leaderships)
{
    begin(3, 3);
    sim_join(sim, 1, 0);
    sim_join(sim, 2, 0);
    run_until(three_voters, "three voters in every group");
    run_until(spread_over_three, "leaders spread");
    const struct cluster_event stop = {.kind = EVENT_STOP};
    sim_event(sim, 0, &stop);
    assert_true(cluster_busy(core(0)));
    uint32_t ms = 0;
    for (; cluster_busy(core(0)) && ms < 1000; ms++)
        sim_run(sim, 1);
    assert_true(ms < 500);
    for (uint32_t range = 0; range < RANGES; range++)
        assert_int_not_equal(0, sim_leader(sim, range));
    assert_int_not_equal(0, sim_leader(sim, GROUP_SYSTEM));
    play_fini(&play);
}

/* A node whose clock was recently off still responds, but would ignore the transfer, leaving the
 * ranges to wait for an election. */
TEST(a_stopping_node_transfers_leadership_to_an_eligible_node)
{
    begin(3, 3);
    sim_join(sim, 1, 0);
    sim_join(sim, 2, 0);
    run_until(three_voters, "three voters in every group");
    run_until(spread_over_three, "leaders spread");
    sim->nodes[1].offset_us = -1000000;
    sim_run(sim, 5000);
    sim->nodes[1].offset_us = 0;
    sim_run(sim, 5000);
    const struct cluster_event stop = {.kind = EVENT_STOP};
    sim_event(sim, 0, &stop);
    uint32_t ms = 0;
    for (; cluster_busy(core(0)) && ms < 1000; ms++)
        sim_run(sim, 1);
    assert_true(ms < 500);
    for (uint32_t range = 0; range < RANGES; range++)
        assert_int_equal(2, sim_leader(sim, range));
    assert_int_equal(2, sim_leader(sim, GROUP_SYSTEM));
    play_fini(&play);
}

TEST(a_sole_node_stops_without_waiting)
{
    begin(1, 3);
    const struct cluster_event stop = {.kind = EVENT_STOP};
    sim_event(sim, 0, &stop);
    assert_false(cluster_busy(core(0)));
    play_fini(&play);
}

/* Their addresses are in the log, and can be committed only after they have connected. */
TEST(nodes_that_lost_power_at_once_find_each_other)
{
    begin(3, 3);
    sim_join(sim, 1, 0);
    sim_join(sim, 2, 0);
    run_until(three_voters, "three voters everywhere");
    for (uint32_t node = 0; node < 3; node++)
        sim_off(sim, node);
    for (uint32_t node = 0; node < 3; node++)
        sim_restart(sim, node);
    sim_settle(sim);
    play_fini(&play);
}

/* Their new addresses cannot be logged until they are reachable. */
TEST(the_cluster_recovers_when_two_of_three_nodes_restart_at_new_addresses)
{
    for (uint32_t stays = 0; stays < 3; stays++) {
        begin(3, 3);
        sim_join(sim, 1, 0);
        sim_join(sim, 2, 0);
        run_until(three_voters, "three voters everywhere");
        for (uint32_t node = 0; node < 3; node++) {
            if (node != stays)
                sim_off(sim, node);
        }
        sim_run(sim, 2000);
        for (uint32_t node = 0; node < 3; node++) {
            if (node == stays)
                continue;
            sim_move(sim, node);
            sim_restart(sim, node);
        }
        sim_settle(sim);
        play_fini(&play);
    }
}

static void move_others(uint32_t away, uint32_t moved)
{
    for (uint32_t node = 0; node < 3; node++) {
        if (node == away || (moved >> node & 1) == 0)
            continue;
        sim_move(sim, node);
        sim_restart(sim, node);
        sim_settle(sim);
        sim_run(sim, 1000);
    }
}

/* Its addresses of the moved nodes are stale, and their messages are addressed to its previous
 * boot. */
TEST(a_node_reconnects_after_addresses_changed_while_it_was_down)
{
    for (uint32_t away = 0; away < 3; away++) {
        for (uint32_t moved = 1; moved < 8; moved++) {
            begin(3, 3);
            sim_join(sim, 1, 0);
            sim_join(sim, 2, 0);
            run_until(three_voters, "three voters everywhere");
            sim_off(sim, away);
            move_others(away, moved);
            sim_restart(sim, away);
            sim_settle(sim);
            play_fini(&play);
        }
    }
}
