/* tests/sim/cluster/step/test_cluster.c -- Scenarios for one and three cores: when a claim is
 * acknowledged, what happens to it when leadership or power is lost, and how a hunt changes in all
 * ranges at once. */
#include <stdio.h>
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/base/hash.h"
#include "cluster/base/hlc.h"
#include "cluster/ranges/range_state.h"
#include "cluster/step/hunts/learning.h"
#include "tests/lib/sample_records.h"
#include "tests/lib/test.h"
#include "tests/sim/lib/sim.h"

#define HUNT      0 /* the first hunt that is defined */
#define TREASURES 40
#define SOON_MS   50 /* bound for an undelayed reply */

static struct sim sim;

/* Returns the n-th player whose id hashes to the range. */
static struct player_id player_in(uint32_t range, uint32_t number)
{
    struct player_id player = {{0xc1, 0x57}};
    uint32_t found = 0;
    for (uint32_t i = 0;; i++) {
        player.bytes[8] = (uint8_t)(i >> 16);
        player.bytes[9] = (uint8_t)(i >> 8);
        player.bytes[10] = (uint8_t)i;
        if (hash_range(hash_player(&player), sim.settings.ranges) == range && found++ == number)
            return player;
    }
}

/* A claim on an unlimited treasure. */
static struct action click(uint32_t range, uint32_t number, uint32_t seq, uint32_t treasure)
{
    return (struct action){
        .kind = ACTION_CLAIM,
        .hunt = HUNT,
        .seq = seq,
        .player = player_in(range, number),
        .time_ms = (int64_t)(SIM_START_US / 1000),
        .x = 100 * (int32_t)treasure,
    };
}

/* Frees the definition. */
static void put(uint64_t request_id, struct definition *definition)
{
    const uint32_t leader = sim_leader(&sim, GROUP_SYSTEM);
    assert_true(leader != SIM_NO_NODE);
    sim_define(&sim, leader, request_id, definition);
    definition_free(definition);
}

static void define(uint64_t request_id, uint32_t points)
{
    put(request_id, sample_hunt(TREASURES, points));
}

/* Starts a cluster with version 1 of the hunt active. */
static void play(uint32_t nodes, uint32_t ranges, uint32_t epoch_ms)
{
    sim_init(&sim, nodes, ranges, epoch_ms);
    sim_settle(&sim);
    define(1, 10);
    SIM_AWAIT(&sim, sim.defined_count != 0, 2000);
    assert_int_equal(sim.defined.status, STATUS_OK);
    while (sim_epoch(&sim) < sim.defined.active_from_epoch)
        sim_run(&sim, 10);
    sim_run(&sim, 20);
}

static void send_to_leader(uint64_t request_id, const struct action *action)
{
    const uint32_t range = hash_range(hash_player(&action->player), sim.settings.ranges);
    const uint32_t leader = sim_leader(&sim, range);
    assert_true(leader != SIM_NO_NODE);
    sim_send(&sim, leader, request_id, action, 1);
}

/* Sends one action to its leader and returns the result. */
static struct result answer_to(uint64_t request_id, const struct action *action)
{
    send_to_leader(request_id, action);
    sim_run(&sim, SOON_MS);
    const struct result *result = sim_result(&sim, request_id, 0);
    assert_non_null(result);
    return *result;
}

/* ---- Acknowledging. */

TEST(nothing_is_acknowledged_before_its_entry_is_on_disk)
{
    play(1, 4, 10000);
    const struct action action = click(2, 0, 1, 5);
    sim.nodes[0].stuck = true;
    sim_send(&sim, 0, 100, &action, 1);
    sim_run(&sim, 700);
    assert_null(sim_result(&sim, 100, 0));
    assert_true(cluster_busy(sim.nodes[0].core));

    sim.nodes[0].stuck = false;
    sim_run(&sim, 3);
    const struct result *result = sim_result(&sim, 100, 0);
    assert_non_null(result);
    assert_int_equal(result->outcome, OUTCOME_FOUND);
    assert_int_equal(result->range, 2);
    assert_true(disk_find(&sim.nodes[0].disk, 2)->count >= result->log_index);
    assert_false(cluster_busy(sim.nodes[0].core));
    sim_fini(&sim);
}

