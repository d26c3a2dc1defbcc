/* tests/unit/node/store/test_archive.c -- The archive holds the compacted log without gaps, or
 * counts a gap and adds a snapshot after it. Nothing outlives its retention. */
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cluster/base/hlc.h"
#include "cluster/base/rng.h"
#include "cluster/values/record.h"
#include "node/base/clock.h"
#include "node/store/archive.h"
#include "node/store/archive_file.h"
#include "node/store/archive_folder.h"
#include "node/store/archive_parts.h"
#include "node/store/snapshots.h"
#include "tests/lib/fsync_fault.h"
#include "tests/lib/scratch.h"
#include "tests/lib/test.h"

#define CLUSTER   77
#define NODE      5
#define GROUP     3
#define KEEP_DAYS 30
#define BEGIN_US  (UINT64_C(20000) * ARCHIVE_DAY_US)
#define SECOND_US UINT64_C(1000000)
#define OURS      "000000000000004d-0000000000000005"

struct fixture {
    struct scratch scratch;
    char snapshots[FOLDER_BYTES + 16], directory[FOLDER_BYTES + 16];
    struct archive *archive;
    struct archive_settings settings;
    uint64_t last;     /* the log's last entry */
    uint64_t later_us; /* added to the stamps of later entries */
};

/* --- A log, and its snapshots ----------------------------------------------------------------- */

/* Entry n has term n / 10 + 1, and is stamped n seconds after the start. */
static uint64_t term_of(uint64_t index)
{
    return index / 10 + 1;
}

static void log_through(struct fixture *fixture, uint64_t last)
{
    store_hard_state(fixture->scratch.store, GROUP, term_of(last), 1, 1);
    while (fixture->last < last) {
        const uint64_t index = ++fixture->last;
        uint64_t data[8];
        const struct record record = {
            .kind = RECORD_CLOSE,
            .stamp = hlc_from_us(BEGIN_US + fixture->later_us + index * SECOND_US),
            .epoch = index};
        assert_int_equal(record_encode(&record, data, sizeof data), STATUS_OK);
        const struct store_entry entry = {.term = term_of(index),
                                          .type = ENTRY_COMMAND,
                                          .data = data,
                                          .bytes = record_bytes(&record)};
        store_append(fixture->scratch.store, GROUP, index, &entry, 1);
    }
    scratch_submit(&fixture->scratch);
}

static void write_text(const char *folder, const char *name, const char *text)
{
    char path[300];
    (void)snprintf(path, sizeof path, "%s/%s", folder, name);
    const int fd = open(path, O_WRONLY | O_CREAT, 0640);
    assert_true(fd >= 0);
    assert_int_equal(write(fd, text, strlen(text)), strlen(text));
    assert_int_equal(close(fd), 0);
}

static void put_snapshot(const struct fixture *fixture, uint64_t index)
{
    const struct archive_name name = {.kind = ARCHIVE_BASE, .group = GROUP, .last = index};
    char text[ARCHIVE_NAME_BYTES];
    archive_name_write(text, &name);
    write_text(fixture->snapshots, text, "the state");
}

/* Archives the segment between the snapshots at `before` and `index`. */
static void add(struct fixture *fixture, uint64_t index, uint64_t before)
{
    log_through(fixture, index);
    if (before > 0)
        put_snapshot(fixture, before);
    const struct archive_segment segment = {
        .id = {.cluster = CLUSTER,
               .node = NODE,
               .group = GROUP,
               .index = index,
               .term = term_of(index)},
        .before = before,
        .before_term = before > 0 ? term_of(before) : 0,
    };
    archive_add(fixture->archive, &segment);
}

/* Compacts the log. */
static void drop_through(struct fixture *fixture, uint64_t index)
{
    const struct store_compaction compaction = {
        .through = index, .snapshot = {.index = index, .term = term_of(index), .bytes = 9}};
    store_compact(fixture->scratch.store, GROUP, &compaction);
    scratch_submit(&fixture->scratch);
}

/* --- The archive ------------------------------------------------------------------------------ */

