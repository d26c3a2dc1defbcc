/* tests/unit/node/peers/test_rpc.c -- RPC between two nodes, over a simulated link that can drop,
 * reorder and duplicate frames. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/base/bytes.h"
#include "node/peers/rpc.h"
#include "tests/lib/test.h"

#define ONE          UINT64_C(101)
#define TWO          UINT64_C(202)
#define FRAME        RPC_FRAME_BYTES
#define RECORD_BYTES 1024 /* upper bound for a call without its payload */
#define PACKETS      2048
#define ENDED_MAX    (RPC_WAITING_MAX + 3)
#define ANSWER_MAX   (3 * FRAME + 1000)

/* A frame in flight. */
struct packet {
    uint64_t to;
    struct rpc_peer from;
    uint8_t kind;
    uint8_t *data;
    uint32_t bytes;
};

/* The outcome of a call. */
struct ending {
    bool over;
    enum rpc_outcome end;
    size_t bytes;
    uint64_t sum;
};

struct world;

struct side {
    struct world *world;
    uint64_t node, boot;
    struct rpc *rpc;
    uint32_t notified; /* notifications of requests */
    bool full;         /* its link accepts nothing */
};

struct world {
    uint64_t now_ms;
    struct side one, two;
    struct packet packets[PACKETS];
    uint32_t count;
    struct ending endings[ENDED_MAX];
};

/* --- The link --------------------------------------------------------------------------------- */

static bool send_packet(void *context, uint64_t node, const struct peer_frame *frame)
{
    const struct side *side = context;
    struct world *world = side->world;
    if (side->full)
        return false;
    assert_true(world->count < PACKETS);
    struct packet *packet = &world->packets[world->count++];
    *packet = (struct packet){
        .to = node, .from = {side->node, side->boot}, .kind = frame->kind, .bytes = frame->bytes};
    packet->data = malloc(frame->bytes);
    assert_non_null(packet->data);
    memcpy(packet->data, frame->data, frame->bytes);
    return true;
}

static void count_notification(void *context)
{
    ((struct side *)context)->notified++;
}

static void receive_packet(struct world *world, const struct packet *packet)
{
    struct side *to = packet->to == ONE ? &world->one : &world->two;
    const struct peer_frame frame = {
        .kind = packet->kind, .data = packet->data, .bytes = packet->bytes};
    rpc_received(to->rpc, packet->from, &frame, world->now_ms);
}

static struct packet remove_packet(struct world *world, uint32_t at)
{
    assert_true(at < world->count);
    const struct packet packet = world->packets[at];
    world->count--;
    memmove(&world->packets[at], &world->packets[at + 1],
            (world->count - at) * sizeof world->packets[0]);
    return packet;
}

static void deliver(struct world *world, uint32_t at)
{
    const struct packet packet = remove_packet(world, at);
    receive_packet(world, &packet);
    free(packet.data);
}

static void lose(struct world *world, uint32_t at)
{
    const struct packet packet = remove_packet(world, at);
    free(packet.data);
}

static void deliver_all(struct world *world)
{
    while (world->count > 0)
        deliver(world, 0);
}

static void pass(struct world *world, uint64_t ms)
{
    world->now_ms += ms;
    rpc_tick(world->one.rpc, world->now_ms);
    rpc_tick(world->two.rpc, world->now_ms);
}

/* --- Both sides ------------------------------------------------------------------------------- */

static void open_side(struct world *world, struct side *side, uint64_t node, uint64_t boot)
{
    *side = (struct side){.world = world, .node = node, .boot = boot};
    const struct rpc_settings settings = {
        .send = send_packet, .requested = count_notification, .context = side};
    side->rpc = rpc_new(&settings);
    assert_non_null(side->rpc);
}

static int open_strangers(void **state)
{
    struct world *world = calloc(1, sizeof *world);
    assert_non_null(world);
    world->now_ms = 1000;
    open_side(world, &world->one, ONE, 7);
    open_side(world, &world->two, TWO, 8);
    *state = world;
    return 0;
}