TEST(a_claim_is_acknowledged_once_it_is_on_two_of_three_disks)
{
    play(3, 4, 10000);
    const struct action action = click(1, 0, 1, 5);
    const uint32_t leader = sim_leader(&sim, 1);
    /* Both followers' disks are stalled, and the leader's alone is not a quorum. */
    sim.nodes[(leader + 1) % 3].stuck = true;
    sim.nodes[(leader + 2) % 3].stuck = true;
    send_to_leader(100, &action);
    sim_run(&sim, 100);
    assert_null(sim_result(&sim, 100, 0));
    sim.nodes[(leader + 1) % 3].stuck = false;
    sim_run(&sim, SOON_MS);
    assert_non_null(sim_result(&sim, 100, 0));
    assert_int_equal(sim_result(&sim, 100, 0)->outcome, OUTCOME_FOUND);
    sim_fini(&sim);
}

TEST(a_request_over_all_ranges_gets_every_answer_once)
{
    enum { RANGES = 16, EACH = 3 };
    play(1, RANGES, 10000);
    struct action actions[RANGES * EACH];
    for (uint32_t i = 0; i < RANGES * EACH; i++)
        actions[i] = click(i % RANGES, i / RANGES, 1, i % TREASURES);
    const uint32_t before = sim.reply_count;
    sim_send(&sim, 0, 100, actions, RANGES * EACH);
    sim_run(&sim, SOON_MS);
    assert_int_equal(sim.reply_count - before, RANGES * EACH);
    for (uint32_t i = 0; i < RANGES * EACH; i++) {
        const struct result *result = sim_result(&sim, 100, i);
        assert_non_null(result);
        assert_int_equal(result->outcome, OUTCOME_FOUND);
        assert_int_equal(result->range, i % RANGES);
        assert_int_equal(result->treasure, i % TREASURES);
        assert_true(player_id_equal(&result->player, &actions[i].player));
    }
    sim_fini(&sim);
}

TEST(a_ready_node_accepts_claims_and_changes)
{
    sim_init(&sim, 1, 4, 10000);
    const char *reason;
    SIM_AWAIT(&sim, cluster_ready(sim.nodes[0].core, &reason), 1000);
    const struct action action = click(3, 0, 1, 5);
    sim_send(&sim, 0, 100, &action, 1);
    define(1, 10);
    assert_int_equal(sim.reply_count, 0); /* not refused */
    assert_int_equal(sim.defined_count, 0);
    sim_run(&sim, SOON_MS);
    assert_int_equal(sim_result(&sim, 100, 0)->outcome, OUTCOME_NOT_OPEN);
    sim_fini(&sim);
}

/* ---- Loss of leadership or power. */

TEST(a_claim_that_was_never_replicated_is_unavailable_and_its_retry_is_judged_anew)
{
    play(3, 4, 10000);
    const struct action action = click(1, 0, 1, 5);
    const uint32_t old = sim_leader(&sim, 1);
    sim.nodes[old].drops_outgoing = true;
    sim.nodes[old].drops_incoming = true;
    sim_send(&sim, old, 100, &action, 1);
    sim_run(&sim, 100);
    assert_null(sim_result(&sim, 100, 0));
    sim_run(&sim, 3000);
    assert_non_null(sim_result(&sim, 100, 0));
    assert_int_equal(sim_result(&sim, 100, 0)->outcome, OUTCOME_UNAVAILABLE);
    assert_false(cluster_busy(sim.nodes[old].core));

    const uint32_t leader = sim_leader(&sim, 1);
    assert_true(leader != SIM_NO_NODE && leader != old);
    const struct result first = answer_to(101, &action);
    assert_int_equal(first.outcome, OUTCOME_FOUND);
    assert_false(first.replayed);

    /* The old leader comes back; its entry does not. */
    sim.nodes[old].drops_outgoing = false;
    sim.nodes[old].drops_incoming = false;
    sim_run(&sim, 2000);
    const struct result again = answer_to(102, &action);
    assert_true(again.replayed);
    assert_true(again.log_index == first.log_index);
    assert_true(again.hlc == first.hlc);
    assert_true(again.score == 10);
    sim_fini(&sim);
}

