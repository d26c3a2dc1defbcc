/* cluster/snapshot/snapshot_info.h -- What a snapshot says of the state in it, without restoring
 * it: its first item is enough. Pure; any thread. */
#ifndef CAIRN_CLUSTER_SNAPSHOT_SNAPSHOT_INFO_H
#define CAIRN_CLUSTER_SNAPSHOT_SNAPSHOT_INFO_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/snapshot/snapshot.h"
#include "cluster/snapshot/snapshot_head.h"

struct snapshot_info {
    struct snapshot_head head;
    uint64_t digest;               /* range_state_digest, system_state_digest */
    uint64_t last_hlc, open_epoch; /* of a range; 0: of the system group */
};

/* False: it is no first item of a snapshot. */
bool snapshot_info_read(struct snapshot_info *told, const struct snapshot_item *item);

#endif
