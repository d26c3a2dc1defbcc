/* tests/sim/cluster/step/nodes/test_membership.c -- Membership in the core: dead nodes are detected
 * quickly and get no requests, returning nodes are found, and a node with a bad clock does not
 * lead. */
#include "cluster/raft/group.h"
#include "tests/lib/test.h"
#include "tests/sim/lib/scenario.h"

#define NODES    3
#define RANGES   6
#define EPOCH_MS 10000

#define KNOWN_MS   1000  /* from founding until nodes know each other */
#define KILLED_MS  500   /* until all detect a kill -9 */
#define SILENT_MS  8000  /* ... silence, with an unconfirmed suspicion */
#define MISSING_MS 12000 /* ... a node that died before they started */
#define SKEWED_MS  2000  /* until a node knows that its clock is off */

static struct cluster_member member_of(uint32_t at, uint32_t whom)
{
    struct cluster_member list[NODES_MAX];
    const uint32_t count = cluster_members(core(at), list);
    for (uint32_t i = 0; i < count; i++) {
        if (list[i].id == sim->members[whom].id)
            return list[i];
    }
    fail_msg("node %u does not list node %u", at, whom);
    return list[0];
}

/* Checks that all other running nodes report this state for the node. */
static bool all_say(uint32_t whom, enum liveness liveness)
{
    for (uint32_t at = 0; at < sim->count; at++) {
        if (at != whom && !sim->nodes[at].off && member_of(at, whom).liveness != liveness)
            return false;
    }
    return true;
}

/* Returns the time until they do. */
static uint32_t run_until_all_say(uint32_t whom, enum liveness liveness, uint32_t ms_max)
{
    uint32_t ms = 0;
    for (; !all_say(whom, liveness); ms++) {
        if (ms == ms_max)
            fail_msg("node %u is not %s to all in %u ms", whom, liveness_name(liveness), ms_max);
        sim_run(sim, 1);
    }
    return ms;
}

static void begin(uint32_t nodes)
{
    play_init(&play, nodes, RANGES, EPOCH_MS, 3);
    for (uint32_t node = 0; node < nodes; node++)
        (void)run_until_all_say(node, LIVENESS_ALIVE, KNOWN_MS);
}

static enum skew_verdict verdict_of(uint32_t node)
{
    struct cluster_membership membership;
    cluster_membership(core(node), &membership);
    return membership.skew;
}

static uint32_t led_by(uint32_t node)
{
    uint32_t led = 0;
    uint64_t term;
    for (uint32_t range = 0; range < RANGES; range++)
        led += cluster_leads(core(node), range, &term);
    return led + cluster_leads(core(node), GROUP_SYSTEM, &term);
}

TEST(members_are_reported_with_their_announced_details)
{
    begin(NODES);
    sim_run(sim, 3000);
    uint32_t leads = 0;
    for (uint32_t whom = 0; whom < NODES; whom++) {
        const struct cluster_member member = member_of(0, whom);
        assert_string_equal(sim->members[whom].name.text, member.name);
        assert_string_equal(sim->members[whom].peer, member.peer);
        assert_int_equal(1, member.boot);
        assert_int_equal(led_by(whom) - (whom == sim_leader(sim, GROUP_SYSTEM)), member.leads);
        assert_true(member.measured);
        assert_in_range(member.clock_offset_us + 2000, 0, 4000);
        leads += member.leads;
    }
    assert_int_equal(RANGES, leads);
    play_fini(&play);
}

TEST(all_nodes_detect_a_killed_node_within_half_a_second)
{
    for (uint32_t killed = 0; killed < NODES; killed++) {
        begin(NODES);
        sim_off(sim, killed);
        assert_in_range(run_until_all_say(killed, LIVENESS_FAILED, KILLED_MS), 1, KILLED_MS);
        play_fini(&play);
    }
}

TEST(silence_is_detected_in_bounded_time_and_can_be_refuted)
{
    begin(NODES);
    sim->nodes[1].drops_incoming = sim->nodes[1].drops_outgoing = true;
    (void)run_until_all_say(1, LIVENESS_FAILED, SILENT_MS);
    sim->nodes[1].drops_incoming = sim->nodes[1].drops_outgoing = false;
    (void)run_until_all_say(1, LIVENESS_ALIVE, KNOWN_MS);
    assert_int_equal(1, member_of(0, 1).boot);
    play_fini(&play);
}

/* No running node saw it die, and none will hear from it. */
TEST(a_node_that_died_before_the_others_started_is_detected)
{
    begin(NODES);
    sim_off(sim, 2);
    (void)run_until_all_say(2, LIVENESS_FAILED, KILLED_MS);
    sim_off(sim, 0);
    sim_off(sim, 1);
    sim_restart(sim, 0);
    sim_restart(sim, 1);
    sim_run(sim, KNOWN_MS); /* until they know the list again */
    (void)run_until_all_say(2, LIVENESS_FAILED, MISSING_MS);
    sim_restart(sim, 2);
    (void)run_until_all_say(2, LIVENESS_ALIVE, KNOWN_MS);
    struct cluster_membership membership;
    cluster_membership(core(0), &membership);
    assert_int_equal(0, membership.gone);
    play_fini(&play);
}

