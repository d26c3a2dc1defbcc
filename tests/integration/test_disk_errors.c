/* Disk errors, injected into a real process's system calls. A node that cannot make its log or a
 * snapshot durable exits with 74, never retries the fsync, and loses nothing that it acknowledged.
 * A snapshot that runs out of space only fails.
 *
 * strace injects the errors, counting calls per thread; skipped (77) if it is missing or may not
 * trace. CAIRN_SEED determines delays and claims, and CAIRN_FAILURES how often the log's fsync
 * fails. */
#include <dirent.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cluster/base/rng.h"
#include "cluster/values/effects.h"
#include "node/store/snapshots.h"
#include "node/store/store.h"
#include "tests/lib/environment.h"
#include "tests/lib/exit_code.h"
#include "tests/lib/process_compare.h"
#include "tests/lib/process_single.h"
#include "tests/lib/scratch.h"
#include "tests/lib/test.h"

#define STORE_SMALL "--store-small"
#define STORE_LARGE "--store-large"
#define WRITE_LOG   "--write-log"
#define OPEN_LOG    "--open-log"
#define WRITE_TABLE "--write-table"
#define SYNCS_MIN   8 /* not counting those at startup */
#define SYNCS_MAX   80
#define WITHIN_MS   30000

static const char *own_path; /* of this program */

/* --- One snapshot, in a process of its own ---------------------------------------------------- */

struct storing {
    pthread_mutex_t mutex;
    pthread_cond_t changed;
    enum status status;
    uint32_t written; /* chunks */
    bool stored;
};

static void note(void *context, const struct snapshot_report *report)
{
    struct storing *outcome = context;
    (void)pthread_mutex_lock(&outcome->mutex);
    if (report->news == SNAPSHOT_NEWS_STORED) {
        outcome->stored = true;
        outcome->status = report->status;
    } else if (report->news == SNAPSHOT_NEWS_WRITTEN) {
        outcome->written = report->sum.chunks;
    }
    (void)pthread_cond_signal(&outcome->changed);
    (void)pthread_mutex_unlock(&outcome->mutex);
}

/* Waits until the worker can accept this chunk. Returns false if the snapshot has failed. */
static bool wait_for_capacity(struct storing *outcome, uint32_t chunk)
{
    (void)pthread_mutex_lock(&outcome->mutex);
    while (!outcome->stored && chunk - outcome->written >= SNAPSHOT_CHUNKS_AHEAD)
        (void)pthread_cond_wait(&outcome->changed, &outcome->mutex);
    const bool stored = outcome->stored;
    (void)pthread_mutex_unlock(&outcome->mutex);
    return !stored;
}

/* Five small chunks take one write each; sixteen incompressible ones trigger paced writeback. */
static void put_chunks(struct snapshots *snapshots, struct storing *outcome, bool large)
{
    static uint8_t content[SNAPSHOT_CHUNK_BYTES_MAX];
    const uint32_t chunks = large ? 16 : 5;
    struct rng rng;
    rng_init(&rng, 1);
    for (size_t i = 0; i < sizeof content; i++)
        content[i] = (uint8_t)rng_below(&rng, 256);
    for (uint32_t i = 0; i < chunks && wait_for_capacity(outcome, i); i++)
        snapshots_chunk(snapshots, content, large ? sizeof content : 12);
}

/* Stores one snapshot and exits with its status. Exit handlers are skipped, because the sanitizers'
 * final checks do not work under strace. */
[[noreturn]] static void store_one(const char *path, bool large)
{
    static struct storing outcome = {.mutex = PTHREAD_MUTEX_INITIALIZER,
                                     .changed = PTHREAD_COND_INITIALIZER};
    const struct snapshot_id id = {.cluster = 1, .node = 1, .group = 1, .index = 10, .term = 1};
    struct snapshots *snapshots = NULL;
    struct snapshots_error error;
    if (snapshots_open(&snapshots, path, note, &outcome, &error) != STATUS_OK)
        _exit(100);
    snapshots_begin(snapshots, &id);
    put_chunks(snapshots, &outcome, large);
    snapshots_commit(snapshots);
    (void)pthread_mutex_lock(&outcome.mutex);
    while (!outcome.stored)
        (void)pthread_cond_wait(&outcome.changed, &outcome.mutex);
    (void)pthread_mutex_unlock(&outcome.mutex);
    snapshots_close(snapshots);
    _exit((int)outcome.status);
}

