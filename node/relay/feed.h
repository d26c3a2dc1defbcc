/* node/relay/feed.h -- The events of a hunt as any node tells them (GET /v1/hunts/{hunt}/events, as
 * a stream). When a node ends the stream, dies or says no, the next one is asked, from where the
 * last one had come. One thread. */
#ifndef CAIRN_NODE_RELAY_FEED_H
#define CAIRN_NODE_RELAY_FEED_H

#include "cluster/base/status.h"
#include "node/relay/event.h"
#include "node/relay/place.h"

#define FEED_NODES_MAX 64

struct feed_settings {
    const char *nodes[FEED_NODES_MAX]; /* http://HOST:PORT */
    uint32_t nodes_count;
    const char *hunt;
    const char *token;   /* NULL: none */
    const char *ca_file; /* NULL: whom the machine trusts */
};

struct relay_feed;

/* The settings are the caller's, and stay. NULL: no memory. */
struct relay_feed *feed_new(const struct feed_settings *settings);
/* Accepts NULL. */
void feed_free(struct relay_feed *feed);

/* Ends the connection; the next one begins where the place of feed_read says. */
void feed_reset(struct relay_feed *feed);

/* Waits for news, a second at most, and puts them behind what is in the batch, which has room:
 * events that `place` has not seen, and its cursor with them. It stays as it is if there are none.
 * Behind CURSOR_LATEST it is whole: the cursor to go on from comes last, and nothing is handed over
 * before. STATUS_NOT_FOUND: the cluster was restored from a backup, or recovered. What was told
 * after the cursor in `ret_restart` is to be forgotten, and read again from there. */
MUST_USE enum status feed_read(struct relay_feed *feed, struct relay_position *place,
                               struct relay_batch *batch, char ret_restart[CURSOR_BYTES]);

#endif
