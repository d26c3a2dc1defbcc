/* A cluster grows from three nodes to six and shrinks to four under load. One node then loses its
 * disk and rejoins empty under its old name. No acknowledged claim is lost. */
#include <signal.h>
#include <stdio.h>
#include <string.h>

#include "tests/lib/process_http.h"
#include "tests/lib/process_trio.h"
#include "tests/lib/test.h"

#define JOINERS 3

/* Long enough for a slow machine. */
#define MOVED_MS 90000

static const char *const impatient[] = {"--set=cluster.replace_after_ms=1500", NULL};

static const char *const names[JOINERS] = {"n4", "n5", "n6"};

struct scenario {
    struct trio *trio;
    char joins[PROCESS_PATH_BYTES + 16];
    struct process more[JOINERS];
};

/* --- The first node's view -------------------------------------------------------------------- */

struct share {
    json_int_t least, most;
};

static void add_to(struct share *share, const json_t *member, const char *key)
{
    const json_int_t count = json_integer_value(json_object_get(member, key));
    share->least = count < share->least ? count : share->least;
    share->most = count > share->most ? count : share->most;
}

/* Returns true if there are `count` members, all alive, none has two ranges more than another, and
 * no move is in progress. */
static bool is_balanced(const json_t *cluster, size_t count)
{
    const json_t *members = json_object_get(cluster, "members");
    struct share leads = {CLUSTER_RANGES, 0}, holds = leads;
    size_t i, alive = 0;
    const json_t *member;
    json_array_foreach(members, i, member)
    {
        alive += strcmp(json_text_of(member, "state"), "alive") == 0;
        add_to(&leads, member, "leads");
        add_to(&holds, member, "replicas");
    }
    return alive == count && json_array_size(members) == count &&
           json_integer_value(json_object_get(cluster, "ranges_moving")) == 0 &&
           leads.most <= leads.least + 1 && holds.most <= holds.least + 1;
}

static const json_t *find_member(const json_t *cluster, const char *name)
{
    size_t i;
    const json_t *member;
    json_array_foreach(json_object_get(cluster, "members"), i, member)
    {
        if (strcmp(json_text_of(member, "name"), name) == 0)
            return member;
    }
    return NULL;
}

static void give_up(struct scenario *scenario, const char *what, const json_t *cluster)
{
    fail_msg("%s: not in %d ms\n%s\nn1 said: %s", what, MOVED_MS, json_dumps(cluster, 0),
             process_said(&scenario->trio->nodes.list[0]));
}

static void play_until_balanced(struct scenario *scenario, size_t count)
{
    const uint64_t start = process_now_ms();
    for (;;) {
        json_t *cluster = nodes_get(&scenario->trio->nodes, 0, "/v1/cluster", NULL);
        const bool balanced = is_balanced(cluster, count);
        if (!balanced && process_now_ms() - start > MOVED_MS)
            give_up(scenario, "balance", cluster);
        json_decref(cluster);
        if (balanced)
            break;
        trio_run(scenario->trio, 100);
    }
    print_message("%zu nodes are even after %llu ms\n", count,
                  (unsigned long long)(process_now_ms() - start));
}

static void play_until_drained(struct scenario *scenario, const char *name)
{
    const uint64_t start = process_now_ms();
    for (bool drained = false; !drained; trio_run(scenario->trio, 100)) {
        json_t *cluster = nodes_get(&scenario->trio->nodes, 0, "/v1/cluster", NULL);
        drained = json_is_true(json_object_get(find_member(cluster, name), "drained"));
        if (!drained && process_now_ms() - start > MOVED_MS)
            give_up(scenario, name, cluster);
        json_decref(cluster);
    }
}

/* --- Operations ------------------------------------------------------------------------------- */

static void join(struct scenario *scenario, uint32_t number)
{
    process_init_as(&scenario->more[number], names[number], scenario->joins);
    process_start(&scenario->more[number]);
}

/* Retries the command at any of the first three nodes until it succeeds. */
static void send_command(struct scenario *scenario, const char *method, const char *target)
{
    const uint64_t start = process_now_ms();
    for (uint32_t turn = 0;; turn++) {
        struct link link;
        link_init(&link);
        const struct process *process = scenario->trio->nodes.all[turn % CLUSTER_NODES];
        const struct answer answer = http_exchange(&link, process->port, method, target, "");
        const int status = answer.status;
        if (status != 200 && process_now_ms() - start > PROCESS_WAIT_MS)
            fail_msg("%s %s: %d %s", method, target, status, answer.body);
        link_fini(&link);
        if (status == 200)
            return;
        trio_run(scenario->trio, 100);
    }
}

static void drain_and_remove(struct scenario *scenario, uint32_t number)
{
    char target[64];
    struct process *process = &scenario->more[number];
    (void)snprintf(target, sizeof target, "/v1/cluster/nodes/%s/drain", process->name);
    send_command(scenario, "POST", target);
    play_until_drained(scenario, process->name);
    process_signal(process, SIGTERM);
    assert_int_equal(process_wait(process, PROCESS_WAIT_MS), 0);
    (void)snprintf(target, sizeof target, "/v1/cluster/nodes/%s", process->name);
    send_command(scenario, "DELETE", target); /* as soon as it is known to have stopped */
}

TEST_FIXTURE(trio_setup, trio_teardown);

TEST(a_cluster_grows_from_three_nodes_to_six_and_shrinks_to_four_under_load)
{
    static struct scenario scenario;
    struct trio *trio = *state;
    scenario.trio = trio;
    trio->nodes.arguments = impatient;
    trio_begin(trio);
    (void)snprintf(scenario.joins, sizeof scenario.joins, "{ join: ['%s'] }",
                   trio->nodes.list[0].peer);
    for (uint32_t i = 0; i < JOINERS; i++)
        join(&scenario, i);
    play_until_balanced(&scenario, CLUSTER_NODES + JOINERS);
    drain_and_remove(&scenario, 1);
    drain_and_remove(&scenario, 2);
    play_until_balanced(&scenario, CLUSTER_NODES + 1);

    /* A new directory and address, but the same name. */
    process_kill(&scenario.more[0]);
    process_fini(&scenario.more[0]);
    join(&scenario, 0);
    play_until_balanced(&scenario, CLUSTER_NODES + 1);

    load_finish_at(&trio->load, trio->nodes.all, CLUSTER_NODES);
    nodes_compare(&trio->nodes, &trio->players);
    assert_true(trio->players.finds > 0);
    print_message("acknowledged=%llu slowest_ms=%llu\n",
                  (unsigned long long)trio->players.acknowledged,
                  (unsigned long long)trio->load.slowest_ms);
    for (uint32_t i = 0; i < JOINERS; i++)
        process_fini(&scenario.more[i]);
}
