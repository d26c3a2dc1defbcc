/* tests/sim/world/world_contest.h -- The contest, and the splits that are scripted around it. */
#ifndef CAIRN_TESTS_SIM_WORLD_WORLD_CONTEST_H
#define CAIRN_TESTS_SIM_WORLD_WORLD_CONTEST_H

#include "tests/sim/world/world_internal.h"

/* The request id of every join and rename of the contest's players. */
#define CONTEST_REQUEST_ID (QUOTAS_REQUEST_ID + 1)

enum contest_move {
    MOVE_NONE,
    MOVE_SUPPLIES, /* raises and lowers them, and removes and adds prizes */
    MOVE_END_NOW,  /* with shared ties */
    MOVE_END_SOON, /* after twice contest_lead_us(world, 2) */
    MOVE_EXTEND,
    MOVE_BREAK_TIES,
    MOVE_PAUSE,
    MOVE_RESUME,
    MOVE_REPEAT, /* the last publication, if it was not confirmed */
    MOVE_CORRECT,
};

void contest_draw(struct world *world);
void contest_free(struct world *world);
/* Creates the hunt. Its organiser moves only when told to. */
void contest_begin(struct world *world);
bool contest_is_running(const struct world *world);
uint64_t contest_next_us(const struct world *world);
void contest_wake(struct world *world);
void contest_defined(struct world *world, const struct effect *effect);
void contest_level_risen(struct world *world);

/* Sends the organiser's request, and does not wait for it. */
void contest_move(struct world *world, enum contest_move move);
/* Returns the time that a version takes to be activated, plus some epochs. */
uint64_t contest_lead_us(const struct world *world, uint64_t epochs);

/* world_splits.c. Runs them after the random faults, and advances the world until it has healed. */
void splits_run(struct world *world);

#endif
