/* tests/unit/node/base/test_loop.c -- Priorities and timers of the event loop. */
#include "node/base/clock.h"
#include "node/base/loop.h"
#include "tests/lib/test.h"

#define REQUESTS     500
#define REQUEST_US   200
#define HEARTBEAT_US 2000

/* A burst of requests, with a heartbeat timer among them. */
struct burst {
    struct event_base *base;
    struct loop_event *requests[REQUESTS];
    struct loop_event *heartbeat;
    uint32_t handled;
    uint32_t beats;
    uint32_t handled_at_first_beat;
};

static void on_request(void *context)
{
    struct burst *burst = context;
    const uint64_t until_us = clock_monotonic_us() + REQUEST_US;
    while (clock_monotonic_us() < until_us)
        ;
    if (++burst->handled == REQUESTS)
        loop_stop(burst->base);
}

static void on_heartbeat(void *context)
{
    struct burst *burst = context;
    if (burst->beats++ == 0)
        burst->handled_at_first_beat = burst->handled;
    loop_timer_after(burst->heartbeat, HEARTBEAT_US);
}

TEST(a_burst_of_requests_delays_no_heartbeat)
{
    static struct burst burst;
    burst.base = loop_new();
    assert_non_null(burst.base);
    burst.heartbeat = loop_timer_new(burst.base, LOOP_URGENT, on_heartbeat, &burst);
    assert_non_null(burst.heartbeat);
    for (uint32_t i = 0; i < REQUESTS; i++) {
        burst.requests[i] = loop_timer_new(burst.base, LOOP_REQUESTS, on_request, &burst);
        assert_non_null(burst.requests[i]);
        loop_timer_now(burst.requests[i]);
    }
    loop_timer_after(burst.heartbeat, HEARTBEAT_US);
    loop_run(burst.base);

    /* Without time slices they would block the heartbeat for a hundred milliseconds. */
    assert_int_equal(burst.handled, REQUESTS);
    assert_true(burst.beats >= 5);
    assert_true(burst.handled_at_first_beat < REQUESTS / 2);
    loop_event_free(burst.heartbeat);
    for (uint32_t i = 0; i < REQUESTS; i++)
        loop_event_free(burst.requests[i]);
    loop_free(burst.base);
}

TEST(a_deferred_callback_runs_after_those_already_queued)
{
    struct burst burst = {.base = loop_new()};
    assert_non_null(burst.base);
    burst.requests[0] = loop_timer_new(burst.base, LOOP_REQUESTS, on_heartbeat, &burst);
    burst.requests[1] = loop_timer_new(burst.base, LOOP_REQUESTS, on_request, &burst);
    burst.heartbeat = loop_timer_new(burst.base, LOOP_REQUESTS, on_heartbeat, &burst);
    burst.handled = REQUESTS - 1; /* the next one stops the loop */
    loop_timer_now(burst.requests[1]);
    loop_timer_now(burst.requests[0]);
    loop_run(burst.base);
    assert_int_equal(burst.beats, 0);
    loop_event_free(burst.requests[0]);
    loop_event_free(burst.requests[1]);
    loop_event_free(burst.heartbeat);
    loop_free(burst.base);
}

/* What a timer finds when it is called. */
struct moment {
    struct event_base *base;
    struct loop_event *timer, *other;
    uint64_t at_us, called_us;
};

static void on_moment(void *context)
{
    struct moment *moment = context;
    moment->called_us = clock_monotonic_us();
    loop_stop(moment->base);
}

static void on_other(void *context)
{
    (void)context;
}

static void on_work(void *context)
{
    struct moment *moment = context;
    const uint64_t until_us = clock_monotonic_us() + REQUEST_US;
    while (clock_monotonic_us() < until_us)
        ;
    moment->at_us = clock_monotonic_us() + HEARTBEAT_US;
    loop_timer_at(moment->timer, moment->at_us);
    loop_timer_after(moment->other, HEARTBEAT_US / 2);
}

/* Another timer wakes the loop first. */
TEST(a_timer_never_fires_before_its_deadline)
{
    struct moment moment = {.base = loop_new()};
    assert_non_null(moment.base);
    moment.timer = loop_timer_new(moment.base, LOOP_URGENT, on_moment, &moment);
    struct loop_event *work = loop_timer_new(moment.base, LOOP_URGENT, on_work, &moment);
    moment.other = loop_timer_new(moment.base, LOOP_URGENT, on_other, NULL);
    for (int i = 0; i < 20; i++) {
        loop_timer_now(work);
        loop_run(moment.base);
        assert_true(moment.called_us >= moment.at_us);
    }
    loop_event_free(moment.other);
    loop_event_free(work);
    loop_event_free(moment.timer);
    loop_free(moment.base);
}

/* Timers that append their letters to one text. The last letter stops the loop. */
static struct {
    struct event_base *base;
    char text[8];
    size_t used;
} fired;

static void on_letter(void *context)
{
    fired.text[fired.used++] = *(const char *)context;
    if (*(const char *)context == 'z')
        loop_stop(fired.base);
}

TEST(timers_fire_once_in_order_unless_they_are_cancelled)
{
    static char letters[] = "abcdefz";
    struct loop_event *timers[7];
    const uint64_t now_us = clock_monotonic_us();
    fired.base = loop_new();
    for (size_t i = 0; i < 7; i++) {
        timers[i] = loop_timer_new(fired.base, LOOP_URGENT, on_letter, &letters[i]);
        loop_timer_at(timers[i], now_us + 1000 * (i + 1));
    }
    loop_timer_at(timers[0], now_us + 6500); /* postponed */
    loop_event_pause(timers[1]);
    loop_event_free(timers[2]);
    timers[2] = NULL;
    loop_timer_now(timers[3]);
    loop_timer_at(timers[3], now_us + 6600); /* replaces "now" */
    loop_timer_at(timers[5], 0);             /* overdue */
    loop_run(fired.base);
    assert_string_equal(fired.text, "feadz");

    fired.used = 0;
    loop_timer_after(timers[0], 50000);
    loop_timer_now(timers[0]); /* replaces the delay */
    loop_timer_after(timers[6], 60000);
    loop_run(fired.base);
    assert_memory_equal(fired.text, "az", 2);
    for (size_t i = 0; i < 7; i++)
        loop_event_free(timers[i]);
    loop_free(fired.base);
}
