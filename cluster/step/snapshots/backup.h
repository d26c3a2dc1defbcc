/* cluster/step/snapshots/backup.h -- The backup hold, which defers snapshots so that stored data
 * stays unchanged while a backup reads it. It is limited by a timeout, which each backup request
 * renews, and by log growth (snapshot_policy.h). */
#ifndef CAIRN_CLUSTER_STEP_SNAPSHOTS_BACKUP_H
#define CAIRN_CLUSTER_STEP_SNAPSHOTS_BACKUP_H

#include <stdint.h>

struct cluster;
struct cluster_event;

struct backup_hold {
    uint64_t until_us;    /* monotonic; 0: no hold */
    uint64_t purge_epoch; /* of the latest EVENT_BACKUP */
};

/* Handles EVENT_BACKUP. */
void backup_hold(struct cluster *cluster, uint64_t purge_epoch);

bool backup_holds(const struct cluster *cluster);

/* Returns true if a backup is waiting for a snapshot that purges the removals from epoch `first`
 * up to, but excluding, `end` (purge.h). */
bool backup_awaits_purge(const struct cluster *cluster, uint64_t first, uint64_t end);

/* Handles EVENT_BACKED_UP. The backup is recorded in the system log, so that every node reports it
 * even if the nodes that served it are gone. */
void backup_record(struct cluster *cluster, const struct cluster_event *event);

#endif
