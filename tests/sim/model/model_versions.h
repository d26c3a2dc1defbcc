/* tests/sim/model/model_versions.h -- Ranges that follow the system group's decisions, in the
 * reference model: they may skip versions, activate one late, and keep a deleted hunt until DROP.
 */
#ifndef CAIRN_TESTS_SIM_MODEL_MODEL_VERSIONS_H
#define CAIRN_TESTS_SIM_MODEL_MODEL_VERSIONS_H

#include "tests/sim/model/model.h"

/* Records that the definition's treasures exist from this epoch on, also for a range that never
 * has this version. Their points decay from the earliest such epoch. */
void model_date_treasures(struct model *model, uint16_t hunt, const struct definition *definition,
                          uint64_t epoch);

/* Call before a range logs a VERSION: it replaces the waiting ones that it leaves no epoch. */
void model_replace_waiting(struct model *model, const struct model_version *version);

/* Returns the epoch in which a range activates a version that is logged in its epoch `open`. */
uint64_t model_activation(const struct model *model, const struct model_version *version,
                          const struct definition *definition, uint64_t open);

/* Returns the range's version of a hunt in an epoch, even if it is the tombstone. 0: none. */
uint32_t model_version_number(const struct model *model, uint32_t range, uint16_t hunt,
                              uint64_t epoch);

/* Returns a treasure's supply in a range and epoch, or 0 if it is unlimited or absent. */
uint32_t model_supply(const struct model *model, uint32_t range, uint16_t hunt, uint16_t treasure,
                      uint64_t epoch);

/* Records the epoch that was open when the range reached level 13. From then on its versions'
 * supplies count for all ranges, and its own no longer cuts its claims. */
void model_announce_from(struct model *model, uint32_t range, uint64_t epoch);
bool model_announces(const struct model *model, uint32_t range, uint64_t epoch);

/* Returns a treasure's supply in the highest version that any range has announced through this
 * epoch, or 0 if that lacks it. */
uint32_t model_announced_supply(const struct model *model, uint16_t hunt, uint16_t treasure,
                                uint64_t epoch);

/* Returns true if a correction finds no player: there is none or, from level 12 on, it is a void in
 * a deleted hunt (model_correct.c). */
bool model_ignores(const struct model *model, const struct correction *correction, uint64_t hlc);

/* Makes the range's tombstones that activate in this epoch or later wait for DROP (model_ended.c).
 */
void model_await_drop(struct model *model, uint32_t range, uint64_t from);
/* Applies DROP, whose epoch is `active_from_epoch`. Returns false if it has no effect. */
bool model_drop(struct model *model, const struct model_version *drop, uint64_t open);

#endif
