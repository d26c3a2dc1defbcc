/* Operators at the limits: a cluster that cannot shrink further, a hunt near the size limit, and
 * nodes without a replica of the system group. */
#include <poll.h>
#include <stdio.h>
#include <string.h>

#include "tests/lib/process_fleet.h"
#include "tests/lib/process_trio.h"
#include "tests/lib/test.h"

#define NODES "/v1/cluster/nodes/"

/* Repeats the request until the response has this status and text. */
static void await_answer(const struct process *process, const char *method, const char *target,
                         int status, const char *part)
{
    const uint64_t until = process_now_ms() + PROCESS_WAIT_MS;
    struct link link;
    link_init(&link);
    for (;; (void)poll(NULL, 0, 50)) {
        const struct answer answer = http_exchange(&link, process->port, method, target, "");
        if (answer.status == status && strstr(answer.body, part) != NULL)
            break;
        if (process_now_ms() > until)
            fail_msg("%s %s: %d %s", method, target, answer.status, answer.body);
    }
    link_fini(&link);
}

TEST_FIXTURE(fleet_setup, fleet_teardown);

TEST_WITH(a_rejected_drain_gives_advice_that_can_be_followed, trio_setup, trio_teardown)
{
    struct trio *trio = *state;
    const struct process *first = &trio->nodes.list[0];
    nodes_grow(&trio->nodes);
    await_answer(first, "POST", NODES "n3/drain", 409, "--force");
    await_answer(first, "POST", NODES "n3/drain?force=true", 200, "copies_stay");
    await_answer(first, "POST", NODES "n2/drain?force=true", 409, "undrain or add a node");
    process_kill(&trio->nodes.list[2]);
    await_answer(first, "DELETE", NODES "n3", 200, "removed");
    await_answer(first, "POST", NODES "n2/drain?force=true", 409, "cairnd --restore");
    await_answer(first, "POST", NODES "n2/drain", 409, "cairnd --restore");
}

/* About 950 kB, and well above 1 MiB as indented JSON. */
static void write_large_hunt(const char *path)
{
    FILE *file = fopen(path, "w");
    assert_non_null(file);
    (void)fputs("hunt: large\nplane: flat\ntreasures:\n", file);
    for (int i = 0; i < 1024; i++) {
        (void)fprintf(file, "- {id: t%019d, at: {x: %d, y: 0}, radius: 1, points: 1, hint: h%0480d",
                      i, 10 * i, i);
        for (int before = 1; i >= 16 && before <= 16; before++)
            (void)fprintf(file, "%st%019d", before == 1 ? ", requires: [" : ", ", i - before);
        (void)fputs(i >= 16 ? "]}\n" : "}\n", file);
    }
    assert_int_equal(fclose(file), 0);
}

TEST_WITH(a_large_hunt_is_printed_so_that_it_can_be_put_again, trio_setup, trio_teardown)
{
    static const char script[] =
        "cd \"$1\" && ctl() { \"$CAIRN_BIN/cairnctl\" --node \"$node\" \"$@\"; } && node=$2 && "
        "ctl hunts put large.yaml >/dev/null && ctl hunts get large >large.json && "
        "ctl hunts put large.json >/dev/null";
    struct trio *trio = *state;
    const struct process *process = &trio->nodes.list[0];
    char url[32];
    nodes_start(&trio->nodes, 0, CLUSTER_PEER_PORT);
    write_large_hunt(process_path(process, "large.yaml"));
    (void)snprintf(url, sizeof url, "http://127.0.0.1:%u", process->port);
    const char *const arguments[] = {"sh", "-c", script, "sh", process->folder, url, NULL};
    assert_int_equal(process_run(arguments), 0);
}

/* Two of five nodes query the holders of the system group in turn. */
TEST(every_node_reaches_the_leader_of_the_system_group_at_the_first_try)
{
    struct fleet *fleet = *state;
    struct link link;
    fleet_found(fleet, 5, "ranges: 4");
    fleet_await(fleet, "the replicas are balanced", fleet_is_balanced);
    for (uint32_t round = 0; round < 10; round++, (void)poll(NULL, 0, 100)) {
        for (uint32_t i = 0; i < fleet->count; i++) {
            link_init(&link);
            const struct answer answer =
                http_exchange(&link, fleet->list[i].port, "GET", "/v1/hunts/none", "");
            if (answer.status != 404)
                fail_msg("%s: %d %s", fleet->names[i], answer.status, answer.body);
            link_fini(&link);
        }
    }
}

/* A node is known to be dead before its ranges are known to have new leaders. */
static void remove_during_failover(struct fleet *fleet, uint32_t through)
{
    struct link link;
    struct answer answer;
    fleet_found(fleet, 4, "ranges: 16");
    fleet_await(fleet, "the replicas are balanced", fleet_is_balanced);
    await_answer(&fleet->list[3], "GET", "/v1/cluster", 200, "\"leader\":\"n4\"");
    process_kill(&fleet->list[3]);
    link_init(&link);
    const uint64_t until = process_now_ms() + PROCESS_WAIT_MS;
    do
        answer = http_exchange(&link, fleet->list[through].port, "DELETE", NODES "n4", "");
    while (strstr(answer.body, "node_alive") != NULL && process_now_ms() < until);
    if (answer.status != 200)
        fail_msg("%d %s", answer.status, answer.body);
    link_fini(&link);
}

TEST(a_removal_waits_for_the_failover)
{
    remove_during_failover(*state, 0);
}

TEST(a_forwarded_removal_waits_for_the_failover)
{
    remove_during_failover(*state, 1);
}
