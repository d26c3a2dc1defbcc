/* Opening and closing of the log store, and its RocksDB options. */
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <limits.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cluster/base/check.h"
#include "node/store/store_format.h"
#include "node/store/store_parts.h"
#include "node/store/store_recovery.h"

#define CACHE_BYTES      (UINT32_C(4) << 20) /* only lagging followers and restarts read */
#define MEMTABLES_MAX    6                   /* they absorb a burst while the budget rises */
#define JOBS_MAX         2
#define LEVEL1_MEMTABLES 40 /* see STORE_LEVEL0_COMPACT */
#define INFO_LOG_BYTES   (UINT32_C(1) << 20)
#define INFO_LOGS_MAX    2
#define INFO_LOG_HEADER  5 /* rocksdb::InfoLogLevel::HEADER_LEVEL */
#define MANIFEST_BYTES   (UINT32_C(4) << 20)
/* RocksDB 9.10 (Debian 13) writes version 6 by default, which 7.8 (Debian 12) cannot read. */
#define TABLE_FORMAT  5
#define OWN_LOCK_NAME "cairn.lock"
#define NO_LOGS_NAME  "no-logs"
#define OPENING_BYTES (1 << 20)

/* --- The directory ---------------------------------------------------------------------------- */

static enum status io_failure(const struct store *store, const char *doing,
                              struct store_error *error)
{
    store_explain(error, "%s: %s: %s", store->path, doing, strerror(errno));
    return STATUS_IO;
}

