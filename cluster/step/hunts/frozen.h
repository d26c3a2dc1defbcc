/* cluster/step/hunts/frozen.h -- Freezes as this node knows them, and the public boards of frozen
 * hunts. The accessors are in cluster.h.
 *
 * A freeze holds from the moment that its version is decided, and until the epoch in which another
 * version replaces it. That epoch must have begun both by this node's clock and in a range, because
 * a later version can still withdraw the reveal. This node's system state can lag behind the
 * ranges, so a freeze in a newer version counts too once a local replica or any summary has had it.
 * A freeze has begun once this node's clock or any range has passed `frozen_at`.
 *
 * A freeze can outlast board retention and node restarts, so the newest board, complete or partial,
 * has the frozen ones (ranges/range_frozen.h). While no range has the freeze, each node pins the
 * live board of the last public epoch instead. */
#ifndef CAIRN_CLUSTER_STEP_HUNTS_FROZEN_H
#define CAIRN_CLUSTER_STEP_HUNTS_FROZEN_H

#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/epochs/global_board.h"

struct cluster;
struct range_replica;

struct frozen_pin {
    struct global_board *board; /* NULL: none */
    uint64_t last;              /* its epoch */
};

struct frozen {
    uint64_t due_ms;
    struct frozen_pin pins[HUNTS_MAX];
    /* What the local replicas and the summaries have shown: the newest epoch whose versions they
     * had (0: none), and by hunt, the highest version with `frozen_at`. */
    uint64_t reached;
    struct {
        uint32_t version;
        uint64_t at_ms;
    } in_ranges[HUNTS_MAX];
};

void frozen_free(struct cluster *cluster);
void frozen_tick(struct cluster *cluster);
/* Call whenever a version may have become active in a replica, and for each summary to merge. */
void frozen_note_replica(struct cluster *cluster, const struct range_replica *local);
void frozen_note_summary(struct cluster *cluster, const struct summary *summary);
/* Like cluster_frozen_board(), but returns only a complete board, which may be older. Ranks and
 * supplies need one. */
struct global_board *frozen_complete_board(const struct cluster *cluster, uint16_t hunt,
                                           uint64_t last);

#endif
