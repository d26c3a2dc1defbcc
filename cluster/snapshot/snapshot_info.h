/* cluster/snapshot/snapshot_info.h -- Snapshot inspection: reads metadata from the first item,
 * without restoring the state. Thread-safe. */
#ifndef CAIRN_CLUSTER_SNAPSHOT_SNAPSHOT_INFO_H
#define CAIRN_CLUSTER_SNAPSHOT_SNAPSHOT_INFO_H

#include <stdint.h>

#include "cluster/snapshot/snapshot.h"
#include "cluster/snapshot/snapshot_head.h"

struct snapshot_info {
    struct snapshot_head head;
    uint64_t digest;               /* range_state_digest, system_state_digest */
    uint64_t last_hlc, open_epoch; /* 0 for the system group */
};

/* Returns false if the item is not a valid snapshot head. */
bool snapshot_info_read(struct snapshot_info *info, const struct snapshot_item *item);

#endif
