/* cluster/hunt/engine_restore.h -- Validation of the invariants between an engine's lists, which
 * the engine relies on without checking. Internal to the engine. */
#ifndef CAIRN_CLUSTER_HUNT_ENGINE_RESTORE_H
#define CAIRN_CLUSTER_HUNT_ENGINE_RESTORE_H

#include "cluster/base/status.h"
#include "cluster/hunt/engine_snapshot.h"

/* Validates everything in one pass, and sets each player's treasure bits. May return STATUS_CORRUPT
 * or STATUS_NO_MEMORY. */
MUST_USE enum status engine_restore_check(struct engine_restore *restore);

#endif
