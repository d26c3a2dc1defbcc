/* cluster/ranges/range_ended.h -- Deleted hunts, from their final version until their data is
 * purged.
 *
 * A range stops judging the hunt when its final version, the tombstone, activates there. Earlier
 * claims are settled as usual, because all ranges must compute the same winners, and so a range
 * must keep the hunt's totals while any other may still accept claims. DROP gives the epoch from
 * which none does; below LEVEL_VERSIONS that is the tombstone's. Once the range has settled all
 * earlier epochs, it purges the hunt's players, finds and boards. */
#ifndef CAIRN_CLUSTER_RANGES_RANGE_ENDED_H
#define CAIRN_CLUSTER_RANGES_RANGE_ENDED_H

#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/base/bytes.h"
#include "cluster/hunt/engine_delete_hunt.h"

/* An engine that a purge has replaced. This turn's results may still point to its treasures, and a
 * snapshot in progress reads its lists, so it is freed later. */
struct retired {
    struct retired *next;
    struct engine *engine;
    uint32_t closes; /* epoch closes since its replacement */
};

/* A retired engine is freed after this many epoch closes. No result is held that long. */
#define RANGE_ENDED_CLOSES_MAX 16

#define ENDED_AWAITS_DROP UINT64_MAX

struct range_ended {
    uint64_t from[HUNTS_MAX]; /* epoch of the deletion, or ENDED_AWAITS_DROP; 0: not deleted */
    struct retired *retired;
    struct engine_deletion *deletion; /* the purge in progress; NULL: none */
    struct retired *retiring;         /* allocated for its end */
};

void range_ended_fini(struct range_ended *ended);

/* Returns the bitmap of the hunts to purge once the epochs before `settled_next` are settled. */
uint64_t range_ended_due(const struct range_ended *ended, uint64_t settled_next);

/* Begins to purge these hunts. Returns false if out of memory. */
bool range_ended_begin(struct range_ended *ended, uint64_t gone, struct engine *engine);

/* Does about `work` units of that purge. Returns true if it is complete, and has
 * replaced *engine. */
bool range_ended_continue(struct range_ended *ended, uint64_t work, struct engine **engine,
                          bool snapshot_open);

/* Call when an epoch closes. Retired engines are stripped or freed only if no snapshot is open. */
void range_ended_closed(struct range_ended *ended, bool snapshot_open);

/* Snapshot encoding, from level 3 on: u64 bitmap of the deleted hunts, then u64 `from` for each. */
#define RANGE_ENDED_BYTES (8 + HUNTS_MAX * 8)
void range_ended_put(const struct range_ended *ended, struct writer *writer);
bool range_ended_take(struct range_ended *ended, struct reader *reader);

#endif
