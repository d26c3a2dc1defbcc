#include "tests/lib/process_fleet.h"

#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "tests/lib/folder.h"
#include "tests/lib/process_compare.h"

#define FIRST_PORT 7900
#define AGAIN_MS   100

/* Long enough for a slow machine. */
#define AWAIT_MS 180000

int fleet_setup(void **state)
{
    struct fleet *fleet = calloc(1, sizeof *fleet);
    if (fleet == NULL)
        return -1;
    /* As in process_cluster.c: 22 bits of our process id. */
    const uint32_t low = ((uint32_t)getpid() & 0x3fffff) << 2 | 1;
    (void)snprintf(fleet->host, sizeof fleet->host, "tcp://127.%u.%u.%u", low >> 16,
                   low >> 8 & 0xff, low & 0xff);
    rng_init(&fleet->rng, process_seed());
    process_players_init(&fleet->players, &fleet->rng);
    load_init(&fleet->load, &fleet->players);
    *state = fleet;
    return 0;
}

int fleet_teardown(void **state)
{
    struct fleet *fleet = *state;
    load_fini(&fleet->load);
    process_players_fini(&fleet->players);
    for (uint32_t i = 0; i < fleet->count; i++)
        process_fini(&fleet->list[i]);
    free(fleet);
    return 0;
}

/* --- Load ------------------------------------------------------------------------------------- */

/* Selects the newest nodes; returns their number. */
static uint32_t load_targets(struct fleet *fleet, struct process *ret_nodes[LOAD_NODES_MAX])
{
    const uint32_t count = fleet->count < LOAD_NODES_MAX ? fleet->count : LOAD_NODES_MAX;
    for (uint32_t i = 0; i < count; i++)
        ret_nodes[i] = &fleet->list[fleet->count - 1 - i];
    return count;
}

void fleet_begin_load(struct fleet *fleet, uint64_t ms)
{
    struct process *nodes[LOAD_NODES_MAX];
    const uint32_t count = load_targets(fleet, nodes);
    fleet->under_load = true;
    load_run_at(&fleet->load, nodes, count, ms);
}

void fleet_play(struct fleet *fleet, uint64_t ms)
{
    struct process *nodes[LOAD_NODES_MAX];
    const uint32_t count = load_targets(fleet, nodes);
    fleet_begin_load(fleet, ms);
    load_finish_at(&fleet->load, nodes, count);
    fleet->under_load = false;
}

void fleet_compare(struct fleet *fleet, uint32_t number)
{
    char digest[DIGEST_BYTES];
    compare_all(&fleet->players, &fleet->list[number], digest);
}

/* Under load, the players claim until the descriptor is readable. The caller then waits for it. */
static void play_until_readable(struct fleet *fleet, int fd)
{
    const uint64_t until = process_now_ms() + PROCESS_WAIT_MS;
    struct pollfd wait = {.fd = fd, .events = POLLIN};
    while (fleet->under_load && poll(&wait, 1, 0) == 0 && process_now_ms() < until)
        fleet_begin_load(fleet, AGAIN_MS);
}

/* --- Nodes ------------------------------------------------------------------------------------ */

void fleet_launch(struct fleet *fleet, uint32_t number)
{
    char listen[64];
    (void)snprintf(listen, sizeof listen, "--set=peer.listen=%s:%u", fleet->host,
                   (unsigned)(FIRST_PORT + number));
    process_launch(&fleet->list[number], (const char *const[]){listen, fleet->option, NULL});
}

void fleet_wait_ready(struct fleet *fleet, uint32_t number)
{
    play_until_readable(fleet, fleet->list[number].out);
    process_wait_ready(&fleet->list[number]);
}

void fleet_launch_all(struct fleet *fleet)
{
    for (uint32_t i = fleet->count; i-- > 0;)
        fleet_launch(fleet, i);
}

void fleet_wait_all_ready(struct fleet *fleet)
{
    for (uint32_t i = 0; i < fleet->count; i++)
        fleet_wait_ready(fleet, i);
}

void fleet_kill_all(struct fleet *fleet)
{
    for (uint32_t i = 0; i < fleet->count; i++) {
        if (fleet->list[i].pid != 0)
            process_kill(&fleet->list[i]);
    }
}

void fleet_stop(struct fleet *fleet, uint32_t number)
{
    struct process *process = &fleet->list[number];
    process_signal(process, SIGTERM);
    play_until_readable(fleet, process->end);
    assert_int_equal(process_wait(process, PROCESS_WAIT_MS), 0);
}

void fleet_wipe(struct fleet *fleet, uint32_t number)
{
    struct process *process = &fleet->list[number];
    if (process->pid != 0)
        process_kill(process);
    assert_int_equal(folder_remove(process_path(process, "data")), 0);
}

void fleet_replace_disk(struct fleet *fleet, uint32_t number)
{
    fleet_wipe(fleet, number);
    fleet_launch(fleet, number);
    fleet_wait_ready(fleet, number);
    fleet_await(fleet, "balance", fleet_is_balanced);
}

