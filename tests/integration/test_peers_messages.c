/* Delivery of peer messages: which are accepted, when, and from whom. The other node is a bare
 * connection and listener, which send exactly what a test specifies. */
#include <stdio.h>
#include <string.h>
#include <stdlib.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>
#include <unistd.h>

#include <sodium.h>

#include "node/base/log.h"
#include "node/base/loop.h"
#include "node/peers/endpoint.h"
#include "node/peers/peer_conn.h"
#include "node/peers/peers.h"
#include "node/peers/peers_parts.h"
#include "node/peers/peer_listener.h"
#include "node/peers/sp.h"
#include "tests/lib/test.h"

#define US       UINT64_C(1001)
#define THEM     UINT64_C(2002)
#define THIRD    UINT64_C(3003)
#define CLUSTER  UINT64_C(77)
#define OUR_BOOT 5

/* Waits take milliseconds, but a busy machine may need longer. */
#define WAIT_US UINT64_C(10000000)

/* A message that the other node received. */
struct received {
    struct received *next;
    size_t bytes;
    uint8_t data[];
};

struct side {
    struct event_base *base;
    struct peers *peers;
    struct loop_event *timer; /* ends a round of the loop */
    struct peer_listener *other;
    struct received *inbox, **inbox_end;
    struct peer_conn *to_us;
    uint32_t refusals; /* number of times that `ready` returns false */
    uint32_t delivered, delivered_to_us;
    uint32_t ups, works; /* link notifications */
    uint32_t progressed; /* reports */
    uint32_t third_ups, third_downs;
    bool late;
};

static bool is_ready(void *context)
{
    struct side *side = context;
    if (side->refusals == 0)
        return true;
    side->refusals--;
    return false;
}

static void on_message(void *context, const struct peer_delivery *message)
{
    struct side *side = context;
    assert_true(message->node == THEM);
    side->delivered++;
    side->delivered_to_us += message->to_us;
    loop_stop(side->base);
}

/* Reacts to a lost link by linking to a third node, after a delay. */
static void link_third(const struct side *side)
{
    char address[64];
    const uint64_t begin_ms = peers_now_ms();
    while (peers_now_ms() == begin_ms)
        continue;
    (void)snprintf(address, sizeof address, "tcp://127.0.0.1:%u",
                   (unsigned)peer_listener_port(side->other));
    assert_int_equal(STATUS_OK, peers_link(side->peers, THIRD, address));
}

static void on_news(void *context, uint64_t peer, enum peer_news news)
{
    struct side *side = context;
    if (peer == THIRD) {
        side->third_ups += news == PEER_UP;
        side->third_downs += news == PEER_DOWN;
        return;
    }
    assert_true(peer == THEM);
    if (news == PEER_DOWN)
        link_third(side);
    side->ups += news == PEER_UP;
    side->works += news == PEER_WORKS;
}

static void on_progress(void *context, uint64_t peer)
{
    struct side *side = context;
    assert_int_equal(THEM, peer);
    side->progressed++;
}

static void never_stuck(void *context)
{
    (void)context;
    fail();
}

static bool always_ready(void *context)
{
    (void)context;
    return true;
}

static bool keep_received(void *context, const struct raw_message *raw_message)
{
    struct side *side = context;
    struct received *received = malloc(sizeof *received + raw_message->bytes);
    assert_non_null(received);
    received->next = NULL;
    received->bytes = raw_message->bytes;
    memcpy(received->data, raw_message->data, raw_message->bytes);
    *side->inbox_end = received;
    side->inbox_end = &received->next;
    return true;
}

/* The tests poll instead. */
static void ignore_change(void *context)
{
    (void)context;
}

static void on_late(void *context)
{
    struct side *side = context;
    side->late = true;
    loop_stop(side->base);
}

static void run_a_little(struct side *side)
{
    loop_timer_after(side->timer, 1000);
    loop_run(side->base);
}

