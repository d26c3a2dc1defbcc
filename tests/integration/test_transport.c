/* Peer connections: senders survive peers that disconnect at any point, and receivers survive
 * strangers. Freed memory is overwritten, so that a use after free inside nng crashes too. */
#include <arpa/inet.h>
#include <errno.h>
#include <malloc.h>
#include <pthread.h>
#include <sched.h>
#include <stdatomic.h>
#include <stdio.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <unistd.h>

#include "node/base/clock.h"
#include "node/base/loop.h"
#include "node/peers/bulk.h"
#include "node/peers/peer_conn.h"
#include "node/peers/peer_listener.h"
#include "node/peers/sp.h"
#include "tests/lib/test.h"

/* Number of disconnects. Only some of them happen just after a send. */
#define ENDS 300

#define MESSAGE_BYTES 200
/* More than the kernel accepts in one write. */
#define LARGE_BYTES ((size_t)4 << 20)

/* A peer that accepts ENDS connections, one at a time. */
struct peer {
    void (*serve)(int fd);
    int listener;
    uint16_t port;
    pthread_t thread;
    atomic_uint accepted, ended;
};

/* Closes in mid-message. The unread data makes the kernel reset the connection, as for a killed
 * process. */
static void end_one(int fd)
{
    static const uint8_t greeting[8] = {0, 'S', 'P', 0, 0, 0x51, 0, 0};
    uint8_t bytes[8 + 3 * MESSAGE_BYTES];
    if (send(fd, greeting, sizeof greeting, MSG_NOSIGNAL) == (ssize_t)sizeof greeting)
        (void)recv(fd, bytes, sizeof bytes, MSG_WAITALL);
    (void)close(fd);
}

/* Sends notices, as a node does, and reads until the sender closes. */
static void read_to_the_end(int fd)
{
    static uint8_t bytes[64 << 10];
    size_t used = SP_GREETING_BYTES;
    sp_write_greeting(bytes, SP_PULL);
    for (uint32_t i = 0; i < 2; i++, used += SP_LENGTH_BYTES + PEER_LISTENER_NOTICE_BYTES)
        sp_write_length(bytes + used, PEER_LISTENER_NOTICE_BYTES);
    (void)send(fd, bytes, used, MSG_NOSIGNAL);
    while (recv(fd, bytes, sizeof bytes, 0) > 0) {
    }
    (void)close(fd);
}

static void *end_all(void *argument)
{
    struct peer *peer = argument;
    while (atomic_load(&peer->ended) < ENDS) {
        const int fd = accept(peer->listener, NULL, NULL);
        if (fd < 0)
            return NULL;
        (void)atomic_fetch_add(&peer->accepted, 1);
        peer->serve(fd);
        (void)atomic_fetch_add(&peer->ended, 1);
    }
    return NULL;
}

static void open_peer(struct peer *peer)
{
    struct sockaddr_in address = {.sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    socklen_t bytes = sizeof address;
    *peer = (struct peer){.listener = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0)};
    assert_true(peer->listener >= 0);
    assert_int_equal(0, bind(peer->listener, (struct sockaddr *)&address, bytes));
    assert_int_equal(0, listen(peer->listener, 8));
    assert_int_equal(0, getsockname(peer->listener, (struct sockaddr *)&address, &bytes));
    peer->port = ntohs(address.sin_port);
}

static void start_peer(struct peer *peer, void (*serve)(int fd))
{
    open_peer(peer);
    peer->serve = serve;
    assert_int_equal(0, pthread_create(&peer->thread, NULL, end_all, peer));
}

static void stop_peer(struct peer *peer)
{
    assert_int_equal(0, pthread_join(peer->thread, NULL));
    (void)close(peer->listener);
}

static void write_address(char address[64], uint16_t port)
{
    (void)snprintf(address, 64, "tcp://127.0.0.1:%u", (unsigned)port);
}

static void ignore_wake(void *context)
{
    (void)context;
}

static uint8_t content[LARGE_BYTES];

