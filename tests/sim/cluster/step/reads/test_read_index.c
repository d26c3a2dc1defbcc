/* tests/sim/cluster/step/reads/test_read_index.c -- Confirmed reads of the system state. */
#include "tests/lib/test.h"
#include "tests/sim/lib/sim.h"

#define NODES    3
#define RANGES   2
#define EPOCH_MS 1000

#define TRIP_MS 2 /* in the simulation */

static struct sim sim;
static uint32_t leader, follower;

static struct network {
    bool loses_echoes;
    uint32_t requests;      /* READ_INDEX messages sent */
    struct message request; /* the last of each kind, to or from `follower` */
    struct message echo, heartbeat_reply;
    uint64_t replica; /* the follower's number */
    uint32_t echoes;
    struct message first_echoes[SIM_NODES_MAX]; /* from any voter */
} network;

static enum sim_fate watch(const struct message *message)
{
    if (message->kind == MESSAGE_GROUP && message->group.group == GROUP_SYSTEM &&
        message->group.type == GROUP_APPEND_RESULT &&
        message->group.from_node == sim.members[follower].id) {
        network.heartbeat_reply = *message;
        network.replica = message->group.from;
    }
    network.requests += message->kind == MESSAGE_READ_INDEX;
    if (message->kind == MESSAGE_READ_INDEX && message->read_index.replica == network.replica)
        network.request = *message;
    if (message->kind != MESSAGE_READ_INDEX_ECHO)
        return SIM_ARRIVES;
    if (network.echoes < SIM_NODES_MAX)
        network.first_echoes[network.echoes] = *message;
    network.echoes++;
    if (message->read_index.replica == network.replica)
        network.echo = *message;
    return network.loses_echoes ? SIM_LOST : SIM_ARRIVES;
}

/* Delivers a message that was held up, even to a node that drops incoming messages. */
static void deliver(uint32_t from, uint32_t to, struct message message)
{
    const struct cluster_event event = {.kind = EVENT_MESSAGE,
                                        .received = {.node = sim.members[from].id,
                                                     .boot = sim.nodes[from].boot,
                                                     .message = &message}};
    sim_event(&sim, to, &event);
}

/* As routes_confirm_system() does. */
static enum system_read_state poll_read(uint32_t node, struct system_read *read)
{
    const enum system_read_state state = cluster_system_read(sim.nodes[node].core, read);
    if (state == SYSTEM_READ_PENDING)
        sim_event(&sim, node,
                  &(struct cluster_event){.kind = EVENT_READ_INDEX, .round = read->round});
    return state;
}

static void start(uint32_t nodes)
{
    sim_init_empty(&sim, nodes, RANGES, EPOCH_MS);
    sim.settings.founding_replicas = nodes | 1; /* the setting must be odd */
    sim_found(&sim, nodes);
    sim_settle(&sim);
    leader = sim_leader(&sim, GROUP_SYSTEM);
    follower = (leader + 1) % nodes;
    network = (struct network){0};
    sim.fate = watch;
    sim_run(&sim, 10 * GROUP_HEARTBEAT_MS);
}

static int end(void **state)
{
    (void)state;
    sim_fini(&sim);
    return 0;
}

TEST_FIXTURE(NULL, end);

/* Cuts the leader off, and keeps it in office with delayed replies until its successor has
 * acknowledged a write. */
static void depose(void)
{
    const struct message reply = network.heartbeat_reply;
    uint32_t successor = leader;
    uint64_t term;
    sim.nodes[leader].drops_group = GROUP_SYSTEM;
    sim.nodes[leader].drops_outgoing = true;
    for (uint32_t ms = 0; sim.defined_count == 0; ms++) {
        assert_true(ms < 10 * GROUP_ELECTION_MS);
        deliver(follower, leader, reply);
        sim_run(&sim, 1);
        for (uint32_t node = 0; node < sim.count && successor == leader; node++) {
            if (node == leader || !cluster_leads(sim.nodes[node].core, GROUP_SYSTEM, &term))
                continue;
            successor = node;
            sim_run(&sim, 5 * TRIP_MS);
            sim_event(
                &sim, node,
                &(struct cluster_event){.kind = EVENT_SETTINGS, .settings_command.request_id = 1});
        }
    }
    assert_int_equal(STATUS_OK, sim.defined.status);
    assert_true(cluster_leads(sim.nodes[leader].core, GROUP_SYSTEM, &term));
    assert_true(cluster_system_index(sim.nodes[leader].core) <
                cluster_system_index(sim.nodes[successor].core));
    network.heartbeat_reply = reply;
}

