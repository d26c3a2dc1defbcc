/* tests/sim/cluster/step/requests/test_forward.c -- Forwarding of claims: any node accepts a claim,
 * forwards it to its range's leader and returns the result, despite leader changes and lost
 * messages. */
#include "cluster/step/requests/leaders.h"
#include "cluster/step/state.h"
#include "tests/lib/engine_checks.h"
#include "tests/lib/test.h"
#include "tests/sim/lib/roster.h"
#include "tests/sim/lib/scenario.h"

#define NODES    3
#define RANGES   4
#define EPOCH_MS 10000
#define SUPPLY   3

#define SOON_MS 50   /* a round trip and two disk writes */
#define HELD_MS 3000 /* how long a claim waits for a leader */

/* A node that does not lead the range. */
static uint32_t another(uint32_t range)
{
    return (sim_leader(sim, range) + 1) % NODES;
}

static struct play_sent *send_to(uint32_t node, struct play_sent *sent)
{
    sent->request_id = ++play.request_id;
    sim_send(sim, node, sent->request_id, &sent->action, 1);
    return sent;
}

static struct play_sent *claim_at(uint32_t node, uint32_t range, uint32_t number, uint16_t treasure)
{
    return send_to(node, play_next_claim(&play, range, number, treasure));
}

static const struct result *answer(const struct play_sent *sent)
{
    return sim_result(sim, sent->request_id, 0);
}

/* Runs until the result arrives, and returns the time taken. */
static uint32_t run_until_answered(const struct play_sent *sent, uint32_t ms_max)
{
    for (uint32_t ms = 0; ms <= ms_max; ms++) {
        if (answer(sent) != NULL)
            return ms;
        sim_run(sim, 1);
    }
    fail_msg("no answer in %u ms", ms_max);
    return 0;
}

TEST(a_claim_at_any_node_is_judged_by_the_leader)
{
    play_init(&play, NODES, RANGES, EPOCH_MS, SUPPLY);
    for (uint32_t range = 0; range < RANGES; range++) {
        const struct play_sent *sent = claim_at(another(range), range, 0, PLAY_OWN);
        (void)run_until_answered(sent, SOON_MS);
        const struct result *result = answer(sent);
        assert_int_equal(OUTCOME_FOUND, result->outcome);
        assert_int_equal(range, result->range);
        assert_int_equal(PLAY_OWN_POINTS, result->score);
        /* The name comes from what this node knows of the hunt. */
        assert_non_null(result->treasure_id);
        assert_string_equal(
            engine_treasure_id(play_leading(&play, range), PLAY_HUNT, result->treasure),
            result->treasure_id);
        const struct result receipt = play_receipt(&play, sent);
        assert_int_equal(receipt.hlc, result->hlc);
        assert_int_equal(receipt.log_index, result->log_index);
    }
    for (uint32_t node = 0; node < NODES; node++)
        assert_false(cluster_busy(core(node)));
    play_fini(&play);
}

TEST(a_request_over_all_ranges_is_answered_whole_and_once)
{
    play_init(&play, NODES, RANGES, EPOCH_MS, SUPPLY);
    struct action actions[RANGES * 8];
    uint32_t count = 0;
    for (uint32_t number = 0; number < 8; number++) {
        for (uint32_t range = 0; range < RANGES; range++)
            actions[count++] = play_next_claim(&play, range, number, PLAY_OWN)->action;
    }
    const uint32_t before = sim->reply_count;
    const uint64_t request_id = ++play.request_id;
    sim_send(sim, 1, request_id, actions, count);
    sim_run(sim, SOON_MS);
    assert_int_equal(count, sim->reply_count - before);
    for (uint32_t index = 0; index < count; index++) {
        const struct result *result = sim_result(sim, request_id, index);
        assert_non_null(result);
        assert_int_equal(OUTCOME_FOUND, result->outcome);
        assert_true(player_id_equal(&actions[index].player, &result->player));
    }
    play_fini(&play);
}

