/* cluster/system/hunt_versions.h -- Queries that span a hunt's retained versions.
 *
 * The current versions are the one in effect in an epoch and those scheduled after it. If none is
 * known to be in effect, because it was evicted or the node's clock is behind, all retained ones
 * are current. Whatever one of them hides is hidden. */
#ifndef CAIRN_CLUSTER_SYSTEM_HUNT_VERSIONS_H
#define CAIRN_CLUSTER_SYSTEM_HUNT_VERSIONS_H

#include <stdint.h>

#include "cluster/system/system_state.h"

/* Gets the earliest `frozen_at` of the current versions. Returns false if none has one. */
bool hunt_versions_frozen_at(const struct hunt *hunt, uint64_t epoch, int64_t *ret_ms);

/* Returns true if there is a current version, and no `opens_at` of one is after `now_ms`. */
bool hunt_versions_opened(const struct hunt *hunt, uint64_t epoch, int64_t now_ms);

/* Returns true if public lists may show the hunt: no current or undecided version has
 * `listed: false`. False once a deleted hunt's versions are discarded. */
bool hunt_versions_listed(const struct hunt *hunt, uint64_t epoch);

/* Returns true if the hunt has ended by the start of `epoch`, under the version active in it. */
bool hunt_has_ended(const struct hunt *hunt, uint32_t epoch_ms, uint64_t epoch);

/* Returns true if results that count the claims of all epochs before `settled_next` are the hunt's
 * final ones: it had ended by then (hunt/phase.h), under every version that a range may still have
 * used. It is for boards from below LEVEL_ENDED_LISTS, and only as current as this state. */
bool hunt_is_final(const struct hunt *hunt, uint32_t epoch_ms, uint64_t settled_next);

/* Returns true if a version from `version` on, or a pause, keeps the hunt from having ended at the
 * start of `epoch`, although every range has ended it under `version`. It is false if this state
 * lacks the version, or adds only a pause that may lapse: it then knows no more than the ranges. */
bool hunt_goes_on(const struct hunt *hunt, uint32_t version, uint32_t epoch_ms, uint64_t epoch);

/* Given that every range has ended the hunt under `version`, returns true if its open pause began
 * before that end. The pause then came too late for all ranges, and holds nothing. */
bool hunt_pause_is_late(const struct hunt *hunt, uint32_t version);

/* Returns the index of the version to evict from a full list in this epoch, at this level. */
uint32_t hunt_versions_evictable(const struct hunt *hunt, uint32_t level, uint64_t epoch);

#endif
