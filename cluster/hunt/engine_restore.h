/* cluster/hunt/engine_restore.h -- The last step of restoring an engine from a snapshot: validation
 * of the invariants between its lists, which it later relies on without checking. */
#ifndef CAIRN_CLUSTER_HUNT_ENGINE_RESTORE_H
#define CAIRN_CLUSTER_HUNT_ENGINE_RESTORE_H

#include "cluster/base/status.h"
#include "cluster/hunt/engine_snapshot.h"

/* Also sets each player's treasure bits. May return STATUS_CORRUPT or STATUS_NO_MEMORY. */
MUST_USE enum status engine_restore_check(struct engine_restore *restore);

#endif