static uint32_t count_files(const char *path)
{
    uint32_t count = 0;
    DIR *directory = opendir(path);
    assert_non_null(directory);
    const struct dirent *entry = NULL;
    while ((entry = readdir(directory)) != NULL)
        count += entry->d_name[0] != '.';
    (void)closedir(directory);
    return count;
}

/* Runs this program with failing calls, on one path or on all. `inject` has one rule, or two with a
 * space between them. Returns its exit code. */
static int run_failing(const char *inject, const char *at, const char *what, const char *path)
{
    char injection[96], second[96];
    const size_t length = strcspn(inject, " ");
    const char *arguments[13] = {"strace", "-f", "-o", "/dev/null", "-e", injection};
    size_t count = 6;
    (void)snprintf(injection, sizeof injection, "inject=%.*s", (int)length, inject);
    if (inject[length] != '\0') {
        (void)snprintf(second, sizeof second, "--inject=%s", inject + length + 1);
        arguments[count++] = second;
    }
    if (at != NULL) {
        arguments[count++] = "-P";
        arguments[count++] = at;
    }
    arguments[count++] = own_path;
    arguments[count++] = what;
    arguments[count] = path;
    return process_run(arguments);
}

struct stores {
    const char *what;
    const char *inject;
    bool in_folder; /* only calls on the snapshots' own folder fail */
};

static void assert_comes_to(const struct stores *stores, enum status status, uint32_t files)
{
    char folder[FOLDER_BYTES];
    char path[FOLDER_BYTES + 16];
    folder_make(folder, "disk");
    (void)snprintf(path, sizeof path, "%s/snapshots", folder);
    const int code =
        run_failing(stores->inject, stores->in_folder ? path : NULL, stores->what, path);
    if (code != (int)status)
        fail_msg("%s: it came to %d, not %d", stores->inject, code, (int)status);
    assert_int_equal(count_files(path), files);
    (void)folder_remove(folder);
}

static void assert_stores(const char *inject, enum status status, uint32_t files)
{
    assert_comes_to(&(struct stores){.what = STORE_SMALL, .inject = inject}, status, files);
}

static void assert_stores_large(const char *inject, enum status status, uint32_t files)
{
    assert_comes_to(&(struct stores){.what = STORE_LARGE, .inject = inject}, status, files);
}

TEST(a_snapshot_that_the_disk_refuses_leaves_nothing)
{
    assert_stores("fdatasync:error=EIO:when=2", STATUS_OK, 1); /* there is no second one */
    assert_stores("fdatasync:error=EIO:when=1", STATUS_IO, 0);
    assert_stores("renameat,renameat2:error=EIO:when=1", STATUS_IO, 0);
    /* Directory fsyncs: the main thread's first one is for the parent directory. */
    assert_stores("fsync:error=EIO:when=1", 100, 0);
    assert_stores("fsync:error=EIO:when=2", STATUS_OK, 1);
}

/* The log may refer to a snapshot only once its name is durable. */
TEST(a_snapshot_fails_if_its_name_is_not_durable)
{
    const struct stores stores = {
        .what = STORE_SMALL, .inject = "fsync:error=EIO", .in_folder = true};
    assert_comes_to(&stores, STATUS_IO, 0);
}

TEST(a_snapshot_on_a_full_disk_leaves_nothing)
{
    for (int call = 1; call <= 7; call++) { /* header, chunks, trailer */
        char inject[64];
        (void)snprintf(inject, sizeof inject, "write:error=ENOSPC:when=%d", call);
        assert_stores(inject, STATUS_FULL, 0);
    }
    assert_stores("write:error=EDQUOT:when=3", STATUS_FULL, 0);
    assert_stores("write:error=EIO:when=3", STATUS_IO, 0);
    assert_stores("write:error=EINTR:when=3", STATUS_OK, 1);
    assert_stores("fdatasync:error=ENOSPC:when=1", STATUS_FULL, 0);
}

