/* node/recover/rebuild.h -- Writes the new cluster into the directory of its first node. */
#ifndef CAIRN_NODE_RECOVER_REBUILD_H
#define CAIRN_NODE_RECOVER_REBUILD_H

#include "cluster/base/status.h"
#include "cluster/recovery/recovery.h"
#include "node/base/worker.h"
#include "node/recover/survivor.h"

/* What the snapshots' worker has done, for the thread that waits for it. */
struct rebuild_news {
    struct worker worker;
    uint32_t chunks; /* of the present snapshot */
    bool stored;
    struct snapshot_sum sum;
    enum status status;
};
/* The context is such news. */
snapshot_report_fn rebuild_report;

/* First the snapshots, then one write that makes them, and nothing else, the directory's. After a
 * failure the directory is the old cluster's still. STATUS_FULL: no room on the disk; STATUS_IO,
 * STATUS_NO_MEMORY. */
MUST_USE enum status rebuild(struct survivor *survivor, struct rebuild_news *news,
                             struct recovery *recovery, uint64_t cluster);

/* Waits for the first epoch of the new cluster: its stamps begin there, and other nodes take none
 * from the future. */
void rebuild_await_epoch(const struct settings *settings);

#endif
