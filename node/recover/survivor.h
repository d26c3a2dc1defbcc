/* node/recover/survivor.h -- A data directory whose node does not run, as --recover reads it. One
 * thread. */
#ifndef CAIRN_NODE_RECOVER_SURVIVOR_H
#define CAIRN_NODE_RECOVER_SURVIVOR_H

#include "cluster/base/status.h"
#include "cluster/recovery/recovery.h"
#include "node/store/snapshots.h"
#include "node/store/store.h"
#include "node/turn/identity.h"

struct survivor {
    const char *data; /* the caller's */
    struct store *store;
    struct snapshots *snapshots;
    struct identity identity;
    struct recovery_directory says;
};

/* Opens the directory and reads how far its logs go. Snapshots that are written to it are reported
 * to `report`. Failures are logged: STATUS_NOT_FOUND: there is none; STATUS_CONFLICT: a process
 * uses it; and those of store_open and snapshots_open. Close it in any case. */
MUST_USE enum status survivor_open(struct survivor *survivor, const char *data,
                                   snapshot_report_fn *report, void *context);
/* Accepts a zeroed one. */
void survivor_close(struct survivor *survivor);

/* Hands over the cluster's settings, if the directory has stored them. A failure is logged. */
MUST_USE enum status survivor_tell_settings(const struct survivor *survivor,
                                            struct recovery *recovery);

/* Which groups are read. */
enum survivor_part {
    SURVIVOR_SYSTEM,   /* the system group */
    SURVIVOR_SNAPSHOT, /* ranges that have a snapshot, which says what the cluster's settings are */
    SURVIVOR_LOG,      /* ranges that have none */
    SURVIVOR_PARTS,
};

/* Hands over those whose newest log is said to be in this directory: its place in the choice.
 * Failures are logged. */
MUST_USE enum status survivor_read(struct survivor *survivor, enum survivor_part part,
                                   const struct recovery_choice *choice, uint32_t place,
                                   struct recovery *recovery);

/* Of a group in a store: where it stands in a recovery; RECOVERY_PLACES: it is none. */
uint32_t survivor_place(uint32_t group);

#endif
