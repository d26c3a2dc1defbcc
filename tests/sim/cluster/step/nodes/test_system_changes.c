/* tests/sim/cluster/step/nodes/test_system_changes.c -- Nodes without a replica of the system
 * group: they receive its log entries, and a full copy only when those do not suffice. */
#include "cluster/step/nodes/system_changes.h"
#include "cluster/step/snapshots/snapshot_send.h"
#include "cluster/step/snapshots/snapshots.h"
#include "proto/peer_message.h"
#include "tests/lib/test.h"
#include "tests/sim/lib/wire_message.h"
#include "tests/sim/lib/scenario.h"
#include "tests/sim/lib/wide_hunt.h"

/* The first three nodes hold the system group. */
#define NODES       5
#define EPOCH_MS    1000
#define PATIENCE_MS 30000

static struct {
    size_t bytes;       /* of copies and changes */
    uint32_t copies;    /* first chunks */
    uint32_t changes;   /* messages */
    uint32_t count_max; /* entries in one */
    uint32_t accepting; /* pulls that accept changes */
    uint32_t messages;
} seen;

static enum { CLEAN, LOSSY, CUT } network;

static enum sim_fate fate(const struct message *message)
{
    const bool copy = message->kind == MESSAGE_SNAPSHOT && message->snapshot.to == 0;
    const bool changes = message->kind == MESSAGE_SYSTEM_CHANGES;
    const bool pull = message->kind == MESSAGE_SYSTEM_PULL;
    if (!copy && !changes && !pull)
        return SIM_ARRIVES;
    if (network == CUT)
        return SIM_LOST;
    seen.bytes += pull ? 0 : peer_message_bytes_max(message);
    seen.copies += copy && message->snapshot.chunk == 0;
    seen.changes += changes;
    seen.accepting += pull && message->system_pull.changes;
    if (changes && message->system_changes.count > seen.count_max)
        seen.count_max = message->system_changes.count;
    static const enum sim_fate fates[] = {SIM_LOST,    SIM_TWICE, SIM_LATE,   SIM_ARRIVES,
                                          SIM_ARRIVES, SIM_TWICE, SIM_ARRIVES};
    return network == LOSSY ? fates[seen.messages++ % (sizeof fates / sizeof fates[0])]
                            : SIM_ARRIVES;
}

static uint32_t leader(void)
{
    SIM_AWAIT(sim, sim_leader(sim, GROUP_SYSTEM) != SIM_NO_NODE, PATIENCE_MS);
    return sim_leader(sim, GROUP_SYSTEM);
}

static bool all_agree(void)
{
    const uint32_t leads = leader();
    for (uint32_t node = 0; node < NODES; node++) {
        if (!sim->nodes[node].off &&
            system_state_digest(system_of(node)) != system_state_digest(system_of(leads)))
            return false;
    }
    return true;
}

static void await_agreement(void)
{
    sim_run(sim, 20);
    SIM_POLL(sim, all_agree(), PATIENCE_MS, 10);
}

/* Proposes one small entry, which changes the digest. */
static void change(void)
{
    static uint32_t changes;
    const struct cluster_event event = {
        .kind = EVENT_MEMBER_STATE,
        .member_state = {.request_id = ++play.request_id,
                         .node = sim->members[3].id,
                         .member_state =
                             changes++ % 2 == 0 ? MEMBER_STATE_PASSIVE : MEMBER_STATE_FULL},
    };
    sim_event(sim, leader(), &event);
}

/* Like change(), and leaves the member list alone. */
static void change_a_setting(void)
{
    const struct settings_change raise = {
        .which = SETTING_PLAYERS_MAX,
        .values.players_max = system_state_live_settings(system_of(leader()))->players_max + 1};
    sim_event(sim, leader(),
              &(struct cluster_event){
                  .kind = EVENT_SETTINGS,
                  .settings_command = {.request_id = ++play.request_id, .change = raise}});
}

static void count_afresh(void)
{
    memset(&seen, 0, sizeof seen);
}

/* Caps and snapshots are as set in `sim`. */
static void found(void)
{
    found_three_and_join();
    await_agreement();
    count_afresh();
}

static int prepare(void **state)
{
    (void)state;
    network = CLEAN;
    sim_init_empty(sim, NODES, 2, EPOCH_MS);
    sim->settings.founding_replicas = 3;
    sim->settings.replace_after_ms = 600000;
    sim->fate = fate;
    return 0;
}

