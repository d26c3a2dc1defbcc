/* node/feed/bundle.h -- Immutable, reference-counted chunk of an event stream's HTTP body.
 *
 * It is formatted once and sent to every reader from the same memory. It includes the HTTP chunk
 * framing (RFC 9112 7.1), omitted for HTTP/1.0 readers. Any thread may hold a reference. */
#ifndef CAIRN_NODE_FEED_BUNDLE_H
#define CAIRN_NODE_FEED_BUNDLE_H

#include <stddef.h>

struct bundle;

struct bundle_span {
    const char *data;
    size_t bytes;
};

/* Copies the text, which must not be empty. Returns NULL if out of memory. */
struct bundle *bundle_new(const char *text, size_t bytes);

/* Adds a reference. */
struct bundle *bundle_share(struct bundle *bundle);
/* Drops a reference. Accepts NULL. */
void bundle_release(struct bundle *bundle);

/* Returns the bytes to send, with or without the chunk framing. */
struct bundle_span bundle_span(const struct bundle *bundle, bool chunked);

#endif
