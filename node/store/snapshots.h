/* node/store/snapshots.h -- Snapshot store: a directory with one file for each group on this node,
 * and the worker thread that writes them.
 *
 *     DATA/snapshots/GROUP-INDEX.snapshot          eight and sixteen hexadecimal digits
 *     DATA/snapshots/GROUP-INDEX.snapshot.partial  being written
 *
 * One snapshot is written at a time:
 *
 *     begin -> chunk, chunk, ... -> commit -> STORED -> keep
 *
 * The worker compresses and writes the chunks, fsyncs the file, renames it and fsyncs the
 * directory, and only then reports STORED. The caller then records the snapshot in the log store,
 * in the same write that compacts the log. Once that is durable it calls keep, which deletes the
 * group's older file. So the file that the log store refers to is complete after any crash.
 * Unreferenced files are deleted at the next start (snapshots_clean).
 *
 * A failure is reported once, as STORED with an error, and the snapshot's remaining commands are
 * ignored. STATUS_FULL: out of space; the partial file is deleted and the caller may retry.
 * STATUS_IO: a disk error, after which the caller stops the node as for a failed log write. A
 * device that lost one file's pages may have lost the log's too, and without snapshots the log
 * would fill the disk.
 *
 * Threads: call from the event-loop thread. `report` runs on the worker; it should only pass the
 * report on, and must not call this interface. */
#ifndef CAIRN_NODE_STORE_SNAPSHOTS_H
#define CAIRN_NODE_STORE_SNAPSHOTS_H

#include <stdint.h>

#include "cluster/base/status.h"
#include "node/store/snapshot_file.h"

struct snapshots;

enum snapshot_progress {
    SNAPSHOT_NEWS_WRITTEN, /* `sum.chunks` chunks have been written */
    SNAPSHOT_NEWS_STORED,  /* the snapshot is durable, or has failed */
    SNAPSHOT_NEWS_KEPT,    /* the group's older files have been deleted */
};

struct snapshot_report {
    enum snapshot_progress news;
    uint64_t number; /* counts calls of snapshots_begin(); unset for KEPT */
    struct snapshot_id id;
    struct snapshot_sum sum;
    enum status status;   /* STORED: OK, FULL, IO, NO_MEMORY */
    uint64_t duration_us; /* STORED: since begin */
    uint64_t through;     /* KEPT: as passed to snapshots_keep() */
};

typedef void snapshot_report_fn(void *context, const struct snapshot_report *report);

/* A human-readable message, set only on failure. */
struct snapshots_error {
    char text[768];
};

/* Opens the directory, creating it if needed (its parent must exist), and starts the worker.
 * Deletes nothing. STATUS_IO, STATUS_NO_MEMORY. */
MUST_USE enum status snapshots_open(struct snapshots **ret_snapshots, const char *path,
                                    snapshot_report_fn *report, void *context,
                                    struct snapshots_error *error);

/* Limits the rate of writing. Call before the first snapshot; `budget` must outlive the worker. */
struct write_budget;
void snapshots_set_budget(struct snapshots *snapshots, struct write_budget *budget);

/* Finishes a committed snapshot and discards an uncommitted one. Accepts NULL. */
void snapshots_close(struct snapshots *snapshots);

/* --- Writing ---------------------------------------------------------------------------------- */

/* Starts a snapshot. The previous one must have been reported STORED, or aborted. */
void snapshots_begin(struct snapshots *snapshots, const struct snapshot_id *id);

/* Requests archiving for the current snapshot, which must be of a replica's own state. The log
 * after entry `before` (the previous snapshot; 0 if none) is archived once the snapshot is durable
 * and before it is reported. `archive` must outlive the worker. */
struct archive;
void snapshots_archive(struct snapshots *snapshots, struct archive *archive, uint64_t before,
                       uint64_t before_term);

/* Copies and queues the current snapshot's next chunk. The caller may be at most
 * SNAPSHOT_CHUNKS_AHEAD chunks ahead of the last WRITTEN report. */
void snapshots_chunk(struct snapshots *snapshots, const void *data, uint32_t bytes);

void snapshots_commit(struct snapshots *snapshots);

/* Discards a snapshot at any stage. The log store must not refer to it. Reports about it may still
 * arrive. */
void snapshots_abort(struct snapshots *snapshots, uint32_t group, uint64_t index);

/* Returns true if the report is about the current snapshot, and that has not been aborted. */
bool snapshots_is_current(const struct snapshots *snapshots, const struct snapshot_report *report);

/* Deletes the group's older files. Call once the log store durably refers to snapshot `index` and
 * has compacted the log through `through`. Replaces a keep for the group that is still queued. */
void snapshots_keep(struct snapshots *snapshots, uint32_t group, uint64_t index, uint64_t through);

/* Returns true while a keep is queued or running. */
bool snapshots_deleting(struct snapshots *snapshots);

/* --- Startup ---------------------------------------------------------------------------------- */

/* Calls `fn` for each chunk of a stored snapshot in order, and returns its first error. The file
 * must have the size and digest in `sum`. STATUS_CORRUPT: the file is missing, damaged or a
 * different one; nothing is changed. STATUS_IO, STATUS_NO_MEMORY. */
typedef enum status snapshot_chunk_fn(void *context, uint32_t chunk, bool last, const uint8_t *data,
                                      uint32_t bytes);
MUST_USE enum status snapshots_read(struct snapshots *snapshots, const struct snapshot_id *id,
                                    const struct snapshot_sum *sum, struct snapshots_error *error,
                                    snapshot_chunk_fn *fn, void *context);

/* For backups: copies `capacity` raw bytes of a snapshot file from offset `at`, or fewer at its
 * end. Thread-safe. STATUS_NOT_FOUND: the file does not exist; STATUS_IO. */
struct snapshot_chunk {
    uint32_t group;
    uint64_t index; /* of the snapshot */
    uint64_t at;
    size_t capacity;
};
MUST_USE enum status snapshots_copy(const struct snapshots *snapshots,
                                    const struct snapshot_chunk *chunk, void *data,
                                    size_t *ret_bytes);

/* Deletes partial files, and snapshot files that `wanted` rejects. Returns their number. Call
 * before the first snapshots_begin(). */
typedef bool snapshot_wanted_fn(void *context, uint32_t group, uint64_t index);
uint32_t snapshots_clean(struct snapshots *snapshots, snapshot_wanted_fn *wanted, void *context);

#endif
