/* node/relay/place.h -- How far a relay has come: what makes "at least once, in any order between
 * ranges" into "once".
 *
 * A cursor is a stamp up to which nothing is missing in any range. Events of one range come in
 * their order, so one of them is new if its stamp is above the last one taken of its range. Pure.
 */
#ifndef CAIRN_NODE_RELAY_PLACE_H
#define CAIRN_NODE_RELAY_PLACE_H

#include "node/relay/event.h"

#define CURSOR_LATEST "latest" /* from the newest events on */

struct relay_position {
    char cursor[CURSOR_BYTES]; /* "": the hunt's beginning */
    uint64_t last[RANGES_MAX]; /* the stamp of the last event taken, by range */
};

/* CLUSTER.STAMP, perhaps with more behind it, or CURSOR_LATEST: printable and without a space, so
 * it goes into a request's head as it is. */
bool cursor_is_valid(const char *cursor);

/* 0: it has none. */
uint64_t cursor_stamp(const char *cursor);

/* The cursor, but for what is later than the stamp. */
void cursor_cut(char ret_cursor[CURSOR_BYTES], const char *cursor, uint64_t stamp);

/* The one from which all events of a batch are told again, and whatever else its own lets come. */
void cursor_before(char ret_cursor[CURSOR_BYTES], const struct relay_batch *batch);

/* `cursor` is valid, or "". */
void place_move(struct relay_position *place, const char *cursor);

/* The same, and all that comes is new. */
void place_forget(struct relay_position *place, const char *cursor);

/* Notes an event. False: it was taken before. */
bool place_take(struct relay_position *place, const struct relay_event *event);

#endif
