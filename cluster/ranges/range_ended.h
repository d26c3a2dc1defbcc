/* cluster/ranges/range_ended.h -- Hunts that were deleted, until nothing is left of them.
 *
 * From the epoch of its last version on nobody judges a hunt any more, in any range. What was
 * claimed before that is settled as ever, for all ranges must come to the same winners; when the
 * range has settled all epochs before, it forgets the hunt: its players, finds and boards. */
#ifndef CAIRN_CLUSTER_RANGES_RANGE_ENDED_H
#define CAIRN_CLUSTER_RANGES_RANGE_ENDED_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/base/bytes.h"
#include "cluster/hunt/engine.h"

/* What is left of an engine that was written anew: results of this turn may still name treasures of
 * it, and a snapshot that is being taken reads its lists. */
struct retired {
    struct retired *next;
    struct engine *engine;
    uint32_t closes; /* of epochs since then */
};

/* A retired engine is freed after so many closed epochs; no result waits that long. */
#define RANGE_ENDED_CLOSES_MAX 16

struct range_ended {
    uint64_t from[HUNTS_MAX]; /* epochs; 0: it has not ended */
    struct retired *retired;
};

void range_ended_fini(struct range_ended *ended);

/* All epochs before `settled_next` are settled. Forgets what has ended before, and puts another
 * engine in the place of this one. False: no memory. */
bool range_ended_settled(struct range_ended *ended, uint64_t settled_next, struct engine **engine,
                         bool snapshot_open, uint64_t *ret_gone);

/* An epoch is closed, or a snapshot is finished. */
void range_ended_closed(struct range_ended *ended, bool snapshot_open);

/* As it stands in snapshots from rules 3 on: u64 a bit for each hunt that has ended, then of those
 * u64 from. */
#define RANGE_ENDED_BYTES (8 + HUNTS_MAX * 8)
void range_ended_put(const struct range_ended *ended, struct writer *writer);
bool range_ended_take(struct range_ended *ended, struct reader *reader);

#endif