static void close_archive(struct fixture *fixture)
{
    archive_close(fixture->archive);
    fixture->archive = NULL;
}

/* Opens the archive like a node whose newest stamp is `after_us` after the start. */
static void open_archive(struct fixture *fixture, uint64_t after_us)
{
    close_archive(fixture);
    fixture->settings.newest_us = BEGIN_US + after_us;
    assert_int_equal(archive_open(&fixture->archive, &fixture->settings), STATUS_OK);
}

static int setup(void **state)
{
    struct fixture *fixture = calloc(1, sizeof *fixture);
    assert_non_null(fixture);
    scratch_init(&fixture->scratch, "archive");
    scratch_open(&fixture->scratch);
    (void)snprintf(fixture->snapshots, sizeof fixture->snapshots, "%s/snapshots",
                   fixture->scratch.folder);
    (void)snprintf(fixture->directory, sizeof fixture->directory, "%s/archive",
                   fixture->scratch.folder);
    assert_int_equal(mkdir(fixture->snapshots, 0750), 0);
    assert_int_equal(mkdir(fixture->directory, 0700), 0);
    fixture->settings = (struct archive_settings){
        .directory = fixture->directory,
        .snapshots = fixture->snapshots,
        .store = fixture->scratch.store,
        .node = NODE,
        .keep_days = KEEP_DAYS,
    };
    open_archive(fixture, 60 * SECOND_US);
    *state = fixture;
    return 0;
}

static int teardown(void **state)
{
    struct fixture *fixture = *state;
    close_archive(fixture);
    const int result = scratch_fini(&fixture->scratch);
    free(fixture);
    return result;
}

TEST_FIXTURE(setup, teardown);

/* Checks the group's files, in order: "1-10 base 20 21-30". */
static void assert_holds(const struct fixture *fixture, const char *expected)
{
    struct archive_list list = {0};
    char text[300] = "";
    size_t used = 0;
    assert_int_equal(archive_list_add(&list, fixture->directory, CLUSTER), STATUS_OK);
    for (size_t i = 0; i < list.count; i++) {
        const struct archive_name *name = &list.items[i].name;
        assert_int_equal(name->group, GROUP);
        const char *space = i > 0 ? " " : "";
        if (name->kind == ARCHIVE_BASE)
            used += (size_t)snprintf(text + used, sizeof text - used, "%sbase %d", space,
                                     (int)name->last);
        else
            used += (size_t)snprintf(text + used, sizeof text - used, "%s%d-%d", space,
                                     (int)name->first, (int)name->last);
    }
    archive_list_free(&list);
    assert_string_equal(text, expected);
}

static void assert_measures(const struct fixture *fixture, uint64_t files, uint64_t gaps,
                            bool failing)
{
    struct archive_measures measures;
    archive_measure(fixture->archive, &measures);
    assert_int_equal(measures.files, files);
    assert_int_equal(measures.gaps, gaps);
    assert_int_equal(measures.failing, failing);
}

/* Waits for a write that timed out to finish. */
static void await_measures(const struct fixture *fixture, uint64_t files, uint64_t gaps)
{
    struct archive_measures measures;
    const uint64_t until_us = clock_monotonic_us() + 60 * SECOND_US;
    do {
        assert_true(clock_monotonic_us() < until_us);
        (void)poll(NULL, 0, 1);
        archive_measure(fixture->archive, &measures);
    } while (measures.files < files || measures.gaps < gaps);
    assert_int_equal(measures.files, files);
    assert_int_equal(measures.gaps, gaps);
}

/* Waits for the thread at the other end of this FIFO, unblocks it, and removes the FIFO if it still
 * exists. */
static void release(const char *path, int flags)
{
    const int fd = open(path, flags);
    assert_true(fd >= 0);
    (void)unlink(path);
    assert_int_equal(close(fd), 0);
}

/* --- Segments --------------------------------------------------------------------------------- */

static void assert_mode(const char *path, mode_t mode)
{
    struct stat about;
    assert_int_equal(stat(path, &about), 0);
    assert_int_equal(about.st_mode & 0777, mode);
}