static void open_other(struct side *side, uint64_t boot)
{
    const struct peer_listener_settings settings = {.listen = "tcp://127.0.0.1:0",
                                                    .message_bytes_max = ENVELOPE_MESSAGE_MAX,
                                                    .boot = boot,
                                                    .ready = always_ready,
                                                    .receive = keep_received,
                                                    .context = side};
    assert_int_equal(STATUS_OK, peer_listener_open(&side->other, &settings, side->base));
}

/* The other node receives bulk traffic as the first release does. */
static int set_up(void **state)
{
    static struct side side;
    char address[64];
    side = (struct side){.base = loop_new(), .inbox_end = &side.inbox};
    const struct peers_settings settings = {
        .listen = "tcp://127.0.0.1:0",
        .node = US,
        .boot = OUR_BOOT,
        .cluster = CLUSTER,
        .ready = is_ready,
        .received = on_message,
        .news = on_news,
        .progressed = on_progress,
        .stuck = never_stuck,
        .context = &side,
    };
    assert_non_null(side.base);
    side.timer = loop_timer_new(side.base, LOOP_REQUESTS, on_late, &side);
    assert_non_null(side.timer);
    assert_int_equal(STATUS_OK, peers_open(&side.peers, &settings, side.base));
    open_other(&side, 0);
    (void)snprintf(address, sizeof address, "tcp://127.0.0.1:%u", (unsigned)peers_port(side.peers));
    side.to_us = peer_conn_dial(side.base, address, ignore_change, NULL);
    assert_non_null(side.to_us);
    *state = &side;
    return 0;
}

static int tear_down(void **state)
{
    struct side *side = *state;
    peer_conn_close(side->to_us);
    peer_listener_close(side->other);
    while (side->inbox != NULL) {
        struct received *next = side->inbox->next;
        free(side->inbox);
        side->inbox = next;
    }
    loop_event_free(side->timer);
    peers_close(side->peers);
    loop_free(side->base);
    return 0;
}

TEST_FIXTURE(set_up, tear_down);

static void send_as(struct side *side, const struct envelope *envelope)
{
    const struct envelope_keys no_keys = {0};
    while (!peer_conn_idle(side->to_us)) {
        assert_int_not_equal(PEER_CONN_ENDED, peer_conn_state(side->to_us));
        run_a_little(side);
    }
    uint8_t *capacity = peer_conn_reserve(side->to_us, envelope_bytes_max(5));
    assert_non_null(capacity);
    peer_conn_send(side->to_us, envelope_close(envelope, &no_keys, "hello", 5, capacity));
}

/* Runs the loop until a message has been delivered. */
static void run_until_delivered(struct side *side)
{
    side->late = false;
    loop_timer_after(side->timer, WAIT_US);
    loop_run(side->base);
    assert_false(side->late);
}

/* Runs the loop until `count` messages have arrived, delivered or not. */
static void run_until_received(struct side *side, uint64_t count)
{
    struct peers_measures measures;
    peers_measure(side->peers, &measures);
    while (measures.received + measures.replayed < count) {
        run_until_delivered(side);
        peers_measure(side->peers, &measures);
    }
}

TEST(a_message_delayed_by_backpressure_is_delivered_without_further_traffic)
{
    struct side *side = *state;
    side->refusals = 1;
    send_as(side, &(struct envelope){.cluster = CLUSTER,
                                     .node = THEM,
                                     .boot = 2,
                                     .number = 1,
                                     .to_node = US,
                                     .to_boot = OUR_BOOT});
    run_until_delivered(side);
    assert_int_equal(1, side->delivered);
    assert_int_equal(0, side->refusals);
}

TEST(a_message_is_marked_to_us_only_if_it_names_this_nodes_boot)
{
    struct side *side = *state;
    struct envelope envelope = {
        .cluster = CLUSTER, .node = THEM, .boot = 2, .number = 1, .to_node = US};
    send_as(side, &envelope);
    run_until_delivered(side);
    assert_int_equal(1, side->delivered);
    assert_int_equal(0, side->delivered_to_us);
    envelope.number++;
    envelope.to_boot = OUR_BOOT;
    send_as(side, &envelope);
    run_until_delivered(side);
    assert_int_equal(2, side->delivered);
    assert_int_equal(1, side->delivered_to_us);
}

