/* cluster/step/snapshots/backup.h -- What a backup needs of this node: for a while the groups take
 * no snapshots, so that what is stored stays as it is. It is bounded in time, which each question
 * of the backup renews, and in log that waits for it. */
#ifndef CAIRN_CLUSTER_STEP_SNAPSHOTS_BACKUP_H
#define CAIRN_CLUSTER_STEP_SNAPSHOTS_BACKUP_H

#include <stdbool.h>
#include <stdint.h>

struct cluster;
struct cluster_event;

struct backup_hold {
    uint64_t until_us; /* monotonic; 0: there is none */
};

/* EVENT_BACKUP. */
void backup_hold(struct cluster *cluster);

/* EVENT_BACKED_UP: it stands in the system group's log, so every node tells the same of it, also
 * when those that gave the backup are gone. */
void backup_taken(struct cluster *cluster, const struct cluster_event *event);

/* A group takes no snapshot although one is due: with `bytes` of log behind its last one, where
 * `least` make it due. */
bool backup_holds(const struct cluster *cluster, uint64_t bytes, uint64_t least);

#endif
