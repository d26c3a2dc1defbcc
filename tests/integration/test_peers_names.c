/* Peers with host names: each address is tried in turn, and the name is resolved again if none
 * works. The test replaces the resolver. */
#include <dlfcn.h>
#include <netdb.h>
#include <stdatomic.h>
#include <stdio.h>
#include <string.h>

#include <sodium.h>

#include "node/base/log.h"
#include "node/base/loop.h"
#include "node/peers/peers.h"
#include "node/peers/peers_parts.h"
#include "tests/lib/test.h"

#define US      UINT64_C(1001)
#define THEM    UINT64_C(2002)
#define THIRD   UINT64_C(3003)
#define WAIT_MS UINT64_C(20000)

/* --- The resolver ----------------------------------------------------------------------------- */

#define NAME "peer.test"

/* The name's current addresses; NULL: it does not resolve. */
static const char *_Atomic answer[2];
static atomic_uint lookups;

typedef int getaddrinfo_fn(const char *host, const char *service, const struct addrinfo *hints,
                           struct addrinfo **ret_list);

/* Overrides the C library's function for the whole program. */
int getaddrinfo(const char *host, const char *service, const struct addrinfo *hints,
                struct addrinfo **ret_list)
{
    getaddrinfo_fn *real;
    *(void **)&real = dlsym(RTLD_NEXT, "getaddrinfo");
    if (host == NULL || strcmp(host, NAME) != 0)
        return real(host, service, hints, ret_list);
    (void)atomic_fetch_add(&lookups, 1);
    if (answer[0] == NULL)
        return EAI_NONAME;
    const int error = real(answer[0], service, hints, ret_list);
    return error != 0 || answer[1] == NULL ? error
                                           : real(answer[1], service, hints, &(*ret_list)->ai_next);
}

/* --- Two nodes -------------------------------------------------------------------------------- */

struct side {
    struct event_base *base;
    struct loop_event *timer;
    struct peers *ours, *theirs;
    struct peers *third;         /* may be NULL */
    struct peer_listener *older; /* a listener that does not identify itself; may be NULL */
    uint32_t heard, works, lost, refused, up, overheard, received_by_older;
};

static void on_heard(void *context, const struct peer_delivery *message)
{
    struct side *side = context;
    side->heard += message->node == US;
}

static void ignore_message(void *context, const struct peer_delivery *message)
{
    (void)context;
    (void)message;
}

static void on_news(void *context, uint64_t peer, enum peer_news news)
{
    struct side *side = context;
    side->up += peer == THEM && news == PEER_UP;
    side->works += peer == THEM && news == PEER_WORKS;
    side->lost += peer == THEM && news == PEER_LOST;
    side->refused += peer == THEM && news == PEER_REFUSED;
}

static void on_overheard(void *context, const struct peer_outsider *from)
{
    struct side *side = context;
    side->overheard += from->envelope->node == US;
}

static void never_stuck(void *context)
{
    (void)context;
    fail();
}

static struct peers *open_peers(struct side *side, uint64_t node, const char *listen)
{
    struct peers *peers;
    const struct peers_settings settings = {
        .listen = listen,
        .node = node,
        .boot = 1,
        .cluster = 77,
        .received = node == THEM ? on_heard : ignore_message,
        .news = on_news,
        .overheard = on_overheard,
        .stuck = never_stuck,
        .context = side,
    };
    assert_int_equal(STATUS_OK, peers_open(&peers, &settings, side->base));
    return peers;
}

/* Opens the other node, with a link back for acknowledgements. */
static void open_theirs(struct side *side, const char *listen)
{
    char ours[64];
    (void)snprintf(ours, sizeof ours, "tcp://127.0.0.1:%u", (unsigned)peers_port(side->ours));
    side->theirs = open_peers(side, THEM, listen);
    assert_int_equal(STATUS_OK, peers_link(side->theirs, US, ours));
}

static void on_timer(void *context)
{
    const struct side *side = context;
    loop_stop(side->base);
}

static int set_up(void **state)
{
    static struct side side;
    side = (struct side){.base = loop_new()};
    assert_non_null(side.base);
    side.timer = loop_timer_new(side.base, LOOP_REQUESTS, on_timer, &side);
    assert_non_null(side.timer);
    side.ours = open_peers(&side, US, "tcp://127.0.0.1:0");
    open_theirs(&side, "tcp://127.0.0.1:0");
    answer[0] = answer[1] = NULL;
    lookups = 0;
    *state = &side;
    return 0;
}

static int tear_down(void **state)
{
    struct side *side = *state;
    loop_event_free(side->timer);
    peers_close(side->ours);
    peers_close(side->theirs);
    peers_close(side->third);
    peer_listener_close(side->older);
    loop_free(side->base);
    return 0;
}

TEST_FIXTURE(set_up, tear_down);

/* Our node goes on sending. */
static void run_a_little(struct side *side)
{
    const uint8_t byte = 1;
    (void)peers_send(side->ours, THEM, &byte, 1);
    peers_flush(side->ours, 1);
    loop_timer_after(side->timer, 5000);
    loop_run(side->base);
}

static void run_until_more(struct side *side, const uint32_t *count)
{
    const uint64_t begin_ms = peers_now_ms();
    const uint32_t before = *count;
    while (*count == before) {
        assert_true(peers_now_ms() - begin_ms < WAIT_MS);
        run_a_little(side);
    }
}

static void link_by_name(struct side *side)
{
    char address[64];
    (void)snprintf(address, sizeof address, "tcp://" NAME ":%u",
                   (unsigned)peers_port(side->theirs));
    assert_int_equal(STATUS_OK, peers_link(side->ours, THEM, address));
}