static int open_world(void **state)
{
    (void)open_strangers(state);
    struct world *world = *state;
    rpc_greet(world->one.rpc, TWO);
    deliver_all(world);
    assert_true(rpc_supported(world->one.rpc, TWO));
    assert_true(rpc_supported(world->two.rpc, ONE));
    return 0;
}

static int close_world(void **state)
{
    struct world *world = *state;
    while (world->count > 0)
        lose(world, 0);
    rpc_free(world->one.rpc);
    rpc_free(world->two.rpc);
    free(world);
    return 0;
}

TEST_FIXTURE(open_world, close_world);

/* Bytes that depend on their offset. */
static void fill(char *text, size_t bytes, uint64_t seed)
{
    for (size_t i = 0; i < bytes; i++)
        text[i] = (char)((i * 31 + i / FRAME + seed) % 251 + 1);
}

static uint64_t sum_of(const char *text, size_t bytes)
{
    uint64_t sum = bytes;
    for (size_t i = 0; i < bytes; i++)
        sum = sum * 1099511628211U + (unsigned char)text[i];
    return sum;
}

static void note_end(void *context, enum rpc_outcome end, const char *answer, size_t bytes)
{
    struct ending *ending = context;
    assert_false(ending->over);
    assert_int_equal(answer[bytes], '\0');
    *ending = (struct ending){.over = true, .end = end, .bytes = bytes};
    ending->sum = sum_of(answer, bytes);
}

/* The common prefix of all requests. */
static char rpc_payload[RPC_BYTES_MAX];

/* Starts a call with a two-part payload of that size. */
static uint64_t start_call(struct side *side, size_t bytes, struct ending *ending)
{
    const size_t head_bytes = bytes < 100 ? bytes : 100;
    const struct rpc_call call = {
        .node = side->node == ONE ? TWO : ONE,
        .text = {.head = rpc_payload,
                 .head_bytes = head_bytes,
                 .body = rpc_payload + head_bytes,
                 .body_bytes = bytes - head_bytes},
        .until_ms = side->world->now_ms + 5000,
        .ended = note_end,
        .context = ending,
    };
    return rpc_start(side->rpc, &call);
}

/* Verifies the next request, and responds with that many bytes. */
static void answer(struct side *side, size_t rpc_bytes, size_t answer_bytes)
{
    static char text[RPC_BYTES_MAX];
    const char *call;
    size_t bytes;
    struct rpc_request *request = rpc_next_request(side->rpc, &call, &bytes);
    assert_non_null(request);
    assert_int_equal(bytes, rpc_bytes);
    assert_memory_equal(call, rpc_payload, bytes);
    assert_int_equal(call[bytes], '\0');
    fill(text, answer_bytes, 5);
    rpc_respond(request, &(struct rpc_payload){.head = text,
                                               .head_bytes = 1,
                                               .body = text + 1,
                                               .body_bytes = answer_bytes - 1});
}

static void assert_answered(const struct ending *ending, size_t bytes)
{
    static char text[RPC_BYTES_MAX];
    assert_true(ending->over);
    assert_int_equal(ending->end, RPC_ANSWERED);
    assert_int_equal(ending->bytes, bytes);
    fill(text, bytes, 5);
    assert_int_equal(ending->sum, sum_of(text, bytes));
}

static void assert_nothing_is_held(const struct world *world)
{
    const struct rpc_stats one = rpc_get_stats(world->one.rpc);
    const struct rpc_stats two = rpc_get_stats(world->two.rpc);
    assert_int_equal(one.outgoing + one.answering + two.outgoing + two.answering, 0);
    assert_int_equal(one.held_bytes + two.held_bytes, 0);
}

/* --- HELLO ------------------------------------------------------------------------------------ */

