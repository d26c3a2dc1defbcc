/* tests/sim/cluster/step/nodes/test_system_changes.c -- Nodes without a replica of the system
 * group: they receive its log entries, and a full copy only when those do not suffice. */
#include "cluster/step/nodes/system_changes.h"
#include "cluster/step/snapshots/snapshot_send.h"
#include "cluster/step/snapshots/snapshots.h"
#include "proto/peer_message.h"
#include "tests/lib/test.h"
#include "tests/sim/lib/mail.h"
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

static enum rig_fate fate(const struct message *message)
{
    const bool copy = message->kind == MESSAGE_SNAPSHOT && message->snapshot.to == 0;
    const bool changes = message->kind == MESSAGE_SYSTEM_CHANGES;
    const bool pull = message->kind == MESSAGE_SYSTEM_PULL;
    if (!copy && !changes && !pull)
        return RIG_ARRIVES;
    if (network == CUT)
        return RIG_LOST;
    seen.bytes += pull ? 0 : peer_message_bytes_max(message);
    seen.copies += copy && message->snapshot.chunk == 0;
    seen.changes += changes;
    seen.accepting += pull && message->system_pull.changes;
    if (changes && message->system_changes.count > seen.count_max)
        seen.count_max = message->system_changes.count;
    static const enum rig_fate fates[] = {RIG_LOST,    RIG_TWICE, RIG_LATE,   RIG_ARRIVES,
                                          RIG_ARRIVES, RIG_TWICE, RIG_ARRIVES};
    return network == LOSSY ? fates[seen.messages++ % (sizeof fates / sizeof fates[0])]
                            : RIG_ARRIVES;
}

static uint32_t leader(void)
{
    RIG_AWAIT(rig, rig_leader(rig, GROUP_SYSTEM) != RIG_NO_NODE, PATIENCE_MS);
    return rig_leader(rig, GROUP_SYSTEM);
}

static bool all_agree(void)
{
    const uint32_t leads = leader();
    for (uint32_t node = 0; node < NODES; node++) {
        if (!rig->nodes[node].off &&
            system_state_digest(system_of(node)) != system_state_digest(system_of(leads)))
            return false;
    }
    return true;
}

static void await_agreement(void)
{
    rig_run(rig, 20);
    RIG_POLL(rig, all_agree(), PATIENCE_MS, 10);
}

/* Proposes one small entry, which changes the digest. */
static void change(void)
{
    static uint32_t changes;
    const struct cluster_event event = {
        .kind = EVENT_MEMBER_STATE,
        .member_state = {.token = ++play.token,
                         .node = rig->members[3].id,
                         .member_state =
                             changes++ % 2 == 0 ? MEMBER_STATE_PASSIVE : MEMBER_STATE_FULL},
    };
    rig_event(rig, leader(), &event);
}

/* Like change(), and leaves the member list alone. */
static void change_a_setting(void)
{
    const struct settings_change raise = {
        .which = SETTING_PLAYERS_MAX,
        .values.players_max = system_state_live_settings(system_of(leader()))->players_max + 1};
    rig_event(
        rig, leader(),
        &(struct cluster_event){.kind = EVENT_SETTINGS,
                                .settings_command = {.token = ++play.token, .change = raise}});
}

static void count_afresh(void)
{
    memset(&seen, 0, sizeof seen);
}

/* The nodes support this level; 0: the newest. Caps and snapshots are as set in `rig`. */
static void found(uint32_t level)
{
    found_three_and_join(level);
    await_agreement();
    count_afresh();
}

static int prepare(void **state)
{
    (void)state;
    network = CLEAN;
    rig_init_empty(rig, NODES, 2, EPOCH_MS);
    rig->settings.founding_replicas = 3;
    rig->settings.replace_after_ms = 600000;
    rig->fate = fate;
    return 0;
}

TEST_FIXTURE(prepare, scenario_end);

TEST(a_change_costs_its_own_size_whatever_the_state)
{
    found(0);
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
    rig->snapshot_bytes = 500;
    found(0);
    network = LOSSY;
    for (uint32_t round = 0; round < 6; round++) {
        for (uint32_t i = 0; i < 20; i++) {
            change();
            rig_run(rig, 30);
        }
        await_agreement();
        rig_restart(rig, leader());
        rig_run(rig, 2000);
    }
    await_agreement();
    assert_true(disk_find(&rig->nodes[0].disk, GROUP_SYSTEM)->compacted > 100);
    assert_int_equal(0, seen.copies);
}

