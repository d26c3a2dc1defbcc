/* cluster/step/replicas/restore.h -- What was stored, at the start. */
#ifndef CAIRN_CLUSTER_STEP_REPLICAS_RESTORE_H
#define CAIRN_CLUSTER_STEP_REPLICAS_RESTORE_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/base/status.h"
#include "cluster/step/snapshots/state_reader.h"
#include "cluster/values/settings.h"

struct cluster;
struct restored_chunk;
struct restored_group;

struct restoring {
    struct settings settings; /* that the snapshots name; 0 ranges: none did */
    uint64_t stamp;           /* the newest */
    /* The snapshot that is being read. */
    uint32_t group;
    uint64_t bytes;
    struct state_reader reader;
};

MUST_USE enum status restore_snapshot(struct cluster *cluster, const struct restored_chunk *chunk);
MUST_USE enum status restore_group(struct cluster *cluster, const struct restored_group *restored);
void restore_free(struct cluster *cluster);

/* STATUS_CORRUPT: a snapshot named other settings. */
MUST_USE enum status restore_agree(struct cluster *cluster, const struct settings *settings);

#endif
