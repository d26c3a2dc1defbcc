/* tests/sim/cluster/raft/test_group_compact.c -- Log compaction in a Raft group: restarting from a
 * snapshot, how far the log is compacted, and which replicas cannot catch up from it. */
#include <stdlib.h>

#include "tests/lib/test.h"
#include "tests/sim/lib/group_world.h"

#define GROUP 3

static struct group_world world;

static void submit(uint64_t node, uint32_t count)
{
    static uint64_t value;
    for (uint32_t i = 0; i < count; i++) {
        assert_int_equal(group_world_propose(&world, node, ++value, 64), STATUS_OK);
        group_world_run(&world, 2);
    }
}

static void found(uint32_t voters)
{
    group_world_init(&world, 11);
    group_world_found(&world, voters);
    group_world_elect(&world, 1);
    submit(1, 50);
    assert_true(group_world_run_until(&world, group_world_all_applied, 5000));
    group_world_run(&world, 200);
}

/* Returns the index of the last compacted entry of a non-empty log. */
static uint64_t compacted(const struct group *group)
{
    uint64_t index = 0;
    while (group_term_of(group, index + 1) == 0)
        index++;
    return index;
}

TEST(a_log_is_compacted_as_far_as_all_replicas_have_it)
{
    found(3);
    for (uint64_t node = 1; node <= 3; node++) {
        struct group_base base;
        group_snapshot_point(world.nodes[node].group, &base);
        const struct group_view view = group_world_view(&world, node);
        assert_int_equal(base.index, view.applied_index);
        assert_int_equal(base.term, group_term_of(world.nodes[node].group, base.index));
        assert_int_equal(base.replicas_index, 1);
        assert_int_equal(base.replicas.count, 3);
        group_world_compact(&world, node);
        assert_int_equal(group_base_index(world.nodes[node].group), base.index);
        /* The last entry is kept, because an append of the next one refers to it. */
        assert_int_equal(compacted(world.nodes[node].group), base.index - 1);
        assert_int_equal(group_term_of(world.nodes[node].group, base.index - 1), 0);
        assert_int_equal(group_term_of(world.nodes[node].group, base.index), base.term);
    }
    submit(1, 20);
    assert_true(group_world_run_until(&world, group_world_all_applied, 5000));
    /* Other replicas can lead with their compacted logs. */
    world.only_candidate = 2;
    assert_int_equal(group_world_transfer(&world, 1, 2), STATUS_OK);
    group_world_run(&world, 500);
    assert_int_equal(group_world_leader(&world), 2);
    submit(2, 20);
    assert_true(group_world_run_until(&world, group_world_all_applied, 5000));
    group_world_fini(&world);
}

TEST(entries_that_a_cut_off_replica_lacks_are_kept)
{
    found(3);
    group_world_isolate(&world, 3, true);
    const uint64_t has = group_world_view(&world, 3).last_index;
    submit(1, 40);
    group_world_compact(&world, 1);
    group_world_compact(&world, 2);
    assert_true(compacted(world.nodes[1].group) < has);
    assert_true(compacted(world.nodes[2].group) < has);
    group_world_isolate(&world, 3, false);
    group_world_elect(&world, 1);
    assert_true(group_world_run_until(&world, group_world_all_applied, 5000));
    assert_false(group_stranded(world.nodes[1].group, 3));
    /* Once it has caught up, the log is compacted without another snapshot. */
    group_world_run(&world, 500);
    assert_true(compacted(world.nodes[1].group) >= has);
    group_world_fini(&world);
}

/* Entries that one replica lacks are kept across one snapshot, but not across the next. */
TEST(compaction_waits_for_a_replica_for_one_snapshot_at_most)
{
    found(3);
    group_world_isolate(&world, 3, true);
    const uint64_t has = group_world_view(&world, 3).last_index;
    submit(1, 20);
    group_world_run(&world, 200);
    group_world_compact(&world, 1);
    const uint64_t first = group_base_index(world.nodes[1].group);
    assert_true(first > has);
    assert_true(compacted(world.nodes[1].group) < has);
    submit(1, 20);
    group_world_run(&world, 200);
    group_world_compact(&world, 1);
    assert_true(group_base_index(world.nodes[1].group) > first);
    assert_int_equal(compacted(world.nodes[1].group), first);
    assert_int_equal(group_term_of(world.nodes[1].group, first), 0);
    assert_int_not_equal(group_term_of(world.nodes[1].group, first + 1), 0);
    group_world_isolate(&world, 3, false);
    group_world_elect(&world, 1);
    group_world_run(&world, 500);
    assert_true(group_stranded(world.nodes[1].group, 3));
    group_world_fini(&world);
}

