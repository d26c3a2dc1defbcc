/* Members without any replica, or without one of the system group, restart like any other, even if
 * their configuration names no live node. */
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tests/lib/process_cluster.h"
#include "tests/lib/process_http.h"
#include "tests/lib/test.h"

#define JOINED "in the cluster now"

/* Returns the number of members that the node knows. */
static size_t count_members(const struct process *process)
{
    struct link link;
    link_init(&link);
    assert_true(link_open_in(&link, process->network, process->port));
    const struct answer answer = http_exchange(&link, process->port, "GET", "/v1/cluster", "");
    assert_int_equal(answer.status, 200);
    json_t *cluster = json_loadb(answer.body, answer.bytes, 0, NULL);
    const json_t *members = json_object_get(cluster, "members");
    const size_t count = json_array_size(members);
    link_fini(&link);
    json_decref(cluster);
    return count;
}

/* Starts the node at a new address, and waits until it sees `members` members. */
static void comes_back(struct process *process, const char *const *arguments, size_t members)
{
    process_launch(process, arguments);
    process_wait_ready(process);
    assert_int_equal(count_members(process), members);
}

static void stops(struct process *process)
{
    process_signal(process, SIGTERM);
    assert_int_equal(process_wait(process, PROCESS_WAIT_MS), 0);
}

static const char *const nobody_named[] = {"--set=cluster.join=[]", NULL};

TEST(a_node_without_the_system_group_rejoins_after_each_restart)
{
    struct nodes nodes;
    struct process fourth;
    char joins[PROCESS_PATH_BYTES + 16];
    nodes_init(&nodes);
    nodes_grow(&nodes);
    (void)snprintf(joins, sizeof joins, "{ join: ['%s'] }", nodes.list[0].peer);
    process_init_as(&fourth, "n4", joins);
    comes_back(&fourth, NULL, 4);
    stops(&fourth);
    comes_back(&fourth, NULL, 4);
    process_kill(&fourth);
    comes_back(&fourth, nobody_named, 4);
    /* The node that it joined through is down. */
    process_kill(&nodes.list[0]);
    process_kill(&fourth);
    comes_back(&fourth, NULL, 4);
    /* It has no replica of the system group, so it fetched the cluster's state at every start. */
    assert_int_equal(process_count_said(&fourth, JOINED), 4);
    process_fini(&fourth);
    nodes_fini(&nodes);
}

TEST(the_second_of_two_nodes_rejoins_after_a_restart)
{
    struct process first, second;
    char joins[PROCESS_PATH_BYTES + 16];
    process_init(&first);
    process_start(&first);
    (void)snprintf(joins, sizeof joins, "{ join: ['%s'] }", first.peer);
    process_init_as(&second, "n2", joins);
    comes_back(&second, NULL, 2);
    stops(&second);
    comes_back(&second, nobody_named, 2);
    process_fini(&second);
    process_fini(&first);
}

/* The others may have created hunts that it does not know. */
TEST(an_isolated_node_answers_503_for_an_unknown_hunt)
{
    struct nodes nodes;
    struct link link;
    nodes_init(&nodes);
    nodes_grow(&nodes);
    link_init(&link);
    for (uint32_t i = 1; i < CLUSTER_NODES; i++)
        process_kill(&nodes.list[i]);
    const struct process *left = &nodes.list[0];
    const uint64_t start = process_now_ms();
    /* While it is the leader, it knows all hunts. */
    struct answer answer = http_exchange(&link, left->port, "GET", "/v1/hunts/unheard-of", "");
    while (answer.status == 404) {
        if (process_now_ms() - start > PROCESS_WAIT_MS)
            fail_msg("%s goes on denying it; it said: %s", left->name, process_said(left));
        (void)poll(NULL, 0, 50);
        answer = http_exchange(&link, left->port, "GET", "/v1/hunts/unheard-of", "");
    }
    assert_int_equal(answer.status, 503);
    link_fini(&link);
    nodes_fini(&nodes);
}

/* The snapshot threshold is smaller than the definition below. */
static const char *const often[] = {"--set=disk.snapshot_bytes=4096", NULL};

static void put_long_hunt(const struct process *process)
{
    static char text[1 << 15];
    struct link link;
    size_t used = (size_t)snprintf(text, sizeof text, "hunt: long\nplane: flat\ntreasures:\n");
    for (int i = 0; i < 300; i++)
        used += (size_t)snprintf(text + used, sizeof text - used,
                                 "  - { id: treasure-%d, at: { x: %d, y: 0 }, radius: 1, "
                                 "points: 1 }\n",
                                 i, i * 10);
    assert_true(used < sizeof text);
    link_init(&link);
    int status = 0;
    /* A leader change may lose the response; the upload is then pending or complete. */
    while (status != 200) {
        status = http_exchange(&link, process->port, "PUT", "/v1/hunts/long", text).status;
        assert_true(status == 200 || status == 503 || status == 504 || status == 409);
        (void)poll(NULL, 0, 50);
    }
    while (http_exchange(&link, process->port, "GET", "/v1/hunts/long", "").status != 200)
        (void)poll(NULL, 0, 50);
    link_fini(&link);
}

