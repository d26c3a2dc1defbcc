/* A leader is partitioned from the other nodes while its clients still reach it. Its acknowledged
 * claims survive, the others are not applied, and no treasure is awarded twice.
 *
 * The first node runs in its own network namespace, whose link to the others is taken down. Clients
 * have sockets in both. Needs root and ip(8); skipped (77) without.
 *
 * CAIRN_CUTS: how often the link is cut. */
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

#include "tests/lib/environment.h"
#include "tests/lib/exit_code.h"
#include "tests/lib/process_gold.h"
#include "tests/lib/process_network.h"
#include "tests/lib/process_trio.h"
#include "tests/lib/test.h"

#define ROUNDS environment_number("CAIRN_CUTS", 3)

/* Longer than any election, and than the time that claims wait for a leader. */
#define CUT_MS 4500

/* Ours, and the first node's. */
static int own_network = -1, first_network = -1;

/* --- The networks ----------------------------------------------------------------------------- */

/* Creates two linked namespaces: 10.77.0.1 and .2 here, 10.77.0.9 in the other. */
static bool lay_cable(void)
{
    first_network = network_new();
    own_network = first_network >= 0 ? network_new() : -1;
    if (own_network < 0 ||
        !IP("link", "add", "here", "type", "veth", "peer", "name", "there", "netns",
            network_name(first_network)) ||
        !IP("addr", "add", "10.77.0.1/24", "dev", "here") ||
        !IP("addr", "add", "10.77.0.2/24", "dev", "here") || !IP("link", "set", "here", "up"))
        return false;
    network_enter(first_network);
    const bool done =
        IP("addr", "add", "10.77.0.9/24", "dev", "there") && IP("link", "set", "there", "up");
    network_enter(own_network);
    return done;
}

static void set_cable(const char *state)
{
    network_enter(first_network);
    const bool done = IP("link", "set", "there", state);
    network_enter(own_network);
    assert_true(done);
}

/* --- The cluster ------------------------------------------------------------------------------ */

/* Configures the nodes. Non-loopback addresses need a key, which is in the first node's folder. */
static void configure_nodes(struct trio *trio, char *keys, size_t keys_bytes)
{
    static const char *const hosts[CLUSTER_NODES] = {"tcp://10.77.0.9", "tcp://10.77.0.1",
                                                     "tcp://10.77.0.2"};
    static const char joins[] = "{ join: ['tcp://10.77.0.9:7900'] }";
    struct nodes *nodes = &trio->nodes;
    for (uint32_t i = 0; i < CLUSTER_NODES; i++) {
        (void)snprintf(nodes->host[i], sizeof nodes->host[i], "%s", hosts[i]);
        if (i > 0) {
            const char *const name = nodes->list[i].name;
            process_fini(&nodes->list[i]);
            process_init_as(&nodes->list[i], name, joins);
        }
    }
    nodes->list[0].network = first_network;
    const char *path = process_path(&nodes->list[0], "key");
    FILE *file = fopen(path, "w");
    assert_non_null(file);
    (void)fprintf(file, "DAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA=\n");
    assert_int_equal(fclose(file), 0);
    assert_int_equal(chmod(path, 0600), 0);
    (void)snprintf(keys, keys_bytes, "--set=peer.keys=%s", path);
}

TEST_FIXTURE(trio_setup, trio_teardown);

TEST(a_partitioned_leader_that_clients_still_reach_loses_and_duplicates_no_claim)
{
    struct trio *trio = *state;
    struct gold gold;
    char keys[2 * PROCESS_PATH_BYTES];
    const char *const arguments[] = {"--set=http.listen=0.0.0.0:0", keys, NULL};
    configure_nodes(trio, keys, sizeof keys);
    trio->nodes.arguments = arguments;
    nodes_start(&trio->nodes, 0, CLUSTER_PEER_PORT);
    gold_init(&gold, &trio->nodes);
    /* Upload the hunts while the first node is still alone. */
    load_put_hunt(&trio->nodes.list[0]);
    gold_put(&gold, 0);
    nodes_start(&trio->nodes, 1, CLUSTER_PEER_PORT);
    nodes_start(&trio->nodes, 2, CLUSTER_PEER_PORT);
    gold_wait_open(&gold);
    for (uint32_t round = 0; round < ROUNDS; round++) {
        nodes_wait_whole(&trio->nodes);
        trio_run_until_answered(trio, LOAD_CLIENTS);
        trio_run(trio, rng_below(&trio->rng, 1000));
        const uint32_t led = nodes_led(&trio->nodes, 0);
        const uint64_t answers = trio->load.answers;
        set_cable("down");
        gold_want(&gold); /* at the old leader too */
        trio_run(trio, CUT_MS);
        trio_run_until_answered(trio, LOAD_CLIENTS); /* by the other two */
        print_message("the first node led %u; %llu requests were answered while it was cut off\n",
                      led, (unsigned long long)(trio->load.answers - answers));
        set_cable("up");
        trio_run_until_answered(trio, LOAD_CLIENTS);
        gold_settle(&gold);
    }
    gold_fini(&gold);
    trio_compare(trio);
    /* Its clients saw errors or timeouts. */
    assert_true(trio->load.refused + trio->load.unanswered > 0);
}

int main(void)
{
    if (geteuid() != 0 || !lay_cable()) {
        print_message("skipped: it needs root, ip(8) and network namespaces\n");
        return EXIT_SKIPPED;
    }
    return test_run();
}
