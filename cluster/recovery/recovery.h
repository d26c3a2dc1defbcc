/* cluster/recovery/recovery.h -- A new cluster of what is left of one whose majority is gone for
 * good.
 *
 * Nothing can be committed any more by then, and what was acknowledged last may be on one disk
 * only. So of each group the newest log of all that are left is taken, whole: an entry that is not
 * known to be committed may be an acknowledged claim, and a claim that nobody was told of does no
 * harm. Then the groups are made to fit each other again, since one may lack what others have
 * heard of it already:
 *   - a hunt that one group has deleted is deleted in all (recovery_deleted.c);
 *   - versions of hunts, and pauses, that one group knows are known to all;
 *   - every epoch up to the last stamp is closed and settled, by what is left (recovery_settle.c),
 *     and what was kept of them goes, or it would be taken for divergence;
 *   - ranges of which nothing is left begin empty.
 * The new cluster has another id, a first epoch after every stamp that was seen, terms, indexes and
 * replica numbers above all that were seen, and one member: the node whose directory it is written
 * to. All others join it, empty. A node of the old cluster that comes back is told by the new one
 * (step/nodes/starting.h), and stays out.
 *
 * recovery_choose says what may be done with directories, as a function of what they say. Then the
 * logs that it chose are read, the system group's first, and recovery_finish makes the states that
 * recovery_snapshot gives out. The directory changes with one write, which is the caller's. One
 * thread. */
#ifndef CAIRN_CLUSTER_RECOVERY_RECOVERY_H
#define CAIRN_CLUSTER_RECOVERY_RECOVERY_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/base/status.h"
#include "cluster/hunt/engine.h"
#include "cluster/raft/group_base.h"
#include "cluster/snapshot/snapshot.h"
#include "cluster/values/log_entry.h"
#include "cluster/values/settings.h"

/* The system group's place is behind those of all ranges that there can be. */
#define RECOVERY_SYSTEM RANGES_MAX
#define RECOVERY_PLACES (RANGES_MAX + 1)

/* --- What may be done ------------------------------------------------------------------------- */

/* How far a group's log goes; zeros: there is none. */
struct recovery_log {
    uint64_t term;  /* the highest that the replica has heard of */
    uint64_t index; /* of the last entry, in the log or in the snapshot */
    uint64_t last_term;
};

/* What a data directory says. */
struct recovery_directory {
    uint64_t cluster; /* 0: none */
    uint64_t node;
    uint64_t made_of; /* the cluster that this one was recovered from; 0: it was founded */
    struct recovery_log logs[RECOVERY_PLACES];
};

enum recovery_verdict {
    RECOVERY_POSSIBLE,
    RECOVERY_EMPTY,   /* a directory belongs to no cluster */
    RECOVERY_DONE,    /* the first one was recovered from the cluster of another one */
    RECOVERY_FOREIGN, /* a directory is of another cluster than the first one */
    RECOVERY_TWICE,   /* a directory is of the same node as an earlier one */
    RECOVERY_NOTHING, /* none of them has a log */
};

struct recovery_choice {
    enum recovery_verdict verdict;
    uint32_t at;                      /* the directory that is why */
    uint32_t newest[RECOVERY_PLACES]; /* the directory with the group's newest log; their count:
                                       * none has it */
    struct recovery_log above[RECOVERY_PLACES]; /* the highest term and index of any */
};

/* The new cluster is written to the first directory. */
void recovery_choose(const struct recovery_directory *const *directories, uint32_t count,
                     struct recovery_choice *ret_choice);

/* --- Doing it --------------------------------------------------------------------------------- */

struct recovery;

struct recovery_config {
    uint64_t cluster;      /* the new one's id */
    struct member self;    /* its first member */
    uint64_t last_epoch;   /* what ranges have logged in later ones is left out; 0: nothing is */
    uint64_t first_epoch;  /* that of the new cluster, or an earlier one */
    uint64_t index_secret; /* as in cluster_config */
};