static void join_as_learner(uint64_t node)
{
    group_world_join(&world, node);
    const struct replica with[] = {{1, 1, REPLICA_VOTER},
                                   {2, 2, REPLICA_VOTER},
                                   {3, 3, REPLICA_VOTER},
                                   {node, node, REPLICA_LEARNER}};
    assert_int_equal(group_world_change(&world, 1, with, 4), STATUS_OK);
}

/* The whole log is still available, but would all have to be applied again. Returns its size in
 * bytes. */
static uint64_t bytes_when_one_joins(uint32_t whole_log_max, bool stranded)
{
    group_world_init(&world, 11);
    for (uint64_t node = 1; node <= 3; node++)
        world.nodes[node].whole_log_max = whole_log_max;
    group_world_found(&world, 3);
    group_world_elect(&world, 1);
    submit(1, 50);
    group_world_run(&world, 200);
    join_as_learner(4);
    group_world_run(&world, 1000);
    const uint64_t last = group_world_view(&world, 1).last_index;
    assert_int_equal(group_stranded(world.nodes[1].group, 4), stranded);
    assert_int_equal(group_world_view(&world, 4).last_index, stranded ? 0 : last);
    const uint64_t bytes = group_applied_bytes(world.nodes[1].group);
    group_world_fini(&world);
    return bytes;
}

TEST(a_new_replica_needs_a_snapshot_if_the_log_is_long)
{
    const uint32_t bytes = (uint32_t)bytes_when_one_joins(0, false);
    (void)bytes_when_one_joins(bytes, false);
    (void)bytes_when_one_joins(bytes / 2, true);
}

TEST(all_replicas_that_need_a_snapshot_are_reported)
{
    found(5);
    group_world_isolate(&world, 4, true);
    group_world_isolate(&world, 5, true);
    for (uint32_t i = 0; i < 2; i++) {
        submit(1, 20);
        group_world_run(&world, 200);
        group_world_compact(&world, 1);
    }
    group_world_isolate(&world, 4, false);
    group_world_isolate(&world, 5, false);
    group_world_elect(&world, 1);
    group_world_run(&world, 500);
    assert_true(group_stranded(world.nodes[1].group, 4));
    assert_true(group_stranded(world.nodes[1].group, 5));
    assert_false(group_stranded(world.nodes[1].group, 3));
    group_world_fini(&world);
}

/* A new term would restart the transfer, so a long one would never finish. */
TEST(a_quorum_that_awaits_a_snapshot_survives_lost_heartbeats)
{
    found(3);
    group_world_isolate(&world, 3, true);
    for (uint32_t i = 0; i < 2; i++) {
        submit(1, 20);
        group_world_run(&world, 200);
        group_world_compact(&world, 1);
    }
    group_world_isolate(&world, 3, false);
    group_world_run(&world, 500);
    group_world_crash(&world, 2);
    const uint64_t term = group_world_view(&world, 1).term;
    const uint64_t packets = world.packet_order, began_ms = world.now_ms;
    for (uint64_t lost = 1; lost <= 3; lost++) {
        group_world_cut(&world, 1, 3, true);
        group_world_run(&world, lost * GROUP_HEARTBEAT_MS);
        group_world_cut(&world, 1, 3, false);
        group_world_run(&world, 2000);
        assert_true(group_stranded(world.nodes[1].group, 3));
        assert_int_equal(group_world_view(&world, 1).term, term);
    }
    /* Two heartbeats and a rejection per interval: a rejection triggers no further heartbeat. */
    const uint64_t intervals = (world.now_ms - began_ms) / GROUP_HEARTBEAT_MS;
    assert_in_range(world.packet_order - packets, intervals, 4 * intervals);
    group_world_fini(&world);
}