TEST(the_actions_of_a_player_are_judged_in_their_order)
{
    play_init(&play, NODES, RANGES, EPOCH_MS, SUPPLY);
    struct action actions[10];
    for (uint32_t i = 0; i < 10; i++)
        actions[i] = play_next_claim(&play, 2, 0, (uint16_t)(PLAY_OWN + i))->action;
    const uint64_t request_id = ++play.request_id;
    sim_send(sim, another(2), request_id, actions, 10);
    sim_run(sim, SOON_MS);
    for (uint32_t i = 0; i < 10; i++)
        assert_int_equal((i + 1) * PLAY_OWN_POINTS, sim_result(sim, request_id, i)->score);
    play_fini(&play);
}

/* Its disk has a stalled write. */
static void stick(uint32_t node)
{
    sim->nodes[node].stuck = true;
    while (disk_next_us(&sim->nodes[node].disk) == UINT64_MAX) {
        (void)claim_at(node, 0, 0, PLAY_OWN);
        sim_run(sim, 1);
    }
}

TEST(forwarding_does_not_wait_for_the_local_disk)
{
    play_init(&play, NODES, RANGES, EPOCH_MS, SUPPLY);
    const uint32_t node = another(1);
    stick(node);
    const struct play_sent *sent = claim_at(node, 1, 0, PLAY_OWN);
    assert_false(cluster_must_forward(core(node))); /* it was forwarded */
    (void)run_until_answered(sent, SOON_MS);
    assert_int_equal(OUTCOME_FOUND, answer(sent)->outcome);
    play_fini(&play);
}

/* Two of three disks are enough, and the leader's need not be one of them. */
TEST(claims_are_proposed_while_the_local_disk_is_busy)
{
    play_init(&play, NODES, RANGES, EPOCH_MS, SUPPLY);
    const uint32_t leader = sim_leader(sim, 1);
    stick(leader);
    for (uint32_t i = 0; i < 5; i++) {
        const struct play_sent *sent = claim_at(leader, 1, i, PLAY_OWN);
        sim_event(sim, leader, &(struct cluster_event){.kind = EVENT_FLUSH});
        assert_int_equal(1, cluster_in_flight(core(leader)));
        (void)run_until_answered(sent, SOON_MS);
        assert_int_equal(OUTCOME_FOUND, answer(sent)->outcome);
        assert_int_equal(0, cluster_in_flight(core(leader)));
    }
    play_fini(&play);
}

TEST(claims_of_a_dead_leader_wait_for_the_next_one)
{
    play_init(&play, NODES, RANGES, EPOCH_MS, SUPPLY);
    const uint32_t dead = sim_leader(sim, 1);
    sim_off(sim, dead);
    const struct play_sent *sent = claim_at((dead + 1) % NODES, 1, 0, PLAY_OWN);
    const uint32_t ms = run_until_answered(sent, HELD_MS);
    assert_int_equal(OUTCOME_FOUND, answer(sent)->outcome);
    assert_true(ms > 0);
    play_fini(&play);
}

/* The leader logs the claim and dies before replying. The claim is resent to the next leader, and
 * counts once whether or not the entry was committed. */
TEST(a_claim_whose_answer_was_lost_with_the_leader_counts_once)
{
    for (uint32_t after_ms = 0; after_ms < 8; after_ms++) {
        play_init(&play, NODES, RANGES, EPOCH_MS, SUPPLY);
        const uint32_t dead = sim_leader(sim, 1);
        const struct play_sent *sent = claim_at((dead + 1) % NODES, 1, 0, PLAY_OWN);
        sim_run(sim, after_ms);
        sim_off(sim, dead);
        (void)run_until_answered(sent, HELD_MS);
        assert_int_equal(OUTCOME_FOUND, answer(sent)->outcome);
        assert_int_equal(PLAY_OWN_POINTS, answer(sent)->score);
        play_fini(&play);
    }
}