TEST_WITH(a_peer_supports_rpc_only_once_its_hello_has_arrived, open_strangers, close_world)
{
    struct world *world = *state;
    assert_false(rpc_supported(world->one.rpc, TWO));
    assert_false(rpc_supported(world->one.rpc, 0));
    rpc_greet(world->one.rpc, TWO);
    /* HELLO applies to one direction only. */
    assert_false(rpc_supported(world->one.rpc, TWO));
    deliver(world, 0);
    assert_true(rpc_supported(world->two.rpc, ONE));
    assert_false(rpc_supported(world->one.rpc, TWO));
    deliver_all(world);
    assert_true(rpc_supported(world->one.rpc, TWO));
}

TEST_WITH(a_hello_is_resent_until_it_is_acknowledged, open_strangers, close_world)
{
    struct world *world = *state;
    rpc_greet(world->one.rpc, TWO);
    lose(world, 0);
    rpc_greet(world->one.rpc, TWO);
    assert_int_equal(world->count, 1);
    deliver_all(world);
    rpc_greet(world->one.rpc, TWO);
    assert_int_equal(world->count, 0);
}

/* HELLO applies to one boot, since the program may have changed. */
TEST(a_restarted_node_must_repeat_its_hello)
{
    struct world *world = *state;
    rpc_free(world->two.rpc);
    open_side(world, &world->two, TWO, 9);
    const uint8_t unknown = 0;
    const struct peer_frame frame = {.kind = RPC_FRAME_LAST, .data = &unknown, .bytes = 1};
    rpc_received(world->one.rpc, (struct rpc_peer){TWO, 9}, &frame, 1000);
    assert_false(rpc_supported(world->one.rpc, TWO));
    rpc_greet(world->one.rpc, TWO);
    deliver_all(world);
    assert_true(rpc_supported(world->one.rpc, TWO));
}

/* --- Requests and responses ------------------------------------------------------------------- */

TEST(an_rpc_is_answered)
{
    struct world *world = *state;
    assert_true(start_call(&world->one, 20, &world->endings[0]) != 0);
    deliver_all(world);
    assert_int_equal(world->two.notified, 1);
    answer(&world->two, 20, 30);
    deliver_all(world);
    assert_answered(&world->endings[0], 30);
    assert_null(rpc_next_request(world->two.rpc, &(const char *){NULL}, &(size_t){0}));
    assert_nothing_is_held(world);
}

/* Sizes at frame boundaries, and the maximum. */
TEST(payloads_arrive_at_frame_boundaries_and_at_the_maximum_size)
{
    static const size_t lengths[] = {1, FRAME - 1, FRAME, FRAME + 1, 9 * FRAME, RPC_BYTES_MAX};
    struct world *world = *state;
    const size_t count = sizeof lengths / sizeof lengths[0];
    for (size_t i = 0; i < count; i++) {
        assert_true(start_call(&world->one, lengths[i], &world->endings[i]) != 0);
        deliver_all(world);
        answer(&world->two, lengths[i], lengths[count - 1 - i]);
        deliver_all(world);
        assert_answered(&world->endings[i], lengths[count - 1 - i]);
        assert_nothing_is_held(world);
    }
}

TEST(the_largest_request_arrives_at_the_longest_round_trip)
{
    struct world *world = *state;
    const struct timeouts timeouts = timeouts_for(ROUND_TRIP_MS_MAX);
    rpc_set_timeouts(world->two.rpc, &timeouts);
    assert_true(start_call(&world->one, RPC_BYTES_MAX, &world->endings[0]) != 0);
    /* Only the receiver is ticked: the deadline of the call is the caller's choice. */
    for (uint64_t now_ms = world->now_ms; world->count > 0; now_ms += ROUND_TRIP_MS_MAX / 2) {
        rpc_tick(world->two.rpc, now_ms);
        for (uint32_t left = world->count; left > 0; left--)
            deliver(world, 0);
    }
    answer(&world->two, RPC_BYTES_MAX, 10);
    deliver_all(world);
    assert_answered(&world->endings[0], 10);
}