/* A writeback error is reported only once, so the final fsync would succeed. Each call waits for
 * one portion and starts the next. */
TEST(a_writeback_error_fails_the_snapshot)
{
    for (int call = 1; call <= 5; call++) {
        char inject[64];
        (void)snprintf(inject, sizeof inject, "sync_file_range:error=EIO:when=%d", call);
        assert_stores_large(inject, STATUS_IO, 0);
    }
    assert_stores_large("sync_file_range:error=ENOSPC:when=3", STATUS_FULL, 0);
    assert_stores_large("sync_file_range:error=EDQUOT:when=3", STATUS_FULL, 0);
    assert_stores_large("sync_file_range:error=EROFS:when=3", STATUS_IO, 0);
}

TEST(a_snapshot_succeeds_where_sync_file_range_is_unsupported)
{
    assert_stores_large("sync_file_range:error=ENOSYS", STATUS_OK, 1);
    assert_stores_large("sync_file_range:error=EINVAL", STATUS_OK, 1);
    assert_stores_large("sync_file_range:error=EOPNOTSUPP", STATUS_OK, 1);
    assert_stores_large("sync_file_range:error=ESPIPE", STATUS_OK, 1);
}

/* Logs a large entry, moves it into a table, and exits with the status. */
[[noreturn]] static void write_table(const char *path)
{
    static const char data[4 << 20];
    struct store *store = NULL;
    const struct store_settings settings = scratch_settings(path);
    if (store_open(&store, &settings, NULL) != STATUS_OK)
        _exit(100);
    store_append(store, 1, 1, &(struct store_entry){1, 1, data, sizeof data}, 1);
    if (store_submit(store, 1) != STATUS_OK || store_drain(store) != STATUS_OK)
        _exit(101);
    _exit((int)store_purge(store));
}

/* The table has 32 portions. */
TEST(a_table_is_not_synced_for_each_portion_where_portions_are_unsupported)
{
    struct scratch scratch;
    scratch_init(&scratch, "table");
    assert_int_equal(run_failing("sync_file_range:error=ENOSYS fdatasync:error=EIO:when=16", NULL,
                                 WRITE_TABLE, scratch.path),
                     STATUS_OK);
    assert_int_equal(scratch_fini(&scratch), 0);
}

/* The first few calls are RocksDB's probes for support. */
TEST(a_writeback_error_fails_the_flush_and_keeps_the_log)
{
    struct scratch scratch;
    struct store_entries read;
    scratch_init(&scratch, "table");
    assert_int_equal(
        run_failing("sync_file_range:error=EIO:when=20", NULL, WRITE_TABLE, scratch.path),
        STATUS_IO);
    scratch_open(&scratch);
    assert_int_equal(store_read(scratch.store, &(struct store_span){1, 1, 1}, &read, NULL),
                     STATUS_OK);
    assert_int_equal(read.entries[0].bytes, 4 << 20);
    store_entries_free(&read);
    assert_int_equal(scratch_fini(&scratch), 0);
}

/* --- A log with a torn end -------------------------------------------------------------------- */

/* Opens the store, writes some turns, and exits with the status. */
[[noreturn]] static void write_log(const char *path, uint64_t turns)
{
    struct store *store = NULL;
    const struct store_settings settings = scratch_settings(path);
    enum status status = store_open(&store, &settings, NULL);
    for (uint64_t turn = 1; status == STATUS_OK && turn <= turns; turn++) {
        store_put_meta(store, "turn", &turn, sizeof turn);
        status = store_submit(store, turn);
        if (status == STATUS_OK)
            status = store_drain(store);
    }
    store_close(store);
    _exit((int)status);
}

