/* cluster/legacy/retained_freezes.h -- Frozen hunts in a range's state below LEVEL_FROZEN_FIXED.
 *
 * At those levels, the summary of the last public epoch stays in the state until a version changes
 * or removes the freeze. No board is served from it, since ranges/range_frozen.h derives the same
 * from the engine. But it is part of the snapshots of those levels, including one that a node
 * writes before a migration which is then abandoned. */
#ifndef CAIRN_CLUSTER_LEGACY_RETAINED_FREEZES_H
#define CAIRN_CLUSTER_LEGACY_RETAINED_FREEZES_H

#include <stdint.h>

#include "cluster/epochs/summary.h"
#include "cluster/ranges/range_kept.h"

struct retained_freezes {
    struct {
        bool frozen;
        uint64_t last;           /* last epoch before the freeze */
        struct summary *summary; /* NULL: not closed yet, or already discarded */
    } hunts[HUNTS_MAX];
    uint64_t expected; /* during a restore: bitmap of hunts whose summary is still to be read */
};

/* Drops everything, and leaves the struct usable. */
void retained_freezes_fini(struct retained_freezes *freezes);

/* Call on activating a version that freezes the hunt after epoch `last`, which may be long past. */
void retained_freezes_begin(struct retained_freezes *freezes, uint16_t hunt, uint64_t last,
                            const struct range_kept *kept);
void retained_freezes_drop(struct retained_freezes *freezes, uint16_t hunt);

/* Call when the range has closed a run of epochs. */
void retained_freezes_closed(struct retained_freezes *freezes, struct summary *summary);

/* Snapshot encoding, from level 3 on: u64 bitmap of the frozen hunts, u64 bitmap of those with a
 * summary, then u64 `last` for each frozen hunt. The summaries follow in hunt order. */
#define RETAINED_FREEZES_BYTES (8 + 8 + HUNTS_MAX * 8)
void retained_freezes_put(const struct retained_freezes *freezes, struct writer *writer);
bool retained_freezes_take(struct retained_freezes *freezes, struct reader *reader);
/* Takes over the reference on success. Returns STATUS_CORRUPT for an unexpected summary. */
MUST_USE enum status retained_freezes_restore(struct retained_freezes *freezes, uint32_t range,
                                              struct summary *summary);
/* Returns true if no summary is still expected. */
bool retained_freezes_restored(const struct retained_freezes *freezes);

#endif