static void launch_new(struct fleet *fleet, const char *settings)
{
    char cluster[256];
    const uint32_t number = fleet->count;
    assert_true(number < NODES_MAX);
    if (number == 0)
        (void)snprintf(cluster, sizeof cluster, "{ found: true, %s }", settings);
    else
        (void)snprintf(cluster, sizeof cluster, "{ join: ['%s:%d'], %s }", fleet->host, FIRST_PORT,
                       settings);
    (void)snprintf(fleet->names[number], sizeof fleet->names[number], "n%u",
                   (unsigned)(number + 1));
    process_init_as(&fleet->list[number], fleet->names[number], cluster);
    fleet->list[number].program = fleet->program;
    fleet->count++;
    fleet_launch(fleet, number);
}

void fleet_add(struct fleet *fleet, const char *settings)
{
    launch_new(fleet, settings);
    fleet_wait_ready(fleet, fleet->count - 1);
}

void fleet_found(struct fleet *fleet, uint32_t nodes, const char *settings)
{
    fleet_add(fleet, settings);
    while (fleet->count < nodes)
        launch_new(fleet, settings);
    for (uint32_t i = 1; i < nodes; i++)
        process_wait_ready(&fleet->list[i]);
}

void fleet_restart_as(struct fleet *fleet, uint32_t number, const char *program)
{
    fleet_stop(fleet, number);
    fleet->list[number].program = program;
    fleet_launch(fleet, number);
    fleet_wait_ready(fleet, number);
}

/* --- Requests --------------------------------------------------------------------------------- */

/* A change is retried while it has no leader, or an earlier one is under way. */
json_t *fleet_request(struct fleet *fleet, uint32_t number, const char *method, const char *target,
                      const char *body, int status)
{
    const struct process *process = &fleet->list[number];
    const uint64_t until = process_now_ms() + PROCESS_WAIT_MS;
    struct link link;
    link_init(&link);
    struct answer answer = http_exchange(&link, process->port, method, target, body);
    while (answer.status != status &&
           (answer.status == 503 || answer.status == 504 || answer.status == 409) &&
           process_now_ms() < until) {
        (void)poll(NULL, 0, AGAIN_MS);
        link_close(&link);
        answer = http_exchange(&link, process->port, method, target, body);
    }
    if (answer.status != status && !(status == 200 && answer.status == 201))
        fail_msg("%s answers %s %s with %d %s", process->name, method, target, answer.status,
                 answer.body);
    json_t *json = json_loadb(answer.body, answer.bytes, 0, NULL);
    link_fini(&link);
    return json;
}

json_t *fleet_get(struct fleet *fleet, uint32_t number, const char *target)
{
    return fleet_request(fleet, number, "GET", target, "", 200);
}

void fleet_await(struct fleet *fleet, const char *what, bool (*condition)(struct fleet *fleet))
{
    const uint64_t until = process_now_ms() + AWAIT_MS;
    while (!condition(fleet)) {
        if (process_now_ms() > until)
            fail_msg("gave up waiting for %s; n1 said: %s", what, process_said(&fleet->list[0]));
        if (fleet->under_load)
            fleet_begin_load(fleet, AGAIN_MS);
        else
            (void)poll(NULL, 0, AGAIN_MS);
    }
}

bool fleet_is_balanced(struct fleet *fleet)
{
    json_t *cluster = fleet_get(fleet, 0, "/v1/cluster");
    const json_t *members = json_object_get(cluster, "members");
    json_int_t least = RANGES_MAX, most = 0, all = 0;
    for (size_t i = 0; i < json_array_size(members); i++) {
        const json_int_t replicas =
            json_integer_value(json_object_get(json_array_get(members, i), "replicas"));
        least = replicas < least ? replicas : least;
        most = replicas > most ? replicas : most;
        all += replicas;
    }
    const bool balanced = json_array_size(members) == fleet->count && most <= least + 1 &&
                          (size_t)all == 3 * json_array_size(json_object_get(cluster, "ranges")) &&
                          json_integer_value(json_object_get(cluster, "ranges_moving")) == 0;
    json_decref(cluster);
    return balanced;
}

bool fleet_is_led(struct fleet *fleet)
{
    bool led[RANGES_MAX] = {false};
    size_t ranges = 0, count = 0;
    for (uint32_t number = 0; number < fleet->count; number++) {
        json_t *cluster = fleet_get(fleet, number, "/v1/cluster");
        const json_t *list = json_object_get(cluster, "ranges");
        ranges = json_array_size(list);
        for (size_t i = 0; i < ranges; i++) {
            const char *leader = json_text_of(json_array_get(list, i), "leader");
            const bool leads = strcmp(leader, fleet->names[number]) == 0;
            count += leads && !led[i];
            led[i] |= leads;
        }
        json_decref(cluster);
    }
    return count == ranges;
}
