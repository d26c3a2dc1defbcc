/* node/http/http_stream.h -- Streaming responses, for the event feed. The connection is detached
 * from the server, so that another thread may write the body.
 *
 * HTTP/1.1 clients get the chunked coding (RFC 9112 7.1), and can tell the end from a broken
 * connection. For HTTP/1.0, closing the connection ends the body. */
#ifndef CAIRN_NODE_HTTP_HTTP_STREAM_H
#define CAIRN_NODE_HTTP_HTTP_STREAM_H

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

/* Takes ownership of the stream's contents, which it closes with http_stream_close. `stream` is
 * NULL if the client has gone or memory is short. */
typedef void http_stream_fn(void *context, struct http_stream *stream);

/* Ends a client's GET request and detaches its connection, which the server stops counting.
 * `answer` has no body, and nothing is sent yet. `detached` is called once on the handler's thread:
 * before this returns or, with worker threads, later, at the latest inside http_server_close. */
void http_reply_stream(struct http_request *request, const struct http_answer *answer,
                       http_stream_fn *detached, void *context);

/* Any thread. Idempotent. */
void http_stream_close(struct http_stream *stream);

#endif