/* Reads the current HTTP port from the log, since the node prints no ready line. */
static uint16_t port_said(const struct process *process)
{
    static const char before[] = "serving HTTP http=127.0.0.1:";
    const char *last = NULL;
    for (const char *at = process_said(process); (at = strstr(at, before)) != NULL; last = at)
        at += sizeof before - 1;
    assert_non_null(last);
    return (uint16_t)strtoul(last, NULL, 10);
}

/* Its snapshot was taken when the hunt was proposed, and no peer is there to report the result. */
TEST(a_node_that_has_not_caught_up_answers_503_for_a_hunt_that_it_saw_proposed)
{
    struct nodes nodes;
    struct link link;
    nodes_init(&nodes);
    nodes.arguments = often;
    nodes_grow(&nodes);
    put_long_hunt(&nodes.list[0]);
    for (uint32_t i = 0; i < CLUSTER_NODES; i++)
        process_kill(&nodes.list[i]);
    nodes_launch(&nodes, 0, CLUSTER_PEER_PORT);
    process_await_said(&nodes.list[0], "read snapshots and log");
    link_init(&link);
    const struct answer answer =
        http_exchange(&link, port_said(&nodes.list[0]), "DELETE", "/v1/hunts/long/pause", "");
    assert_int_equal(answer.status, 503);
    link_fini(&link);
    nodes_fini(&nodes);
}

/* --- Back too late ---------------------------------------------------------------------------- */

static const char *const impatient[] = {"--set=cluster.replace_after_ms=1000", NULL};

#define MADE    "created a replica of"
#define DROPPED "removed the replica of"

static bool is_listed(const json_t *names, const char *name)
{
    size_t i;
    const json_t *each;
    json_array_foreach(names, i, each)
    {
        if (strcmp(json_string_value(each), name) == 0)
            return true;
    }
    return false;
}

/* Returns true if every range has three voters, none of which is `gone`. */
static bool is_replaced(struct nodes *nodes, const char *gone)
{
    json_t *cluster = nodes_get(nodes, 0, "/v1/cluster", NULL);
    size_t i, replaced = 0;
    const json_t *range;
    json_array_foreach(json_object_get(cluster, "ranges"), i, range)
    {
        const json_t *voters = json_object_get(range, "voters");
        replaced += json_array_size(voters) == 3 && !is_listed(voters, gone);
    }
    json_decref(cluster);
    return replaced == CLUSTER_RANGES;
}

static void wait_until_said(const struct process *process, const char *what, uint32_t times)
{
    const uint64_t start = process_now_ms();
    while (process_count_said(process, what) < times) {
        if (process_now_ms() - start > PROCESS_WAIT_MS)
            fail_msg("%s does not say so often: %s; it said: %s", process->name, what,
                     process_said(process));
        (void)poll(NULL, 0, 50);
    }
}

TEST(a_replaced_node_that_returns_drops_its_old_replicas_and_gets_new_ones)
{
    struct nodes nodes;
    struct process fourth;
    char joins[PROCESS_PATH_BYTES + 16];
    nodes_init(&nodes);
    nodes.arguments = impatient;
    nodes_grow(&nodes);
    (void)snprintf(joins, sizeof joins, "{ join: ['%s'] }", nodes.list[0].peer);
    process_init_as(&fourth, "n4", joins);
    comes_back(&fourth, NULL, 4);
    struct process *third = &nodes.list[2];
    assert_int_equal(process_count_said(third, MADE), CLUSTER_RANGES + 1);
    process_kill(third);
    const uint64_t start = process_now_ms();
    while (!is_replaced(&nodes, third->name)) {
        if (process_now_ms() - start > PROCESS_WAIT_MS)
            fail_msg("%s is not replaced; %s said: %s", third->name, fourth.name,
                     process_said(&fourth));
        (void)poll(NULL, 0, 50);
    }
    nodes_start(&nodes, 2, CLUSTER_PEER_PORT);
    /* Its old replicas were dropped, before or after the kill. New ones follow, with new
     * numbers. */
    wait_until_said(third, DROPPED, CLUSTER_RANGES + 1);
    wait_until_said(third, MADE, CLUSTER_RANGES + 2);
    stops(third);
    nodes_start(&nodes, 2, CLUSTER_PEER_PORT);
    process_fini(&fourth);
    nodes_fini(&nodes);
}
