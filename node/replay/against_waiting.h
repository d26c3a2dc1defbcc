/* node/replay/against_waiting.h -- Claim queue of `cairn-replay --against`, which compares Cairn's
 * results with those of an external rules program. Claims wait here for its answers.
 *
 * A program that reads all input before answering leaves millions queued, so they are stored in
 * unlinked temporary files, mapped a megabyte at a time for paging out. Not thread-safe. */
#ifndef CAIRN_NODE_REPLAY_AGAINST_WAITING_H
#define CAIRN_NODE_REPLAY_AGAINST_WAITING_H

#include <stdint.h>

#include "cluster/base/ids.h"
#include "cluster/base/status.h"

/* Cairn's or the program's result for a claim. */
struct against_opinion {
    uint8_t outcome;   /* enum outcome; NONE: no opinion */
    bool has_points;   /* `points` is set */
    uint32_t treasure; /* interned name (against_texts.h), or AGAINST_TEXT_NONE */
    double points;
};

struct against_judged {
    uint64_t hlc;
    struct player_id player;
    uint32_t seq;
    uint32_t hunt; /* interned name */
    struct against_opinion cairn, other;
};

struct against_waiting {
    struct against_judged **blocks;
    uint32_t count, capacity;
    struct against_judged *spare; /* a block kept for reuse, or NULL */
    uint64_t first, end;          /* the queue holds the claims [first, end) */
    uint64_t begin;               /* number of the first claim in the first block */
};

/* Claims are numbered from 1. */
void against_waiting_init(struct against_waiting *waiting);
void against_waiting_fini(struct against_waiting *waiting);

/* Returns the directory for temporary files: $TMPDIR, or one that is usually disk-backed. */
const char *against_waiting_folder(void);

/* Appends a zeroed claim. Returns STATUS_IO with errno set if the directory is full or not
 * writable, or STATUS_NO_MEMORY. */
MUST_USE enum status against_waiting_add(struct against_waiting *waiting,
                                         struct against_judged **ret_claim);

/* Returns a queued claim. `number` must be in [first, end). */
struct against_judged *against_waiting_at(const struct against_waiting *waiting, uint64_t number);

/* Removes the first claim. */
void against_waiting_drop(struct against_waiting *waiting);

#endif
