/* node/store/snapshot_file.h -- Snapshot file format: one group's state as LZ4-compressed chunks,
 * between a header that identifies it and a trailer that summarises it.
 *
 *     header   "CairnSnp"  version u32  group u32  cluster u64  node u64  index u64  term u64
 *              zero u64  checksum u64
 *     chunk    number u32  bytes u32  stored u32  zero u32  checksum u64
 *              then `stored` bytes: an LZ4 frame that expands to `bytes` bytes
 *     trailer  chunks u32  zero u32  bytes u64  digest u64  checksum u64  "CairnEnd"
 *
 * All little-endian. Checksums are XXH3-64. The header's covers the fields before it. A chunk's
 * covers its header and stored bytes, and is seeded with the previous checksum, so a reordered
 * chunk or one from another file is detected. The trailer's covers the fields before it, and is
 * seeded with the header's. The digest covers the uncompressed content. Nothing follows the
 * trailer.
 *
 * Archive files use the same chunks and trailer with their own header (archive_file.h).
 *
 * The reader and the writer never open, sync or close the descriptor. Not thread-safe. */
#ifndef CAIRN_NODE_STORE_SNAPSHOT_FILE_H
#define CAIRN_NODE_STORE_SNAPSHOT_FILE_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/base/status.h"

#define SNAPSHOT_FILE_HEAD_BYTES  64
#define SNAPSHOT_FILE_CHUNK_BYTES 24 /* size of a chunk's header */
#define SNAPSHOT_FILE_END_BYTES   40

/* Identifies a snapshot by the replica that it belongs to and the last entry that it includes. */
struct snapshot_id {
    uint64_t cluster, node;
    uint32_t group;
    uint64_t index, term;
};

/* Totals of a snapshot; the digest is a hash of the uncompressed content. */
struct snapshot_sum {
    uint32_t chunks;
    uint64_t content_bytes; /* before compression */
    uint64_t file_bytes;
    uint64_t digest;
};

struct snapshot_file_writer {
    int fd;
    uint32_t chunk_bytes_max;
    uint8_t *frame;      /* buffer for one stored chunk and its header */
    uint64_t head_check; /* the header's checksum */
    uint64_t check;      /* the latest checksum */
    struct snapshot_sum sum;
};

/* Writes the header. STATUS_FULL: out of disk space or quota; STATUS_IO; STATUS_NO_MEMORY. After a
 * failure, only snapshot_file_writer_fini() may be called. */
MUST_USE enum status snapshot_file_writer_init(struct snapshot_file_writer *writer, int fd,
                                               const struct snapshot_id *id);
/* The same with the caller's header and maximum chunk size. The header must end with the XXH3-64 of
 * its preceding bytes. */
MUST_USE enum status snapshot_file_writer_init_behind(struct snapshot_file_writer *writer, int fd,
                                                      const uint8_t *head, size_t head_bytes,
                                                      uint32_t chunk_bytes_max);
/* Accepts a zeroed struct. */
void snapshot_file_writer_fini(struct snapshot_file_writer *writer);

/* Writes a chunk of 1 to `chunk_bytes_max` bytes (SNAPSHOT_CHUNK_BYTES_MAX for snapshots). Fails
 * like snapshot_file_writer_init(). */
MUST_USE enum status snapshot_file_writer_chunk(struct snapshot_file_writer *writer,
                                                const void *data, uint32_t bytes);

/* Writes the trailer, and returns the totals in *ret_sum. */
MUST_USE enum status snapshot_file_writer_end(struct snapshot_file_writer *writer,
                                              struct snapshot_sum *ret_sum);

struct snapshot_file_reader {
    int fd;
    uint32_t chunk_bytes_max;
    uint64_t begins;          /* offset of the snapshot within `fd` */
    uint8_t *frame, *content; /* one chunk, compressed and uncompressed */
    uint64_t check, digest;
    uint64_t at, end_at; /* current offset; offset of the trailer */
    uint32_t chunk;      /* number of the next chunk */
    uint64_t content_bytes;
    struct snapshot_sum sum; /* from the trailer */
    const char *fault;       /* after STATUS_CORRUPT or STATUS_IO: the problem at `at` */
};

/* Reads the header and the trailer, and checks them against `id`. STATUS_CORRUPT, STATUS_IO,
 * STATUS_NO_MEMORY. After a failure, only snapshot_file_reader_fini() may be called. */
MUST_USE enum status snapshot_file_reader_init(struct snapshot_file_reader *reader, int fd,
                                               const struct snapshot_id *id);
/* The same for a snapshot of `bytes` bytes embedded in another file at offset `begins`. */
MUST_USE enum status snapshot_file_reader_init_in(struct snapshot_file_reader *reader, int fd,
                                                  uint64_t begins, uint64_t bytes,
                                                  const struct snapshot_id *id);
/* The same for a file with another header, which the caller has read and validated. `head_check` is
 * that header's checksum. */
MUST_USE enum status snapshot_file_reader_init_behind(struct snapshot_file_reader *reader, int fd,
                                                      size_t head_bytes, uint64_t head_check,
                                                      uint32_t chunk_bytes_max);
/* Accepts a zeroed struct. */
void snapshot_file_reader_fini(struct snapshot_file_reader *reader);

/* Reads the next chunk, which is valid until the next call. Reading the last one also verifies the
 * whole content against the trailer. Must not be called after the last chunk. */
MUST_USE enum status snapshot_file_reader_next(struct snapshot_file_reader *reader,
                                               const uint8_t **ret_data, uint32_t *ret_bytes);

/* Reads a file's identity from its header. STATUS_CORRUPT, STATUS_IO: see *ret_fault. */
MUST_USE enum status snapshot_file_owner(int fd, struct snapshot_id *ret_id,
                                         const char **ret_fault);

#endif
