/* cluster/snapshot/snapshot_head.h -- Snapshot head: the group, cluster and log position with which
 * every snapshot starts.
 *
 * Each group's snapshot includes the cluster settings, so that a range can be restored before the
 * system group.
 *
 * Layout: u8 kind, u32 group, the settings (values/settings.h), the base (group_base.h). */
#ifndef CAIRN_CLUSTER_SNAPSHOT_SNAPSHOT_HEAD_H
#define CAIRN_CLUSTER_SNAPSHOT_SNAPSHOT_HEAD_H

#include <stdint.h>

#include "cluster/base/bytes.h"
#include "cluster/raft/group_base.h"
#include "cluster/values/settings.h"

enum snapshot_kind {
    SNAPSHOT_RANGE = 1,
    SNAPSHOT_SYSTEM = 2,
};

struct snapshot_head {
    enum snapshot_kind kind;
    uint32_t group;
    struct settings settings;
    struct group_base base;
};

#define SNAPSHOT_HEAD_BYTES_MAX (1 + 4 + SETTINGS_BYTES + GROUP_BASE_BYTES_MAX)

void snapshot_head_put(const struct snapshot_head *head, struct writer *writer);
/* Returns false if the input is malformed. */
bool snapshot_head_take(struct snapshot_head *head, struct reader *reader);

#endif