TEST(every_archived_entry_reads_back_unchanged)
{
    struct fixture *fixture = *state;
    struct archive_reader reader;
    struct log_entry entry;
    struct record record;
    uint64_t index = 0;
    char path[300];
    add(fixture, 25, 0);
    (void)snprintf(path, sizeof path, "%s/" OURS, fixture->directory);
    assert_mode(path, 0700);
    (void)snprintf(path, sizeof path, "%s/" OURS "/00000003-0000000000000001-0000000000000019.log",
                   fixture->directory);
    assert_mode(path, 0600);
    assert_int_equal(archive_reader_open(&reader, path), STATUS_OK);
    assert_int_equal(reader.head.cluster, CLUSTER);
    assert_int_equal(reader.head.node, NODE);
    assert_int_equal(reader.head.term_before, 0);
    assert_int_equal(reader.head.last_term, 3);
    assert_true(reader.head.begins_us == BEGIN_US + SECOND_US);
    assert_int_equal(reader.head.keep_days, KEEP_DAYS);
    for (uint64_t i = 1; i <= 25; i++) {
        assert_int_equal(archive_reader_next(&reader, &index, &entry), STATUS_OK);
        assert_int_equal(index, i);
        assert_int_equal(entry.term, term_of(i));
        assert_int_equal(record_decode(&record, entry.data, entry.bytes), STATUS_OK);
        assert_int_equal(record.epoch, i);
    }
    assert_int_equal(archive_reader_next(&reader, &index, &entry), STATUS_NOT_FOUND);
    archive_reader_close(&reader);
    assert_measures(fixture, 1, 0, false);
}

/* The log is read, and the file written out, a mebibyte at a time. */
TEST(a_segment_of_several_mebibytes_is_complete)
{
    enum { ENTRIES = 56, WORDS = 8192 };
    static uint64_t data[ENTRIES][WORDS]; /* random, so that it does not compress */
    struct fixture *fixture = *state;
    struct rng rng;
    rng_init(&rng, 1);
    log_through(fixture, 1);
    store_hard_state(fixture->scratch.store, GROUP, term_of(1 + ENTRIES), 1, 1);
    for (uint32_t i = 0; i < ENTRIES; i++) {
        const uint64_t index = ++fixture->last;
        for (uint32_t j = 0; j < WORDS; j++)
            data[i][j] = rng_next(&rng);
        const struct store_entry entry = {.term = term_of(index),
                                          .type = ENTRY_COMMAND,
                                          .data = data[i],
                                          .bytes = sizeof data[i]};
        store_append(fixture->scratch.store, GROUP, index, &entry, 1);
    }
    add(fixture, fixture->last, 0);
    await_measures(fixture, 1, 0);

    struct archive_reader reader;
    struct log_entry entry;
    uint64_t index = 0;
    char path[300];
    (void)snprintf(path, sizeof path, "%s/" OURS "/00000003-0000000000000001-%016x.log",
                   fixture->directory, 1U + ENTRIES);
    assert_int_equal(archive_reader_open(&reader, path), STATUS_OK);
    assert_int_equal(archive_reader_next(&reader, &index, &entry), STATUS_OK);
    for (uint32_t i = 0; i < ENTRIES; i++) {
        assert_int_equal(archive_reader_next(&reader, &index, &entry), STATUS_OK);
        assert_int_equal(entry.bytes, sizeof data[i]);
        assert_memory_equal(entry.data, data[i], sizeof data[i]);
    }
    assert_int_equal(archive_reader_next(&reader, &index, &entry), STATUS_NOT_FOUND);
    archive_reader_close(&reader);
}

/* The directory is the only record of what was archived last. */
TEST(segments_are_contiguous_across_restarts)
{
    struct fixture *fixture = *state;
    add(fixture, 10, 0);
    add(fixture, 20, 10);
    open_archive(fixture, 60 * SECOND_US);
    drop_through(fixture, 20);
    add(fixture, 30, 20);
    assert_holds(fixture, "1-10 11-20 21-30");
    add(fixture, 30, 20); /* the log store never recorded that snapshot */
    add(fixture, 25, 20); /* or the store is an older copy */
    assert_holds(fixture, "1-10 11-20 21-30");
}

