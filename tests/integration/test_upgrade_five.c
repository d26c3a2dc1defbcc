/* The aged cluster of an earlier release is upgraded node by node, under load. Two nodes have no
 * replica of the system group, and each node must be ready before the next is stopped. With --long,
 * every release is upgraded, and the features that came later are used.
 *
 * CAIRN_FIRST_RELEASE, CAIRN_LEVEL_5_RELEASE and CAIRN_LATEST_RELEASE: their cairnd, which
 * tests/earlier/build makes; without it a test is skipped. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cluster/values/levels.h"
#include "tests/lib/process_aged.h"
#include "tests/lib/test.h"

#define PLAY_MS 200

static void use_release(struct fleet *fleet, const char *variable)
{
    fleet->program = getenv(variable);
    if (fleet->program == NULL || access(fleet->program, X_OK) != 0)
        skip();
}

static void restart_under_load(struct fleet *fleet, uint32_t number, const char *program)
{
    fleet_begin_load(fleet, PLAY_MS);
    fleet_restart_as(fleet, number, program);
}

/* From n5 down to the node `last`. */
static void upgrade_down_to(struct fleet *fleet, uint32_t last)
{
    for (uint32_t number = AGED_NODES; number-- > last;) {
        if (fleet->list[number].program != NULL)
            restart_under_load(fleet, number, NULL);
    }
}

static bool all_are_at_the_newest_level(struct fleet *fleet)
{
    bool all = true;
    for (uint32_t number = 0; number < fleet->count; number++) {
        json_t *page = fleet_get(fleet, number, "/v1/cluster/level");
        all &= json_u64(page, "level") == RULES_NEWEST;
        json_decref(page);
    }
    return all;
}

/* Upgrades the remaining nodes, adds a new one, and raises the level. */
static void finish_upgrade(struct fleet *fleet)
{
    upgrade_down_to(fleet, 0);
    fleet->program = NULL;
    fleet_add(fleet, AGED_SETTINGS);
    json_decref(fleet_ask(fleet, 0, "POST", "/v1/cluster/level/raise", "", 200));
    fleet_await(fleet, "the newest level", all_are_at_the_newest_level);
    aged_check(fleet, AGED_NODES);
}

TEST_FIXTURE(fleet_setup, fleet_teardown);

static bool long_run; /* --long */

static bool is_long(void)
{
    return long_run;
}

static bool is_short(void)
{
    return !long_run;
}

/* With this many hunts the release cannot restart the two nodes without the system group. */
TEST_IF(level_5_is_upgraded_while_two_nodes_are_stuck, is_long)
{
    struct fleet *fleet = *state;
    use_release(fleet, "CAIRN_LEVEL_5_RELEASE");
    aged_build(fleet, AGED_REPLACED_NODE);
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
    restart_under_load(fleet, holder, NULL);
    restart_under_load(fleet, holder, fleet->program);
    finish_upgrade(fleet);
}

/* Runs a step of upgrade_features.py on the nodes of this build. */
static void run_features(struct fleet *fleet, const char *step)
{
    char nodes[AGED_NODES + 1][PROCESS_PATH_BYTES + 8];
    const char *command[AGED_NODES + 4] = {"tests/integration/upgrade_features.py", step};
    size_t count = 2;
    assert_true(fleet->count <= AGED_NODES + 1);
    for (uint32_t i = 0; i < fleet->count; i++) {
        const struct process *process = &fleet->list[i];
        if (process->program != NULL)
            continue;
        (void)snprintf(nodes[i], sizeof nodes[i], "%u:%s", (unsigned)process->port,
                       process->folder);
        command[count++] = nodes[i];
    }
    if (process_run(command) != 0)
        fail_msg("upgrade_features.py %s failed", step);
}

TEST_IF(hunts_change_during_and_after_an_upgrade_from_the_latest_release, is_short)
{
    struct fleet *fleet = *state;
    use_release(fleet, "CAIRN_LATEST_RELEASE");
    aged_build(fleet, AGED_REPLACED_NODE);
    const uint32_t holder = aged_find_node(fleet, true);
    restart_under_load(fleet, aged_find_node(fleet, false), NULL);
    restart_under_load(fleet, holder, NULL);
    run_features(fleet, "change");
    restart_under_load(fleet, holder, fleet->program);
    finish_upgrade(fleet);
    run_features(fleet, "change");
}

/* --- With the new features -------------------------------------------------------------------- */

/* `mixed` is the step to run while nodes of both releases are members. */
static void upgrade_and_use_the_new_features(struct fleet *fleet, const char *mixed)
{
    const char *const release = fleet->program;
    const uint32_t holder = aged_find_node(fleet, true);
    restart_under_load(fleet, aged_find_node(fleet, false), NULL);
    restart_under_load(fleet, holder, NULL);
    run_features(fleet, mixed);
    restart_under_load(fleet, holder, release);
    aged_check(fleet, holder);

    upgrade_down_to(fleet, 1);
    run_features(fleet, mixed);
    finish_upgrade(fleet);
    fleet_await(fleet, "balance", fleet_is_balanced);
    run_features(fleet, "use");

    fleet_begin_load(fleet, PLAY_MS);
    fleet_kill_all(fleet);
    /* Now the earlier release refuses the directory, and leaves it intact. */
    fleet->list[holder].program = release;
    fleet_launch(fleet, holder);
    assert_int_not_equal(process_wait(&fleet->list[holder], PROCESS_WAIT_MS), 0);
    fleet->list[holder].program = NULL;
    fleet_launch_all(fleet);
    fleet_wait_all_ready(fleet);
    aged_check(fleet, holder);
    run_features(fleet, "check");
}

TEST_IF(the_first_release_is_upgraded_and_gets_the_new_features, is_long)
{
    struct fleet *fleet = *state;
    use_release(fleet, "CAIRN_FIRST_RELEASE");
    aged_build(fleet, AGED_FIXED_REPLICAS);
    upgrade_and_use_the_new_features(fleet, "rejected");
}

TEST_IF(level_5_is_upgraded_and_gets_the_new_features, is_long)
{
    struct fleet *fleet = *state;
    use_release(fleet, "CAIRN_LEVEL_5_RELEASE");
    aged_build(fleet, AGED_REPLACED_NODE);
    upgrade_and_use_the_new_features(fleet, "rejected");
}

TEST_IF(the_latest_release_is_upgraded_and_keeps_its_features, is_long)
{
    struct fleet *fleet = *state;
    use_release(fleet, "CAIRN_LATEST_RELEASE");
    aged_build(fleet, AGED_REPLACED_NODE);
    upgrade_and_use_the_new_features(fleet, "change");
}

int main(int argc, char **argv)
{
    long_run = argc > 1 && strcmp(argv[1], "--long") == 0;
    return test_run();
}
