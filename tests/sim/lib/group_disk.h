/* tests/sim/lib/group_disk.h -- A simulated disk for one replica's log, which loses unsynced writes
 * in a crash.
 *
 * Writes are queued by `write_seq`. A sync covers whole turns, in order. */
#ifndef CAIRN_TESTS_SIM_LIB_GROUP_DISK_H
#define CAIRN_TESTS_SIM_LIB_GROUP_DISK_H

#include <stdint.h>

#include "cluster/values/effects.h"

struct group_disk_log {
    struct log_entry *entries; /* entries[i] has index i + 1; owns the data */
    uint64_t count, capacity;
    struct hard_state hard_state;
    bool compacted; /* the group has dropped a prefix, which is kept here */
};

struct group_disk_write {
    struct effect effect;      /* HARD_STATE, TRUNCATE, APPEND or COMPACT */
    struct log_entry *entries; /* copies */
};

struct group_disk_read {
    bool waiting;
    uint64_t first, last, due_ms;
    uint32_t bytes_max;
};

struct group_disk {
    struct group_disk_log durable;
    struct group_disk_write *writes;
    uint32_t write_count, write_capacity;
    uint64_t sync_due_ms;    /* valid while writes are queued */
    uint64_t sync_write_seq; /* the last `write_seq` that sync covers */
    uint32_t sync_ms_min, sync_ms_max;
    bool held; /* stalled: syncs nothing */
    struct group_disk_read read;
};

void group_disk_init(struct group_disk *disk);
void group_disk_fini(struct group_disk *disk);

/* Queues a HARD_STATE, TRUNCATE, APPEND or COMPACT. */
void group_disk_write(struct group_disk *disk, const struct effect *effect);

/* Makes all writes up to the `write_seq` durable. */
void group_disk_sync(struct group_disk *disk, uint64_t write_seq);

/* Discards all unsynced writes. */
void group_disk_lose(struct group_disk *disk);

/* Returns NULL if the entry is not on disk. */
const struct log_entry *group_disk_entry(const struct group_disk *disk, uint64_t index);

#endif
