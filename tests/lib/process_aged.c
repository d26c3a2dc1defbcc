#include "tests/lib/process_aged.h"

#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <glob.h>
#include <signal.h>
#include <stdio.h>
#include <sys/wait.h>
#include <unistd.h>

#include "tests/lib/process_http.h"

#define PATH_BYTES (PROCESS_PATH_BYTES + 16)
#define PLAY_MS    300

/* Tests run in the root of the source tree. */
static void run_step(struct fleet *fleet, const char *step, uint32_t number)
{
    char address[32];
    (void)snprintf(address, sizeof address, "127.0.0.1:%u", (unsigned)fleet->list[number].port);
    const char *const command[] = {"tests/lib/age.py", step,
                                   process_path(&fleet->list[0], "facts.json"), address, NULL};
    if (process_run(command) != 0)
        fail_msg("age.py %s failed at %s", step, fleet->names[number]);
}

static void copy_directory(const struct process *process, const char *from, const char *to)
{
    char source[PATH_BYTES];
    (void)snprintf(source, sizeof source, "%s/%s", process->folder, from);
    const char *const command[] = {"cp", "-a", "--", source, process_path(process, to), NULL};
    assert_int_equal(process_run(command), 0);
}

/* All nodes are suspended together, so the copy is what a crash of all would leave. */
static void save(struct fleet *fleet)
{
    for (uint32_t i = 0; i < AGED_NODES; i++) {
        process_signal(&fleet->list[i], SIGSTOP);
        assert_int_equal(waitpid(fleet->list[i].pid, NULL, WUNTRACED), fleet->list[i].pid);
    }
    for (uint32_t i = 0; i < AGED_NODES; i++)
        copy_directory(&fleet->list[i], "data", "saved");
    for (uint32_t i = 0; i < AGED_NODES; i++)
        process_signal(&fleet->list[i], SIGCONT);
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

void aged_build(struct fleet *fleet)
{
    fleet->option = "--set=disk.snapshot_bytes=65536";
    fleet_found(fleet, 3, AGED_SETTINGS);
    fleet_await(fleet, "three voters", has_three_voters);
    while (fleet->count < AGED_NODES)
        fleet_add(fleet, AGED_SETTINGS);
    run_step(fleet, "first", 0);
    fleet_await(fleet, "balance", fleet_is_balanced);
    fleet_replace_disk(fleet, 1);
    run_step(fleet, "later", 0);
    load_put_hunt(&fleet->list[0]);
    save(fleet);
}

void aged_reset(struct fleet *fleet)
{
    fleet_kill_all(fleet);
    while (fleet->count > AGED_NODES)
        process_fini(&fleet->list[--fleet->count]);
    for (uint32_t i = 0; i < AGED_NODES; i++) {
        struct process *process = &fleet->list[i];
        fleet_wipe(fleet, i);
        copy_directory(process, "saved", "data");
        assert_int_equal(truncate(process_path(process, "err"), 0), 0);
        process->program = fleet->program;
    }
    load_fini(&fleet->load);
    process_players_fini(&fleet->players);
    process_players_init(&fleet->players, &fleet->rng);
    load_init(&fleet->load, &fleet->players);
    fleet->under_load = false;
    fleet_launch_all(fleet);
}

/* The large hunt has made the system group take a snapshot. */
bool aged_holds_system_group(const struct fleet *fleet, uint32_t number)
{
    glob_t files;
    const char *pattern = process_path(&fleet->list[number], "saved/snapshots/ffffffff-*");
    const bool holds = glob(pattern, 0, NULL, &files) == 0;
    globfree(&files);
    return holds;
}

uint32_t aged_find_node(const struct fleet *fleet, bool holds)
{
    uint32_t number = AGED_NODES - 1;
    while (number > 0 && aged_holds_system_group(fleet, number) != holds)
        number--;
    assert_int_not_equal(number, 0);
    return number;
}

void aged_check(struct fleet *fleet, uint32_t number)
{
    fleet_play(fleet, PLAY_MS);
    fleet_compare(fleet, number);
    run_step(fleet, "check", number);
}
