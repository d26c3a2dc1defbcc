/* node/store/store.h -- Log store: the entries, term and vote of every Raft group on this node, and
 * the node's metadata, in one RocksDB database.
 *
 * The event-loop thread builds a turn (an atomic write batch) with the calls below and passes it to
 * store_submit(). The log thread writes all queued turns as one record with one fsync (group
 * commit), then calls `completed(context, write_seq, status)` once with the highest `write_seq` of
 * that write. Turns become durable in submission order. Within a turn, operations apply in call
 * order: a truncation followed by an append at the same index leaves the new entry.
 *
 * After a failed write or fsync the store is dead: `completed` is called once with the error, and
 * later submissions are rejected. An fsync is never retried, because the kernel may have dropped
 * the dirty pages and would report the retry as a success.
 *
 * store_open() rejects a database with a damaged write-ahead log: see store_recovery.c.
 *
 * Threads: building, submitting and closing are for the event-loop thread. Reads, store_backlog(),
 * store_submitted_bytes(), store_durable_write(), store_level() and store_measure() are
 * thread-safe. Read callbacks run on the caller's thread. `completed` runs on the log thread; it
 * should only pass the result on, and must not call this interface. */
#ifndef CAIRN_NODE_STORE_STORE_H
#define CAIRN_NODE_STORE_STORE_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/base/status.h"

struct store;
struct write_budget;

#define STORE_BACKLOG_BYTES  (UINT32_C(32) << 20) /* default limit on queued bytes */
#define STORE_MEMTABLE_BYTES (UINT32_C(8) << 20)
#define STORE_OPEN_FILES_MAX 256 /* RocksDB's descriptors */
#define STORE_LEVEL_MAX      255
#define STORE_META_NAME_MAX  32 /* characters */
#define STORE_META_BYTES_MAX 1024
#define STORE_BOOT_NAME      "boot" /* metadata key of the boot number (turn/identity.h) */

struct store_settings {
    const char *path;         /* directory, created if missing (but not its parent); copied */
    size_t backlog_bytes_max; /* limit for one turn, and for all queued; 0: the default */
    size_t memtable_bytes;    /* 0: the default */
    uint32_t level;           /* the highest level that this program supports; 0: LEVEL_FIRST */
    bool read_only;           /* no file changes, and no turns, until store_allow_writes() */
    struct write_budget
        *budget; /* for flushes and compactions, notified of each write; may be NULL */
    void (*completed)(void *context, uint64_t write_seq, enum status status);
    void *context;
};

/* A human-readable message, set only on failure. */
struct store_error {
    char text[512];
};

/* Verifies the write-ahead log, then opens or creates the database.
 * - STATUS_UNSUPPORTED: the directory is marked with a level that this program does not support.
 * - STATUS_CONFLICT: it is already open, in this process or another.
 * - STATUS_CORRUPT: stored data is damaged; nothing was changed on disk.
 * - STATUS_IO, STATUS_NO_MEMORY. */
MUST_USE enum status store_open(struct store **ret_store, const struct store_settings *settings,
                                struct store_error *error);

/* Reopens a read-only store for writing, and keeps its lock meanwhile. Nothing may be reading it.
 * Fails like store_open(), and the store can then only be closed. */
MUST_USE enum status store_allow_writes(struct store *store, struct store_error *error);

/* Writes all submitted turns and closes the store. Discards an unsubmitted turn. Accepts NULL. */
void store_close(struct store *store);

/* --- Building a turn. Data is copied; store_submit() reports overflow; indexes start at 1. ---- */

struct store_entry {
    uint64_t term;
    uint8_t type;
    const void *data; /* NULL only when bytes is 0 */
    size_t bytes;     /* below 2^32 */
};

/* Stores Raft's term and vote, creating the group if needed. `replica` is our Raft id in it. */
void store_hard_state(struct store *store, uint32_t group, uint64_t term, uint64_t vote,
                      uint64_t replica);

/* Appends entries first_index, first_index + 1, ... They must directly follow the group's last
 * entry or compaction point: after a restart, a gap counts as corruption. */
void store_append(struct store *store, uint32_t group, uint64_t first_index,
                  const struct store_entry *entries, size_t count);

/* Deletes the entries from this index on. */
void store_truncate(struct store *store, uint32_t group, uint64_t from_index);

/* Reference to a durable snapshot file. At startup a group loads it, then the entries after it. */
struct store_snapshot {
    uint64_t index, term; /* the last entry included; index 0: no snapshot */
    uint64_t bytes;       /* file size */
    uint64_t digest;      /* hash of its uncompressed content */
};

struct store_compaction {
    uint64_t through; /* the last entry to delete; 0: none */
    struct store_snapshot snapshot;
};

/* Records the group's snapshot and deletes entries that it replaces. `through` is at most the
 * snapshot's index, which may be past the last entry if the leader sent it. Neither decreases. */
void store_compact(struct store *store, uint32_t group, const struct store_compaction *compaction);

/* Deletes a group's entries, hard state and snapshot reference. */
void store_drop(struct store *store, uint32_t group);

/* Stores a small named value, such as the node id. `name`: 1 to STORE_META_NAME_MAX characters. */
void store_put_meta(struct store *store, const char *name, const void *value, size_t bytes);

/* Queues the turn for writing. `write_seq` must be greater than all earlier ones.
 * - STATUS_FULL: the queue is full, which an empty queue never is. The turn is kept and may grow;
 *   submit it again after a completion.
 * - STATUS_TOO_LARGE: the turn alone exceeds backlog_bytes_max. Part of it is lost, so the store is
 *   dead from here on.
 * - STATUS_IO: the store is dead. */
