/* Peer traffic that a node drops is counted, and logged at a limited rate. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include <sodium.h>

#include "node/base/loop.h"
#include "node/peers/endpoint.h"
#include "node/turn/node_parts.h"
#include "proto/peer_message.h"
#include "tests/lib/capture.h"
#include "tests/lib/test.h"

#define US      UINT64_C(1001)
#define THEM    UINT64_C(2002)
#define CLUSTER 77
#define WAIT_US UINT64_C(15000000)

/* A node whose core is never stepped, and a peer. */
static struct {
    struct config config;
    struct node node;
    struct peers *theirs;
    struct loop_event *timer;
    char address[ADDRESS_LENGTH_MAX + 1]; /* the node's */
    struct capture capture;
    char said[8192];
} stage;

static void do_nothing(void *context)
{
    (void)context;
}

static void stop_loop(void *context)
{
    loop_stop(context);
}

static void ignore_news(void *context, uint64_t peer, enum peer_news news)
{
    (void)context;
    (void)peer;
    (void)news;
}

static int set_up(void **state)
{
    (void)state;
    static char listen[] = "tcp://127.0.0.1:0", none[] = "";
    memset(&stage, 0, sizeof stage);
    stage.config.peer.listen = listen;
    stage.config.peer.advertise = none;
    struct node *node = &stage.node;
    node->config = &stage.config;
    node->base = loop_new();
    node->identity = (struct identity){.node = US, .boot = 1, .cluster = CLUSTER};
    node->cluster = cluster_new(&(struct cluster_config){
        .node = US, .tail_bytes_max = TAIL_BYTES_MAX, .self = {.id = US, .boot = 1}});
    node->batch_timer = loop_timer_new(node->base, LOOP_URGENT, do_nothing, NULL);
    node->work = loop_timer_new(node->base, LOOP_URGENT, do_nothing, NULL);
    node->running = true;
    arena_init(&node->incoming);
    arena_init(&node->outgoing);
    int exit_code;
    assert_int_equal(STATUS_OK, node_peers_open(node, &exit_code));
    node_peers_address(node, stage.address);
    const struct peers_settings theirs = {
        .listen = listen, .node = THEM, .boot = 1, .cluster = CLUSTER, .news = ignore_news};
    assert_int_equal(STATUS_OK, peers_open(&stage.theirs, &theirs, node->base));
    stage.timer = loop_timer_new(node->base, LOOP_REQUESTS, stop_loop, node->base);
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    struct node *node = &stage.node;
    peers_close(stage.theirs);
    peers_close(node->peers);
    loop_event_free(stage.timer);
    loop_event_free(node->batch_timer);
    loop_event_free(node->work);
    loop_free(node->base);
    cluster_free(node->cluster);
    arena_fini(&node->incoming);
    arena_fini(&node->outgoing);
    return 0;
}

TEST_FIXTURE(set_up, tear_down);

static void end_capture(void)
{
    capture_end(&stage.capture, stage.said, sizeof stage.said);
}

static uint32_t count_said(const char *part)
{
    uint32_t count = 0;
    for (const char *at = stage.said; (at = strstr(at, part)) != NULL; at++)
        count++;
    return count;
}

static struct peers_measures measure(const struct peers *peers)
{
    struct peers_measures measures;
    peers_measure(peers, &measures);
    return measures;
}

/* Gives up after WAIT_US, so that the caller's assertion fails. */
static void run_until(bool (*is_done)(void))
{
    const uint64_t begin_us = clock_monotonic_us();
    while (!is_done() && clock_monotonic_us() - begin_us < WAIT_US) {
        loop_timer_after(stage.timer, 2000);
        loop_run(stage.node.base);
    }
}

static void send_summary(uint32_t bytes)
{
    uint8_t *data = calloc(1, bytes);
    assert_non_null(data);
    const struct message message = {.kind = MESSAGE_SUMMARY,
                                    .summary = {.data = data, .bytes = bytes}};
    node_peers_send(&stage.node, &(struct effect){.kind = EFFECT_SEND,
                                                  .send = {.node = THEM, .message = &message}});
    free(data);
}

TEST(oversized_messages_are_all_counted_and_logged_once)
{
    capture_begin(&stage.capture);
    send_summary(ENVELOPE_BODY_MAX);
    send_summary(ENVELOPE_BODY_MAX);
    end_capture();
    assert_int_equal(2, stage.node.metrics.messages_dropped);
    assert_int_equal(1, count_said("a message is too large"));
    assert_int_equal(1, count_said("limit=4194304"));
}

