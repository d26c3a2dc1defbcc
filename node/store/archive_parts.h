/* node/store/archive_parts.h -- Internals of the archive.
 *
 *   archive.c          lifecycle, the thread and its waiters
 *   archive_segment.c  copying one log segment from the store to a file
 *   archive_old.c      retention */
#ifndef CAIRN_NODE_STORE_ARCHIVE_PARTS_H
#define CAIRN_NODE_STORE_ARCHIVE_PARTS_H

#include "node/base/worker.h"
#include "node/store/archive.h"

#define ARCHIVE_WHY_BYTES 768

struct archive {
    char *directory, *snapshots;
    struct store *store;
    struct write_budget *budget;
    uint64_t node;
    uint32_t keep_days, patience_ms;
    uint64_t boot_us; /* archive_now_us() minus uptime; 0: unknown. Archive thread only */

    struct worker worker;           /* its mutex guards the fields below */
    struct archive_segment segment; /* queued or being written */
    bool pending;                   /* `segment` is valid */
    bool late;                      /* the waiter timed out, so the log may be compacted */
    uint64_t short_waits_until_us;  /* monotonic time until which waits are short */
    uint64_t reserve_bytes;         /* disk space to leave free */
    bool reading;                   /* a read of the store is in progress */
    bool stopped;                   /* no more reads of the store, and no waiting */
    bool over;                      /* the thread has ended */
    struct archive_measures measures;
};

struct archive_outcome {
    uint64_t bytes; /* file size; 0: there was nothing to write */
    char why[ARCHIVE_WHY_BYTES];
};

/* Archive thread only. On failure `why` describes the error. STATUS_NOT_FOUND: the store does not
 * have the entries. */
MUST_USE enum status archive_write_segment(struct archive *archive,
                                           const struct archive_segment *segment,
                                           struct archive_outcome *ret_outcome);

/* Like store_read(). STATUS_CONFLICT: the archive was stopped. */
MUST_USE enum status archive_read_store(struct archive *archive, const struct store_span *span,
                                        struct store_entries *ret_entries,
                                        struct store_error *error);

/* Returns log time: the newest stamp seen plus the time elapsed since; 0 if unknown. */
uint64_t archive_now_us(const struct archive *archive);
void archive_observe_stamp(struct archive *archive, uint64_t stamp_us);

#endif
