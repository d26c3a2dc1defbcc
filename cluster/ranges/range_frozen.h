/* cluster/ranges/range_frozen.h -- A range's part of the public boards of frozen hunts.
 *
 * While a hunt is frozen, possibly for hours, the public sees the scores from before the freeze,
 * but boards are normally kept only for minutes.
 *
 * So every summary carries the frozen board, which is derived from the engine. It therefore follows
 * bans, names and erasures, needs no space in a snapshot, and also exists for a freeze that began
 * below LEVEL_FROZEN_FIXED (legacy/retained_freezes.h). */
#ifndef CAIRN_CLUSTER_RANGES_RANGE_FROZEN_H
#define CAIRN_CLUSTER_RANGES_RANGE_FROZEN_H

#include <stdint.h>

#include "cluster/epochs/summary.h"
#include "cluster/hunt/engine_frozen.h"

struct range_frozen {
    struct frozen_view *views[HUNTS_MAX]; /* caches for the summaries; NULL: none */
};

/* Call when the engine has been replaced or raised, and before freeing the struct. */
void range_frozen_drop_views(struct range_frozen *frozen);

/* Lists the hunts with `frozen_at` for the summary of a run that ends with epoch `through`. The
 * list is valid until the next change, and marks the boards that are as in the last one. Returns
 * false if out of memory. */
bool range_frozen_sources(struct range_frozen *frozen, struct engine *engine, uint32_t epoch_ms,
                          uint64_t through, struct summary_freeze_source list[HUNTS_MAX],
                          uint32_t *ret_count);

#endif
