/* node/store/archive_file.h -- A piece of one group's log, as a file of the archive: every entry
 * from `first` to `last`, all of them committed.
 *
 *     head    "CairnLog"  version u32  group u32  cluster u64  node u64  first u64  last u64
 *             term_before u64  last_term u64  begins_us u64  keep_days u32  zero u32  checksum u64
 *     chunks and end, as in snapshot_file.h, of ARCHIVE_CHUNK_BYTES at most
 *
 * The chunks' content is one stream, which takes no notice of where one chunk ends:
 *
 *     entry   term u64  type u8  zeros u8[3]  bytes u32  data, zeros up to a multiple of 8
 *
 * All little-endian. Two files of a group fit where the later one's first entry follows the earlier
 * one's last, and its `term_before` is that one's `last_term`. They may come from different nodes,
 * and may overlap: then they hold the same entries. archive_folder.h says how files are named, and
 * where a log can be replayed from.
 *
 * Reading takes about 130 KB for each open file, and more only while an entry that is longer than
 * that is looked at. One thread at a time for each reader or writer. */
#ifndef CAIRN_NODE_STORE_ARCHIVE_FILE_H
#define CAIRN_NODE_STORE_ARCHIVE_FILE_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/base/status.h"
#include "cluster/values/log_entry.h"
#include "node/store/snapshot_file.h"

#define ARCHIVE_HEAD_BYTES  88
#define ARCHIVE_CHUNK_BYTES (UINT32_C(64) << 10)

/* What a file is. */
struct archive_head {
    uint64_t cluster, node; /* whose, and who wrote it */
    uint32_t group;         /* a range, or GROUP_SYSTEM */
    uint32_t keep_days;     /* how long claims may be kept, as its writer was told */
    uint64_t first, last;   /* indexes; both are in it */
    uint64_t term_before;   /* of the entry before the first; 0: the first is entry 1 */
    uint64_t last_term;     /* of the last entry */
    uint64_t begins_us;     /* no claim in it was judged earlier; microseconds since 1970 */
};

/* --- Writing: the failures of snapshot_file_writer_init. ---------------------------------------
 */

struct archive_writer {
    struct snapshot_file_writer file;
    uint8_t *chunk; /* that is being filled */
    uint32_t used;
    struct archive_head head;
    uint64_t next; /* the index of the next entry */
};

/* Neither opens, syncs nor closes the descriptor. */
MUST_USE enum status archive_writer_init(struct archive_writer *writer, int fd,
                                         const struct archive_head *head);
/* Accepts a zeroed one. */
void archive_writer_fini(struct archive_writer *writer);

/* The next entry, up to the head's last one. */
MUST_USE enum status archive_writer_entry(struct archive_writer *writer,
                                          const struct log_entry *entry);
/* All are in it. */
MUST_USE enum status archive_writer_end(struct archive_writer *writer, uint64_t *ret_file_bytes);

/* --- Reading ---------------------------------------------------------------------------------- */

struct archive_reader {
    int fd;
    struct archive_head head;
    struct snapshot_file_reader file;
    const uint8_t *chunk; /* what is left of the present one */
    uint32_t left;
    uint8_t *joined; /* the data of an entry that lies in several chunks */
    uint32_t joined_capacity;
    uint64_t next, term; /* the next entry's index; the last one's term */
    const char *fault;   /* what is wrong, after a failure */
};

/* Opens a file; its head is in `head` then, and its end was found whole. After a failure, too,
 * archive_reader_close. STATUS_INVALID: it is no file of an archive; STATUS_UNSUPPORTED: only a
 * newer program can read it; STATUS_CORRUPT: it is damaged, or cut off; STATUS_IO (or not there);
 * STATUS_NO_MEMORY. */
MUST_USE enum status archive_reader_open(struct archive_reader *reader, const char *path);
/* Accepts one that is closed, but not a zeroed one. */
void archive_reader_close(struct archive_reader *reader);

/* The next entry, indexes rising by one. Its data are valid until the next call, and begin at a
 * multiple of 8 bytes. STATUS_NOT_FOUND: that was the last one; STATUS_CORRUPT, STATUS_IO,
 * STATUS_NO_MEMORY: it cannot be read on. */
MUST_USE enum status archive_reader_next(struct archive_reader *reader, uint64_t *ret_index,
                                         struct log_entry *ret_entry);

/* A sentence for people about a file that could not be opened or read on: its path, where it is
 * damaged, and what is wrong. */
struct archive_error {
    char text[768];
};
void archive_reader_explain(const struct archive_reader *reader, const char *path,
                            struct archive_error *error);

#endif
