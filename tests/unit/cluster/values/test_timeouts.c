/* tests/unit/cluster/values/test_timeouts.c -- Timeouts derived from the round trip, and its
 * measurement. */
#include "cluster/base/bounds.h"
#include "cluster/members/ping_times.h"
#include "cluster/values/timeouts.h"
#include "tests/lib/test.h"

#define SECOND_US UINT64_C(1000000)
#define SLOW_US   300000

TEST(short_round_trips_give_the_base_values)
{
    for (uint32_t ms = 0; ms <= TIMEOUTS_BASE_TRIP_MS; ms++) {
        const struct timeouts timeouts = timeouts_for(ms);
        const struct timeouts base = {ms, 300, 50, 80, 70, 200, 1000, 100, 1000, 3000};
        assert_memory_equal(&timeouts, &base, sizeof base);
        assert_int_equal(timeouts_extend(&timeouts, 700, 9), 700);
    }
}

TEST(every_timeout_outlasts_the_exchange_that_it_waits_for)
{
    for (uint32_t ms = 0; ms <= ROUND_TRIP_MS_MAX; ms++) {
        const struct timeouts timeouts = timeouts_for(ms);
        assert_true(timeouts.election_ms > 2 * ms);
        assert_true(timeouts.ping_ms > ms && timeouts.nack_ms > ms && timeouts.refutation_ms > ms);
        assert_true(timeouts.probe_ms >= timeouts.ping_ms + ms + timeouts.nack_ms);
        assert_true(timeouts.suspicion_ms > timeouts.refutation_ms);
        assert_true(timeouts.attempt_ms > 2 * ms);
        assert_true(timeouts.request_ms > 2 * timeouts.election_ms + 5 * ms);
    }
}

TEST(heartbeats_satisfy_a_follower_that_uses_the_base_values)
{
    for (uint32_t ms = 0; ms <= ROUND_TRIP_MS_MAX; ms++) {
        assert_true(3 * timeouts_for(ms).heartbeat_ms <= GROUP_ELECTION_MS);
        assert_int_equal(timeouts_for(ms).heartbeat_ms % 10, 0);
    }
}

TEST(the_recommended_setting_allows_for_the_measurement)
{
    const uint32_t longest_ms = timeouts_for(ROUND_TRIP_MS_MAX).ping_ms;
    for (uint32_t ms = 1; ms <= longest_ms; ms++)
        assert_true(timeouts_for(timeouts_recommend(ms)).ping_ms >= ms);
    assert_int_equal(timeouts_recommend(longest_ms + 1), 0);
}

TEST(a_burst_of_late_acks_is_no_estimate)
{
    struct ping_times times = {0};
    for (uint32_t i = 0; i < 10 * PING_TIMES_SAMPLES; i++)
        ping_times_add(&times, SECOND_US + i, SLOW_US);
    assert_int_equal(ping_times_shortest_us(&times, 2 * SECOND_US), 0);
}

TEST(an_estimate_needs_enough_samples_and_expires)
{
    struct ping_times times = {0};
    uint64_t now_us = 0;
    for (uint32_t i = 0; i < PING_TIMES_SAMPLES; i++) {
        assert_int_equal(ping_times_shortest_us(&times, now_us), 0);
        now_us += PING_TIMES_WINDOW_US;
        ping_times_add(&times, now_us, SLOW_US + i);
    }
    assert_int_equal(ping_times_shortest_us(&times, now_us), SLOW_US);
    now_us += PING_TIMES_AGE_US;
    assert_int_equal(ping_times_shortest_us(&times, now_us), 0);
    ping_times_add(&times, now_us, SLOW_US);
    assert_int_equal(ping_times_shortest_us(&times, now_us), 0);
}

TEST(one_fast_ping_lowers_the_estimate_for_at_least_a_window)
{
    struct ping_times times = {0};
    for (uint64_t s = 1; s <= 60; s++) {
        ping_times_add(&times, s * SECOND_US, s == 30 ? 100 : SLOW_US);
        const uint64_t shortest_us = ping_times_shortest_us(&times, s * SECOND_US);
        if (s >= 30 && s <= 40)
            assert_int_equal(shortest_us, 100);
        if (s == 29 || s == 60)
            assert_int_equal(shortest_us, SLOW_US);
    }
}
