/* tests/sim/model/model_timer.h -- Players' timers and divisions in the reference model
 * (docs/hunts.md#the-timer).
 *
 * The model stores no clock. Each accepted claim keeps its time and its role, and every question
 * about a player's timer is answered from those claims and from the repairs. */
#ifndef CAIRN_TESTS_SIM_MODEL_MODEL_TIMER_H
#define CAIRN_TESTS_SIM_MODEL_MODEL_TIMER_H

#include "tests/sim/model/model.h"

struct engine_timer;

/* Adds a pause that has ended to those of a hunt with a timer. */
void model_remember_pause(struct definition *definition, int64_t from_ms, int64_t to_ms);

/* Returns true if two versions of a hunt remember the same pauses. */
bool model_same_pauses(const struct past_pauses *a, const struct past_pauses *b);

/* Returns true if the timer that a page or a repair reports is right; otherwise `why` has both. */
bool model_compare_timer(const struct model *model, const struct model_reading *reading,
                         const struct engine_timer *actual, char *why, size_t size);

/* Returns true if the player's find with this stamp has that many elapsed seconds, which are 0
 * unless it is a timed finish. Also returns true if the id no longer has such a find. */
bool model_agrees_on_seconds(const struct model *model, uint16_t hunt,
                             const struct player_id *player, uint64_t hlc, uint32_t seconds);

/* Sets a known player's division, or clears it if `bytes` is 0. */
void model_set_division(struct model *model, const struct model_player_command *command,
                        const char *id, size_t bytes);

/* Return the player's current division ("" if none), and whether they were ever in a given one. */
const char *model_division(const struct model *model, uint16_t hunt,
                           const struct player_id *player);
bool model_was_in_division(const struct model *model, uint16_t hunt, const struct player_id *player,
                           const char *id);

/* Returns the player's rank on that board in their current division, or 0 if it does not list them
 * in it. */
uint32_t model_division_rank(const struct model *model, uint16_t hunt, uint64_t epoch,
                             const struct player_id *player);

#endif