static void send_bulk(struct bulk_conn *conn, size_t bytes)
{
    struct bulk_message message;
    assert_int_equal(STATUS_OK, bulk_message_new(&message, bytes));
    memcpy(message.data, content, bytes);
    bulk_send(conn, &message, message.bytes);
}

/* Hangs up on more pending dials than may wait to be closed. The newest goes first, and its grace
 * period holds up the others. Returns true if another dial was rejected meanwhile. */
static bool overflow_closer(struct bulk *bulk, const char *address)
{
    enum { DIALS = 100 };
    struct bulk_conn *conns[DIALS];
    for (uint32_t i = 0; i < DIALS; i++)
        conns[i] = bulk_dial(bulk, address);
    for (uint32_t i = DIALS; i-- > 0;)
        bulk_hang_up(conns[i]);
    struct bulk_conn *extra = bulk_dial(bulk, address);
    const bool rejected = extra == NULL;
    bulk_hang_up(extra);
    return rejected;
}

TEST(dials_are_rejected_until_unanswered_ones_are_closed)
{
    struct peer peer;
    struct bulk *bulk;
    char address[64];
    open_peer(&peer); /* it accepts nothing, so dials beyond its backlog stay pending */
    write_address(address, peer.port);
    assert_int_equal(STATUS_OK, bulk_open(&bulk, ignore_wake, NULL));
    for (uint32_t round = 0; !overflow_closer(bulk, address); round++)
        assert_true(round < 5);
    const uint64_t until_ms = clock_monotonic_ms() + 30000;
    struct bulk_conn *conn;
    while ((conn = bulk_dial(bulk, address)) == NULL) {
        assert_true(clock_monotonic_ms() < until_ms);
        (void)sched_yield();
    }
    bulk_hang_up(conn);
    assert_true(bulk_close(bulk));
    (void)close(peer.listener);
}

TEST(a_sender_survives_bulk_connections_that_close_during_a_send)
{
    struct peer peer;
    struct bulk *bulk;
    char address[64];
    start_peer(&peer, end_one);
    write_address(address, peer.port);
    assert_int_equal(STATUS_OK, bulk_open(&bulk, ignore_wake, NULL));
    struct bulk_conn *conn = NULL;
    while (atomic_load(&peer.ended) < ENDS) {
        const enum bulk_state now = conn != NULL ? bulk_state(conn) : BULK_OVER;
        if (now == BULK_IDLE) {
            send_bulk(conn, MESSAGE_BYTES);
        } else if (now == BULK_OVER) {
            bulk_hang_up(conn);
            conn = bulk_dial(bulk, address);
        }
    }
    stop_peer(&peer);
    assert_int_equal(0, bulk_stuck(bulk));
    bulk_hang_up(conn);
    assert_true(bulk_close(bulk));
}

/* Closes during the greeting, the peer's notices, or a large message. */
TEST(a_bulk_connection_can_be_closed_at_any_point)
{
    static struct peer peer; /* its thread outlives a failure */
    struct bulk *bulk;
    char address[64];
    start_peer(&peer, read_to_the_end);
    write_address(address, peer.port);
    assert_int_equal(STATUS_OK, bulk_open(&bulk, ignore_wake, NULL));
    for (uint32_t i = 0; i < ENDS; i++) {
        struct bulk_conn *conn = bulk_dial(bulk, address);
        assert_non_null(conn);
        const bool sends = i % 4 == 0;
        while (atomic_load(&peer.accepted) == i || (sends && bulk_state(conn) == BULK_BUSY)) {
            assert_int_equal(0, bulk_stuck(bulk));
            (void)sched_yield();
        }
        if (sends)
            send_bulk(conn, LARGE_BYTES);
        for (const uint64_t until_us = clock_monotonic_us() + i; clock_monotonic_us() < until_us;)
            (void)sched_yield();
        bulk_hang_up(conn);
    }
    assert_true(bulk_close(bulk));
    stop_peer(&peer);
}

