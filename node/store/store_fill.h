/* node/store/store_fill.h -- The log's file is longer than the log.
 *
 * A write that makes a file longer costs its sync a second trip to the disk, for the length, and a
 * third one where a file system keeps a journal. So the file is made longer in large steps, between
 * two writes, and RocksDB's log then goes over bytes that are there already.
 *
 * These bytes are a word again and again. After a power loss it tells which sectors a write has
 * not reached: zeros, which damaged disks give too, would leave that open (store_recovery.c).
 *
 * Programs before level 5 take the word for damage, so only directories that are closed to them
 * have it. RocksDB cuts off what is left of it when it closes a log, and the recovery does where
 * nobody closed it. */
#ifndef CAIRN_NODE_STORE_STORE_FILL_H
#define CAIRN_NODE_STORE_STORE_FILL_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define STORE_FILL_LEVEL 5
#define STORE_FILL_BYTES (UINT32_C(256) << 10) /* a step */

/* What the log thread remembers. */
struct store_fill {
    uint64_t log;     /* the file that has the fill; 0: none */
    size_t left;      /* bytes of fill ahead of the log */
    uint64_t version; /* as of the last call */
};

/* A record of so many bytes was written to the log of the database in this directory. Adds a step
 * where few are left; one that fails is tried again later, and costs nobody anything but time.
 * `version` changes at least whenever RocksDB starts a new log file. */
void store_fill_wrote(struct store_fill *fill, const char *path, uint64_t version, size_t bytes);

/* How many bytes of a file there are before the fill that it ends with. Zeros after fill count as
 * fill: they are a step whose length reached the disk before its bytes did. */
size_t store_fill_begin(const uint8_t *data, size_t size);

/* The same up to the end of a sector, since sectors are written whole: a byte of the log that looks
 * like the fill behind it is not taken for that. */
size_t store_fill_sectors(const uint8_t *data, size_t size);

/* The number of bytes from `at` to the end of its sector if all of them are fill, else 0. */
size_t store_fill_rest(const uint8_t *data, size_t at, size_t size);

/* Was a sector from `at` on never written to, although what follows it was? `size` is where the
 * fill at the file's end begins. */
bool store_fill_between(const uint8_t *data, size_t at, size_t size);

#endif
