/* tests/sim/cluster/step/nodes/test_system_changes.c -- Nodes without a replica of the system
 * group: they receive its log entries, and a full copy only when those do not suffice. */
#include "cluster/step/nodes/system_changes.h"
#include "proto/peer_message.h"
#include "tests/lib/test.h"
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
    rig->settings.replicas = 3;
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
