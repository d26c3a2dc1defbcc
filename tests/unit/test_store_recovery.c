/* tests/unit/test_store_recovery.c -- What several logs say together: an end that was torn off is
 * the end of everything. Single logs are the matter of tests/integration/test_store_flip.c. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <stdio.h>
#include <string.h>

#include "node/store/store.h"
#include "node/store/store_framing.h"
#include "tests/lib/scratch.h"

#define TURNS        5
#define SECTOR_BYTES 512
#define LOG_BYTES    8192
#define LOGS_FROM    100 /* behind what the store has made */

/* A store that was closed with some writes in its only log, and where each ends there. */
struct fixture {
    struct scratch scratch;
    uint8_t log[LOG_BYTES];
    size_t ends[TURNS + 1];
};

static void log_path(char path[128], const struct fixture *fixture, unsigned number)
{
    (void)snprintf(path, 128, "%s/%06u.log", fixture->scratch.path, number);
}

/* Takes the store's log out of its folder. */
static void take_log(struct fixture *fixture)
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

static int setup(void **state)
{
    static struct fixture fixture;
    struct scratch *scratch = &fixture.scratch;
    scratch_init(scratch, "logs");
    scratch_open(scratch);
    for (uint64_t turn = 1; turn <= TURNS; turn++) {
        static const uint8_t padding[STORE_META_BYTES_MAX] = {1}; /* a write spans three sectors */
        store_put_meta(scratch->store, "padding", padding, sizeof padding);
        store_put_meta(scratch->store, "turn", &turn, sizeof turn);
        scratch_submit(scratch);
    }
    scratch_close(scratch);
    take_log(&fixture);
    *state = &fixture;
    return 0;
}

static int teardown(void **state)
{
    struct fixture *fixture = *state;
    return scratch_fini(&fixture->scratch);
}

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
    struct store *store = NULL;
    struct store_error error = {.text = ""};
    assert_int_equal(store_open(&store, &fixture->scratch.settings, &error), STATUS_CORRUPT);
    if (strstr(error.text, why) == NULL)
        fail_msg("not '%s' but: %s", why, error.text);
}

static void assert_holds(const struct fixture *fixture, uint64_t turns)
{
    struct store *store = NULL;
    struct store_error error = {.text = ""};
    uint64_t turn = 0;
    size_t bytes = 0;
    if (store_open(&store, &fixture->scratch.settings, &error) != STATUS_OK)
        fail_msg("%s", error.text);
    assert_int_equal(store_get_meta(store, "turn", &turn, sizeof turn, &bytes), STATUS_OK);
    assert_int_equal(turn, turns);
    store_close(store);
}

static void whole_logs_in_their_order_are_one(void **state)
{
    const struct fixture *fixture = *state;
    put_writes(fixture, 0, 1, 2, 0);
    put_writes(fixture, 1, 3, TURNS, 0);
    assert_holds(fixture, TURNS);
}

static void the_last_log_may_have_a_torn_end(void **state)
{
    const struct fixture *fixture = *state;
    put_writes(fixture, 0, 1, 2, 0);
    put_writes(fixture, 1, 3, 3, 20);
    assert_holds(fixture, 3);
}

static void whole_writes_behind_a_torn_log_are_damage(void **state)
{
    const struct fixture *fixture = *state;
    put_writes(fixture, 0, 1, 2, 20);
    put_writes(fixture, 1, 4, TURNS, 0);
    assert_refused(fixture, "a whole write behind an unfinished one");
}

/* A log that was made and never written to does not make the torn one before it whole. */
static void a_log_of_zeros_between_them_changes_nothing(void **state)
{
    const struct fixture *fixture = *state;
    static const uint8_t zeros[4096];
    put_writes(fixture, 0, 1, 2, 20);
    put_log(fixture, 1, zeros, sizeof zeros);
    put_writes(fixture, 2, 4, TURNS, 0);
    assert_refused(fixture, "a whole write behind an unfinished one");
}

/* The writes first to last, followed by fill. The sectors between the start of write `lost` and the
 * last sector of write `last` read as fill too. */