TEST(a_long_backlog_arrives_in_several_responses)
{
    found(0);
    network = CUT;
    for (uint32_t i = 0; i < SYSTEM_CHANGES_MAX + 10; i++) {
        change();
        rig_run(rig, 1);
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

TEST(a_node_behind_the_entries_kept_gets_one_copy)
{
    rig->caps.system_changes_kept = 10;
    found(0);
    network = CUT;
    for (uint32_t i = 0; i < 11; i++) {
        change();
        rig_run(rig, 10);
    }
    assert_one_copy_each_then_changes();
}

TEST(a_node_behind_the_bytes_kept_gets_one_copy)
{
    found(0);
    network = CUT;
    for (size_t bytes = 0, version = 0; bytes <= SYSTEM_CHANGES_KEPT_BYTES; version++) {
        /* Ranges hear of a version through their leader's copy, so these are cancelled. */
        struct definition *definition = wide_hunt((uint32_t)version, 0);
        bytes += definition_bytes(definition);
        rig_define(rig, leader(), ++play.token, definition);
        definition_free(definition);
        rig_run(rig, 10);
    }
    rig_run(rig, 6000);
    assert_one_copy_each_then_changes();
}

TEST(copies_finish_while_entries_keep_coming)
{
    rig->caps.system_copy_chunks = 1;
    found(0);
    for (uint32_t version = 0; version < 6; version++)
        play_define(&play, wide_hunt(0, version));
    rig_restart(rig, 3);
    rig_restart(rig, 4);
    count_afresh();
    network = LOSSY;
    for (uint32_t ms = 0; system_state_hunts(system_of(3)) + system_state_hunts(system_of(4)) < 2;
         ms += 5) {
        assert_true(ms < PATIENCE_MS);
        change_a_setting();
        rig_run(rig, 5);
    }
    await_agreement();
    assert_in_range(seen.copies, 2, 6);
}

TEST(the_system_group_moves_without_copies_for_the_others)
{
    found(0);
    const struct cluster_event drain = {
        .kind = EVENT_MEMBER_STATE,
        .member_state = {.token = ++play.token,
                         .node = rig->members[0].id,
                         .member_state = MEMBER_STATE_DRAINING},
    };
    rig_event(rig, leader(), &drain);
    for (uint32_t i = 0; i < 100; i++) {
        rig_run(rig, 100);
        change_a_setting();
    }
    await_agreement();
    assert_int_equal(0, cluster_voters(core(0), GROUP_SYSTEM));
    assert_in_range(seen.copies, 0, 1); /* for the node whose replica was removed */
}

TEST(changes_begin_when_the_level_has_risen)
{
    found(LEVEL_SYSTEM_CHANGES - 1);
    change();
    await_agreement();
    assert_int_equal(0, seen.changes + seen.accepting);
    rig_upgrade_all(rig);
    for (uint32_t ms = 0; cluster_level(rig->nodes[leader()].core) < LEVEL_SYSTEM_CHANGES;
         ms += 50) {
        assert_true(ms < PATIENCE_MS);
        change();
        rig_run(rig, 50);
    }
    await_agreement();
    count_afresh();
    change();
    await_agreement();
    assert_int_equal(2, seen.changes);
    assert_int_equal(0, seen.copies);
}

TEST(changes_of_another_cluster_or_after_a_gap_are_ignored)
{
    found(0);
    network = CUT;
    const uint64_t known = cluster_applied(core(0), GROUP_SYSTEM);
    const uint64_t digest = system_state_digest(system_of(0));
    change();
    rig_run(rig, 20);
    const struct log_entry *entry = &disk_find(&rig->nodes[0].disk, GROUP_SYSTEM)->entries[known];
    const uint64_t cluster_id = rig->settings.cluster_id;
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
                                            .received = {.node = rig->members[0].id,
                                                         .boot = rig->nodes[0].boot,
                                                         .message = &message}};
        rig_event(rig, 4, &event);
    }
    assert_true(system_state_digest(system_of(0)) == system_state_digest(system_of(4)));
}

/* Otherwise it would later send the entries between the two as empty ones. */
TEST(a_replica_that_waits_to_start_ignores_a_copy_older_than_its_snapshot)
{
    rig->snapshot_bytes = 500;
    found(0);
    network = CUT;
    for (uint32_t i = 0; i < 40; i++) {
        change_a_setting();
        rig_run(rig, 30);
    }
    rig_off(rig, 1);
    rig_off(rig, 2);
    rig_off(rig, 4);
    rig_restart(rig, 0);
    rig_run(rig, 5000);
    network = CLEAN;
    rig_run(rig, 5000);
    assert_int_equal(cluster_applied(core(0), GROUP_SYSTEM), 0);
    assert_int_not_equal(seen.copies, 0);

    network = CUT;
    rig_restart(rig, 1);
    rig_restart(rig, 2);
    change_a_setting();
    rig_run(rig, 3000);
    rig_off(rig, 1);
    rig_off(rig, 2);
    network = CLEAN;
    RIG_AWAIT(rig, cluster_system_index(core(3)) == cluster_system_index(core(0)), PATIENCE_MS);
    assert_int_equal(system_state_digest(system_of(3)), system_state_digest(system_of(0)));
}

/* --- Copies that must not be sent or installed ------------------------------------------------ */

#define CHUNKS_MAX 8

/* The response to the latest pull_copy(). */
static struct {
    struct mail chunks[CHUNKS_MAX];
    uint32_t count;
} copy;

static void forget_copy(void)
{
    while (copy.count > 0)
        mail_fini(&copy.chunks[--copy.count]);
}

