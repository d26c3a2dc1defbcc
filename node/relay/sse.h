/* node/relay/sse.h -- Incremental parser for Server-Sent Events (WHATWG HTML, 9.2.6).
 *
 * An event is returned once its terminating blank line has arrived. An event cut off by the end of
 * the connection is discarded, with its id. No I/O; not thread-safe. */
#ifndef CAIRN_NODE_RELAY_SSE_H
#define CAIRN_NODE_RELAY_SSE_H

#include <stddef.h>
#include <stdint.h>

#define SSE_ID_BYTES   1024
#define SSE_BYTES_MAX  ((size_t)64 << 10) /* of a line, and of an event's data */
#define SSE_RETRY_MAX  60000
#define SSE_RETRY_NONE UINT32_MAX

struct sse_bytes {
    const char *data;
    size_t bytes;
};

struct sse {
    char id[SSE_ID_BYTES]; /* of the last event that had one; "" before */
    uint32_t retry_ms;     /* reconnection delay, or SSE_RETRY_NONE */

    /* Private: the event in progress. */
    char next_id[SSE_ID_BYTES];
    char line[SSE_BYTES_MAX], data[SSE_BYTES_MAX];
    size_t line_used, data_used;
    bool has_id, after_return, dispatched, goes_on; /* goes_on: past the first line */
};

enum sse_news {
    SSE_WAITS,  /* all input is consumed; more is needed */
    SSE_EVENT,  /* *ret_data is valid until the next call; empty if only `id` changed */
    SSE_BROKEN, /* a size limit was exceeded: drop the connection */
};

/* Resets the parser for a new connection, keeping `id`. A zeroed struct needs this too. */
void sse_begin(struct sse *sse);

/* Consumes input from the front of `read`. */
enum sse_news sse_next(struct sse *sse, struct sse_bytes *read, struct sse_bytes *ret_data);

#endif
