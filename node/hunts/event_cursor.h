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
 * A cursor holds at most EVENT_CURSOR_RANGES ranges. In a larger cluster, the events of other
 * ranges are delivered once the stamp has passed them. */
#ifndef CAIRN_NODE_HUNTS_EVENT_CURSOR_H
#define CAIRN_NODE_HUNTS_EVENT_CURSOR_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/base/status.h"
#include "cluster/query.h"

#define EVENT_CURSOR_RANGES 64

struct event_cursor {
    uint64_t cluster;
    uint64_t complete; /* every range is delivered up to this stamp */
    uint32_t count;
    struct {
        uint32_t range;
        uint64_t through;          /* last stamp delivered; above `complete` */
    } beyond[EVENT_CURSOR_RANGES]; /* sorted by range */
};

/* Hex id, '.', decimal stamp, '.', base64 of a u16 range and a u64 stamp per range, and a NUL. */
#define EVENT_CURSOR_BYTES (16 + 1 + 20 + 1 + (EVENT_CURSOR_RANGES * 10 + 2) / 3 * 4 + 1)

void event_cursor_format(char text[EVENT_CURSOR_BYTES], const struct event_cursor *cursor);
/* Returns STATUS_INVALID for any string that event_cursor_format would not write. */
MUST_USE enum status event_cursor_parse(struct event_cursor *ret_cursor, const char *text);

/* Returns the position of each range from which to resume. */
void event_cursor_positions(const struct event_cursor *cursor,
                            struct event_positions *ret_positions);

/* Advances the cursor of a query past the page that answered it. */
void event_cursor_advance(struct event_cursor *cursor, const struct events_answer *answer);
/* Returns false if the cursor has no capacity for the event's range. The event must then be left
 * out of the page, and is delivered later. */
bool event_cursor_covers(const struct event_cursor *cursor, const struct hunt_event *event);

#endif