TEST_FIXTURE(prepare, scenario_end);

TEST(the_traffic_for_a_change_does_not_depend_on_the_size_of_the_system_state)
{
    found();
    size_t bytes = 0;
    for (uint32_t version = 0; version < 4; version++) {
        struct definition *definition = wide_hunt(0, version);
        bytes += definition_bytes(definition);
        play_define(&play, definition);
    }
    await_agreement();
    assert_in_range(seen.bytes, 2 * bytes, 2 * bytes + 8000);
    count_afresh();
    play_define(&play, play_hunt(1));
    await_agreement();
    assert_in_range(seen.bytes, 1, 2 * 4000);
    assert_int_equal(0, seen.copies);
    assert_non_null(system_state_find_hunt(system_of(4), "harbour"));
}

TEST(changes_survive_losses_elections_restarts_and_compaction)
{
    sim->snapshot_bytes = 500;
    found();
    network = LOSSY;
    for (uint32_t round = 0; round < 6; round++) {
        for (uint32_t i = 0; i < 20; i++) {
            change();
            sim_run(sim, 30);
        }
        await_agreement();
        sim_restart(sim, leader());
        sim_run(sim, 2000);
    }
    await_agreement();
    assert_true(disk_find(&sim->nodes[0].disk, GROUP_SYSTEM)->compacted > 100);
    assert_int_equal(0, seen.copies);
}

TEST(a_long_backlog_arrives_in_several_responses)
{
    found();
    network = CUT;
    for (uint32_t i = 0; i < SYSTEM_CHANGES_MAX + 10; i++) {
        change();
        sim_run(sim, 1);
    }
    network = CLEAN;
    await_agreement();
    assert_int_equal(SYSTEM_CHANGES_MAX, seen.count_max);
    assert_int_equal(0, seen.copies);
}

static void assert_one_copy_each_then_changes(void)
{
    network = CLEAN;
    await_agreement();
    assert_int_equal(2, seen.copies);
    count_afresh();
    change();
    await_agreement();
    assert_int_equal(0, seen.copies);
}

TEST(a_node_that_lags_by_more_entries_than_are_kept_gets_one_full_copy)
{
    sim->caps.system_changes_kept = 10;
    found();
    network = CUT;
    for (uint32_t i = 0; i < 11; i++) {
        change();
        sim_run(sim, 10);
    }
    assert_one_copy_each_then_changes();
}

TEST(a_node_that_lags_by_more_bytes_than_are_kept_gets_one_full_copy)
{
    found();
    network = CUT;
    for (size_t bytes = 0, version = 0; bytes <= SYSTEM_CHANGES_KEPT_BYTES; version++) {
        /* Ranges hear of a version through their leader's copy, so these are cancelled. */
        struct definition *definition = wide_hunt((uint32_t)version, 0);
        bytes += definition_bytes(definition);
        sim_define(sim, leader(), ++play.request_id, definition);
        definition_free(definition);
        sim_run(sim, 10);
    }
    sim_run(sim, 6000);
    assert_one_copy_each_then_changes();
}

TEST(a_first_copy_finishes_although_the_sender_has_every_change)
{
    sim->caps.system_copy_chunks = 1;
    sim_found(sim, 3);
    sim_settle(sim);
    sim_join(sim, 3, 0);
    SIM_AWAIT(sim, cluster_settings(core(3)) != NULL, PATIENCE_MS);
}

TEST(copies_finish_while_entries_keep_coming)
{
    sim->caps.system_copy_chunks = 1;
    found();
    for (uint32_t version = 0; version < 6; version++)
        play_define(&play, wide_hunt(0, version));
    sim_restart(sim, 3);
    sim_restart(sim, 4);
    count_afresh();
    network = LOSSY;
    for (uint32_t ms = 0; system_state_hunts(system_of(3)) + system_state_hunts(system_of(4)) < 2;
         ms += 5) {
        assert_true(ms < PATIENCE_MS);
        change_a_setting();
        sim_run(sim, 5);
    }
    await_agreement();
    assert_in_range(seen.copies, 2, 6);
}

