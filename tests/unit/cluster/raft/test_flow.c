/* tests/unit/cluster/raft/test_flow.c -- The flow-control window for followers that are catching
 * up. */
#include <string.h>

#include "cluster/raft/flow.h"
#include "tests/lib/test.h"

#define NODE 7

static struct flow flow;
static uint64_t now_ms, last;

static int begin(void **state)
{
    (void)state;
    memset(&flow, 0, sizeof flow);
    now_ms = 5000;
    return 0;
}

TEST_FIXTURE(begin, NULL);

static void send_batch(uint64_t node, uint32_t group, uint32_t bytes)
{
    assert_true(flow_capacity(&flow, node, now_ms) > 0);
    flow_sent(
        &flow, node,
        &(struct flow_batch){.group = group, .bytes = bytes, .last = ++last, .sent_ms = now_ms});
}

/* Sends a whole window and has it acknowledged, 50 times. Returns the window. */
static uint32_t exchange(uint32_t round_trip_ms, uint32_t bytes_per_ms)
{
    for (int i = 0; i < 50; i++) {
        const uint32_t bytes = flow_capacity(&flow, NODE, now_ms);
        send_batch(NODE, 0, bytes);
        now_ms += round_trip_ms + bytes / bytes_per_ms;
        flow_acked(&flow, NODE, 0, last, now_ms);
    }
    return flow_capacity(&flow, NODE, now_ms);
}

TEST(groups_share_the_window_of_a_node)
{
    send_batch(NODE, 1, FLOW_WINDOW_BYTES_MIN - 1);
    send_batch(NODE, 2, 1000);
    assert_int_equal(flow_capacity(&flow, NODE, now_ms), 0);
    assert_int_equal(flow_capacity(&flow, NODE + 1, now_ms), FLOW_WINDOW_BYTES_MIN);
    flow_acked(&flow, NODE, 3, last, now_ms);
    flow_acked(&flow, NODE, 2, last - 1, now_ms);
    assert_int_equal(flow_capacity(&flow, NODE, now_ms), 0);
    flow_lost(&flow, NODE, 1);
    assert_int_equal(flow_capacity(&flow, NODE, now_ms), FLOW_WINDOW_BYTES_MIN - 1000);
}

TEST(the_window_follows_the_link_up_to_its_limit)
{
    assert_int_equal(exchange(1, 1000000), FLOW_WINDOW_BYTES_MAX);
    assert_in_range(exchange(1, 3000), 3000 * FLOW_QUEUE_MS * 9 / 10,
                    3000 * FLOW_QUEUE_MS * 11 / 10);
}

TEST(a_peer_that_becomes_slow_to_answer_is_not_starved)
{
    (void)exchange(1, 1000000);
    (void)exchange(3 * FLOW_QUEUE_MS, 1000000);
    assert_int_equal(exchange(3 * FLOW_QUEUE_MS, 1000000), FLOW_WINDOW_BYTES_MAX);
}

TEST(batches_are_limited_and_expire)
{
    for (uint32_t group = 0; group < FLOW_BATCHES_MAX; group++, now_ms++)
        send_batch(NODE, group, 8);
    assert_int_equal(flow_capacity(&flow, NODE, now_ms), 0);
    now_ms += FLOW_EXPIRY_MS - FLOW_BATCHES_MAX;
    send_batch(NODE, 0, 8);
    assert_int_equal(flow_capacity(&flow, NODE, now_ms), 0);
}

TEST(a_full_table_evicts_the_least_recently_used_node)
{
    for (uint64_t node = 1; node <= NODES_MAX + 1; node++, now_ms++)
        send_batch(node, 0, FLOW_WINDOW_BYTES_MIN);
    assert_int_equal(flow_capacity(&flow, 1, now_ms), FLOW_WINDOW_BYTES_MIN);
    assert_int_equal(flow_capacity(&flow, 2, now_ms), 0);
    assert_int_equal(flow_capacity(&flow, NODES_MAX + 1, now_ms), 0);
}
