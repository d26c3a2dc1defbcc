/* node/replay/joined.h -- Input of cairn-replay: a backup and any number of archives, merged. For
 * each Raft group it gives a base state, and each later entry once, through the backup's last.
 *
 * An archive holds the log that its node has compacted (store/archive_file.h); the backup holds the
 * rest. All copies of an entry must be identical. If one source is damaged or ends, the others
 * continue, so it does not matter which node had a replica when. */
#ifndef CAIRN_NODE_REPLAY_JOINED_H
#define CAIRN_NODE_REPLAY_JOINED_H

#include <stdint.h>

#include "cluster/base/status.h"
#include "cluster/replay/log_reader.h"
#include "cluster/step/snapshots/state_reader.h"
#include "node/backup/backup_file.h"

struct joined;

/* A message for the user, set only on failure. */
struct joined_error {
    char text[1024];
};

/* Indexes the backup and the archives, without reading the logs. The strings must stay valid until
 * joined_close. Returns STATUS_INVALID if the file is not a backup or a path is not a directory,
 * STATUS_UNSUPPORTED if it needs a newer program, STATUS_CORRUPT, STATUS_IO or STATUS_NO_MEMORY. */
MUST_USE enum status joined_open(struct joined **ret_joined, const char *backup,
                                 const char *const *directories, uint32_t count,
                                 struct joined_error *error);
/* Close all logs first. Accepts NULL. */
void joined_close(struct joined *joined);

const struct backup_head *joined_head(const struct joined *joined);
const struct settings *joined_settings(const struct joined *joined);

/* The log of GROUP_SYSTEM or a range. Any number may be open at once, each on its own thread. */

struct joined_log_parts;

struct joined_log {
    /* Describes entries that are missing between older archived ones and the base state, or "". */
    const char *gap;
    /* The base state; empty if base.index is 0. To keep it, take its pointer and leave NULL. */
    struct read_state state;
    struct log_reader entries; /* the entries after the base state */
    uint64_t last;             /* index of the last entry */
    uint64_t boards;           /* a range's board digest (range_backup_boards); 0: none */
    struct joined_log_parts *parts;
};

/* Opens the log at the earliest state from which it is complete or, if `epoch` is above 0, at the
 * latest state that contains nothing of a later epoch. Returns STATUS_NOT_FOUND if entries are
 * missing or every state is too late, with details and a remedy in `error`; or STATUS_CORRUPT,
 * STATUS_IO or STATUS_NO_MEMORY. */
MUST_USE enum status joined_log_open(struct joined_log *ret_log, const struct joined *joined,
                                     uint32_t group, uint64_t epoch, struct joined_error *error);
/* Also frees the state. Accepts a zeroed log. */
void joined_log_close(struct joined_log *log);

/* Loads a copy of the base state; free it with read_state_free. Fails like joined_log_open. */
MUST_USE enum status joined_log_state(const struct joined_log *log, struct read_state *ret_state,
                                      struct joined_error *error);

/* After entries.next has failed, returns the reason, naming the files. */
const char *joined_log_fault(const struct joined_log *log);
/* Returns true if that failure was a conflict between files rather than a read error. */
bool joined_log_contradicts(const struct joined_log *log);

/* A checkpoint from a later snapshot: after the entry at `index`, the replayed state must have this
 * digest (range_state_digest, system_state_digest). */
struct joined_mark {
    uint64_t index, digest;
    uint64_t content; /* digest of the snapshot's chunks, in order (snapshot_sum) */
    const char *file;
};
/* Iterates over the checkpoints after the base state, starting with *at = 0. Several nodes may have
 * one at the same index. Returns false at the end. */
bool joined_log_mark(const struct joined_log *log, size_t *at, struct joined_mark *ret_mark);

#endif
