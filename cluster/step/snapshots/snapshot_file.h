/* cluster/step/snapshots/snapshot_file.h -- The one snapshot that this node writes to its disk at a
 * time.
 *
 *   IDLE -> WRITING      BEGIN, then CHUNK after CHUNK
 *   WRITING -> STORING   COMMIT
 *   STORING -> IDLE      it is stored, or it could not be
 *   WRITING -> IDLE      ABORT: its source gives up, or this node stops
 *
 * It comes from one of two sources, which are told what becomes of it: snapshots.c cuts a state of
 * this node, and snapshot_recv.c gets one from a group's leader. */
#ifndef CAIRN_CLUSTER_STEP_SNAPSHOTS_SNAPSHOT_FILE_H
#define CAIRN_CLUSTER_STEP_SNAPSHOTS_SNAPSHOT_FILE_H

#include <stdbool.h>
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
    uint64_t retry_ms; /* after a failure: none is begun before */
};

/* None is under way, and the last failure is long enough ago. */
bool snapshot_file_free(const struct cluster *cluster);
/* One from this source takes chunks. */
bool snapshot_file_takes(const struct cluster *cluster, enum snapshot_source source);

void snapshot_file_begin(struct cluster *cluster, enum snapshot_source source, uint32_t group,
                         const struct group_base *base);
/* Another chunk may go out: few are waiting for the disk. */
bool snapshot_file_has_capacity(const struct cluster *cluster);
/* `data` must last until the end of the turn. */
void snapshot_file_chunk(struct cluster *cluster, const uint8_t *data, uint32_t bytes);
void snapshot_file_commit(struct cluster *cluster);

/* Drops it, and says why. */
void snapshot_file_give_up(struct cluster *cluster, const char *why);
/* No other one of our own is begun for a while. */
void snapshot_file_rest(struct cluster *cluster);
void snapshot_file_stop(struct cluster *cluster);

void snapshot_file_written(struct cluster *cluster, const struct cluster_event *event);
MUST_USE enum status snapshot_file_stored(struct cluster *cluster,
                                          const struct cluster_event *event);

#endif
