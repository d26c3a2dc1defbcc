/* node/http/http_stream.h -- Streaming responses, for the event feed. The connection is detached
 * from the server, so that another thread may write the body.
 *
 * HTTP/1.1 clients get the chunked coding (RFC 9112 7.1), and can tell the end from a broken
 * connection. For HTTP/1.0, closing the connection ends the body. */
#ifndef CAIRN_NODE_HTTP_HTTP_STREAM_H
#define CAIRN_NODE_HTTP_HTTP_STREAM_H

#include <stdbool.h>
#include <stddef.h>

struct http_answer;
struct http_request;
struct ssl_st; /* OpenSSL's SSL */

struct http_stream {
    int fd;             /* non-blocking */
    struct ssl_st *ssl; /* NULL without TLS */
    bool chunked;
    char *first; /* from malloc: bytes to send first, in one write */
    size_t first_bytes;
};

/* Ends a client's GET request and detaches its connection. `answer` has no body, and nothing is
 * sent yet. On success the caller owns *ret_stream and closes it with http_stream_close, and the
 * server stops counting it. Returns false if the client has gone or memory is short. */
bool http_reply_stream(struct http_request *request, const struct http_answer *answer,
                       struct http_stream *ret_stream);

/* Any thread. Idempotent. */
void http_stream_close(struct http_stream *stream);

#endif
