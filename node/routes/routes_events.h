/* node/routes/routes_events.h -- What a reader of a hunt's events asks for, and the page that he
 * gets. */
#ifndef CAIRN_NODE_ROUTES_ROUTES_EVENTS_H
#define CAIRN_NODE_ROUTES_ROUTES_EVENTS_H

#include <stdbool.h>
#include <stdint.h>

#include "node/hunts/event_cursor.h"
#include "node/hunts/event_json.h"
#include "node/base/json_text.h"
#include "node/routes/routes_internal.h"

/* What somebody may see. */
struct events_access {
    enum event_view view;
    uint64_t before; /* events from this stamp on are not for him; 0: all are */
};

struct events_wish {
    uint16_t hunt;
    struct events_access access;
    uint32_t types;
    uint32_t limit;
    bool newest; /* `cursor=latest` */
    struct event_cursor cursor;
};

/* The only place that decides who may read a hunt's events. False, and refused: not he. */
bool routes_admit_events(const struct call *call, const struct hunt *hunt,
                         struct events_access *ret_access);

/* The hunt says that everybody may know who finds what. */
bool routes_tells_finds(const struct routes *routes, const struct hunt *hunt);

/* The first stamp of a hunt that is, or will be, frozen: the boards that everybody sees end there,
 * and so does what is told to who waits meanwhile. 0: it will not be. */
uint64_t routes_frozen_from(const struct routes *routes, const struct hunt *hunt);

/* All that the request says. False, and refused: it is wrong, or he may not, or nodes are too old.
 */
bool routes_events_wish(const struct call *call, struct events_wish *ret_wish);
/* The text of a cursor: `latest`, or one that was given out. False, and refused: it is none, or of
 * another cluster. */
bool routes_events_cursor(const struct call *call, const char *text, struct events_wish *wish);

/* The question; `told` is the caller's, until it is asked. */
struct query routes_events_query(const struct events_wish *wish, struct event_positions *told);

/* Writes the page, and moves the wish behind it. False: this node cannot name a treasure yet, and
 * nothing has changed. */
bool routes_write_events(struct json_text *text, const struct routes *routes,
                         struct events_wish *wish, const struct events_answer *answer);

/* How the hunt stands, as members of an object that the caller has opened. */
void routes_write_hunt_state(struct json_text *text, const struct routes *routes,
                             const struct hunt *hunt);

/* A page that has nothing on it may be waited for so long. */
#define EVENTS_WAIT_MS_MAX 60000

/* Streams (routes_stream.c). */

/* The client would rather have a stream than a page. */
bool routes_wants_stream(const struct call *call);
/* False, and refused: this node cannot stream the hunt's events, and no other may do so for it. */
bool routes_knows_streamed(const struct call *call);
/* Answers with a stream. */
void routes_stream_events(const struct call *call, const struct events_wish *wish);
/* 503: as many follow events as may. */
void routes_refuse_reader(struct http_request *request);

#endif
