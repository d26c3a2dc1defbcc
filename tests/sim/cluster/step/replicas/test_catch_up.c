/* tests/sim/cluster/step/replicas/test_catch_up.c -- A node that was down catches up over a slow
 * link: flow control, readiness, and what the other nodes report. */
#include "cluster/stalls.h"
#include "tests/lib/test.h"
#include "tests/sim/lib/wire_message.h"
#include "tests/sim/lib/scenario.h"

#define NODES    3
#define RANGES   8
#define EPOCH_MS 1000
#define SLOW     2 /* the node behind the link */

#define ROUNDS       100 /* of claims that it misses, about 2 MB */
#define CAUGHT_UP_MS 60000

/* What a message costs on the link besides its payload. */
#define HEAD_BYTES 20

/* The link to SLOW: Raft messages and snapshots wait in one queue, and none is lost. */
static struct {
    uint32_t bytes_per_ms;
    uint64_t free_us; /* when the queue will be empty */
    uint64_t delay_us_max;
    uint64_t entry_bytes, chunk_bytes; /* sent */
    struct queued {
        struct queued *next;
        uint64_t due_us;
        struct wire_message wire;
    } *first, *last;
} slow;

/* Founders number their replicas in turn. */
static bool is_slow(uint64_t replica)
{
    return replica != 0 && (replica - 1) % NODES == SLOW;
}

static uint64_t entry_bytes(const struct group_message *message)
{
    uint64_t bytes = 0;
    for (uint32_t i = 0; message->type == GROUP_APPEND && i < message->append.count; i++)
        bytes += message->append.entries[i].bytes;
    return bytes;
}

static enum sim_fate queue_for_link(const struct message *message)
{
    uint64_t bytes = 0;
    if (message->kind == MESSAGE_GROUP && is_slow(message->group.to)) {
        bytes = entry_bytes(&message->group);
        slow.entry_bytes += bytes;
    } else if (message->kind == MESSAGE_SNAPSHOT && is_slow(message->snapshot.to)) {
        bytes = message->snapshot.bytes;
        slow.chunk_bytes += bytes;
    } else {
        return SIM_ARRIVES;
    }
    if (slow.free_us < sim->now_us)
        slow.free_us = sim->now_us;
    slow.free_us += (HEAD_BYTES + bytes) * 1000 / slow.bytes_per_ms;
    if (slow.free_us - sim->now_us > slow.delay_us_max)
        slow.delay_us_max = slow.free_us - sim->now_us;
    struct queued *queued = calloc(1, sizeof *queued);
    assert_non_null(queued);
    queued->due_us = slow.free_us;
    wire_message_init(&queued->wire, message);
    *(slow.first == NULL ? &slow.first : &slow.last->next) = queued;
    slow.last = queued;
    return SIM_LOST;
}

static void drop_first(void)
{
    struct queued *queued = slow.first;
    slow.first = queued->next;
    wire_message_fini(&queued->wire);
    free(queued);
}

static void run(uint32_t ms)
{
    for (uint32_t i = 0; i < ms; i++) {
        sim_run(sim, 1);
        while (slow.first != NULL && slow.first->due_us < sim->now_us) {
            const struct message *message = &slow.first->wire.message;
            const struct cluster_event event = {
                .kind = EVENT_MESSAGE,
                .received = {.node = message->kind == MESSAGE_GROUP ? message->group.from_node
                                                                    : message->snapshot.from_node,
                             .boot = sim->nodes[0].boot, /* both senders restart together */
                             .stamp = hlc_from_us(SIM_START_US + sim->now_us),
                             .message = message},
            };
            sim_event(sim, SLOW, &event);
            drop_first();
        }
    }
}

/* One entry of about 2.5 KB in each range. */
static void claim_once(void)
{
    play.sent_count = 0;
    sim->reply_count = 0;
    play_claim_everywhere(&play, 0, PLAY_EACH, PLAY_OWN);
}

