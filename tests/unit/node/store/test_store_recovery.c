/* tests/unit/node/store/test_store_recovery.c -- Recovery across several log files: no write may
 * follow a torn tail. Single files are tested in tests/integration/test_store_flip.c. */
#include <glob.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "node/store/store.h"
#include "node/store/store_framing.h"
#include "node/store/store_recovery.h"
#include "tests/lib/scratch.h"
#include "tests/lib/test.h"

#define TURNS        5
#define SECTOR_BYTES 512
#define LOG_BYTES    8192
#define LOGS_FROM    100 /* above the store's own file numbers */

/* A closed store with several writes in its only log, and the offset at which each ends. */
struct fixture {
    struct scratch scratch;
    uint8_t log[LOG_BYTES];
    size_t ends[TURNS + 1];
};

static void log_path(char path[128], const struct fixture *fixture, unsigned number)
{
    (void)snprintf(path, 128, "%s/%06u.log", fixture->scratch.path, number);
}

/* Moves the store's log out of its folder. */
static void extract_log(struct fixture *fixture)
{
    static struct framing_crc crc;
    struct framing framing;
    struct framing_record record;
    char path[128];
    FILE *file = NULL;
    for (unsigned number = 1; file == NULL && number < LOGS_FROM; number++) {
        log_path(path, fixture, number);
        file = fopen(path, "rb");
    }
    assert_non_null(file);
    const size_t size = fread(fixture->log, 1, sizeof fixture->log, file);
    assert_true(size < sizeof fixture->log);
    (void)fclose(file);
    assert_int_equal(remove(path), 0);

    framing_crc_init(&crc);
    framing_init(&framing, &crc, fixture->log, size);
    for (size_t turn = 1; turn <= TURNS; turn++) {
        assert_int_equal(framing_next(&framing, &record), FRAMING_MORE);
        fixture->ends[turn] = framing.whole;
    }
    assert_int_equal(framing_next(&framing, &record), FRAMING_CLEAN);
}

/* The first write is `shorter` bytes shorter than the others. */
static void fixture_init(struct fixture *fixture, size_t shorter)
{
    struct scratch *scratch = &fixture->scratch;
    scratch_init(scratch, "logs");
    scratch_open(scratch);
    for (uint64_t turn = 1; turn <= TURNS; turn++) {
        static const uint8_t padding[STORE_META_BYTES_MAX] = {1}; /* a write spans three sectors */
        store_put_meta(scratch->store, "padding", padding,
                       sizeof padding - (turn == 1 ? shorter : 0));
        store_put_meta(scratch->store, "turn", &turn, sizeof turn);
        scratch_submit(scratch);
    }
    scratch_close(scratch);
    extract_log(fixture);
}

static int setup(void **state)
{
    static struct fixture fixture;
    fixture_init(&fixture, 0);
    *state = &fixture;
    return 0;
}

static int teardown(void **state)
{
    struct fixture *fixture = *state;
    return scratch_fini(&fixture->scratch);
}

TEST_FIXTURE(setup, teardown);

static void put_log(const struct fixture *fixture, unsigned nth, const uint8_t *bytes, size_t size)
{
    char path[128];
    log_path(path, fixture, LOGS_FROM + nth);
    FILE *file = fopen(path, "wb");
    assert_non_null(file);
    assert_int_equal(fwrite(bytes, 1, size, file), size);
    assert_int_equal(fclose(file), 0);
}

/* The writes first to last, and `more` bytes of the next. */
static void put_writes(const struct fixture *fixture, unsigned nth, size_t first, size_t last,
                       size_t more)
{
    const size_t from = fixture->ends[first - 1];
    put_log(fixture, nth, fixture->log + from, fixture->ends[last] - from + more);
}

static void assert_refused(const struct fixture *fixture, const char *why)
{
    struct store_settings settings = fixture->scratch.settings;
    for (int pass = 0; pass < 2; pass++) {
        struct store *store = NULL;
        struct store_error error = {.text = ""};
        settings.read_only = pass == 0;
        assert_int_equal(store_open(&store, &settings, &error), STATUS_CORRUPT);
        if (strstr(error.text, why) == NULL)
            fail_msg("not '%s' but: %s", why, error.text);
    }
}

