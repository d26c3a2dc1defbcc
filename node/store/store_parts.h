/* node/store/store_parts.h -- Internals of the log store (store.h). */
#ifndef CAIRN_NODE_STORE_STORE_PARTS_H
#define CAIRN_NODE_STORE_STORE_PARTS_H

#include <rocksdb/c.h>
#include <stdatomic.h>

#include "node/base/worker.h"
#include "node/store/store.h"
#include "node/store/store_env.h"
#include "node/store/store_fill.h"
#include "node/store/store_pace.h"

/* Level 0 tables overlap, as each holds all groups, so a compaction rewrites every live entry. It
 * is put off until snapshots have replaced most of them: RocksDB starts it at this many tables, or
 * when they are as large as level 1 may be. That size is therefore above the log that 16 ranges
 * write between snapshots. It then needs room for both levels, which the default
 * disk.reserve_bytes leaves. */
#define STORE_LEVEL0_COMPACT 48
#define STORE_LEVEL0_SLOW    128
#define STORE_LEVEL0_STOP    160

/* One or more turns' operations, in order. Allocated once; untouched pages use no memory. */
struct store_buffer {
    uint8_t *data;
    size_t used;
    size_t capacity;
    uint64_t write_seq; /* of the newest turn */
    uint64_t turns;
    uint8_t level;   /* the directory's new level; 0: unchanged */
    bool overflowed; /* an operation did not fit: the turn is incomplete */
};

struct store {
    char *path;
    int lock_fd; /* holds the directory lock; -1: none */
    rocksdb_t *db;
    struct store_env *env;
    struct write_budget *budget;
    rocksdb_options_t *options;
    rocksdb_cache_t *cache;
    rocksdb_block_based_table_options_t *table_options;
    rocksdb_readoptions_t *get_options;
    rocksdb_writeoptions_t *write_options;
    void (*completed)(void *context, uint64_t write_seq, enum status status);
    void *context;

    struct store_buffer building;       /* event-loop thread only */
    struct store_buffer writing;        /* log thread only */
    rocksdb_writebatch_t *batch;        /* log thread only */
    struct store_pace pace;             /* log thread only */
    struct store_fill fill;             /* log thread only */
    uint64_t version;                   /* of RocksDB's set of files; log thread only */
    uint32_t backlog;                   /* store_table_backlog() then; log thread only */
    atomic_uint_fast64_t durable_write; /* the watermark; incremented by the log thread */
    atomic_uint_fast64_t not_before_us; /* store_delay() */
    atomic_uint_fast32_t level;         /* the directory's durable level */
    atomic_bool lacked_descriptors;     /* the cause of the failed write */
    uint8_t next_level; /* the level including pending turns; event-loop thread only */

    struct worker worker; /* the log thread; its mutex guards the fields below */
    struct store_buffer queued;
    size_t writing_bytes; /* size of the write in progress */
    uint64_t submitted;   /* total bytes submitted */
    uint64_t turns;
    uint64_t writes;
    uint64_t bytes;
    bool busy; /* a write or its `completed` callback is in progress */
    bool dead;
};

/* Reads the directory's level from the open database. STATUS_UNSUPPORTED: it is above `known`.
 * STATUS_CORRUPT; STATUS_IO. */
MUST_USE enum status store_read_level(struct store *store, uint32_t known,
                                      struct store_error *error);

/* The log thread's main function; the database must be open. Writes all submitted turns before it
 * returns. */
void store_log_run(void *context);

/* Returns how far flushes and compactions are behind, from 0 to WRITE_RATE_BACKLOG_MAX, given the
 * memtables that await a flush and the tables in level 0. */
uint32_t store_backlog_step(uint64_t memtables, uint64_t level0_files);
uint32_t store_table_backlog(struct store *store);

/* Parses the total write stall time from "rocksdb.dbstats". Returns false, leaving *ret_us
 * unchanged, if it is not there. */
bool store_stall_us(const char *statistics, uint64_t *ret_us);

/* `error` may be NULL. */
void store_explain(struct store_error *error, const char *format, ...) PRINTF_LIKE(2, 3);

/* Converts a RocksDB error message to a status, and frees it. NULL gives STATUS_OK. */
enum status store_rocksdb_status(char *message, const char *doing, struct store_error *error);

#endif