TEST(a_message_that_is_lost_is_sent_again)
{
    play_init(&play, NODES, RANGES, EPOCH_MS, SUPPLY);
    const uint32_t node = another(1);
    sim->nodes[node].drops_outgoing = true;
    const struct play_sent *sent = claim_at(node, 1, 0, PLAY_OWN);
    sim_run(sim, 10);
    sim->nodes[node].drops_outgoing = false;
    (void)run_until_answered(sent, HELD_MS);
    assert_int_equal(OUTCOME_FOUND, answer(sent)->outcome);
    play_fini(&play);
}

TEST(without_any_leader_a_claim_is_unavailable_after_a_while)
{
    play_init(&play, NODES, RANGES, EPOCH_MS, SUPPLY);
    sim->silent_group = 1;
    sim_run(sim, 2000); /* a leader without a quorum has stepped down */
    const struct play_sent *sent = claim_at(0, 1, 0, PLAY_OWN);
    const uint32_t ms = run_until_answered(sent, 2 * HELD_MS);
    assert_int_equal(OUTCOME_UNAVAILABLE, answer(sent)->outcome);
    assert_true(ms >= HELD_MS);
    assert_false(cluster_busy(core(0)));

    sim->silent_group = SIM_NO_GROUP;
    sim_settle(sim);
    const struct play_sent *again = send_to(0, play_next_claim(&play, 1, 0, PLAY_OWN));
    (void)run_until_answered(again, HELD_MS);
    assert_int_equal(OUTCOME_FOUND, answer(again)->outcome);
    play_fini(&play);
}

TEST(other_ranges_do_not_notice_a_range_without_a_leader)
{
    play_init(&play, NODES, RANGES, EPOCH_MS, SUPPLY);
    sim->silent_group = 1;
    sim_run(sim, 2000);
    const struct play_sent *stuck = claim_at(0, 1, 0, PLAY_OWN);
    for (uint32_t range = 0; range < RANGES; range++) {
        if (range == 1)
            continue;
        const struct play_sent *sent = claim_at(another(range), range, 0, PLAY_OWN);
        (void)run_until_answered(sent, SOON_MS);
        assert_int_equal(OUTCOME_FOUND, answer(sent)->outcome);
    }
    assert_null(answer(stuck));
    play_fini(&play);
}

/* Some are in flight when the leader steps down, and some arrive while it cannot propose. */
TEST(claims_that_meet_a_leadership_transfer_are_judged_once)
{
    play_init(&play, NODES, RANGES, EPOCH_MS, SUPPLY);
    const uint32_t leader = sim_leader(sim, 1), first = play.sent_count;
    assert_int_equal(STATUS_OK, roster_order(&play, leader, MEMBER_STATE_DRAINING, true));
    while (sim_leader(sim, 1) == leader || sim_leader(sim, 1) == SIM_NO_NODE) {
        for (uint32_t node = 0; node < NODES; node++)
            (void)claim_at(node, 1, node, PLAY_OWN);
        sim_run(sim, 1);
    }
    sim_run(sim, 500);
    assert_true(play.sent_count > first + NODES);
    for (uint32_t i = first; i < play.sent_count; i++) {
        assert_non_null(answer(&play.sent[i]));
        assert_int_equal(i < first + NODES ? OUTCOME_FOUND : OUTCOME_ALREADY,
                         answer(&play.sent[i])->outcome);
    }
    play_fini(&play);
}

TEST(a_node_that_stops_answers_what_it_forwarded)
{
    play_init(&play, NODES, RANGES, EPOCH_MS, SUPPLY);
    const uint32_t node = another(1);
    const struct play_sent *before = claim_at(node, 1, 0, PLAY_OWN);
    const struct cluster_event stop = {.kind = EVENT_STOP};
    sim_event(sim, node, &stop);
    assert_true(cluster_busy(core(node)));
    const struct play_sent *after = claim_at(node, 1, 1, PLAY_OWN);
    assert_int_equal(OUTCOME_UNAVAILABLE, answer(after)->outcome);
    (void)run_until_answered(before, SOON_MS);
    assert_int_equal(OUTCOME_FOUND, answer(before)->outcome);
    sim_run(sim, 500); /* its leaderships are transferred */
    assert_false(cluster_busy(core(node)));
    play_fini(&play);
}

