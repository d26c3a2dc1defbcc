/* node/http/http_received.h -- A connection's input buffer: bytes received but not yet part of a
 * request.
 *
 * It is contiguous, so a head is scanned in place. A small buffer is reused between requests. */
#ifndef CAIRN_NODE_HTTP_HTTP_RECEIVED_H
#define CAIRN_NODE_HTTP_HTTP_RECEIVED_H

#include <stddef.h>

/* All zero: empty. */
struct http_received {
    char *data; /* NULL before first use, and after a large buffer is freed */
    size_t capacity;
    size_t from, to; /* the unconsumed bytes */
};

void http_received_fini(struct http_received *received);

/* Appends bytes, which may move the buffer. Returns false if out of memory. */
bool http_received_add(struct http_received *received, const void *data, size_t bytes);
/* Consumes bytes from the front. */
void http_received_drop(struct http_received *received, size_t bytes);

#endif
