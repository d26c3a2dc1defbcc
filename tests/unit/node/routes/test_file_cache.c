/* tests/unit/node/routes/test_file_cache.c -- The cache of fetched files: its limits and its order
 * of eviction.
 */
#include "node/routes/cache/file_cache.h"
#include "tests/lib/sample_files.h"
#include "tests/lib/test.h"

#define FITTING (FILE_CACHE_BYTES_MAX / FILE_BYTES_MAX)

static struct file_cache cache;

static struct blob *add(uint32_t number, uint32_t bytes)
{
    const struct file_info info = sample_file(number, bytes);
    return file_cache_add(&cache, &info.hash, sample_content(&info), bytes);
}

static bool has(uint32_t number, uint32_t bytes)
{
    struct stored_file file = {.info = sample_file(number, bytes)};
    file.content = file_cache_find(&cache, &file.info.hash);
    return sample_is_intact(&file);
}

static int tear_down(void **state)
{
    (void)state;
    file_cache_fini(&cache);
    assert_int_equal(cache.bytes, 0);
    return 0;
}

TEST_FIXTURE(NULL, tear_down);

TEST(the_least_recently_used_file_gives_way)
{
    for (uint32_t i = 0; i < 2 * FITTING; i++)
        assert_non_null(add(i % FITTING, FILE_BYTES_MAX));
    assert_true(has(0, FILE_BYTES_MAX));
    assert_non_null(add(FITTING, 1));
    assert_int_equal(cache.bytes, FILE_CACHE_BYTES_MAX - FILE_BYTES_MAX + 1);
    for (uint32_t i = 0; i < FITTING; i++)
        assert_int_equal(has(i, FILE_BYTES_MAX), i != 1);
}

TEST(the_number_of_files_is_limited)
{
    for (uint32_t i = 0; i <= FILE_CACHE_FILES_MAX; i++)
        assert_non_null(add(i, 40));
    assert_int_equal(cache.count, FILE_CACHE_FILES_MAX);
    assert_false(has(0, 40));
    assert_true(has(1, 40) && has(FILE_CACHE_FILES_MAX, 40));
}

TEST(a_file_that_is_being_sent_outlives_its_eviction_as_an_orphan)
{
    struct stored_file sending = {.info = sample_file(0, FILE_BYTES_MAX),
                                  .content = add(0, FILE_BYTES_MAX)};
    blob_lend(sending.content);
    for (uint32_t i = 1; i <= FITTING; i++) {
        assert_false(blob_is_orphan(sending.content));
        assert_non_null(add(i, FILE_BYTES_MAX));
    }
    assert_true(blob_is_orphan(sending.content));
    assert_true(sample_is_intact(&sending));
    blob_return(sending.content);
}
