/* node/feed/feeds.h -- The events of hunts, told to who follows them as they happen, as a stream
 * (Server-Sent Events, HTML 9.2) or by waking who waits.
 *
 * Each hunt that somebody follows here has one feed. It asks the ranges for what is new, at most
 * once in FEED_ASK_MS, writes it down once for each kind of reader, and all of that kind get the
 * same bytes:
 *
 *                       +--> page after page, from where he was --+
 *   feeds_follow -------|                                         +--> live: what all get
 *                       +--> the newest ones first ---------------+
 *
 * A reader is live from the moment at which he has been told everything, range by range, that the
 * feed has told by then: so nothing is missing, and what may come twice is what happened in that
 * moment. Those who come back together go on from the same place, and share the pages too.
 *
 * A feed without readers ends, and costs nothing. All functions are for the thread that runs the
 * event base, and none of the functions given to it is called within them. */
#ifndef CAIRN_NODE_FEED_FEEDS_H
#define CAIRN_NODE_FEED_FEEDS_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/query.h"
#include "node/base/json_text.h"
#include "node/hunts/event_json.h"
#include "node/turn/node.h"

struct event_base;
struct feed_waiter;
struct feeds;
struct http_stream;

/* What a feed needs to know of its hunt, valid until the next step of the core. */
struct feed_hunt {
    uint64_t cluster; /* whose ids the stamps are */
    uint32_t ranges;
    bool whole;                           /* this node holds all of them ... */
    uint64_t heartbeat;                   /* ... and here nothing has happened while it is equal */
    const struct definition_names *names; /* of its treasures */
    bool tells_finds;                     /* there is EVENT_VIEW_FINDS ... */
    uint64_t before; /* ... which may not know of this stamp and later ones; 0: it may know all */
};

struct feeds_settings {
    struct event_base *base; /* outlives them */
    int priority;            /* in it */
    uint32_t readers_max;
    uint32_t ask_ms;     /* 0: FEED_ASK_MS */
    uint32_t silence_ms; /* 0: FEED_SILENCE_MS */

    /* False: the hunt is there no more. */
    bool (*look)(void *context, uint16_t hunt, struct feed_hunt *ret_hunt);
    /* The message about the hunt itself, as an object. It is told again when it changes. */
    void (*write_state)(void *context, uint16_t hunt, enum event_view view, struct json_text *text);
    /* node_query */
    void (*ask)(void *context, const struct query *query, node_answer_fn *fn, void *fn_context);
    void *context;
};

#define FEED_ASK_MS     250
#define FEED_SILENCE_MS 15000 /* then a reader hears that there is nothing */
#define FEED_RETRY_MS   2000  /* so soon he is to come back when the stream ends */

/* NULL: no memory, descriptor or thread. */
struct feeds *feeds_new(const struct feeds_settings *settings);

/* After the node is closed, which owes answers. Closes all connections. NULL is fine. */
void feeds_free(struct feeds *feeds);

/* Ends all streams and wakes who waits: nobody is admitted any more. */
void feeds_stop(struct feeds *feeds);

/* False: there are `readers_max`, streams and waiters together, or it stops. An eighth of them is
 * kept for those who see more than everybody may. */
bool feeds_admit(const struct feeds *feeds, enum event_view view);

/* What a reader wants. */
struct feed_wish {
    uint16_t hunt;
    enum event_view view;
    uint32_t types;                     /* a bit for each */
    uint32_t newest;                    /* begins with so many of the newest; 0: ... */
    const struct event_positions *told; /* ... behind these; copied */
};

/* Streams it to whoever holds the connection, which is taken over. */
void feeds_follow(struct feeds *feeds, const struct feed_wish *wish, struct http_stream *stream);

/* Waiting without a stream. Calls once: when there may be something behind `told`, when the time is
 * over, when he seems to have left, or at a stop. Who wishes for no types waits for the time only.
 * NULL: no memory. */
typedef void feed_news_fn(void *context);
typedef bool feed_left_fn(void *context);
struct feed_wait {
    uint64_t until_us;
    feed_news_fn *fn;
    feed_left_fn *left;
    void *context;
};
struct feed_waiter *feeds_await(struct feeds *feeds, const struct feed_wish *wish,
                                const struct feed_wait *wait);
/* Nobody wants to know any more. Not after the call. */
void feeds_forget(struct feeds *feeds, struct feed_waiter *waiter);

struct feeds_measures {
    uint32_t streams, waiters;
    uint64_t told;       /* events told to live readers, each once for all of them */
    uint64_t cut;        /* readers who did not take what they were sent */
    uint64_t sent_bytes; /* on streams */
};
struct feeds_measures feeds_measure(const struct feeds *feeds);

#endif