static void find_log(char *path, size_t bytes, const char *folder)
{
    DIR *directory = opendir(folder);
    const struct dirent *entry = NULL;
    path[0] = '\0';
    assert_non_null(directory);
    while ((entry = readdir(directory)) != NULL) {
        const char *ending = strrchr(entry->d_name, '.');
        if (ending != NULL && strcmp(ending, ".log") == 0)
            (void)snprintf(path, bytes, "%s/%s", folder, entry->d_name);
    }
    (void)closedir(directory);
    assert_string_not_equal(path, "");
}

/* A truncated tail could reappear after a power loss, in front of later acknowledged writes. So
 * nothing is written until the truncation is durable, however often the node restarts. */
TEST(a_torn_log_tail_is_durably_truncated_before_the_store_opens)
{
    char folder[FOLDER_BYTES];
    char path[FOLDER_BYTES + 16], log[512];
    struct stat about;
    folder_make(folder, "disk");
    (void)snprintf(path, sizeof path, "%s/log", folder);
    assert_int_equal(process_run((const char *const[]){own_path, WRITE_LOG, path, NULL}), 0);
    find_log(log, sizeof log, path);
    assert_int_equal(stat(log, &about), 0);
    assert_int_equal(truncate(log, about.st_size - 3), 0);

    assert_int_equal(run_failing("ftruncate:error=EIO", log, OPEN_LOG, path), STATUS_IO);
    assert_int_equal(run_failing("fsync:error=EIO", log, OPEN_LOG, path), STATUS_IO);
    assert_int_equal(run_failing("fsync:error=EIO", log, OPEN_LOG, path), STATUS_IO);
    assert_int_equal(process_run((const char *const[]){own_path, OPEN_LOG, path, NULL}), 0);
    (void)folder_remove(folder);
}

/* --- A node ----------------------------------------------------------------------------------- */

/* With -D, the traced process stays our child. The filter stops it only at calls that may fail. */
#define STRACE_NODE                                                                                \
    "strace", "-D", "-f", "-o", "/dev/null", "--seccomp-bpf", "--trace=fdatasync,renameat,renameat2"

static const char *const frequent_snapshots[] = {"--set=disk.snapshot_bytes=4096", NULL};

/* Runs the node under load with a failing call, until it exits. The call may come before the node
 * is ready. */
static void run_until_it_stops(struct single *test, const char *inject, const char *says)
{
    char injection[96];
    (void)snprintf(injection, sizeof injection, "inject=%s", inject);
    const char *const strace[] = {STRACE_NODE, "-e", injection, NULL};
    const uint32_t said_before = process_count_said(&test->process, says);
    test->process.before = strace;
    process_launch(&test->process, frequent_snapshots);
    test->process.before = NULL;
    if (process_ready_or_exited(&test->process)) {
        load_run(&test->load, &test->process, WITHIN_MS);
        if (!process_ended(&test->process))
            fail_msg("%s: it goes on; it said: %s", inject, process_said(&test->process));
    }
    assert_int_equal(process_wait(&test->process, PROCESS_WAIT_MS), EXIT_DISK);
    load_drain(&test->load);
    if (process_count_said(&test->process, says) == said_before)
        fail_msg("%s: not '%s' in: %s", inject, says, process_said(&test->process));
}

static void check_that_nothing_is_lost(struct single *test)
{
    char digest[DIGEST_BYTES];
    process_start(&test->process);
    load_finish(&test->load, &test->process);
    compare_all(&test->players, &test->process, digest);
    process_signal(&test->process, SIGTERM);
    assert_int_equal(process_wait(&test->process, PROCESS_WAIT_MS), 0);
}

/* A power loss would remove the directory and everything in it. */
TEST_WITH(a_data_directory_whose_name_is_not_durable_is_not_used, single_setup, single_teardown)
{
    struct single *test = *state;
    const char *const strace[] = {"strace",
                                  "-D",
                                  "-f",
                                  "-o",
                                  "/dev/null",
                                  "-E",
                                  "LSAN_OPTIONS=detect_leaks=0", /* it fails under ptrace */
                                  "-P",
                                  test->process.folder,
                                  "-e",
                                  "inject=fsync:error=EIO",
                                  NULL};
    test->process.before = strace;
    process_launch(&test->process, NULL);
    assert_int_equal(process_wait(&test->process, PROCESS_WAIT_MS), EXIT_DISK);
    assert_non_null(strstr(process_said(&test->process), "cannot create the data directory"));
    test->process.before = NULL;
    process_start(&test->process);
}

