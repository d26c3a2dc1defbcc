/* Peer links between processes. A link recovers within five seconds from each of a hundred kills,
 * whatever was in flight, and rejects strangers.
 *
 * The peer is this program, run with arguments as an echo server. */
#include <arpa/inet.h>
#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <sodium.h>

#include "node/base/log.h"
#include "node/base/loop.h"
#include "node/peers/peers.h"
#include "node/peers/peers_parts.h"
#include "tests/lib/test.h"

#define US    UINT64_C(1001)
#define THEM  UINT64_C(2002)
#define KILLS 100

/* Time in which a link must recover after a restart. */
#define BACK_MS 5000

static char program[4096];

/* --- The peer --------------------------------------------------------------------------------- */

struct echo {
    struct peers *peers;
};

static void send_back(void *context, const struct peer_delivery *message)
{
    struct echo *echo = context;
    (void)peers_send(echo->peers, message->node, message->body, message->body_bytes);
    peers_flush(echo->peers, 1);
}

static void ignore_news(void *context, uint64_t peer, enum peer_news news)
{
    (void)context;
    (void)peer;
    (void)news;
}

static void never_stuck(void *context)
{
    (void)context;
    abort();
}

static struct envelope_keys test_ring(bool encrypted)
{
    struct envelope_keys ring = {.count = encrypted ? 1 : 0};
    memset(ring.keys[0].bytes, 7, ENVELOPE_KEY_BYTES);
    ring.keys[0].id = envelope_key_id(ring.keys[0].bytes);
    return ring;
}

/* Arguments: its address, our address, its boot number, and whether to encrypt. Prints its port
 * once it listens. */
static int run_echo(char **arguments)
{
    struct echo echo = {0};
    struct event_base *base = loop_new();
    const struct peers_settings settings = {
        .listen = arguments[0],
        .node = THEM,
        .boot = strtoull(arguments[2], NULL, 10),
        .cluster = 77,
        .ring = test_ring(arguments[3][0] == '1'),
        .received = send_back,
        .news = ignore_news,
        .stuck = never_stuck,
        .context = &echo,
    };
    if (base == NULL || peers_open(&echo.peers, &settings, base) != STATUS_OK ||
        peers_link(echo.peers, US, arguments[1]) != STATUS_OK)
        return 1;
    (void)printf("%u\n", (unsigned)peers_port(echo.peers));
    (void)fflush(stdout);
    loop_run(base); /* until it is killed */
    return 1;
}

/* --- Our side --------------------------------------------------------------------------------- */

struct side {
    struct event_base *base;
    struct peers *peers;
    struct loop_event *timer;
    bool encrypted;
    size_t frame_bytes; /* of what is sent at each tick */
    uint64_t count;     /* written into each frame */
    uint64_t echoed;    /* the highest that came back */
    uint64_t wanted;    /* the loop stops when this is echoed */
    uint64_t until_ms;
    uint32_t refused, ups;
    bool timed_out;
    pid_t child;
    uint16_t child_port;
    uint64_t child_boot;
};

static void on_echo(void *context, const struct peer_delivery *message)
{
    struct side *side = context;
    assert_true(message->node == THEM);
    assert_true(message->to_us);
    /* A body is a sequence of frames. */
    for (size_t at = 0; at + side->frame_bytes <= message->body_bytes; at += side->frame_bytes) {
        uint64_t count;
        memcpy(&count, message->body + at, sizeof count);
        if (count > side->echoed)
            side->echoed = count;
    }
    if (side->wanted != 0 && side->echoed >= side->wanted)
        loop_stop(side->base);
}

static void on_news(void *context, uint64_t peer, enum peer_news news)
{
    struct side *side = context;
    assert_true(peer == THEM || peer <= PEERS_MAX);
    side->refused += news == PEER_REFUSED;
    side->ups += news == PEER_UP;
}

static void send_frames(void *context)
{
    struct side *side = context;
    static uint8_t frame[ENVELOPE_BODY_MAX];
    side->count++;
    memcpy(frame, &side->count, sizeof side->count);
    (void)peers_send(side->peers, THEM, frame, side->frame_bytes);
    peers_flush(side->peers, side->count);
    if (peers_now_ms() >= side->until_ms) {
        side->timed_out = true;
        loop_stop(side->base);
        return;
    }
    loop_timer_after(side->timer, 1000);
}

