/* node/feed/feeds_parts.h -- What the parts of the feeds share. Nobody else includes it.
 *
 *   feeds.c       their life; who comes and goes; the work that is put off
 *   feed.c        one hunt's: asking for what is new, and telling it to all who are live
 *   feed_pages.c  bringing readers there from where they were */
#ifndef CAIRN_NODE_FEED_FEEDS_PARTS_H
#define CAIRN_NODE_FEED_FEEDS_PARTS_H

#include <sys/queue.h>

#include "node/feed/bundle.h"
#include "node/feed/feeds.h"
#include "node/feed/place.h"
#include "node/feed/readers.h"
#include "node/feed/stream_text.h"

#define EVENT_VIEWS (EVENT_VIEW_FINDS + 1)

/* Somebody who reads a stream. */
struct feed_follower {
    TAILQ_ENTRY(feed_follower) entry; /* in his channel */
    TAILQ_ENTRY(feed_follower) due;   /* in the feeds' list, if `is_due` */
    struct channel *channel;
    struct feed_reader *reader;
    struct feed_position *place; /* NULL: he begins with the newest, or is live */
    uint32_t newest;
    struct feed_page *awaits; /* NULL: none */
    uint64_t state;           /* digest of the last message about the hunt */
    uint64_t told_us;         /* when he was sent something */
    bool is_due;
    bool ready; /* he has taken what he was sent */
    bool idle;  /* there is nothing more for now */
    bool live;
};
TAILQ_HEAD(follower_list, feed_follower);

/* Readers who are told the same. */
struct channel {
    TAILQ_ENTRY(channel) entry;
    struct feed *feed;
    uint32_t number;
    enum event_view view;
    uint32_t types; /* those that the view has none of are left out */
    struct follower_list followers;
    uint32_t live;
    uint64_t state; /* as in a follower, of those who are live */
    uint64_t told_us;
};
TAILQ_HEAD(channel_list, channel);

/* What follows a place, for readers who go the same way. */
struct feed_page {
    TAILQ_ENTRY(feed_page) entry; /* in its feed; the last used first */
    struct feed *feed;
    struct feed_position *from; /* NULL: it has the newest ... */
    uint32_t newest;            /* ... so many */
    enum event_view view;
    uint32_t types;
    bool asked;            /* and not answered */
    struct bundle *bundle; /* NULL: there is nothing to tell */
    struct feed_position *to;
    bool more;
};
TAILQ_HEAD(page_list, feed_page);

struct feed_waiter {
    TAILQ_ENTRY(feed_waiter) entry; /* in its feed ... */
    STAILQ_ENTRY(feed_waiter) call; /* ... or among those that are to be called */
    struct feed *feed;              /* NULL: he is to be called */
    enum event_view view;
    uint32_t types;
    struct feed_wait wait;
};
TAILQ_HEAD(waiter_list, feed_waiter);
STAILQ_HEAD(called_list, feed_waiter);

struct feed {
    TAILQ_ENTRY(feed) entry;
    struct feeds *feeds;
    uint16_t hunt;
    uint32_t ranges;
    struct channel_list channels;
    struct waiter_list waiters;
    struct page_list pages;
    uint32_t page_count, pages_asked;
    struct feed_position *told; /* to who is live, or waits; NULL: there is nobody yet */
    bool asking;
    bool more;         /* there was, the last time */
    uint64_t asked_us; /* the last time, and how it was here then */
    uint64_t heartbeat;
    uint64_t before; /* as of the hunt, the last time */
    struct {
        struct json_text text; /* the message about the hunt */
        uint64_t digest;
    } states[EVENT_VIEWS];
};
TAILQ_HEAD(feed_list, feed);

struct feeds {
    struct feeds_settings settings;
    struct readers *readers;
    struct loop_event *beat, *work;
    struct feed_list list;
    struct follower_list due;
    struct called_list called;
    bool *channels; /* numbers in use, of readers_max */
    bool stopping;
    struct feeds_measures measures;
    /* Room, between uses. */
    struct stream_text text;
    struct json_text json;
    struct {
        size_t at, end;
    } written[QUERY_LIMIT_MAX]; /* events in `json` */
};

/* feeds.c */
void feeds_follower_due(struct feed_follower *follower);
/* Calls him, soon. */
void feeds_wake(struct feed_waiter *waiter);

/* feed.c */
/* To be called now and then. False: nobody needs it any more, and it is freed. */
bool feed_beat(struct feed *feed, uint64_t now_us);
/* Ends the streams, and wakes who waits. */
void feed_end(struct feed *feed);
void feed_end_channel(struct channel *channel);
void feed_free(struct feed *feed);
/* Reads the messages about the hunt anew. */
void feed_look_at_state(struct feed *feed);
void feed_write_state(struct feed *feed, enum event_view view);

/* False: this node does not know all of the answer's treasures yet, and asks again. */
bool feed_can_tell(const struct feed_hunt *hunt, const struct events_answer *answer);

/* An answer, as readers of one kind may know it. */
struct telling {
    const struct feed_hunt *hunt;
    const struct events_answer *answer;
    enum event_view view;
};
/* Writes its events into feeds->json; then those of these types as messages into feeds->text. */
void feed_write(struct feeds *feeds, const struct telling *telling);
void feed_pick(struct feeds *feeds, const struct telling *telling, uint32_t types);
/* Where to go on behind what is in feeds->text, where nothing up to `complete` is missing. */
void feed_write_id(struct feeds *feeds, const struct feed_hunt *hunt, enum event_view view,
                   uint64_t complete);

/* feed_pages.c */
/* Goes on with a reader who is not live. */
void feed_pages_step(struct feed_follower *follower);
/* He is not there any more. */
void feed_pages_drop(struct feed *feed);

#endif