/* A new directory is durable only after its parent has been fsynced. */
static enum status sync_parent(const struct store *store, struct store_error *error)
{
    char above[PATH_MAX];
    const int length = snprintf(above, sizeof above, "%s/..", store->path);
    if (length < 0 || (size_t)length >= sizeof above)
        return STATUS_TOO_LARGE;
    const int fd = open(above, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    const bool failed = fd < 0 || fsync(fd) != 0;
    const enum status status =
        failed ? io_failure(store, "syncing its parent directory", error) : STATUS_OK;
    if (fd >= 0)
        (void)close(fd);
    return status;
}

static enum status make_directory(const struct store *store, struct store_error *error)
{
    if (mkdir(store->path, 0750) == 0 || errno == EEXIST)
        return STATUS_OK;
    return io_failure(store, "creating the directory", error);
}

/* RocksDB takes its own lock only after we have read, and perhaps truncated, its logs. */
static enum status lock_directory(struct store *store, struct store_error *error)
{
    char name[PATH_MAX];
    const int length = snprintf(name, sizeof name, "%s/%s", store->path, OWN_LOCK_NAME);
    if (length < 0 || (size_t)length >= sizeof name)
        return STATUS_TOO_LARGE;
    store->lock_fd = open(name, O_RDWR | O_CREAT | O_CLOEXEC, 0640);
    if (store->lock_fd < 0)
        return io_failure(store, "opening its lock file", error);
    if (flock(store->lock_fd, LOCK_EX | LOCK_NB) == 0)
        return STATUS_OK;
    if (errno != EWOULDBLOCK)
        return io_failure(store, "locking it", error);
    store_explain(error, "%s is in use by another process", store->path);
    return STATUS_CONFLICT;
}

/* RocksDB writes some files on opening, and aborts the process if the disk is full. Probe for that
 * space by briefly allocating it in the lock file. */
static enum status probe_disk_space(const struct store *store, struct store_error *error)
{
    const int failed = posix_fallocate(store->lock_fd, 0, OPENING_BYTES);
    if (ftruncate(store->lock_fd, 0) != 0)
        return io_failure(store, "truncating its lock file", error);
    if (failed != ENOSPC && failed != EDQUOT)
        return STATUS_OK;
    errno = failed;
    return io_failure(store, "not enough disk space to open it", error);
}

/* --- RocksDB ---------------------------------------------------------------------------------- */

/* Entries are compact and last until the next snapshot: use few, large, uncompressed tables. */
static void set_table_options(rocksdb_options_t *options, size_t memtable_bytes)
{
    rocksdb_options_set_compression(options, rocksdb_no_compression);
    rocksdb_options_set_level0_file_num_compaction_trigger(options, STORE_LEVEL0_COMPACT);
    rocksdb_options_set_level0_slowdown_writes_trigger(options, STORE_LEVEL0_SLOW);
    rocksdb_options_set_level0_stop_writes_trigger(options, STORE_LEVEL0_STOP);
    rocksdb_options_set_max_bytes_for_level_base(options,
                                                 LEVEL1_MEMTABLES * (uint64_t)memtable_bytes);
    rocksdb_options_set_target_file_size_base(options, 2 * (uint64_t)memtable_bytes);
}

/* Uses one column family, so that a single log orders all writes. */
static void set_options(struct store *store, size_t memtable_bytes)
{
    rocksdb_options_t *options = rocksdb_options_create();
    store->options = options;
    /* Claims take priority, so compaction only gets spare CPU time. If it falls far behind, RocksDB
     * slows writes down until it catches up. */
    rocksdb_env_t *threads = rocksdb_create_default_env();
    rocksdb_env_lower_thread_pool_cpu_priority(threads);
    rocksdb_env_destroy(threads); /* only the handle */
    rocksdb_options_set_create_if_missing(options, 1);
    rocksdb_options_set_paranoid_checks(options, 1);
    /* store_recovery.c needs fresh files (a recycled log holds old records) and one write call
     * before each fsync. */
    rocksdb_options_set_recycle_log_file_num(options, 0);
    rocksdb_options_set_manual_wal_flush(options, 0);

    rocksdb_options_set_write_buffer_size(options, memtable_bytes);
    rocksdb_options_set_max_write_buffer_number(options, MEMTABLES_MAX);
    rocksdb_options_set_max_background_jobs(options, JOBS_MAX);
    rocksdb_options_set_max_open_files(options, STORE_OPEN_FILES_MAX);
    rocksdb_options_set_max_file_opening_threads(options, 1);

    set_table_options(options, memtable_bytes);

    /* Debian's RocksDB 7.8 aborts if it logs a line after one that failed, as on a full disk. So it
     * logs only its options, when it opens. Errors reach us through the calls that fail. */
    rocksdb_options_set_info_log_level(options, INFO_LOG_HEADER);
    rocksdb_options_set_max_log_file_size(options, INFO_LOG_BYTES);
    rocksdb_options_set_keep_log_file_num(options, INFO_LOGS_MAX);
    rocksdb_options_set_max_manifest_file_size(options, MANIFEST_BYTES);
    rocksdb_options_set_stats_dump_period_sec(options, 0);
    rocksdb_options_set_stats_persist_period_sec(options, 0);

    store->cache = rocksdb_cache_create_lru(CACHE_BYTES);
    store->table_options = rocksdb_block_based_options_create();
    rocksdb_block_based_options_set_block_cache(store->table_options, store->cache);
    rocksdb_block_based_options_set_format_version(store->table_options, TABLE_FORMAT);
    rocksdb_options_set_block_based_table_factory(options, store->table_options);

    store->get_options = rocksdb_readoptions_create();
    store->write_options = rocksdb_writeoptions_create();
    rocksdb_writeoptions_set_sync(store->write_options, 1);
}

/* A group's keys ascend, so each insert into the memtable can start from the group's last one
 * instead of searching. RocksDB ignores that hint if it expects concurrent writers. Version 7.8
 * also applies it to range deletions, which corrupts the memtable; 9.9 is known to be sound. */
#if ROCKSDB_MAJOR * 100 + ROCKSDB_MINOR >= 909
#define INSERT_HINT "memtable_insert_with_hint_prefix_extractor=rocksdb.CappedPrefix.5;"
#else
#define INSERT_HINT ""
#endif
static_assert(STORE_GROUP_KEY_BYTES == 5, "the prefix names the group");

/* Sets the options for which the C API has no function. */
static enum status set_named_options(struct store *store, struct store_error *error)
{
    char *message = NULL;
    rocksdb_get_options_from_string(store->options,
                                    INSERT_HINT "allow_concurrent_memtable_write=false",
                                    store->options, &message);
    if (message == NULL)
        store->env = store_env_new(store->options, store->budget, &message);
    return store_rocksdb_status(message, "configuring the log store", error);
}

/* Reads the number of the newest write in the database; 0 if none. */
static enum status read_marker(rocksdb_t *db, const char *path, uint64_t *ret_number,
                               struct store_error *error)
{
    const struct store_key key = store_key_marker();
    char *message = NULL;
    size_t size = 0;
    rocksdb_readoptions_t *options = rocksdb_readoptions_create();
    char *value = rocksdb_get(db, options, (const char *)key.bytes, key.size, &size, &message);
    rocksdb_readoptions_destroy(options);
    enum status status = store_rocksdb_status(message, path, error);
    if (status == STATUS_OK && value == NULL) {
        *ret_number = 0;
    } else if (status == STATUS_OK) {
        uint8_t marker[STORE_MARKER_BYTES] = {0};
        if (size == sizeof marker)
            memcpy(marker, value, size);
        status = store_marker_read(ret_number, marker);
        if (status != STATUS_OK)
            store_explain(error, "%s: the marker of the newest write is damaged", path);
    }
    if (value != NULL)
        rocksdb_free(value);
    return status;
}

/* A store_flushed_fn. Opens the database read-only with an empty log directory, to see only its
 * tables. */
static enum status read_flushed(const char *path, uint64_t *ret_write, struct store_error *error)
{
    char no_logs[PATH_MAX];
    const int length = snprintf(no_logs, sizeof no_logs, "%s/%s", path, NO_LOGS_NAME);
    if (length < 0 || (size_t)length >= sizeof no_logs)
        return STATUS_TOO_LARGE;
    if (mkdir(no_logs, 0750) != 0 && errno != EEXIST) {
        store_explain(error, "%s: %s", no_logs, strerror(errno));
        return STATUS_IO;
    }
    rocksdb_options_t *options = rocksdb_options_create();
    rocksdb_options_set_wal_dir(options, no_logs);
    rocksdb_options_set_max_open_files(options, STORE_OPEN_FILES_MAX);
    char *message = NULL;
    rocksdb_t *db = rocksdb_open_for_read_only(options, path, 0, &message);
    enum status status = store_rocksdb_status(message, "opening the log store's tables", error);
    if (status == STATUS_OK) {
        status = read_marker(db, path, ret_write, error);
        rocksdb_close(db);
    }
    rocksdb_options_destroy(options);
    (void)rmdir(no_logs);
    return status;
}

/* store_recovery.c has verified the logs. If it has also truncated their fill and a torn tail,
 * every remaining byte must be recovered. Otherwise those are all that RocksDB can find to skip. */
static enum status open_rocksdb(struct store *store, bool read_only, struct store_error *error)
{
    char *message = NULL;
    rocksdb_options_set_wal_recovery_mode(store->options,
                                          read_only ? rocksdb_skip_any_corrupted_records_recovery
                                                    : rocksdb_absolute_consistency_recovery);
    store->db = read_only ? rocksdb_open_for_read_only(store->options, store->path, 0, &message)
                          : rocksdb_open(store->options, store->path, &message);
    return store_rocksdb_status(message, "opening the log store", error);
}

static enum status open_database(struct store *store, bool read_only, struct store_error *error)
{
    struct store_verdict verdict;
    enum status status = read_only ? STATUS_OK : probe_disk_space(store, error);
    if (status == STATUS_OK)
        status = store_recovery_verify(store->path, read_only, read_flushed, &verdict, error);
    /* Sync even an existing directory: the process that created it may have crashed first. */
    if (status == STATUS_OK)
        status = sync_parent(store, error);
    if (status == STATUS_OK)
        status = open_rocksdb(store, read_only, error);
    if (status != STATUS_OK)
        return status;
    uint64_t newest = 0;
    status = read_marker(store->db, store->path, &newest, error);
    atomic_init(&store->durable_write, newest);
    if (status == STATUS_OK && newest < verdict.last_write) {
        store_explain(
            error,
            "%s: the log holds write %" PRIu64 ", the database only %" PRIu64
            ": rebuild this node from its peers by starting it with an empty data directory",
            store->path, verdict.last_write, newest);
        status = STATUS_CORRUPT;
    }
    return status;
}

/* --- Open and close --------------------------------------------------------------------------- */

static bool buffer_init(struct store_buffer *buffer, size_t capacity)
{
    buffer->data = malloc(capacity);
    buffer->capacity = capacity;
    return buffer->data != NULL;
}

static struct store *store_new(const struct store_settings *settings)
{
    struct store *store = calloc(1, sizeof *store);
    if (store == NULL)
        return NULL;
    const size_t capacity =
        settings->backlog_bytes_max != 0 ? settings->backlog_bytes_max : STORE_BACKLOG_BYTES;
    store->lock_fd = -1;
    store->budget = settings->budget;
    store->completed = settings->completed;
    store->context = settings->context;
    worker_init(&store->worker);
    store->path = strdup(settings->path);
    store->batch = rocksdb_writebatch_create();
    const bool made = buffer_init(&store->building, capacity) &&
                      buffer_init(&store->queued, capacity) &&
                      buffer_init(&store->writing, capacity) && store->path != NULL;
    if (!made) {
        store_close(store);
        return NULL;
    }
    return store;
}

enum status store_open(struct store **ret_store, const struct store_settings *settings,
                       struct store_error *error)
{
    CHECK(settings->path != NULL);
    CHECK(settings->completed != NULL);
    struct store *store = store_new(settings);
    if (store == NULL)
        return STATUS_NO_MEMORY;

