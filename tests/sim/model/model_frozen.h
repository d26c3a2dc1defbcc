/* tests/sim/model/model_frozen.h -- Frozen and final boards in the reference model, and what the
 * versions of a hunt allow the public to see. */
#ifndef CAIRN_TESTS_SIM_MODEL_MODEL_FROZEN_H
#define CAIRN_TESTS_SIM_MODEL_MODEL_FROZEN_H

#include "tests/sim/model/model.h"

/* A set of ranges is a bitmap. Each range has its own versions, as it may be late for one. */

/* Returns the number of the version that is in effect in a range in an epoch, or 0. */
uint32_t model_version_in(const struct model *model, uint32_t range, uint16_t hunt, uint64_t epoch);

/* Returns true if that version arrived only during the epoch. */
bool model_late_in(const struct model *model, uint32_t range, uint16_t hunt, uint64_t epoch);

/* The versions that may apply to a read. */
struct model_read {
    uint64_t from, through; /* epochs */
    uint32_t known;         /* the newest version that the reading node knows */
};

/* Returns true if the play at `ms` is hidden by the range's version of the read's first epoch, and
 * by every later version that was in effect in any range through its last. One that a late version
 * replaced within its first epoch was in effect too, unless the late one is known. */
bool model_hides(const struct model *model, uint32_t range, uint16_t hunt, struct model_read read,
                 int64_t ms);

/* Returns true if at the start of `epoch` every range had a later version than `number`. */
bool model_replaced(const struct model *model, uint16_t hunt, uint32_t number, uint64_t epoch);

/* Returns those of `ranges` whose version in `epoch` freezes the hunt after epoch `last`. Returns 0
 * if the highest of their versions with a freeze has another. */
uint64_t model_frozen_ranges(const struct model *model, uint16_t hunt, uint64_t ranges,
                             uint64_t last, uint64_t epoch);

/* Gets the board of `ranges` with the scores at the end of epoch `last`, and the bans, names,
 * divisions, ids and tie rule at the end of `epoch`. */
void model_frozen_board(const struct model *model, uint16_t hunt, uint64_t ranges, uint64_t last,
                        uint64_t epoch, struct model_board *ret_board);

/* Returns a player's score at the end of an epoch, banned or not. Returns -1 if the id has belonged
 * to an erased player, and so is ambiguous. */
int64_t model_frozen_score(const struct model *model, uint16_t hunt, const struct player_id *player,
                           uint64_t last);

#endif
