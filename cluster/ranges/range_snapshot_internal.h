/* cluster/ranges/range_snapshot_internal.h -- The start of a SECTION_DEFINITION item in a range's
 * snapshot (range_snapshot.h), shared by its writer and its reader. */
#ifndef CAIRN_CLUSTER_RANGES_RANGE_SNAPSHOT_INTERNAL_H
#define CAIRN_CLUSTER_RANGES_RANGE_SNAPSHOT_INTERNAL_H

/* Whether a hunt version is in effect or still to come. These values are stored on disk. */
enum definition_role {
    DEFINITION_ACTIVE = 1,
    DEFINITION_PENDING = 2,
};

/* u8 role, u16 hunt, u32 version, u64 promise, u64 first active epoch, u32 resumed. */
#define DEFINITION_PREFIX_BYTES (1 + 2 + 4 + 8 + 8 + 4)

#endif