static void open_side(struct side *side, bool encrypted, size_t frame_bytes)
{
    *side = (struct side){.encrypted = encrypted, .frame_bytes = frame_bytes};
    side->base = loop_new();
    assert_non_null(side->base);
    const struct peers_settings settings = {
        .listen = "tcp://127.0.0.1:0",
        .node = US,
        .boot = 1,
        .cluster = 77,
        .ring = test_ring(encrypted),
        .received = on_echo,
        .news = on_news,
        .stuck = never_stuck,
        .context = side,
    };
    assert_int_equal(STATUS_OK, peers_open(&side->peers, &settings, side->base));
    side->timer = loop_timer_new(side->base, LOOP_URGENT, send_frames, side);
    assert_non_null(side->timer);
}

static void close_side(struct side *side)
{
    loop_event_free(side->timer);
    peers_close(side->peers);
    loop_free(side->base);
}

/* Starts the peer, at the port that it had before, and waits until it listens. */
static void start_child(struct side *side)
{
    int out[2];
    assert_int_equal(0, pipe(out));
    char listen[64], ours[64], boot[32];
    (void)snprintf(listen, sizeof listen, "tcp://127.0.0.1:%u", (unsigned)side->child_port);
    (void)snprintf(ours, sizeof ours, "tcp://127.0.0.1:%u", (unsigned)peers_port(side->peers));
    (void)snprintf(boot, sizeof boot, "%llu", (unsigned long long)++side->child_boot);
    const pid_t test = getpid();
    side->child = fork();
    assert_true(side->child >= 0);
    if (side->child == 0) {
        /* Do not outlive a failed test. */
        (void)prctl(PR_SET_PDEATHSIG, SIGKILL);
        if (getppid() != test)
            _exit(127);
        (void)dup2(out[1], STDOUT_FILENO);
        (void)close(out[0]);
        (void)close(out[1]);
        (void)execl(program, program, "echo", listen, ours, boot, side->encrypted ? "1" : "0",
                    (char *)NULL);
        _exit(127);
    }
    (void)close(out[1]);
    FILE *said = fdopen(out[0], "r");
    char conn[32];
    assert_non_null(said);
    assert_non_null(fgets(conn, sizeof conn, said));
    side->child_port = (uint16_t)strtoul(conn, NULL, 10);
    assert_int_not_equal(0, side->child_port);
    (void)fclose(said);
}

static void kill_child(struct side *side)
{
    assert_int_equal(0, kill(side->child, SIGKILL));
    assert_int_equal(side->child, waitpid(side->child, NULL, 0));
}

static void link_child(struct side *side)
{
    char address[64];
    (void)snprintf(address, sizeof address, "tcp://127.0.0.1:%u", (unsigned)side->child_port);
    assert_int_equal(STATUS_OK, peers_link(side->peers, THEM, address));
}

/* Runs until a newly sent frame is echoed, and returns the time taken. */
static uint64_t run_until_echo(struct side *side, uint64_t within_ms)
{
    const uint64_t begin_ms = peers_now_ms();
    side->wanted = side->count + 1;
    side->until_ms = begin_ms + within_ms;
    side->timed_out = false;
    loop_timer_after(side->timer, 0);
    loop_run(side->base);
    side->wanted = 0;
    return peers_now_ms() - begin_ms;
}

/* Runs the loop for a fixed time. */
static void run_for(struct side *side, uint64_t ms)
{
    side->until_ms = peers_now_ms() + ms;
    loop_timer_after(side->timer, 0);
    loop_run(side->base);
}

static void survives_kills(bool encrypted, size_t frame_bytes, uint32_t kills)
{
    struct side side;
    open_side(&side, encrypted, frame_bytes);
    start_child(&side);
    link_child(&side);
    uint64_t worst_ms = 0;
    for (uint32_t i = 0; i < kills; i++) {
        const uint64_t back_ms = run_until_echo(&side, BACK_MS);
        assert_false(side.timed_out);
        if (i > 0 && back_ms > worst_ms)
            worst_ms = back_ms;
        run_for(&side, i % 7 * 3); /* vary the data in flight */
        kill_child(&side);
        run_for(&side, i % 5 * 40); /* vary the downtime */
        start_child(&side);
    }
    kill_child(&side);
    struct peers_measures measures;
    peers_measure(side.peers, &measures);
    print_message("%u kills, pieces of %zu bytes: links were back after %llu ms at worst; "
                  "%llu sockets replaced\n",
                  kills, frame_bytes, (unsigned long long)worst_ms,
                  (unsigned long long)measures.replaced);
    close_side(&side);
}

TEST(a_link_is_back_after_each_of_a_hundred_kills)
{
    survives_kills(false, 200, KILLS);
}

TEST(a_saturated_encrypted_link_is_back_after_each_kill)
{
    survives_kills(true, (size_t)64 << 10, KILLS);
}