TEST(only_four_frames_are_in_flight)
{
    struct world *world = *state;
    assert_true(start_call(&world->one, 9 * FRAME, &world->endings[0]) != 0);
    assert_int_equal(world->count, 4);
    pass(world, 10);
    assert_int_equal(world->count, 4);
    deliver(world, 0); /* three frames and one acknowledgement remain */
    assert_int_equal(world->count, 4);
    deliver(world, 3); /* a fifth frame */
    assert_int_equal(world->count, 4);
    deliver_all(world);
    answer(&world->two, 9 * FRAME, 9 * FRAME);
    assert_int_equal(world->count, 4);
    deliver_all(world);
    assert_answered(&world->endings[0], 9 * FRAME);
    assert_nothing_is_held(world);
}

TEST(two_nodes_can_call_each_other_concurrently)
{
    struct world *world = *state;
    for (uint32_t i = 0; i < 10; i++) {
        assert_true(start_call(&world->one, (i + 1) * FRAME / 2, &world->endings[i]) != 0);
        assert_true(start_call(&world->two, (i + 1) * FRAME / 3, &world->endings[10 + i]) != 0);
    }
    deliver_all(world);
    /* They complete out of order, so all get the same response. */
    for (uint32_t i = 0; i < 10; i++) {
        const char *text;
        size_t bytes;
        static char same[ANSWER_MAX];
        fill(same, 2 * FRAME, 5);
        const struct rpc_payload response = {.head = same, .head_bytes = 2 * FRAME};
        rpc_respond(rpc_next_request(world->one.rpc, &text, &bytes), &response);
        rpc_respond(rpc_next_request(world->two.rpc, &text, &bytes), &response);
    }
    deliver_all(world);
    for (uint32_t i = 0; i < 20; i++)
        assert_answered(&world->endings[i], 2 * FRAME);
    assert_nothing_is_held(world);
}

TEST(a_rejected_call_ends_at_once)
{
    struct world *world = *state;
    assert_true(start_call(&world->one, 20, &world->endings[0]) != 0);
    deliver_all(world);
    const char *text;
    size_t bytes;
    rpc_reject(rpc_next_request(world->two.rpc, &text, &bytes));
    deliver_all(world);
    assert_true(world->endings[0].over);
    assert_int_equal(world->endings[0].end, RPC_REJECTED);
    assert_nothing_is_held(world);
}

/* --- Link faults ------------------------------------------------------------------------------ */

static void assert_lost_in_time(struct world *world, const struct ending *ending)
{
    deliver_all(world);
    pass(world, 4999);
    assert_false(ending->over);
    pass(world, 1);
    assert_true(ending->over);
    assert_int_equal(ending->end, RPC_LOST);
    pass(world, RPC_TRANSFER_MS);
    deliver_all(world);
    assert_nothing_is_held(world);
}

/* Drops each frame in turn, in both directions. */
TEST(a_lost_frame_loses_the_call_without_a_leak)
{
    struct world *world = *state;
    for (uint32_t i = 0; i < 3; i++) {
        assert_true(start_call(&world->one, 3 * FRAME, &world->endings[i]) != 0);
        lose(world, i);
        assert_lost_in_time(world, &world->endings[i]);
    }
    assert_int_equal(world->two.notified, 0);
    for (uint32_t i = 3; i < 6; i++) {
        assert_true(start_call(&world->one, 10, &world->endings[i]) != 0);
        deliver_all(world);
        answer(&world->two, 10, 3 * FRAME);
        lose(world, i - 3);
        assert_lost_in_time(world, &world->endings[i]);
    }
    assert_int_equal(rpc_get_stats(world->one.rpc).lost, 6);
}

