/* cluster/purge.h -- Progress of purging erased players and deleted hunts from the snapshots and
 * logs of this node (step/snapshots/purge.h). Deleted entries stay in the log store's files until
 * the caller rewrites them. */
#ifndef CAIRN_CLUSTER_PURGE_H
#define CAIRN_CLUSTER_PURGE_H

#include <stdint.h>

struct cluster;

struct cluster_purge {
    /* Replicas whose snapshot or log may still hold such data. If it is above 0 in the step of an
     * EFFECT_COMPACT, the same write must set cluster_directory.purging. */
    uint32_t replicas;
    /* Counts the deletions of entries that may have held such data. Their writes belong to this
     * turn or an earlier one. */
    uint64_t deletions;
    /* Some replica has yet to apply its stored log, so `replicas` misses the removals in that. */
    bool replaying;
};
struct cluster_purge cluster_purge(const struct cluster *cluster);

#endif