/* The client may use any node, whether or not it leads the range. */
static uint32_t entry_node(uint32_t turn)
{
    return turn == 0 ? sim_leader(sim, 1) : another(1);
}

static struct result claim_result(uint32_t node, uint32_t number, uint32_t seq, uint16_t treasure)
{
    struct play_sent *sent = play_next_claim(&play, 1, number, treasure);
    sent->action.seq = seq;
    (void)run_until_answered(send_to(node, sent), SOON_MS);
    return *answer(sent);
}

static void assert_stale(const struct result *result, uint32_t last_seq)
{
    assert_int_equal(OUTCOME_STALE, result->outcome);
    assert_true(result->remark.known);
    assert_int_equal(last_seq, result->remark.last_seq);
}

TEST(no_seq_from_a_client_locks_its_player_out)
{
    for (uint32_t turn = 0; turn < 2; turn++) {
        play_init(&play, NODES, RANGES, EPOCH_MS, SUPPLY);
        for (uint32_t seq = SEQ_MAX - 15; seq != 0; seq++) {
            const struct result result = claim_result(entry_node(turn), 0, seq, PLAY_OWN);
            assert_stale(&result, 0);
        }
        assert_int_equal(OUTCOME_FOUND, claim_result(entry_node(turn), 0, 1, PLAY_OWN).outcome);

        /* The highest seq that can be reached in one step. A million remain. */
        const uint32_t high = SEQ_MAX - SEQS_GUARDED;
        const struct result refused = claim_result(entry_node(turn), 0, high + 1, PLAY_OWN + 1);
        assert_stale(&refused, 1);
        assert_int_equal(PLAY_OWN_POINTS, refused.score);
        assert_int_equal(OUTCOME_FOUND,
                         claim_result(entry_node(turn), 0, high, PLAY_OWN + 1).outcome);
        assert_int_equal(OUTCOME_FOUND,
                         claim_result(entry_node(turn), 0, high + 1, PLAY_OWN + 2).outcome);
        const struct result far = claim_result(entry_node(turn), 0, SEQ_MAX, PLAY_OWN + 3);
        assert_stale(&far, high + 1);
        play_fini(&play);
    }
}

TEST(a_conflict_returns_the_first_result_at_every_node)
{
    play_init(&play, NODES, RANGES, EPOCH_MS, SUPPLY);
    assert_int_equal(OUTCOME_FOUND, claim_result(entry_node(0), 0, 1, PLAY_OWN).outcome);
    for (uint32_t turn = 0; turn < 2; turn++) {
        const struct result result = claim_result(entry_node(turn), 0, 1, PLAY_OWN + 1);
        assert_int_equal(OUTCOME_CONFLICT, result.outcome);
        assert_int_equal(TREASURE_NONE, result.treasure);
        assert_int_equal(1, result.remark.last_seq);
        assert_int_equal(OUTCOME_FOUND, result.remark.first.outcome);
        assert_int_equal(PLAY_OWN, result.remark.first.treasure);
        assert_int_equal(PLAY_OWN_POINTS, result.remark.first.points);
        assert_true(result.remark.first.final);
        assert_string_equal(engine_treasure_id(play_leading(&play, 1), PLAY_HUNT, PLAY_OWN),
                            result.treasure_id);
    }
    play_fini(&play);
}

static struct result reaction(uint32_t node, uint32_t seq, const struct emoji *emoji)
{
    struct play_sent *sent = play_next(&play, 1, 0);
    sent->action.kind = ACTION_REACTION;
    sent->action.seq = seq;
    sent->action.to = play.players[0][0];
    sent->action.emoji = *emoji;
    (void)run_until_answered(send_to(node, sent), SOON_MS);
    return *answer(sent);
}

/* An anchor and a red heart. The hunt has one in its usual spelling, and the other as phones send
 * it. */
