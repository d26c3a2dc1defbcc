/* node/recover/rebuild.h -- Writer of a recovered or restored cluster's first data directory. */
#ifndef CAIRN_NODE_RECOVER_REBUILD_H
#define CAIRN_NODE_RECOVER_REBUILD_H

#include "cluster/base/status.h"
#include "cluster/recovery/recovery.h"
#include "node/base/worker.h"
#include "node/recover/survivor.h"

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

/* Prints the photos.copy_from that the new cluster needs, if it has photos. `old_data` stands for
 * the old cluster's data directory, which holds its photos unless photos.store is set. */
struct config;
void rebuild_advise_photos(const struct recovery *recovery, const struct config *config,
                           uint64_t old_cluster, const char *old_data);

/* Sleeps until the new cluster's first epoch, or other nodes would reject its future stamps. */
void rebuild_await_epoch(const struct settings *settings);

#endif
