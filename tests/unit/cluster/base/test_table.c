/* tests/unit/cluster/base/test_table.c -- The index must find every number again, whatever the
 * hashes. */

#include "cluster/base/rng.h"
#include "cluster/base/table.h"
#include "tests/lib/test.h"

/* Returns true if a probe for `hash` yields `number`. *ret_offered counts all candidates. */
static bool offers(const struct table *table, uint64_t hash, uint32_t number, uint32_t *ret_offered)
{
    struct table_probe probe = table_probe(table, hash);
    bool found = false;
    *ret_offered = 0;
    for (;;) {
        const uint32_t offered = table_next(table, &probe);
        if (offered == TABLE_NONE)
            return found;
        found = found || offered == number;
        ++*ret_offered;
    }
}

TEST(an_empty_table_returns_no_candidate)
{
    struct table table;
    assert_int_equal(table_init(&table, 1), STATUS_OK);
    uint32_t offered = 0;
    assert_false(offers(&table, 0, 0, &offered));
    assert_false(offers(&table, UINT64_MAX, 0, &offered));
    assert_int_equal(offered, 0);
    table_fini(&table);
}

TEST(every_number_is_found_in_a_table_filled_to_its_capacity)
{
    const uint32_t capacity = 5000;
    struct table table;
    assert_int_equal(table_init(&table, capacity), STATUS_OK);
    struct rng rng;
    rng_init(&rng, 7);
    static uint64_t hashes[5000];
    for (uint32_t i = 0; i < capacity; i++) {
        hashes[i] = rng_next(&rng);
        table_insert(&table, hashes[i], i);
    }
    uint32_t offered_more = 0;
    for (uint32_t i = 0; i < capacity; i++) {
        uint32_t offered = 0;
        assert_true(offers(&table, hashes[i], i, &offered));
        offered_more += offered - 1;
    }
    /* With 32-bit tags, false candidates are very rare. */
    assert_true(offered_more < 3);
    table_fini(&table);
}

TEST(a_probe_returns_every_entry_with_an_equal_hash)
{
    struct table table;
    assert_int_equal(table_init(&table, 300), STATUS_OK);
    for (uint32_t i = 0; i < 300; i++)
        table_insert(&table, 42, i);
    for (uint32_t i = 0; i < 300; i++) {
        uint32_t offered = 0;
        assert_true(offers(&table, 42, i, &offered));
        assert_int_equal(offered, 300);
    }
    table_fini(&table);
}

TEST(hashes_of_one_cell_are_distinguished_by_their_tags)
{
    struct table table;
    assert_int_equal(table_init(&table, 100), STATUS_OK);
    /* The tags have the same upper bits, so all probes start at the same cell. */
    for (uint32_t i = 0; i < 100; i++)
        table_insert(&table, 0xab000000U | i, i);
    for (uint32_t i = 0; i < 100; i++) {
        uint32_t offered = 0;
        assert_true(offers(&table, 0xab000000U | i, i, &offered));
        assert_int_equal(offered, 1);
    }
    uint32_t offered = 0;
    assert_false(offers(&table, 0xab000000U | 100, 100, &offered));
    assert_int_equal(offered, 0);
    table_fini(&table);
}

TEST(probing_wraps_around_the_end_of_the_table)
{
    struct table table;
    assert_int_equal(table_init(&table, 8), STATUS_OK);
    for (uint32_t i = 0; i < 8; i++)
        table_insert(&table, UINT64_MAX - i, i);
    assert_int_not_equal(table.cells[table.mask].number_plus_1, 0);
    assert_int_not_equal(table.cells[0].number_plus_1, 0);
    for (uint32_t i = 0; i < 8; i++) {
        uint32_t offered = 0;
        assert_true(offers(&table, UINT64_MAX - i, i, &offered));
    }
    table_fini(&table);
}

TEST(the_load_factor_stays_between_one_and_two_thirds_above_the_initial_size)
{
    for (uint32_t capacity = 1; capacity < 3000; capacity += 7) {
        struct table table;
        assert_int_equal(table_init(&table, capacity), STATUS_OK);
        for (uint32_t i = 0; i < capacity; i++) {
            table_insert(&table, i * UINT32_C(2654435769), i);
            const uint64_t cells = table.mask + UINT64_C(1);
            assert_true(2 * cells >= 3 * (i + UINT64_C(1)));
            assert_true(cells <= 512 || cells <= 3 * (i + UINT64_C(1)));
            assert_int_equal(cells & table.mask, 0);
            assert_int_equal(table_bytes(&table), cells * sizeof(struct table_cell));
        }
        table_fini(&table);
    }
}

TEST(memory_grows_with_the_entries_and_not_with_the_capacity)
{
    struct table table;
    assert_int_equal(table_init(&table, UINT32_C(1) << 30), STATUS_OK);
    assert_true(table_bytes(&table) <= 4096);
    for (uint32_t i = 0; i < 100000; i++)
        table_insert(&table, i * UINT64_C(0x9e3779b97f4a7c15), i);
    assert_true(table_bytes(&table) <= 24 * 100000);
    for (uint32_t i = 0; i < 100000; i++) {
        uint32_t offered = 0;
        assert_true(offers(&table, i * UINT64_C(0x9e3779b97f4a7c15), i, &offered));
    }
    table_fini(&table);
}

TEST(prefetching_changes_nothing)
{
    struct table table;
    assert_int_equal(table_init(&table, 4), STATUS_OK);
    table_insert(&table, 9, 1);
    table_prefetch(&table, 9);
    table_prefetch(&table, UINT64_MAX);
    uint32_t offered = 0;
    assert_true(offers(&table, 9, 1, &offered));
    assert_int_equal(table.count, 1);
    table_fini(&table);
}

/* Few distinct hashes, so that the probe sequences overlap. */
TEST(removing_an_entry_leaves_all_others_findable)
{
    enum { NUMBERS = 300 };
    struct table table;
    struct rng rng;
    rng_init(&rng, 3);
    assert_int_equal(table_init(&table, NUMBERS), STATUS_OK);
    uint64_t hashes[NUMBERS] = {0};
    bool in[NUMBERS] = {false};
    uint32_t offered;
    for (int round = 0; round < 20000; round++) {
        const uint32_t number = (uint32_t)rng_below(&rng, NUMBERS);
        if (in[number]) {
            table_remove(&table, hashes[number], number);
        } else {
            hashes[number] = rng_chance(&rng, 1, 2) ? rng_next(&rng) : rng_below(&rng, 4) << 30;
            table_insert(&table, hashes[number], number);
        }
        in[number] = !in[number];
        for (uint32_t i = 0; round % 50 == 0 && i < NUMBERS; i++)
            assert_int_equal(offers(&table, hashes[i], i, &offered), in[i]);
    }
    table_fini(&table);
}