static void assert_last_turn(struct store *store, uint64_t expected)
{
    uint64_t turn = 0;
    size_t bytes = 0;
    assert_int_equal(store_get_meta(store, "turn", &turn, sizeof turn, &bytes), STATUS_OK);
    assert_int_equal(turn, expected);
}

static off_t folder_bytes(const struct fixture *fixture)
{
    char pattern[128];
    glob_t files;
    off_t bytes = 0;
    (void)snprintf(pattern, sizeof pattern, "%s/*", fixture->scratch.path);
    assert_int_equal(glob(pattern, 0, NULL, &files), 0);
    for (size_t i = 0; i < files.gl_pathc; i++) {
        struct stat about;
        assert_int_equal(stat(files.gl_pathv[i], &about), 0);
        bytes += about.st_size;
    }
    globfree(&files);
    return bytes;
}

/* A read-only store has the same writes, although it leaves fill and torn tails in the files. */
static void assert_holds(const struct fixture *fixture, uint64_t turns)
{
    struct store *store = NULL;
    struct store_error error = {.text = ""};
    struct store_settings settings = fixture->scratch.settings;
    const off_t bytes = folder_bytes(fixture);
    settings.read_only = true;
    if (store_open(&store, &settings, &error) != STATUS_OK)
        fail_msg("%s", error.text);
    assert_last_turn(store, turns);
    assert_int_equal(folder_bytes(fixture), bytes);
    if (store_allow_writes(store, &error) != STATUS_OK)
        fail_msg("%s", error.text);
    assert_last_turn(store, turns);
    store_close(store);
}

TEST(consecutive_complete_logs_are_recovered_as_one)
{
    const struct fixture *fixture = *state;
    put_writes(fixture, 0, 1, 2, 0);
    put_writes(fixture, 1, 3, TURNS, 0);
    assert_holds(fixture, TURNS);
}

TEST(the_last_log_may_have_a_torn_end)
{
    const struct fixture *fixture = *state;
    put_writes(fixture, 0, 1, 2, 0);
    put_writes(fixture, 1, 3, 3, 20);
    assert_holds(fixture, 3);
}

TEST(whole_writes_behind_a_torn_log_are_damage)
{
    const struct fixture *fixture = *state;
    put_writes(fixture, 0, 1, 2, 20);
    put_writes(fixture, 1, 4, TURNS, 0);
    assert_refused(fixture, "a complete write follows an unfinished one");
}

/* An empty log does not excuse the torn one before it. */
TEST(a_log_of_zeros_does_not_excuse_the_torn_log_before_it)
{
    const struct fixture *fixture = *state;
    static const uint8_t zeros[4096];
    put_writes(fixture, 0, 1, 2, 20);
    put_log(fixture, 1, zeros, sizeof zeros);
    put_writes(fixture, 2, 4, TURNS, 0);
    assert_refused(fixture, "a complete write follows an unfinished one");
}

static void put_fill(uint8_t *log, size_t begin, size_t end)
{
    static const char word[] = "not written yet.";
    for (size_t at = begin; at < end; at++)
        log[at] = (uint8_t)word[at % (sizeof word - 1)];
}

/* The writes first to last, followed by fill. The sectors between the start of write `lost` and the
 * last sector of write `last` read as fill too. */
static void put_with_lost_sectors(const struct fixture *fixture, unsigned nth, size_t first,
                                  size_t lost, size_t last)
{
    uint8_t log[LOG_BYTES + SECTOR_BYTES];
    const size_t from = fixture->ends[first - 1], size = fixture->ends[last] - from;
    const size_t hole =
        (fixture->ends[lost - 1] - from + SECTOR_BYTES) / SECTOR_BYTES * SECTOR_BYTES;
    const size_t hole_end = (size - FRAMING_TAIL_BYTES) / SECTOR_BYTES * SECTOR_BYTES;
    assert_true(hole < hole_end);
    memcpy(log, fixture->log + from, size);
    put_fill(log, hole, hole_end);
    put_fill(log, size, sizeof log);
    put_log(fixture, nth, log, sizeof log);
}

