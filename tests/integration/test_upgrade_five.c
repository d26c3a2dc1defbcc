/* The aged cluster of an earlier release is upgraded node by node, under load. Two nodes have no
 * replica of the system group, and each node must be ready before the next is stopped. One node
 * goes back. A hunt stays paused until the level has risen, and another is published over and over.
 * With --long, every release is upgraded, those before 0.4.0 by restarting all nodes together, and
 * the features that came later are used.
 *
 * CAIRN_FIRST_RELEASE, CAIRN_LEVEL_N_RELEASE for N of 5, 11 and 12, and CAIRN_LATEST_RELEASE:
 * their cairnd, which tests/earlier/build makes; without it a test is skipped. */
#include <spawn.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include "cluster/values/levels.h"
#include "tests/lib/process_aged.h"
#include "tests/lib/test.h"

#define PLAY_MS       200
#define FEATURES      "tests/integration/upgrade_features.py"
#define ADDRESS_BYTES (PROCESS_PATH_BYTES + 8)

static void use_release(struct fleet *fleet, const char *variable)
{
    fleet->program = getenv(variable);
    if (fleet->program == NULL || access(fleet->program, X_OK) != 0)
        skip();
}

/* --- upgrade_features.py ---------------------------------------------------------------------- */

static char *address_of(const struct process *process, char address[ADDRESS_BYTES])
{
    (void)snprintf(address, ADDRESS_BYTES, "%u:%s", (unsigned)process->port, process->folder);
    return address;
}

/* Runs a step on the nodes of that program; NULL: of this build. */
static void run_features_on(struct fleet *fleet, const char *step, const char *program)
{
    char nodes[AGED_NODES + 1][ADDRESS_BYTES];
    const char *command[AGED_NODES + 4] = {FEATURES, step};
    size_t count = 2;
    assert_true(fleet->count <= AGED_NODES + 1);
    for (uint32_t i = 0; i < fleet->count; i++) {
        if (fleet->list[i].program == program)
            command[count++] = address_of(&fleet->list[i], nodes[i]);
    }
    if (process_run(command) != 0)
        fail_msg("upgrade_features.py %s failed", step);
}

static void run_features(struct fleet *fleet, const char *step)
{
    run_features_on(fleet, step, NULL);
}

/* The step `publish`, which runs in the background until its input is closed. */
struct publisher {
    pid_t pid;
    int input;
};

/* Returns once it publishes. That node must keep running until the publisher is stopped. */
static struct publisher publisher_start(struct fleet *fleet, uint32_t number)
{
    char program[] = FEATURES, step[] = "publish", address[ADDRESS_BYTES], begun;
    char *const command[] = {program, step, address_of(&fleet->list[number], address), NULL};
    int ends[2];
    posix_spawn_file_actions_t actions;
    assert_int_equal(socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends), 0);
    struct publisher publisher = {.input = ends[0]};
    assert_int_equal(posix_spawn_file_actions_init(&actions), 0);
    assert_int_equal(posix_spawn_file_actions_adddup2(&actions, ends[1], STDIN_FILENO), 0);
    assert_int_equal(posix_spawn(&publisher.pid, program, &actions, NULL, command, environ), 0);
    (void)posix_spawn_file_actions_destroy(&actions);
    (void)close(ends[1]);
    assert_int_equal(read(publisher.input, &begun, 1), 1);
    return publisher;
}

static void publisher_stop(struct publisher publisher)
{
    int how = 0;
    (void)close(publisher.input);
    assert_int_equal(waitpid(publisher.pid, &how, 0), publisher.pid);
    if (how != 0)
        fail_msg("upgrade_features.py publish failed");
}

/* --- Upgrading -------------------------------------------------------------------------------- */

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
        all &= json_u64(page, "level") == LEVEL_NEWEST;
        json_decref(page);
    }
    return all;
}

/* Upgrades the remaining nodes, adds a new one, and raises the level. A publication is in flight
 * from before the last node of the release stops until the level has risen. */