TEST(a_claim_that_committed_without_a_reply_counts_once)
{
    play(3, 4, 10000);
    const struct action action = click(1, 0, 1, 5);
    const uint32_t old = sim_leader(&sim, 1);
    /* The followers have the entry, but their acknowledgements never reach the leader. */
    sim.nodes[old].drops_incoming = true;
    sim_send(&sim, old, 100, &action, 1);
    sim_run(&sim, 20);
    sim.nodes[old].drops_outgoing = true;
    sim_run(&sim, 3000);
    assert_int_equal(sim_result(&sim, 100, 0)->outcome, OUTCOME_UNAVAILABLE);
    const struct result again = answer_to(101, &action);
    assert_int_equal(again.outcome, OUTCOME_FOUND);
    assert_true(again.replayed);
    assert_true(again.score == 10);
    sim_fini(&sim);
}

TEST(power_loss_of_every_node_loses_nothing_that_was_acknowledged)
{
    for (uint32_t nodes = 1; nodes <= 3; nodes += 2) {
        play(nodes, 4, 10000);
        struct result original[4];
        for (uint32_t range = 0; range < 4; range++) {
            const struct action action = click(range, 0, 1, range);
            original[range] = answer_to(100 + range, &action);
            assert_int_equal(original[range].outcome, OUTCOME_FOUND);
        }
        for (uint32_t i = 0; i < nodes; i++)
            sim_restart(&sim, i);
        sim_settle(&sim);
        for (uint32_t range = 0; range < 4; range++) {
            const struct action action = click(range, 0, 1, range);
            const struct result again = answer_to(200 + range, &action);
            assert_true(again.replayed);
            assert_true(again.hlc == original[range].hlc);
            assert_true(again.log_index == original[range].log_index);
            assert_int_equal(again.definition_version, 1);
        }
        sim_fini(&sim);
    }
}

TEST(an_unsynced_claim_is_not_acknowledged_and_is_lost_in_a_restart)
{
    play(1, 4, 10000);
    const struct action action = click(1, 0, 1, 5);
    sim.nodes[0].stuck = true;
    sim_send(&sim, 0, 100, &action, 1);
    sim_run(&sim, 20);
    assert_null(sim_result(&sim, 100, 0));
    sim_restart(&sim, 0);
    sim.nodes[0].stuck = false;
    sim_settle(&sim);
    const struct result again = answer_to(101, &action);
    assert_int_equal(again.outcome, OUTCOME_FOUND);
    assert_false(again.replayed);
    sim_fini(&sim);
}

/* ---- Reading. */

static struct query page_query(uint64_t request_id, const struct player_id *player, bool consistent)
{
    return (struct query){.kind = QUERY_PLAYER,
                          .request_id = request_id,
                          .hunt = HUNT,
                          .player = *player,
                          .consistent = consistent};
}

TEST(a_consistent_read_waits_for_its_barrier)
{
    play(1, 4, 10000);
    const struct action action = click(1, 0, 1, 5);
    assert_int_equal(answer_to(100, &action).outcome, OUTCOME_FOUND);

    sim.nodes[0].stuck = true;
    const struct query consistent = page_query(7, &action.player, true);
    sim_query(&sim, 0, &consistent);
    assert_int_equal(sim.answer_count, 0);
    /* Another read does not wait. */
    const struct query plain = page_query(8, &action.player, false);
    sim_query(&sim, 0, &plain);
    assert_int_equal(sim.answer_count, 1);
    assert_true(sim.answer_request_id == 8);
    assert_true(sim.answer.player.page.score == 10);
    sim_run(&sim, 100);
    assert_int_equal(sim.answer_count, 1);
    assert_true(cluster_busy(sim.nodes[0].core));

    sim.nodes[0].stuck = false;
    sim_run(&sim, 3);
    assert_int_equal(sim.answer_count, 2);
    assert_true(sim.answer_request_id == 7);
    assert_int_equal(sim.answer.status, STATUS_OK);
    assert_true(sim.answer.player.page.score == 10);
    sim_fini(&sim);
}

