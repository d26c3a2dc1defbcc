/* node/replay/joined.h -- A backup and the archives of any nodes, joined: of each group a state to
 * begin with, and every entry behind it once, through the backup's last one.
 *
 * An archive has the log that its node's snapshots have replaced (store/archive_file.h), the backup
 * has the rest. Where several have an entry, all must have the same one; where one of them is
 * damaged or ends, the others go on. So it does not matter which node was there when. */
#ifndef CAIRN_NODE_REPLAY_JOINED_H
#define CAIRN_NODE_REPLAY_JOINED_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/base/status.h"
#include "cluster/replay/log_reader.h"
#include "cluster/step/snapshots/state_reader.h"
#include "node/backup/backup_file.h"

struct joined;

/* One or more sentences for whoever called; written on failure only. */
struct joined_error {
    char text[1024];
};

/* Reads what there is, but no log yet. The strings stay valid until joined_close.
 * STATUS_INVALID: the file is no backup, or a directory none; STATUS_UNSUPPORTED: only a newer
 * program can read it; STATUS_CORRUPT; STATUS_IO; STATUS_NO_MEMORY. */
MUST_USE enum status joined_open(struct joined **ret_joined, const char *backup,
                                 const char *const *directories, uint32_t count,
                                 struct joined_error *error);
/* Behind all logs. Accepts NULL. */
void joined_close(struct joined *joined);

const struct backup_head *joined_head(const struct joined *joined);
const struct settings *joined_settings(const struct joined *joined);

/* --- The log of a group: GROUP_SYSTEM, or a range. Any number are open at a time, and each may be
 * another thread's. ---------------------------------------------------------------------------- */

struct joined_log_parts;

struct joined_log {
    /* A sentence about entries before it that nobody has, although somebody has earlier ones; "":
     * there are no such. */
    const char *gap;
    /* What it begins with; base.index 0: with nothing, and the first entry. Who wants to keep the
     * state takes it out, and leaves NULL. */
    struct read_state state;
    struct log_reader entries; /* what comes behind it */
    uint64_t last;             /* the last one's index */
    uint64_t boards;           /* of a range: what range_backup_boards says at the end of the
                                * backup's epoch; 0: the backup does not tell */
    struct joined_log_parts *parts;
};

/* Begins as early as there is everything from there on; with an epoch above 0 as late as nothing is
 * in the state of a later one. `log` is only written. STATUS_NOT_FOUND: entries are missing, or all
 * begin later, and the error says which and what would help; STATUS_CORRUPT; STATUS_IO;
 * STATUS_NO_MEMORY. */
MUST_USE enum status joined_log_open(struct joined_log *ret_log, const struct joined *joined,
                                     uint32_t group, uint64_t epoch, struct joined_error *error);
/* Frees the state, too. Accepts a zeroed one. */
void joined_log_close(struct joined_log *log);

/* What it begins with, once more: the caller's, to be freed by read_state_free. The failures of
 * joined_log_open. */
MUST_USE enum status joined_log_state(const struct joined_log *log, struct read_state *ret_state,
                                      struct joined_error *error);

/* After entries.next has failed: why, with the files. */
const char *joined_log_fault(const struct joined_log *log);
/* And whether that is because files contradict each other; else it cannot be read. */
bool joined_log_contradicts(const struct joined_log *log);

/* A snapshot that lies on the way: behind the entry at `index` the replayed state must have its
 * digest (range_state_digest, system_state_digest). */
struct joined_mark {
    uint64_t index, digest;
    uint64_t content; /* of the snapshot's chunks, one after the other (snapshot_sum) */
    const char *file;
};
/* The next one behind what the log begins with; *at is 0 at first. Nodes may have several as of one
 * entry. False: there are no more. */
bool joined_log_mark(const struct joined_log *log, size_t *at, struct joined_mark *ret_mark);

#endif
