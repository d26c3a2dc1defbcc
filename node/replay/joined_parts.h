/* node/replay/joined_parts.h -- What is joined. Only for its own files:
 *
 *   joined.c       what there is, in the backup and in the directories
 *   joined_base.c  snapshots: what they say, and the states in them
 *   joined_log.c   one group's log, out of all that have it */
#ifndef CAIRN_NODE_REPLAY_JOINED_PARTS_H
#define CAIRN_NODE_REPLAY_JOINED_PARTS_H

#include <stddef.h>

#include "cluster/snapshot/snapshot_info.h"
#include "node/replay/joined.h"
#include "node/store/archive_file.h"
#include "node/store/archive_folder.h"

/* A part of the backup, and where its bytes begin. */
struct joined_part {
    struct backup_part part;
    uint64_t at;
};

/* A snapshot, in a file of its own or in the backup. */
struct joined_base {
    struct snapshot_id id;
    const char *path;
    uint64_t at, bytes; /* where it is in the backup; 0 bytes: `path` is all of it */
    struct snapshot_info told;
    uint64_t content; /* the digest of its chunks */
};

/* A file with a piece of a log. */
struct joined_run {
    const char *path;
    struct archive_head head;
};

struct joined_group {
    const struct joined_part *log; /* the backup's own: whole frames, in order */
    size_t log_count;
    uint64_t last, boards;           /* as the backup's GROUP says */
    const struct joined_base *bases; /* by rising index */
    size_t bases_count;
    const struct joined_run *runs; /* by rising first entry */
    size_t runs_count;
};

struct joined {
    const char *backup;
    struct backup_reader file; /* a copy of it reads a part, on any thread */
    struct settings settings;
    uint64_t index_secret;
    struct joined_part *parts;
    size_t parts_count, parts_capacity;
    struct archive_list list; /* has the paths */
    struct joined_base *bases;
    size_t bases_count;
    struct joined_run *runs;
    size_t runs_count;
    struct joined_group groups[RANGES_MAX + 1]; /* the system group's behind the ranges' */
};

const struct joined_group *joined_group(const struct joined *joined, uint32_t group);

/* "range 3", "the system group". */
#define JOINED_NAME_BYTES 24
void joined_name(char text[JOINED_NAME_BYTES], uint32_t group);

/* --- joined_base.c ---------------------------------------------------------------------------- */

/* Finds out whose the snapshot is, where it has a file of its own, and what it says. The failures
 * of snapshot_file_reader_init; *ret_fault says which. */
MUST_USE enum status joined_base_look(const struct joined *joined, struct joined_base *base,
                                      const char **ret_fault);
MUST_USE enum status joined_base_state(const struct joined *joined, const struct joined_base *base,
                                       struct read_state *ret_state, const char **ret_fault);

/* What a group begins with when there is no snapshot. STATUS_NO_MEMORY. */
MUST_USE enum status joined_state_new(const struct joined *joined, uint32_t group,
                                      struct read_state *ret_state);

#endif
