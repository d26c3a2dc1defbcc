/* tests/sim/world/slow_share.h -- The verdict on a batch's slow seeds (world_overtime.c). A fault
 * that heals by itself leaves no world stuck, and shows only as a higher share of slow ones. */
#ifndef CAIRN_TESTS_SIM_WORLD_SLOW_SHARE_H
#define CAIRN_TESTS_SIM_WORLD_SLOW_SHARE_H

#include <stdint.h>

/* The recorded share of slow seeds; docs/figures.md has the measurement. */
#define SLOW_SHARE 0.001

/* Returns true if more than twice the recorded share of the seeds were slow, and a build with the
 * recorded share would have so many in fewer than one batch in a thousand. */
bool slow_share_exceeded(uint64_t slow, uint64_t seeds);

#endif
