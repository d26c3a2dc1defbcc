/* tests/unit/node/store/test_store_fill.c -- The write-ahead log is preallocated, and the fill is
 * never mistaken for records. Power loss is tested in tests/integration/test_store_flip.c. */
#include <dirent.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "node/store/store.h"
#include "node/store/store_fill.h"
#include "tests/lib/scratch.h"
#include "tests/lib/test.h"

#define SECTOR_BYTES   512
#define MEMTABLE_BYTES (128 << 10) /* RocksDB begins a new log when it is full */
#define VALUE_BYTES    4000
#define TURNS          200
#define SMALL_TURNS    4000 /* more than fit in one step */

/* --- Bytes ------------------------------------------------------------------------------------ */

/* The fill of a file from `begin` on, as the store writes it. */
static void put_fill(uint8_t *data, size_t begin, size_t size)
{
    static const char word[] = "not written yet.";
    for (size_t at = begin; at < size; at++)
        data[at] = (uint8_t)word[at % (sizeof word - 1)];
}

TEST(the_fill_begins_where_the_log_ends)
{
    uint8_t data[4 * SECTOR_BYTES];
    for (size_t end = 0; end <= sizeof data; end++) {
        memset(data, 'd', sizeof data);
        put_fill(data, end, sizeof data);
        const size_t sectors = (end + SECTOR_BYTES - 1) / SECTOR_BYTES * SECTOR_BYTES;
        assert_int_equal(end, store_fill_begin(data, sizeof data));
        assert_int_equal(sectors, store_fill_sectors(data, sizeof data));
    }
}

TEST(a_file_may_end_within_a_sector)
{
    uint8_t data[2 * SECTOR_BYTES];
    memset(data, 'd', sizeof data);
    put_fill(data, 600, sizeof data);
    assert_int_equal(600, store_fill_begin(data, 700));
    assert_int_equal(700, store_fill_sectors(data, 700));
    assert_int_equal(300, store_fill_begin(data, 300));
}

TEST(an_unwritten_sector_is_detected)
{
    uint8_t data[4 * SECTOR_BYTES];
    memset(data, 'd', sizeof data);
    assert_false(store_fill_between(data, 0, sizeof data));

    put_fill(data, SECTOR_BYTES, 2 * SECTOR_BYTES - 1);
    assert_false(store_fill_between(data, 0, sizeof data));
    put_fill(data, SECTOR_BYTES, 2 * SECTOR_BYTES);
    assert_true(store_fill_between(data, 0, sizeof data));
    assert_true(store_fill_between(data, 2 * SECTOR_BYTES - 4, sizeof data));
    /* So few bytes may match by chance. */
    assert_false(store_fill_between(data, 2 * SECTOR_BYTES - 3, sizeof data));
    assert_false(store_fill_between(data, 2 * SECTOR_BYTES, sizeof data));
}

/* --- Files ------------------------------------------------------------------------------------ */

struct log_file {
    uint64_t number;
    size_t size;
    size_t written;
};

static int compare_logs(const void *a, const void *b)
{
    const struct log_file *left = a;
    const struct log_file *right = b;
    return (left->number > right->number) - (left->number < right->number);
}

/* The store's logs, the newest one last. */
static size_t find_logs(const struct scratch *scratch, struct log_file logs[16])
{
    static uint8_t data[2 << 20];
    size_t count = 0;
    const struct dirent *entry = NULL;
    DIR *directory = opendir(scratch->path);
    assert_non_null(directory);
    while ((entry = readdir(directory)) != NULL) {
        char path[sizeof scratch->path + sizeof entry->d_name + 1];
        char *rest = NULL;
        const uint64_t number = strtoull(entry->d_name, &rest, 10);
        if (rest == entry->d_name || strcmp(rest, ".log") != 0)
            continue;
        (void)snprintf(path, sizeof path, "%s/%s", scratch->path, entry->d_name);
        FILE *file = fopen(path, "rb");
        if (file == NULL)
            continue; /* RocksDB has just removed it */
        const size_t size = fread(data, 1, sizeof data, file);
        (void)fclose(file);
        assert_true(size < sizeof data);
        assert_true(count < 16);
        logs[count++] = (struct log_file){number, size, store_fill_begin(data, size)};
    }
    (void)closedir(directory);
    qsort(logs, count, sizeof logs[0], compare_logs);
    return count;
}