/* As when a link is replaced while messages are on the old one. */
TEST(frames_may_arrive_in_any_order)
{
    struct world *world = *state;
    assert_true(start_call(&world->one, 9 * FRAME + 5, &world->endings[0]) != 0);
    while (world->count > 0)
        deliver(world, world->count - 1);
    answer(&world->two, 9 * FRAME + 5, 7 * FRAME + 9);
    while (world->count > 0)
        deliver(world, world->count - 1);
    assert_answered(&world->endings[0], 7 * FRAME + 9);
    assert_nothing_is_held(world);
}

/* Delivers everything, and everything twice. */
static void deliver_twice(struct world *world)
{
    while (world->count > 0) {
        const struct packet packet = remove_packet(world, 0);
        receive_packet(world, &packet);
        receive_packet(world, &packet);
        free(packet.data);
    }
}

TEST(a_call_with_duplicated_frames_is_executed_once)
{
    struct world *world = *state;
    for (uint32_t i = 0; i < 2; i++) {
        const size_t bytes = i == 0 ? 10 : 6 * FRAME;
        assert_true(start_call(&world->one, bytes, &world->endings[i]) != 0);
        deliver_twice(world);
        assert_int_equal(world->two.notified, i + 1);
        answer(&world->two, bytes, bytes);
        deliver_twice(world);
        assert_answered(&world->endings[i], bytes);
    }
    assert_null(rpc_next_request(world->two.rpc, &(const char *){NULL}, &(size_t){0}));
    assert_nothing_is_held(world);
}

/* Long after its response, and after other calls. */
TEST(a_late_duplicate_is_not_executed_again)
{
    struct world *world = *state;
    assert_true(start_call(&world->one, 10, &world->endings[0]) != 0);
    const struct packet late = remove_packet(world, 0);
    receive_packet(world, &late);
    answer(&world->two, 10, 10);
    deliver_all(world);
    for (uint32_t i = 0; i < 5000; i++) {
        struct ending ending = {0};
        assert_true(start_call(&world->one, 10, &ending) != 0);
        deliver_all(world);
        answer(&world->two, 10, 10);
        deliver_all(world);
        assert_true(ending.over);
        if (i % 997 == 0)
            receive_packet(world, &late);
    }
    receive_packet(world, &late);
    free(late.data);
    assert_int_equal(world->two.notified, 5001);
}

TEST(frames_blocked_by_a_full_link_are_sent_later)
{
    struct world *world = *state;
    world->one.full = true;
    assert_true(start_call(&world->one, 2 * FRAME, &world->endings[0]) != 0);
    assert_true(start_call(&world->one, 2 * FRAME, &world->endings[1]) != 0);
    assert_int_equal(world->count, 0);
    world->one.full = false;
    pass(world, RPC_TICK_MS);
    deliver_all(world);
    world->two.full = true;
    answer(&world->two, 2 * FRAME, 2 * FRAME);
    answer(&world->two, 2 * FRAME, 2 * FRAME);
    assert_int_equal(world->count, 0);
    world->two.full = false;
    pass(world, RPC_TICK_MS);
    deliver_all(world);
    assert_answered(&world->endings[0], 2 * FRAME);
    assert_answered(&world->endings[1], 2 * FRAME);
    assert_nothing_is_held(world);
}

/* --- Node faults ------------------------------------------------------------------------------ */

TEST(calls_to_an_earlier_boot_of_a_node_are_lost_at_once)
{
    struct world *world = *state;
    assert_true(start_call(&world->one, 10, &world->endings[0]) != 0);
    assert_true(start_call(&world->one, 6 * FRAME, &world->endings[1]) != 0);
    deliver_all(world);
    rpc_free(world->two.rpc);
    open_side(world, &world->two, TWO, 9);
    rpc_greet(world->two.rpc, ONE);
    deliver_all(world);
    for (uint32_t i = 0; i < 2; i++) {
        assert_true(world->endings[i].over);
        assert_int_equal(world->endings[i].end, RPC_LOST);
    }
    /* Calls work again. */
    assert_true(start_call(&world->one, 10, &world->endings[2]) != 0);
    deliver_all(world);
    answer(&world->two, 10, 10);
    deliver_all(world);
    assert_answered(&world->endings[2], 10);
}

