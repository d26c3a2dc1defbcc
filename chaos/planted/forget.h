/* chaos/planted/forget.h -- Planted bug that the chaos rig must detect: lost writes. After some
 * leader changes of a range, the first accepted claims are acknowledged and then dropped by every
 * replica, as if their entry had been lost.
 *
 * Set CAIRN_FORGET=N:SEED on every node: one in N leader changes is affected, chosen by SEED. Runs
 * on the event loop. */
#ifndef CAIRN_CHAOS_PLANTED_FORGET_H
#define CAIRN_CHAOS_PLANTED_FORGET_H

#include "cluster/ranges/range_state.h"

typedef enum status apply_fn(struct range_state *state, uint64_t index,
                             const struct log_entry *entry, struct arena *arena,
                             struct range_applied *ret_applied);

/* `apply` is the real range_state_begin_apply. */
enum status forget_apply(apply_fn *apply, struct range_state *state, uint64_t index,
                         const struct log_entry *entry, struct arena *arena,
                         struct range_applied *ret_applied);

/* Notes that a range was restored from a snapshot whose last entry has this term. */
void forget_restored(const struct range_state *state, uint64_t term);

/* Remembers the settings, which are needed to copy a range's state. */
void forget_settings(const struct settings *settings);

#endif