TEST(an_older_log_may_end_with_fill)
{
    const struct fixture *fixture = *state;
    uint8_t log[LOG_BYTES];
    memcpy(log, fixture->log, fixture->ends[2]);
    put_fill(log, fixture->ends[2], sizeof log);
    put_log(fixture, 0, log, sizeof log);
    put_writes(fixture, 1, 3, TURNS, 0);
    assert_holds(fixture, TURNS);
}

/* Opening a store moves the writes of its logs into tables. Later logs need higher numbers. */
static unsigned flush_writes(const struct fixture *fixture, size_t last)
{
    put_writes(fixture, 0, 1, last, 0);
    assert_holds(fixture, last);
    return 100;
}

TEST(a_last_write_that_lacks_a_sector_is_a_torn_end)
{
    const struct fixture *fixture = *state;
    put_with_lost_sectors(fixture, 0, 1, TURNS, TURNS);
    assert_holds(fixture, TURNS - 1);
}

TEST(lost_sectors_that_held_whole_writes_are_damage)
{
    const struct fixture *fixture = *state;
    for (size_t lost = 1; lost < TURNS; lost++) {
        put_with_lost_sectors(fixture, 0, 1, lost, TURNS);
        assert_refused(fixture, "complete writes are missing");
    }
}

TEST(the_tables_decide_whether_the_first_write_of_a_log_is_the_torn_one)
{
    const struct fixture *fixture = *state;
    const unsigned nth = flush_writes(fixture, 2);
    put_with_lost_sectors(fixture, nth, 3, 3, 4);
    assert_refused(fixture, "complete writes are missing");
    put_with_lost_sectors(fixture, nth, 3, 3, 3);
    assert_holds(fixture, 2);
}

TEST(an_older_log_that_lost_whole_writes_at_its_end_is_damage)
{
    const struct fixture *fixture = *state;
    put_writes(fixture, 0, 1, 2, 0);
    put_writes(fixture, 1, 4, TURNS, 0);
    assert_refused(fixture, "complete writes are missing");
}

TEST(writes_that_are_in_tables_may_be_missing_between_logs)
{
    const struct fixture *fixture = *state;
    const unsigned nth = flush_writes(fixture, 3);
    put_writes(fixture, 0, 1, 1, 0); /* RocksDB was about to delete it */
    put_writes(fixture, nth, 4, TURNS, 0);
    assert_holds(fixture, TURNS);
}

TEST(too_many_logs_are_rejected_with_the_limit)
{
    const struct fixture *fixture = *state;
    struct store *store = NULL;
    struct store_error error = {.text = ""};
    for (unsigned nth = 0; nth <= 256; nth++)
        put_log(fixture, nth, fixture->log, 0);
    assert_int_equal(store_open(&store, &fixture->scratch.settings, &error), STATUS_TOO_LARGE);
    assert_non_null(strstr(error.text, "more than 256 log files"));
}

/* --- Power cuts ------------------------------------------------------------------------------- */

#define FILE_BYTES (2 * LOG_BYTES)

static size_t sector_end(size_t at)
{
    return at / SECTOR_BYTES * SECTOR_BYTES + SECTOR_BYTES;
}

/* All writes, then `fill` bytes of fill, then a step of it that reads as zeros. */
static void make_file(uint8_t file[FILE_BYTES], const struct fixture *fixture, size_t fill)
{
    const size_t end = fixture->ends[TURNS];
    memset(file, 0, FILE_BYTES);
    memcpy(file, fixture->log, end);
    put_fill(file, end, end + fill);
}

/* Starts over, with a last write that begins `bytes` before the end of a sector. */
static void align_last_write(struct fixture *fixture, size_t bytes)
{
    assert_int_equal(scratch_fini(&fixture->scratch), 0);
    fixture_init(fixture, 0);
    const size_t shorter = (fixture->ends[TURNS - 1] + bytes) % SECTOR_BYTES;
    assert_int_equal(scratch_fini(&fixture->scratch), 0);
    fixture_init(fixture, shorter);
    assert_int_equal(sector_end(fixture->ends[TURNS - 1]) - fixture->ends[TURNS - 1], bytes);
}

