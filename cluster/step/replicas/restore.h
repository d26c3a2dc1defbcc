/* cluster/step/replicas/restore.h -- Loading stored snapshots and log entries at start-up. */
#ifndef CAIRN_CLUSTER_STEP_REPLICAS_RESTORE_H
#define CAIRN_CLUSTER_STEP_REPLICAS_RESTORE_H

#include <stdint.h>

#include "cluster/base/status.h"
#include "cluster/step/snapshots/state_reader.h"
#include "cluster/values/settings.h"

struct cluster;
struct restored_chunk;
struct restored_group;

struct restoring {
    struct settings settings; /* from the snapshots; 0 ranges: none yet */
    uint64_t stamp;           /* the newest restored */
    /* The snapshot that is being read. */
    uint32_t group;
    uint64_t bytes;
    struct state_reader reader;
};

MUST_USE enum status restore_snapshot(struct cluster *cluster, const struct restored_chunk *chunk);
MUST_USE enum status restore_group(struct cluster *cluster, const struct restored_group *restored);
void restore_free(struct cluster *cluster);

/* Returns STATUS_CORRUPT if a snapshot had different settings. */
MUST_USE enum status restore_agree(struct cluster *cluster, const struct settings *settings);

#endif
