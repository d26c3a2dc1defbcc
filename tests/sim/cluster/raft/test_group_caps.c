/* tests/sim/cluster/raft/test_group_caps.c -- A Raft group with more entries than its caps on
 * pending and cached entries allow. The entries are tiny, so that the byte limits are not reached.
 */
#include "cluster/raft/group_internal.h"
#include "tests/lib/test.h"
#include "tests/sim/lib/group_world.h"

#define ENTRY_BYTES 8

static struct group_world world;
static uint64_t leader, follower, submitted;

static void settle(void)
{
    assert_true(group_world_run_until(&world, group_world_all_applied, 10000));
}

static int set_up(void **state)
{
    (void)state;
    group_world_init(&world, 7);
    group_world_found(&world, 3);
    leader = group_world_await_leader(&world);
    follower = leader % 3 + 1;
    submitted = 0;
    settle();
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    group_world_fini(&world);
    return 0;
}

TEST_FIXTURE(set_up, tear_down);

static enum status submit(void)
{
    const enum status status = group_world_propose(&world, leader, submitted + 1, ENTRY_BYTES);
    submitted += status == STATUS_OK;
    return status;
}

static void commit_entries(uint32_t count)
{
    for (uint32_t i = 1; i <= count; i++) {
        assert_int_equal(submit(), STATUS_OK);
        if (i % 100 == 0)
            group_world_run(&world, 10);
    }
    group_world_run(&world, 100);
    assert_int_equal(world.nodes[leader].last_value, submitted);
}

static void assert_all_catch_up(void)
{
    settle();
    for (uint64_t node = 1; node <= 3; node++)
        assert_int_equal(world.nodes[node].last_value, submitted);
}

TEST(a_leader_rejects_entries_beyond_the_pending_cap_until_some_commit)
{
    for (uint32_t i = 0; i < GROUP_PENDING_ENTRIES_MAX; i++)
        assert_int_equal(submit(), STATUS_OK);
    assert_int_equal(submit(), STATUS_FULL);
    settle();
    assert_int_equal(submit(), STATUS_OK);
    assert_all_catch_up();
}

TEST(a_follower_with_a_stalled_disk_is_sent_one_window_of_entries)
{
    world.nodes[follower].disk.held = true;
    commit_entries(2 * GROUP_APPEND_ENTRIES_MAX);
    const struct group_view view = group_world_view(&world, follower);
    assert_in_range(view.last_index - view.durable_index, 1, GROUP_APPEND_ENTRIES_MAX);
    world.nodes[follower].disk.held = false;
    assert_all_catch_up();
}

/* Gives the follower the leader's next entries, regardless of the leader's window, and without
 * advancing its commit index. */
static void append_to_follower(uint32_t count)
{
    const struct group_view view = group_world_view(&world, follower);
    const struct group_disk *disk = &world.nodes[leader].disk;
    const struct group_message append = {
        .group = WORLD_GROUP,
        .type = GROUP_APPEND,
        .from = leader,
        .from_node = leader,
        .to = follower,
        .term = view.term,
        .append = {.previous_index = view.last_index,
                   .previous_term = group_disk_entry(disk, view.last_index)->term,
                   .commit = view.commit_index,
                   .entries = group_disk_entry(disk, view.last_index + 1),
                   .count = count},
    };
    group_world_inject(&world, follower, &append);
    group_world_run(&world, 20);
}

TEST(a_follower_ignores_entries_beyond_the_pending_cap)
{
    group_world_isolate(&world, follower, true);
    commit_entries(GROUP_PENDING_ENTRIES_MAX + 1);
    world.nodes[follower].disk.held = true;
    for (uint32_t i = 0; i < GROUP_PENDING_ENTRIES_MAX; i += GROUP_APPEND_ENTRIES_MAX)
        append_to_follower(GROUP_APPEND_ENTRIES_MAX);
    append_to_follower(1);
    const struct group_view view = group_world_view(&world, follower);
    assert_int_equal(view.last_index - view.durable_index, GROUP_PENDING_ENTRIES_MAX);
    world.nodes[follower].disk.held = false;
    group_world_isolate(&world, follower, false);
    assert_all_catch_up();
}

TEST(entries_beyond_the_tail_are_read_from_the_log_for_a_follower)
{
    group_world_isolate(&world, follower, true);
    commit_entries(GROUP_TAIL_ENTRIES_MAX + 1000);
    assert_int_equal(group_tail_bytes(world.nodes[leader].group),
                     GROUP_TAIL_ENTRIES_MAX * ENTRY_BYTES);
    assert_int_equal(world.log_reads, 0);
    group_world_isolate(&world, follower, false);
    assert_all_catch_up();
    assert_true(world.log_reads > 0);
}

TEST(unapplied_entries_beyond_twice_the_tail_are_read_from_the_log)
{
    const uint32_t count = 2 * GROUP_TAIL_ENTRIES_MAX + GROUP_APPEND_ENTRIES_MAX;
    group_world_isolate(&world, follower, true);
    commit_entries(count);
    for (uint32_t i = 0; i < count; i += GROUP_APPEND_ENTRIES_MAX)
        append_to_follower(GROUP_APPEND_ENTRIES_MAX);
    assert_int_equal(group_world_view(&world, follower).durable_index,
                     group_world_view(&world, leader).last_index);
    assert_int_equal(group_tail_bytes(world.nodes[follower].group),
                     2 * GROUP_TAIL_ENTRIES_MAX * ENTRY_BYTES);
    group_world_isolate(&world, follower, false);
    assert_all_catch_up();
}
