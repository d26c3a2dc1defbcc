/* tests/sim/model_frozen.h -- Freezes in the reference model: what the versions of a hunt allow the
 * public to see, and the frozen board. */
#ifndef CAIRN_TESTS_SIM_MODEL_FROZEN_H
#define CAIRN_TESTS_SIM_MODEL_FROZEN_H

#include "tests/sim/model.h"

/* Returns the number of the version that is in effect in an epoch, or 0. */
uint32_t model_version_in(const struct model *model, uint16_t hunt, uint64_t epoch);

/* Returns true if the play at `ms` is hidden by every version that is in effect in some epoch from
 * `from` through `through`. */
bool model_hides(const struct model *model, uint16_t hunt, uint64_t from, uint64_t through,
                 int64_t ms);

/* Returns true if version `number` shows the play at `ms`, and was scheduled for an epoch after
 * `from` through `through`, even if a later version replaced it before then. */
bool model_reveals(const struct model *model, uint16_t hunt, uint32_t number, uint64_t from,
                   uint64_t through, int64_t ms);

/* Gets the board with the scores at the end of epoch `last`, and the bans, names, ids and tie rule
 * at the end of `epoch`. */
void model_frozen_board(const struct model *model, uint16_t hunt, uint64_t last, uint64_t epoch,
                        struct model_board *ret_board);

/* Returns a player's score at the end of an epoch, banned or not. Returns -1 if the id has belonged
 * to an erased player, and so is ambiguous. */
int64_t model_frozen_score(const struct model *model, uint16_t hunt, const struct player_id *player,
                           uint64_t last);

#endif
