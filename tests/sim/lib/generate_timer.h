/* tests/sim/lib/generate_timer.h -- Generator of the hunt keys that need level 14 (`timer` and
 * timed stations), and of divisions. Limits and cut-offs are fractions of the hunt's length, so
 * that players reach them in simulated time. Single-threaded; aborts when out of memory. */
#ifndef CAIRN_TESTS_SIM_LIB_GENERATE_TIMER_H
#define CAIRN_TESTS_SIM_LIB_GENERATE_TIMER_H

#include "tests/sim/lib/generate.h"

/* Adds timed stations and usually a timer to a finished hunt, and removes the keys that they rule
 * out. It mostly keeps the start and the finish of `before`, the previous version, which may be
 * NULL. The first treasure gets no role and no new key. Call it after all other generators. */
void generate_timer(struct rng *rng, const struct generate_hunt *hunt,
                    const struct definition *before, struct definition *definition);

/* Returns one of a few ids, which include the longest possible one and one that extends another. */
struct name generate_division(struct rng *rng);

#endif