/* Its call numbers restart and must not count as duplicates. Nor does it get responses meant for
 * its previous boot. */
TEST(a_restarted_client_may_reuse_call_numbers)
{
    struct world *world = *state;
    const char *text;
    size_t bytes;
    assert_true(start_call(&world->one, 10, &world->endings[0]) != 0);
    assert_true(start_call(&world->one, 5 * FRAME, &world->endings[1]) != 0);
    deliver(world, 0);
    struct rpc_request *request = rpc_next_request(world->two.rpc, &text, &bytes);
    while (world->count > 0)
        lose(world, 0);
    rpc_free(world->one.rpc);
    open_side(world, &world->one, ONE, 8);
    rpc_greet(world->one.rpc, TWO);
    deliver_all(world);
    assert_true(start_call(&world->one, 40, &world->endings[2]) != 0);
    deliver_all(world);
    rpc_respond(request, &(struct rpc_payload){.head = "old", .head_bytes = 3});
    deliver_all(world);
    assert_false(world->endings[2].over);
    answer(&world->two, 40, 50);
    deliver_all(world);
    assert_answered(&world->endings[2], 50);
    assert_nothing_is_held(world);
}

TEST(calls_to_a_removed_node_are_lost_at_once)
{
    struct world *world = *state;
    assert_true(start_call(&world->one, 10, &world->endings[0]) != 0);
    rpc_peer_gone(world->one.rpc, TWO);
    assert_true(world->endings[0].over);
    assert_int_equal(world->endings[0].end, RPC_LOST);
}

/* Incomplete requests cost little, expire, and leave capacity for others. */
TEST(incomplete_requests_are_bounded)
{
    struct world *world = *state;
    for (uint32_t i = 0; i < RPC_WAITING_MAX; i++) {
        assert_true(start_call(&world->one, RPC_BYTES_MAX, &world->endings[i]) != 0);
        deliver(world, 0);
        while (world->count > 0)
            lose(world, 0);
    }
    const struct rpc_stats held = rpc_get_stats(world->two.rpc);
    assert_int_equal(held.answering, RPC_WAITING_MAX);
    assert_true(held.held_bytes <= RPC_WAITING_MAX * ((size_t)FRAME + RECORD_BYTES));
    /* One more is refused on either side. */
    assert_int_equal(start_call(&world->one, 10, &world->endings[RPC_WAITING_MAX]), 0);
    assert_false(world->endings[RPC_WAITING_MAX].over);
    rpc_peer_gone(world->one.rpc, TWO);
    assert_true(start_call(&world->one, 10, &world->endings[RPC_WAITING_MAX + 1]) != 0);
    deliver_all(world);
    assert_int_equal(world->endings[RPC_WAITING_MAX + 1].end, RPC_REJECTED);
    pass(world, RPC_TRANSFER_MS);
    assert_nothing_is_held(world);
    assert_true(start_call(&world->one, 10, &world->endings[RPC_WAITING_MAX + 2]) != 0);
    deliver_all(world);
    answer(&world->two, 10, 10);
    deliver_all(world);
    assert_answered(&world->endings[RPC_WAITING_MAX + 2], 10);
}

/* Requests beyond the total memory limit are rejected. */
TEST(requests_beyond_the_memory_limit_are_rejected)
{
    struct world *world = *state;
    uint32_t refused = 0;
    for (uint32_t i = 0; i < 20; i++) {
        assert_true(start_call(&world->one, RPC_BYTES_MAX, &world->endings[i]) != 0);
        deliver_all(world);
        refused += world->endings[i].over;
        assert_true(rpc_get_stats(world->two.rpc).held_bytes <= RPC_HELD_BYTES_MAX);
    }
    assert_int_equal(refused, 20 - RPC_HELD_BYTES_MAX / (RPC_BYTES_MAX + 1));
    assert_int_equal(world->endings[19].end, RPC_REJECTED);
}

