/* node/relay/feed.h -- Client for a hunt's event stream (GET /v1/hunts/{hunt}/events). When a node
 * ends the stream, fails or rejects the request, it fails over to the next node and resumes from
 * the cursor. Not thread-safe. */
#ifndef CAIRN_NODE_RELAY_FEED_H
#define CAIRN_NODE_RELAY_FEED_H

#include "cluster/base/status.h"
#include "node/relay/event.h"
#include "node/relay/position.h"

#define FEED_NODES_MAX 64

struct feed_settings {
    const char *nodes[FEED_NODES_MAX]; /* http://HOST:PORT */
    uint32_t nodes_count;
    const char *hunt;
    const char *token;      /* NULL: none */
    const char *token_file; /* read again for each connection; NULL: `token` never changes */
    const char *ca_file;    /* NULL: the system's trust store */
    bool announces_runs;    /* new_run.h */
};

struct relay_feed;

/* `settings` must outlive the feed. Returns NULL if out of memory. */
struct relay_feed *feed_new(const struct feed_settings *settings);
/* Accepts NULL. */
void feed_free(struct relay_feed *feed);

/* Closes the connection. The next feed_read reconnects at its position. */
void feed_reset(struct relay_feed *feed);

/* Waits up to a second for events past `position`, and appends them and their cursor
 * to `batch`, which must not be full. The batch is unchanged if there are none. When starting from
 * CURSOR_LATEST, nothing is returned until the first real cursor has arrived.
 *
 * Returns STATUS_NOT_FOUND if the cluster was restored or recovered. The caller must then discard
 * everything after the cursor in `ret_restart`, and read again from there. */
MUST_USE enum status feed_read(struct relay_feed *feed, struct relay_position *position,
                               struct relay_batch *batch, char ret_restart[CURSOR_BYTES]);

#endif