TEST(duplicates_and_messages_of_an_older_boot_are_not_delivered)
{
    struct side *side = *state;
    static const struct {
        uint64_t boot, number;
        bool fresh;
    } sent[] = {{2, 5, true}, {2, 5, false}, {2, 4, false},
                {2, 6, true}, {1, 9, false}, {3, 1, true}};
    uint32_t fresh = 0;
    for (size_t i = 0; i < sizeof sent / sizeof sent[0]; i++) {
        send_as(side, &(struct envelope){.cluster = CLUSTER,
                                         .node = THEM,
                                         .boot = sent[i].boot,
                                         .number = sent[i].number,
                                         .to_node = US,
                                         .to_boot = OUR_BOOT});
        fresh += sent[i].fresh;
    }
    run_until_received(side, sizeof sent / sizeof sent[0]);
    assert_int_equal(fresh, side->delivered);
}

/* Bulk traffic has its own connection and its own sequence numbers. */
TEST(bulk_messages_may_overtake_others_and_are_deduplicated_separately)
{
    struct side *side = *state;
    static const uint64_t sent[] = {5, NUMBER_BULK | 6, NUMBER_BULK | 6, NUMBER_BULK | 3, 4, 7};
    for (size_t i = 0; i < sizeof sent / sizeof sent[0]; i++)
        send_as(side, &(struct envelope){.cluster = CLUSTER,
                                         .node = THEM,
                                         .boot = 2,
                                         .number = sent[i],
                                         .to_node = US,
                                         .to_boot = OUR_BOOT});
    run_until_received(side, sizeof sent / sizeof sent[0]);
    assert_int_equal(3, side->delivered);
}