    sigset_t before;
    worker_block_signals(&before); /* RocksDB starts threads of its own */
    set_options(store,
                settings->memtable_bytes != 0 ? settings->memtable_bytes : STORE_MEMTABLE_BYTES);
    enum status status = make_directory(store, error);
    if (status == STATUS_OK)
        status = lock_directory(store, error);
    if (status == STATUS_OK)
        status = set_named_options(store, error);
    if (status == STATUS_OK)
        status = open_database(store, settings->read_only, error);
    if (status == STATUS_OK)
        status =
            store_read_level(store, settings->level != 0 ? settings->level : LEVEL_FIRST, error);
    if (status == STATUS_OK)
        status = worker_start(&store->worker, "cairn-log", store_log_run, store);
    worker_restore_signals(&before);

    if (status != STATUS_OK) {
        store_close(store);
        return status;
    }
    *ret_store = store;
    return STATUS_OK;
}

enum status store_allow_writes(struct store *store, struct store_error *error)
{
    sigset_t before;
    rocksdb_close(store->db);
    store->db = NULL;
    worker_block_signals(&before);
    const enum status status = open_database(store, false, error);
    worker_restore_signals(&before);
    return status;
}

static void close_database(struct store *store)
{
    if (store->db != NULL)
        rocksdb_close(store->db);
    if (store->write_options != NULL)
        rocksdb_writeoptions_destroy(store->write_options);
    if (store->get_options != NULL)
        rocksdb_readoptions_destroy(store->get_options);
    if (store->options != NULL)
        rocksdb_options_destroy(store->options);
    store_env_free(store->env);
    if (store->table_options != NULL)
        rocksdb_block_based_options_destroy(store->table_options);
    if (store->cache != NULL)
        rocksdb_cache_destroy(store->cache);
    rocksdb_writebatch_destroy(store->batch);
}

void store_close(struct store *store)
{
    if (store == NULL)
        return;
    worker_stop(&store->worker);
    close_database(store);
    if (store->lock_fd >= 0)
        (void)close(store->lock_fd);
    worker_fini(&store->worker);
    free(store->building.data);
    free(store->queued.data);
    free(store->writing.data);
    free(store->path);
    free(store);
}

/* --- Space ------------------------------------------------------------------------------------ */

void store_reclaim(struct store *store, uint32_t group, uint64_t through_index)
{
    const struct store_key first = store_key_entry(group, 0);
    const struct store_key last = store_key_entry(group, through_index);
    char *message = NULL;
    rocksdb_delete_file_in_range(store->db, (const char *)first.bytes, first.size,
                                 (const char *)last.bytes, last.size, &message);
    if (message != NULL)
        rocksdb_free(message); /* retried with the next compaction */
}
