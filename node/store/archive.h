/* node/store/archive.h -- Log archive: keeps the entries that snapshots have replaced for
 * `keep_days`, so that cairn-replay can read them. archive_folder.h describes the layout.
 *
 * Once a snapshot of a replica's own state is durable, and before that is reported, the snapshot
 * thread submits the log segment that it replaces (archive_add). Archiving resumes after the
 * group's newest entry in the directory, so it needs no other state, and it fills a gap while the
 * store still has the entries. Snapshots received from a leader are not archived: the replica's log
 * below them may hold entries that were never committed.
 *
 * A replay needs an initial state, so each run (a gapless sequence of one group's files) starts
 * with the preceding snapshot, hard-linked or copied; a run that starts at entry 1 needs none. A
 * new run starts after a gap, and after archive_run_us(). A run is deleted as a whole as soon as a
 * claim in it could be `keep_days` old. Runs of other nodes and clusters in the same directory are
 * deleted too, by the retention recorded in their files, since a node that is gone cannot do it.
 * Age is measured by the stamps in the logs, which a quorum agreed on: a wrong clock at startup
 * would otherwise delete everything.
 *
 * Claims never wait for the archive. A snapshot waits at most `patience_ms`; after one timeout,
 * snapshots wait only briefly until a segment has been written or an hour has passed. A dedicated
 * thread does the writing, so a hung archive disk blocks nothing else. The archive does not use the
 * disk space reserved for the log. Failures are logged with their cause, and counted.
 *
 * Threads: archive_measure() is thread-safe, archive_add() takes one caller at a time, and the rest
 * is for the owner's thread. */
#ifndef CAIRN_NODE_STORE_ARCHIVE_H
#define CAIRN_NODE_STORE_ARCHIVE_H

#include <stdint.h>

#include "cluster/base/status.h"
#include "node/store/snapshot_file.h"
#include "node/store/store.h"

#define ARCHIVE_PATIENCE_MS 60000
#define ARCHIVE_DAY_US      (UINT64_C(86400) * 1000000)

struct archive;

struct archive_settings {
    const char *directory; /* must exist; both paths are copied */
    const char *snapshots; /* the node's snapshot directory */
    struct store *store;
    struct write_budget *budget; /* may be NULL */
    uint64_t node;               /* this node's id */
    uint32_t keep_days;          /* above 0 */
    uint32_t patience_ms;        /* 0: ARCHIVE_PATIENCE_MS */
    uint64_t newest_us; /* newest stamp in the node's logs; if 0, nothing expires until a stamp has
                           been archived */
};

/* Returns the maximum duration of a run, and so the maximum age of a group's snapshot: a day, or
 * less with a short retention. */
uint64_t archive_run_us(uint32_t keep_days);

/* Starts the thread, which first deletes expired files. A missing directory is not an error, as it
 * may appear later. STATUS_NO_MEMORY; STATUS_IO: cannot start the thread. */
MUST_USE enum status archive_open(struct archive **ret_archive,
                                  const struct archive_settings *settings);

/* Sets the free disk space below which nothing is written. */
void archive_reserve(struct archive *archive, uint64_t free_bytes);

/* Releases waiters and stops reading the store. Accepts NULL. */
void archive_stop(struct archive *archive);
/* Call after archive_stop(), once no thread calls archive_add(). Accepts NULL. Returns false if the
 * thread hangs on its disk, and so may yet use the budget. */
bool archive_close(struct archive *archive);

/* The part of a log that a snapshot replaces. */
struct archive_segment {
    struct snapshot_id id;        /* the new snapshot, already durable */
    uint64_t before, before_term; /* last entry of the group's previous snapshot, which still
                                     exists; 0: the log starts at entry 1 */
};

/* Blocks until the segment has been written, has failed or has timed out. */
void archive_add(struct archive *archive, const struct archive_segment *segment);

struct archive_measures {
    uint64_t files, bytes; /* written since startup */
    uint64_t gaps;         /* segments that could not be written when submitted */
    bool failing;          /* the last segment failed, or the directory is unreadable */
};
void archive_measure(struct archive *archive, struct archive_measures *ret_measures);

/* Arguments of archive_remove_old(). */
struct archive_retention {
    const char *directory;
    uint64_t node;                /* `keep_days` applies to this node's folders only */
    uint32_t keep_days;           /* the current setting */
    uint64_t now_us;              /* by the logs' stamps, not the wall clock */
    bool (*go_on)(void *context); /* called before each run; false stops; may be NULL */
    void *context;
};

/* Deletes expired files of all nodes, and abandoned partial files; *ret_removed is their number.
 * STATUS_IO (see errno): the directory is unreadable, or a file could not be deleted. */
MUST_USE enum status archive_remove_old(const struct archive_retention *look,
                                        uint32_t *ret_removed);

#endif
