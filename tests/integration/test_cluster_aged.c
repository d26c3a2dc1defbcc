/* The aged cluster grows, loses a disk, restarts, and is restored and recovered. It is built once,
 * and every test starts from a copy. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tests/lib/process_aged.h"
#include "tests/lib/test.h"

#define PLAY_MS      500
#define OPTION_BYTES (PROCESS_PATH_BYTES + 32)

static struct fleet *start_under_load(void **state)
{
    struct fleet *fleet = *state;
    if (fleet->count == 0)
        aged_build(fleet);
    aged_reset(fleet);
    fleet_wait_all_ready(fleet);
    fleet_begin_load(fleet, PLAY_MS);
    return fleet;
}

TEST_GROUP_FIXTURE(fleet_setup, fleet_teardown);

TEST(a_node_joins)
{
    struct fleet *fleet = start_under_load(state);
    fleet_add(fleet, AGED_SETTINGS);
    fleet_await(fleet, "balance", fleet_is_balanced);
    aged_check(fleet, AGED_NODES);
}

TEST(disks_are_replaced_with_and_without_the_system_group)
{
    struct fleet *fleet = start_under_load(state);
    const uint32_t numbers[] = {aged_find_node(fleet, false), aged_find_node(fleet, true)};
    for (size_t i = 0; i < 2; i++) {
        fleet_begin_load(fleet, PLAY_MS);
        fleet_replace_disk(fleet, numbers[i]);
        aged_check(fleet, numbers[i]);
    }
}

TEST(all_nodes_are_killed_and_restarted)
{
    struct fleet *fleet = start_under_load(state);
    fleet_kill_all(fleet);
    fleet_launch_all(fleet);
    fleet_wait_all_ready(fleet);
    aged_check(fleet, aged_find_node(fleet, false));
}

/* Runs cairnd on n1's directory to completion. */
static void run_on_first(struct fleet *fleet, const char *const *arguments)
{
    process_launch(&fleet->list[0], arguments);
    if (process_wait(&fleet->list[0], PROCESS_WAIT_MS) != 0)
        fail_msg("%s failed: %s", arguments[0], process_said(&fleet->list[0]));
}

/* n1 holds a new cluster: it serves alone, and then the others join with empty directories. */
static void grow_from_first(struct fleet *fleet)
{
    fleet_launch(fleet, 0);
    fleet_wait_ready(fleet, 0);
    aged_check(fleet, 0);
    fleet_begin_load(fleet, PLAY_MS);
    for (uint32_t i = 1; i < AGED_NODES; i++) {
        fleet_wipe(fleet, i);
        fleet_launch(fleet, i);
    }
    for (uint32_t i = 1; i < AGED_NODES; i++)
        fleet_wait_ready(fleet, i);
    fleet_await(fleet, "balance", fleet_is_balanced);
    aged_check(fleet, 4);
}

TEST(a_backup_is_restored_and_grows_to_five_nodes)
{
    struct fleet *fleet = start_under_load(state);
    char cairnctl[4 * PROCESS_PATH_BYTES], node[32], file[OPTION_BYTES];
    const char *bin = getenv("CAIRN_BIN");
    (void)snprintf(cairnctl, sizeof cairnctl, "%s/cairnctl",
                   bin != NULL ? bin : "build/release/bin");
    (void)snprintf(node, sizeof node, "http://127.0.0.1:%u", (unsigned)fleet->list[4].port);
    (void)snprintf(file, sizeof file, "%s/backup.cairn", fleet->list[0].folder);
    fleet_play(fleet, PLAY_MS);
    assert_int_equal(
        process_run((const char *const[]){cairnctl, "--node", node, "backup", file, NULL}), 0);
    assert_int_equal(process_run((const char *const[]){cairnctl, "backup", "--verify", file, NULL}),
                     0);

    fleet_kill_all(fleet);
    fleet_wipe(fleet, 0);
    run_on_first(fleet, (const char *const[]){"--restore", file, NULL});
    grow_from_first(fleet);
}

/* The lowest and highest index that the replicas of each range have applied. */
struct applied {
    uint64_t lowest[RANGES_MAX], highest[RANGES_MAX];
};

static void read_applied(struct fleet *fleet, struct applied *ret_applied)
{
    memset(ret_applied->lowest, 0xff, sizeof ret_applied->lowest);
    memset(ret_applied->highest, 0, sizeof ret_applied->highest);
    for (uint32_t number = 0; number < fleet->count; number++) {
        json_t *cluster = fleet_get(fleet, number, "/v1/cluster");
        const json_t *ranges = json_object_get(cluster, "ranges");
        for (size_t i = 0; i < json_array_size(ranges); i++) {
            if (json_object_get(json_array_get(ranges, i), "applied") == NULL)
                continue;
            const uint64_t index = json_u64(json_array_get(ranges, i), "applied");
            if (index < ret_applied->lowest[i])
                ret_applied->lowest[i] = index;
            if (index > ret_applied->highest[i])
                ret_applied->highest[i] = index;
        }
        json_decref(cluster);
    }
}

static struct applied after_load;

static bool all_replicas_have_every_claim(struct fleet *fleet)
{
    struct applied now;
    read_applied(fleet, &now);
    for (uint32_t i = 0; i < RANGES_MAX; i++) {
        if (now.lowest[i] < after_load.highest[i])
            return false;
    }
    return true;
}

/* Two voters of range 0, but not n1, where the new cluster begins. */
static void choose_lost(struct fleet *fleet, uint32_t ret_lost[2])
{
    json_t *cluster = fleet_get(fleet, 0, "/v1/cluster");
    const json_t *range = json_array_get(json_object_get(cluster, "ranges"), 0);
    const json_t *voters = json_object_get(range, "voters");
    uint32_t count = 0;
    for (uint32_t number = 1; number < AGED_NODES; number++) {
        for (size_t i = 0; i < json_array_size(voters) && count < 2; i++) {
            if (strcmp(json_string_value(json_array_get(voters, i)), fleet->names[number]) == 0)
                ret_lost[count++] = number;
        }
    }
    json_decref(cluster);
    assert_int_equal(count, 2);
}

TEST(a_lost_quorum_is_recovered_and_grows_to_five_nodes)
{
    struct fleet *fleet = start_under_load(state);
    char with[2][OPTION_BYTES], names[OPTION_BYTES];
    uint32_t lost[2] = {0}, count = 0;
    fleet_play(fleet, PLAY_MS);
    read_applied(fleet, &after_load);
    fleet_await(fleet, "the followers", all_replicas_have_every_claim);
    choose_lost(fleet, lost);
    fleet_kill_all(fleet);

    for (uint32_t i = 1; i < AGED_NODES; i++) {
        if (i != lost[0] && i != lost[1])
            (void)snprintf(with[count++], OPTION_BYTES, "--with=%s/data", fleet->list[i].folder);
    }
    (void)snprintf(names, sizeof names, "--lost=%s,%s", fleet->names[lost[0]],
                   fleet->names[lost[1]]);
    run_on_first(fleet, (const char *const[]){"--recover", with[0], with[1], names, NULL});
    grow_from_first(fleet);
}
