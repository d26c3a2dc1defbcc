/* The aged cluster of an earlier release is upgraded node by node, under load. Two nodes have no
 * replica of the system group, and each node must be ready before the next is stopped.
 *
 * CAIRN_FIRST_RELEASE and CAIRN_LEVEL_5_RELEASE: their cairnd, which tests/earlier/build makes;
 * without it a test is skipped. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <stdlib.h>
#include <unistd.h>

#include "tests/lib/process_aged.h"

#define PLAY_MS 200

static void use_release(struct fleet *fleet, const char *variable)
{
    fleet->program = getenv(variable);
    if (fleet->program == NULL || access(fleet->program, X_OK) != 0)
        skip();
}

/* From n5 down to n1; then a new node joins. */
static void upgrade_remaining(struct fleet *fleet)
{
    for (uint32_t number = AGED_NODES; number-- > 0;) {
        if (fleet->list[number].program == NULL)
            continue;
        fleet_begin_load(fleet, PLAY_MS);
        fleet_restart_as(fleet, number, NULL);
    }
    fleet->program = NULL;
    fleet_add(fleet, AGED_SETTINGS);
}

static void the_first_release_is_upgraded_beginning_with_nodes_without_replicas(void **state)
{
    struct fleet *fleet = *state;
    use_release(fleet, "CAIRN_FIRST_RELEASE");
    aged_build(fleet, AGED_FIXED_REPLICAS);
    upgrade_remaining(fleet);
    aged_check(fleet, AGED_NODES);
}

/* With this many hunts the release cannot restart the two nodes without the system group. */
static void upgrade_while_two_nodes_are_stuck(struct fleet *fleet)
{
    aged_reset(fleet);
    for (uint32_t number = 0; number < AGED_NODES; number++) {
        if (aged_holds_system_group(fleet, number))
            continue;
        process_await_said(&fleet->list[number], "going back to the cluster");
        process_kill(&fleet->list[number]);
        fleet->list[number].program = NULL;
        fleet_launch(fleet, number);
    }
    fleet_wait_all_ready(fleet);

    /* Until the level rises, a node can go back. */
    const uint32_t holder = aged_find_node(fleet, true);
    fleet_begin_load(fleet, PLAY_MS);
    fleet_restart_as(fleet, holder, NULL);
    fleet_restart_as(fleet, holder, fleet->program);
    upgrade_remaining(fleet);
    aged_check(fleet, AGED_NODES);
}

static bool has_left_level_5(struct fleet *fleet)
{
    json_t *page = fleet_get(fleet, 0, "/v1/cluster/level");
    const bool left = json_u64(page, "level") > 5;
    json_decref(page);
    return left;
}

static void level_5_is_upgraded_both_running_and_stuck(void **state)
{
    struct fleet *fleet = *state;
    use_release(fleet, "CAIRN_LEVEL_5_RELEASE");
    const char *const release = fleet->program;
    aged_build(fleet, AGED_REPLACED_NODE);
    upgrade_remaining(fleet);
    fleet_begin_load(fleet, PLAY_MS);
    json_decref(fleet_ask(fleet, 0, "POST", "/v1/cluster/level/raise", "", 200));
    fleet_await(fleet, "the next level", has_left_level_5);
    aged_check(fleet, aged_find_node(fleet, false));

    fleet->program = release;
    upgrade_while_two_nodes_are_stuck(fleet);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(
            the_first_release_is_upgraded_beginning_with_nodes_without_replicas, fleet_setup,
            fleet_teardown),
        cmocka_unit_test_setup_teardown(level_5_is_upgraded_both_running_and_stuck, fleet_setup,
                                        fleet_teardown),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
