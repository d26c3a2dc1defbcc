/* node/store/archive_file.h -- Archive file format: the committed entries `first` to `last` of one
 * group's log.
 *
 *     header  "CairnLog"  version u32  group u32  cluster u64  node u64  first u64  last u64
 *             term_before u64  last_term u64  begins_us u64  keep_days u32  zero u32  checksum u64
 *     chunks of at most ARCHIVE_CHUNK_BYTES, and a trailer, as in snapshot_file.h
 *
 * The chunks form one byte stream, so an entry can span chunks:
 *
 *     entry   term u64  type u8  zeros u8[3]  bytes u32  data, zero-padded to a multiple of 8
 *
 * All little-endian. Two files of a group are contiguous if the later one's `first` follows the
 * earlier one's `last`, and its `term_before` equals that one's `last_term`. Files may come from
 * different nodes and may overlap, in which case the shared entries are equal. archive_folder.h
 * describes file names and where a replay can start.
 *
 * A reader uses about 130 KB, and more only while it holds a larger entry. Readers and writers are
 * not thread-safe. */
#ifndef CAIRN_NODE_STORE_ARCHIVE_FILE_H
#define CAIRN_NODE_STORE_ARCHIVE_FILE_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/base/status.h"
#include "cluster/values/log_entry.h"
#include "node/store/snapshot_file.h"

#define ARCHIVE_HEAD_BYTES  88
#define ARCHIVE_CHUNK_BYTES (UINT32_C(64) << 10)

struct archive_head {
    uint64_t cluster, node; /* the cluster, and the node that wrote the file */
    uint32_t group;         /* a range, or GROUP_SYSTEM */
    uint32_t keep_days;     /* the writer's retention setting */
    uint64_t first, last;   /* entry indexes, inclusive */
    uint64_t term_before;   /* term of the entry before `first`; 0 if `first` is 1 */
    uint64_t last_term;     /* term of entry `last` */
    uint64_t begins_us;     /* lower bound of its claims' stamps, in Unix microseconds */
};

/* --- Writing. Fails like snapshot_file_writer_init(). ----------------------------------------- */

struct archive_writer {
    struct snapshot_file_writer file;
    uint8_t *chunk; /* the chunk being filled */
    uint32_t used;
    struct archive_head head;
    uint64_t next; /* the index of the next entry */
};

/* The writer never opens, syncs or closes the descriptor. */
MUST_USE enum status archive_writer_init(struct archive_writer *writer, int fd,
                                         const struct archive_head *head);
/* Accepts a zeroed struct. */
void archive_writer_fini(struct archive_writer *writer);

/* Appends the next entry, up to the header's `last`. */
MUST_USE enum status archive_writer_entry(struct archive_writer *writer,
                                          const struct log_entry *entry);
/* Finishes the file. All entries must have been appended. */
MUST_USE enum status archive_writer_end(struct archive_writer *writer, uint64_t *ret_file_bytes);

/* --- Reading ---------------------------------------------------------------------------------- */

struct archive_reader {
    int fd;
    struct archive_head head;
    struct snapshot_file_reader file;
    const uint8_t *chunk; /* unread rest of the current chunk */
    uint32_t left;
    uint8_t *joined; /* buffer for an entry that spans chunks */
    uint32_t joined_capacity;
    uint64_t next, term; /* the next entry's index; the previous entry's term */
    const char *fault;   /* after a failure: the problem */
};

/* Opens a file, fills in `head` and verifies the trailer. Call archive_reader_close() even after a
 * failure. STATUS_INVALID: not an archive file; STATUS_UNSUPPORTED: needs a newer release;
 * STATUS_CORRUPT: damaged or truncated; STATUS_IO, also for a missing file; STATUS_NO_MEMORY. */
MUST_USE enum status archive_reader_open(struct archive_reader *reader, const char *path);
/* Accepts a closed reader, but not a zeroed one. */
void archive_reader_close(struct archive_reader *reader);

/* Reads the next entry. Its data is 8-byte aligned and valid until the next call. STATUS_NOT_FOUND:
 * end of file. STATUS_CORRUPT, STATUS_IO and STATUS_NO_MEMORY are final. */
MUST_USE enum status archive_reader_next(struct archive_reader *reader, uint64_t *ret_index,
                                         struct log_entry *ret_entry);

/* A human-readable open or read error: the path, the position and the problem. */
struct archive_error {
    char text[768];
};
void archive_reader_explain(const struct archive_reader *reader, const char *path,
                            struct archive_error *error);

#endif