static int open_connection(const struct side *side)
{
    const struct sockaddr_in address = {.sin_family = AF_INET,
                                        .sin_port = htons(peers_port(side->peers)),
                                        .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    const int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    assert_true(fd >= 0);
    assert_int_equal(0, connect(fd, (const struct sockaddr *)&address, sizeof address));
    return fd;
}

/* Replaying a node's messages does not authenticate a connection, so it can still be evicted. */
TEST(a_replayed_message_does_not_authenticate)
{
    struct side *side = *state;
    static const struct envelope envelope = {
        .cluster = CLUSTER, .node = THEM, .boot = 2, .number = 1, .to_node = US};
    int guests[PEER_LISTENER_CONNS_MAX];
    char address[64];
    send_as(side, &envelope);
    run_until_delivered(side);
    struct peer_conn *node = side->to_us;
    (void)snprintf(address, sizeof address, "tcp://127.0.0.1:%u",
                   (unsigned)peers_port(side->peers));
    side->to_us = peer_conn_dial(side->base, address, ignore_change, NULL);
    assert_non_null(side->to_us);
    send_as(side, &envelope);
    struct peers_measures measures = {0};
    while (measures.replayed == 0) {
        run_a_little(side);
        peers_measure(side->peers, &measures);
    }
    for (uint32_t i = 0; i < PEER_LISTENER_CONNS_MAX; i++) {
        guests[i] = open_connection(side);
        run_a_little(side);
    }
    run_a_little(side);
    assert_int_equal(PEER_CONN_ENDED, peer_conn_state(side->to_us));
    assert_int_equal(PEER_CONN_UP, peer_conn_state(node));
    peer_conn_close(node);
    for (uint32_t i = 0; i < PEER_LISTENER_CONNS_MAX; i++)
        (void)close(guests[i]);
}

/* Counts the accepted connections on this port that have keepalive enabled. */
static uint32_t count_kept_alive(uint16_t port)
{
    uint32_t count = 0;
    for (int fd = 0; fd < 1024; fd++) {
        struct sockaddr_in own = {.sin_port = 0};
        int listens = 0, on = 0, idle_s = 0;
        socklen_t address_bytes = sizeof own, bytes = sizeof listens;
        if (getsockname(fd, (struct sockaddr *)&own, &address_bytes) != 0 ||
            own.sin_family != AF_INET || ntohs(own.sin_port) != port ||
            getsockopt(fd, SOL_SOCKET, SO_ACCEPTCONN, &listens, &bytes) != 0 || listens != 0)
            continue;
        assert_int_equal(0, getsockopt(fd, SOL_SOCKET, SO_KEEPALIVE, &on, &bytes));
        assert_int_equal(0, getsockopt(fd, IPPROTO_TCP, TCP_KEEPIDLE, &idle_s, &bytes));
        assert_true(on);
        assert_int_equal(KEEP_ALIVE_IDLE_S, idle_s);
        count++;
    }
    return count;
}

TEST(an_accepted_connection_has_tcp_keepalive)
{
    struct side *side = *state;
    send_as(side, &(struct envelope){.cluster = CLUSTER, .node = THEM, .boot = 2, .number = 1});
    run_until_delivered(side);
    assert_int_equal(1, count_kept_alive(peers_port(side->peers)));
}

TEST(listening_on_a_port_in_use_is_a_conflict)
{
    struct side *side = *state;
    char address[64];
    struct peer_listener *second;
    (void)snprintf(address, sizeof address, "tcp://127.0.0.1:%u",
                   (unsigned)peers_port(side->peers));
    const struct peer_listener_settings settings = {.listen = address, .message_bytes_max = 1000};
    assert_int_equal(STATUS_CONFLICT, peer_listener_open(&second, &settings, side->base));
}

/* --- Bulk ------------------------------------------------------------------------------------- */

#define BULK_FRAME_BYTES ((size_t)32 << 10)
#define BULK_FRAMES      64

/* One message received by the other node, as the first byte of each frame. */
struct arrival {
    uint64_t number;
    size_t bytes, wire_bytes;
    uint8_t first;
};

static struct received *await_received(struct side *side)
{
    const uint64_t begin_ms = peers_now_ms();
    while (side->inbox == NULL) {
        assert_true(peers_now_ms() - begin_ms < WAIT_US / 1000);
        run_a_little(side);
    }
    struct received *received = side->inbox;
    side->inbox = received->next;
    if (side->inbox == NULL)
        side->inbox_end = &side->inbox;
    return received;
}

/* Runs our loop until the other node receives a message that is more than an acknowledgement. */
static struct arrival receive_next(struct side *side)
{
    static uint8_t body[ENVELOPE_SCRATCH_BYTES];
    const struct envelope_keys no_keys = {0};
    const struct envelope_reader reader = {
        .cluster = CLUSTER, .node = THEM, .boot = 2, .ring = &no_keys};
    struct envelope envelope;
    struct arrival arrival = {0};
    while (arrival.bytes == 0) {
        struct received *received = await_received(side);
        assert_int_equal(ENVELOPE_OK, envelope_open(&envelope, &reader, received->data,
                                                    received->bytes, body, &arrival.bytes));
        arrival.wire_bytes = received->bytes;
        free(received);
    }
    arrival.number = envelope.number;
    arrival.first = body[0];
    return arrival;
}

static void link_other(struct side *side)
{
    char address[64];
    (void)snprintf(address, sizeof address, "tcp://127.0.0.1:%u",
                   (unsigned)peer_listener_port(side->other));
    assert_int_equal(STATUS_OK, peers_link(side->peers, THEM, address));
}

static void send_much_bulk(struct side *side)
{
    static uint8_t frame[BULK_FRAME_BYTES];
    for (size_t i = 0; i < BULK_FRAMES; i++) {
        memset(frame, (int)i, sizeof frame);
        assert_true(peers_send_bulk(side->peers, THEM, frame, sizeof frame));
    }
}

/* The other node acknowledges messages up to `number`. */
static void confirm(struct side *side, uint64_t number)
{
    static uint64_t own;
    send_as(side, &(struct envelope){.cluster = CLUSTER,
                                     .node = THEM,
                                     .boot = 2,
                                     .number = ++own,
                                     .to_node = US,
                                     .to_boot = OUR_BOOT,
                                     .heard = number});
}

TEST(bulk_frames_are_sent_in_order_in_messages_of_bounded_size)
{
    struct side *side = *state;
    link_other(side);
    send_much_bulk(side);
    size_t bytes = 0;
    while (bytes < BULK_FRAMES * BULK_FRAME_BYTES) {
        const struct arrival arrival = receive_next(side);
        assert_true(arrival.bytes <= PEERS_BULK_BYTES);
        assert_int_equal(bytes / BULK_FRAME_BYTES, arrival.first);
        bytes += arrival.bytes;
        confirm(side, arrival.number);
    }
    assert_int_equal(BULK_FRAMES * BULK_FRAME_BYTES, bytes);
}

/* A joining node has no link on which to send acknowledgements. */
TEST(bulk_does_not_wait_for_a_peer_that_never_acknowledges)
{
    struct side *side = *state;
    link_other(side);
    send_much_bulk(side);
    /* If each portion waited for the previous one to time out, the last ones would expire. */
    size_t bytes = 0;
    while (bytes < BULK_FRAMES * BULK_FRAME_BYTES)
        bytes += receive_next(side).bytes;
}

/* Without acknowledgements, two bulk messages are in flight and the next has no bulk. */
TEST(a_heartbeat_does_not_wait_behind_bulk)
{
    struct side *side = *state;
    static const uint8_t heartbeat = 0xbe;
    link_other(side);
    while (side->works == 0) {
        assert_true(peers_send(side->peers, THEM, &heartbeat, 1));
        peers_flush(side->peers, 1);
        confirm(side, receive_next(side).number);
        run_until_delivered(side);
    }
    send_much_bulk(side);
    const uint64_t begin_ms = peers_now_ms();
    assert_int_equal(0, receive_next(side).first);
    assert_true(receive_next(side).bytes <= PEERS_BULK_BYTES);
    assert_true(peers_send(side->peers, THEM, &heartbeat, 1));
    peers_flush(side->peers, 1);
    const struct arrival third = receive_next(side);
    /* Unacknowledged data counts as lost after a second, so a stalled machine sends more. */
    if (peers_now_ms() - begin_ms < PEERS_SILENT_MS)
        assert_int_equal(heartbeat, third.first);
    assert_true(third.bytes <= PEERS_BULK_BYTES + 1);
}

/* No tick comes, and nothing else is sent. */
TEST(an_ack_releases_the_next_bulk_message_without_a_tick)
{
    struct side *side = *state;
    static const uint8_t heartbeat = 0xbe;
    link_other(side);
    while (side->works == 0) {
        assert_true(peers_send(side->peers, THEM, &heartbeat, 1));
        peers_flush(side->peers, 1);
        confirm(side, receive_next(side).number);
        run_until_delivered(side);
    }
    send_much_bulk(side);
    const uint64_t first = receive_next(side).number;
    (void)receive_next(side);
    loop_event_pause(side->peers->timer);
    confirm(side, first);
    assert_true(receive_next(side).number > first);
}

/* Links to a node that offers a bulk connection, as boot 2. */
static void link_with_bulk(struct side *side)
{
    peer_listener_close(side->other);
    open_other(side, 2);
    link_other(side);
    send_as(side, &(struct envelope){.cluster = CLUSTER,
                                     .node = THEM,
                                     .boot = 2,
                                     .number = 1,
                                     .to_node = US,
                                     .to_boot = OUR_BOOT});
    while (side->ups == 0 || side->delivered == 0)
        run_a_little(side);
}

/* Nothing is acknowledged, and neither kind of traffic waits for the other. */
TEST(bulk_uses_its_own_connection_if_supported)
{
    struct side *side = *state;
    static const uint8_t heartbeat = 0xbe;
    link_with_bulk(side);
    send_much_bulk(side);
    size_t bytes = 0;
    uint32_t beats = 0;
    while (bytes < BULK_FRAMES * BULK_FRAME_BYTES || beats < 3) {
        assert_true(peers_send(side->peers, THEM, &heartbeat, 1));
        peers_flush(side->peers, 1);
        const struct arrival arrival = receive_next(side);
        if ((arrival.number & NUMBER_BULK) == 0) {
            assert_int_equal(heartbeat, arrival.first);
            beats++;
            continue;
        }
        assert_true(arrival.bytes <= PEERS_BULK_BYTES);
        assert_int_equal(bytes / BULK_FRAME_BYTES, arrival.first);
        bytes += arrival.bytes;
    }
    assert_int_equal(BULK_FRAMES * BULK_FRAME_BYTES, bytes);
}

/* --- Probes ----------------------------------------------------------------------------------- */

#define ETHERNET_BYTES 1500
#define JUMBO_BYTES    9216

static void assert_probe_comes(struct side *side, size_t wire_bytes_min, size_t wire_bytes_max)
{
    const struct arrival arrival = receive_next(side);
    assert_int_equal(NUMBER_BULK | NUMBER_PROBE, arrival.number & (NUMBER_BULK | NUMBER_PROBE));
    assert_in_range(arrival.wire_bytes, wire_bytes_min, wire_bytes_max);
}

static void assert_bulk_comes(struct side *side)
{
    assert_int_equal(NUMBER_BULK, receive_next(side).number & (NUMBER_BULK | NUMBER_PROBE));
}

TEST(a_probe_fills_a_packet_and_the_first_of_each_connection_fills_a_jumbo_frame)
{
    struct side *side = *state;
    link_with_bulk(side);
    for (uint32_t redials = 0; redials < 2; redials++) {
        struct peers_measures measures;
        peers_probe(side->peers, THEM, 2, redials > 0);
        assert_probe_comes(side, JUMBO_BYTES, SIZE_MAX);
        peers_probe(side->peers, THEM, 2, false);
        assert_probe_comes(side, ETHERNET_BYTES, 2 * ETHERNET_BYTES);
        peers_measure(side->peers, &measures);
        assert_int_equal(redials, measures.replaced);
    }
}

TEST(a_connection_that_the_transport_redials_itself_begins_with_a_probe)
{
    struct side *side = *state;
    link_with_bulk(side);
    peers_probe(side->peers, THEM, 2, false);
    assert_probe_comes(side, JUMBO_BYTES, SIZE_MAX);
    peers_replace_bulk(side->peers, &side->peers->links[0]);
    assert_true(peers_send_bulk(side->peers, THEM, "x", 1));
    assert_probe_comes(side, JUMBO_BYTES, SIZE_MAX);
    assert_bulk_comes(side);
}

TEST(a_probed_connection_outlasts_the_replacement_of_the_main_one)
{
    struct side *side = *state;
    link_with_bulk(side);
    peers_probe(side->peers, THEM, 2, false);
    assert_probe_comes(side, JUMBO_BYTES, SIZE_MAX);
    assert_true(peers_send(side->peers, THEM, "x", 1)); /* it is never acknowledged */
    peers_flush(side->peers, 1);
    (void)receive_next(side);
    for (const uint64_t begin_ms = peers_now_ms(); side->ups < 2; run_a_little(side))
        assert_in_range(peers_now_ms() - begin_ms, 0, WAIT_US / 1000);
    peers_probe(side->peers, THEM, 2, false);
    assert_probe_comes(side, ETHERNET_BYTES, 2 * ETHERNET_BYTES);
}

/* That one may be an earlier release. */
TEST(a_probe_is_not_sent_to_another_boot)
{
    struct side *side = *state;
    link_with_bulk(side);
    peers_probe(side->peers, THEM, 1, false);
    assert_true(peers_send_bulk(side->peers, THEM, "x", 1));
    assert_bulk_comes(side);
}

/* Writes bytes, and returns the number of reports of progress that follow. */
static uint32_t trickle(struct side *side, int fd, const void *data, size_t bytes)
{
    const uint32_t before = side->progressed;
    assert_int_equal(bytes, write(fd, data, bytes));
    for (uint32_t rounds = 0; rounds < 5; rounds++)
        run_a_little(side);
    peer_listener_watch(side->peers->listener, peers_now_ms());
    return side->progressed - before;
}

static uint32_t write_message(struct side *side, int fd, uint64_t number)
{
    const struct envelope envelope = {.cluster = CLUSTER,
                                      .node = THEM,
                                      .boot = 2,
                                      .number = number,
                                      .to_node = US,
                                      .to_boot = OUR_BOOT};
    uint8_t message[SP_LENGTH_BYTES + ENVELOPE_BYTES + 64];
    const size_t bytes = envelope_close(&envelope, &(struct envelope_keys){0}, "hello", 5,
                                        message + SP_LENGTH_BYTES);
    sp_write_length(message, bytes);
    return trickle(side, fd, message, SP_LENGTH_BYTES + bytes);
}

TEST(probes_and_partial_messages_after_the_first_probe_are_reported_as_progress)
{
    struct side *side = *state;
    uint8_t head[SP_LENGTH_BYTES];
    const int fd = open_connection(side), on = 1;
    assert_int_equal(0, setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on));
    sp_write_greeting(head, SP_PUSH);
    assert_int_equal(0, trickle(side, fd, head, 1));
    assert_int_equal(0, trickle(side, fd, head + 1, sizeof head - 1));
    assert_int_equal(0, write_message(side, fd, NUMBER_BULK | 1));
    assert_int_equal(1, write_message(side, fd, NUMBER_BULK | NUMBER_PROBE | 2));
    assert_int_equal(0, write_message(side, fd, NUMBER_BULK | 3));
    assert_int_equal(2, side->delivered);
    sp_write_length(head, PEERS_BULK_BYTES);
    assert_int_equal(1, trickle(side, fd, head, sizeof head));
    assert_int_equal(1, trickle(side, fd, "x", 1));
    assert_int_equal(0, trickle(side, fd, "", 0));
    (void)close(fd);
}

