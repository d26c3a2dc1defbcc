/* node/recover/survivor.h -- A stopped node's data directory, read by --recover. Not
 * thread-safe. */
#ifndef CAIRN_NODE_RECOVER_SURVIVOR_H
#define CAIRN_NODE_RECOVER_SURVIVOR_H

#include "cluster/base/status.h"
#include "cluster/recovery/recovery.h"
#include "node/store/snapshots.h"
#include "node/store/store.h"
#include "node/turn/identity.h"

struct survivor {
    const char *data; /* the path; owned by the caller */
    struct store *store;
    struct snapshots *snapshots;
    struct identity identity;
    struct recovery_directory summary;
};

/* Opens the directory read-only, and finds the end of each log. `report` receives the progress of
 * snapshots written to it. Logs failures. STATUS_NOT_FOUND: not a data directory; STATUS_CONFLICT:
 * in use by another process; or an error of store_open() or snapshots_open(). Call survivor_close()
 * even after a failure. */
MUST_USE enum status survivor_open(struct survivor *survivor, const char *data,
                                   snapshot_report_fn *report, void *context);
/* Must precede rebuild(). Logs failures, which are those of store_open(). */
MUST_USE enum status survivor_allow_writes(struct survivor *survivor);
/* Accepts a zeroed struct. */
void survivor_close(struct survivor *survivor);

/* Passes the cluster's settings to `recovery`, if the directory has stored them. Logs failures. */
MUST_USE enum status survivor_load_settings(const struct survivor *survivor,
                                            struct recovery *recovery);

/* The passes over the groups, in order. */
enum survivor_part {
    SURVIVOR_SYSTEM,   /* the system group */
    SURVIVOR_SNAPSHOT, /* ranges with a snapshot, which includes the cluster's settings */
    SURVIVOR_LOG,      /* ranges without a snapshot */
    SURVIVOR_PARTS,
};

/* Feeds `recovery` the groups of `part` whose newest log is in this directory. `directory` is the
 * directory's index in `choice`. Logs failures. */
MUST_USE enum status survivor_read(struct survivor *survivor, enum survivor_part part,
                                   const struct recovery_choice *choice, uint32_t directory,
                                   struct recovery *recovery);

#endif