TEST(moving_a_system_replica_sends_no_full_copy_to_the_other_nodes)
{
    found();
    const struct cluster_event drain = {
        .kind = EVENT_MEMBER_STATE,
        .member_state = {.request_id = ++play.request_id,
                         .node = sim->members[0].id,
                         .member_state = MEMBER_STATE_DRAINING},
    };
    sim_event(sim, leader(), &drain);
    for (uint32_t i = 0; i < 100; i++) {
        sim_run(sim, 100);
        change_a_setting();
    }
    await_agreement();
    assert_int_equal(0, cluster_voters(core(0), GROUP_SYSTEM));
    assert_in_range(seen.copies, 0, 1); /* for the node whose replica was removed */
}

TEST(changes_of_another_cluster_or_after_a_gap_are_ignored)
{
    found();
    network = CUT;
    const uint64_t known = cluster_applied(core(0), GROUP_SYSTEM);
    const uint64_t digest = system_state_digest(system_of(0));
    change();
    sim_run(sim, 20);
    const struct log_entry *entry = &disk_find(&sim->nodes[0].disk, GROUP_SYSTEM)->entries[known];
    const uint64_t cluster_id = sim->settings.cluster_id;
    const uint64_t cases[][2] = {{cluster_id + 1, known},
                                 {cluster_id, known + 1},
                                 {cluster_id, known - 1},
                                 {cluster_id, UINT64_MAX},
                                 {cluster_id, known}};
    for (uint32_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        assert_true(digest == system_state_digest(system_of(4)));
        const struct message message = {
            .kind = MESSAGE_SYSTEM_CHANGES,
            .system_changes = {
                .cluster_id = cases[i][0], .after = cases[i][1], .entries = entry, .count = 1}};
        const struct cluster_event event = {.kind = EVENT_MESSAGE,
                                            .received = {.node = sim->members[0].id,
                                                         .boot = sim->nodes[0].boot,
                                                         .message = &message}};
        sim_event(sim, 4, &event);
    }
    assert_true(system_state_digest(system_of(0)) == system_state_digest(system_of(4)));
}

/* Otherwise it would later send the entries between the two as empty ones. */
TEST(a_replica_that_waits_to_start_ignores_a_copy_older_than_its_snapshot)
{
    sim->snapshot_bytes = 500;
    found();
    network = CUT;
    for (uint32_t i = 0; i < 40; i++) {
        change_a_setting();
        sim_run(sim, 30);
    }
    sim_off(sim, 1);
    sim_off(sim, 2);
    sim_off(sim, 4);
    sim_restart(sim, 0);
    sim_run(sim, 5000);
    network = CLEAN;
    sim_run(sim, 5000);
    assert_int_equal(cluster_applied(core(0), GROUP_SYSTEM), 0);
    assert_int_not_equal(seen.copies, 0);

    network = CUT;
    sim_restart(sim, 1);
    sim_restart(sim, 2);
    change_a_setting();
    sim_run(sim, 3000);
    sim_off(sim, 1);
    sim_off(sim, 2);
    network = CLEAN;
    SIM_AWAIT(sim, cluster_system_index(core(3)) == cluster_system_index(core(0)), PATIENCE_MS);
    assert_int_equal(system_state_digest(system_of(3)), system_state_digest(system_of(0)));
}

/* --- Copies that must not be sent or installed ------------------------------------------------ */

#define CHUNKS_MAX 8

/* The response to the latest pull_copy(). */
static struct {
    struct wire_message chunks[CHUNKS_MAX];
    uint32_t count;
} copy;

static void forget_copy(void)
{
    while (copy.count > 0)
        wire_message_fini(&copy.chunks[--copy.count]);
}

static enum sim_fate intercept_copy(const struct message *message)
{
    if (message->kind != MESSAGE_SNAPSHOT)
        return SIM_ARRIVES;
    assert_in_range(copy.count, 0, CHUNKS_MAX - 1);
    wire_message_init(&copy.chunks[copy.count++], message);
    return SIM_LOST;
}

static void receive(uint32_t node, uint32_t from, const struct message *message)
{
    sim_event(sim, node,
              &(struct cluster_event){.kind = EVENT_MESSAGE,
                                      .received = {.node = sim->members[from].id,
                                                   .boot = sim->nodes[from].boot,
                                                   .message = message}});
}

/* Asks the leader for a new transfer. Returns the index of the state that it sends, or 0. */
static uint64_t pull_copy(void)
{
    forget_copy();
    sim->fate = intercept_copy;
    receive(leader(), 4, &(struct message){.kind = MESSAGE_SYSTEM_PULL});
    sim->fate = fate;
    return copy.count > 0 ? copy.chunks[0].message.snapshot.index : 0;
}

