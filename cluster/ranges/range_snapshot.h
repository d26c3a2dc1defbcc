/* cluster/ranges/range_snapshot.h -- Serialisation of a range's state to and from snapshot items.
 *
 *   SECTION_HEAD        snapshot_head.h, then u64 last_hlc, u64 open epoch, u64 digest, u64 first
 *                       epoch not settled here, u64 the same for all ranges, u64 term of the
 *                       unfinished settlement, HUNTS_MAX x u32 newest version learned, u16 hunts,
 *                       u16 active versions, u16 pending versions, u32 parts, u32 summaries,
 *                       from level 9 u32 players_max (range_capacity.h), from level 14 u64 time
 *                       before which no photo expires, the engine's head (engine_snapshot.h); from
 *                       level 3 also the paused (range_pauses.h), frozen
 *                       (legacy/retained_freezes.h) and deleted (range_ended.h) hunts; from level
 *                       13 supplies (range_supplies.h)
 *   SECTION_HUNT        engine_snapshot.h; sorted by number
 *   SECTION_DEFINITION  u8 1: active, 2: pending; u16 hunt, u32 version, u64 promise, u64 active
 *                       from (both 0 if active), from level 12 and if pending u32 the pause that it
 *                       ends, the definition's canonical form; active ones sorted by hunt, then
 *                       pending ones in the order learned
 *   SECTION_PART        settle.h; in order
 *   SECTION_SUMMARY     summary.h; sorted by epoch, then those of frozen hunts, sorted by hunt;
 *                       from LEVEL_SUMMARY_DIGESTS on, each but the first is a delta against the
 *                       one before (summary_codec.h)
 *   SECTION_LIST + n    engine_snapshot.h
 *
 * A restored range is equivalent to the original: further entries produce the same results,
 * summaries and digests. Not thread-safe. */
#ifndef CAIRN_CLUSTER_RANGES_RANGE_SNAPSHOT_H
#define CAIRN_CLUSTER_RANGES_RANGE_SNAPSHOT_H

#include "cluster/base/status.h"
#include "cluster/raft/group_base.h"
#include "cluster/ranges/range_state.h"
#include "cluster/snapshot/snapshot.h"

/* Starts a point-in-time snapshot, one at a time; the state can keep changing. Pass *ret_writer to
 * range_snapshot_end() before freeing the state. Can return STATUS_NO_MEMORY. */
MUST_USE enum status range_snapshot_begin(struct range_state *state,
                                          const struct settings *settings,
                                          const struct group_base *base,
                                          struct snapshot_writer **ret_writer);
void range_snapshot_end(struct range_state *state, struct snapshot_writer *writer);

/* Reading. */

struct range_restore;

/* Returns NULL if out of memory. */
struct range_restore *range_restore_new(uint32_t range, uint64_t index_secret);
void range_restore_free(struct range_restore *restore);
/* Like range_state_share(), before the first item. */
void range_restore_share(struct range_restore *restore, struct intern_pool *pool);

/* Consumes the next item, which is untrusted. Returns STATUS_CORRUPT if it is not part of a valid
 * snapshot of this range, or STATUS_NO_MEMORY. */
MUST_USE enum status range_restore_item(struct range_restore *restore,
                                        const struct snapshot_item *item);

/* After the last item, hands over the state, with the snapshot's cluster settings and Raft base. */
struct range_state *range_restore_finish(struct range_restore *restore,
                                         struct settings *ret_settings,
                                         struct group_base *ret_base);

#endif