TEST(an_archive_that_begins_late_begins_with_a_snapshot)
{
    struct fixture *fixture = *state;
    char path[300];
    log_through(fixture, 10);
    drop_through(fixture, 10);
    add(fixture, 20, 10);
    assert_holds(fixture, "base 10 11-20");
    (void)snprintf(path, sizeof path, "%s/" OURS "/00000003-000000000000000a.snapshot",
                   fixture->directory);
    assert_mode(path, 0600);
    assert_measures(fixture, 1, 0, false);
}

TEST(a_new_run_of_segments_begins_with_a_snapshot_after_a_day)
{
    struct fixture *fixture = *state;
    assert_true(archive_run_us(KEEP_DAYS) == ARCHIVE_DAY_US);
    assert_true(archive_run_us(1) == ARCHIVE_DAY_US / 8);
    add(fixture, 10, 0); /* its first entry is a second old */
    fixture->later_us = ARCHIVE_DAY_US - 11 * SECOND_US;
    add(fixture, 20, 10);
    assert_holds(fixture, "1-10 11-20");
    fixture->later_us = ARCHIVE_DAY_US;
    add(fixture, 30, 20);
    assert_holds(fixture, "1-10 11-20 base 20 21-30");
    add(fixture, 40, 30); /* the run from entry 21 is still short */
    assert_holds(fixture, "1-10 11-20 base 20 21-30 31-40");
}

/* Hard links do not work across file systems. */
TEST(a_snapshot_that_cannot_be_linked_is_copied)
{
    struct fixture *fixture = *state;
    struct stat here;
    struct stat there;
    char path[300];
    char text[16] = "";
    char elsewhere[] = "/dev/shm/cairn-archive-XXXXXX";
    if (mkdtemp(elsewhere) == NULL || stat(elsewhere, &there) != 0 ||
        stat(fixture->directory, &here) != 0)
        skip();
    (void)snprintf(fixture->snapshots, sizeof fixture->snapshots, "%s", elsewhere);
    open_archive(fixture, 60 * SECOND_US);
    log_through(fixture, 10);
    drop_through(fixture, 10);
    add(fixture, 20, 10);
    (void)folder_remove(elsewhere);
    assert_holds(fixture, "base 10 11-20");
    (void)snprintf(path, sizeof path, "%s/" OURS "/00000003-000000000000000a.snapshot",
                   fixture->directory);
    assert_mode(path, 0600);
    const int fd = open(path, O_RDONLY);
    assert_int_equal(read(fd, text, sizeof text), strlen("the state"));
    assert_string_equal(text, "the state");
    assert_int_equal(close(fd), 0);
    assert_int_equal(here.st_dev == there.st_dev, 0);
}

/* --- Gaps ------------------------------------------------------------------------------------- */

TEST(a_gap_is_filled_once_the_directory_exists)
{
    struct fixture *fixture = *state;
    char away[300];
    add(fixture, 10, 0);
    (void)snprintf(away, sizeof away, "%s-away", fixture->directory);
    assert_int_equal(rename(fixture->directory, away), 0);
    add(fixture, 20, 10);
    assert_measures(fixture, 1, 1, true);
    assert_int_equal(rename(away, fixture->directory), 0);
    add(fixture, 30, 20); /* the store still has the log, for another replica */
    assert_holds(fixture, "1-10 11-30");
    assert_measures(fixture, 2, 1, false);
}

TEST(a_snapshot_follows_a_gap)
{
    struct fixture *fixture = *state;
    char away[300];
    add(fixture, 10, 0);
    (void)snprintf(away, sizeof away, "%s-away", fixture->directory);
    assert_int_equal(rename(fixture->directory, away), 0);
    add(fixture, 20, 10);
    drop_through(fixture, 20);
    assert_int_equal(rename(away, fixture->directory), 0);
    add(fixture, 30, 20);
    assert_holds(fixture, "1-10 base 20 21-30");
    assert_measures(fixture, 2, 1, false);
}

