/* cluster/ranges/range_snapshot_internal.h -- Declarations shared by range_snapshot.c and
 * range_restore.c. */
#ifndef CAIRN_CLUSTER_RANGES_RANGE_SNAPSHOT_INTERNAL_H
#define CAIRN_CLUSTER_RANGES_RANGE_SNAPSHOT_INTERNAL_H

/* These values are stored on disk. */
enum definition_role {
    DEFINITION_ACTIVE = 1,
    DEFINITION_PENDING = 2,
};

#define DEFINITION_PREFIX_BYTES (1 + 2 + 4 + 8 + 8)

#endif
