/* cluster/snapshot/snapshot.h -- Snapshot framing: splits a group's state into chunks, and
 * reassembles it.
 *
 * A snapshot is a list of items in ascending section order. The state machines define their
 * contents (range_snapshot.h, system_snapshot.h). Each chunk has a sequence number and a digest of
 * itself and all earlier chunks, so a missing, damaged, reordered or foreign chunk is rejected
 * before it is parsed. The last chunk holds the count.
 *
 * Chunk layout (little-endian):
 *
 *    0  u8   version: the state's level (values/record.h), which determines all items' layouts
 *    1  u8   section
 *    2  u8   1: the item ends in this chunk; 0: it continues in the next
 *    3  u8   zero
 *    4  u32  sequence number, from 0
 *    8  u64  digest: XXH3 of bytes 0 to 7 and then of the payload, each seeded with the previous
 *            result; the initial seed is 0
 *   16       payload, at least one byte
 *
 * The last item, in SECTION_END, is the u32 number of preceding chunks. Each block of the engine's
 * lists is one item in its own chunk; other items are split when a chunk is full.
 *
 * The bytes depend only on the state and its index, never on hash table order, addresses or clocks.
 * Not thread-safe. */
#ifndef CAIRN_CLUSTER_SNAPSHOT_SNAPSHOT_H
#define CAIRN_CLUSTER_SNAPSHOT_SNAPSHOT_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/base/blob.h"
#include "cluster/base/status.h"
#include "cluster/epochs/summary.h"
#include "cluster/hunt/definition.h"
#include "cluster/hunt/engine_snapshot.h"
#include "cluster/values/effects.h"

#define SNAPSHOT_HEADER_BYTES 16

/* Far above the size of any real item, so it only bounds the memory that a corrupt one can use. */
#define SNAPSHOT_ITEM_BYTES_MAX ((size_t)1 << 30)

enum snapshot_section {
    SECTION_HEAD = 1,       /* exactly one; needed to read the rest */
    SECTION_HUNT = 2,       /* a hunt */
    SECTION_DEFINITION = 3, /* a version of a hunt */
    SECTION_PART = 4,       /* a part of an incomplete settlement */
    SECTION_SUMMARY = 5,    /* a summary of closed epochs */
    SECTION_FILES = 6,      /* the contents of one or more files */
    SECTION_LIST = 16,      /* + enum engine_list: a block of the list */
    SECTION_END = 255,
};

/* ---- Writing. */

struct snapshot_writer;

/* Creates a writer for a state at this level. Returns NULL if out of memory. */
struct snapshot_writer *snapshot_writer_new(uint32_t level);
void snapshot_writer_free(struct snapshot_writer *writer);

/* Add items in section order. `bytes` is a heap block that the writer owns, even on failure. The
 * optional definition is appended to it lazily, and must stay valid until then. A summary is
 * retained by reference. Both can return STATUS_NO_MEMORY. */
MUST_USE enum status snapshot_add(struct snapshot_writer *writer, enum snapshot_section section,
                                  uint8_t *bytes, size_t size, const struct definition *definition);
MUST_USE enum status snapshot_add_summary(struct snapshot_writer *writer, struct summary *summary);
/* Adds a file's content, which is retained by reference. It shares the item of the file before it
 * if it fits into the rest of that item's last chunk. Can return STATUS_NO_MEMORY. */
MUST_USE enum status snapshot_add_file(struct snapshot_writer *writer, struct blob *content);
/* Adds an engine's lists, after engine_cut(). They follow all other items. */
void snapshot_add_lists(struct snapshot_writer *writer, struct engine *engine);

/* Writes the next chunk into a buffer of SNAPSHOT_CHUNK_BYTES_MAX bytes. Returns its size, or 0 at
 * the end or on failure. */
uint32_t snapshot_next(struct snapshot_writer *writer, uint8_t *chunk);

/* Returns true if the writer ran out of memory. The snapshot is then unusable. */
bool snapshot_failed(const struct snapshot_writer *writer);
bool snapshot_ended(const struct snapshot_writer *writer); /* the last chunk was written */

/* ---- Reading. */

struct snapshot_reader {
    uint32_t chunks; /* so far */
    uint8_t level;   /* the same in all chunks */
    uint64_t digest;
    uint8_t section; /* of the last chunk */
    bool joining;    /* an item continues in the next chunk */
    bool ended;
    uint8_t *joined; /* its bytes so far */
    size_t joined_bytes, joined_capacity;
};

/* The item that a chunk completed. */
struct snapshot_item {
    bool whole; /* false: the item continues, and nothing else is set */
    bool ended; /* this was the last item, and no chunk is missing */
    enum snapshot_section section;
    uint32_t level;
    const uint8_t *data; /* valid until the next call */
    size_t size;
};

void snapshot_reader_init(struct snapshot_reader *reader);
void snapshot_reader_fini(struct snapshot_reader *reader);

/* Consumes the next chunk, which is untrusted. Can return STATUS_CORRUPT or STATUS_NO_MEMORY. */
MUST_USE enum status snapshot_read_chunk(struct snapshot_reader *reader, const void *chunk,
                                         size_t bytes, struct snapshot_item *ret_item);

#endif
