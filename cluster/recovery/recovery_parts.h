/* cluster/recovery/recovery_parts.h -- What a recovery consists of. Only for its own files.
 *
 *   recovery.c            reading the logs, and writing the states
 *   recovery_boards.c     the end of a backup's epoch
 *   recovery_choose.c     what may be done with directories
 *   recovery_conflicts.c  treasures with too many winners, because a void was lost
 *   recovery_deleted.c    hunts that one group has deleted and a stale one still has
 *   recovery_hunts.c      all groups know the same versions of hunts
 *   recovery_pauses.c     all groups agree on which hunts are paused
 *   recovery_settle.c     all epochs are closed and settled
 *   recovery_supplies.c   who gets what is left of limited treasures */
#ifndef CAIRN_CLUSTER_RECOVERY_RECOVERY_PARTS_H
#define CAIRN_CLUSTER_RECOVERY_RECOVERY_PARTS_H

#include "cluster/base/arena.h"
#include "cluster/ranges/range_state.h"
#include "cluster/recovery/recovery.h"
#include "cluster/step/snapshots/state_reader.h"
#include "cluster/system/system_state.h"
#include "cluster/values/record.h"

struct recovery {
    struct recovery_config config;
    struct settings settings; /* 0 ranges: not known yet */
    struct system_state *system;
    struct range_state *ranges[RANGES_MAX];
    struct recovered_log {
        uint64_t index, term;        /* of the last entry */
        struct replica_set replicas; /* as the log says */
        bool left;                   /* there was one */
        bool ended;                  /* the rest is of epochs that are left out */
    } logs[RECOVERY_PLACES];
    uint32_t reads; /* the place whose snapshot is being read */
    struct state_reader reader;
    struct arena arena;
    uint64_t first_epoch; /* of the new cluster */
    bool contradicts;
    uint64_t dropped[RANGES_MAX]; /* a bit for each hunt whose entries in the range's ledgers are
                                   * of a deleted hunt */
    struct recovery_conflict *conflicts;
    uint32_t conflict_count;
    uint32_t unreadable; /* the place whose new snapshot cannot be read back */
};

/* Applies one more record to a range, as its leader would have logged it. */
MUST_USE enum status recovery_apply(struct recovery *recovery, uint32_t range,
                                    struct record *record);

/* Removes deleted hunts from the groups that missed the deletion. */
MUST_USE enum status recovery_drop_deleted(struct recovery *recovery);
/* Of two hunts with one id, removes the earlier. The system group knows all hunts by now. */
MUST_USE enum status recovery_drop_namesakes(struct recovery *recovery);
MUST_USE enum status recovery_hunts(struct recovery *recovery);
/* Closes all epochs before the new cluster's first one, and settles them. */
MUST_USE enum status recovery_settle(struct recovery *recovery);
/* Both after recovery_settle. */
void recovery_pauses(struct recovery *recovery);
MUST_USE enum status recovery_find_conflicts(struct recovery *recovery);

#endif
