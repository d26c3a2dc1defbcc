/* tests/sim/lib/game_prizes.h -- Settlements and gifts in a differential run (game.h) of level 13
 * or later, without reactions. */
#ifndef CAIRN_TESTS_SIM_LIB_GAME_PRIZES_H
#define CAIRN_TESTS_SIM_LIB_GAME_PRIZES_H

#include "tests/sim/lib/game.h"

/* Begins the next epoch, and settles all earlier ones, also for hunts that only the engine has. */
void game_settle(struct game *game);

/* Voids an award, gives a treasure to some players, or grants it as of a sold-out claim. */
void game_give(struct game *game);

#endif
