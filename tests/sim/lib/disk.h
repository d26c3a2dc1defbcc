/* tests/sim/lib/disk.h -- A simulated node's disk: durable state and pending writes.
 *
 * Turns become durable in order. A crash keeps the synced turns and a random prefix of the others,
 * which were written but not yet reported. A turn is atomic, like a write batch of the real store.
 *
 * Snapshots are files beside the log (disk_snapshot.h). One is durable once stored, and takes
 * effect when a turn's COMPACT names it. Compacted entries are hidden from the node but kept here,
 * because the model reads whole logs. */
#ifndef CAIRN_TESTS_SIM_LIB_DISK_H
#define CAIRN_TESTS_SIM_LIB_DISK_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/base/rng.h"
#include "cluster/cluster.h"
#include "cluster/values/effects.h"
#include "cluster/values/log_entry.h"

struct disk_group {
    uint32_t group;
    struct hard_state hard_state;
    struct log_entry *entries; /* index 1 is entries[0]; the disk owns the data. Entries that an
                                  installed snapshot skipped are empty */
    uint32_t count, capacity;
    uint64_t compacted;      /* entries up to this one are hidden from the node */
    uint64_t snapshot_index; /* of the current snapshot; 0: none */
};

struct disk_snapshot;

struct disk_turn;

struct disk {
    struct disk_group *groups;
    uint32_t group_count;
    struct disk_turn *first, **end; /* not durable yet */
    struct disk_turn *open;         /* being built */
    size_t turn_bytes_max;          /* entry bytes in the largest turn so far */
    uint32_t adopted;               /* snapshots installed from other replicas */
    uint64_t writes;                /* durable turns */
    uint64_t unchecked;             /* `writes` at a start that peers have not verified */
    struct cluster_directory marks; /* from REMEMBER; `write` is unused */
    struct disk_snapshot *snapshots;
    uint32_t level; /* level marker; 0: unmarked */
};

void disk_init(struct disk *disk);
void disk_fini(struct disk *disk);

/* Opens the disk for a starting node and returns the directory's metadata. */
struct cluster_directory disk_open(struct disk *disk);

/* Copies the durable state of `from` to `disk`, which must be initialised. */
void disk_copy(struct disk *disk, const struct disk *from);

/* Adds a HARD_STATE, APPEND, TRUNCATE, COMPACT, DROP, MARK or REMEMBER to the current turn. The
 * data is copied. */
void disk_add(struct disk *disk, const struct effect *effect);

/* Ends the turn; its writes become durable at `done_us`. Returns false if the turn is empty or has
 * only writes that are deferred to the next one. */
bool disk_submit(struct disk *disk, uint64_t write_seq, uint64_t done_us);

/* Returns true if a truncation of the group is pending, so that some stored entries are
 * obsolete. */
bool disk_truncates(const struct disk *disk, uint32_t group);

/* Returns when the next turn becomes durable, or UINT64_MAX if none is pending. */
uint64_t disk_next_us(const struct disk *disk);

/* Makes all due turns durable. Returns their highest `write_seq`, or 0 if none was due. */
uint64_t disk_sync(struct disk *disk, uint64_t now_us);

void disk_crash(struct disk *disk, struct rng *rng);

/* Simulates a crash that loses every unsynced turn. */
void disk_lose(struct disk *disk);

/* Drops a group's last entry although it was synced, which a correct disk never does. */
void disk_forget(struct disk_group *group);

/* Returns NULL if the disk has no such group. */
struct disk_group *disk_find(const struct disk *disk, uint32_t group);

#endif