/* Returns the temporary path of the next segment. */
static void path_of_partial(const struct fixture *fixture, char path[300], int first, int last)
{
    (void)snprintf(path, 300, "%s/" OURS "/00000003-%016x-%016x.log.partial", fixture->directory,
                   (unsigned)first, (unsigned)last);
}

TEST(a_full_disk_leaves_nothing_behind)
{
    struct fixture *fixture = *state;
    char path[300];
    add(fixture, 10, 0);
    path_of_partial(fixture, path, 11, 20);
    assert_int_equal(symlink("/dev/full", path), 0);
    add(fixture, 20, 10);
    assert_measures(fixture, 1, 1, true);
    assert_int_equal(access(path, F_OK), -1);
    assert_holds(fixture, "1-10");
}

/* The remaining space is reserved for the log, without which the node stops. */
TEST(the_disk_reserve_is_left_to_the_log)
{
    struct fixture *fixture = *state;
    log_through(fixture, 10);
    drop_through(fixture, 10);
    archive_reserve(fixture->archive, UINT64_MAX);
    add(fixture, 20, 10);
    assert_measures(fixture, 0, 1, true);
    assert_holds(fixture, "");
    archive_reserve(fixture->archive, 1);
    add(fixture, 30, 20);
    assert_holds(fixture, "base 20 21-30");
}

/* Not even root can create a folder there. */
TEST(an_unwritable_directory_makes_a_gap)
{
    struct fixture *fixture = *state;
    fixture->settings.directory = "/sys";
    open_archive(fixture, 60 * SECOND_US);
    add(fixture, 10, 0);
    assert_measures(fixture, 0, 1, true);
    add(fixture, 20, 10);
    assert_measures(fixture, 0, 2, true);
}

/* Archives the entries after `before` through 20, while the fsync of a path in the archive fails.
 */
static void assert_fsync_fails_segment(struct fixture *fixture, uint64_t before, const char *path,
                                       const char *why)
{
    const struct archive_segment segment = {
        .id = {.cluster = CLUSTER, .node = NODE, .group = GROUP, .index = 20, .term = term_of(20)},
        .before = before,
        .before_term = before > 0 ? term_of(before) : 0,
    };
    struct archive_outcome outcome = {0};
    log_through(fixture, 20);
    fsync_fault_set("%s%s", fixture->directory, path);
    const enum status status = archive_write_segment(fixture->archive, &segment, &outcome);
    fsync_fault_clear();
    assert_int_equal(status, STATUS_IO);
    assert_string_equal(outcome.why, why);
}

TEST(a_failed_sync_of_the_folder_is_reported_as_such)
{
    assert_fsync_fails_segment(*state, 0, "/" OURS,
                               "syncing this node's folder: Input/output error");
    assert_holds(*state, "1-20");
}

/* The first attempt creates the folder, and the second finds it. */
TEST(nothing_is_archived_until_the_name_of_the_folder_is_durable)
{
    for (int attempt = 0; attempt < 2; attempt++)
        assert_fsync_fails_segment(*state, 0, "", "syncing the directory: Input/output error");
    assert_holds(*state, "");
}

TEST(a_segment_gets_its_name_only_once_it_is_durable)
{
    assert_fsync_fails_segment(*state, 0, "/" OURS "/*.log.partial", "writing: Input/output error");
    assert_holds(*state, "");
}

TEST(a_copied_snapshot_gets_its_name_only_once_it_is_durable)
{
    struct fixture *fixture = *state;
    char elsewhere[] = "/dev/shm/cairn-archive-XXXXXX"; /* too far for a hard link */
    assert_non_null(mkdtemp(elsewhere));
    (void)snprintf(fixture->snapshots, sizeof fixture->snapshots, "%s", elsewhere);
    open_archive(fixture, 60 * SECOND_US);
    log_through(fixture, 10);
    drop_through(fixture, 10);
    put_snapshot(fixture, 10);
    assert_fsync_fails_segment(fixture, 10, "/" OURS "/*.snapshot.partial",
                               "adding the base snapshot: Input/output error");
    (void)folder_remove(elsewhere);
    assert_holds(fixture, "");
}

