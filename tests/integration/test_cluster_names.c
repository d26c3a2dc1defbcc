/* Clusters whose nodes use host names: a shared name that gains addresses during startup, and nodes
 * that swap addresses.
 *
 * The test has its own network namespace and /etc/hosts. Needs root and ip(8); skipped (77)
 * without. */
#include <sched.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mount.h>
#include <unistd.h>

#include "tests/lib/exit_code.h"
#include "tests/lib/process_cluster.h"
#include "tests/lib/process_network.h"
#include "tests/lib/test.h"

#define SETTINGS "ranges: 8, epoch_ms: 400, players_max: 20000"

static struct nodes nodes;
static int hosts = -1; /* the file mounted on /etc/hosts */

static bool mount_hosts(void)
{
    char path[] = "/tmp/cairn-test-hosts-XXXXXX";
    hosts = mkstemp(path);
    const bool mounted = hosts >= 0 && unshare(CLONE_NEWNS) == 0 &&
                         mount("none", "/", "none", MS_REC | MS_PRIVATE, NULL) == 0 &&
                         mount(path, "/etc/hosts", "none", MS_BIND, NULL) == 0;
    (void)unlink(path);
    return mounted;
}

static void publish(const char *lines)
{
    assert_int_equal(strlen(lines), pwrite(hosts, lines, strlen(lines), 0));
    assert_int_equal(0, ftruncate(hosts, (off_t)strlen(lines)));
}

static void configure(const char *cluster)
{
    nodes_init(&nodes);
    for (uint32_t i = 0; i < CLUSTER_NODES; i++) {
        const char *const name = nodes.list[i].name;
        process_fini(&nodes.list[i]);
        process_init_as(&nodes.list[i], name, cluster);
    }
}

/* At 127.1.0.`host`; `named`: it advertises NAME.test. */
static void launch(uint32_t number, uint32_t host, bool named)
{
    char advertise[64];
    (void)snprintf(advertise, sizeof advertise, "--set=peer.advertise=tcp://%s.test:%d",
                   nodes.list[number].name, CLUSTER_PEER_PORT);
    (void)snprintf(nodes.host[number], sizeof nodes.host[number], "tcp://127.1.0.%u",
                   (unsigned)host);
    nodes.arguments = (const char *const[]){named ? advertise : NULL, NULL};
    nodes_launch(&nodes, number, CLUSTER_PEER_PORT);
    nodes.arguments = NULL;
}

static void await_whole(void)
{
    for (uint32_t i = 0; i < CLUSTER_NODES; i++)
        process_wait_ready(&nodes.list[i]);
    nodes_wait_whole(&nodes);
}

static void kill_all(void)
{
    for (uint32_t i = 0; i < CLUSTER_NODES; i++)
        process_kill(&nodes.list[i]);
}

static int tear_down(void **state)
{
    (void)state;
    nodes_fini(&nodes);
    return 0;
}

TEST_FIXTURE(NULL, tear_down);

TEST(one_name_that_gains_addresses_makes_one_cluster)
{
    configure("{ expect: 3, join: ['tcp://all.test:7900'], " SETTINGS " }");
    publish("127.1.0.1 all.test\n");
    launch(0, 1, false);
    process_await_said(&nodes.list[0], "cluster.expect is 3, and the number of empty nodes is 1");
    publish("127.1.0.1 all.test\n127.1.0.2 all.test\n127.1.0.3 all.test\n");
    launch(1, 2, false);
    launch(2, 3, false);
    await_whole();

    /* The same name brings them together again when all have new addresses. */
    kill_all();
    publish("127.1.0.11 all.test\n127.1.0.12 all.test\n127.1.0.13 all.test\n");
    for (uint32_t i = 0; i < CLUSTER_NODES; i++)
        launch(i, 11 + i, false);
    await_whole();
    uint32_t founders = 0;
    for (uint32_t i = 0; i < CLUSTER_NODES; i++)
        founders += process_count_said(&nodes.list[i], "founding a cluster");
    assert_int_equal(1, founders);
    for (uint32_t i = 0; i < CLUSTER_NODES; i++) /* they were given cluster.expect */
        assert_int_equal(0, process_count_said(&nodes.list[i], "cluster.found"));
}

TEST(nodes_that_swap_addresses_find_each_other)
{
    configure("{ found: true, join: ['tcp://n1.test:7900', 'tcp://n2.test:7900', "
              "'tcp://n3.test:7900'], " SETTINGS " }");
    publish("127.1.0.1 n1.test\n127.1.0.2 n2.test\n127.1.0.3 n3.test\n");
    for (uint32_t i = 0; i < CLUSTER_NODES; i++)
        launch(i, 1 + i, true);
    await_whole();
    kill_all();
    for (uint32_t i = 0; i < CLUSTER_NODES; i++)
        launch(i, 1 + (i + 1) % CLUSTER_NODES, true);
    for (uint32_t i = 0; i < CLUSTER_NODES; i++)
        process_await_said(&nodes.list[i], "a different node listens at a peer's address");
    publish("127.1.0.2 n1.test\n127.1.0.3 n2.test\n127.1.0.1 n3.test\n");
    await_whole();
}

int main(void)
{
    if (geteuid() != 0 || network_new() < 0 || !mount_hosts()) {
        print_message("skipped: it needs root, ip(8), and network and mount namespaces\n");
        return EXIT_SKIPPED;
    }
    return test_run();
}
