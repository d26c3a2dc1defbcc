/* cluster/ranges/range_frozen.h -- A range's part of the public boards of frozen hunts.
 *
 * While a hunt is frozen, possibly for hours, the public sees the scores from before the freeze,
 * but boards are normally kept only for minutes.
 *
 * From LEVEL_FROZEN_FIXED on, every summary carries the frozen board, which is derived from the
 * engine. It therefore follows bans, names and erasures, and needs no space in a snapshot.
 *
 * Below that level, the summary of the last public epoch stays in the range's state until a version
 * changes or removes the freeze. Both depend only on the log. */
#ifndef CAIRN_CLUSTER_RANGES_RANGE_FROZEN_H
#define CAIRN_CLUSTER_RANGES_RANGE_FROZEN_H

#include <stdint.h>

#include "cluster/epochs/summary.h"
#include "cluster/hunt/engine_frozen.h"
#include "cluster/ranges/range_kept.h"

struct range_frozen {
    struct {
        bool frozen;
        uint64_t last;           /* last epoch before the freeze */
        struct summary *summary; /* NULL: not closed yet, or already discarded */
    } hunts[HUNTS_MAX];
    uint64_t expected; /* during a restore: bitmap of hunts whose summary is still to be read */
    struct frozen_view *views[HUNTS_MAX]; /* caches for the summaries; NULL: none */
};

/* Drops everything, and leaves the struct usable. */
void range_frozen_fini(struct range_frozen *frozen);

/* Call on activating a version that does not freeze the hunt. */
void range_frozen_drop(struct range_frozen *frozen, uint16_t hunt);

/* Call when the engine has been replaced. */
void range_frozen_drop_views(struct range_frozen *frozen);

/* Lists the hunts with `frozen_at` for the summary of a run that ends with epoch `through`. The
 * list is valid until the next change, and marks the boards that are as in the last one. Returns
 * false if out of memory. */
bool range_frozen_sources(struct range_frozen *frozen, struct engine *engine, uint32_t epoch_ms,
                          uint64_t through, struct summary_freeze_source list[HUNTS_MAX],
                          uint32_t *ret_count);

/* --- Below LEVEL_FROZEN_FIXED ----------------------------------------------------------------- */

/* Call on activating a version that freezes the hunt after epoch `last`, which may be long past. */
void range_frozen_from(struct range_frozen *frozen, uint16_t hunt, uint64_t last,
                       const struct range_kept *kept);

/* Call when the range has closed a run of epochs. */
void range_frozen_closed(struct range_frozen *frozen, struct summary *summary);

/* Returns the retained summary that covers the epoch, or NULL. */
struct summary *range_frozen_find(const struct range_frozen *frozen, uint64_t epoch);

/* Snapshot encoding, from level 3 on: u64 bitmap of the frozen hunts, u64 bitmap of those with a
 * summary, then u64 `last` for each frozen hunt. The summaries follow in hunt order. */
#define RANGE_FROZEN_BYTES (8 + 8 + HUNTS_MAX * 8)
void range_frozen_put(const struct range_frozen *frozen, struct writer *writer);
bool range_frozen_take(struct range_frozen *frozen, struct reader *reader);
/* Takes over the reference on success. Returns STATUS_CORRUPT for an unexpected summary. */
MUST_USE enum status range_frozen_restore(struct range_frozen *frozen, uint32_t range,
                                          struct summary *summary);
bool range_frozen_restored(const struct range_frozen *frozen); /* no summary is still expected */

#endif