/* Opening a FIFO that has no reader blocks. */
TEST(a_blocked_archive_disk_does_not_block_the_caller)
{
    struct fixture *fixture = *state;
    char path[300];
    add(fixture, 10, 0);
    path_of_partial(fixture, path, 11, 20);
    assert_int_equal(mkfifo(path, 0600), 0);
    fixture->settings.patience_ms = 20;
    open_archive(fixture, 60 * SECOND_US);
    add(fixture, 20, 10);
    assert_measures(fixture, 0, 0, true); /* the write may still succeed */
    add(fixture, 30, 20);
    assert_measures(fixture, 0, 1, true);
    assert_holds(fixture, "1-10");
    const int fd = open(path, O_RDONLY); /* the write resumes, and fails */
    assert_true(fd >= 0);
    assert_int_equal(close(fd), 0);
    await_measures(fixture, 0, 2);
    assert_int_equal(access(path, F_OK), -1);
}

/* Otherwise every snapshot would wait for the timeout while the log grows. */
TEST(waits_are_short_after_a_timeout)
{
    struct fixture *fixture = *state;
    char first[300];
    char second[300];
    add(fixture, 10, 0);
    path_of_partial(fixture, first, 11, 20);
    path_of_partial(fixture, second, 11, 30);
    assert_int_equal(mkfifo(first, 0600), 0);
    assert_int_equal(mkfifo(second, 0600), 0);
    fixture->archive->patience_ms = 20;
    add(fixture, 20, 10);
    release(first, O_RDONLY);
    await_measures(fixture, 1, 1);
    fixture->archive->patience_ms = 3600000; /* a full wait would outlast the test */
    add(fixture, 30, 20);
    release(second, O_RDONLY);
    await_measures(fixture, 1, 2);
}

/* The log is gone by then, although its replica has not left the node. */
TEST(a_disk_that_blocks_before_the_log_is_read_makes_a_gap)
{
    struct fixture *fixture = *state;
    char path[300];
    add(fixture, 10, 0);
    (void)snprintf(path, sizeof path, "%s/" OURS "/00000003-0000000000000001-000000000000000a.log",
                   fixture->directory);
    assert_int_equal(unlink(path), 0);
    assert_int_equal(mkfifo(path, 0600), 0);
    fixture->archive->patience_ms = 20;
    add(fixture, 20, 10);
    drop_through(fixture, 20);
    release(path, O_WRONLY);
    await_measures(fixture, 1, 1);
}

TEST(a_replica_that_has_left_makes_no_gap)
{
    struct fixture *fixture = *state;
    log_through(fixture, 20);
    drop_through(fixture, 20);
    add(fixture, 20, 10);
    assert_measures(fixture, 0, 0, false);
}

/* The node deletes its own copy once the log store refers to the next snapshot. */
TEST(a_late_segment_keeps_its_base)
{
    struct fixture *fixture = *state;
    char path[300];
    char base[300];
    log_through(fixture, 10);
    drop_through(fixture, 10);
    (void)snprintf(base, sizeof base, "%s/" OURS, fixture->directory);
    assert_int_equal(mkdir(base, 0700), 0);
    path_of_partial(fixture, path, 11, 20);
    assert_int_equal(mkfifo(path, 0600), 0);
    fixture->archive->patience_ms = 20;
    add(fixture, 20, 10);
    (void)snprintf(base, sizeof base, "%s/" OURS "/00000003-000000000000000a.snapshot",
                   fixture->directory);
    const uint64_t until_us = clock_monotonic_us() + 60 * SECOND_US;
    while (access(base, F_OK) != 0) {
        assert_true(clock_monotonic_us() < until_us);
        (void)poll(NULL, 0, 1);
    }
    release(path, O_RDONLY);
    await_measures(fixture, 0, 1);
    assert_holds(fixture, ""); /* the failed write leaves no files */
}

