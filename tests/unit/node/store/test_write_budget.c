/* tests/unit/node/store/test_write_budget.c -- The budget of background writes. Times are checked
 * only from below, or against waits of many minutes. */
#include <pthread.h>
#include <sched.h>
#include <stdatomic.h>

#include "node/base/clock.h"
#include "node/store/write_budget.h"
#include "node/store/write_rate.h"
#include "tests/lib/test.h"

#define MIB     (UINT64_C(1) << 20)
#define FIXED_S (16 * MIB)

static int setup(void **state)
{
    *state = write_budget_new(FIXED_S);
    write_budget_enforce(*state, true);
    return *state == NULL;
}

static int teardown(void **state)
{
    write_budget_free(*state);
    return 0;
}

TEST_FIXTURE(setup, teardown);

static struct write_budget_measures measure(const struct write_budget *budget)
{
    return write_budget_measure(budget, clock_monotonic_us());
}

static void *write_a_mib(void *budget)
{
    for (uint64_t at = 0; at < MIB; at += WRITE_BUDGET_PORTION_BYTES)
        write_budget_acquire(budget, WRITE_BUDGET_PORTION_BYTES, false);
    return NULL;
}

TEST(writers_share_the_rate)
{
    pthread_t threads[4];
    const uint64_t began_us = clock_monotonic_us();
    for (size_t i = 0; i < 4; i++)
        assert_int_equal(pthread_create(&threads[i], NULL, write_a_mib, *state), 0);
    for (size_t i = 0; i < 4; i++)
        assert_int_equal(pthread_join(threads[i], NULL), 0);
    assert_true(clock_monotonic_us() - began_us >= 230000);
    assert_int_equal(measure(*state).bytes, 4 * MIB);
    assert_int_equal(measure(*state).bytes_s, FIXED_S);
}

static atomic_bool writer_started;

static void *write_for_an_hour(void *budget)
{
    writer_started = true;
    write_budget_acquire(budget, 3600 * FIXED_S, false);
    return NULL;
}

TEST(a_flush_passes_other_writers_and_the_end_of_the_limit_releases_them)
{
    pthread_t thread;
    assert_int_equal(pthread_create(&thread, NULL, write_for_an_hour, *state), 0);
    while (!writer_started)
        (void)sched_yield();
    for (int i = 0; i < 4; i++)
        write_budget_acquire(*state, MIB, true);
    assert_int_equal(measure(*state).bytes, 4 * MIB);
    write_budget_enforce(*state, false);
    assert_int_equal(pthread_join(thread, NULL), 0);
    assert_true(measure(*state).waited_us > 0);
}

/* Reports log writes of one duration, which begin `apart_us` apart, and advances the time. */
static void write_log(struct write_budget *budget, uint64_t *now_us, uint64_t took_us,
                      uint64_t apart_us, uint32_t backlog)
{
    for (uint64_t us = 0; us <= 2 * WRITE_BUDGET_VERDICT_US; us += apart_us, *now_us += apart_us) {
        const struct log_written written = {.began_us = *now_us,
                                            .ended_us = *now_us + took_us,
                                            .bytes = 4 * MIB * apart_us / 1000000,
                                            .backlog = backlog};
        write_budget_log_began(budget, *now_us);
        write_budget_log_ended(budget, &written);
    }
}

TEST(the_rate_follows_the_log_and_the_backlog_unless_it_is_fixed)
{
    struct write_budget *adaptive = write_budget_new(0);
    uint64_t now_us = clock_monotonic_us();
    assert_int_equal(measure(adaptive).bytes_s, WRITE_RATE_START);
    write_log(adaptive, &now_us, 1000, 10000, 0);
    assert_in_range(measure(adaptive).bytes_s, 7 * MIB, 8 * MIB);
    write_log(adaptive, &now_us, 1000, 10000, 2);
    assert_in_range(measure(adaptive).bytes_s, 31 * MIB, 32 * MIB);
    write_log(*state, &now_us, 1000, 10000, WRITE_RATE_BACKLOG_MAX);
    assert_int_equal(measure(*state).bytes_s, FIXED_S);
    write_budget_free(adaptive);
}

TEST(a_disk_is_too_slow_while_slow_writes_take_a_third_of_the_time)
{
    const uint64_t slow_us = WRITE_BUDGET_SLOW_US + 1;
    uint64_t now_us = clock_monotonic_us();
    write_log(*state, &now_us, WRITE_BUDGET_SLOW_US, WRITE_BUDGET_SLOW_US, 0);
    assert_false(write_budget_measure(*state, now_us).too_slow);
    write_log(*state, &now_us, slow_us, 4 * slow_us, 0);
    assert_false(write_budget_measure(*state, now_us).too_slow);
    write_log(*state, &now_us, slow_us, 2 * slow_us, 0);
    assert_true(write_budget_measure(*state, now_us).too_slow);
    assert_false(write_budget_measure(*state, now_us + 2 * WRITE_BUDGET_VERDICT_US).too_slow);
    write_log(*state, &now_us, 1000, 10000, 0);
    assert_false(write_budget_measure(*state, now_us).too_slow);
}

TEST(a_disk_is_too_slow_while_a_write_hangs)
{
    const uint64_t began_us = clock_monotonic_us();
    const uint64_t stuck_us = began_us + WRITE_BUDGET_VERDICT_US / 3;
    write_budget_log_began(*state, began_us);
    assert_false(write_budget_measure(*state, stuck_us - 1).too_slow);
    assert_true(write_budget_measure(*state, stuck_us).too_slow);
}