/* Does not open RocksDB, so the directory can be reused. */
static void assert_cut_at(const struct fixture *fixture, const uint8_t file[FILE_BYTES],
                          size_t turns)
{
    struct store_verdict verdict = {0};
    struct store_error error = {.text = ""};
    struct stat about;
    char path[128];
    put_log(fixture, 0, file, FILE_BYTES);
    if (store_recovery_verify(fixture->scratch.path, false, NULL, &verdict, &error) != STATUS_OK)
        fail_msg("%s", error.text);
    log_path(path, fixture, LOGS_FROM);
    assert_int_equal(stat(path, &about), 0);
    assert_int_equal(about.st_size, fixture->ends[turns]);
}

TEST(zeros_after_any_amount_of_fill_are_ignored)
{
    const struct fixture *fixture = *state;
    uint8_t file[FILE_BYTES];
    for (size_t fill = 0; fill < 3 * SECTOR_BYTES; fill += 1 + fill / 4) {
        make_file(file, fixture, fill);
        assert_cut_at(fixture, file, TURNS);
    }
    make_file(file, fixture, 100);
    put_log(fixture, 0, file, sizeof file);
    assert_holds(fixture, TURNS);
}

/* The step of fill that was being written may have reached the disk in part. */
TEST(any_sectors_of_the_last_write_may_be_missing_before_fill_and_zeros)
{
    static const size_t fills[] = {0, 3, 100, 2000};
    const struct fixture *fixture = *state;
    const size_t begin = fixture->ends[TURNS - 1], end = fixture->ends[TURNS];
    const unsigned sectors = (unsigned)((end - 1) / SECTOR_BYTES - begin / SECTOR_BYTES + 1);
    uint8_t file[FILE_BYTES];
    for (size_t i = 0; i < 2 * (sizeof fills / sizeof fills[0]); i++) {
        for (unsigned lost = 1; lost < 1U << sectors; lost++) {
            make_file(file, fixture, fills[i / 2]);
            if (i % 2 == 1)
                put_fill(file, FILE_BYTES - 4 * SECTOR_BYTES, FILE_BYTES - 2 * SECTOR_BYTES);
            for (size_t at = begin, bits = lost; at < end; at = sector_end(at), bits >>= 1) {
                if (bits & 1)
                    put_fill(file, at, sector_end(at) < end ? sector_end(at) : end);
            }
            assert_cut_at(fixture, file, TURNS - 1);
        }
    }
}

TEST(lost_whole_writes_are_damage_before_zeros_too)
{
    const struct fixture *fixture = *state;
    uint8_t file[FILE_BYTES];
    make_file(file, fixture, 2000);
    put_fill(file, sector_end(fixture->ends[TURNS - 2]), sector_end(fixture->ends[TURNS - 1]));
    put_log(fixture, 0, file, sizeof file);
    assert_refused(fixture, "complete writes are missing");
}

TEST(a_missing_first_sector_may_hold_a_few_bytes_of_the_write)
{
    struct fixture *fixture = *state;
    uint8_t file[FILE_BYTES];
    for (size_t bytes = 1; bytes <= FRAMING_HEADER_BYTES; bytes++) {
        align_last_write(fixture, bytes);
        const size_t begin = fixture->ends[TURNS - 1];
        make_file(file, fixture, 2000);
        put_fill(file, begin, begin + bytes);
        put_log(fixture, 0, file, sizeof file);
        assert_holds(fixture, TURNS - 1);
    }
}

/* One checksum in 256 begins with the byte that the fill has there. */
TEST(a_first_byte_that_looks_like_fill_does_not_excuse_other_damage)
{
    struct fixture *fixture = *state;
    uint8_t file[FILE_BYTES];
    align_last_write(fixture, 1);
    const size_t begin = fixture->ends[TURNS - 1];
    make_file(file, fixture, 2000);
    put_fill(file, begin, begin + 1);
    file[begin + 100] ^= 1;
    put_log(fixture, 0, file, sizeof file);
    assert_refused(fixture, "a checksum is wrong");
}
