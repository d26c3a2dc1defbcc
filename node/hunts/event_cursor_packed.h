/* node/hunts/event_cursor_packed.h -- Packed suffix of an event cursor, for many ranges.
 *
 * A range's position is the exact stamp of an event, so it cannot be rounded. But the stamps lie
 * close together, so they are sorted, and each is written as its distance from the one before,
 * starting at the cursor's `complete`. The suffix is "__", which starts no list, followed by these
 * bits in the base64url alphabet:
 *
 *   6 bits    k, chosen to minimise the length
 *   11 bits   the number of ranges, and for each:
 *   10 bits     the range
 *   code(k)     the microseconds since the previous stamp
 *   code(0)     the stamp's counter; within one microsecond, less the previous one
 *
 * code(k) of a value of n bits is a 1 and k bits if n <= k, and otherwise n - k zeros and the n
 * bits. With 1024 ranges that is about 27 bits each for epochs of ten seconds, and 35 for an hour.
 */
#ifndef CAIRN_NODE_HUNTS_EVENT_CURSOR_PACKED_H
#define CAIRN_NODE_HUNTS_EVENT_CURSOR_PACKED_H

#include "node/hunts/event_cursor.h"

/* Returns true if the suffix is meant to be packed. */
bool event_cursor_is_packed(const char *suffix);

/* Writes the suffix and a NUL if both fit into `capacity` bytes. Returns its length in any case.
 * Raising `complete`, and dropping the ranges that it passes, never makes it longer. */
size_t event_cursor_pack(char *suffix, size_t capacity, const struct event_cursor *cursor);

/* Adds the suffix's ranges to a cursor that has none. Returns false if it cannot be decoded. Does
 * not check that it is canonical. */
bool event_cursor_unpack(struct event_cursor *cursor, const char *suffix);

#endif