static void put_with_lost_sectors(const struct fixture *fixture, unsigned nth, size_t first,
                                  size_t lost, size_t last)
{
    static const char word[] = "not written yet.";
    uint8_t log[LOG_BYTES + SECTOR_BYTES];
    const size_t from = fixture->ends[first - 1], size = fixture->ends[last] - from;
    const size_t hole =
        (fixture->ends[lost - 1] - from + SECTOR_BYTES) / SECTOR_BYTES * SECTOR_BYTES;
    const size_t hole_end = (size - FRAMING_TAIL_BYTES) / SECTOR_BYTES * SECTOR_BYTES;
    assert_true(hole < hole_end);
    for (size_t at = 0; at < sizeof log; at++) {
        const bool fill = at >= size || (at >= hole && at < hole_end);
        log[at] = fill ? (uint8_t)word[at % (sizeof word - 1)] : fixture->log[from + at];
    }
    put_log(fixture, nth, log, sizeof log);
}

/* Opening a store moves the writes of its logs into tables. Later logs need higher numbers. */
static unsigned flush_writes(const struct fixture *fixture, size_t last)
{
    put_writes(fixture, 0, 1, last, 0);
    assert_holds(fixture, last);
    return 100;
}

static void a_last_write_that_lacks_a_sector_is_a_torn_end(void **state)
{
    const struct fixture *fixture = *state;
    put_with_lost_sectors(fixture, 0, 1, TURNS, TURNS);
    assert_holds(fixture, TURNS - 1);
}

static void lost_sectors_that_held_whole_writes_are_damage(void **state)
{
    const struct fixture *fixture = *state;
    for (size_t lost = 1; lost < TURNS; lost++) {
        put_with_lost_sectors(fixture, 0, 1, lost, TURNS);
        assert_refused(fixture, "whole writes are missing");
    }
}

static void the_tables_tell_whether_the_first_write_of_a_log_is_the_torn_one(void **state)
{
    const struct fixture *fixture = *state;
    const unsigned nth = flush_writes(fixture, 2);
    put_with_lost_sectors(fixture, nth, 3, 3, 4);
    assert_refused(fixture, "whole writes are missing");
    put_with_lost_sectors(fixture, nth, 3, 3, 3);
    assert_holds(fixture, 2);
}

static void an_older_log_that_lost_whole_writes_at_its_end_is_damage(void **state)
{
    const struct fixture *fixture = *state;
    put_writes(fixture, 0, 1, 2, 0);
    put_writes(fixture, 1, 4, TURNS, 0);
    assert_refused(fixture, "whole writes are missing");
}

static void writes_that_are_in_tables_may_be_missing_between_logs(void **state)
{
    const struct fixture *fixture = *state;
    const unsigned nth = flush_writes(fixture, 3);
    put_writes(fixture, 0, 1, 1, 0); /* RocksDB was about to delete it */
    put_writes(fixture, nth, 4, TURNS, 0);
    assert_holds(fixture, TURNS);
}

#define RECOVERY_TEST(test) cmocka_unit_test_setup_teardown(test, setup, teardown)

int main(void)
{
    const struct CMUnitTest tests[] = {
        RECOVERY_TEST(whole_logs_in_their_order_are_one),
        RECOVERY_TEST(the_last_log_may_have_a_torn_end),
        RECOVERY_TEST(whole_writes_behind_a_torn_log_are_damage),
        RECOVERY_TEST(a_log_of_zeros_between_them_changes_nothing),
        RECOVERY_TEST(a_last_write_that_lacks_a_sector_is_a_torn_end),
        RECOVERY_TEST(lost_sectors_that_held_whole_writes_are_damage),
        RECOVERY_TEST(the_tables_tell_whether_the_first_write_of_a_log_is_the_torn_one),
        RECOVERY_TEST(an_older_log_that_lost_whole_writes_at_its_end_is_damage),
        RECOVERY_TEST(writes_that_are_in_tables_may_be_missing_between_logs),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
