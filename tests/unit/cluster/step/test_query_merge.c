/* tests/unit/cluster/step/test_query_merge.c -- Top-k selection of the rows of many ranges. */
#include "cluster/step/reads/query_merge.h"
#include "tests/lib/test.h"

#define PAGE QUERY_LIMIT_MAX

static uint64_t comparisons;

static int compare_numbers(const void *first, const void *second)
{
    const uint32_t *a = first, *b = second;
    comparisons++;
    return (*a > *b) - (*a < *b);
}

static const struct row_order ascending = {sizeof(uint32_t), compare_numbers};
static uint32_t memory[2 * PAGE];

/* Adds 0 to `total` - 1, in an order that `stride` scrambles, and checks the page. */
static void select_numbers(uint32_t capacity, uint32_t total, uint64_t stride)
{
    struct selection selection = selection_make(&ascending, capacity, memory);
    for (uint32_t i = 0; i < total; i++)
        selection_add(&selection, &(uint32_t){(uint32_t)((i + 1) * stride % total)}, 1);
    selection_finish(&selection);
    assert_int_equal(selection.count, total < capacity ? total : capacity);
    assert_int_equal(selection.cut, total > capacity);
    for (uint32_t i = 0; i < selection.count; i++)
        assert_int_equal(memory[i], i);
}

TEST(the_page_has_the_first_rows_in_order)
{
    for (uint32_t capacity = 1; capacity <= 9; capacity++) {
        for (uint32_t total = 0; total <= 50; total++) {
            select_numbers(capacity, total, 1);
            select_numbers(capacity, total, 7919);
            select_numbers(capacity, total, total - 1);
        }
    }
}

/* Merging each range into the page would take about RANGES_MAX * PAGE / 2 comparisons. */
TEST(the_work_does_not_grow_with_ranges_times_rows)
{
    comparisons = 0;
    select_numbers(PAGE, 2 * RANGES_MAX, 7919);
    assert_in_range(comparisons, 2 * RANGES_MAX, 50 * RANGES_MAX);
}
