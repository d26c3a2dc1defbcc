/* cluster/step/snapshots/snapshot_policy.h -- The decision whether a group takes a local snapshot.
 *
 * A snapshot is due when the log since the last one is:
 *
 *   large   the configured size or that of the last snapshot, whichever is larger, so that busy
 *           groups write no more in snapshots than in the log
 *   long    up to SNAPSHOT_EPOCHS_MAX epochs. An idle range logs few bytes, but a restart replays
 *           every epoch
 *   old     only with an archive, which receives the log at each snapshot
 *
 * A backup or a snapshot transfer holds the log, and a due snapshot waits. Both holds end at the
 * same size of the log, so a transfer is never aborted for a snapshot that a backup then defers.
 * A purge (purge.h) can override them earlier. */
#ifndef CAIRN_CLUSTER_STEP_SNAPSHOTS_SNAPSHOT_POLICY_H
#define CAIRN_CLUSTER_STEP_SNAPSHOTS_SNAPSHOT_POLICY_H

#include <stdint.h>

#define SNAPSHOT_EPOCHS_MAX 4096

/* The holds end when the log is this multiple of "large", or of `hold_bytes` if that is more. */
#define SNAPSHOT_HOLD_FACTOR 4

/* The need of a purge for a snapshot, by rising urgency. */
enum purge_need {
    PURGE_NOT_DUE,
    PURGE_DUE,
    PURGE_OVERRIDES_BACKUP,
    PURGE_OVERRIDES_TRANSFER, /* and a backup */
};

struct snapshot_facts {
    /* Since the last snapshot. */
    bool applied; /* any entry */
    bool sent;    /* the state was transferred to another replica */
    uint64_t log_bytes;
    uint64_t epochs; /* 0 in the system group, which logs nothing per epoch */
    uint64_t age_us;

    uint64_t last_bytes; /* the size of the last snapshot */
    enum purge_need purge;
    bool backup, transfer; /* the holds */

    uint32_t range, ranges; /* ranges 0: the system group */
    struct snapshot_limits {
        uint64_t log_bytes;
        uint64_t age_us;     /* 0: no archive */
        uint32_t epochs;     /* SNAPSHOT_EPOCHS_MAX, except in tests */
        uint32_t hold_bytes; /* SNAPSHOT_LOG_BYTES, except in tests */
    } limits;
};

enum snapshot_decision {
    SNAPSHOT_WAIT,
    SNAPSHOT_START,
    SNAPSHOT_ABORT_AND_START, /* aborts the transfer */
};

enum snapshot_decision snapshot_policy(const struct snapshot_facts *facts);

#endif