/* One fsync fails and the next would succeed, so a retry would lose the pages that the kernel
 * dropped. */
TEST_WITH(a_log_that_cannot_be_synced_stops_the_node_and_loses_nothing, single_setup,
          single_teardown)
{
    struct single *test = *state;
    process_start(&test->process);
    load_put_hunt(&test->process);
    process_kill(&test->process);
    for (uint32_t i = 0; i < environment_number("CAIRN_FAILURES", 5); i++) {
        char inject[64];
        (void)snprintf(inject, sizeof inject, "fdatasync:error=EIO:when=%u",
                       (unsigned)rng_between(&test->rng, SYNCS_MIN, SYNCS_MAX));
        run_until_it_stops(test, inject, "the disk refused a write");
        check_that_nothing_is_lost(test);
    }
    assert_true(test->players.finds > 0);
}

/* Only the snapshot thread uses these rename calls. */
TEST_WITH(a_snapshot_that_cannot_be_stored_stops_the_node_and_loses_nothing, single_setup,
          single_teardown)
{
    struct single *test = *state;
    process_start(&test->process);
    load_put_hunt(&test->process);
    process_kill(&test->process);
    /* Each of the nine groups may have a snapshot due at startup; later ones need the load. */
    static const unsigned failing[] = {1, 2, 10};
    for (size_t i = 0; i < sizeof failing / sizeof failing[0]; i++) {
        char inject[64];
        (void)snprintf(inject, sizeof inject, "renameat,renameat2:error=EIO:when=%u", failing[i]);
        run_until_it_stops(test, inject, "the disk refused a snapshot");
        check_that_nothing_is_lost(test);
    }
    assert_true(test->players.finds > 0);
}

/* The snapshot is discarded and retried later; the log is kept. */
TEST_WITH(a_snapshot_on_a_full_disk_is_retried, single_setup, single_teardown)
{
    struct single *test = *state;
    const char *const strace[] = {STRACE_NODE, "-e",
                                  "inject=renameat,renameat2:error=ENOSPC:when=1", NULL};
    const uint64_t start_ms = process_now_ms();
    test->process.before = strace;
    process_launch(&test->process, frequent_snapshots);
    process_wait_ready(&test->process);
    test->process.before = NULL;
    load_put_hunt(&test->process);
    do {
        if (process_now_ms() - start_ms > WITHIN_MS)
            fail_msg("no snapshot is stored; it said: %s", process_said(&test->process));
        load_run(&test->load, &test->process, 200);
    } while (count_files(process_path(&test->process, "data/snapshots")) < 4);
    assert_non_null(strstr(process_said(&test->process), "a snapshot could not be stored"));
    process_kill(&test->process);
    load_drain(&test->load);
    check_that_nothing_is_lost(test);
}

static bool may_trace(void)
{
    const char *const arguments[] = {
        "strace", "-f", "-o", "/dev/null", "-e", "inject=fdatasync:error=EIO", "true", NULL};
    return process_run(arguments) == 0;
}

/* The entry point when this program runs itself under strace. */
[[noreturn]] static void be_child(const char *what, const char *path)
{
    if (strcmp(what, WRITE_LOG) == 0)
        write_log(path, 20);
    if (strcmp(what, OPEN_LOG) == 0)
        write_log(path, 0);
    if (strcmp(what, WRITE_TABLE) == 0)
        write_table(path);
    store_one(path, strcmp(what, STORE_LARGE) == 0);
}

int main(int argument_count, char **arguments)
{
    if (argument_count == 3)
        be_child(arguments[1], arguments[2]);
    own_path = arguments[0];
    if (!may_trace()) {
        (void)fprintf(stderr, "skipped: strace is missing or may not trace here\n");
        return EXIT_SKIPPED;
    }
    return test_run();
}