TEST(a_peer_that_is_gone_is_reported_as_refusing)
{
    struct side side;
    open_side(&side, false, 200);
    start_child(&side);
    link_child(&side);
    (void)run_until_echo(&side, BACK_MS);
    assert_false(side.timed_out);
    kill_child(&side);
    const uint64_t begin_ms = peers_now_ms();
    while (side.refused == 0 && peers_now_ms() - begin_ms < BACK_MS)
        run_for(&side, 10);
    assert_int_not_equal(0, side.refused);
    print_message("refused after %llu ms\n", (unsigned long long)(peers_now_ms() - begin_ms));
    close_side(&side);
}

/* After two refused connections membership declares a node dead, seconds earlier than by
 * timeout. */
TEST(a_refused_connection_is_reported_at_once)
{
    struct link link = {0};
    assert_true(peers_may_report(&link, PEER_DOWN, 1000));
    assert_false(peers_may_report(&link, PEER_DOWN, 1010));
    assert_true(peers_may_report(&link, PEER_REFUSED, 1020));
    assert_false(peers_may_report(&link, PEER_REFUSED, 1030));
    assert_false(peers_may_report(&link, PEER_DOWN, 1040));
    assert_true(peers_may_report(&link, PEER_REFUSED, 2020));
}

/* Messages from a node with no key or a wrong key are not delivered. */
TEST(messages_of_a_peer_without_the_key_are_counted_and_not_delivered)
{
    struct side side;
    open_side(&side, true, 200);
    side.encrypted = false; /* the peer has no key */
    start_child(&side);
    side.encrypted = true;
    link_child(&side);
    struct peers_measures measures = {0};
    const uint64_t begin_ms = peers_now_ms();
    while (measures.refused[ENVELOPE_NOT_ENCRYPTED] == 0 && peers_now_ms() - begin_ms < BACK_MS) {
        run_for(&side, 10);
        peers_measure(side.peers, &measures);
    }
    assert_int_not_equal(0, measures.refused[ENVELOPE_NOT_ENCRYPTED]);
    assert_int_equal(0, measures.received);
    assert_int_equal(0, side.echoed);
    kill_child(&side);
    close_side(&side);
}

/* A suspended process stays connected, so only the missing acknowledgements reveal it. */
TEST(a_link_on_which_nothing_is_confirmed_is_replaced)
{
    struct side side;
    open_side(&side, false, 200);
    start_child(&side);
    link_child(&side);
    (void)run_until_echo(&side, BACK_MS);
    assert_false(side.timed_out);
    assert_int_equal(0, kill(side.child, SIGSTOP));
    struct peers_measures measures = {0};
    const uint64_t begin_ms = peers_now_ms();
    while (measures.replaced == 0 && peers_now_ms() - begin_ms < 2 * BACK_MS) {
        run_for(&side, 50);
        peers_measure(side.peers, &measures);
    }
    assert_int_not_equal(0, measures.replaced);
    assert_int_equal(0, kill(side.child, SIGCONT));
    (void)run_until_echo(&side, BACK_MS);
    assert_false(side.timed_out);
    kill_child(&side);
    close_side(&side);
}

TEST(a_peers_send_queue_is_bounded_and_drops_stale_frames)
{
    static uint8_t frame[ENVELOPE_BODY_MAX];
    struct side side;
    open_side(&side, false, 200);
    assert_false(peers_send(side.peers, THEM, frame, 1)); /* there is no link */
    /* Nobody listens there. */
    assert_int_equal(STATUS_OK, peers_link(side.peers, THEM, "tcp://127.0.0.1:9"));
    assert_true(peers_send(side.peers, THEM, frame, ENVELOPE_BODY_MAX));
    assert_true(peers_send(side.peers, THEM, frame, PEERS_QUEUE_BYTES - ENVELOPE_BODY_MAX));
    assert_false(peers_send(side.peers, THEM, frame, 1));
    struct peers_measures measures;
    peers_measure(side.peers, &measures);
    assert_int_equal(1, measures.dropped_unlinked);
    assert_int_equal(1, measures.dropped_full);
    assert_int_equal(PEERS_QUEUE_BYTES, measures.queued_bytes);
    side.frame_bytes = 1;
    run_for(&side, PEERS_STALE_MS + 200);
    peers_measure(side.peers, &measures);
    assert_true(measures.dropped_stale >= 2);
    assert_true(measures.queued_bytes < ENVELOPE_BODY_MAX);
    close_side(&side);
}

