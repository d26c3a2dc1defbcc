/* tests/unit/node/store/test_store_pace.c -- Pacing of log writes. */
#include "node/store/store_pace.h"
#include "tests/lib/test.h"

#define BEGAN_US UINT64_C(1000000)

static uint64_t wait_us(uint64_t turns, uint64_t took_us, uint64_t since_us)
{
    const struct store_pace last = {.turns = turns, .began_us = BEGAN_US, .took_us = took_us};
    return store_pace_wait_us(&last, 0, BEGAN_US + since_us);
}

TEST(turns_that_come_one_by_one_never_wait)
{
    assert_int_equal(0, store_pace_wait_us(&(struct store_pace){0}, 0, BEGAN_US));
    assert_int_equal(0, wait_us(1, 400, 400));
    assert_int_equal(0, wait_us(1, 1, 0));
}

TEST(after_a_write_of_several_turns_the_next_waits_in_proportion_to_its_duration)
{
    assert_int_equal(100 * STORE_PACE_FACTOR - 100, wait_us(2, 100, 100));
    assert_int_equal(100 * STORE_PACE_FACTOR - 100, wait_us(1000, 100, 100));
    assert_int_equal(1, wait_us(2, 100, 100 * STORE_PACE_FACTOR - 1));
    assert_int_equal(0, wait_us(2, 100, 100 * STORE_PACE_FACTOR));
    assert_int_equal(0, wait_us(2, 100, UINT32_MAX));
}

TEST(no_write_waits_for_long)
{
    assert_int_equal(STORE_PACE_MAX_US - 900, wait_us(2, 900, 900));
    assert_int_equal(0, wait_us(2, STORE_PACE_MAX_US, STORE_PACE_MAX_US));
    assert_int_equal(0, wait_us(2, UINT64_MAX / 2, UINT64_MAX / 2));
    assert_int_equal(STORE_PACE_MAX_US, wait_us(2, UINT64_MAX / 2, 0));
}

TEST(a_requested_delay_replaces_that_wait_for_one_write)
{
    const struct store_pace last = {.turns = 2, .began_us = BEGAN_US, .took_us = 900};
    assert_int_equal(100, store_pace_wait_us(&last, BEGAN_US + 1100, BEGAN_US + 1000));
    assert_int_equal(0, store_pace_wait_us(&last, BEGAN_US + 900, BEGAN_US + 1000));
    assert_int_equal(STORE_PACE_MAX_US - 1000,
                     store_pace_wait_us(&last, BEGAN_US, BEGAN_US + 1000));
}