static const struct player_answer *answered_page(const struct effects *effects)
{
    uint32_t at = 0;
    while (at < effects->count && effects->list[at].kind != EFFECT_QUERIED)
        at++;
    CHECK(at < effects->count);
    return &effects->list[at].queried.reply->player;
}

/* The step that returns a page must not go on to free the definition that the page refers to. */
TEST(a_page_keeps_its_definition_though_the_next_version_is_in_the_same_write)
{
    play(1, 1, 1000);
    define(2, 20);
    SIM_AWAIT(&sim, sim.defined_count != 1, 2000);
    while (sim_epoch(&sim) + 1 < sim.defined.active_from_epoch)
        sim_run(&sim, 10);
    sim_run(&sim, 500);
    assert_true(sim_epoch(&sim) + 1 == sim.defined.active_from_epoch);
    struct cluster *core = sim.nodes[0].core;
    const struct player_id player = player_in(0, 0);
    const struct query consistent = page_query(7, &player, true);
    sim.nodes[0].stuck = true;
    sim_query(&sim, 0, &consistent);
    sim_run(&sim, 1000); /* the epoch ends while the disk is stalled */
    assert_int_equal(sim.answer_count, 0);

    const uint64_t write_seq = disk_sync(&sim.nodes[0].disk, UINT64_MAX);
    assert_true(write_seq > 0);
    const struct cluster_event event = {.kind = EVENT_PERSISTED, .write_seq = write_seq};
    const struct now now = {.monotonic_us = 1000000 + sim.now_us,
                            .physical_us = SIM_START_US + sim.now_us};
    static struct effects effects;
    assert_int_equal(cluster_step(core, &now, &event, &effects), STATUS_OK);
    const struct player_answer *page = answered_page(&effects);
    assert_int_equal(page->version, 1);
    assert_string_equal(page->definition->hunt.text, "harbour");
    assert_int_equal(page->definition->treasures[0].points, 10);

    /* And what follows is applied in the next turn. */
    assert_true(effects.more);
    cluster_turn_end(core);
    const struct cluster_event go_on = {.kind = EVENT_CONTINUE};
    assert_int_equal(cluster_step(core, &now, &go_on, &effects), STATUS_OK);
    cluster_turn_end(core);
    assert_true(range_state_open_epoch(cluster_range_state(core, 0)) ==
                sim.defined.active_from_epoch);
    sim_fini(&sim);
}

TEST(a_leader_that_is_cut_off_answers_no_consistent_read)
{
    play(3, 4, 10000);
    const struct action action = click(1, 0, 1, 5);
    const uint32_t old = sim_leader(&sim, 1);
    sim.nodes[old].drops_outgoing = true;
    sim.nodes[old].drops_incoming = true;
    const struct query consistent = page_query(7, &action.player, true);
    sim_query(&sim, old, &consistent);
    sim_run(&sim, 3000);
    assert_int_equal(sim.answer_count, 1);
    assert_int_equal(sim.answer.status, STATUS_NOT_LEADER);
    sim_fini(&sim);
}

TEST(a_receipt_is_found_only_for_a_seq_that_was_used)
{
    play(1, 4, 10000);
    const struct action action = click(1, 0, 4, 5);
    const struct result original = answer_to(100, &action);
    struct query query = {
        .kind = QUERY_RECEIPT, .request_id = 9, .hunt = HUNT, .player = action.player, .seq = 4};
    sim_query(&sim, 0, &query);
    assert_int_equal(sim.answer.status, STATUS_OK);
    assert_true(sim.answer.receipt.log_index == original.log_index);
    query.seq = 5;
    sim_query(&sim, 0, &query);
    assert_int_equal(sim.answer.status, STATUS_NOT_FOUND);
    sim_fini(&sim);
}

/* ---- Hunts. */