static enum bulk_state await_bulk(struct bulk_conn *conn)
{
    while (bulk_state(conn) == BULK_BUSY)
        (void)sched_yield();
    return bulk_state(conn);
}

static void expect_bytes(int fd, const uint8_t *expected, size_t bytes)
{
    static uint8_t received[LARGE_BYTES];
    assert_int_equal(bytes, recv(fd, received, bytes, MSG_WAITALL));
    assert_int_equal(0, memcmp(expected, received, bytes));
}

static int accept_as(const struct peer *peer, uint8_t socket_type)
{
    uint8_t greeting[SP_GREETING_BYTES];
    const int fd = accept(peer->listener, NULL, NULL);
    assert_true(fd >= 0);
    sp_write_greeting(greeting, SP_PUSH);
    expect_bytes(fd, greeting, sizeof greeting);
    sp_write_greeting(greeting, socket_type);
    assert_int_equal(sizeof greeting, send(fd, greeting, sizeof greeting, MSG_NOSIGNAL));
    return fd;
}

TEST(bulk_messages_arrive_intact_and_only_after_a_valid_greeting)
{
    struct peer peer;
    struct bulk *bulk;
    char address[64];
    for (uint32_t i = 0; i < LARGE_BYTES; i++)
        content[i] = (uint8_t)(i ^ i >> 8 ^ i >> 16);
    open_peer(&peer);
    write_address(address, peer.port);
    assert_int_equal(STATUS_OK, bulk_open(&bulk, ignore_wake, NULL));
    struct bulk_conn *conn = bulk_dial(bulk, address);
    int fd = accept_as(&peer, SP_PUSH);
    assert_int_equal(BULK_OVER, await_bulk(conn));
    bulk_hang_up(conn);
    (void)close(fd);

    conn = bulk_dial(bulk, address);
    fd = accept_as(&peer, SP_PULL);
    for (size_t bytes = LARGE_BYTES; bytes > 0; bytes /= 64) {
        uint8_t length[SP_LENGTH_BYTES];
        assert_int_equal(BULK_IDLE, await_bulk(conn));
        send_bulk(conn, bytes);
        sp_write_length(length, bytes);
        expect_bytes(fd, length, sizeof length);
        expect_bytes(fd, content, bytes);
    }
    bulk_hang_up(conn);
    assert_true(bulk_close(bulk));
    (void)close(fd);
    (void)close(peer.listener);
}

/* --- Outbound connections --------------------------------------------------------------------- */

struct caller {
    struct event_base *base;
    struct loop_event *timer;
    struct peer_conn *conn;
    char address[64];
    struct peer *peer;
};

/* Sends as much as possible, and redials when the connection has ended. */
static void go_on(void *context)
{
    struct caller *caller = context;
    if (atomic_load(&caller->peer->ended) >= ENDS) {
        loop_stop(caller->base);
        return;
    }
    if (peer_conn_state(caller->conn) == PEER_CONN_ENDED) {
        assert_int_not_equal(0, peer_conn_error(caller->conn));
        peer_conn_close(caller->conn);
        caller->conn = peer_conn_dial(caller->base, caller->address, go_on, caller);
        assert_non_null(caller->conn);
    }
    for (uint32_t i = 0; i < 3 && peer_conn_idle(caller->conn); i++) {
        uint8_t *capacity = peer_conn_reserve(caller->conn, MESSAGE_BYTES);
        assert_non_null(capacity);
        memset(capacity, 1, MESSAGE_BYTES);
        peer_conn_send(caller->conn, MESSAGE_BYTES);
    }
}

static void on_timer(void *context)
{
    struct caller *caller = context;
    loop_timer_after(caller->timer, 200);
    go_on(caller);
}

