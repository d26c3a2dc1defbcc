/* tests/unit/cluster/raft/test_terms.c -- The term index, with and without compaction. */
#include "cluster/raft/terms.h"
#include "tests/lib/test.h"

/* Entries 1 to 10 in terms 1 1 1 2 2 2 2 5 5 5. */
static void fill(struct terms *terms)
{
    static const uint64_t all[10] = {1, 1, 1, 2, 2, 2, 2, 5, 5, 5};
    terms_init(terms);
    for (uint32_t i = 0; i < 10; i++)
        terms_append(terms, all[i]);
}

static void assert_terms(const struct terms *terms, uint64_t first)
{
    static const uint64_t all[11] = {0, 1, 1, 1, 2, 2, 2, 2, 5, 5, 5};
    for (uint64_t index = first; index <= 10; index++)
        assert_int_equal(terms_of(terms, index), all[index]);
    assert_int_equal(terms_of(terms, 11), 0);
    assert_int_equal(terms_last(terms), 5);
}

TEST(any_prefix_can_be_compacted)
{
    for (uint64_t base = 0; base < 10; base++) {
        struct terms terms;
        fill(&terms);
        terms_drop(&terms, base, 0);
        assert_terms(&terms, base + 1);
        assert_int_equal(terms_of(&terms, base), 0);
        for (uint64_t gone = 0; gone < base; gone++)
            assert_int_equal(terms_of(&terms, gone), 0);
        terms_fini(&terms);
    }
}

TEST(a_fully_compacted_log_keeps_its_last_term)
{
    struct terms terms;
    fill(&terms);
    terms_drop(&terms, 10, 5);
    assert_int_equal(terms_of(&terms, 10), 5);
    assert_int_equal(terms_last(&terms), 5);
    terms_append(&terms, 5);
    terms_append(&terms, 6);
    assert_int_equal(terms_of(&terms, 10), 5);
    assert_int_equal(terms_of(&terms, 11), 5);
    assert_int_equal(terms_of(&terms, 12), 6);
    terms_truncate(&terms, 11);
    assert_int_equal(terms_last(&terms), 5);
    assert_int_equal(terms.last_index, 10);
    terms_fini(&terms);
}

TEST(a_log_starts_after_its_base)
{
    struct terms terms;
    terms_init(&terms);
    terms_begin(&terms, 100, 0);
    assert_int_equal(terms.last_index, 100);
    assert_int_equal(terms_last(&terms), 0);
    terms_append(&terms, 3);
    terms_append(&terms, 4);
    assert_int_equal(terms_of(&terms, 100), 0);
    assert_int_equal(terms_of(&terms, 101), 3);
    assert_int_equal(terms_of(&terms, 102), 4);
    terms_fini(&terms);
}