TEST(a_newcomer_that_needs_a_snapshot_is_reported_and_blocks_no_commit)
{
    found(3);
    for (uint64_t node = 1; node <= 3; node++)
        group_world_compact(&world, node);
    group_world_join(&world, 4);
    const struct replica with[] = {{1, 1, REPLICA_VOTER},
                                   {2, 2, REPLICA_VOTER},
                                   {3, 3, REPLICA_VOTER},
                                   {4, 4, REPLICA_LEARNER}};
    assert_int_equal(group_world_change(&world, 1, with, 4), STATUS_OK);
    submit(1, 30);
    group_world_run(&world, 2000);
    const struct group_view leader = group_world_view(&world, 1);
    assert_int_equal(leader.role, GROUP_LEADER);
    assert_false(leader.broken);
    assert_true(group_stranded(world.nodes[1].group, 4));
    assert_int_equal(leader.commit_index, leader.last_index);
    const struct group_view newcomer = group_world_view(&world, 4);
    assert_false(newcomer.broken);
    assert_int_equal(newcomer.last_index, 0);
    /* It holds back further compaction, but the others make progress. */
    submit(1, 10);
    const struct replica without[] = {
        {1, 1, REPLICA_VOTER}, {2, 2, REPLICA_VOTER}, {3, 3, REPLICA_VOTER}};
    assert_int_equal(group_world_change(&world, 1, without, 3), STATUS_OK);
    submit(1, 10);
    assert_true(group_world_run_until(&world, group_world_all_applied, 5000));
    group_world_fini(&world);
}

/* ---- Starting. */

static const struct hard_state held = {.term = 4, .vote = 1, .replica = 1};

static struct group_base base_at(uint64_t index)
{
    return (struct group_base){
        .index = index,
        .term = 3,
        .replicas_index = 1,
        .replicas = {.count = 3,
                     .list = {{1, 1, REPLICA_VOTER}, {2, 2, REPLICA_VOTER}, {3, 3, REPLICA_VOTER}}},
    };
}

/* A start with a base (index 0: none) and `count` entries of term 3 from `first` on. */
static enum status start(uint64_t index, uint64_t first, uint32_t count,
                         struct group_view *ret_view)
{
    static struct flow flow;
    const struct group_config config = {
        .group = GROUP, .replica = 1, .seed = 1, .tail_bytes_max = 4096, .flow = &flow};
    struct group *group = group_new(&config);
    struct effects *effects = calloc(1, sizeof *effects);
    assert_non_null(effects);
    struct arena arena;
    arena_init(&arena);
    const struct group_base base = base_at(index);
    uint8_t change[REPLICA_SET_BYTES_MAX], nothing[8] = {0};
    const uint32_t change_bytes = replica_set_encode(&base.replicas, change);
    enum status status = index > 0 ? group_restore_base(group, &base) : STATUS_OK;
    if (status == STATUS_OK && count > 0)
        status = group_restore_first(group, first);
    for (uint64_t i = first; status == STATUS_OK && i < first + count; i++) {
        const struct log_entry entry = {
            .term = 3,
            .type = i == 1 ? ENTRY_CHANGE : ENTRY_COMMAND,
            .data = i == 1 ? change : nothing,
            .bytes = i == 1 ? change_bytes : 8,
        };
        status = group_restore(group, &entry);
    }
    const struct group_turn turn = {.write_seq = 1, .effects = effects, .arena = &arena};
    if (status == STATUS_OK)
        status = group_start(group, &turn, &held);
    if (status == STATUS_OK)
        group_view(group, ret_view);
    group_free(group);
    arena_fini(&arena);
    free(effects);
    return status;
}

TEST(a_restarted_log_continues_after_its_base)
{
    struct group_view view;
    /* Cases: no entries; entries right after the base; entries that overlap the snapshot. */
    assert_int_equal(start(100, 0, 0, &view), STATUS_OK);
    assert_int_equal(view.last_index, 100);
    assert_int_equal(view.applied_index, 100);
    assert_int_equal(view.commit_index, 100);
    assert_int_equal(view.replica_count, 3);
    assert_int_equal(start(100, 101, 20, &view), STATUS_OK);
    assert_int_equal(view.last_index, 120);
    assert_int_equal(view.commit_index, 100);
    assert_int_equal(start(100, 90, 31, &view), STATUS_OK);
    assert_int_equal(view.last_index, 120);
    assert_int_equal(view.applied_index, 100);
    assert_int_equal(start(100, 1, 100, &view), STATUS_OK);
    assert_int_equal(view.last_index, 100);
    assert_int_equal(start(0, 1, 5, &view), STATUS_OK);
}

TEST(a_log_that_is_not_contiguous_with_its_snapshot_is_rejected_as_corrupt)
{
    struct group_view view;
    /* Cases: a gap after the base; a log that ends before it; a compacted log without a base. */
    assert_int_equal(start(100, 102, 5, &view), STATUS_CORRUPT);
    assert_int_equal(start(100, 90, 5, &view), STATUS_CORRUPT);
    assert_int_equal(start(100, 90, 10, &view), STATUS_CORRUPT);
    assert_int_equal(start(100, 0, 5, &view), STATUS_CORRUPT);
    assert_int_equal(start(0, 2, 5, &view), STATUS_CORRUPT);
}
