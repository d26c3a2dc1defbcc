/* tests/unit/node/replay/test_joined.c -- Tests of merging a backup with archives: every readable
 * entry is returned once and in order, and anything unreadable is reported. */
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cluster/base/hash.h"
#include "cluster/base/hlc.h"
#include "cluster/base/rng.h"
#include "cluster/raft/group.h"
#include "cluster/replay/follow.h"
#include "cluster/values/record.h"
#include "node/replay/joined.h"
#include "node/store/archive_file.h"
#include "node/store/archive_folder.h"
#include "tests/lib/capture.h"
#include "tests/lib/folder.h"
#include "tests/lib/sample_records.h"
#include "tests/lib/test.h"

#define CLUSTER     UINT64_C(0xc1)
#define EPOCH_MS    1000
#define FIRST_EPOCH UINT64_C(1790000000)
#define ENTRIES     60
#define PATH_BYTES  256
#define SEEDS       40

static const struct settings settings = {
    .cluster_id = CLUSTER,
    .first_epoch = FIRST_EPOCH,
    .ranges = 1,
    .founding_replicas = 1,
    .epoch_ms = EPOCH_MS,
    .replace_after_ms = 30000,
    .players_max = 20,
};

/* A reference log. Entry i has index i + 1. */
struct history {
    struct log_entry entries[ENTRIES];
    uint8_t data[ENTRIES][REPLICA_SET_BYTES_MAX + 2 * ACTION_BYTES_MAX];
};

static struct fixture {
    char folder[FOLDER_BYTES];
    char backup[FOLDER_BYTES + 16];
    char archives[FOLDER_BYTES + 16];
    struct history range, system;
} fixture;

/* --- Histories -------------------------------------------------------------------------------- */

static void put_change(struct history *history)
{
    const struct replica replica = {.number = 1, .node = 11, .role = REPLICA_VOTER};
    struct replica_set set;
    assert_int_equal(STATUS_OK, replica_set_make(&set, &replica, 1));
    history->entries[0] = (struct log_entry){.term = 1,
                                             .type = ENTRY_CHANGE,
                                             .data = history->data[0],
                                             .bytes = replica_set_encode(&set, history->data[0])};
}

static void put_record(struct history *history, uint32_t at, uint64_t term,
                       const struct record *record)
{
    const size_t bytes = record_bytes(record);
    assert_int_equal(STATUS_OK, record_encode(record, history->data[at], sizeof history->data[at]));
    history->entries[at] = (struct log_entry){
        .term = term, .type = ENTRY_COMMAND, .data = history->data[at], .bytes = (uint32_t)bytes};
}

/* Five entries per epoch. Claims for an unknown hunt also get a result. */
static void play_range(struct history *history, struct rng *rng)
{
    uint64_t term = 1;
    put_change(history);
    for (uint32_t at = 1; at < ENTRIES; at++) {
        const uint64_t us = (FIRST_EPOCH * 5 + at) * (EPOCH_MS / 5) * 1000;
        const struct action action = {.kind = ACTION_CLAIM,
                                      .hunt = 1,
                                      .seq = at,
                                      .player = {.bytes = {(uint8_t)rng_below(rng, 9), 1}},
                                      .time_ms = (int64_t)(us / 1000)};
        struct record record = sample_actions(&action, 1);
        record.stamp = hlc_from_us(us);
        term += rng_below(rng, 10) == 0;
        put_record(history, at, term, &record);
    }
}

static void play_system(struct history *history)
{
    uint8_t body[FOUND_BYTES_MAX];
    struct writer writer;
    struct member member = {.id = 11, .boot = 1, .http = "h:1", .peer = "tcp://h:2"};
    assert_int_equal(STATUS_OK, name_set(&member.name, "n1", 2));
    writer_init(&writer, body, sizeof body);
    found_encode(&settings, &member, 1, &writer);
    put_change(history);
    put_record(history, 1, 1,
               &(struct record){.kind = RECORD_FOUND, .body = body, .body_bytes = writer.used});
}

/* Builds the range's state as of entry `index`. */
static void follow_through(struct follow *follow, uint64_t index)
{
    struct read_state state = {.settings = settings, .range = range_state_new(&settings, 0, 3)};
    assert_non_null(state.range);
    follow_init(follow, &state);
    for (uint64_t at = 1; at <= index; at++)
        assert_int_equal(STATUS_OK, follow_entry(follow, at, &fixture.range.entries[at - 1]));
}

/* --- Files ------------------------------------------------------------------------------------ */

