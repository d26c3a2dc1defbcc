/* node/hunts/event_cursor.h -- Cursor of a hunt's event feed: a reader's position, as a string that
 * the reader sends back.
 *
 *   6f3c0a1e9d2b7710.7362692726475874304          the cluster id, and the stamp up to which every
 *                                                 range has been delivered
 *   6f3c0a1e9d2b7710.7362692726475874304.AAMAAA   the same, plus ranges delivered further
 *
 * The first form is sufficient, but resuming from it repeats the events after the stamp, which an
 * idle range advances only once per epoch. Pages use the second form; otherwise a long poll would
 * return the same page immediately, over and over.
 *
 * The suffix lists up to EVENT_CURSOR_LISTED_MAX ranges. More are
 * packed (event_cursor_packed.h), at about five characters each. If a range does not fit, its
 * events are held back until it does, or until the stamp has passed them. */
#ifndef CAIRN_NODE_HUNTS_EVENT_CURSOR_H
#define CAIRN_NODE_HUNTS_EVENT_CURSOR_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/base/status.h"
#include "cluster/query.h"

#define EVENT_CURSOR_LISTED_MAX 64

/* The longest string and its NUL. It leaves 2 KiB of the 8 KiB that servers and proxies usually
 * allow for a request's head. */
#define EVENT_CURSOR_BYTES 6144
/* The limit for a reader that has not asked for long cursors: a request target stays within 2 KiB.
 */
#define EVENT_CURSOR_SHORT_BYTES 1900

struct event_cursor {
    uint64_t cluster;
    uint64_t complete;             /* every range is delivered up to this stamp */
    struct event_positions beyond; /* the last stamp delivered if above `complete`; otherwise 0 */
};

/* The cursor must come from the functions below, or have no range beyond `complete`. */
void event_cursor_format(char text[EVENT_CURSOR_BYTES], const struct event_cursor *cursor);
/* Returns STATUS_INVALID for any string that event_cursor_format would not write. */
MUST_USE enum status event_cursor_parse(struct event_cursor *ret_cursor, const char *text);

/* Returns the position of each range from which to resume. */
void event_cursor_positions(const struct event_cursor *cursor,
                            struct event_positions *ret_positions);

/* A page that answers a query. */
struct event_page {
    const struct events_answer *answer;
    bool newest;             /* the query skipped to the newest events */
    size_t packed_bytes_max; /* of a packed cursor, up to EVENT_CURSOR_BYTES; 0: do not pack */
};

/* Advances the query's cursor past the page. */
void event_cursor_advance(struct event_cursor *cursor, const struct event_page *page);
/* Returns false if the cursor has had no capacity for the event. It must then be left out of the
 * page, and is delivered later. */
bool event_cursor_covers(const struct event_cursor *cursor, const struct hunt_event *event);

#endif