static int begin(void **state)
{
    (void)state;
    memset(&play, 0, sizeof play);
    memset(&slow, 0, sizeof slow);
    play_init(&play, NODES, RANGES, EPOCH_MS, 1);
    return 0;
}

static int end(void **state)
{
    (void)state;
    while (slow.first != NULL)
        drop_first();
    play_fini(&play);
    return 0;
}

TEST_FIXTURE(begin, end);

static uint64_t missing_bytes(void)
{
    uint64_t bytes = 0;
    for (uint32_t range = 0; range < RANGES; range++) {
        const struct disk_group *has = disk_find(&sim->nodes[SLOW].disk, range);
        const struct disk_group *all = disk_find(&sim->nodes[sim_leader(sim, range)].disk, range);
        for (uint64_t i = has->count; i < all->count; i++)
            bytes += all->entries[i].bytes;
    }
    return bytes;
}

static void miss_claims(uint32_t rounds)
{
    for (uint32_t i = 0; i < rounds; i++) {
        claim_once();
        sim_run(sim, 40);
    }
}

static void stay_away(void)
{
    sim_off(sim, SLOW);
    sim_run(sim, 1000);
    sim_settle(sim);
    miss_claims(ROUNDS);
}

static void open_link(uint32_t bytes_per_ms)
{
    slow.bytes_per_ms = bytes_per_ms;
    sim->fate = queue_for_link;
}

static bool is_ready(uint32_t node)
{
    const char *reason;
    return cluster_ready(core(node), &reason);
}

/* Returns the time until at most one round is missing. */
static uint32_t catch_up_ms(void)
{
    uint32_t ms = 0;
    for (; missing_bytes() > 20000; ms += 10) {
        assert_true(ms < CAUGHT_UP_MS);
        run(10);
    }
    return ms;
}

/* Counts the ranges in which the other nodes report exactly SLOW as lagging. */
static uint32_t reported_lagging(void)
{
    uint32_t ranges = 0;
    for (uint32_t node = 0; node < NODES; node++) {
        struct cluster_stalls stalls;
        cluster_stalls(core(node), &stalls);
        const struct stall *lags = &stalls.list[STALL_VOTER_LAGS];
        assert_int_equal(lags->node_count, lags->present);
        if (lags->present)
            assert_int_equal(lags->nodes[0], sim->members[SLOW].id);
        ranges += lags->range_count;
    }
    return ranges;
}

TEST(a_slow_link_carries_the_backlog_once_and_heartbeats_do_not_wait_long)
{
    enum { BYTES_PER_MS = 500 };
    stay_away();
    const uint64_t missing = missing_bytes();
    assert_true(missing > 20 * FLOW_WINDOW_BYTES_MIN);
    open_link(BYTES_PER_MS);
    sim_restart(sim, SLOW);
    assert_in_range(catch_up_ms(), 1, missing / BYTES_PER_MS * 11 / 10 + 500);
    assert_in_range(slow.entry_bytes, 1, missing * 11 / 10);
    assert_in_range(slow.delay_us_max / 1000, 1, GROUP_ELECTION_MS);
}

/* Nothing is acknowledged in the meantime. */
TEST(new_entries_do_not_wait_for_the_window)
{
    stay_away();
    sim_restart(sim, SLOW);
    sim_settle(sim);
    sim_run(sim, 200);
    open_link(1);
    for (uint32_t i = 0; i < 8; i++) {
        claim_once();
        run(4);
    }
    assert_true(slow.entry_bytes > 4 * (uint64_t)FLOW_WINDOW_BYTES_MIN);
    assert_in_range(missing_bytes(), 1, slow.entry_bytes);
}

TEST(a_node_is_not_ready_until_it_has_caught_up_and_the_others_warn)
{
    stay_away();
    open_link(500);
    sim_restart(sim, SLOW);
    run(500);
    const char *reason;
    assert_false(cluster_ready(core(SLOW), &reason));
    assert_non_null(strstr(reason, "catching up"));
    assert_in_range(reported_lagging(), RANGES / 2, RANGES);
    for (uint32_t ms = 0; !is_ready(SLOW); ms++) {
        assert_true(ms < CAUGHT_UP_MS);
        run(1);
    }
    assert_in_range(missing_bytes(), 0, 1000);
    run(200);
    assert_int_equal(reported_lagging(), 0);
}