MUST_USE enum status store_submit(struct store *store, uint64_t write_seq);

/* Keeps the next write from starting before this monotonic time, which must be near, because more
 * turns are expected that can share its fsync. */
void store_delay(struct store *store, uint64_t until_us);

/* Returns the bytes submitted but not durable. Apply backpressure before they reach the limit. */
size_t store_backlog(struct store *store);

/* Returns the total bytes submitted since store_open(). Thread-safe. */
uint64_t store_submitted_bytes(struct store *store);

/* Blocks until every submitted turn is durable and reported. For startup and shutdown only.
 * STATUS_IO: the store is dead. */
MUST_USE enum status store_drain(struct store *store);

/* Returns true if a write failed because a file could not be opened for lack of descriptors.
 * Thread-safe. */
bool store_lacked_descriptors(const struct store *store);

/* --- Watermark -----------------------------------------------------------------------------------
 *
 * Writes are numbered, and each stores its number. The number increases with every durable write,
 * also across restarts, and decreases only if the directory is replaced by an older copy. Two
 * copies of a directory count on independently from the same number. */

/* Returns the number of the last durable write; 0 if none. One atomic load; thread-safe. */
uint64_t store_durable_write(const struct store *store);

/* --- Directory level -----------------------------------------------------------------------------
 *
 * A program that skipped unknown records would silently diverge from the other replicas. So before
 * a newer record is written, the directory is marked with the level needed to read it, and
 * store_open() fails in programs below that level. The mark never decreases. */

/* Returns the durable mark, from 1 to STORE_LEVEL_MAX. One atomic load; thread-safe. */
uint32_t store_level(const struct store *store);

/* Adds the mark to the turn; it takes effect once that is durable. A lower level is ignored.
 * STATUS_CORRUPT, STATUS_IO: cannot read the boot number, which carries the mark. */
MUST_USE enum status store_put_level(struct store *store, uint32_t level);

/* --- Reading. Only durable data is visible. --------------------------------------------------- */

/* STATUS_NOT_FOUND; STATUS_TOO_LARGE: more than `capacity`; STATUS_CORRUPT; STATUS_IO. */
MUST_USE enum status store_get_meta(struct store *store, const char *name, void *value,
                                    size_t capacity, size_t *ret_bytes);

struct store_group {
    uint32_t group;
    uint64_t term;
    uint64_t vote;
    uint64_t replica;
    uint64_t compacted_through; /* entries start after this index; 0: never compacted */
    struct store_snapshot snapshot;
};

/* Calls `fn` for each group in ascending order, and returns its first error. STATUS_CORRUPT;
 * STATUS_IO. */
MUST_USE enum status
store_each_group(struct store *store, struct store_error *error,
                 enum status (*fn)(void *context, const struct store_group *group), void *context);

/* Calls `fn` for each entry of a group after its compaction point, and returns its first error.
 * Verifies every checksum and that no index is missing. `entry` is valid only during the call. */
MUST_USE enum status
store_restore(struct store *store, const struct store_group *group, struct store_error *error,
              enum status (*fn)(void *context, uint64_t index, const struct store_entry *entry),
              void *context);

struct store_span {
    uint32_t group;
    uint64_t first_index;
    size_t bytes_max; /* limit on data; the first entry is returned even if larger */
};

/* Entries first_index, first_index + 1, ... Their data is 8-byte aligned. */
struct store_entries {
    struct store_entry *entries;
    size_t count;
    void *block; /* holds the data */
};

/* Reads consecutive entries up to the span's limit. STATUS_NOT_FOUND: the first one does not exist;
 * STATUS_CORRUPT; STATUS_IO; STATUS_NO_MEMORY. */
MUST_USE enum status store_read(struct store *store, const struct store_span *span,
                                struct store_entries *ret_entries, struct store_error *error);
void store_entries_free(struct store_entries *entries);

/* --- Space ------------------------------------------------------------------------------------ */

/* Deletes the table files that hold only compacted entries; RocksDB's own compaction reclaims the
 * rest. Call once store_compact() is durable. Takes a few milliseconds; thread-safe. */
void store_reclaim(struct store *store, uint32_t group, uint64_t through_index);

/* Rewrites the store so that no file holds an entry whose deletion was durable before the call.
 * Blocks while all live entries are copied; reads and writes continue. Any one thread.
 * - STATUS_FULL: there is too little free space to try.
 * - STATUS_CONFLICT: an old file is still in use, or store_purge_stop() was called.
 * - STATUS_IO, STATUS_CORRUPT. */
MUST_USE enum status store_purge(struct store *store);

/* Interrupts store_purge(), and makes later calls fail. Thread-safe. */
void store_purge_stop(struct store *store);

/* --- Metrics ---------------------------------------------------------------------------------- */

struct store_measures {
    uint64_t backlog_bytes;
    uint64_t turns;              /* made durable since startup */
    uint64_t writes;             /* synced writes that carried them */
    uint64_t bytes;              /* of those writes, before RocksDB's framing */
    uint64_t memtable_bytes;     /* memory used by memtables */
    uint64_t memtables;          /* awaiting flush; writes slow down at 5 (of 6) */
    uint64_t level0_files;       /* in RocksDB's level 0; too many slow writes down */
    uint64_t table_bytes;        /* size of all table files */
    uint64_t disk_free_bytes;    /* available to this user */
    uint64_t table_memory_bytes; /* memory used by open table files */
    bool stalled;                /* RocksDB is delaying or stopping writes */
    uint64_t stalled_us;         /* total stall time since startup */
};

void store_measure(struct store *store, struct store_measures *ret_measures);

#endif