TEST(a_hunt_is_not_open_before_its_first_version)
{
    sim_init(&sim, 1, 4, 10000);
    sim_settle(&sim);
    const struct action action = click(1, 0, 1, 5);
    assert_int_equal(answer_to(100, &action).outcome, OUTCOME_NOT_OPEN);
    sim_fini(&sim);
}

/* Players keep claiming while version 2 is activated. Each result shows which version judged it. */
TEST(a_version_becomes_active_at_the_same_epoch_in_every_range)
{
    enum { RANGES = 8, ROUNDS = 30 };
    play(3, RANGES, 1000);
    const uint64_t queried_us = sim.now_us;
    uint64_t answered = 0;
    define(2, 20);
    for (uint32_t round = 0; round < ROUNDS; round++) {
        for (uint32_t range = 0; range < RANGES; range++) {
            const struct action action = click(range, 0, round + 1, round);
            send_to_leader(1000 + round * RANGES + range, &action);
        }
        sim_run(&sim, 90);
        if (answered == 0 && sim.defined_count == 2)
            answered = sim_epoch(&sim);
    }
    sim_run(&sim, 1000);
    assert_true(queried_us < sim.now_us);
    assert_int_equal(sim.defined.status, STATUS_OK);
    assert_int_equal(sim.defined.version, 2);
    const uint64_t from = sim.defined.active_from_epoch;
    assert_true(answered != 0 && from <= answered + 2);
    uint32_t judged[3] = {0};
    for (uint32_t i = 0; i < ROUNDS * RANGES; i++) {
        const struct result *result = sim_result(&sim, 1000 + i, 0);
        assert_non_null(result);
        assert_int_equal(result->outcome, OUTCOME_FOUND);
        const uint32_t version = result->epoch < from ? 1 : 2;
        assert_int_equal(result->definition_version, version);
        assert_int_equal(result->points, 10 * version);
        judged[version]++;
    }
    assert_true(judged[1] >= RANGES && judged[2] >= RANGES);

    /* Receipts keep the version that judged. */
    for (uint32_t range = 0; range < RANGES; range++) {
        const struct action first = click(range, 0, 1, 0);
        const struct result again = answer_to(5000 + range, &first);
        assert_true(again.replayed);
        assert_int_equal(again.definition_version, 1);
        assert_int_equal(again.points, 10);
    }
    sim_fini(&sim);
}

/* Runs until the DEFINE is answered, and returns the time taken in ms. */
static uint32_t run_until_defined(uint32_t count)
{
    uint32_t ms = 0;
    for (; sim.defined_count < count; ms++) {
        assert_true(ms < 12000);
        sim_run(&sim, 1);
    }
    return ms;
}

/* Uploads a version in which equal scores share a rank. */
static void share_ties(uint64_t request_id)
{
    struct definition *definition = sample_hunt(TREASURES, 10);
    definition->ties = TIES_SHARED;
    put(request_id, definition);
}

/* Each epoch's board is the same on every node, and its ties are those of the version that was
 * active in it. */
static void assert_same_boards(uint64_t from, uint64_t through, uint64_t shared_from)
{
    for (uint64_t epoch = from; epoch <= through; epoch++) {
        uint64_t digest = 0;
        for (uint32_t node = 0; node < sim.count; node++) {
            struct global_board *board = cluster_board(sim.nodes[node].core, epoch);
            assert_non_null(board);
            assert_true(board->complete);
            const struct global_hunt *hunt = global_board_hunt(board, HUNT);
            assert_non_null(hunt);
            assert_int_equal(hunt->ties, epoch < shared_from ? TIES_FIRST : TIES_SHARED);
            assert_true(node == 0 || board->digest == digest);
            digest = board->digest;
            global_board_release(board);
        }
    }
}

static void run_until_complete(uint64_t epoch)
{
    for (uint32_t node = 0; node < sim.count; node++) {
        uint64_t complete = 0;
        for (uint32_t ms = 0; complete < epoch; ms += 10) {
            assert_true(ms < 20000);
            sim_run(&sim, 10);
            (void)merge_complete(cluster_merge(sim.nodes[node].core), &complete);
        }
    }
}

