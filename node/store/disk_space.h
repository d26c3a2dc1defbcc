/* node/store/disk_space.h -- Monitor of free disk space.
 *
 * A failed log write stops the node, so claims are rejected while there is still space for the
 * writes that continue without them: queued turns, the log's own entries (closing and settling
 * epochs), a snapshot of each current size, and RocksDB's flushes and compactions, which use space
 * before they free any. A background thread polls the file system, because that can be slow on a
 * network disk. Bytes submitted to the log since the last poll are subtracted.
 *
 * Call the functions that take a monitor from one thread. */
#ifndef CAIRN_NODE_STORE_DISK_SPACE_H
#define CAIRN_NODE_STORE_DISK_SPACE_H

#include <stdint.h>

#include "cluster/base/status.h"

struct disk_space;
struct store;

/* Returns the next value of `full`: true below the reserve, and then until a quarter more is free.
 * The hysteresis keeps it from flapping whenever RocksDB deletes a file. */
bool disk_space_is_full(bool full, uint64_t free_bytes, uint64_t reserve_bytes);

/* Monitors the file system of `path`; the first poll happens before it returns. `store` must
 * outlive the monitor. STATUS_IO: the poll failed; STATUS_NO_MEMORY. */
MUST_USE enum status disk_space_start(struct disk_space **ret_space, const char *path,
                                      struct store *store);
/* Accepts NULL. */
void disk_space_stop(struct disk_space *space);

/* Returns the estimated bytes available to this user; UINT64_MAX if there is no limit. */
uint64_t disk_space_left(struct disk_space *space);

/* Returns true once a poll has found that the path no longer exists. */
bool disk_space_is_gone(struct disk_space *space);

#endif