TEST(an_emoji_is_accepted_with_and_without_its_variation_selector)
{
    static const struct emoji bare[] = {{3, "\xe2\x9a\x93"}, {3, "\xe2\x9d\xa4"}};
    static const struct emoji sent[] = {{6, "\xe2\x9a\x93\xef\xb8\x8f"},
                                        {6, "\xe2\x9d\xa4\xef\xb8\x8f"}};
    struct definition *hunt = play_hunt(SUPPLY);
    hunt->emoji[0] = bare[0];
    hunt->emoji[1] = sent[1];
    play_init_with(&play, NODES, RANGES, EPOCH_MS, hunt);
    for (uint32_t turn = 0; turn < 2; turn++) {
        for (uint32_t i = 0; i < 2; i++) {
            const uint32_t seq = 2 * turn + i + 1;
            const struct result first = reaction(entry_node(turn), seq, &bare[i]);
            assert_int_equal(OUTCOME_REACTED, first.outcome);
            /* It is the same action, however the client writes it. */
            const struct result again = reaction(entry_node(turn), seq, &sent[i]);
            assert_int_equal(OUTCOME_REACTED, again.outcome);
            assert_true(again.replayed);
        }
    }
    assert_int_equal(OUTCOME_INVALID, reaction(entry_node(0), 5, &PLAY_FIRE).outcome);
    play_fini(&play);
}

/* Unsolicited results, and results for a different action, are ignored. */
TEST(an_unsolicited_result_is_dropped)
{
    play_init(&play, NODES, RANGES, EPOCH_MS, SUPPLY);
    const uint32_t leader = sim_leader(sim, 1);
    const uint32_t node = another(1);
    sim->nodes[leader].drops_outgoing = true; /* suppress the real result */
    const struct play_sent *sent = claim_at(node, 1, 0, PLAY_OWN);
    sim_run(sim, 2);
    struct forwarded_result forged[3] = {
        {.number = UINT64_C(1) << 40 | 1 << 16, .judged = true},   /* names another action */
        {.number = 12345, .judged = true},                         /* no such slot */
        {.number = UINT64_C(1) << 40 | 77 << 16, .judged = false}, /* of another generation */
    };
    const struct message message = {.kind = MESSAGE_RESULTS,
                                    .results = {.list = forged, .count = 3}};
    const struct cluster_event event = {
        .kind = EVENT_MESSAGE,
        .received = {.node = sim->members[leader].id,
                     .boot = sim->nodes[leader].boot,
                     .stamp = hlc_from_us(SIM_START_US + sim->now_us),
                     .message = &message},
    };
    const uint32_t before = sim->reply_count;
    sim_event(sim, node, &event);
    assert_int_equal(before, sim->reply_count);
    sim->nodes[leader].drops_outgoing = false;
    (void)run_until_answered(sent, HELD_MS);
    assert_int_equal(OUTCOME_FOUND, answer(sent)->outcome);
    play_fini(&play);
}

/* Bounded both by the message size and by the cap on actions in flight. */
TEST(forwards_in_flight_are_bounded)
{
    enum { CAPACITY = 65536, REQUEST = ACTIONS_PER_REQUEST_MAX };
    play_init(&play, NODES, RANGES, EPOCH_MS, SUPPLY);
    const uint32_t node = another(1);
    sim->nodes[node].drops_outgoing = true; /* drop everything it sends */
    sim->nodes[node].drops_incoming = true;
    static struct action actions[REQUEST];
    for (uint32_t i = 0; i < REQUEST; i++) {
        actions[i] = play_next_claim(&play, 1, 0, PLAY_OWN)->action;
        play.sent_count = 0;
    }
    uint32_t sent = 0;
    while (sent + REQUEST <= CAPACITY) {
        sim_send(sim, node, ++play.request_id, actions, REQUEST);
        sent += REQUEST;
    }
    assert_int_equal(0, sim->reply_count);
    sim_send(sim, node, ++play.request_id, actions, REQUEST);
    assert_int_equal(sent + REQUEST - CAPACITY, sim->reply_count);
    for (uint32_t i = 0; i < sim->reply_count; i++)
        assert_int_equal(OUTCOME_UNAVAILABLE, sim->replies[i].result.outcome);
    play_fini(&play);
}

#define OUTSIDER 3