/* --- Another node at the address -------------------------------------------------------------- */

/* As when a new node has a dead one's address: connections succeed, but nothing is acknowledged. */
TEST(a_link_without_acks_is_never_reported_as_working)
{
    struct side *side = *state;
    struct peers_measures measures = {0};
    const uint64_t begin_ms = peers_now_ms();
    const uint8_t byte = 1;
    link_other(side);
    while (measures.replaced < 2 || side->ups < 3) {
        assert_true(peers_now_ms() - begin_ms < 3 * WAIT_US / 1000);
        (void)peers_send(side->peers, THEM, &byte, 1);
        peers_flush(side->peers, 1);
        run_a_little(side);
        peers_measure(side->peers, &measures);
    }
    assert_int_equal(0, side->works);
}

/* No greeting comes from the first address, and handling that takes a while. */
TEST(a_link_created_while_another_times_out_gets_its_full_timeout)
{
    struct side *side = *state;
    struct sockaddr_in silent = {.sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    socklen_t bytes = sizeof silent;
    char address[64];
    const int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    assert_int_equal(0, bind(fd, (struct sockaddr *)&silent, bytes));
    assert_int_equal(0, listen(fd, 8));
    assert_int_equal(0, getsockname(fd, (struct sockaddr *)&silent, &bytes));
    (void)snprintf(address, sizeof address, "tcp://127.0.0.1:%u", (unsigned)ntohs(silent.sin_port));
    assert_int_equal(STATUS_OK, peers_link(side->peers, THEM, address));
    side->peers->links[0].patience_ms = 1;
    while (side->third_ups == 0)
        run_a_little(side);
    assert_int_equal(0, side->third_downs);
    (void)close(fd);
}

int main(void)
{
    if (sodium_init() < 0)
        return 1;
    log_setup(LOG_LEVEL_ERROR, LOG_FORMAT_TEXT);
    return test_run();
}
