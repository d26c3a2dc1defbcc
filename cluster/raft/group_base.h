/* cluster/raft/group_base.h -- Snapshot metadata: the last entry that a snapshot includes, and the
 * group's configuration at that point.
 *
 * Layout (little-endian): u64 index, u64 term, u64 index of the configuration's CHANGE, u32 size of
 * its payload, the payload (replica_set.h). */
#ifndef CAIRN_CLUSTER_RAFT_GROUP_BASE_H
#define CAIRN_CLUSTER_RAFT_GROUP_BASE_H

#include <stdint.h>

#include "cluster/base/bytes.h"
#include "cluster/raft/replica_set.h"

struct group_base {
    uint64_t index, term;    /* 0: no snapshot */
    uint64_t replicas_index; /* at most index */
    struct replica_set replicas;
};

#define GROUP_BASE_BYTES_MAX (3 * 8 + 4 + REPLICA_SET_BYTES_MAX)

void group_base_put(const struct group_base *base, struct writer *writer);

/* Returns false if the input is malformed or out of range. */
bool group_base_take(struct group_base *base, struct reader *reader);

#endif
