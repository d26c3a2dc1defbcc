/* tests/sim/world/world_once.h -- A client that never retries, and a check of its history for
 * linearizability. Whatever takes effect twice, or against its answer, is then the cluster's doing.
 *
 * One player claims and is renamed through random nodes, with many requests open at once, and is
 * banned and unbanned meanwhile. One link at a time delays requests and replies for long enough to
 * make nodes resend them. At the end, according to the model:
 *
 * - a name has taken effect at most once, once if it was acknowledged, and never if it was refused;
 * - a name that was acknowledged before another was sent took effect before that one;
 * - a claim that was refused without consuming its seq was never judged, neither before nor later,
 *   and one with any other result was judged once. */
#ifndef CAIRN_TESTS_SIM_WORLD_WORLD_ONCE_H
#define CAIRN_TESTS_SIM_WORLD_WORLD_ONCE_H

#include "tests/sim/world/world_internal.h"

void once_draw(struct world *world);
void once_free(struct world *world);
uint64_t once_next_us(const struct world *world);
void once_wake(struct world *world);

/* Returns the additional delay of a request or reply between two machines. */
uint64_t once_delay_us(const struct world *world, uint32_t from, uint32_t to);

/* Return false if the reply is to another client. */
bool once_replied(struct world *world, const struct reply *reply);
bool once_answered(struct world *world, const struct effect *effect);

void once_check(struct world *world, const struct play *play);

#endif
