/* Clusters of real processes that have been used: they have many hunts and versions, nodes without
 * a replica of the system group, and former members. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <signal.h>
#include <stdio.h>
#include <string.h>

#include "tests/lib/folder.h"
#include "tests/lib/process_fleet.h"

#define SETTINGS "ranges: 8, epoch_ms: 400, players_max: 20000"
#define PLAY_MS  300

static void a_cluster_with_many_hunts_grows_restarts_and_replaces_a_disk(void **state)
{
    struct fleet *fleet = *state;
    fleet_found(fleet, 3, SETTINGS);
    load_put_hunt(&fleet->list[0]);
    fleet_put_hunts(fleet, 6, 2);
    fleet_play(fleet, PLAY_MS);
    fleet_add(fleet, SETTINGS);
    fleet_add(fleet, SETTINGS);
    fleet_await(fleet, "balance", fleet_is_balanced);
    fleet_play(fleet, PLAY_MS);

    for (uint32_t i = 0; i < fleet->count; i++)
        process_kill(&fleet->list[i]);
    for (uint32_t i = 0; i < fleet->count; i++)
        fleet_launch(fleet, i);
    for (uint32_t i = 0; i < fleet->count; i++)
        process_wait_ready(&fleet->list[i]);
    fleet_play(fleet, PLAY_MS);

    struct process *last = &fleet->list[4];
    process_kill(last);
    assert_int_equal(folder_remove(process_path(last, "data")), 0);
    fleet_launch(fleet, 4);
    process_wait_ready(last);
    fleet_play(fleet, PLAY_MS);
    fleet_compare(fleet, 4);
}

static bool has_only_links_to_members(struct fleet *fleet)
{
    struct link link;
    bool only = true;
    for (uint32_t i = 0; i < 3; i++) {
        link_init(&link);
        const struct answer page = http_ask(&link, fleet->list[i].port, "GET", "/metrics", "");
        only &= strstr(page.body, "\ncairn_peer_links 2\n") != NULL;
        link_fini(&link);
    }
    return only;
}

static void links_to_removed_members_are_closed(void **state)
{
    static const char settings[] = "ranges: 1, players_max: 1000";
    struct fleet *fleet = *state;
    fleet_found(fleet, 3, settings);
    fleet_await(fleet, "balance", fleet_is_balanced);
    for (uint32_t number = 3; number < 6; number++) {
        char target[64];
        fleet_add(fleet, settings);
        process_signal(&fleet->list[number], SIGTERM);
        assert_int_equal(process_wait(&fleet->list[number], PROCESS_WAIT_MS), 0);
        (void)snprintf(target, sizeof target, "/v1/cluster/nodes/%s", fleet->names[number]);
        json_decref(fleet_ask(fleet, 0, "DELETE", target, "", 200));
    }
    fleet_await(fleet, "links to close", has_only_links_to_members);

    fleet_launch(fleet, 5);
    process_await_said(&fleet->list[5], "this node was removed");
}

static bool misses_two(struct fleet *fleet)
{
    json_t *cluster = fleet_get(fleet, 0, "/v1/cluster");
    const json_t *members = json_object_get(cluster, "members");
    uint32_t failed = 0;
    for (size_t i = 0; i < json_array_size(members); i++)
        failed += strcmp(json_text_of(json_array_get(members, i), "state"), "failed") == 0;
    json_decref(cluster);
    return failed == 2;
}

/* Of four nodes, any two are the quorum of some range. */
static void the_level_is_not_raised_without_nodes_that_a_quorum_needs(void **state)
{
    struct fleet *fleet = *state;
    fleet_found(fleet, 4, SETTINGS ", level: 5");
    fleet_await(fleet, "balance", fleet_is_balanced);
    process_kill(&fleet->list[2]);
    process_kill(&fleet->list[3]);
    fleet_await(fleet, "two failures", misses_two);
    const char *const orders[] = {"/v1/cluster/level/raise?without=n3,n4",
                                  "/v1/cluster/level/raise?without=n4"};
    for (size_t i = 0; i < sizeof orders / sizeof orders[0]; i++) {
        json_t *problem = fleet_ask(fleet, 0, "POST", orders[i], "", 409);
        assert_string_equal(json_text_of(problem, "code"), "too_few_nodes");
        json_decref(problem);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(
            a_cluster_with_many_hunts_grows_restarts_and_replaces_a_disk, fleet_setup,
            fleet_teardown),
        cmocka_unit_test_setup_teardown(links_to_removed_members_are_closed, fleet_setup,
                                        fleet_teardown),
        cmocka_unit_test_setup_teardown(the_level_is_not_raised_without_nodes_that_a_quorum_needs,
                                        fleet_setup, fleet_teardown),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
