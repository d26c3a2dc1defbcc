/* tests/unit/node/turn/test_pace.c -- Pacing of proposals. */
#include "node/turn/pace.h"

#include "cluster/base/rng.h"
#include "tests/lib/test.h"

#define NOW_US UINT64_C(1000000000)
#define END_US (NOW_US + PACE_INTERVAL_US)

static const struct pace_load light = {.disk_idle = true};
static const struct pace_load loaded = {.in_flight = PACE_IN_FLIGHT};

/* A node that has just forwarded and proposed, after requests at a steady pace. */
static struct pace after_requests(uint64_t gap_us, uint32_t waiting)
{
    struct pace pace = {0};
    for (uint64_t left = 1000; left-- > 0;)
        pace_request(&pace, 1, waiting, NOW_US - left * gap_us);
    pace_forwarded(&pace, NOW_US);
    pace_proposed(&pace, 1, NOW_US);
    return pace;
}

static void assert_no_wait(struct pace pace, const struct pace_load *load, uint64_t now_us)
{
    const struct pace_plan plan = pace_plan(&pace, load, now_us);
    assert_int_equal(plan.forward_us + plan.propose_us + plan.share_us, 0);
}

TEST(few_or_rare_requests_never_wait)
{
    assert_no_wait((struct pace){0}, &light, NOW_US);
    assert_no_wait((struct pace){0}, &(struct pace_load){.in_flight = PACE_IN_FLIGHT - 1}, NOW_US);
    assert_no_wait(after_requests(50, PACE_CROWD - 1), &light, NOW_US);
    assert_no_wait(after_requests(PACE_GAP_US + 100, 1000), &light, NOW_US);
    assert_no_wait(after_requests(300, PACE_CROWD), &light, NOW_US + PACE_CROWDED_US);
}

TEST(many_actions_in_flight_delay_the_batch_but_no_forward)
{
    const struct pace pace = after_requests(300, PACE_CROWD);
    const struct pace_plan plan = pace_plan(&pace, &loaded, NOW_US);
    assert_int_equal(plan.propose_us, NOW_US + PACE_LOADED_US);
    assert_int_equal(plan.forward_us, 0);
}

TEST(a_busy_node_forwards_shortly_before_it_proposes_and_then_with_the_batch)
{
    struct pace pace = after_requests(300, PACE_CROWD);
    const struct pace_plan plan = pace_plan(&pace, &light, NOW_US);
    assert_int_equal(plan.forward_us, END_US - PACE_FORWARD_US);
    assert_int_equal(plan.propose_us, END_US);
    assert_int_equal(plan.share_us, PACE_SHARE_US);
    pace_forwarded(&pace, plan.forward_us);
    assert_int_equal(pace_plan(&pace, &light, plan.forward_us).forward_us, END_US);
}

TEST(enough_actions_are_forwarded_at_once)
{
    struct pace pace = after_requests(50, PACE_CROWD);
    for (uint32_t i = 0; i < 2 * PACE_FORWARD_ACTIONS; i++) {
        assert_int_equal(pace_plan(&pace, &light, NOW_US).forward_us == 0,
                         i >= PACE_FORWARD_ACTIONS);
        pace_request(&pace, 1, PACE_CROWD, NOW_US);
    }
    pace_forwarded(&pace, NOW_US);
    pace_request(&pace, PACE_FORWARD_ACTIONS, PACE_CROWD, NOW_US);
    assert_int_equal(pace_plan(&pace, &light, NOW_US).forward_us, 0);
}

TEST(another_leaders_append_ends_the_interval_only_in_its_second_half)
{
    struct pace pace = after_requests(300, PACE_CROWD);
    const uint64_t half_us = NOW_US + PACE_INTERVAL_US / 2;
    pace_appended(&pace, half_us - 1);
    assert_int_equal(pace_plan(&pace, &light, half_us).propose_us, END_US);
    pace_appended(&pace, half_us);
    assert_int_equal(pace_plan(&pace, &loaded, half_us).propose_us, NOW_US + PACE_LOADED_US);
    assert_int_equal(pace_plan(&pace, &light, half_us).propose_us, 0);
    pace_proposed(&pace, 1, half_us);
    assert_int_equal(pace_plan(&pace, &light, half_us).propose_us, half_us + PACE_INTERVAL_US);
}

/* A closed loop on fast machines: a batch takes 300 us, and its clients then return 10 us apart. */
TEST(clients_that_all_wait_do_not_wait_for_the_whole_interval)
{
    enum { CLIENTS = 16, BATCHES = 1000 };
    struct pace pace = {0};
    uint64_t now_us = NOW_US;
    for (int batch = 0; batch < BATCHES; batch++) {
        for (uint32_t client = 1; client <= CLIENTS; client++)
            pace_request(&pace, 1, client, now_us += 10);
        const uint64_t at_us = pace_plan(&pace, &light, now_us).propose_us;
        now_us = at_us > now_us ? at_us : now_us;
        pace_proposed(&pace, CLIENTS, now_us);
        now_us += 300;
    }
    assert_in_range((now_us - NOW_US) / BATCHES, 460, 700);
}

TEST(independent_arrivals_fill_the_interval)
{
    enum { SECONDS = 10, GAP_US = 375 };
    struct pace pace = {0};
    struct rng rng;
    uint64_t batches = 0;
    rng_init(&rng, 1);
    for (uint64_t now_us = NOW_US; now_us < NOW_US + SECONDS * UINT64_C(1000000); now_us += 5) {
        if (rng_below(&rng, GAP_US / 5) == 0)
            pace_request(&pace, 1, PACE_CROWD, now_us);
        if (pace.request_us > pace.proposed_us &&
            pace_plan(&pace, &light, now_us).propose_us <= now_us) {
            pace_proposed(&pace, 1, now_us);
            batches++;
        }
    }
    assert_in_range(batches / SECONDS, 195, 215);
}

TEST(only_a_node_that_is_alone_waits_for_its_disk)
{
    const struct pace pace = {0};
    assert_int_equal(pace_plan(&pace, &(struct pace_load){.alone = true}, NOW_US).propose_us,
                     PACE_DISK);
    assert_no_wait(pace, &(struct pace_load){.in_flight = 9}, NOW_US);
}

TEST(a_single_node_waits_only_after_a_batch_of_several)
{
    const struct pace_load alone = {.alone = true, .disk_idle = true, .in_flight = 99};
    struct pace pace = after_requests(300, PACE_CROWD);
    assert_int_equal(pace_plan(&pace, &alone, NOW_US).propose_us, NOW_US);
    pace_proposed(&pace, 2, NOW_US);
    assert_int_equal(pace_plan(&pace, &alone, NOW_US).propose_us, NOW_US + PACE_ALONE_US);
}