static uint32_t node_that_leads_nothing(void)
{
    for (uint32_t node = 0; node < sim.count; node++) {
        bool leads = sim_leader(&sim, GROUP_SYSTEM) == node;
        for (uint32_t range = 0; range < sim.settings.ranges; range++)
            leads = leads || sim_leader(&sim, range) == node;
        if (!leads)
            return node;
    }
    return SIM_NO_NODE;
}

/* A node takes the tie rule from its ranges' logs, however stale its system state is. */
TEST(a_node_that_has_not_heard_of_a_version_makes_the_same_boards)
{
    play(3, 1, 1000);
    const struct action first = click(0, 0, 1, 5), second = click(0, 1, 1, 6);
    assert_int_equal(answer_to(100, &first).outcome, OUTCOME_FOUND);
    assert_int_equal(answer_to(101, &second).outcome, OUTCOME_FOUND);

    const uint32_t behind = node_that_leads_nothing();
    assert_true(behind != SIM_NO_NODE);
    sim.nodes[behind].drops_group = GROUP_SYSTEM;
    sim.fate = sim_lose_system_pulls; /* or it would pull the state from others */
    share_ties(2);
    (void)run_until_defined(2);
    assert_int_equal(sim.defined.status, STATUS_OK);
    const uint64_t from = sim.defined.active_from_epoch;
    run_until_complete(from + 2);
    const struct hunt *hunt = system_state_hunt(cluster_system(sim.nodes[behind].core), HUNT);
    assert_int_equal(hunt->newest, 1);
    assert_same_boards(from - 1, from + 2, from);

    sim.nodes[behind].drops_group = SIM_NO_GROUP;
    sim.fate = NULL;
    sim_run(&sim, 1000);
    assert_int_equal(hunt->newest, 2);
    assert_same_boards(from - 1, from + 2, from);
    sim_fini(&sim);
}

/* One range closes its epochs one by one. The other has no quorum, and later closes them all at
 * once, both before and after the new version's activation. */
TEST(a_range_that_was_down_during_a_change_makes_the_same_boards)
{
    play(3, 2, 4000);
    for (uint32_t range = 0; range < 2; range++) {
        const struct action action = click(range, 0, 1, 5);
        assert_int_equal(answer_to(100 + range, &action).outcome, OUTCOME_FOUND);
    }
    share_ties(2);
    (void)run_until_defined(2);
    assert_int_equal(sim.defined.status, STATUS_OK);
    const uint64_t from = sim.defined.active_from_epoch;
    sim_run(&sim, 100); /* both ranges have it in their logs */

    sim.silent_group = 1;
    sim_run(&sim, 1500);
    assert_true(sim_epoch(&sim) < from);
    assert_int_equal(sim_leader(&sim, 1), SIM_NO_NODE);
    while (sim_epoch(&sim) < from + 3)
        sim_run(&sim, 100);
    for (uint32_t node = 0; node < 3; node++) {
        const struct cluster *core = sim.nodes[node].core;
        assert_true(range_state_open_epoch(cluster_range_state(core, 0)) > from + 1);
        assert_true(range_state_open_epoch(cluster_range_state(core, 1)) < from);
        assert_int_equal(range_state_promise(cluster_range_state(core, 1)), PROMISE_NONE);
    }

    sim.silent_group = SIM_NO_GROUP;
    run_until_complete(from + 2);
    assert_same_boards(from - 1, from + 2, from);
    assert_int_equal(sim.error_count, 0);
    sim_fini(&sim);
}

TEST(a_concurrent_second_change_is_a_conflict)
{
    play(1, 4, 10000);
    sim.nodes[0].stuck = true;
    define(2, 20);
    define(3, 30);
    assert_int_equal(sim.defined_count, 1);
    sim.nodes[0].stuck = false;
    sim_run(&sim, 5);
    /* Both are in the log, but the second had no effect. */
    assert_int_equal(sim.defined_count, 2);
    assert_true(sim.defined.request_id == 3);
    assert_int_equal(sim.defined.status, STATUS_CONFLICT);
    (void)run_until_defined(3);
    assert_true(sim.defined.request_id == 2);
    assert_int_equal(sim.defined.status, STATUS_OK);
    sim_fini(&sim);
}