TEST(a_node_that_starts_again_is_known_at_its_new_address)
{
    begin(NODES);
    sim_off(sim, 2);
    (void)run_until_all_say(2, LIVENESS_FAILED, KILLED_MS);
    (void)snprintf(sim->members[2].peer, sizeof sim->members[2].peer, "tcp://n3:2");
    sim_restart(sim, 2);
    (void)run_until_all_say(2, LIVENESS_ALIVE, KNOWN_MS);
    sim_run(sim, 50);
    for (uint32_t at = 0; at < 2; at++) {
        assert_int_equal(2, member_of(at, 2).boot);
        assert_string_equal("tcp://n3:2", member_of(at, 2).peer);
        assert_string_equal("tcp://n3:2", sim->nodes[at].dialled[2]);
    }
    play_fini(&play);
}

/* Another member relayed the message, and it was delayed. */
TEST(an_announcement_from_before_a_move_is_ignored)
{
    begin(NODES);
    const struct member old = sim->members[2];
    sim_move(sim, 2);
    sim_restart(sim, 2);
    sim_settle(sim);
    sim_run(sim, 1000);
    uint8_t body[MEMBER_BYTES_MAX];
    struct writer writer;
    writer_init(&writer, body, sizeof body);
    member_encode(&old, &writer);
    const struct message message = {
        .kind = MESSAGE_JOIN,
        .join = {.member = body, .bytes = (uint32_t)writer.used},
    };
    for (uint32_t at = 0; at < 2; at++) {
        const uint32_t other = 1 - at;
        const struct cluster_event event = {
            .kind = EVENT_MESSAGE,
            .received = {.node = sim->members[other].id,
                         .boot = sim->nodes[other].boot,
                         .stamp = hlc_from_us(SIM_START_US + sim->now_us),
                         .message = &message},
        };
        sim_event(sim, at, &event);
        assert_string_equal(sim->members[2].peer, sim->nodes[at].dialled[2]);
        sim_run(sim, 100);
        const struct member *listed = system_state_find_member(cluster_system(core(at)), old.id);
        assert_int_equal(2, listed->boot);
        assert_string_equal(sim->members[2].peer, listed->peer);
    }
    play_fini(&play);
}

TEST(claims_for_a_killed_leader_go_to_the_next_one_without_waiting_for_an_answer)
{
    begin(NODES);
    const uint32_t leader = sim_leader(sim, 0);
    const uint32_t other = (leader + 1) % NODES;
    /* It goes to the leader, whose answer never comes. */
    sim->nodes[leader].drops_outgoing = true;
    struct play_sent *sent = play_next_claim(&play, 0, 1, PLAY_OWN);
    sent->request_id = ++play.request_id;
    sim_send(sim, other, sent->request_id, &sent->action, 1);
    sim_run(sim, 2);
    sim->nodes[leader].drops_outgoing = false;
    sim_off(sim, leader);
    uint32_t ms = 0;
    for (; sim_result(sim, sent->request_id, 0) == NULL; ms++) {
        assert_true(ms < 2000);
        sim_run(sim, 1);
    }
    assert_int_equal(OUTCOME_FOUND, sim_result(sim, sent->request_id, 0)->outcome);
    play_fini(&play);
}

TEST(a_node_that_stops_gracefully_is_not_declared_failed)
{
    begin(NODES);
    const struct cluster_event stop = {.kind = EVENT_STOP};
    sim_event(sim, 1, &stop);
    uint32_t ms = 0;
    for (; cluster_busy(core(1)); ms++) {
        assert_true(ms < 1000);
        sim_run(sim, 1);
    }
    sim_off(sim, 1);
    assert_true(all_say(1, LIVENESS_LEFT));
    sim_run(sim, 3000);
    assert_true(all_say(1, LIVENESS_LEFT));
    sim_restart(sim, 1);
    (void)run_until_all_say(1, LIVENESS_ALIVE, KNOWN_MS);
    play_fini(&play);
}

/* Skews one node's clock. The others lead and accept claims, and the node leads again once its
 * clock is correct. */
