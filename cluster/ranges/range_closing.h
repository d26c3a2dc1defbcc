/* cluster/ranges/range_closing.h -- The end of a hunt, as one range's log knows it.
 *
 * A hunt *has ended* in a range if its phase (hunt/phase.h), with the range's own pause, says so
 * for the active version and for every waiting one. Only another version can then reopen it.
 *
 * From LEVEL_LATE_PAUSES, a pause therefore holds a hunt beyond its end only in a range that logged
 * it before the hunt had ended there. Such a range lists no ending, so no board is final. Finality
 * rests on the endings that summaries list, never on a node's copy of the system state, which can
 * be old. */
#ifndef CAIRN_CLUSTER_RANGES_RANGE_CLOSING_H
#define CAIRN_CLUSTER_RANGES_RANGE_CLOSING_H

#include <stdint.h>

#include "cluster/ranges/range_state.h"

/* Lists the hunts whose boards only an organiser can still change: they have ended by the end of
 * the open epoch, and have no pending claim, and no waiting version with another tie rule. Returns
 * the list, or NULL below LEVEL_ENDED_LISTS. */
const struct summary_endings *range_closing_list(const struct range_state *state,
                                                 struct summary_endings *ret_endings);

/* Returns true if players can no longer join or name themselves at this stamp: the hunt has ended,
 * and the range has reached LEVEL_CLOSED_ROSTER. */
bool range_closing_roster(const struct range_state *state, uint16_t hunt, uint64_t hlc);

/* Returns the start to store for a new pause that began at `since_us`, and is logged with this
 * stamp. If the hunt has ended by then, it is that time, so the pause holds nothing unless a
 * version moves the end past it. */
uint64_t range_closing_pause_start(const struct range_state *state, uint16_t hunt,
                                   uint64_t since_us, uint64_t stamp);

/* Returns the value of `moment.paused` (hunt/engine.h) at this stamp. From LEVEL_LATE_PAUSES, it
 * omits the hunts that have ended. */
uint64_t range_closing_paused(const struct range_state *state, uint64_t hlc);

/* Returns the value of `moment.waiting` (hunt/engine.h), for which it may use `buffer`. */
const struct definition *const *range_closing_waiting(const struct range_state *state,
                                                      const struct definition *buffer[HUNTS_MAX]);

#endif
