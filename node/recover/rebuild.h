/* node/recover/rebuild.h -- Writer of a recovered or restored cluster's first data directory. */
#ifndef CAIRN_NODE_RECOVER_REBUILD_H
#define CAIRN_NODE_RECOVER_REBUILD_H

#include "cluster/base/status.h"
#include "cluster/recovery/recovery.h"
#include "node/base/worker.h"
#include "node/recover/survivor.h"

/* What the operator must know about a cluster's new id. */
#define REBUILD_NEW_ID_TEXT                                                                        \
    "Each hunt's proof of winners has a new key, which `cairnctl proof HUNT` prints: publish it. " \
    "Event cursors of the old cluster get 410, so their consumers must start again."

/* Progress of the snapshot thread, shared with the thread that waits for it. */
struct rebuild_progress {
    struct worker worker;
    uint32_t chunks; /* written, of the current snapshot */
    bool stored;
    struct snapshot_sum sum;
    enum status status;
};
/* The context is a struct rebuild_progress. */
snapshot_report_fn rebuild_report;

/* Writes the snapshots, then switches the directory to them in one atomic write that drops
 * everything else. After a failure the directory still belongs to the old cluster. STATUS_FULL: out
 * of disk space; STATUS_IO; STATUS_NO_MEMORY. */
MUST_USE enum status rebuild(struct survivor *survivor, struct rebuild_progress *news,
                             struct recovery *recovery, uint64_t cluster);

/* Sleeps until the new cluster's first epoch, or other nodes would reject its future stamps. */
void rebuild_await_epoch(const struct settings *settings);

#endif
