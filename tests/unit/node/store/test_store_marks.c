/* tests/unit/node/store/test_store_marks.c -- A data directory's watermark and level. */
#include <dirent.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "node/store/store.h"
#include "node/store/store_format.h"
#include "node/turn/identity.h"
#include "tests/lib/scratch.h"
#include "tests/lib/test.h"

static int setup(void **state)
{
    static struct scratch scratch;
    scratch_init(&scratch, "marks");
    scratch.settings.level = 3;
    scratch_open(&scratch);
    *state = &scratch;
    return 0;
}

static int teardown(void **state)
{
    return scratch_fini(*state);
}

TEST_FIXTURE(setup, teardown);

static void write_times(struct scratch *scratch, uint32_t times)
{
    for (uint32_t i = 0; i < times; i++) {
        store_put_meta(scratch->store, "value", &i, sizeof i);
        scratch_submit(scratch);
    }
}

/* --- Watermark -------------------------------------------------------------------------------- */

TEST(the_watermark_counts_durable_writes_across_restarts)
{
    struct scratch *scratch = *state;
    assert_int_equal(store_durable_write(scratch->store), 0);
    write_times(scratch, 3);
    assert_int_equal(store_durable_write(scratch->store), 3);
    scratch_open(scratch);
    assert_int_equal(store_durable_write(scratch->store), 3);
    scratch_submit(scratch); /* nothing was written */
    assert_int_equal(store_durable_write(scratch->store), 3);
    write_times(scratch, 2);
    assert_int_equal(store_durable_write(scratch->store), 5);
}

static void copy_file(const char *from, const char *to)
{
    char bytes[4096];
    size_t got = 0;
    FILE *source = fopen(from, "rb");
    FILE *target = fopen(to, "wb");
    assert_non_null(source);
    assert_non_null(target);
    while ((got = fread(bytes, 1, sizeof bytes, source)) > 0)
        assert_int_equal(fwrite(bytes, 1, got, target), got);
    (void)fclose(source);
    assert_int_equal(fclose(target), 0);
}

static void copy_folder(const char *from, const char *to)
{
    char source[512], target[512];
    assert_int_equal(mkdir(to, 0700), 0);
    DIR *directory = opendir(from);
    assert_non_null(directory);
    const struct dirent *entry = NULL;
    while ((entry = readdir(directory)) != NULL) {
        if (entry->d_name[0] == '.')
            continue;
        (void)snprintf(source, sizeof source, "%s/%s", from, entry->d_name);
        (void)snprintf(target, sizeof target, "%s/%s", to, entry->d_name);
        copy_file(source, target);
    }
    (void)closedir(directory);
}

TEST(a_restored_copy_of_a_directory_has_an_older_watermark)
{
    struct scratch *scratch = *state;
    char copy[96];
    (void)snprintf(copy, sizeof copy, "%s/copy", scratch->folder);
    write_times(scratch, 2);
    scratch_close(scratch);
    copy_folder(scratch->path, copy);
    scratch_open(scratch);
    write_times(scratch, 3);
    assert_int_equal(store_durable_write(scratch->store), 5);
    scratch->settings.path = copy;
    scratch_open(scratch);
    assert_int_equal(store_durable_write(scratch->store), 2);
}

/* --- Level ------------------------------------------------------------------------------------ */

static void restart(struct scratch *scratch, struct identity *identity)
{
    scratch_open(scratch);
    assert_int_equal(identity_load(identity, scratch->store, false, 0), STATUS_OK);
}

TEST(a_directory_needs_level_1_until_it_is_marked)
{
    struct scratch *scratch = *state;
    struct identity identity;
    assert_int_equal(store_level(scratch->store), 1);
    restart(scratch, &identity);
    assert_int_equal(store_level(scratch->store), 1);
    assert_int_equal(store_put_level(scratch->store, 1), STATUS_OK);
    scratch_submit(scratch);
    assert_int_equal(store_durable_write(scratch->store), 1); /* the identity's write */
}

TEST(a_level_mark_applies_once_durable_and_never_decreases)
{
    struct scratch *scratch = *state;
    struct identity first, second;
    restart(scratch, &first);
    assert_int_equal(store_put_level(scratch->store, 2), STATUS_OK);
    assert_int_equal(store_level(scratch->store), 1);
    scratch_submit(scratch);
    assert_int_equal(store_level(scratch->store), 2);
    restart(scratch, &second); /* rewrites the boot number */
    assert_int_equal(store_level(scratch->store), 2);
    assert_int_equal(second.node, first.node);
    assert_true(second.boot > first.boot);
    scratch_open(scratch);
    assert_int_equal(store_level(scratch->store), 2);
    assert_int_equal(store_put_level(scratch->store, 1), STATUS_OK); /* it never decreases */
    scratch_submit(scratch);
    scratch_open(scratch);
    assert_int_equal(store_level(scratch->store), 2);
}

TEST(an_older_program_reports_the_required_level)
{
    struct scratch *scratch = *state;
    struct store_error error;
    struct identity identity;
    restart(scratch, &identity);
    assert_int_equal(store_put_level(scratch->store, 3), STATUS_OK);
    scratch_submit(scratch);
    scratch_close(scratch);
    for (uint32_t level = 0; level < 3; level++) {
        scratch->settings.level = level;
        assert_int_equal(store_open(&scratch->store, &scratch->settings, &error),
                         STATUS_UNSUPPORTED);
        assert_non_null(strstr(error.text, "knows level 3"));
    }
    scratch->settings.level = 3;
    restart(scratch, &identity);
}

/* Programs that predate levels read the boot number first, and reject any version but 1. */
TEST_WITH(the_level_is_stored_as_the_boot_numbers_version, NULL, NULL)
{
    uint8_t value[STORE_SMALL_BYTES_MAX];
    const struct store_key start = store_key_meta("boot");
    const struct store_key other = store_key_meta("node");
    const struct store_small marked = {.version = 2, .payload = (const uint8_t *)"x", .bytes = 1};
    struct store_small read;
    const size_t bytes = store_small_write(value, &start, &marked);
    assert_int_equal(value[0], 2);
    assert_int_equal(store_small_read(&read, &start, value, bytes), STATUS_OK);
    assert_int_equal(read.version, 2);
    assert_int_equal(store_small_read(&read, &other, value, bytes), STATUS_CORRUPT);
    value[0] = 1;
    assert_int_equal(store_small_read(&read, &start, value, bytes), STATUS_CORRUPT);
}
