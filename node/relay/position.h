/* node/relay/position.h -- The relay's position in a hunt's event feed. It
 * deduplicates the feed, which is at-least-once and unordered across ranges.
 *
 * A cursor holds a stamp up to which no event is missing. Each range's events arrive in order, so
 * an event is new if its stamp is above the last one accepted from its range. No I/O. */
#ifndef CAIRN_NODE_RELAY_POSITION_H
#define CAIRN_NODE_RELAY_POSITION_H

#include "node/relay/event.h"

#define CURSOR_LATEST "latest" /* start at the newest events */

struct relay_position {
    char cursor[CURSOR_BYTES]; /* "": the start of the hunt */
    uint64_t last[RANGES_MAX]; /* per range: stamp of the last event accepted */
};

/* Accepts CLUSTER.STAMP with an optional suffix, or CURSOR_LATEST. A valid cursor is printable and
 * has no spaces, so it is safe in an HTTP header. */
bool cursor_is_valid(const char *cursor);

/* Returns the cursor's stamp, or 0 if it has none. */
uint64_t cursor_stamp(const char *cursor);

/* Copies the cursor, limited to `stamp`. */
void cursor_cut(char ret_cursor[CURSOR_BYTES], const char *cursor, uint64_t stamp);

/* Computes a cursor that repeats all the batch's events, and everything after its own cursor. */
void cursor_before(char ret_cursor[CURSOR_BYTES], const struct relay_batch *batch);

/* Sets the cursor, which must be valid or "". */
void position_set_cursor(struct relay_position *position, const char *cursor);

/* Records an event. Returns false if it is a duplicate. */
bool position_advance(struct relay_position *position, const struct relay_event *event);

#endif