TEST(a_message_without_a_link_is_logged)
{
    capture_begin(&stage.capture);
    send_summary(10);
    assert_false(peers_send_to(stage.node.peers, "no address", false, "x", 1));
    end_capture();
    assert_int_equal(2, measure(stage.node.peers).dropped_unlinked);
    assert_int_equal(1, count_said("there is no link to the peer"));
}

static bool has_dropped_stale(void)
{
    return measure(stage.theirs).dropped_stale > 0;
}

TEST(frames_dropped_by_overflow_expiry_or_unlinking_are_logged)
{
    static uint8_t frame[ENVELOPE_BODY_MAX];
    peers_close(stage.node.peers);
    stage.node.peers = NULL;
    assert_int_equal(STATUS_OK, peers_link(stage.theirs, US, stage.address));
    capture_begin(&stage.capture);
    for (uint32_t i = 0; i <= PEERS_QUEUE_BYTES / sizeof frame; i++)
        (void)peers_send(stage.theirs, US, frame, sizeof frame);
    run_until(has_dropped_stale);
    (void)peers_send(stage.theirs, US, frame, 1);
    peers_unlink(stage.theirs, US);
    end_capture();
    assert_int_equal(1, count_said("the send queue is full"));
    assert_int_equal(1, count_said("not sent in time"));
    assert_int_equal(1, count_said("there is no link to the peer"));
    assert_true(measure(stage.theirs).dropped_unlinked > 0);
}

static bool has_received(void)
{
    return stage.node.metrics.messages_malformed > 0;
}

TEST(dropped_incoming_frames_are_logged)
{
    uint8_t body[256];
    struct writer writer;
    writer_init(&writer, body, sizeof body);
    /* It is sent to an address, so it names no boot of the node. */
    peer_message_write(&(struct message){.kind = MESSAGE_PULL}, &writer);
    peer_frame_write(&(struct peer_frame){.kind = PEER_FRAME_RELAYED - 1, .data = body}, &writer);
    peer_frame_write(&(struct peer_frame){.kind = PEER_FRAME_NODE, .data = body}, &writer);
    peer_frame_write(&(struct peer_frame){.kind = MESSAGE_PULL, .data = body}, &writer);
    capture_begin(&stage.capture);
    const uint64_t begin_us = clock_monotonic_us();
    do { /* under load, a frame may expire before the connection is up */
        (void)peers_send_to(stage.theirs, stage.address, false, body, writer.used);
        loop_timer_after(stage.timer, 20000);
        loop_run(stage.node.base);
    } while (!has_received() && clock_monotonic_us() - begin_us < WAIT_US);
    end_capture();
    assert_true(has_received());
    assert_int_equal(3 * stage.node.metrics.messages_malformed,
                     stage.node.metrics.messages_dropped);
    assert_int_equal(1, count_said("not addressed to this start"));
    assert_int_equal(1, count_said("unknown kind"));
    assert_int_equal(1, count_said("malformed"));
}

static bool has_dropped_connection(void)
{
    return measure(stage.node.peers).connections_dropped > 0;
}

TEST(a_connection_that_breaks_the_protocol_is_logged)
{
    struct sockaddr_storage address;
    const socklen_t bytes = endpoint_read(stage.address, &address);
    const int fd = socket(AF_INET, SOCK_STREAM, 0);
    assert_true(fd >= 0);
    assert_int_equal(0, connect(fd, (const struct sockaddr *)&address, bytes));
    assert_int_equal(8, write(fd, "GET / HT", 8));
    capture_begin(&stage.capture);
    run_until(has_dropped_connection);
    end_capture();
    (void)close(fd);
    assert_int_equal(1, measure(stage.node.peers).connections_dropped);
    assert_int_equal(1, count_said("an incoming connection broke the protocol"));
}

TEST_WITH(a_reason_is_logged_again_after_a_minute_with_the_drops_since, NULL, NULL)
{
    struct drop_log log = {0};
    capture_begin(&stage.capture);
    drop_log_note(&log, DROP_BUSY, log_id("node", THEM), 1, 5);
    drop_log_note(&log, DROP_BUSY, log_id("node", THEM), 20, 4 + DROP_LOG_AGAIN_MS);
    drop_log_note(&log, DROP_BUSY, log_id("node", THEM), 300, 5 + DROP_LOG_AGAIN_MS);
    end_capture();
    assert_int_equal(2, count_said("peer messages were dropped"));
    assert_int_equal(1, count_said("count=320"));
}

int main(void)
{
    if (sodium_init() < 0)
        return 1;
    return test_run();
}