/* NULL: no memory. */
struct recovery *recovery_new(const struct recovery_config *config);
void recovery_free(struct recovery *recovery);

/* The settings as a data directory has stored them. STATUS_CORRUPT: they differ from those that are
 * known already. */
MUST_USE enum status recovery_stored_settings(struct recovery *recovery,
                                              const struct settings *settings);

/* A chunk of a group's snapshot, in order, and then its entries; first the system group's, where it
 * is left. STATUS_CORRUPT: it is no log of ours; STATUS_NOT_FOUND: nothing tells the cluster's
 * settings, without which a range that has no snapshot cannot be read; STATUS_NO_MEMORY. */
MUST_USE enum status recovery_chunk(struct recovery *recovery, uint32_t place, const uint8_t *data,
                                    uint32_t bytes);
MUST_USE enum status recovery_entry(struct recovery *recovery, uint32_t place, uint64_t index,
                                    const struct log_entry *entry);

/* Members whose directories are not among these nodes', and so are lost. Where nothing is left of
 * the system group, they have no names. Returns how many there are. */
uint32_t recovery_lost(const struct recovery *recovery, const uint64_t *nodes, uint32_t count,
                       struct member lost[NODES_MAX]);

/* These nodes are a majority of the voters of each group that was read: they can go on as they are.
 */
bool recovery_needless(const struct recovery *recovery, const uint64_t *nodes, uint32_t count);

/* Of a range that was read up to `last_epoch`: a digest of its boards at the end of that epoch
 * (ranges/range_backup.h). Before recovery_finish. STATUS_NOT_FOUND: nothing is there, or the epoch
 * cannot be closed before it is known which version of a hunt judges the next one;
 * STATUS_NO_MEMORY. */
MUST_USE enum status recovery_boards(struct recovery *recovery, uint32_t range,
                                     uint64_t *ret_digest);

/* NULL: nothing tells. */
const struct settings *recovery_settings(const struct recovery *recovery);

/* The newest stamp of a range; 0: nothing is left of it. */
uint64_t recovery_stamp(const struct recovery *recovery, uint32_t range);

/* Players of all ranges, once for each hunt. */
uint64_t recovery_players(const struct recovery *recovery);

/* Makes the new cluster's states, and checks that a node can read the snapshot of each; `above` is
 * the choice's. STATUS_NOT_FOUND, as above; STATUS_CORRUPT; STATUS_NO_MEMORY. */
MUST_USE enum status recovery_finish(struct recovery *recovery,
                                     const struct recovery_log above[RECOVERY_PLACES]);

/* The place whose snapshot failed that check; RECOVERY_PLACES: none did. */
uint32_t recovery_unreadable(const struct recovery *recovery);

/* A limited treasure of which an award was voided, as some range knows, and stands again because
 * the void itself is lost. It is not awarded again until enough of its awards are voided. */
struct recovery_conflict {
    uint16_t hunt, treasure;
    struct name hunt_id, treasure_id;
    uint32_t lost_voids;
    uint32_t winner_count;
    struct engine_award *winners; /* that stand, by rising place */
};
/* The recovery's, by rising (hunt, treasure). After recovery_finish. */
const struct recovery_conflict *recovery_conflicts(const struct recovery *recovery,
                                                   uint32_t *ret_count);

/* Ledgers contradicted each other: nobody has won what was pending. After recovery_finish. */
bool recovery_contradicts(const struct recovery *recovery);
/* The level that the directory is to be marked with. */
uint32_t recovery_level(const struct recovery *recovery);

/* A group's state as a snapshot at *ret_base, its only replica being ours; one at a time. After
 * recovery_finish. STATUS_NO_MEMORY. */
MUST_USE enum status recovery_snapshot(struct recovery *recovery, uint32_t place,
                                       struct group_base *ret_base,
                                       struct snapshot_writer **ret_writer);
void recovery_snapshot_end(struct recovery *recovery, uint32_t place,
                           struct snapshot_writer *writer);

#endif