TEST(peers_are_linked_up_to_the_limit)
{
    struct side side;
    open_side(&side, false, 200);
    for (uint64_t i = 0; i < PEERS_MAX; i++)
        assert_int_equal(STATUS_OK, peers_link(side.peers, 5000 + i, "tcp://127.0.0.1:9"));
    assert_int_equal(STATUS_FULL, peers_link(side.peers, 9999, "tcp://127.0.0.1:9"));
    peers_unlink(side.peers, 5000);
    assert_int_equal(STATUS_OK, peers_link(side.peers, 9999, "tcp://127.0.0.1:9"));
    assert_int_equal(STATUS_INVALID, peers_link(side.peers, 5001, "127.0.0.1:9"));
    assert_int_equal(STATUS_INVALID, peers_link(side.peers, 5001, "tcp://127.0.0.1:0"));
    close_side(&side);
}

/* Sends raw bytes, such as an invalid nng message or a length of 16 GiB. */
static void connect_and_send(uint16_t port, const void *bytes, size_t count)
{
    const struct sockaddr_in address = {
        .sin_family = AF_INET,
        .sin_port = htons(port),
        .sin_addr.s_addr = htonl(INADDR_LOOPBACK),
    };
    const int fd = socket(AF_INET, SOCK_STREAM, 0);
    assert_true(fd >= 0);
    assert_int_equal(0, connect(fd, (const struct sockaddr *)&address, sizeof address));
    assert_int_equal(count, write(fd, bytes, count));
    (void)close(fd);
}

TEST(garbage_on_the_port_disturbs_nobody)
{
    static const uint8_t greeting[16] = {0, 'S', 'P', 0,    0, 0x50, 0,    0,
                                         0, 0,   0,   0x04, 0, 0,    0x00, 0};
    static const char request[] = "GET / HTTP/1.1\r\n\r\n";
    struct side side;
    open_side(&side, false, 200);
    start_child(&side);
    link_child(&side);
    connect_and_send(peers_port(side.peers), request, sizeof request - 1);
    connect_and_send(peers_port(side.peers), greeting, sizeof greeting);
    (void)run_until_echo(&side, BACK_MS);
    assert_false(side.timed_out);
    kill_child(&side);
    close_side(&side);
}

TEST(temporary_links_do_not_displace_members)
{
    struct side side;
    open_side(&side, false, 200);
    for (uint32_t i = 0; i <= PEERS_TEMPORARY_MAX; i++) {
        char address[32];
        (void)snprintf(address, sizeof address, "tcp://127.0.1.%u:9", (unsigned)(i + 1));
        assert_int_equal(i < PEERS_TEMPORARY_MAX,
                         peers_send_to(side.peers, address, false, "x", 1));
    }
    for (uint64_t i = 0; i < LINKS_MAX + CONTACTS_MAX; i++)
        assert_int_equal(STATUS_OK, peers_link(side.peers, 5000 + i, "tcp://127.0.0.1:9"));
    close_side(&side);
}

static void note_arrival(void *context, const struct peer_delivery *message)
{
    struct side *side = context;
    side->echoed += !message->to_us;
}

/* It has no outbound link, so only the connection reveals its new boot. */
TEST(a_peer_that_has_restarted_can_be_sent_a_first_contact)
{
    struct side side;
    struct peers *restarted;
    char listen[64];
    open_side(&side, false, 200);
    start_child(&side);
    link_child(&side);
    (void)run_until_echo(&side, BACK_MS);
    assert_false(side.timed_out);
    kill_child(&side);
    run_for(&side, 100);

    (void)snprintf(listen, sizeof listen, "tcp://127.0.0.1:%u", (unsigned)side.child_port);
    const struct peers_settings settings = {
        .listen = listen,
        .node = THEM,
        .boot = side.child_boot + 1,
        .cluster = 77,
        .received = note_arrival,
        .news = ignore_news,
        .stuck = never_stuck,
        .context = &side,
    };
    assert_int_equal(STATUS_OK, peers_open(&restarted, &settings, side.base));
    side.echoed = 0;
    for (uint32_t ms = 0; side.echoed == 0; ms += 50) {
        assert_true(ms < BACK_MS);
        run_for(&side, 50);
    }
    peers_close(restarted);
    close_side(&side);
}

int main(int argc, char **argv)
{
    if (sodium_init() < 0)
        return 1;
    log_setup(LOG_LEVEL_ERROR, LOG_FORMAT_TEXT);
    if (argc == 6 && strcmp(argv[1], "echo") == 0)
        return run_echo(argv + 2);
    if (readlink("/proc/self/exe", program, sizeof program - 1) < 0)
        return 1;
    return test_run();
}
