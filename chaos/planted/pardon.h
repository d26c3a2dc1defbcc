/* chaos/planted/pardon.h -- Planted bug that the chaos rig must detect: some bans, unbans and
 * adjustments are acknowledged but ignored by every replica.
 *
 * Set CAIRN_PARDON=N:SEED on every node: one in N is affected, chosen by SEED. Runs on the event
 * loop. */
#ifndef CAIRN_CHAOS_PLANTED_PARDON_H
#define CAIRN_CHAOS_PLANTED_PARDON_H

#include "cluster/hunt/engine.h"

typedef void correct_fn(struct engine *engine, const struct correction *correction,
                        const struct moment *moment, struct engine_corrected *ret_corrected);

/* `correct` is the real engine_correct. */
void pardon_correct(correct_fn *correct, struct engine *engine, const struct correction *correction,
                    const struct moment *moment, struct engine_corrected *ret_corrected);

#endif