TEST(a_sender_survives_connections_that_close_during_a_send)
{
    struct peer peer;
    struct caller caller = {.base = loop_new(), .peer = &peer};
    start_peer(&peer, end_one);
    write_address(caller.address, peer.port);
    caller.timer = loop_timer_new(caller.base, LOOP_REQUESTS, on_timer, &caller);
    caller.conn = peer_conn_dial(caller.base, caller.address, go_on, &caller);
    assert_non_null(caller.timer);
    assert_non_null(caller.conn);
    loop_timer_after(caller.timer, 200);
    loop_run(caller.base);
    stop_peer(&peer);
    peer_conn_close(caller.conn);
    loop_event_free(caller.timer);
    loop_free(caller.base);
}

/* --- Strangers -------------------------------------------------------------------------------- */

/* A listener and the messages that it received. A message is valid if its first byte is 'g'. */
struct host {
    struct event_base *base;
    struct loop_event *timer;
    struct peer_listener *listener;
    uint32_t refusals;   /* number of times that it reports not ready */
    char last_bytes[64]; /* each message's last byte; later ones are only counted */
    uint32_t count;
    int feeds; /* socket on which to send another message after each; 0: none */
};

/* Simulates the traffic to a replica that is far behind. */
static void send_flood(int fd)
{
    static uint8_t message[SP_LENGTH_BYTES + 60000];
    sp_write_length(message, sizeof message - SP_LENGTH_BYTES);
    message[SP_LENGTH_BYTES] = 'g';
    assert_int_equal(sizeof message, send(fd, message, sizeof message, MSG_NOSIGNAL));
}

static bool is_ready(void *context)
{
    struct host *host = context;
    if (host->refusals == 0)
        return true;
    host->refusals--;
    return false;
}

static bool on_message(void *context, const struct raw_message *raw_message)
{
    struct host *host = context;
    if (host->count < sizeof host->last_bytes - 1)
        host->last_bytes[host->count] = (char)raw_message->data[raw_message->bytes - 1];
    host->count++;
    if (host->feeds != 0)
        send_flood(host->feeds);
    return raw_message->data[0] == 'g';
}

static void end_round(void *context)
{
    const struct host *host = context;
    loop_stop(host->base);
}

static int open_host(void **state)
{
    static struct host host;
    host = (struct host){.base = loop_new()};
    const struct peer_listener_settings settings = {.listen = "tcp://127.0.0.1:0",
                                                    .message_bytes_max = 1 << 20,
                                                    .boot = 7,
                                                    .ready = is_ready,
                                                    .receive = on_message,
                                                    .context = &host};
    assert_int_equal(STATUS_OK, peer_listener_open(&host.listener, &settings, host.base));
    host.timer = loop_timer_new(host.base, LOOP_REQUESTS, end_round, &host);
    assert_non_null(host.timer);
    *state = &host;
    return 0;
}

static int close_host(void **state)
{
    struct host *host = *state;
    peer_listener_close(host->listener);
    loop_event_free(host->timer);
    loop_free(host->base);
    return 0;
}

static void run_host(struct host *host)
{
    loop_timer_after(host->timer, 1000);
    loop_run(host->base);
}

static void run_until_received(struct host *host, uint32_t count)
{
    while (host->count < count) /* the test's time-out ends it */
        run_host(host);
}

