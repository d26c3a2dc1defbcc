/* tests/unit/node/turn/test_pace.c -- Pacing of proposals. */
#include "node/turn/pace.h"
#include "tests/lib/test.h"

TEST(a_few_claims_never_wait)
{
    assert_int_equal(0, pace_wait_us(&(struct pace){.in_flight = 0}));
    assert_int_equal(0, pace_wait_us(&(struct pace){.in_flight = PACE_HIGH_LOAD - 1}));
    assert_int_equal(0, pace_wait_us(&(struct pace){.alone = true, .disk_idle = true}));
}

TEST(high_load_is_paced)
{
    assert_int_equal(PACE_HIGH_LOAD_US, pace_wait_us(&(struct pace){.in_flight = PACE_HIGH_LOAD}));
    assert_int_equal(PACE_HIGH_LOAD_US, pace_wait_us(&(struct pace){.in_flight = UINT32_MAX}));
    assert_int_equal(PACE_HIGH_LOAD_US - 500,
                     pace_wait_us(&(struct pace){.in_flight = 99, .since_us = 500}));
    assert_int_equal(0,
                     pace_wait_us(&(struct pace){.in_flight = 99, .since_us = PACE_HIGH_LOAD_US}));
}

TEST(only_a_node_that_is_alone_waits_for_its_disk)
{
    assert_int_equal(PACE_DISK,
                     pace_wait_us(&(struct pace){.alone = true, .since_us = UINT64_MAX}));
    assert_int_equal(0, pace_wait_us(&(struct pace){.in_flight = 9, .since_us = UINT64_MAX}));
}

TEST(a_single_node_waits_only_after_a_batch_of_several)
{
    struct pace pace = {.alone = true, .disk_idle = true, .last = 1};
    assert_int_equal(0, pace_wait_us(&pace));
    pace.last = 2;
    assert_int_equal(PACE_ALONE_US, pace_wait_us(&pace));
    pace.since_us = PACE_ALONE_US - 1;
    assert_int_equal(1, pace_wait_us(&pace));
    pace.since_us = PACE_ALONE_US;
    assert_int_equal(0, pace_wait_us(&pace));
    pace.disk_idle = false;
    assert_int_equal(PACE_DISK, pace_wait_us(&pace));
}