TEST(a_cancelled_call_has_no_callback)
{
    struct world *world = *state;
    const uint64_t number = start_call(&world->one, 10, &world->endings[0]);
    rpc_cancel(world->one.rpc, number);
    rpc_cancel(world->one.rpc, number);
    deliver_all(world);
    answer(&world->two, 10, 5 * FRAME);
    deliver_all(world);
    pass(world, RPC_TRANSFER_MS);
    assert_false(world->endings[0].over);
    assert_nothing_is_held(world);
}

/* --- Malformed frames ------------------------------------------------------------------------- */

struct written {
    uint64_t number;
    uint32_t whole, index, bytes;
};

static void receive_text(struct world *world, uint8_t kind, const struct written *text)
{
    static uint8_t data[2 * FRAME];
    struct writer writer;
    writer_init(&writer, data, sizeof data);
    put_u64(&writer, text->number);
    put_u32(&writer, text->whole);
    put_u32(&writer, text->index);
    const struct peer_frame frame = {.kind = kind, .data = data, .bytes = 16 + text->bytes};
    rpc_received(world->two.rpc, (struct rpc_peer){ONE, 7}, &frame, world->now_ms);
}

TEST(lengths_are_checked_before_memory_is_allocated)
{
    static const struct written bad[] = {
        {0, 10, 0, 10},                        /* no number */
        {1, 0, 0, 0},                          /* nothing */
        {1, RPC_BYTES_MAX + 1, 0, FRAME},      /* too long */
        {1, UINT32_MAX, 0, FRAME},             /* ... by far */
        {1, 10, 1, 10},                        /* past the end */
        {1, 10, 0, 9},                         /* frame too short */
        {1, 10, 0, 11},                        /* frame too long */
        {1, 2 * FRAME, 0, FRAME - 1},          /* only the last may be short */
        {1, 2 * FRAME, 1, FRAME + 1},          /* and none longer */
        {1, RPC_BYTES_MAX, UINT32_MAX, FRAME}, /* no such frame */
        {1, RPC_BYTES_MAX, RPC_WINDOW, FRAME}  /* beyond the window */
    };
    struct world *world = *state;
    const size_t count = sizeof bad / sizeof bad[0];
    const uint64_t before = rpc_get_stats(world->two.rpc).passed_by;
    for (size_t i = 0; i < count; i++) {
        receive_text(world, RPC_FRAME_REQUEST, &bad[i]);
        assert_true(rpc_get_stats(world->two.rpc).held_bytes < RECORD_BYTES);
    }
    assert_int_equal(rpc_get_stats(world->two.rpc).passed_by, before + count);
    assert_int_equal(world->two.notified, 0);
}

/* No client counts this far, but a peer may send it. A duplicate is still executed once. */
TEST(the_highest_call_number_is_deduplicated_like_any_other)
{
    struct world *world = *state;
    for (uint32_t i = 0; i < 2; i++)
        receive_text(world, RPC_FRAME_REQUEST, &(struct written){UINT64_MAX, 10, 0, 10});
    assert_int_equal(world->two.notified, 1);
}

TEST(unexpected_responses_are_ignored)
{
    struct world *world = *state;
    receive_text(world, RPC_FRAME_RESPONSE, &(struct written){1, 10, 0, 10});
    assert_true(start_call(&world->two, 6 * FRAME, &world->endings[0]) != 0);
    /* Before the request was fully sent. */
    receive_text(world, RPC_FRAME_RESPONSE, &(struct written){1, 10, 0, 10});
    assert_false(world->endings[0].over);
    assert_true(rpc_get_stats(world->two.rpc).held_bytes < RECORD_BYTES);
}

int main(void)
{
    fill(rpc_payload, sizeof rpc_payload, 0);
    return test_run();
}
