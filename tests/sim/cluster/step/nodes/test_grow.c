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
    for (uint32_t node = 0; node < rig->count; node++) {
        const uint32_t known = rig->nodes[node].off ? 0 : cluster_voters(core(node), group);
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
    uint32_t leads[RIG_NODES_MAX] = {0};
    for (uint32_t range = 0; range < RANGES; range++) {
        const uint32_t leader = rig_leader(rig, range);
        if (leader == RIG_NO_NODE || ++leads[leader] > RANGES / nodes)
            return false;
    }
    return true;
}

static void run_until(bool (*holds)(void), const char *what)
{
    for (uint32_t ms = 0; !holds(); ms += 10) {
        if (ms >= GROWN_MS)
            fail_msg("not in %u ms: %s", (unsigned)GROWN_MS, what);
        rig_run(rig, 10);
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
    rig_init_alone(rig, nodes, replicas, RANGES, EPOCH_MS);
    rig_settle(rig);
    play_find_players(&play);
    play_define(&play, play_hunt(3));
    play_run_to_epoch(&play, rig->defined.active_from_epoch);
    play_claim_everywhere(&play, 0, 5, PLAY_OWN);
    rig_run(rig, 20);
    for (uint32_t i = 0; i < play.sent_count; i++)
        assert_int_equal(OUTCOME_FOUND, play_answer(&play, &play.sent[i])->outcome);
}

TEST(a_node_that_joins_knows_the_cluster_soon)
{
    begin(2, 3);
    rig_join(rig, 1, 0);
    rig_run(rig, 500);
    assert_int_equal(2, members_of(0));
    assert_int_equal(2, members_of(1));
    assert_non_null(system_state_find_hunt(cluster_system(core(1)), "harbour"));
    const char *reason = "";
    assert_true(cluster_ready(core(1), &reason));
    /* Two nodes cannot have more than one voter. The second accepts claims and forwards them. */
    assert_true(all_have_voters(1));
    struct play_sent *sent = play_next_claim(&play, 2, 7, PLAY_OWN);
    sent->token = ++play.token;
    rig_send(rig, 1, sent->token, &sent->action, 1);
    rig_run(rig, 50);
    assert_int_equal(OUTCOME_FOUND, rig_result(rig, sent->token, 0)->outcome);
    play_fini(&play);
}

/* The system state then does not fit into one response. */
TEST(a_cluster_with_many_hunts_takes_a_node_in)
{
    begin(3, 3);
    char name[] = "hunt-a";
    for (uint32_t i = 0; i < 20; i++) {
        struct definition *definition = play_hunt(3);
        name[5] = (char)('a' + (int)i);
        assert_int_equal(STATUS_OK, name_set(&definition->hunt, name, 6));
        play_define(&play, definition);
    }
    rig_join(rig, 1, 0);
    rig_run(rig, 2000);
    const char *reason = "";
    assert_true(cluster_ready(core(1), &reason));
    assert_non_null(system_state_find_hunt(cluster_system(core(1)), name));
    /* The next node learns the state from this one, while the founder may be restarting. */
    rig_join(rig, 2, 1);
    rig_run(rig, 100);
    rig_restart(rig, 0);
    rig_run(rig, 5000);
    assert_true(cluster_ready(core(2), &reason));
    assert_non_null(system_state_find_hunt(cluster_system(core(2)), name));
    play_fini(&play);
}

/* With two voters, neither could make progress alone. A non-voting copy still survives the loss of
 * the first node's disk. */
TEST(of_two_nodes_the_second_keeps_a_copy_without_a_vote)
{
    begin(2, 3);
    rig_join(rig, 1, 0);
    rig_run(rig, 2000);
    play_claim_everywhere(&play, 10, 5, PLAY_OWN);
    rig_run(rig, 500);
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
    rig_join(rig, 1, 0);
    rig_run(rig, 2000);
    rig_off(rig, 1);
    rig_join(rig, 2, 0);
    rig_join(rig, 3, 0);
    rig_run(rig, rig->settings.replace_after_ms);
    run_until(three_voters, "three voters among those who are there");
    run_until(all_copies_there, "three copies of each range");
    rig_off(rig, 0);
    rig_settle(rig);
    for (uint32_t i = 0; i < RANGES * 5; i++)
        assert_int_equal(OUTCOME_FOUND, play_receipt(&play, &play.sent[i]).outcome);
    play_fini(&play);
}

/* With two voters either one's death would stop the range. */
TEST(one_voter_stays_alone_while_one_of_two_new_replicas_is_away)
{
    begin(3, 3);
    rig_join(rig, 1, 0);
    rig_join(rig, 2, 0);
    RIG_AWAIT(rig, members_of(0) >= 3 && members_of(2) >= 3, GROWN_MS);
    rig->nodes[2].mute = rig->nodes[2].deaf = true;
    for (uint32_t ms = 0; ms < 5000; ms += 10) {
        rig_run(rig, 10);
        for (uint32_t range = 0; range < RANGES; range++)
            assert_int_equal(1, cluster_voters(core(0), range));
    }
    rig->nodes[2].mute = rig->nodes[2].deaf = false;
    run_until(three_voters, "three voters in every group");
    play_fini(&play);
}

TEST(a_founder_that_gains_two_others_has_three_voters_everywhere)
{
    begin(3, 3);
    rig_join(rig, 1, 0);
    rig_join(rig, 2, 0);
    run_until(three_voters, "three voters in every group");
    run_until(spread_over_three, "leaders spread");
    for (uint32_t node = 0; node < 3; node++)
        assert_int_equal(3, members_of(node));
    rig_run(rig, 500);
    assert_int_equal(system_state_digest(cluster_system(core(0))),
                     system_state_digest(cluster_system(core(1))));
    assert_int_equal(system_state_digest(cluster_system(core(0))),
                     system_state_digest(cluster_system(core(2))));
    play_fini(&play);
}

TEST(claims_acknowledged_by_the_founder_survive_its_loss)
{
    begin(3, 3);
    rig_join(rig, 1, 0);
    rig_join(rig, 2, 1); /* by another member */
    run_until(three_voters, "three voters in every group");
    rig_off(rig, 0);
    rig_settle(rig);
    for (uint32_t i = 0; i < RANGES * 5; i++) {
        const struct result receipt = play_receipt(&play, &play.sent[i]);
        assert_int_equal(OUTCOME_FOUND, receipt.outcome);
        assert_int_equal(play_answer(&play, &play.sent[i])->hlc, receipt.hlc);
    }
    play_claim_everywhere(&play, 10, 5, PLAY_OWN);
    rig_run(rig, 100);
    for (uint32_t i = RANGES * 5; i < play.sent_count; i++)
        assert_int_equal(OUTCOME_FOUND, play_answer(&play, &play.sent[i])->outcome);
    play_fini(&play);
}

TEST(no_claim_is_refused_while_the_cluster_grows)
{
    begin(3, 3);
    rig_join(rig, 1, 0);
    rig_join(rig, 2, 0);
    uint32_t number = 6;
    for (uint32_t ms = 0; ms < 4000; ms += 100) {
        for (uint32_t range = 0; range < RANGES; range++) {
            struct play_sent *sent = play_next_claim(&play, range, number, PLAY_OWN);
            sent->token = ++play.token;
            rig_send(rig, ms / 100 % 3, sent->token, &sent->action, 1);
        }
        number++;
        rig_run(rig, 100);
    }
    rig_run(rig, 3000);
    assert_true(all_have_voters(3));
    for (uint32_t i = RANGES * 5; i < play.sent_count; i++) {
        const struct result *result = rig_result(rig, play.sent[i].token, 0);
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
        rig_join(rig, node, node - 1);
        rig_run(rig, 500);
    }
    run_until(three_voters, "three voters in every group");
    /* Nodes beyond the first three only forward. */
    for (uint32_t node = 0; node < 5; node++) {
        struct play_sent *sent = play_next_claim(&play, node, 20, PLAY_OWN);
        sent->token = ++play.token;
        rig_send(rig, node, sent->token, &sent->action, 1);
        rig_run(rig, 100);
        assert_int_equal(OUTCOME_FOUND, rig_result(rig, sent->token, 0)->outcome);
    }
    play_fini(&play);
}

/* It knows the leader only from other nodes, and none reports that the leader hangs. */
TEST(a_node_without_replicas_does_not_wait_for_a_leader_that_hangs)
{
    begin(5, 3);
    for (uint32_t node = 1; node < 5; node++) {
        rig_join(rig, node, node - 1);
        rig_run(rig, 500);
    }
    run_until(three_voters, "three voters in every group");
    rig_run(rig, 5000);
    uint32_t router = 0;
    while (cluster_voters(core(router), 0) > 0)
        router++;
    struct play_sent *first = play_next_claim(&play, 0, 20, PLAY_OWN);
    first->token = ++play.token;
    rig_send(rig, router, first->token, &first->action, 1);
    rig_run(rig, 100);
    const uint32_t leader = rig_leader(rig, 0);
    rig->nodes[leader].mute = rig->nodes[leader].deaf = true;
    struct play_sent *sent = play_next_claim(&play, 0, 21, PLAY_OWN);
    sent->token = ++play.token;
    rig_send(rig, router, sent->token, &sent->action, 1);
    uint32_t ms = 0;
    for (; rig_result(rig, sent->token, 0) == NULL; ms++)
        rig_run(rig, 1);
    assert_int_equal(OUTCOME_FOUND, rig_result(rig, sent->token, 0)->outcome);
    /* After a second it asks others, who may have to find out themselves. */
    assert_true(ms < 2000);
    play_fini(&play);
}

TEST(five_replicas_are_reached_by_way_of_three)
{
    begin(5, 5);
    for (uint32_t node = 1; node < 5; node++)
        rig_join(rig, node, 0);
    run_until(five_voters, "five voters in every group");
    play_fini(&play);
}

TEST(a_duplicate_name_is_rejected_and_logged)
{
    begin(2, 3);
    rig->members[1].name = rig->members[0].name;
    rig_join(rig, 1, 0);
    rig_run(rig, 1000);
    assert_int_equal(1, members_of(0));
    assert_non_null(strstr(rig->error, "name"));
    play_fini(&play);
}

TEST(a_restarted_member_keeps_its_identity)
{
    begin(3, 3);
    rig_join(rig, 1, 0);
    rig_join(rig, 2, 0);
    run_until(three_voters, "three voters in every group");
    rig_restart(rig, 1);
    rig_settle(rig);
    rig_run(rig, 1000);
    for (uint32_t node = 0; node < 3; node++) {
        assert_int_equal(3, members_of(node));
        const struct member *member =
            system_state_find_member(cluster_system(core(node)), rig->members[1].id);
        assert_int_equal(2, member->boot);
    }
    assert_true(all_have_voters(3));
    play_fini(&play);
}

TEST(a_node_that_is_left_alone_knows_whom_its_ranges_wait_for)
{
    begin(3, 3);
    rig_join(rig, 1, 0);
    rig_join(rig, 2, 0);
    run_until(three_voters, "three voters in every group");
    rig_off(rig, 1);
    rig_run(rig, 2000);
    struct cluster_health health;
    cluster_health(core(0), &health);
    assert_int_equal(2, health.copies_least);
    assert_int_equal(0, health.ranges_stalled);
    rig_off(rig, 2);
    rig_run(rig, 10000);
    cluster_health(core(0), &health);
    assert_int_equal(1, health.copies_least);
    assert_int_equal(RANGES, health.ranges_stalled);
    assert_true(health.stalled[0] && health.stalled[RANGES - 1]);
    assert_int_equal(2, health.missing_count);
    assert_int_equal(rig->members[1].id, health.missing[0]);
    play_fini(&play);
}

/* All nodes lose power at any moment while the cluster grows. Growth must then resume. */
TEST(growing_survives_power_loss)
{
    for (uint32_t after_ms = 0; after_ms < 600; after_ms += 60) {
        begin(3, 3);
        rig_join(rig, 1, 0);
        rig_join(rig, 2, 0);
        rig_run(rig, after_ms);
        for (uint32_t node = 0; node < 3; node++) {
            if (rig->nodes[node].disk.group_count > 0) {
                rig_restart(rig, node);
                continue;
            }
            rig_off(rig, node);
            rig_join(rig, node, 0);
        }
        run_until(three_voters, "three voters in every group");
        rig_settle(rig);
        for (uint32_t i = 0; i < RANGES * 5; i++)
            assert_int_equal(OUTCOME_FOUND, play_receipt(&play, &play.sent[i]).outcome);
        play_fini(&play);
    }
}

TEST(a_node_that_stops_hands_over_what_it_leads)
{
    begin(3, 3);
    rig_join(rig, 1, 0);
    rig_join(rig, 2, 0);
    run_until(three_voters, "three voters in every group");
    run_until(spread_over_three, "leaders spread");
    const struct cluster_event stop = {.kind = EVENT_STOP};
    rig_event(rig, 0, &stop);
    assert_true(cluster_busy(core(0)));
    uint32_t ms = 0;
    for (; cluster_busy(core(0)) && ms < 1000; ms++)
        rig_run(rig, 1);
    assert_true(ms < 500);
    for (uint32_t range = 0; range < RANGES; range++)
        assert_int_not_equal(0, rig_leader(rig, range));
    assert_int_not_equal(0, rig_leader(rig, GROUP_SYSTEM));
    play_fini(&play);
}

/* A node whose clock was recently off still responds, but would ignore the transfer, leaving the
 * ranges to wait for an election. */
TEST(a_stopping_node_transfers_leadership_to_an_eligible_node)
{
    begin(3, 3);
    rig_join(rig, 1, 0);
    rig_join(rig, 2, 0);
    run_until(three_voters, "three voters in every group");
    run_until(spread_over_three, "leaders spread");
    rig->nodes[1].offset_us = -1000000;
    rig_run(rig, 5000);
    rig->nodes[1].offset_us = 0;
    rig_run(rig, 5000);
    const struct cluster_event stop = {.kind = EVENT_STOP};
    rig_event(rig, 0, &stop);
    uint32_t ms = 0;
    for (; cluster_busy(core(0)) && ms < 1000; ms++)
        rig_run(rig, 1);
    assert_true(ms < 500);
    for (uint32_t range = 0; range < RANGES; range++)
        assert_int_equal(2, rig_leader(rig, range));
    assert_int_equal(2, rig_leader(rig, GROUP_SYSTEM));
    play_fini(&play);
}

TEST(a_sole_node_stops_without_waiting)
{
    begin(1, 3);
    const struct cluster_event stop = {.kind = EVENT_STOP};
    rig_event(rig, 0, &stop);
    assert_false(cluster_busy(core(0)));
    play_fini(&play);
}

/* Their addresses are in the log, and can be committed only after they have connected. */
TEST(nodes_that_lost_power_at_once_find_each_other)
{
    begin(3, 3);
    rig_join(rig, 1, 0);
    rig_join(rig, 2, 0);
    run_until(three_voters, "three voters everywhere");
    for (uint32_t node = 0; node < 3; node++)
        rig_off(rig, node);
    for (uint32_t node = 0; node < 3; node++)
        rig_restart(rig, node);
    rig_settle(rig);
    play_fini(&play);
}

/* Their new addresses cannot be logged until they are reachable. */
TEST(two_of_three_that_come_back_elsewhere_are_found)
{
    for (uint32_t stays = 0; stays < 3; stays++) {
        begin(3, 3);
        rig_join(rig, 1, 0);
        rig_join(rig, 2, 0);
        run_until(three_voters, "three voters everywhere");
        for (uint32_t node = 0; node < 3; node++) {
            if (node != stays)
                rig_off(rig, node);
        }
        rig_run(rig, 2000);
        for (uint32_t node = 0; node < 3; node++) {
            if (node == stays)
                continue;
            rig_move(rig, node);
            rig_restart(rig, node);
        }
        rig_settle(rig);
        play_fini(&play);
    }
}

static void move_others(uint32_t away, uint32_t moved)
{
    for (uint32_t node = 0; node < 3; node++) {
        if (node == away || (moved >> node & 1) == 0)
            continue;
        rig_move(rig, node);
        rig_restart(rig, node);
        rig_settle(rig);
        rig_run(rig, 1000);
    }
}

/* Its addresses of the moved nodes are stale, and their messages are addressed to its previous
 * boot. */
TEST(one_that_was_away_while_others_moved_is_found)
{
    for (uint32_t away = 0; away < 3; away++) {
        for (uint32_t moved = 1; moved < 8; moved++) {
            begin(3, 3);
            rig_join(rig, 1, 0);
            rig_join(rig, 2, 0);
            run_until(three_voters, "three voters everywhere");
            rig_off(rig, away);
            move_others(away, moved);
            rig_restart(rig, away);
            rig_settle(rig);
            play_fini(&play);
        }
    }
}

static bool second_knows_all(void)
{
    return members_of(1) == 5;
}

static bool newcomer_leads_system(void)
{
    const uint32_t leader = rig_leader(rig, GROUP_SYSTEM);
    return leader != RIG_NO_NODE && leader > 1;
}

/* At this level a system replica does not fetch the state from a peer. */
TEST(at_level_1_a_node_reaches_a_leader_whose_join_it_missed)
{
    memset(&play, 0, sizeof play);
    rig_init_empty(rig, 5, RANGES, EPOCH_MS);
    rig->settings.founding_replicas = 3;
    for (uint32_t node = 0; node < 5; node++)
        rig->nodes[node].knows = 1;
    rig_found(rig, 1);
    rig_settle(rig);
    rig_join(rig, 1, 0);
    rig_run(rig, 1000);
    assert_int_equal(2, members_of(1));

    rig->nodes[1].deaf = true;
    for (uint32_t node = 2; node < 5; node++)
        rig_join(rig, node, 0);
    rig_run(rig, GROWN_MS);
    rig_off(rig, 0);
    run_until(newcomer_leads_system, "a new node leads the system group");
    rig_restart(rig, 0);
    rig_run(rig, 1000);
    assert_true(newcomer_leads_system());
    assert_int_equal(2, members_of(1));

    rig->nodes[1].deaf = false;
    run_until(second_knows_all, "the second node catches up");
    assert_int_equal(1, cluster_level(core(1)));
    play_fini(&play);
}