static void put_turns(struct scratch *scratch, size_t turns)
{
    static uint8_t value[STORE_META_BYTES_MAX];
    for (size_t turn = 0; turn < turns; turn++) {
        for (size_t bytes = 0; bytes < VALUE_BYTES; bytes += sizeof value)
            store_put_meta(scratch->store, "value", value, sizeof value);
        scratch_submit(scratch);
    }
}

static void mark_level(struct scratch *scratch, uint32_t level)
{
    const uint64_t start = 1;
    store_put_meta(scratch->store, STORE_BOOT_NAME, &start, sizeof start);
    scratch_submit(scratch);
    assert_int_equal(store_put_level(scratch->store, level), STATUS_OK);
    scratch_submit(scratch);
}

static int setup(void **state)
{
    static struct scratch scratch;
    scratch_init(&scratch, "fill");
    scratch.settings.memtable_bytes = MEMTABLE_BYTES;
    scratch.settings.level = LEVEL_WAL_PREALLOCATION;
    scratch_open(&scratch);
    *state = &scratch;
    return 0;
}

static int teardown(void **state)
{
    return scratch_fini(*state);
}

/* After a downgrade, an older program would mistake the fill for corruption. */
TEST_WITH(logs_are_not_filled_below_the_preallocation_level, setup, teardown)
{
    struct scratch *scratch = *state;
    struct log_file logs[16];
    mark_level(scratch, LEVEL_WAL_PREALLOCATION - 1);
    put_turns(scratch, 3);
    const size_t count = find_logs(scratch, logs);
    assert_true(count > 0);
    assert_int_equal(logs[count - 1].written, logs[count - 1].size);
}

TEST_WITH(each_new_log_is_filled_and_has_no_fill_left_once_closed, setup, teardown)
{
    struct scratch *scratch = *state;
    struct log_file logs[16];
    uint64_t filled = 0;
    unsigned changes = 0;
    mark_level(scratch, LEVEL_WAL_PREALLOCATION);
    for (size_t turn = 0; turn < TURNS; turn++) {
        put_turns(scratch, 1);
        const size_t count = find_logs(scratch, logs);
        const struct log_file *newest = &logs[count - 1];
        if (newest->written < newest->size && newest->number != filled) {
            filled = newest->number;
            changes++;
        }
    }
    assert_true(changes > 2);

    scratch_close(scratch);
    const size_t count = find_logs(scratch, logs);
    for (size_t i = 0; i < count; i++)
        assert_int_equal(logs[i].written, logs[i].size);
}

/* A write that passes the end of the fill can leave zeros in the log after a power cut. */
TEST_WITH(the_fill_stays_ahead_in_every_new_log, setup, teardown)
{
    struct scratch *scratch = *state;
    struct log_file logs[16];
    uint64_t first = 0, last = 0;
    scratch->settings.memtable_bytes = 3 * STORE_FILL_BYTES; /* several steps in each log */
    scratch_open(scratch);
    mark_level(scratch, LEVEL_WAL_PREALLOCATION);
    for (size_t turn = 0; turn < 3 * TURNS; turn++) {
        put_turns(scratch, 1);
        const struct log_file *newest = &logs[find_logs(scratch, logs) - 1];
        assert_in_range(newest->size - newest->written, STORE_FILL_BYTES / 4, 2 * STORE_FILL_BYTES);
        last = newest->number;
        first = first == 0 ? last : first;
    }
    assert_true(last > first);
}

static int setup_with_one_log(void **state)
{
    static struct scratch scratch;
    scratch_init(&scratch, "fill");
    scratch.settings.level = LEVEL_WAL_PREALLOCATION;
    scratch_open(&scratch);
    *state = &scratch;
    return 0;
}

/* Otherwise each fsync would also have to write the file's new length. */
TEST_WITH(small_writes_make_no_file_longer, setup_with_one_log, teardown)
{
    struct scratch *scratch = *state;
    struct log_file logs[16];
    char path[sizeof scratch->path + 32];
    struct stat about;
    mark_level(scratch, LEVEL_WAL_PREALLOCATION);
    const size_t count = find_logs(scratch, logs);
    (void)snprintf(path, sizeof path, "%s/%06u.log", scratch->path,
                   (unsigned)logs[count - 1].number);
    assert_int_equal(stat(path, &about), 0);
    const off_t first = about.st_size;
    for (uint64_t turn = 0; turn < SMALL_TURNS; turn++) {
        store_put_meta(scratch->store, "turn", &turn, sizeof turn);
        scratch_submit(scratch);
        assert_int_equal(stat(path, &about), 0);
        assert_int_equal((about.st_size - first) % STORE_FILL_BYTES, 0);
    }
    assert_true(about.st_size > first);
}
