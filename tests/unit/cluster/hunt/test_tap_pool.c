/* tests/unit/cluster/hunt/test_tap_pool.c -- Sets of tap patterns are allocated empty, and are
 * reused. */
#include <string.h>

#include "cluster/hunt/tap_pool.h"
#include "tests/lib/test.h"

#define SETS 50 /* more than the first allocation */

static bool is_empty(const struct tap_pool *pool, uint32_t reference)
{
    const struct tap_set *set = tap_pool_at(pool, reference);
    bool is_zero = true;
    for (uint32_t i = 0; i < TAPS_PATTERNS; i++) {
        const struct tap_pattern *pattern = &set->patterns[i];
        is_zero = is_zero && pattern->clicks == 0 && pattern->treasure == 0 &&
                  pattern->last_us == 0 && pattern->before_us[0] == 0;
    }
    return is_zero;
}

TEST(allocated_sets_are_empty_and_distinct)
{
    struct tap_pool pool = {0};
    for (uint32_t i = 1; i <= SETS; i++) {
        assert_int_equal(tap_pool_alloc(&pool), i);
        assert_true(is_empty(&pool, i));
        taps_click(tap_pool_modify(&pool, i), (uint16_t)i, i);
    }
    for (uint32_t i = 1; i <= SETS; i++)
        assert_int_equal(tap_pool_at(&pool, i)->patterns[0].treasure, i);
    tap_pool_fini(&pool);
}

TEST(released_sets_are_reused_newest_first_and_empty)
{
    struct tap_pool pool = {0};
    for (uint32_t i = 1; i <= SETS; i++)
        assert_int_equal(tap_pool_alloc(&pool), i);
    tap_pool_release(&pool, 2);
    tap_pool_release(&pool, 4);
    tap_pool_release(&pool, 1);
    const uint32_t expected[] = {1, 4, 2};
    for (uint32_t i = 0; i < 3; i++) {
        const uint32_t reference = tap_pool_alloc(&pool);
        assert_int_equal(reference, expected[i]);
        assert_true(is_empty(&pool, reference));
    }
    assert_int_equal(pool.count, SETS);
    tap_pool_fini(&pool);
}

TEST(a_reused_set_has_no_clicks_of_its_last_player)
{
    struct tap_pool pool = {0};
    const uint32_t first = tap_pool_alloc(&pool);
    taps_click(tap_pool_modify(&pool, first), 7, 1000);
    taps_click(tap_pool_modify(&pool, first), 7, 2000);
    taps_forget(tap_pool_modify(&pool, first), 7);
    tap_pool_release(&pool, first);
    assert_int_equal(tap_pool_alloc(&pool), first);
    assert_true(is_empty(&pool, first));
    assert_int_equal(taps_count(tap_pool_at(&pool, first), 7, 2000, 1000), 0);
    tap_pool_fini(&pool);
}
