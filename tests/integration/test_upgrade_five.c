/* Five nodes of an earlier release are upgraded one by one. Two of them have no replica of the
 * system group, and each node must be ready before the next is stopped.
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

#include "tests/lib/process_fleet.h"

#define SETTINGS "ranges: 8, epoch_ms: 400, players_max: 20000"
#define PLAY_MS  200

static void use_release(struct fleet *fleet, const char *variable)
{
    fleet->program = getenv(variable);
    if (fleet->program == NULL || access(fleet->program, X_OK) != 0)
        skip();
}

static bool has_three_voters(struct fleet *fleet)
{
    json_t *cluster = fleet_get(fleet, 0, "/v1/cluster");
    const json_t *ranges = json_object_get(cluster, "ranges");
    bool all = true;
    for (size_t i = 0; i < json_array_size(ranges); i++)
        all &= json_array_size(json_object_get(json_array_get(ranges, i), "voters")) == 3;
    json_decref(cluster);
    return all;
}

/* The first three hold the system group. */
static void found_five(struct fleet *fleet)
{
    fleet_found(fleet, 3, SETTINGS);
    fleet_await(fleet, "three voters", has_three_voters);
    fleet_add(fleet, SETTINGS);
    fleet_add(fleet, SETTINGS);
    load_put_hunt(&fleet->list[0]);
}

static void upgrade_backwards_from(struct fleet *fleet, uint32_t first)
{
    for (uint32_t number = first + 1; number-- > 0;) {
        fleet_restart_as(fleet, number, NULL);
        fleet_play(fleet, PLAY_MS);
    }
    fleet->program = NULL;
    fleet_add(fleet, SETTINGS);
    fleet_play(fleet, PLAY_MS);
    fleet_compare(fleet, fleet->count - 1);
}

static void the_first_release_is_upgraded_beginning_with_nodes_without_replicas(void **state)
{
    struct fleet *fleet = *state;
    use_release(fleet, "CAIRN_FIRST_RELEASE");
    found_five(fleet);
    fleet_put_hunts(fleet, 4, 1);
    fleet_play(fleet, PLAY_MS);
    upgrade_backwards_from(fleet, 4);
}

/* With this many hunts the release cannot restart the last two nodes. */
static void level_5_is_upgraded_while_two_nodes_are_stuck(void **state)
{
    struct fleet *fleet = *state;
    use_release(fleet, "CAIRN_LEVEL_5_RELEASE");
    found_five(fleet);
    fleet_await(fleet, "balance", fleet_is_balanced);
    fleet_put_hunts(fleet, 6, 2);
    fleet_play(fleet, PLAY_MS);
    for (uint32_t i = 0; i < 5; i++)
        process_kill(&fleet->list[i]);
    for (uint32_t i = 0; i < 5; i++)
        fleet_launch(fleet, i);
    process_await_said(&fleet->list[4], "going back to the cluster");
    for (uint32_t number = 3; number < 5; number++) {
        process_kill(&fleet->list[number]);
        fleet->list[number].program = NULL;
        fleet_launch(fleet, number);
    }
    for (uint32_t i = 0; i < 5; i++)
        process_wait_ready(&fleet->list[i]);

    /* Until the level rises, a node can go back. */
    fleet_restart_as(fleet, 2, NULL);
    fleet_restart_as(fleet, 2, fleet->program);
    upgrade_backwards_from(fleet, 2);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(
            the_first_release_is_upgraded_beginning_with_nodes_without_replicas, fleet_setup,
            fleet_teardown),
        cmocka_unit_test_setup_teardown(level_5_is_upgraded_while_two_nodes_are_stuck, fleet_setup,
                                        fleet_teardown),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