static void finish_upgrade(struct fleet *fleet)
{
    upgrade_down_to(fleet, 1);
    const struct publisher publisher = publisher_start(fleet, AGED_NODES - 1);
    upgrade_down_to(fleet, 0);
    fleet->program = NULL;
    fleet_add(fleet, AGED_SETTINGS);
    json_decref(fleet_request(fleet, 0, "POST", "/v1/cluster/level/raise", "", 200));
    fleet_await(fleet, "the newest level", all_are_at_the_newest_level);
    publisher_stop(publisher);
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

TEST_IF(hunts_change_during_and_after_an_upgrade_from_the_latest_release, is_short)
{
    struct fleet *fleet = *state;
    use_release(fleet, "CAIRN_LATEST_RELEASE");
    aged_build(fleet, AGED_REPLACED_NODE);
    run_features_on(fleet, "pause", fleet->program);
    const uint32_t holder = aged_find_node(fleet, true);
    restart_under_load(fleet, aged_find_node(fleet, false), NULL);
    restart_under_load(fleet, holder, NULL);
    run_features(fleet, "change");
    restart_under_load(fleet, holder, fleet->program);
    finish_upgrade(fleet);
    run_features(fleet, "resume");
    for (uint32_t number = 0; number < fleet->count; number++)
        process_assert_named_no_link(&fleet->list[number]);
}

/* --- With the new features -------------------------------------------------------------------- */

static void upgrade_all_but_one(struct fleet *fleet, uint32_t holder)
{
    const struct publisher publisher = publisher_start(fleet, 0);
    restart_under_load(fleet, aged_find_node(fleet, false), NULL);
    restart_under_load(fleet, holder, NULL);
    run_features(fleet, "change");
    restart_under_load(fleet, holder, fleet->program);
    aged_check(fleet, holder);

    upgrade_down_to(fleet, 1);
    run_features(fleet, "change");
    publisher_stop(publisher);
}

static void upgrade_all_at_once(struct fleet *fleet, uint32_t level)
{
    fleet_begin_load(fleet, PLAY_MS);
    fleet_kill_all(fleet);
    for (uint32_t number = 0; number < fleet->count; number++)
        fleet->list[number].program = NULL;
    fleet_launch_all(fleet);
    fleet_wait_all_ready(fleet);
    aged_check(fleet, 0);
    run_features(fleet, level >= LEVEL_ORGANISERS ? "change" : "rejected");
}

/* `level` is that of the fleet's release. */
static void upgrade_and_use_the_new_features(struct fleet *fleet, uint32_t level)
{
    const char *const release = fleet->program;
    const uint32_t holder = aged_find_node(fleet, true);
    const bool pauses = level >= LEVEL_HUNT_COMMANDS;
    if (pauses)
        run_features_on(fleet, "pause", release);
    if (level >= LEVEL_SERVED_MIN)
        upgrade_all_but_one(fleet, holder);
    else
        upgrade_all_at_once(fleet, level);
    finish_upgrade(fleet);
    if (pauses)
        run_features(fleet, "resume");
    run_features(fleet, "change");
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
    upgrade_and_use_the_new_features(fleet, 1);
}

TEST_IF(level_5_is_upgraded_and_gets_the_new_features, is_long)
{
    struct fleet *fleet = *state;
    use_release(fleet, "CAIRN_LEVEL_5_RELEASE");
    aged_build(fleet, AGED_REPLACED_NODE);
    upgrade_and_use_the_new_features(fleet, 5);
}

TEST_IF(level_11_is_upgraded_and_keeps_its_features, is_long)
{
    struct fleet *fleet = *state;
    use_release(fleet, "CAIRN_LEVEL_11_RELEASE");
    aged_build(fleet, AGED_REPLACED_NODE);
    upgrade_and_use_the_new_features(fleet, 11);
}

TEST_IF(level_12_is_upgraded_and_keeps_its_features, is_long)
{
    struct fleet *fleet = *state;
    use_release(fleet, "CAIRN_LEVEL_12_RELEASE");
    aged_build(fleet, AGED_REPLACED_NODE);
    upgrade_and_use_the_new_features(fleet, 12);
}

TEST_IF(the_latest_release_is_upgraded_and_keeps_its_features, is_long)
{
    struct fleet *fleet = *state;
    use_release(fleet, "CAIRN_LATEST_RELEASE");
    aged_build(fleet, AGED_REPLACED_NODE);
    upgrade_and_use_the_new_features(fleet, 13);
}

int main(int argc, char **argv)
{
    long_run = argc > 1 && strcmp(argv[1], "--long") == 0;
    return test_run();
}
