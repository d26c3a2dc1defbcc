/* node/store/store_fill.h -- Preallocation of the write-ahead log.
 *
 * A write that extends a file makes its fsync write the new length too, and the journal if there is
 * one: up to three disk round trips instead of one. So the file is extended in large steps between
 * writes, and RocksDB overwrites bytes that already exist.
 *
 * The preallocated bytes, called the fill, repeat a fixed pattern. After a power loss it shows
 * which sectors a write never reached. Zeros would be ambiguous, because damaged disks return them
 * too (store_recovery.c).
 *
 * It is used only once the directory is marked with LEVEL_WAL_PREALLOCATION, so that a node which
 * refuses to migrate leaves a log that its earlier release can read. RocksDB truncates unused fill
 * when it closes a log; after a crash, recovery does. */
#ifndef CAIRN_NODE_STORE_STORE_FILL_H
#define CAIRN_NODE_STORE_STORE_FILL_H

#include "cluster/values/levels.h"

#include <stddef.h>
#include <stdint.h>

#define STORE_FILL_BYTES (UINT32_C(256) << 10) /* bytes added per step */

/* Used by the log thread only. */
struct store_fill {
    uint64_t log;     /* number of the preallocated file; 0: none */
    size_t left;      /* bytes of fill ahead of the log */
    uint64_t version; /* as last passed to store_fill_wrote() */
};

/* Accounts for a record of `bytes` bytes written to the log in `path`, and extends the file if
 * little fill is left. A failed extension only costs time, and is retried later. `version` must
 * change at least whenever RocksDB starts a new log file. */
void store_fill_wrote(struct store_fill *fill, const char *path, uint64_t version, size_t bytes);

/* Returns the offset at which a file's trailing fill starts. Zeros after fill count as fill: they
 * are a step whose length reached the disk before its data. */
size_t store_fill_begin(const uint8_t *data, size_t size);

/* The same, rounded up to a sector boundary. Sectors are written whole, so log bytes that happen to
 * match the fill are not mistaken for it. */
size_t store_fill_sectors(const uint8_t *data, size_t size);

/* The number of bytes from `at` to the end of its sector if all of them are fill, else 0. */
size_t store_fill_rest(const uint8_t *data, size_t at, size_t size);

/* Returns true if a sector from `at` on was never written although later ones were. `size` is the
 * offset of the trailing fill. */
bool store_fill_between(const uint8_t *data, size_t at, size_t size);

#endif
