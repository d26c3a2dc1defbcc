/* The aged cluster of the previous release is upgraded node by node, under load. Two nodes have no
 * replica of the system group, and each node must be ready before the next is stopped. One node
 * goes back, and a new one joins before the level rises.
 *
 * CAIRN_PREVIOUS_RELEASE: its cairnd, built by tests/earlier/build. Without it the test is skipped.
 */
#include <stdlib.h>
#include <unistd.h>

#include "cluster/values/levels.h"
#include "tests/lib/process_aged.h"
#include "tests/lib/test.h"

#define PLAY_MS 200

static void restart_under_load(struct fleet *fleet, uint32_t number, const char *program)
{
    fleet_begin_load(fleet, PLAY_MS);
    fleet_restart_as(fleet, number, program);
}

static bool all_are_at_the_newest_level(struct fleet *fleet)
{
    bool all = true;
    for (uint32_t number = 0; number < fleet->count; number++) {
        json_t *page = fleet_get(fleet, number, "/v1/cluster/level");
        all &= json_u64(page, "level") == LEVEL_NEWEST;
        json_decref(page);
    }
    return all;
}

TEST_WITH(an_aged_cluster_is_upgraded_and_keeps_its_history, fleet_setup, fleet_teardown)
{
    struct fleet *fleet = *state;
    fleet->program = getenv("CAIRN_PREVIOUS_RELEASE");
    if (fleet->program == nullptr || access(fleet->program, X_OK) != 0)
        skip();
    aged_build(fleet);
    const uint32_t holder = aged_find_node(fleet, true);
    restart_under_load(fleet, aged_find_node(fleet, false), nullptr);
    restart_under_load(fleet, holder, nullptr);
    restart_under_load(fleet, holder, fleet->program);
    aged_check(fleet, holder);

    for (uint32_t number = AGED_NODES; number-- > 0;) {
        if (fleet->list[number].program != nullptr)
            restart_under_load(fleet, number, nullptr);
    }
    fleet->program = nullptr;
    fleet_add(fleet, AGED_SETTINGS);
    json_decref(fleet_request(fleet, 0, "POST", "/v1/cluster/level/raise", "", 200));
    fleet_await(fleet, "the newest level", all_are_at_the_newest_level);
    aged_check(fleet, AGED_NODES);
    for (uint32_t number = 0; number < fleet->count; number++)
        process_assert_named_no_link(&fleet->list[number]);
}
