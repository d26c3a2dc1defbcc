/* tests/integration/test_directories.c -- Starting nodes with lost, rolled-back or copied data
 * directories. */
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/turn/identity.h"
#include "tests/lib/exit_code.h"
#include "tests/lib/process_cluster.h"
#include "tests/lib/scratch.h"
#include "tests/lib/test.h"

static struct nodes nodes;

static int begin(void **state)
{
    (void)state;
    nodes_init(&nodes);
    nodes_grow(&nodes);
    return 0;
}

static int end(void **state)
{
    (void)state;
    nodes_fini(&nodes);
    return 0;
}

TEST_FIXTURE(begin, end);

static void run(const char *program, const char *option, const char *from, const char *to)
{
    assert_int_equal(0, process_run((const char *const[]){program, option, from, to, NULL}));
}

/* Renames within a node's folder, where "data" is the data directory. */
static void move(const struct process *process, const char *from, const char *to)
{
    char source[PROCESS_PATH_BYTES];
    (void)snprintf(source, sizeof source, "%s", process_path(process, from));
    run("mv", "-T", source, process_path(process, to));
}

static void copy(const struct process *process, const char *from, const char *to)
{
    char source[PROCESS_PATH_BYTES];
    (void)snprintf(source, sizeof source, "%s", process_path(process, from));
    run("cp", "-a", source, process_path(process, to));
}

static void stop(struct process *process)
{
    process_signal(process, SIGTERM);
    assert_int_equal(0, process_wait(process, PROCESS_WAIT_MS));
}

TEST(a_founder_without_its_directory_founds_no_second_cluster)
{
    struct process *founder = &nodes.list[0];
    stop(founder);
    move(founder, "data", "away");
    nodes_launch(&nodes, 0, CLUSTER_PEER_PORT);
    assert_int_equal(EXIT_CONFIGURATION, process_wait(founder, PROCESS_WAIT_MS));
    assert_int_equal(1, process_count_said(founder, "refusing to found a second cluster"));
    assert_int_equal(1, process_count_said(founder, "belongs to an existing cluster"));
    assert_int_equal(1, process_count_said(founder, "founding a cluster"));
    run("rm", "-rf", "--", process_path(founder, "data"));
    move(founder, "away", "data");
    nodes_start(&nodes, 0, CLUSTER_PEER_PORT);
    nodes_wait_whole(&nodes);
}

/* The node rejoins by itself, as a new member under its old name, and catches up from the
 * others. */
TEST(a_rolled_back_directory_is_moved_aside_and_the_node_rejoins)
{
    struct process *node = &nodes.list[1];
    stop(node);
    copy(node, "data", "backup");
    for (uint32_t i = 0; i < 3; i++) {
        nodes_start(&nodes, 1, CLUSTER_PEER_PORT);
        stop(node);
    }
    run("rm", "-rf", "--", process_path(node, "data"));
    move(node, "backup", "data");
    nodes_launch(&nodes, 1, CLUSTER_PEER_PORT);
    process_await_said(node,
                       "this directory is older than what the cluster has heard of this node");
    process_await_said(node, "rejoining as a new member");
    process_wait_ready(node);
    nodes_wait_whole(&nodes);
}

TEST(a_copy_of_a_running_node_stays_out)
{
    struct process *node = &nodes.list[2];
    struct process twin;
    char data[PROCESS_PATH_BYTES + 16];
    process_init_as(&twin, "n4", "{}");
    copy(node, "data", "twin");
    (void)snprintf(data, sizeof data, "--set=node.data=%s", process_path(node, "twin"));
    process_launch(&twin, (const char *const[]){data, NULL});
    process_await_said(&twin, "this node");
    const uint64_t start = process_now_ms();
    while (process_count_said(&twin, "another process runs as this node") == 0 &&
           process_count_said(&twin, "this directory is older than") == 0) {
        if (process_now_ms() - start > PROCESS_WAIT_MS)
            fail_msg("the copy says: %s", process_said(&twin));
        (void)poll(NULL, 0, 50);
    }
    nodes_wait_whole(&nodes);
    assert_int_equal(0, process_count_said(node, "another process runs as this node"));
    process_fini(&twin);
}

/* Its replica has a number but no entry yet, so there is no stamp to compare the clock with. */
TEST_WITH(a_node_that_was_killed_while_it_joined_starts_again, NULL, NULL)
{
    struct scratch scratch;
    struct identity identity;
    scratch_init(&scratch, "joined");
    scratch_open(&scratch);
    assert_int_equal(STATUS_OK, identity_load(&identity, scratch.store, false, 1));
    identity_put_cluster(scratch.store, 77);
    store_hard_state(scratch.store, 0, 1, 0, 9);
    scratch_submit(&scratch);
    scratch_close(&scratch);
    struct process node;
    char data[PROCESS_PATH_BYTES + 16];
    process_init_as(&node, "n9", "{}");
    (void)snprintf(data, sizeof data, "--set=node.data=%s", scratch.folder);
    process_launch(&node, (const char *const[]){data, NULL});
    process_await_said(&node, "the data directory names no other node");
    stop(&node);
    process_fini(&node);
    (void)scratch_fini(&scratch);
}
