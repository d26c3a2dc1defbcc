/* Removal of deleted entries from RocksDB's files. A deletion only adds a tombstone. The entry
 * stays in the write-ahead log until its memtable is flushed, and then in a table until that is
 * compacted. The other files hold no values. */
#include <dirent.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "node/store/store_parts.h"

/* rocksdb::BottommostLevelCompaction::kForceOptimized: rewrite the last level too, except for the
 * tables that this compaction has written. */
#define BOTTOMMOST_FORCE 3

/* A compaction may move a table without rewriting it, or miss one that was being written. */
#define COMPACTIONS_MAX 3

/* RocksDB compacts a large store in steps, and frees the input of each. */
#define STEP_BYTES_MAX (UINT64_C(1) << 30)

/* The numbers of one kind of file. `lowest` ignores empty files, because RocksDB keeps a log that
 * was empty when it opened. UINT64_MAX and 0 if there is none. */
struct file_numbers {
    uint64_t lowest, highest;
};

struct store_files {
    struct file_numbers logs, tables;
};

static bool is_empty(DIR *directory, const char *name)
{
    struct stat about;
    return fstatat(dirfd(directory), name, &about, 0) == 0 && about.st_size == 0;
}

static bool list_files(const struct store *store, struct store_files *ret_files)
{
    *ret_files = (struct store_files){.logs.lowest = UINT64_MAX, .tables.lowest = UINT64_MAX};
    const struct dirent *entry = NULL;
    DIR *directory = opendir(store->path);
    if (directory == NULL)
        return false;
    while ((entry = readdir(directory)) != NULL) {
        char *ending = NULL;
        const uint64_t number = strtoull(entry->d_name, &ending, 10);
        const bool is_log = strcmp(ending, ".log") == 0;
        if (number == 0 || (!is_log && strcmp(ending, ".sst") != 0))
            continue;
        struct file_numbers *numbers = is_log ? &ret_files->logs : &ret_files->tables;
        if (number < numbers->lowest && !is_empty(directory, entry->d_name))
            numbers->lowest = number;
        if (number > numbers->highest)
            numbers->highest = number;
    }
    (void)closedir(directory);
    return true;
}

/* A compaction that runs out of space would fail the next write, and so stop the node. */
static bool has_space(struct store *store)
{
    struct store_measures measures;
    store_measure(store, &measures);
    const uint64_t tables =
        measures.table_bytes < STEP_BYTES_MAX ? measures.table_bytes : STEP_BYTES_MAX;
    return measures.disk_free_bytes >=
           2 * (tables + measures.memtable_bytes) + STORE_MEMTABLE_BYTES;
}

static enum status flush(struct store *store)
{
    char *message = NULL;
    rocksdb_flushoptions_t *options = rocksdb_flushoptions_create();
    rocksdb_flushoptions_set_wait(options, 1);
    rocksdb_flush(store->db, options, &message);
    rocksdb_flushoptions_destroy(options);
    return store_rocksdb_status(message, "flushing the log store", NULL);
}

static void compact(struct store *store)
{
    rocksdb_compactoptions_t *options = rocksdb_compactoptions_create();
    rocksdb_compactoptions_set_exclusive_manual_compaction(options, 0);
    rocksdb_compactoptions_set_bottommost_level_compaction(options, BOTTOMMOST_FORCE);
    rocksdb_compact_range_opt(store->db, options, NULL, 0, NULL, 0);
    rocksdb_compactoptions_destroy(options);
}

/* The C API does not return a compaction's result, and a reader keeps replaced tables alive. So
 * success is judged by the files, whose numbers only increase. */
enum status store_purge(struct store *store)
{
    struct store_files flushed, left;
    if (!has_space(store))
        return STATUS_FULL;
    const enum status status = flush(store);
    if (status != STATUS_OK)
        return status;
    if (!list_files(store, &flushed))
        return STATUS_IO;
    for (int i = 0; i < COMPACTIONS_MAX; i++) {
        compact(store);
        if (!list_files(store, &left))
            return STATUS_IO;
        if (left.logs.lowest >= flushed.logs.highest && left.tables.lowest > flushed.tables.highest)
            return STATUS_OK;
    }
    return STATUS_CONFLICT;
}

void store_purge_stop(struct store *store)
{
    rocksdb_disable_manual_compaction(store->db);
}
