/* tests/unit/cluster/members/test_skew.c -- The clock skew detector. */
#include "cluster/members/skew.h"
#include "tests/lib/test.h"

#define MS     INT64_C(1000)
#define SECOND UINT64_C(1000000)

static struct skew_sample samples[64];

/* Builds a view in which `count` of `live` members have this offset, with an error of 5 ms. */
static struct skew_view view_of(uint32_t live, uint32_t count, int64_t offset_us)
{
    for (uint32_t i = 0; i < count; i++)
        samples[i] = (struct skew_sample){offset_us, 5000};
    return (struct skew_view){samples, count, live};
}

static enum skew_verdict judge(struct skew_view view)
{
    struct skew skew = {0};
    return skew_step(&skew, SECOND, &view);
}

TEST(a_majority_off_in_one_direction_means_local_skew)
{
    assert_int_equal(judge(view_of(3, 2, -300 * MS)), SKEW_AHEAD);
    assert_int_equal(judge(view_of(3, 2, 300 * MS)), SKEW_BEHIND);
    assert_int_equal(judge(view_of(5, 3, 300 * MS)), SKEW_BEHIND);
}

TEST(half_or_fewer_give_no_verdict)
{
    assert_int_equal(judge(view_of(1, 0, 0)), SKEW_NONE);
    assert_int_equal(judge(view_of(2, 1, 300 * MS)), SKEW_NONE);
    assert_int_equal(judge(view_of(3, 1, 300 * MS)), SKEW_NONE);
    assert_int_equal(judge(view_of(4, 2, 300 * MS)), SKEW_NONE);
    assert_int_equal(judge(view_of(4, 3, 300 * MS)), SKEW_BEHIND);
    struct skew_view both = view_of(5, 4, 300 * MS);
    samples[0].offset_us = samples[1].offset_us = -300 * MS;
    assert_int_equal(judge(both), SKEW_NONE);
    assert_int_equal(skew_apart(&both), 4);
}

TEST(skew_needs_an_offset_above_the_bound_plus_the_measurement_error)
{
    assert_int_equal(judge(view_of(3, 2, 255 * MS)), SKEW_NONE);
    assert_int_equal(judge(view_of(3, 2, 255 * MS + 1)), SKEW_BEHIND);
    assert_int_equal(judge(view_of(3, 2, -255 * MS)), SKEW_NONE);
    assert_int_equal(judge(view_of(3, 2, -255 * MS - 1)), SKEW_AHEAD);
    struct skew_view view = view_of(3, 2, 250 * MS);
    samples[0].error_us = samples[1].error_us = 0;
    assert_int_equal(judge(view), SKEW_NONE);
    samples[0].offset_us = samples[1].offset_us = 250 * MS + 1;
    assert_int_equal(judge(view), SKEW_BEHIND);
}

TEST(the_largest_offsets_do_not_overflow)
{
    assert_int_equal(judge(view_of(3, 2, INT64_MAX)), SKEW_BEHIND);
    assert_int_equal(judge(view_of(3, 2, INT64_MIN)), SKEW_AHEAD);
    struct skew_view view = view_of(3, 2, INT64_MAX);
    samples[0].error_us = samples[1].error_us = UINT64_MAX;
    assert_int_equal(judge(view), SKEW_NONE);
}

TEST(in_a_large_cluster_a_fixed_number_of_samples_gives_a_verdict)
{
    assert_int_equal(judge(view_of(1000, SKEW_SAMPLES - 1, 300 * MS)), SKEW_NONE);
    assert_int_equal(judge(view_of(1000, SKEW_SAMPLES, 300 * MS)), SKEW_BEHIND);
    struct skew_view view = view_of(1000, SKEW_SAMPLES, 300 * MS);
    for (uint32_t i = 0; i < SKEW_SAMPLES / 2; i++)
        samples[i].offset_us = 0;
    assert_int_equal(judge(view), SKEW_NONE);
}

TEST(skew_clears_after_ten_good_seconds)
{
    struct skew skew = {0};
    struct skew_view view = view_of(3, 2, 300 * MS);
    uint64_t now_us = SECOND;
    assert_int_equal(skew_step(&skew, now_us, &view), SKEW_BEHIND);
    view = view_of(3, 2, 125 * MS + 1);
    for (uint32_t i = 0; i < 30; i++)
        assert_int_equal(skew_step(&skew, now_us += SECOND, &view), SKEW_BEHIND);
    view = view_of(3, 2, 125 * MS);
    assert_int_equal(skew_step(&skew, now_us += SECOND, &view), SKEW_BEHIND);
    assert_int_equal(skew_step(&skew, now_us + SKEW_QUIET_US - 1, &view), SKEW_BEHIND);
    assert_int_equal(skew_step(&skew, now_us + SKEW_QUIET_US, &view), SKEW_NONE);
    view = view_of(3, 2, 200 * MS);
    assert_int_equal(skew_step(&skew, now_us + SKEW_QUIET_US + SECOND, &view), SKEW_NONE);
}

TEST(one_bad_measurement_starts_the_wait_again)
{
    struct skew skew = {0};
    struct skew_view view = view_of(3, 2, -300 * MS);
    (void)skew_step(&skew, SECOND, &view);
    view = view_of(3, 2, 0);
    assert_int_equal(skew_step(&skew, 2 * SECOND, &view), SKEW_AHEAD);
    view = view_of(3, 2, -130 * MS);
    assert_int_equal(skew_step(&skew, 11 * SECOND, &view), SKEW_AHEAD);
    view = view_of(3, 2, 0);
    assert_int_equal(skew_step(&skew, 12 * SECOND, &view), SKEW_AHEAD);
    assert_int_equal(skew_step(&skew, 13 * SECOND, &view), SKEW_AHEAD);
    assert_int_equal(skew_step(&skew, 22 * SECOND, &view), SKEW_NONE);
}

/* Without samples, a node cannot know that its clock has recovered. */
TEST(skew_does_not_clear_without_measurements)
{
    struct skew skew = {0};
    struct skew_view view = view_of(3, 2, 300 * MS);
    (void)skew_step(&skew, SECOND, &view);
    view = view_of(3, 0, 0);
    for (uint64_t i = 2; i < 60; i++)
        assert_int_equal(skew_step(&skew, i * SECOND, &view), SKEW_BEHIND);
    view = view_of(3, 1, 0);
    (void)skew_step(&skew, 60 * SECOND, &view);
    assert_int_equal(skew_step(&skew, 70 * SECOND, &view), SKEW_NONE);
}

TEST(the_median_is_one_of_the_samples_with_its_error)
{
    struct skew_view view = view_of(6, 0, 0);
    struct skew_sample median;
    assert_false(skew_median(&view, &median));
    view.count = 5;
    const int64_t offsets[] = {50, -900, 7, 7, 100000};
    for (uint32_t i = 0; i < 5; i++)
        samples[i] = (struct skew_sample){offsets[i], i};
    assert_true(skew_median(&view, &median));
    assert_int_equal(median.offset_us, 7);
    assert_int_equal(median.error_us, 3);
}