TEST(a_change_at_a_leader_that_is_cut_off_is_answered_as_unknown)
{
    play(3, 4, 10000);
    const uint32_t old = sim_leader(&sim, GROUP_SYSTEM);
    sim.nodes[old].drops_outgoing = true;
    sim.nodes[old].drops_incoming = true;
    define(2, 20);
    sim_run(&sim, 3000);
    assert_int_equal(sim.defined_count, 2);
    assert_int_equal(sim.defined.status, STATUS_UNKNOWN);
    assert_false(cluster_busy(sim.nodes[old].core));
    sim_fini(&sim);
}

/* ---- Many ranges. */

/* A thousand LEARNs of a long definition exceed the window many times. */
TEST(a_large_definition_is_logged_to_a_thousand_ranges_over_several_turns)
{
    play(1, RANGES_MAX, 10000);
    struct definition *definition = sample_hunt(TREASURES, 20);
    static char hint[HINT_BYTES_MAX];
    memset(hint, 'h', sizeof hint);
    for (uint32_t i = 0; i < TREASURES; i++)
        definition->treasures[i].hint = definition_text(definition, hint, sizeof hint);
    put(2, definition);
    (void)run_until_defined(2);
    assert_int_equal(sim.defined.status, STATUS_OK);
    assert_in_range(sim.nodes[0].disk.turn_bytes_max, LEARN_WINDOW_BYTES_MAX,
                    2 * LEARN_WINDOW_BYTES_MAX);
    while (sim_epoch(&sim) < sim.defined.active_from_epoch)
        sim_run(&sim, 100);

    struct action actions[200];
    for (uint32_t i = 0; i < 200; i++) {
        actions[i] = click(0, 0, 1, i % TREASURES);
        actions[i].player.bytes[15] = (uint8_t)(i + 1); /* in any range */
    }
    sim_send(&sim, 0, 100, actions, 200);
    sim_run(&sim, SOON_MS);
    for (uint32_t i = 0; i < 200; i++) {
        const struct result *result = sim_result(&sim, 100, i);
        assert_non_null(result);
        assert_int_equal(result->outcome, OUTCOME_FOUND);
        assert_int_equal(result->definition_version, 2);
    }
    const uint64_t epoch = sim_epoch(&sim);
    while (sim_epoch(&sim) == epoch)
        sim_run(&sim, 100);
    sim_run(&sim, 500);
    uint64_t complete;
    assert_true(merge_complete(cluster_merge(sim.nodes[0].core), &complete));
    assert_true(complete == epoch);
    sim_fini(&sim);
}

TEST(three_nodes_find_leaders_for_a_thousand_ranges)
{
    sim_init(&sim, 3, RANGES_MAX, 60000);
    sim_settle(&sim);
    const uint32_t leader = sim_leader(&sim, 700);
    const struct action action = click(700, 0, 1, 5);
    sim_send(&sim, leader, 100, &action, 1);
    sim_run(&sim, SOON_MS);
    assert_non_null(sim_result(&sim, 100, 0));
    assert_int_equal(sim_result(&sim, 100, 0)->outcome, OUTCOME_NOT_OPEN);
    sim_fini(&sim);
}

/* ---- Stopping. */

TEST(a_stopping_node_finishes_accepted_claims_and_rejects_new_ones)
{
    play(1, 4, 10000);
    const struct action in_log = click(1, 0, 1, 5);
    const struct action gathered = click(2, 0, 1, 6);
    sim.nodes[0].stuck = true;
    sim_send(&sim, 0, 100, &in_log, 1);
    sim_send(&sim, 0, 101, &gathered, 1);
    const struct cluster_event stop = {.kind = EVENT_STOP};
    sim_event(&sim, 0, &stop);
    const struct action late = click(3, 0, 1, 7);
    sim_send(&sim, 0, 102, &late, 1);
    assert_int_equal(sim_result(&sim, 102, 0)->outcome, OUTCOME_UNAVAILABLE);
    const char *reason;
    assert_false(cluster_ready(sim.nodes[0].core, &reason));
    assert_string_equal(reason, "stopping");
    assert_true(cluster_busy(sim.nodes[0].core));

    sim.nodes[0].stuck = false;
    sim_run(&sim, 10);
    assert_int_equal(sim_result(&sim, 100, 0)->outcome, OUTCOME_FOUND);
    assert_int_equal(sim_result(&sim, 101, 0)->outcome, OUTCOME_FOUND);
    sim_run(&sim, 150); /* while it announces its departure */
    assert_false(cluster_busy(sim.nodes[0].core));
    sim_fini(&sim);
}

