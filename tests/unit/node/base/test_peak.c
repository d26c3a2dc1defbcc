/* tests/unit/node/base/test_peak.c -- The sliding maximum: a spike shows for PEAK_SECONDS, and then
 * goes. */
#include "node/base/peak.h"
#include "tests/lib/test.h"

#define SECOND_US UINT64_C(1000000)

TEST(a_spike_outlasts_smaller_values_for_the_whole_window)
{
    const uint64_t spike_us = 100 * SECOND_US - 1;
    struct peak peak = {0};
    peak_add(&peak, 3, spike_us);
    peak_add(&peak, 90, spike_us);

    uint64_t now_us = spike_us;
    for (; now_us <= spike_us + PEAK_SECONDS * SECOND_US; now_us += SECOND_US / 4) {
        peak_add(&peak, 7, now_us);
        assert_int_equal(peak_read(&peak, now_us), 90);
    }
    peak_add(&peak, 5, now_us);
    assert_int_equal(peak_read(&peak, now_us), 7);
}

TEST(a_value_expires_without_a_successor)
{
    struct peak peak = {0};
    peak_add(&peak, 90, 0);

    assert_int_equal(peak_read(&peak, PEAK_SECONDS * SECOND_US), 90);
    assert_int_equal(peak_read(&peak, (PEAK_SECONDS + 1) * SECOND_US), 0);
}