TEST(each_address_of_a_name_is_tried)
{
    struct side *side = *state;
    answer[0] = "127.0.0.9"; /* nobody listens there */
    answer[1] = "127.0.0.1";
    link_by_name(side);
    run_until_more(side, &side->heard);
    assert_null(peers_problem(side->ours, THEM));
    assert_int_equal(0, side->refused);
}

TEST(a_name_that_does_not_resolve_yet_is_looked_up_again)
{
    struct side *side = *state;
    link_by_name(side);
    while (peers_problem(side->ours, THEM) == NULL)
        run_a_little(side);
    assert_string_equal(gai_strerror(EAI_NONAME), peers_problem(side->ours, THEM));
    assert_int_equal(0, side->heard);
    answer[0] = "127.0.0.1";
    run_until_more(side, &side->heard);
    assert_true(lookups >= 2);
}

/* As when a container restarts with a new address. */
TEST(a_peer_that_moved_is_found_by_its_name)
{
    struct side *side = *state;
    char listen[64];
    answer[0] = "127.0.0.1";
    link_by_name(side);
    run_until_more(side, &side->works);
    (void)snprintf(listen, sizeof listen, "tcp://127.0.0.3:%u", (unsigned)peers_port(side->theirs));
    peers_close(side->theirs);
    side->theirs = NULL;
    run_until_more(side, &side->refused);
    open_theirs(side, listen);
    answer[0] = "127.0.0.3";
    assert_int_equal(1, side->works);
    assert_int_equal(1, side->lost);
    run_until_more(side, &side->works);
}

/* --- Addresses that have changed hands -------------------------------------------------------- */

/* The port of the other node, on 127.0.0.3. */
static const char *beside_theirs(const struct side *side)
{
    static char listen[64];
    (void)snprintf(listen, sizeof listen, "tcp://127.0.0.3:%u", (unsigned)peers_port(side->theirs));
    return listen;
}

static bool is_always_ready(void *context)
{
    (void)context;
    return true;
}

static bool receive_as_older(void *context, const struct raw_message *raw_message)
{
    struct side *side = context;
    (void)raw_message;
    side->received_by_older++;
    return true;
}

static void open_older(struct side *side)
{
    const struct peer_listener_settings settings = {
        .listen = beside_theirs(side),
        .message_bytes_max = ENVELOPE_MESSAGE_MAX,
        .boot = 1,
        .ready = is_always_ready,
        .receive = receive_as_older,
        .context = side,
    };
    assert_int_equal(STATUS_OK, peer_listener_open(&side->older, &settings, side->base));
}

TEST(a_link_does_not_come_up_while_a_different_node_has_the_address)
{
    struct side *side = *state;
    side->third = open_peers(side, THIRD, beside_theirs(side));
    peers_overhear(side->third, true);
    answer[0] = "127.0.0.3";
    link_by_name(side);
    run_until_more(side, &side->refused);
    assert_int_equal(0, side->up);
    assert_string_equal("a different node listens there", peers_problem(side->ours, THEM));
    /* Or an empty node at a member's address would found a second cluster. */
    run_until_more(side, &side->overheard);
    answer[0] = "127.0.0.1";
    run_until_more(side, &side->works);
}

TEST(the_next_address_is_tried_after_a_different_node)
{
    struct side *side = *state;
    side->third = open_peers(side, THIRD, beside_theirs(side));
    answer[0] = "127.0.0.3";
    answer[1] = "127.0.0.1";
    link_by_name(side);
    run_until_more(side, &side->works);
    assert_int_equal(1, side->up);
}

TEST(the_next_address_is_tried_after_a_node_that_does_not_say_who_it_is)
{
    struct side *side = *state;
    open_older(side);
    answer[0] = "127.0.0.3";
    answer[1] = "127.0.0.1";
    link_by_name(side);
    run_until_more(side, &side->works);
    assert_true(side->received_by_older > 0);
}

/* Replies to a starting node use such a link, on which nothing is ever acknowledged. */
TEST(a_link_to_an_address_follows_its_name)
{
    struct side *side = *state;
    char address[64];
    (void)snprintf(address, sizeof address, "tcp://" NAME ":%u",
                   (unsigned)peers_port(side->theirs));
    open_older(side);
    answer[0] = "127.0.0.3";
    const uint64_t begin_ms = peers_now_ms();
    while (side->heard == 0) {
        assert_true(peers_now_ms() - begin_ms < WAIT_MS);
        assert_true(peers_send_to(side->ours, address, false, "x", 1));
        run_a_little(side);
        if (side->received_by_older > 0)
            answer[0] = "127.0.0.1";
    }
}

/* Many nodes may be looking for the same dead peer, which would load the resolver. */
TEST(the_name_of_an_unreachable_peer_is_looked_up_at_most_once_a_second)
{
    struct side *side = *state;
    const uint64_t begin_ms = peers_now_ms();
    answer[0] = "127.0.0.9"; /* nobody listens there */
    link_by_name(side);
    while (peers_now_ms() - begin_ms < 600)
        run_a_little(side);
    const uint32_t times = lookups;
    assert_true(times <= 1 + (peers_now_ms() - begin_ms) / 1000);
}

/* The loop keeps running during a lookup. */
TEST(a_link_may_end_while_its_name_is_looked_up)
{
    struct side *side = *state;
    link_by_name(side);
    peers_unlink(side->ours, THEM);
    const uint8_t byte = 1;
    assert_false(peers_send(side->ours, THEM, &byte, 1));
}

int main(void)
{
    if (sodium_init() < 0)
        return 1;
    log_setup(LOG_LEVEL_ERROR, LOG_FORMAT_TEXT);
    return test_run();
}