static void stand_aside(int64_t offset_us, enum skew_verdict verdict)
{
    begin(NODES);
    const uint32_t bad = sim_leader(sim, 0);
    sim->nodes[bad].offset_us = offset_us;
    uint32_t ms = 0;
    for (; verdict_of(bad) == SKEW_NONE || led_by(bad) > 0; ms++) {
        assert_true(ms < SKEWED_MS);
        sim_run(sim, 1);
    }
    assert_int_equal(verdict, verdict_of(bad));
    const char *reason = "";
    assert_false(cluster_ready(core(bad), &reason));
    assert_non_null(strstr(reason, "clock is off by"));
    for (uint32_t s = 0; s < 20; s++) {
        sim_run(sim, 1000);
        assert_int_equal(0, led_by(bad));
        assert_int_equal(verdict, verdict_of(bad));
        for (uint32_t node = 0; node < NODES; node++) {
            if (node != bad)
                assert_int_equal(SKEW_NONE, verdict_of(node));
        }
        assert_true(member_of((bad + 1) % NODES, bad).skewed);
        assert_int_equal(LIVENESS_ALIVE, member_of((bad + 1) % NODES, bad).liveness);
    }
    play_claim_everywhere(&play, 30, 1, PLAY_OWN);
    sim_run(sim, 100);
    for (uint32_t i = play.sent_count - RANGES; i < play.sent_count; i++) {
        assert_int_equal(OUTCOME_FOUND, play_answer(&play, &play.sent[i])->outcome);
        /* No other node has adopted its time. */
        const uint64_t now_us = SIM_START_US + sim->now_us;
        assert_in_range(play_answer(&play, &play.sent[i])->hlc >> 12, now_us - 200000, now_us + 1);
    }
    sim->nodes[bad].offset_us = 0;
    sim_run(sim, 9000);
    assert_int_equal(verdict, verdict_of(bad));
    sim_run(sim, 3000);
    assert_int_equal(SKEW_NONE, verdict_of(bad));
    sim_settle(sim); /* it is ready, too */
    play_fini(&play);
}

TEST(a_node_with_a_fast_clock_steps_down)
{
    stand_aside(2000000, SKEW_AHEAD);
}

TEST(a_node_with_a_slow_clock_steps_down)
{
    stand_aside(-2000000, SKEW_BEHIND);
}

TEST(skew_within_the_bound_is_tolerated)
{
    begin(NODES);
    const uint32_t node = sim_leader(sim, 0);
    sim->nodes[node].offset_us = 245000;
    sim_run(sim, 5000);
    assert_int_equal(SKEW_NONE, verdict_of(node));
    assert_int_equal(node, sim_leader(sim, 0));
    play_fini(&play);
}

/* Until its clock has been correct for long enough, it does not campaign although it could win. */
TEST(a_node_with_a_bad_clock_starts_no_elections)
{
    begin(NODES);
    const uint32_t leader = sim_leader(sim, 0);
    const uint32_t bad = (leader + 1) % NODES, third = (leader + 2) % NODES;
    sim->nodes[bad].offset_us = -1000000;
    sim_run(sim, SKEWED_MS);
    assert_int_equal(SKEW_BEHIND, verdict_of(bad));
    sim->nodes[bad].offset_us = 0;
    sim_run(sim, SKEWED_MS);
    sim_off(sim, leader);
    sim_run(sim, 3000);
    assert_int_equal(SKEW_BEHIND, verdict_of(bad));
    assert_int_equal(0, led_by(bad));
    assert_int_equal(RANGES + 1, led_by(third));
    /* Afterwards it campaigns when necessary. */
    sim_run(sim, 10000);
    assert_int_equal(SKEW_NONE, verdict_of(bad));
    sim_restart(sim, leader);
    sim_settle(sim);
    sim_off(sim, third);
    sim_off(sim, leader);
    sim_restart(sim, leader);
    sim_settle(sim);
    assert_true(led_by(bad) > 0);
    play_fini(&play);
}

TEST(both_nodes_of_a_pair_warn_when_their_clocks_differ)
{
    memset(&play, 0, sizeof play);
    sim_init_alone(sim, 2, 3, RANGES, EPOCH_MS);
    sim_settle(sim);
    sim_join(sim, 1, 0);
    sim_run(sim, 500);
    for (uint32_t node = 0; node < 2; node++)
        (void)run_until_all_say(node, LIVENESS_ALIVE, KNOWN_MS);
    sim->nodes[1].offset_us = 2000000;
    sim_run(sim, SKEWED_MS);
    for (uint32_t node = 0; node < 2; node++) {
        struct cluster_membership membership;
        cluster_membership(core(node), &membership);
        assert_int_equal(SKEW_NONE, membership.skew);
        assert_int_equal(1, membership.clocks_apart);
        assert_int_equal(1, sim->nodes[node].clock_notes);
    }
    assert_int_equal(RANGES + 1, led_by(0));
    play_fini(&play);
}

/* With two nodes left it is impossible to tell whose clock is wrong, so neither leads. */
TEST(a_stall_caused_by_skew_is_reported_at_both_nodes)
{
    memset(&play, 0, sizeof play);
    sim_init(sim, 3, RANGES, EPOCH_MS);
    sim_settle(sim);
    (void)run_until_all_say(1, LIVENESS_ALIVE, KNOWN_MS);
    sim_off(sim, 0);
    sim->nodes[2].offset_us = 5000000;
    sim_run(sim, 5000);
    for (uint32_t node = 1; node < 3; node++) {
        const char *reason = "";
        assert_int_equal(0, led_by(node));
        assert_false(cluster_ready(core(node), &reason));
        if (strstr(reason, node == 1 ? "the clock of node n3 is" : "the clock of node n2 is") ==
            NULL)
            fail_msg("node %u says: %s", (unsigned)node, reason);
        assert_true(sim->nodes[node].clock_notes >= 2);
    }
    sim->nodes[2].offset_us = 0;
    sim_run(sim, 5000); /* its stamps go on from where they were */
    sim_settle(sim);
    play_fini(&play);
}
