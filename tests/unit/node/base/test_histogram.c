/* tests/unit/node/base/test_histogram.c -- The latency histogram: quantiles are accurate to within
 * one per cent. */
#include <stdlib.h>

#include "cluster/base/rng.h"
#include "node/base/histogram.h"
#include "tests/lib/test.h"

TEST(an_empty_histogram_reports_zero)
{
    static const struct histogram empty;

    assert_int_equal(histogram_quantile_us(&empty, 0), 0);
    assert_int_equal(histogram_quantile_us(&empty, 500), 0);
    assert_int_equal(histogram_quantile_us(&empty, 1000), 0);
}

TEST(short_durations_are_exact)
{
    static struct histogram histogram;
    for (uint64_t i = 1; i <= 200; i++)
        histogram_add(&histogram, i, 1);

    assert_int_equal(histogram_quantile_us(&histogram, 5), 1);
    assert_int_equal(histogram_quantile_us(&histogram, 500), 100);
    assert_int_equal(histogram_quantile_us(&histogram, 990), 198);
    assert_int_equal(histogram_quantile_us(&histogram, 1000), 200);
}

TEST(the_rank_is_rounded_up)
{
    static struct histogram histogram;
    histogram_add(&histogram, 10, 999);
    histogram_add(&histogram, 20, 1);

    assert_int_equal(histogram_quantile_us(&histogram, 999), 10);
    histogram_add(&histogram, 20, 1);
    assert_int_equal(histogram_quantile_us(&histogram, 999), 20);
}

TEST(every_duration_is_kept_within_one_per_cent)
{
    struct rng rng;
    rng_init(&rng, 7);
    struct histogram *histogram = malloc(sizeof *histogram);
    assert_non_null(histogram);
    for (int i = 0; i < 2000; i++) {
        const uint64_t duration = rng_next(&rng) >> rng_between(&rng, 33, 63);
        *histogram = (struct histogram){0};
        histogram_add(histogram, duration, 3);
        histogram_add(histogram, HISTOGRAM_US_MAX, 1);

        const uint64_t shown = histogram_quantile_us(histogram, 500);
        const uint64_t error = shown > duration ? shown - duration : duration - shown;
        assert_true(error * 100 <= duration);
    }
    free(histogram);
}

TEST(out_of_range_durations_are_clamped)
{
    static struct histogram histogram;
    histogram_add(&histogram, UINT64_MAX, 1);
    histogram_add(&histogram, HISTOGRAM_US_MAX + 1, 1);

    const uint64_t shown = histogram_quantile_us(&histogram, 500);
    assert_true(shown > HISTOGRAM_US_MAX - HISTOGRAM_US_MAX / 100 && shown <= HISTOGRAM_US_MAX);
    assert_true(histogram_quantile_us(&histogram, 1000) == UINT64_MAX);
}

TEST(no_quantile_is_above_the_maximum)
{
    static struct histogram histogram;
    histogram_add(&histogram, 100001, 5);

    assert_true(histogram_quantile_us(&histogram, 999) <= 100001);
}

TEST(durations_below_a_bound_are_counted)
{
    static struct histogram histogram;
    static const uint32_t bounds[] = {10, 256, 1000, 4000, 16384000, HISTOGRAM_US_MAX};
    uint64_t below[6];
    histogram_add(&histogram, 9, 1);
    histogram_add(&histogram, 10, 2);
    histogram_add(&histogram, 999, 4);
    histogram_add(&histogram, 1000, 8);
    histogram_add(&histogram, 16383999, 16);
    histogram_add(&histogram, UINT64_MAX, 32);

    histogram_below(&histogram, bounds, 6, below);

    const uint64_t expected[6] = {1, 3, 7, 15, 31, 31};
    assert_memory_equal(below, expected, sizeof expected);
}

TEST(the_sum_uses_clamped_durations)
{
    static struct histogram histogram;
    histogram_add(&histogram, 100, 3);
    histogram_add(&histogram, UINT64_MAX, 1);

    assert_true(histogram.sum_us == 300 + HISTOGRAM_US_MAX);
}