static int open_connection(const struct host *host)
{
    const struct sockaddr_in address = {.sin_family = AF_INET,
                                        .sin_port = htons(peer_listener_port(host->listener)),
                                        .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    const int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    assert_true(fd >= 0);
    assert_int_equal(0, connect(fd, (const struct sockaddr *)&address, sizeof address));
    return fd;
}

static void say(int fd, const void *bytes, size_t count)
{
    assert_int_equal(count, send(fd, bytes, count, MSG_NOSIGNAL));
}

static int connect_and_greet(const struct host *host)
{
    uint8_t greeting[SP_GREETING_BYTES];
    const int fd = open_connection(host);
    sp_write_greeting(greeting, SP_PUSH);
    say(fd, greeting, sizeof greeting);
    return fd;
}

static void send_message(int fd, const char *text)
{
    uint8_t length[SP_LENGTH_BYTES];
    sp_write_length(length, strlen(text));
    say(fd, length, sizeof length);
    say(fd, text, strlen(text));
}

/* Returns true if the host has closed the connection after its greeting. */
static bool is_over(int fd)
{
    uint8_t bytes[64];
    ssize_t count = sizeof bytes;
    while (count > 0)
        count = recv(fd, bytes, sizeof bytes, MSG_DONTWAIT);
    return count == 0 || (errno != EAGAIN && errno != EWOULDBLOCK);
}

static void run_until_over(struct host *host, int fd)
{
    while (!is_over(fd))
        run_host(host);
    (void)close(fd);
}

TEST_WITH(another_protocol_is_disconnected, open_host, close_host)
{
    struct host *host = *state;
    uint8_t length[SP_LENGTH_BYTES];
    int fd = open_connection(host);
    say(fd, "G", 1); /* of GET */
    run_until_over(host, fd);
    fd = connect_and_greet(host);
    sp_write_length(length, (1 << 20) + 1);
    say(fd, length, sizeof length);
    run_until_over(host, fd);
    assert_int_equal(0, host->count);
}

TEST_WITH(stalled_connections_are_closed_and_idle_ones_are_not, open_host, close_host)
{
    struct host *host = *state;
    const uint64_t now_ms = clock_monotonic_us() / 1000;
    const int silent = connect_and_greet(host);
    send_message(silent, "ga");
    const int stalls = connect_and_greet(host);
    send_message(stalls, "gb");
    say(stalls, "\0\0", 2);
    const int says_nothing = open_connection(host);
    run_until_received(host, 2);
    run_host(host);
    peer_listener_watch(host->listener, now_ms + PEER_LISTENER_STALL_MS / 2);
    assert_false(is_over(stalls));
    peer_listener_watch(host->listener, now_ms + 2 * PEER_LISTENER_STALL_MS);
    run_until_over(host, stalls);
    run_until_over(host, says_nothing);
    assert_false(is_over(silent));
    (void)close(silent);
}

TEST_WITH(a_full_listener_evicts_an_unauthenticated_connection, open_host, close_host)
{
    struct host *host = *state;
    int guests[PEER_LISTENER_CONNS_MAX];
    for (uint32_t i = 0; i < PEER_LISTENER_CONNS_MAX; i++) {
        guests[i] = connect_and_greet(host);
        run_host(host);
    }
    send_message(guests[0], "ga");
    run_until_received(host, 1);
    const int one_more = connect_and_greet(host);
    send_message(one_more, "gb");
    run_until_received(host, 2);
    assert_false(is_over(guests[0]));
    assert_true(is_over(guests[1]));
    assert_false(is_over(guests[2]));
    (void)close(one_more);
    for (uint32_t i = 0; i < PEER_LISTENER_CONNS_MAX; i++)
        (void)close(guests[i]);
}

/* Otherwise the dialler would treat it as a peer, lose it and redial at once, for ever. */
TEST_WITH(a_full_listener_sends_no_greeting, open_host, close_host)
{
    struct host *host = *state;
    int guests[PEER_LISTENER_CONNS_MAX];
    for (uint32_t i = 0; i < PEER_LISTENER_CONNS_MAX; i++) {
        guests[i] = connect_and_greet(host);
        send_message(guests[i], "ga");
        run_until_received(host, i + 1);
    }
    const int one_more = open_connection(host);
    uint8_t byte;
    ssize_t heard = -1;
    while (heard < 0) {
        run_host(host);
        heard = recv(one_more, &byte, 1, MSG_DONTWAIT);
    }
    assert_int_equal(0, heard);
    (void)close(one_more);
    for (uint32_t i = 0; i < PEER_LISTENER_CONNS_MAX; i++)
        (void)close(guests[i]);
}

/* Starts a 1 MiB message and sends `bytes` of it. Returns false if the host has closed the
 * connection. */
static bool begin_long_message(struct host *host, int fd, size_t bytes)
{
    static const uint8_t zeros[(size_t)16 << 10];
    uint8_t length[SP_LENGTH_BYTES];
    sp_write_length(length, 1 << 20);
    say(fd, length, sizeof length);
    while (bytes > 0) {
        const ssize_t said = send(fd, zeros, bytes < sizeof zeros ? bytes : sizeof zeros,
                                  MSG_NOSIGNAL | MSG_DONTWAIT);
        if (said < 0 && errno != EAGAIN && errno != EWOULDBLOCK)
            return false;
        bytes -= said > 0 ? (size_t)said : 0;
        run_host(host);
    }
    return !is_over(fd);
}

/* Unauthenticated connections may have 16 MiB of partial messages in total. */
TEST_WITH(the_largest_partial_message_is_evicted, open_host, close_host)
{
    struct host *host = *state;
    int large[32], small[8];
    uint32_t count = 0;
    do
        large[count] = connect_and_greet(host);
    while (begin_long_message(host, large[count++], 1000000) && !is_over(large[0]) && count < 32);
    assert_in_range(count, 2, 31);
    for (uint32_t i = 0; i < 8; i++) {
        small[i] = connect_and_greet(host);
        assert_true(begin_long_message(host, small[i], 300000));
    }
    for (uint32_t i = 0; i < 8; i++) {
        assert_false(is_over(small[i]));
        (void)close(small[i]);
    }
    while (count > 0)
        (void)close(large[--count]);
}

/* Messages that fit into the kernel's buffers. */
#define FLOOD 24

TEST_WITH(a_flood_does_not_starve_requests, open_host, close_host)
{
    struct host *host = *state;
    static uint8_t message[SP_LENGTH_BYTES + 8000];
    const int fd = connect_and_greet(host);
    run_host(host);
    sp_write_length(message, sizeof message - SP_LENGTH_BYTES);
    for (uint32_t i = 0; i < FLOOD; i++)
        say(fd, message, sizeof message);
    loop_timer_now(host->timer); /* simulates an incoming request */
    loop_run(host->base);
    assert_true(host->count < FLOOD);
    run_until_received(host, FLOOD);
    (void)close(fd);
}

/* The timer has the requests' priority: it would never fire. */
TEST_WITH(catch_up_traffic_does_not_starve_requests, open_host, close_host)
{
    struct host *host = *state;
    host->feeds = connect_and_greet(host);
    for (uint32_t i = 0; i < 4; i++)
        send_flood(host->feeds);
    run_host(host);
    run_host(host);
    assert_int_not_equal(0, host->count);
    (void)close(host->feeds);
    host->feeds = 0;
}

TEST_WITH(connections_wait_while_there_are_no_descriptors, open_host, close_host)
{
    struct host *host = *state;
    struct rlimit before;
    uint8_t byte;
    const int fd = open_connection(host);
    assert_int_equal(0, getrlimit(RLIMIT_NOFILE, &before));
    const struct rlimit none = {.rlim_cur = 0, .rlim_max = before.rlim_max};
    assert_int_equal(0, setrlimit(RLIMIT_NOFILE, &none));
    run_host(host); /* returns, so the loop does not spin */
    assert_int_equal(0, setrlimit(RLIMIT_NOFILE, &before));
    assert_int_equal(-1, recv(fd, &byte, 1, MSG_DONTWAIT));
    peer_listener_watch(host->listener, clock_monotonic_us() / 1000);
    while (recv(fd, &byte, 1, MSG_DONTWAIT) < 0)
        run_host(host);
    (void)close(fd);
}

TEST_WITH(messages_delayed_by_backpressure_are_delivered_in_order, open_host, close_host)
{
    struct host *host = *state;
    const int fd = connect_and_greet(host);
    run_host(host);
    host->refusals = 3;
    send_message(fd, "ga");
    send_message(fd, "gb");
    run_host(host);
    send_message(fd, "gc");
    run_until_received(host, 3);
    assert_string_equal("abc", host->last_bytes);
    assert_int_equal(0, host->refusals);
    (void)close(fd);
}

int main(void)
{
    (void)mallopt(M_PERTURB, 0xa5);
    return test_run();
}