static void deliver_copy(uint32_t node)
{
    assert_int_not_equal(copy.count, 0);
    assert_true(copy.chunks[copy.count - 1].message.snapshot.last);
    for (uint32_t i = 0; i < copy.count; i++)
        receive(node, leader(), &copy.chunks[i].message);
    forget_copy();
}

TEST(a_copy_from_another_cluster_is_ignored)
{
    sim->settings.cluster_id = 2;
    found();
    for (uint32_t i = 0; i < 10; i++) {
        change_a_setting();
        sim_run(sim, 10);
    }
    const uint64_t index = pull_copy();
    sim_fini(sim);
    (void)prepare(NULL);
    found();
    assert_in_range(cluster_system_index(core(4)), 1, index - 1);
    deliver_copy(4);
    assert_int_equal(cluster_settings(core(4))->cluster_id, 1);
}

TEST(a_replica_ignores_copies_until_it_has_lost_its_leader)
{
    found();
    const uint32_t node = (leader() + 1) % 3;
    const uint64_t known = cluster_system_index(core(node));
    sim->nodes[node].drops_group = GROUP_SYSTEM;
    change_a_setting();
    sim_run(sim, 20);
    const uint64_t index = pull_copy();
    assert_in_range(index, known + 1, UINT64_MAX);
    deliver_copy(node);
    assert_int_equal(cluster_system_index(core(node)), known);
    SIM_AWAIT(sim, cluster_system_index(core(node)) >= index, PATIENCE_MS);
}

TEST(a_copy_does_not_replace_a_state_that_a_snapshot_is_reading)
{
    found();
    for (uint32_t number = 0; number < 4; number++) /* more than SNAPSHOT_CHUNKS_AHEAD */
        play_define(&play, wide_hunt(number, 0));
    const uint32_t node = (leader() + 1) % 3;
    sim_restart_with_snapshots(sim, node, 1 << 20);
    SIM_AWAIT(sim, snapshots_is_reading(core(node), GROUP_SYSTEM), PATIENCE_MS);
    sim->nodes[node].stuck = true;
    sim->nodes[node].drops_group = GROUP_SYSTEM;
    const uint64_t known = cluster_system_index(core(node));
    change_a_setting();
    count_afresh();
    SIM_AWAIT(sim, seen.copies > 0, PATIENCE_MS);
    sim_run(sim, 500);
    assert_true(snapshots_is_reading(core(node), GROUP_SYSTEM));
    assert_int_equal(cluster_system_index(core(node)), known);
    sim->nodes[node].stuck = false;
    SIM_AWAIT(sim, cluster_system_index(core(node)) > known, PATIENCE_MS);
}

/* A process that was suspended may handle a message before it has noticed that it was deposed. */
TEST(a_copy_does_not_replace_a_state_that_is_being_sent_to_a_follower)
{
    sim->snapshot_bytes = 500;
    sim->caps.snapshot_send_window = 1;
    found();
    const uint32_t node = leader(), follower = (node + 1) % 3;
    sim_off(sim, follower);
    for (uint32_t i = 0; i < 100; i++) {
        change_a_setting();
        sim_run(sim, 50);
    }
    sim_restart(sim, follower);
    SIM_AWAIT(sim, snapshot_send_is_reading(core(node), GROUP_SYSTEM), PATIENCE_MS);
    sim->nodes[node].stalled = true;
    const uint64_t known = cluster_system_index(core(node));
    sim_run(sim, 5000);
    assert_in_range(pull_copy(), known + 1, UINT64_MAX);
    deliver_copy(node);
    assert_int_equal(cluster_system_index(core(node)), known);
    sim->nodes[node].stalled = false;
    await_agreement();
}

/* A node that joins or has restarted relies on finding itself in its first copy. */
TEST(a_transfer_in_progress_is_shared_only_until_the_member_list_changes)
{
    sim->caps.system_copy_chunks = 1;
    found();
    change_a_setting();
    sim_run(sim, 20);
    const uint64_t pinned = pull_copy();
    assert_int_equal(pinned, cluster_system_index(core(leader())));
    change_a_setting();
    sim_run(sim, 20);
    assert_int_equal(pull_copy(), pinned);
    sim_restart(sim, 3);
    SIM_AWAIT(sim, system_state_find_member(system_of(leader()), sim->members[3].id)->boot == 2,
              800);
    assert_int_equal(pull_copy(), 0);
    await_agreement();
}
