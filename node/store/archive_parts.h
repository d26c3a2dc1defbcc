/* node/store/archive_parts.h -- What the files of the archive share. Not for others.
 *
 *   archive.c           life, the thread, and who waits for it
 *   archive_segment.c     one piece of a log, from the store to its file
 *   archive_old.c       what goes */
#ifndef CAIRN_NODE_STORE_ARCHIVE_PARTS_H
#define CAIRN_NODE_STORE_ARCHIVE_PARTS_H

#include "node/base/worker.h"
#include "node/store/archive.h"

#define ARCHIVE_WHY_BYTES 768

struct archive {
    char *directory, *snapshots;
    struct store *store;
    uint64_t node;
    uint32_t keep_days, patience_ms;
    uint64_t boot_us; /* the logs' time less that since the machine's start; 0: not known. The
                       * thread's */

    struct worker worker;           /* its mutex guards what follows */
    struct archive_segment segment; /* that is to be written, or is */
    bool ordered;                   /* there is one */
    bool late;                      /* nobody waits for it any more: its log may go */
    uint64_t hurry_us;              /* until then, by the monotonic clock, nobody waits for long */
    uint64_t reserve_bytes;         /* stay free */
    bool reading;                   /* the store */
    bool stopped;                   /* it must not be read any more, and nobody waits */
    bool over;                      /* the thread has ended */
    struct archive_measures measures;
};

/* What became of a piece. */
struct archive_outcome {
    uint64_t bytes; /* of the file; 0: there was nothing to write */
    char why[ARCHIVE_WHY_BYTES];
};

/* The archive's thread. Any status but STATUS_OK: `why` is a part of a sentence. STATUS_NOT_FOUND:
 * the store does not have that log. */
MUST_USE enum status archive_write_segment(struct archive *archive,
                                           const struct archive_segment *segment,
                                           struct archive_outcome *ret_outcome);

/* As store_read. STATUS_CONFLICT: the archive was stopped. */
MUST_USE enum status archive_read_store(struct archive *archive, const struct store_span *span,
                                        struct store_entries *ret_entries,
                                        struct store_error *error);

/* The time by the stamps in the logs; 0: not known. It runs on from the newest that was seen. */
uint64_t archive_now_us(const struct archive *archive);
void archive_saw(struct archive *archive, uint64_t stamp_us);

#endif