/* --- Retention -------------------------------------------------------------------------------- */

static uint32_t remove_by(const struct fixture *fixture, uint64_t now_us)
{
    uint32_t removed = 0;
    const struct archive_retention look = {.directory = fixture->directory,
                                           .node = NODE,
                                           .keep_days = fixture->settings.keep_days,
                                           .now_us = now_us};
    assert_int_equal(archive_remove_old(&look, &removed), STATUS_OK);
    return removed;
}

static uint32_t remove_at(const struct fixture *fixture, uint64_t after_us)
{
    return remove_by(fixture, BEGIN_US + after_us);
}

TEST(a_run_of_segments_expires_with_its_oldest_claim)
{
    struct fixture *fixture = *state;
    add(fixture, 10, 0);
    add(fixture, 20, 10);
    fixture->later_us = ARCHIVE_DAY_US;
    add(fixture, 30, 20);
    assert_holds(fixture, "1-10 11-20 base 20 21-30");
    assert_int_equal(remove_at(fixture, KEEP_DAYS * ARCHIVE_DAY_US + SECOND_US - 1), 0);
    assert_int_equal(remove_at(fixture, KEEP_DAYS * ARCHIVE_DAY_US + SECOND_US), 2);
    assert_holds(fixture, "base 20 21-30");
    assert_int_equal(remove_at(fixture, (KEEP_DAYS + 1) * ARCHIVE_DAY_US + 21 * SECOND_US - 1), 0);
    assert_int_equal(remove_at(fixture, (KEEP_DAYS + 1) * ARCHIVE_DAY_US + 21 * SECOND_US), 2);
    assert_holds(fixture, "");
}

/* Their writer may be gone, or belong to a cluster with a longer retention. */
TEST(foreign_files_expire_by_their_own_retention)
{
    struct fixture *fixture = *state;
    char others[300];
    char ours[300];
    add(fixture, 10, 0);
    (void)snprintf(ours, sizeof ours, "%s/" OURS, fixture->directory);
    (void)snprintf(others, sizeof others, "%s/000000000000004d-0000000000000006",
                   fixture->directory);
    assert_int_equal(rename(ours, others), 0);
    fixture->settings.keep_days = 1;
    assert_int_equal(remove_at(fixture, 2 * ARCHIVE_DAY_US), 0);
    assert_int_equal(remove_at(fixture, KEEP_DAYS * ARCHIVE_DAY_US + SECOND_US), 1);
}

TEST(own_files_expire_by_the_current_retention)
{
    struct fixture *fixture = *state;
    add(fixture, 10, 0);
    fixture->settings.keep_days = 2 * KEEP_DAYS;
    assert_int_equal(remove_at(fixture, (KEEP_DAYS + 1) * ARCHIVE_DAY_US), 0);
    fixture->settings.keep_days = 1;
    assert_int_equal(remove_at(fixture, 2 * ARCHIVE_DAY_US), 1);
}

/* A newer release may have written it, with another retention. */
TEST(an_unreadable_file_of_another_node_never_expires)
{
    struct fixture *fixture = *state;
    char others[300];
    char ours[300];
    (void)snprintf(ours, sizeof ours, "%s/" OURS, fixture->directory);
    (void)snprintf(others, sizeof others, "%s/000000000000004d-0000000000000006",
                   fixture->directory);
    assert_int_equal(mkdir(others, 0700), 0);
    write_text(others, "00000003-0000000000000001-000000000000000a.log",
               "CairnLog of another kind");
    assert_int_equal(remove_by(fixture, UINT64_MAX), 0);
    assert_int_equal(rename(others, ours), 0);
    assert_int_equal(remove_by(fixture, UINT64_MAX), 1);
}

