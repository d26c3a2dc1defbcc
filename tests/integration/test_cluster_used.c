/* Clusters of real processes whose members were removed or have failed. */
#include <stdio.h>
#include <string.h>

#include "tests/lib/process_fleet.h"
#include "tests/lib/test.h"

#define SETTINGS "ranges: 8, epoch_ms: 400, players_max: 20000"

static bool has_only_links_to_members(struct fleet *fleet)
{
    struct link link;
    bool only = true;
    for (uint32_t i = 0; i < 3; i++) {
        link_init(&link);
        const struct answer page = http_exchange(&link, fleet->list[i].port, "GET", "/metrics", "");
        only &= strstr(page.body, "\ncairn_peer_links 2\n") != NULL;
        link_fini(&link);
    }
    return only;
}

TEST_FIXTURE(fleet_setup, fleet_teardown);

TEST(links_to_removed_members_are_closed)
{
    static const char settings[] = "ranges: 1, players_max: 1000";
    struct fleet *fleet = *state;
    fleet_found(fleet, 3, settings);
    fleet_await(fleet, "balance", fleet_is_balanced);
    for (uint32_t number = 3; number < 6; number++) {
        char target[64];
        fleet_add(fleet, settings);
        fleet_stop(fleet, number);
        (void)snprintf(target, sizeof target, "/v1/cluster/nodes/%s", fleet->names[number]);
        json_decref(fleet_request(fleet, 0, "DELETE", target, "", 200));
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
TEST(the_level_is_not_raised_without_nodes_that_a_quorum_needs)
{
    struct fleet *fleet = *state;
    fleet_found(fleet, 4, SETTINGS ", level: 14");
    fleet_await(fleet, "balance", fleet_is_balanced);
    process_kill(&fleet->list[2]);
    process_kill(&fleet->list[3]);
    fleet_await(fleet, "two failures", misses_two);
    const char *const orders[] = {"/v1/cluster/level/raise?without=n3,n4",
                                  "/v1/cluster/level/raise?without=n4"};
    for (size_t i = 0; i < sizeof orders / sizeof orders[0]; i++) {
        json_t *problem = fleet_request(fleet, 0, "POST", orders[i], "", 409);
        assert_string_equal(json_text_of(problem, "code"), "too_few_nodes");
        json_decref(problem);
    }
}