TEST(a_node_that_was_cut_off_is_not_ready_until_it_has_caught_up)
{
    sim->nodes[SLOW].drops_incoming = sim->nodes[SLOW].drops_outgoing = true;
    sim_run(sim, 1500);
    miss_claims(ROUNDS / 2);
    open_link(500);
    sim->nodes[SLOW].drops_incoming = sim->nodes[SLOW].drops_outgoing = false;
    for (uint32_t ms = 0; !is_ready(SLOW); ms++) {
        assert_true(ms < CAUGHT_UP_MS);
        run(1);
    }
    assert_in_range(missing_bytes(), 0, 1000);
}

TEST(a_node_catches_up_under_load_and_then_stays_ready)
{
    stay_away();
    open_link(1000); /* the load takes half of it */
    sim_restart(sim, SLOW);
    uint32_t ready_ms = 0;
    for (uint32_t ms = 0; ready_ms < 2 * GROUP_LAGGING_MS; ms++) {
        assert_true(ms < CAUGHT_UP_MS);
        if (ms % 40 == 0)
            claim_once();
        /* A disk stall of one second does not affect readiness. */
        sim->nodes[SLOW].stuck = ready_ms >= 1000 && ready_ms < 2000;
        run(1);
        assert_true(is_ready(0) && is_ready(1));
        assert_true(ready_ms == 0 || is_ready(SLOW));
        ready_ms += is_ready(SLOW);
        if (ready_ms >= 1000)
            assert_int_equal(reported_lagging(), 0);
    }
}

TEST(a_node_that_falls_behind_is_no_longer_ready)
{
    stay_away();
    sim_restart(sim, SLOW);
    sim_settle(sim);
    sim->nodes[SLOW].stuck = true;
    miss_claims((GROUP_LAGGING_MS + 500) / 40);
    const char *reason;
    assert_false(is_ready(SLOW));
    assert_false(cluster_stays_ready(core(SLOW), &reason));
    assert_int_equal(reported_lagging(), RANGES);
    sim->nodes[SLOW].stuck = false;
    sim_run(sim, 1000);
    assert_true(is_ready(SLOW));
    assert_int_equal(reported_lagging(), 0);
}

/* Each chunk takes longer than the first timeout. Heartbeats have a connection of their own. */
static uint64_t distinct_bytes;

static enum sim_fate queue_chunks(const struct message *message)
{
    static uint64_t seen[NODES];
    if (message->kind != MESSAGE_SNAPSHOT || message->snapshot.group != 0)
        return SIM_ARRIVES;
    uint64_t *chunks = &seen[message->snapshot.from_node % NODES];
    if (message->snapshot.chunk == *chunks) {
        (*chunks)++;
        distinct_bytes += message->snapshot.bytes;
    }
    return queue_for_link(message);
}

TEST(a_snapshot_is_not_sent_again_while_a_slow_link_carries_it)
{
    sim_off(sim, SLOW);
    for (uint32_t node = 0; node < SLOW; node++)
        sim_restart_with_snapshots(sim, node, 8192);
    sim_settle(sim);
    miss_claims(30);
    sim_run(sim, 2000);
    const uint64_t goal = cluster_applied(core(0), 0);
    slow.bytes_per_ms = 16;
    sim->fate = queue_chunks;
    sim_restart(sim, SLOW);
    for (uint32_t ms = 0; cluster_applied(core(SLOW), 0) < goal; ms += 10) {
        assert_true(ms < CAUGHT_UP_MS);
        run(10);
    }
    assert_true(distinct_bytes > 1000 * slow.bytes_per_ms);
    assert_in_range(slow.chunk_bytes, distinct_bytes, 4 * distinct_bytes);
}