/* A node's clock may be a month ahead when it starts. */
TEST(the_archive_derives_its_time_from_the_logs)
{
    struct fixture *fixture = *state;
    fixture->settings.newest_us = 0;
    close_archive(fixture);
    assert_int_equal(archive_open(&fixture->archive, &fixture->settings), STATUS_OK);
    assert_true(archive_now_us(fixture->archive) == 0); /* so nothing expires */
    add(fixture, 10, 0);
    assert_true(archive_now_us(fixture->archive) >= BEGIN_US + 10 * SECOND_US);
    assert_true(archive_now_us(fixture->archive) < BEGIN_US + ARCHIVE_DAY_US);
}

/* A scan may open thousands of files on a slow network share. */
TEST(a_segment_does_not_wait_for_the_expiry_scan)
{
    struct fixture *fixture = *state;
    char folder[300];
    char path[3][360];
    close_archive(fixture); /* or its thread might scan them too */
    (void)snprintf(folder, sizeof folder, "%s/000000000000004d-0000000000000006",
                   fixture->directory);
    assert_int_equal(mkdir(folder, 0700), 0);
    for (int i = 0; i < 3; i++) {
        (void)snprintf(path[i], sizeof path[i],
                       "%s/0000000%d-0000000000000001-0000000000000009.log", folder, i);
        assert_int_equal(mkfifo(path[i], 0600), 0);
    }
    fixture->settings.patience_ms = 20;
    open_archive(fixture, 60 * SECOND_US);
    release(path[0], O_WRONLY); /* the scan has started */
    add(fixture, 10, 0);
    release(path[1], O_WRONLY);
    await_measures(fixture, 1, 0);
    release(path[2], O_WRONLY);
}

TEST(a_partial_file_is_deleted_after_a_day)
{
    struct fixture *fixture = *state;
    struct stat about;
    char folder[300];
    char path[300];
    (void)snprintf(folder, sizeof folder, "%s/" OURS, fixture->directory);
    assert_int_equal(mkdir(folder, 0700), 0);
    write_text(folder, "00000003-0000000000000001-000000000000000a.log.partial", "x");
    write_text(folder, "somebody-elses.partial", "x");
    path_of_partial(fixture, path, 1, 10);
    assert_int_equal(stat(path, &about), 0);
    const uint64_t made_us = (uint64_t)about.st_ctim.tv_sec * SECOND_US;
    assert_int_equal(remove_by(fixture, made_us + ARCHIVE_DAY_US - 1), 0);
    assert_int_equal(remove_by(fixture, made_us + ARCHIVE_DAY_US), 1);
}

TEST(a_log_that_is_too_old_is_not_written)
{
    struct fixture *fixture = *state;
    open_archive(fixture, (KEEP_DAYS + 1) * ARCHIVE_DAY_US);
    add(fixture, 10, 0);
    assert_holds(fixture, "");
    assert_measures(fixture, 0, 0, false);
}

/* --- With the snapshot store ------------------------------------------------------------------ */

struct observer {
    const struct fixture *fixture;
    bool archived; /* when the snapshot was reported */
};

static void look(void *context, const struct snapshot_report *report)
{
    struct observer *observer = context;
    struct archive_measures measures;
    archive_measure(observer->fixture->archive, &measures);
    if (report->news == SNAPSHOT_NEWS_STORED && report->status == STATUS_OK)
        observer->archived = measures.files == 1;
}

TEST(a_snapshot_is_stored_when_its_log_is_archived)
{
    struct fixture *fixture = *state;
    struct observer observer = {.fixture = fixture};
    struct snapshots *snapshots = NULL;
    struct snapshots_error error;
    const struct snapshot_id id = {
        .cluster = CLUSTER, .node = NODE, .group = GROUP, .index = 10, .term = term_of(10)};
    log_through(fixture, 20);
    assert_int_equal(snapshots_open(&snapshots, fixture->snapshots, look, &observer, &error),
                     STATUS_OK);
    snapshots_begin(snapshots, &id);
    snapshots_archive(snapshots, fixture->archive, 0, 0);
    snapshots_chunk(snapshots, "x", 1);
    snapshots_commit(snapshots);
    snapshots_close(snapshots); /* finishes it */
    assert_true(observer.archived);
    assert_holds(fixture, "1-10");
}