static enum rig_fate intercept_copy(const struct message *message)
{
    if (message->kind != MESSAGE_SNAPSHOT)
        return RIG_ARRIVES;
    assert_in_range(copy.count, 0, CHUNKS_MAX - 1);
    mail_init(&copy.chunks[copy.count++], message);
    return RIG_LOST;
}

static void receive(uint32_t node, uint32_t from, const struct message *message)
{
    rig_event(rig, node,
              &(struct cluster_event){.kind = EVENT_MESSAGE,
                                      .received = {.node = rig->members[from].id,
                                                   .boot = rig->nodes[from].boot,
                                                   .message = message}});
}

/* Asks the leader for a new transfer. Returns the index of the state that it sends, or 0. */
static uint64_t pull_copy(void)
{
    forget_copy();
    rig->fate = intercept_copy;
    receive(leader(), 4, &(struct message){.kind = MESSAGE_SYSTEM_PULL});
    rig->fate = fate;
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
    rig->settings.cluster_id = 2;
    found(0);
    for (uint32_t i = 0; i < 10; i++) {
        change_a_setting();
        rig_run(rig, 10);
    }
    const uint64_t index = pull_copy();
    rig_fini(rig);
    (void)prepare(NULL);
    found(0);
    assert_in_range(cluster_system_index(core(4)), 1, index - 1);
    deliver_copy(4);
    assert_int_equal(cluster_settings(core(4))->cluster_id, 1);
}

TEST(a_replica_ignores_copies_until_it_has_lost_its_leader)
{
    found(0);
    const uint32_t node = (leader() + 1) % 3;
    const uint64_t known = cluster_system_index(core(node));
    rig->nodes[node].deaf_to = GROUP_SYSTEM;
    change_a_setting();
    rig_run(rig, 20);
    const uint64_t index = pull_copy();
    assert_in_range(index, known + 1, UINT64_MAX);
    deliver_copy(node);
    assert_int_equal(cluster_system_index(core(node)), known);
    RIG_AWAIT(rig, cluster_system_index(core(node)) >= index, PATIENCE_MS);
}

TEST(a_copy_does_not_replace_a_state_that_a_snapshot_is_reading)
{
    found(0);
    for (uint32_t number = 0; number < 4; number++) /* more than SNAPSHOT_CHUNKS_AHEAD */
        play_define(&play, wide_hunt(number, 0));
    const uint32_t node = (leader() + 1) % 3;
    rig_restart_taking(rig, node, 1 << 20);
    RIG_AWAIT(rig, snapshots_is_reading(core(node), GROUP_SYSTEM), PATIENCE_MS);
    rig->nodes[node].stuck = true;
    rig->nodes[node].deaf_to = GROUP_SYSTEM;
    const uint64_t known = cluster_system_index(core(node));
    change_a_setting();
    count_afresh();
    RIG_AWAIT(rig, seen.copies > 0, PATIENCE_MS);
    rig_run(rig, 500);
    assert_true(snapshots_is_reading(core(node), GROUP_SYSTEM));
    assert_int_equal(cluster_system_index(core(node)), known);
    rig->nodes[node].stuck = false;
    RIG_AWAIT(rig, cluster_system_index(core(node)) > known, PATIENCE_MS);
}

/* A process that was suspended may handle a message before it has noticed that it was deposed. */
TEST(a_copy_does_not_replace_a_state_that_is_being_sent_to_a_follower)
{
    rig->snapshot_bytes = 500;
    rig->caps.snapshot_send_window = 1;
    found(0);
    const uint32_t node = leader(), follower = (node + 1) % 3;
    rig_off(rig, follower);
    for (uint32_t i = 0; i < 100; i++) {
        change_a_setting();
        rig_run(rig, 50);
    }
    rig_restart(rig, follower);
    RIG_AWAIT(rig, snapshot_send_is_reading(core(node), GROUP_SYSTEM), PATIENCE_MS);
    rig->nodes[node].stalled = true;
    const uint64_t known = cluster_system_index(core(node));
    rig_run(rig, 5000);
    assert_in_range(pull_copy(), known + 1, UINT64_MAX);
    deliver_copy(node);
    assert_int_equal(cluster_system_index(core(node)), known);
    rig->nodes[node].stalled = false;
    await_agreement();
}

/* A node that joins or has restarted relies on finding itself in its first copy. */
TEST(a_transfer_in_progress_is_shared_only_until_the_member_list_changes)
{
    rig->caps.system_copy_chunks = 1;
    found(0);
    change_a_setting();
    rig_run(rig, 20);
    const uint64_t pinned = pull_copy();
    assert_int_equal(pinned, cluster_system_index(core(leader())));
    change_a_setting();
    rig_run(rig, 20);
    assert_int_equal(pull_copy(), pinned);
    rig_restart(rig, 3);
    RIG_AWAIT(rig, system_state_find_member(system_of(leader()), rig->members[3].id)->boot == 2,
              800);
    assert_int_equal(pull_copy(), 0);
    await_agreement();
}