static int make_file(char path[PATH_BYTES], uint64_t cluster, uint64_t node,
                     const struct archive_name *name)
{
    char folder[ARCHIVE_NAME_BYTES], file[ARCHIVE_NAME_BYTES];
    archive_folder_write(folder, cluster, node);
    archive_name_write(file, name);
    (void)snprintf(path, PATH_BYTES, "%s/%s", fixture.archives, folder);
    (void)mkdir(path, 0700);
    (void)snprintf(path, PATH_BYTES, "%s/%s/%s", fixture.archives, folder, file);
    const int fd = open(path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
    assert_true(fd >= 0);
    return fd;
}

/* Writes a node's archive file with the entries `first` to `last`. */
static void write_run(char path[PATH_BYTES], uint64_t node, uint64_t first, uint64_t last)
{
    const struct archive_name name = {.kind = ARCHIVE_LOG, .first = first, .last = last};
    const struct log_entry *entries = fixture.range.entries;
    const struct archive_head head = {
        .cluster = CLUSTER,
        .node = node,
        .first = first,
        .last = last,
        .term_before = first > 1 ? entries[first - 2].term : 0,
        .last_term = entries[last - 1].term,
        .begins_us = 1,
    };
    struct archive_writer writer;
    uint64_t bytes;
    const int fd = make_file(path, CLUSTER, node, &name);
    assert_int_equal(STATUS_OK, archive_writer_init(&writer, fd, &head));
    for (uint64_t index = first; index <= last; index++)
        assert_int_equal(STATUS_OK, archive_writer_entry(&writer, &entries[index - 1]));
    assert_int_equal(STATUS_OK, archive_writer_end(&writer, &bytes));
    archive_writer_fini(&writer);
    assert_int_equal(0, close(fd));
}

/* *ret_bytes is the file's size. */
static void write_snapshot(int fd, uint64_t node, uint64_t index, uint64_t *ret_bytes)
{
    static uint8_t chunk[SNAPSHOT_CHUNK_BYTES_MAX];
    struct follow follow;
    struct snapshot_writer *snapshot;
    struct snapshot_file_writer file;
    struct snapshot_sum sum;
    uint32_t bytes;
    follow_through(&follow, index);
    const struct snapshot_id id = {
        .cluster = CLUSTER, .node = node, .index = index, .term = follow.state.base.term};
    assert_int_equal(STATUS_OK, follow_snapshot(&follow, &snapshot));
    assert_int_equal(STATUS_OK, snapshot_file_writer_init(&file, fd, &id));
    while ((bytes = snapshot_next(snapshot, chunk)) > 0)
        assert_int_equal(STATUS_OK, snapshot_file_writer_chunk(&file, chunk, bytes));
    assert_int_equal(STATUS_OK, snapshot_file_writer_end(&file, &sum));
    snapshot_file_writer_fini(&file);
    follow_snapshot_end(&follow, snapshot);
    follow_fini(&follow);
    *ret_bytes = sum.file_bytes;
}

static void write_base(char path[PATH_BYTES], uint64_t node, uint64_t index)
{
    uint64_t bytes;
    const struct archive_name name = {.kind = ARCHIVE_BASE, .first = index + 1, .last = index};
    const int fd = make_file(path, CLUSTER, node, &name);
    write_snapshot(fd, node, index, &bytes);
    assert_int_equal(0, close(fd));
}

static void write_log(struct backup_writer *writer, uint32_t group, const struct history *history,
                      uint64_t first, uint64_t last)
{
    struct store_entry entries[ENTRIES];
    uint8_t *frame;
    size_t bytes;
    for (uint64_t index = first; index <= last; index++) {
        const struct log_entry *entry = &history->entries[index - 1];
        entries[index - first] = (struct store_entry){.term = entry->term,
                                                      .type = (uint8_t)entry->type,
                                                      .data = entry->data,
                                                      .bytes = entry->bytes};
    }
    assert_int_equal(STATUS_OK,
                     backup_log_encode(entries, (size_t)(last - first + 1), &frame, &bytes));
    const struct backup_part part = {.kind = BACKUP_LOG,
                                     .group = group,
                                     .bytes = bytes,
                                     .index = first,
                                     .digest = hash_bytes(frame, bytes)};
    assert_int_equal(STATUS_OK, backup_writer_part(writer, &part));
    assert_int_equal(STATUS_OK, backup_writer_bytes(writer, frame, bytes));
    free(frame);
}

static void write_end(struct backup_writer *writer, uint32_t group, uint64_t last)
{
    const struct backup_part end = {.kind = BACKUP_GROUP, .group = group, .index = last};
    assert_int_equal(STATUS_OK, backup_writer_part(writer, &end));
}

/* Writes a backup with the range's snapshot (0: none) and the log after it, in several parts. */
static void write_backup(uint64_t snapshot)
{
    struct backup_writer writer;
    const struct backup_head head = {.level = 1,
                                     .cluster = CLUSTER,
                                     .epoch = FIRST_EPOCH + ENTRIES / 5,
                                     .epoch_ms = EPOCH_MS,
                                     .ranges = 1};
    const int fd = open(fixture.backup, O_RDWR | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
    assert_int_equal(STATUS_OK, backup_writer_init(&writer, fd, &head));
    write_log(&writer, GROUP_SYSTEM, &fixture.system, 1, 2);
    write_end(&writer, GROUP_SYSTEM, 2);
    if (snapshot > 0) {
        struct backup_part part = {.kind = BACKUP_SNAPSHOT,
                                   .node = 12,
                                   .index = snapshot,
                                   .term = fixture.range.entries[snapshot - 1].term};
        const off_t at = lseek(fd, BACKUP_PART_BYTES, SEEK_CUR);
        write_snapshot(fd, part.node, snapshot, &part.bytes);
        assert_true(lseek(fd, at - BACKUP_PART_BYTES, SEEK_SET) > 0);
        assert_int_equal(STATUS_OK, backup_writer_part(&writer, &part));
        assert_true(lseek(fd, 0, SEEK_END) > 0);
    }
    for (uint64_t first = snapshot + 1; first <= ENTRIES; first += 7)
        write_log(&writer, 0, &fixture.range, first, first + 6 < ENTRIES ? first + 6 : ENTRIES);
    write_end(&writer, 0, ENTRIES);
    assert_int_equal(STATUS_OK,
                     backup_writer_part(&writer, &(struct backup_part){.kind = BACKUP_END}));
    assert_int_equal(0, close(fd));
}

static void empty_archives(void)
{
    (void)folder_remove(fixture.archives);
    assert_int_equal(0, mkdir(fixture.archives, 0700));
}

static int make_fixture(void **state)
{
    struct rng rng;
    (void)state;
    rng_init(&rng, 1);
    folder_make(fixture.folder, "joined");
    (void)snprintf(fixture.backup, sizeof fixture.backup, "%s/backup", fixture.folder);
    (void)snprintf(fixture.archives, sizeof fixture.archives, "%s/archives", fixture.folder);
    play_range(&fixture.range, &rng);
    play_system(&fixture.system);
    return mkdir(fixture.archives, 0700);
}

static int remove_fixture(void **state)
{
    (void)state;
    return folder_remove(fixture.folder);
}

TEST_GROUP_FIXTURE(make_fixture, remove_fixture);

/* --- Reading ---------------------------------------------------------------------------------- */

static struct joined *join(void)
{
    static const char *directories[] = {fixture.archives};
    struct joined *joined = NULL;
    struct joined_error error = {.text = ""};
    const enum status status = joined_open(&joined, fixture.backup, directories, 1, &error);
    if (status != STATUS_OK)
        fail_msg("%s", error.text);
    return joined;
}

static struct joined_log open_log(const struct joined *joined, uint64_t epoch)
{
    struct joined_log log;
    struct joined_error error = {.text = ""};
    if (joined_log_open(&log, joined, 0, epoch, &error) != STATUS_OK)
        fail_msg("%s", error.text);
    return log;
}

/* Checks every entry after the base state against the reference. Returns the final status. */
static enum status read_log(const struct joined_log *log)
{
    struct log_entry entry;
    uint64_t index;
    uint64_t next = log->state.base.index + 1;
    enum status status;
    while ((status = log->entries.next(log->entries.context, &index, &entry)) == STATUS_OK) {
        const struct log_entry *played = &fixture.range.entries[index - 1];
        assert_int_equal(next, index);
        assert_int_equal(played->term, entry.term);
        assert_int_equal(played->type, entry.type);
        assert_int_equal(played->bytes, entry.bytes);
        assert_memory_equal(played->data, entry.data, entry.bytes);
        next++;
    }
    if (status == STATUS_NOT_FOUND)
        assert_int_equal(ENTRIES + 1, next);
    return status;
}

/* --- The tests -------------------------------------------------------------------------------- */

TEST(without_archives_the_log_begins_at_the_backups_snapshot)
{
    for (uint64_t snapshot = 0; snapshot <= ENTRIES; snapshot += 20) {
        empty_archives();
        write_backup(snapshot);
        struct joined *joined = join();
        struct joined_log log = open_log(joined, 0);
        assert_int_equal(snapshot, log.state.base.index);
        assert_string_equal("", log.gap);
        assert_int_equal(STATUS_NOT_FOUND, read_log(&log));
        joined_log_close(&log);
        joined_close(joined);
    }
}

/* Random archives of three nodes, checked against a simple model of which entries exist. */
TEST(random_archives_are_joined_as_far_back_as_they_are_contiguous)
{
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        char path[PATH_BYTES];
        bool has[ENTRIES + 2] = {false};
        bool based[ENTRIES + 1] = {true};
        struct rng rng;
        rng_init(&rng, seed);
        empty_archives();
        const uint64_t snapshot = 1 + rng_below(&rng, ENTRIES);
        write_backup(snapshot);
        based[snapshot] = true;
        for (uint64_t node = 11; node < 14; node++) {
            for (uint64_t first = 1 + rng_below(&rng, 20); first <= ENTRIES;) {
                const uint64_t left = ENTRIES - first;
                const uint64_t last = first + rng_below(&rng, left < 20 ? left + 1 : 20);
                write_run(path, node, first, last);
                memset(&has[first], true, last - first + 1);
                if (first > 1 && rng_below(&rng, 3) == 0) {
                    write_base(path, node, first - 1);
                    based[first - 1] = true;
                }
                first = last + 1 + (rng_below(&rng, 4) == 0 ? rng_below(&rng, 9) : 0);
            }
        }
        memset(&has[snapshot + 1], true, ENTRIES - snapshot);
        uint64_t reach = ENTRIES;
        while (reach > 0 && has[reach])
            reach--;
        uint64_t oldest = reach; /* the oldest state with a complete log after it */
        while (!based[oldest])
            oldest++;
        bool gap = false; /* some entry exists before the missing ones */
        for (uint64_t index = 1; index < reach; index++)
            gap |= has[index];
        struct joined *joined = join();
        struct joined_log log = open_log(joined, 0);
        if (log.state.base.index != oldest || (log.gap[0] != '\0') != gap)
            fail_msg("seed=%" PRIu64 ": begins at %" PRIu64 ", not at %" PRIu64 "; gap: '%s'", seed,
                     log.state.base.index, oldest, log.gap);
        assert_int_equal(STATUS_NOT_FOUND, read_log(&log));
        joined_log_close(&log);
        joined_close(joined);
    }
}

/* The replayed state must match each intermediate snapshot. */
TEST(intermediate_snapshots_match_the_replay)
{
    char path[PATH_BYTES];
    struct joined_mark mark;
    struct log_entry entry;
    uint64_t index;
    size_t at = 0;
    uint32_t compared = 0;
    empty_archives();
    write_backup(50);
    write_run(path, 11, 1, 40);
    write_run(path, 12, 31, 50);
    write_base(path, 12, 30);
    struct joined *joined = join();
    struct joined_log log = open_log(joined, 0);
    struct follow follow;
    follow_init(&follow, &log.state);
    assert_true(joined_log_mark(&log, &at, &mark));
    while (log.entries.next(log.entries.context, &index, &entry) == STATUS_OK) {
        assert_int_equal(STATUS_OK, follow_entry(&follow, index, &entry));
        if (index != mark.index)
            continue;
        assert_true(mark.digest == follow_digest(&follow));
        compared++;
        if (!joined_log_mark(&log, &at, &mark))
            mark.index = 0;
    }
    assert_int_equal(2, compared);
    follow_fini(&follow);
    joined_log_close(&log);
    joined_close(joined);
}

TEST(the_newest_state_that_is_early_enough_is_found)
{
    char path[PATH_BYTES];
    struct joined_log log;
    struct joined_error error;
    empty_archives();
    write_backup(50);
    write_run(path, 11, 11, 50);
    write_base(path, 11, 10); /* already in the second epoch */
    write_base(path, 12, 30);
    struct joined *joined = join();
    log = open_log(joined, FIRST_EPOCH + 4);
    assert_int_equal(10, log.state.base.index);
    joined_log_close(&log);
    log = open_log(joined, FIRST_EPOCH + 8);
    assert_int_equal(30, log.state.base.index);
    assert_int_equal(STATUS_NOT_FOUND, read_log(&log));
    joined_log_close(&log);
    assert_int_equal(STATUS_NOT_FOUND, joined_log_open(&log, joined, 0, FIRST_EPOCH, &error));
    assert_non_null(strstr(error.text, "cannot reconstruct range 0 as of 2026-"));
    joined_close(joined);
}

static void flip_in_the_middle(const char *path)
{
    uint8_t byte;
    struct stat about;
    const int fd = open(path, O_RDWR | O_CLOEXEC);
    assert_int_equal(0, fstat(fd, &about));
    assert_int_equal(1, pread(fd, &byte, 1, about.st_size / 2));
    byte ^= 1;
    assert_int_equal(1, pwrite(fd, &byte, 1, about.st_size / 2));
    assert_int_equal(0, close(fd));
}

TEST(a_damaged_file_is_an_error_only_if_no_other_archive_has_its_entries)
{
    char one[PATH_BYTES], other[PATH_BYTES], logged[4096];
    struct capture capture;
    empty_archives();
    write_backup(50);
    write_run(one, 11, 1, 50);
    write_run(other, 12, 1, 50);
    flip_in_the_middle(one);
    for (uint32_t damaged = 1; damaged <= 2; damaged++) {
        struct joined *joined = join();
        struct joined_log log = open_log(joined, 0);
        capture_begin(&capture);
        const enum status status = read_log(&log);
        capture_end(&capture, logged, sizeof logged);
        assert_non_null(strstr(logged, one));
        assert_int_equal(damaged == 1 ? STATUS_NOT_FOUND : STATUS_CORRUPT, status);
        if (damaged == 2) {
            assert_non_null(strstr(joined_log_fault(&log), "is not in any readable file"));
            assert_non_null(strstr(joined_log_fault(&log), " away to start after it"));
            assert_false(joined_log_contradicts(&log));
        }
        joined_log_close(&log);
        joined_close(joined);
        flip_in_the_middle(other);
    }
}

/* A claim was tampered with, and the checksums recomputed. */
TEST(archives_that_differ_in_an_entry_are_both_reported)
{
    char one[PATH_BYTES], other[PATH_BYTES];
    empty_archives();
    write_backup(50);
    write_run(one, 11, 1, 50);
    fixture.range.data[20][RECORD_HEADER_BYTES + 12] ^= 1;
    write_run(other, 12, 15, 30);
    fixture.range.data[20][RECORD_HEADER_BYTES + 12] ^= 1;
    struct joined *joined = join();
    struct joined_log log = open_log(joined, 0);
    assert_int_equal(STATUS_CORRUPT, read_log(&log));
    assert_true(joined_log_contradicts(&log));
    assert_non_null(strstr(joined_log_fault(&log), "entry 21 of range 0 differs between "));
    assert_non_null(strstr(joined_log_fault(&log), one));
    assert_non_null(strstr(joined_log_fault(&log), other));
    joined_log_close(&log);
    joined_close(joined);
}

/* A file directly in the directory may belong to any cluster. */
TEST(files_of_other_clusters_are_skipped)
{
    char path[PATH_BYTES], moved[PATH_BYTES + 64], logged[4096];
    struct capture capture;
    empty_archives();
    write_backup(50);
    write_run(path, 11, 1, 50);
    (void)snprintf(moved, sizeof moved, "%s/%s", fixture.archives, strrchr(path, '/') + 1);
    assert_int_equal(0, rename(path, moved));
    const int fd = open(moved, O_RDWR | O_CLOEXEC);
    uint8_t head[ARCHIVE_HEAD_BYTES];
    assert_int_equal(sizeof head, pread(fd, head, sizeof head, 0));
    head[16] ^= 1; /* the cluster's id; the checksum is at the end */
    const uint64_t check = hash_bytes(head, sizeof head - 8);
    memcpy(head + sizeof head - 8, &check, 8);
    assert_int_equal(sizeof head, pwrite(fd, head, sizeof head, 0));
    assert_int_equal(0, close(fd));
    capture_begin(&capture);
    struct joined *joined = join();
    capture_end(&capture, logged, sizeof logged);
    assert_non_null(strstr(logged, "skipping an archive file"));
    struct joined_log log = open_log(joined, 0);
    assert_int_equal(50, log.state.base.index);
    joined_log_close(&log);
    joined_close(joined);
}

TEST(an_invalid_backup_is_rejected)
{
    struct joined *joined = NULL;
    struct joined_error error;
    const char *directories[] = {"/nowhere"};
    write_backup(50);
    assert_int_equal(STATUS_INVALID, joined_open(&joined, "/nowhere", NULL, 0, &error));
    assert_non_null(strstr(error.text, "/nowhere: No such file"));
    assert_int_equal(STATUS_INVALID, joined_open(&joined, "/dev/null", NULL, 0, &error));
    assert_int_equal(STATUS_INVALID, joined_open(&joined, fixture.backup, directories, 1, &error));
    assert_non_null(strstr(error.text, "/nowhere: No such file"));
    flip_in_the_middle(fixture.backup);
    assert_int_equal(0, truncate(fixture.backup, 300));
    assert_int_equal(STATUS_CORRUPT, joined_open(&joined, fixture.backup, NULL, 0, &error));
    assert_null(joined);
}
