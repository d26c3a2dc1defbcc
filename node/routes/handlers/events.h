/* node/routes/handlers/events.h -- Requests for a hunt's event feed: access, pages and streams. */
#ifndef CAIRN_NODE_ROUTES_HANDLERS_EVENTS_H
#define CAIRN_NODE_ROUTES_HANDLERS_EVENTS_H

#include <stdbool.h>
#include <stdint.h>

#include "node/base/json_text.h"
#include "node/hunts/event_cursor.h"
#include "node/hunts/event_json.h"
#include "node/routes/request/call.h"

/* The events that a caller may see. */
struct events_access {
    enum event_view view;
    uint64_t before;    /* events from this stamp on are hidden; 0: none are */
    uint64_t organiser; /* routes_organiser_tag() if the view depends on that token, else 0 */
};

struct events_request {
    uint16_t hunt;
    struct events_access access;
    uint32_t types; /* a bit per event type */
    uint32_t limit;
    bool newest; /* `cursor=latest` */
    bool long_cursors;
    struct event_cursor cursor;
};

/* Returns true if the hunt makes its finds public. */
bool routes_finds_are_public(const struct routes *routes, const struct hunt *hunt);

/* Returns the first stamp that a current or scheduled freeze hides, or 0 if there is none. Public
 * boards end there, and so do public streams and long polls that are already open. */
uint64_t routes_frozen_from(const struct routes *routes, const struct hunt *hunt);

/* Writes the hunt's state as members of an object that the caller has opened. */
void routes_write_hunt_state(struct json_text *text, const struct routes *routes,
                             const struct hunt *hunt);

/* Maximum duration of a long poll. */
#define EVENTS_WAIT_MS_MAX 60000

/* Streams (handlers/stream.c). */

/* Returns true if the client prefers a stream to a page. */
bool routes_wants_stream(const struct call *call);
/* Asks the client to retry, and returns false, if this node cannot serve the stream yet. */
bool routes_admit_stream(const struct call *call, const struct hunt *hunt);
/* Replies with a stream. */
void routes_stream_events(const struct call *call, const struct events_request *wanted);
/* Replies 503: limits.readers is reached. */
void routes_refuse_reader(struct http_request *request);

#endif
