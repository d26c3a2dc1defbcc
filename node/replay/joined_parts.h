/* node/replay/joined_parts.h -- Internals of joined.h, shared by:
 *
 *   joined.c       the index of the backup and the archive directories
 *   joined_base.c  snapshots: their metadata and states
 *   joined_log.c   one group's log, merged from all sources */
#ifndef CAIRN_NODE_REPLAY_JOINED_PARTS_H
#define CAIRN_NODE_REPLAY_JOINED_PARTS_H

#include <stddef.h>

#include "cluster/snapshot/snapshot_info.h"
#include "node/replay/joined.h"
#include "node/store/archive_file.h"
#include "node/store/archive_folder.h"

/* A part of the backup, and its file offset. */
struct joined_part {
    struct backup_part part;
    uint64_t at;
};

/* A snapshot, in a file of its own or in the backup. */
struct joined_base {
    struct snapshot_id id;
    const char *path;
    uint64_t at, bytes; /* extent within the backup; 0 bytes: the whole of `path` */
    struct snapshot_info info;
    uint64_t content; /* the digest of its chunks */
};

/* An archived log segment. */
struct joined_run {
    const char *path;
    struct archive_head head;
};

struct joined_group {
    const struct joined_part *log; /* the backup's own: whole frames, in order */
    size_t log_count;
    uint64_t last, boards;           /* from the backup's GROUP part */
    const struct joined_base *bases; /* sorted by index */
    size_t bases_count;
    const struct joined_run *runs; /* sorted by first entry */
    size_t runs_count;
};

struct joined {
    const char *backup;
    struct backup_reader file; /* copy it to read a part, on any thread */
    struct settings settings;
    uint64_t index_secret;
    struct joined_part *parts;
    uint32_t parts_count, parts_capacity;
    struct archive_list list; /* owns the paths */
    struct joined_base *bases;
    size_t bases_count;
    struct joined_run *runs;
    size_t runs_count;
    struct joined_group groups[RANGES_MAX + 1]; /* the ranges, then the system group */
};

const struct joined_group *joined_group(const struct joined *joined, uint32_t group);

/* "range 3", "the system group". */
#define JOINED_NAME_BYTES 24
void joined_name(char text[JOINED_NAME_BYTES], uint32_t group);

/* --- joined_base.c ---------------------------------------------------------------------------- */

/* Reads a snapshot's metadata and, if it has its own file, its id. Fails like
 * snapshot_file_reader_init, with the reason in *ret_fault. */
MUST_USE enum status joined_base_read_info(const struct joined *joined, struct joined_base *base,
                                           const char **ret_fault);
MUST_USE enum status joined_base_state(const struct joined *joined, const struct joined_base *base,
                                       struct read_state *ret_state, const char **ret_fault);

/* Creates a group's empty initial state. May return STATUS_NO_MEMORY. */
MUST_USE enum status joined_state_new(const struct joined *joined, uint32_t group,
                                      struct read_state *ret_state);

#endif
