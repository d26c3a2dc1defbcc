/* cluster/step/snapshots/snapshot_file.h -- The snapshot being written to disk. A node writes one
 * at a time.
 *
 *   IDLE -> WRITING      BEGIN, then CHUNKs
 *   WRITING -> STORING   COMMIT
 *   STORING -> IDLE      stored, or failed
 *   WRITING -> IDLE      ABORT: the source gave up, or the node is stopping
 *
 * The source is notified of the outcome. It is snapshots.c for a local snapshot, or snapshot_recv.c
 * for one from a leader. */
#ifndef CAIRN_CLUSTER_STEP_SNAPSHOTS_SNAPSHOT_FILE_H
#define CAIRN_CLUSTER_STEP_SNAPSHOTS_SNAPSHOT_FILE_H

#include <stdint.h>

#include "cluster/base/status.h"
#include "cluster/raft/group_base.h"

struct cluster;
struct cluster_event;

enum snapshot_phase {
    SNAPSHOT_IDLE,
    SNAPSHOT_WRITING,
    SNAPSHOT_STORING,
};

enum snapshot_source {
    SNAPSHOT_OF_OURS = 1,
    SNAPSHOT_OF_LEADER,
};

struct snapshot_file {
    enum snapshot_phase phase;
    enum snapshot_source source;
    uint32_t group;
    struct group_base base;
    uint32_t chunks, written;
    uint64_t retry_ms; /* the earliest start after a failure */
};

/* Returns true if a snapshot may begin: none is in progress and the backoff has passed. */
bool snapshot_file_can_begin(const struct cluster *cluster);
/* Returns true if a snapshot from this source is accepting chunks. */
bool snapshot_file_accepts_chunks(const struct cluster *cluster, enum snapshot_source source);

void snapshot_file_begin(struct cluster *cluster, enum snapshot_source source, uint32_t group,
                         const struct group_base *base);
/* Returns true if the write queue has space for another chunk. */
bool snapshot_file_has_capacity(const struct cluster *cluster);
/* `data` must last until the end of the turn. */
void snapshot_file_chunk(struct cluster *cluster, const uint8_t *data, uint32_t bytes);
void snapshot_file_commit(struct cluster *cluster);

/* Aborts the snapshot and logs the reason. */
void snapshot_file_abort(struct cluster *cluster, const char *why);
void snapshot_file_back_off(struct cluster *cluster);
void snapshot_file_stop(struct cluster *cluster);

void snapshot_file_written(struct cluster *cluster, const struct cluster_event *event);
MUST_USE enum status snapshot_file_stored(struct cluster *cluster,
                                          const struct cluster_event *event);

#endif