TEST(a_read_takes_one_round_trip_and_logs_nothing)
{
    struct system_read read = {0};
    start(NODES);
    const uint64_t index = cluster_system_index(sim.nodes[leader].core);
    assert_int_equal(SYSTEM_READ_PENDING, poll_read(leader, &read));
    sim_run(&sim, TRIP_MS);
    assert_int_equal(SYSTEM_READ_CONFIRMED, poll_read(leader, &read));
    sim_run(&sim, 10 * GROUP_HEARTBEAT_MS);
    assert_int_equal(NODES - 1, network.requests);
    assert_int_equal(index, cluster_system_index(sim.nodes[leader].core));
}

TEST(a_sole_voter_confirms_at_once)
{
    start(1);
    assert_int_equal(SYSTEM_READ_CONFIRMED, poll_read(leader, &(struct system_read){0}));
}

TEST(a_follower_confirms_nothing)
{
    start(NODES);
    assert_int_equal(SYSTEM_READ_NO_LEADER, poll_read(follower, &(struct system_read){0}));
}

TEST(reads_that_arrive_during_a_round_share_the_next)
{
    struct system_read first = {0}, later[100] = {0};
    start(NODES);
    (void)poll_read(leader, &first);
    for (size_t i = 0; i < 100; i++)
        (void)poll_read(leader, &later[i]);
    sim_run(&sim, TRIP_MS);
    assert_int_equal(SYSTEM_READ_CONFIRMED, poll_read(leader, &first));
    assert_int_equal(SYSTEM_READ_PENDING, poll_read(leader, &later[0]));
    sim_run(&sim, TRIP_MS);
    for (size_t i = 0; i < 100; i++)
        assert_int_equal(SYSTEM_READ_CONFIRMED, poll_read(leader, &later[i]));
    assert_int_equal(2 * (NODES - 1), network.requests);
}

TEST(a_lost_round_is_sent_again)
{
    struct system_read read = {0};
    start(NODES);
    network.loses_echoes = true;
    (void)poll_read(leader, &read);
    sim_run(&sim, TRIP_MS);
    network.loses_echoes = false;
    sim_run(&sim, 2 * GROUP_HEARTBEAT_MS + TRIP_MS);
    assert_int_equal(SYSTEM_READ_CONFIRMED, poll_read(leader, &read));
}

TEST(a_voter_counts_once_and_only_in_the_rounds_term)
{
    struct system_read read = {0};
    start(5);
    network.loses_echoes = true;
    (void)poll_read(leader, &read);
    sim_run(&sim, TRIP_MS);
    const uint32_t other = (follower + 1) % 5;
    assert_int_equal(4, network.echoes);
    for (uint32_t i = 0; i < 4; i++) {
        struct message outdated = network.first_echoes[i];
        outdated.read_index.term--;
        deliver(other, leader, outdated);
        deliver(follower, leader, network.first_echoes[i]);
        deliver(follower, leader, network.echo);
    }
    assert_int_equal(SYSTEM_READ_PENDING, poll_read(leader, &read));
    for (uint32_t i = 0; i < 4; i++)
        deliver(other, leader, network.first_echoes[i]);
    assert_int_equal(SYSTEM_READ_CONFIRMED, poll_read(leader, &read));
}

/* A group has two voters while it replaces a dead third. */
TEST(half_of_the_voters_confirm_no_read)
{
    struct system_read read = {0};
    start(2);
    sim.nodes[follower].drops_outgoing = true;
    sim_run(&sim, TRIP_MS);
    (void)poll_read(leader, &read);
    sim_run(&sim, GROUP_HEARTBEAT_MS + 2 * TRIP_MS);
    assert_int_equal(SYSTEM_READ_PENDING, poll_read(leader, &read));
    sim.nodes[follower].drops_outgoing = false;
    sim_run(&sim, 2 * GROUP_HEARTBEAT_MS + 2 * TRIP_MS);
    assert_int_equal(SYSTEM_READ_CONFIRMED, poll_read(leader, &read));
}

TEST(a_deposed_leader_is_not_misled_by_delayed_replies)
{
    struct system_read earlier = {0}, read = {0};
    start(NODES);
    network.loses_echoes = true;
    (void)poll_read(leader, &earlier);
    sim_run(&sim, TRIP_MS);
    const struct message echo = network.echo, request = network.request;
    depose();
    assert_int_equal(SYSTEM_READ_PENDING, poll_read(leader, &read));
    sim_run(&sim, 1);
    deliver(follower, leader, network.heartbeat_reply);
    deliver(follower, leader, echo);
    deliver(follower, leader, echo);
    assert_int_equal(SYSTEM_READ_CONFIRMED, poll_read(leader, &earlier));
    assert_int_equal(SYSTEM_READ_PENDING, poll_read(leader, &read));

    const uint32_t echoes = network.echoes;
    deliver(leader, follower, request);
    assert_int_equal(echoes, network.echoes);
    sim_run(&sim, 3 * GROUP_ELECTION_MS);
    assert_int_equal(SYSTEM_READ_NO_LEADER, poll_read(leader, &read));
}
