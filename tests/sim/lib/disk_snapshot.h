/* tests/sim/lib/disk_snapshot.h -- Snapshot files on a simulated node's disk.
 *
 * Chunks accumulate in a temporary file. Some time after COMMIT the file becomes durable and STORED
 * is reported, unless the disk is full. A crash loses every snapshot that was not stored, and also
 * stored ones that no durable COMPACT names, since a real node deletes those at startup. */
#ifndef CAIRN_TESTS_SIM_LIB_DISK_SNAPSHOT_H
#define CAIRN_TESTS_SIM_LIB_DISK_SNAPSHOT_H

#include "cluster/cluster.h"
#include "tests/sim/lib/disk.h"

struct disk_chunk {
    uint8_t *data;
    uint32_t bytes;
};

struct disk_snapshot {
    struct disk_snapshot *next;
    uint32_t group;
    uint64_t index, term;
    struct disk_chunk *chunks;
    uint32_t count, capacity;
    uint32_t written; /* chunks reported as written */
    bool committed, stored;
    bool full;        /* will fail for lack of space */
    uint64_t done_us; /* when the next report is due */
};

/* Adds a BEGIN, CHUNK, COMMIT or ABORT. It completes at `done_us`, or fails for lack of space if
 * `full`. */
void disk_snapshot_add(struct disk *disk, const struct effect *effect, uint64_t done_us, bool full);

/* Call with each effect of the core before passing it to the disk. Checks that exactly the
 * snapshots of the core's own state are flagged as such, because the log below them is archived.
 * Below a leader's snapshot, which is ahead of the applied index, the log may hold entries that
 * were never committed. */
void disk_snapshot_check(const struct cluster *core, const struct effect *effect);

/* Returns when the next report is due, or UINT64_MAX if none is pending. */
uint64_t disk_snapshot_next_us(const struct disk *disk);

/* Produces the WRITTEN or STORED event that is due. Returns false if there is none. */
bool disk_snapshot_due(struct disk *disk, uint64_t now_us, struct cluster_event *ret_event);

/* Returns NULL if there is no such snapshot. */
struct disk_snapshot *disk_snapshot_find(const struct disk *disk, uint32_t group, uint64_t index);
bool disk_snapshot_stored(const struct disk *disk, uint32_t group, uint64_t index);

/* Copies the stored snapshots. */
void disk_snapshots_copy(struct disk *disk, const struct disk *from);

/* These drop, respectively, a group's older snapshots, those that a crash loses, and all. */
void disk_snapshots_before(struct disk *disk, uint32_t group, uint64_t index);
void disk_snapshots_crash(struct disk *disk);
void disk_snapshots_clear(struct disk *disk);

/* Returns true if these bytes are in a snapshot, or in an entry that has not been compacted. */
bool disk_holds(const struct disk *disk, const void *needle, size_t bytes);

#endif
