/* node/store/archive.h -- The archive that a node writes: the log that its snapshots have replaced,
 * for some days more. archive_folder.h says where and how it lies.
 *
 * When a snapshot of a replica's own state is on the disk, and before anybody hears of that, the
 * snapshots' worker hands in the part of the log that it replaces (archive_add). It goes on from
 * the newest entry that the directory has of the group; so nothing has to be remembered elsewhere,
 * and what was missed is made up for while the store still has it. Snapshots that came from a
 * leader are not for here: below them a replica may have entries that were never committed.
 *
 * A replay needs a state to begin with. So a run of files begins with the group's snapshot before
 * them, which is linked, or copied, beside them; without one where the log has just begun. Another
 * run begins where entries are missing, and after archive_run_us. A run's files go together, as
 * soon as a claim in it could be `keep_days` old. Those of other nodes and clusters in the same
 * directory go too, when their writers have promised it: a node that is gone removes nothing
 * itself. How old something is follows from the stamps in the logs, which a quorum agreed on, and
 * not from the node's clock: one that is wrong at the start would remove everything.
 *
 * Claims never wait for it. Snapshots do, `patience_ms` at most; after that not again until a piece
 * was written, or an hour is over. A thread of its own does the writing; where the directory's disk
 * blocks, that thread waits, and nobody else. Nor does it take the room that is kept for the log.
 * What could not be written is logged with its cause and counted.
 *
 * Threads: archive_measure is for any; archive_add for one at a time; the rest for the owner. */
#ifndef CAIRN_NODE_STORE_ARCHIVE_H
#define CAIRN_NODE_STORE_ARCHIVE_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/base/status.h"
#include "node/store/snapshot_file.h"
#include "node/store/store.h"

#define ARCHIVE_PATIENCE_MS 60000
#define ARCHIVE_DAY_US      (UINT64_C(86400) * 1000000)

struct archive;

struct archive_settings {
    const char *directory; /* it exists; copied, as the next one is */
    const char *snapshots; /* where the node's snapshots lie */
    struct store *store;
    uint64_t node;        /* this one's id */
    uint32_t keep_days;   /* above 0 */
    uint32_t patience_ms; /* 0: ARCHIVE_PATIENCE_MS */
    uint64_t newest_us;   /* the newest stamp in the node's logs; 0: there is none yet, and nothing
                           * is old until one was archived */
};

/* How long a run may be, and so how old a group's snapshot: a day, or less where little is kept. */
uint64_t archive_run_us(uint32_t keep_days);

/* Starts the thread, which first removes what is old. A directory that is missing is no failure: it
 * may come. STATUS_NO_MEMORY; STATUS_IO: there is no thread to be had. */
MUST_USE enum status archive_open(struct archive **ret_archive,
                                  const struct archive_settings *settings);

/* From now on nothing is written with less than this free on the directory's disk. */
void archive_reserve(struct archive *archive, uint64_t free_bytes);

/* From now on nothing is waited for, and the store is not read any more. Accepts NULL. */
void archive_stop(struct archive *archive);
/* After archive_stop, when nobody calls archive_add any more. Accepts NULL. */
void archive_close(struct archive *archive);

/* What a snapshot replaces. */
struct archive_segment {
    struct snapshot_id id;        /* the snapshot, which is durable */
    uint64_t before, before_term; /* the last entry of the group's snapshot before it, which is
                                   * there, too; 0: none, the log begins with entry 1 */
};

/* Comes back when the piece is written, or could not be, or takes too long. */
void archive_add(struct archive *archive, const struct archive_segment *segment);

struct archive_measures {
    uint64_t files, bytes; /* written since the start */
    uint64_t gaps;         /* pieces that could not be written when it was their time */
    bool failing;          /* the newest piece could not be, or the directory cannot be read */
};
void archive_measure(struct archive *archive, struct archive_measures *ret_measures);

struct archive_look {
    const char *directory;
    uint64_t node;                /* whose folders go by `keep_days`; others by their own */
    uint32_t keep_days;           /* as it is set now */
    uint64_t now_us;              /* by the stamps in the logs */
    bool (*go_on)(void *context); /* asked before each run, whose log is opened; may be NULL */
    void *context;
};

/* Removes what this node, or whoever else wrote it, may not keep any longer, and what was left
 * unfinished; *ret_removed: how many files. STATUS_IO: the directory cannot be read, or not all of
 * that could be removed; errno says why. */
MUST_USE enum status archive_remove_old(const struct archive_look *look, uint32_t *ret_removed);

#endif