/* One range, and a fourth node that holds no replica of it and knows its leader. */
static void begin_with_outsider(void)
{
    memset(&play, 0, sizeof play);
    sim_init_empty(sim, 4, 1, EPOCH_MS);
    sim->settings.founding_replicas = 3;
    sim_found(sim, 3);
    roster_add(&play, OUTSIDER, 0);
    play_begin(&play, play_hunt(SUPPLY));
    assert_false(roster_holds(&play, OUTSIDER, 0));
    for (uint32_t i = 0; cluster_range_leader(core(OUTSIDER), 0) == 0; i++) {
        assert_true(i < PLAY_EACH);
        (void)run_until_answered(claim_at(OUTSIDER, 0, i, PLAY_OWN + 1), SOON_MS);
        sim_run(sim, LEADERS_TURN_MS);
    }
}

static uint32_t forwarded;
static uint64_t forwarded_number;

static enum sim_fate count_forwarded(const struct message *message)
{
    if (message->kind == MESSAGE_FORWARD) {
        forwarded += message->forward.count;
        forwarded_number = message->forward.list[0].number;
    }
    return SIM_ARRIVES;
}

/* The holders of the range still name the dead leader, and a node without a replica believes them.
 */
TEST(a_claim_is_not_resent_in_every_turn_while_its_leader_is_dead)
{
    enum { CLAIMS = 50, WAIT_MS = 200 };
    begin_with_outsider();
    const uint32_t leader = sim_leader(sim, 0);
    sim->silent_group = 0;
    sim_off(sim, leader);
    sim_run(sim, 300);
    forwarded = 0;
    sim->fate = count_forwarded;
    for (uint32_t i = 0; i < CLAIMS; i++)
        (void)claim_at(OUTSIDER, 0, i, PLAY_OWN);
    sim_run(sim, WAIT_MS);
    assert_in_range(forwarded, CLAIMS, 2 * CLAIMS * (WAIT_MS / LEADERS_TURN_MS + 1));
    play_fini(&play);
}

TEST(a_repeatedly_redirected_claim_backs_off)
{
    begin_with_outsider();
    uint32_t target = sim_leader(sim, 0);
    forwarded = 0;
    sim->fate = count_forwarded;
    const struct play_sent *sent = claim_at(OUTSIDER, 0, 0, PLAY_OWN);
    for (uint64_t term = 100; term < 200; term++) {
        const uint32_t named = (target + 1) % NODES;
        const struct forwarded_result redirect = {
            .number = forwarded_number, .leader = {.node = sim->members[named].id, .term = term}};
        const struct message message = {.kind = MESSAGE_RESULTS,
                                        .results = {.list = &redirect, .count = 1}};
        const struct cluster_event event = {.kind = EVENT_MESSAGE,
                                            .received = {.node = sim->members[target].id,
                                                         .boot = sim->nodes[target].boot,
                                                         .message = &message}};
        sim_event(sim, OUTSIDER, &event);
        target = named;
    }
    assert_int_equal(3, forwarded);
    (void)run_until_answered(sent, HELD_MS);
    assert_int_equal(OUTCOME_FOUND, answer(sent)->outcome);
    play_fini(&play);
}

/* A receiver would keep an old leader with the new term, and ignore that term's real leader. */
TEST(a_leader_hint_never_pairs_the_old_leader_with_the_new_term)
{
    play_init(&play, NODES, RANGES, EPOCH_MS, SUPPLY);
    const uint32_t dead = sim_leader(sim, 1);
    const uint64_t dead_id = sim->members[dead].id;
    struct cluster *core = sim->nodes[another(1)].core;
    const uint64_t term = cluster_range_term(core, 1);
    router_learn(&core->router, 1, dead_id, term);
    sim_off(sim, dead);
    struct forwarded_result hint = {.leader.node = dead_id};
    for (uint32_t ms = 0; hint.leader.node == dead_id; ms++) {
        assert_true(ms < HELD_MS);
        sim_run(sim, 1);
        leaders_fill_hint(core, 1, &hint);
        assert_int_equal(hint.leader.node == dead_id, hint.leader.term == term);
    }
    play_fini(&play);
}
