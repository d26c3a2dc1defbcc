/* tests/sim/lib/game_timed.h -- Differential runs (game.h) of hunts with timers, timed stations and
 * divisions, and of hunts with gifts. */
#ifndef CAIRN_TESTS_SIM_LIB_GAME_TIMED_H
#define CAIRN_TESTS_SIM_LIB_GAME_TIMED_H

#include "tests/sim/lib/game.h"

/* What some games have reached, and the first difference. Start with all zeros. */
struct timed_games {
    struct model_paths paths;
    uint64_t shared_times;
    uint32_t frozen_boards, restores, restores_under_play, deletions;
    uint32_t forgotten_pauses; /* that newer ones displaced */
    uint32_t long_calendars;   /* versions with more coming stations than a page lists */
    uint32_t long_requires;    /* treasures with as many `requires` as possible */
    char failure[500];
};

/* Plays one seed's hunt with edits, pauses, a freeze, corrections, repairs, changes of division,
 * erasures and snapshots, beside a hunt that is deleted. */
void timed_games_play(struct timed_games *games, uint64_t seed);

/* The same with settlements and gifts, while the level rises from 13. Half of these have timers. */
void timed_games_play_prizes(struct timed_games *games, uint64_t seed);

/* Plays a hunt in which more players tie by score and time than a board lists, and are erased. */
void timed_games_play_crowd(struct timed_games *games, uint64_t seed);

#endif