TEST(a_stopping_node_finishes_a_pending_change_and_rejects_new_ones)
{
    play(1, 4, 10000);
    define(2, 20);
    const struct cluster_event stop = {.kind = EVENT_STOP};
    sim_event(&sim, 0, &stop);
    define(3, 30);
    assert_int_equal(sim.defined_count, 2);
    assert_true(sim.defined.request_id == 3);
    assert_int_equal(sim.defined.status, STATUS_NOT_LEADER);
    (void)run_until_defined(3);
    assert_int_equal(sim.defined.status, STATUS_OK);
    sim_fini(&sim);
}

/* ---- Clocks. */

/* A vote request of a far later term, stamped so far ahead of the receiver's clock. */
static void request_vote(uint32_t node, uint64_t term, uint64_t ahead_us)
{
    const uint32_t from = (node + 1) % 3;
    const struct message message = {
        .kind = MESSAGE_GROUP,
        .group = {.group = 1,
                  .type = GROUP_VOTE,
                  .from = 1 * 3 + from + 1,
                  .to = 1 * 3 + node + 1,
                  .from_node = sim.members[from].id,
                  .term = term,
                  .vote = {.last_index = 1000, .last_term = term - 1, .disrupt_leader = true}},
    };
    const struct cluster_event event = {
        .kind = EVENT_MESSAGE,
        .received = {.node = sim.members[from].id,
                     .boot = sim.nodes[from].boot,
                     .stamp = hlc_from_us(SIM_START_US + sim.now_us + ahead_us),
                     .message = &message},
    };
    sim_event(&sim, node, &event);
}

TEST(a_message_from_too_far_ahead_is_dropped_and_moves_no_clock)
{
    play(3, 4, 10000);
    const uint32_t leader = sim_leader(&sim, 1);
    uint64_t term;
    assert_true(cluster_leads(sim.nodes[leader].core, 1, &term));

    request_vote(leader, term + 10, HLC_MAX_OFFSET_US + 1);
    uint64_t after = 0;
    assert_true(cluster_leads(sim.nodes[leader].core, 1, &after));
    assert_true(after == term);
    const uint64_t now = hlc_from_us(SIM_START_US + sim.now_us);
    assert_true(sim.effects.stamp < now + hlc_from_us(1000));

    /* At the bound it is accepted: the clock advances, and Raft sees the later term. */
    request_vote(leader, term + 10, HLC_MAX_OFFSET_US);
    assert_false(cluster_leads(sim.nodes[leader].core, 1, &after));
    assert_true(sim.effects.stamp > now + hlc_from_us(HLC_MAX_OFFSET_US) - 1);
    sim_fini(&sim);
}

TEST(a_fast_clock_does_not_affect_the_stamps_of_other_nodes)
{
    play(3, 4, 10000);
    const uint32_t fast = (sim_leader(&sim, 1) + 1) % 3;
    sim.nodes[fast].offset_us = 60000000;
    sim_run(&sim, 3000);
    const struct action action = click(1, 0, 1, 5);
    const uint32_t leader = sim_leader(&sim, 1);
    assert_true(leader != SIM_NO_NODE && leader != fast);
    const struct result result = answer_to(100, &action);
    assert_int_equal(result.outcome, OUTCOME_FOUND);
    assert_true(hlc_us(result.hlc) <= SIM_START_US + sim.now_us);
    assert_true(hlc_us(result.hlc) + 1000 * SOON_MS >= SIM_START_US + sim.now_us);
    sim_fini(&sim);
}
