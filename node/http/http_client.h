/* node/http/http_client.h -- An HTTP/1.1 client for Cairn's tools: one keep-alive connection to one
 * server, one request at a time.
 *
 *    CLOSED --call--> CONNECTING --open--> BUSY --response--> IDLE --call--> BUSY
 *       ^                 |                  |                  |
 *       +--- no address --+----- broken -----+----- closed -----+
 *
 * A call's callback runs exactly once, from the event loop and never from inside the call. The next
 * call reopens a broken connection. Nothing is retried, since only the caller knows what is
 * idempotent.
 *
 * It uses sockets directly, without bufferevents: a small request takes one send and its response
 * one recv, so a load generator can saturate a server from one core.
 *
 * Only for the thread of the event base. */
#ifndef CAIRN_NODE_HTTP_HTTP_CLIENT_H
#define CAIRN_NODE_HTTP_HTTP_CLIENT_H

#include <stddef.h>
#include <stdint.h>

#include "node/http/http_url.h"

struct event_base;
struct http_client;

struct http_client_settings {
    struct event_base *base;
    const struct http_url *url; /* both outlive the client */
    uint32_t answer_ms;         /* timeout for connecting, sending and the whole response */
    size_t body_bytes_max;      /* of a response */
    bool waits_while_moving;    /* received or sent bytes restart answer_ms */
};

/* Connects at the first call. Returns NULL if out of memory. */
struct http_client *http_client_new(const struct http_client_settings *settings);

/* Closes the connection, and drops a pending call without its callback. Accepts NULL. Must not be
 * called from the callback. */
void http_client_free(struct http_client *client);

/* Everything is copied. */
struct http_call {
    const char *method;
    const char *target;       /* "/v1/hunts?limit=3", encoded */
    const char *token;        /* for Authorization: Bearer; NULL: none */
    const char *content_type; /* NULL: there is no body */
    const char *headers;      /* further lines, each with its CR and LF; NULL: none */
    const void *body;
    size_t body_bytes;
};

enum http_failure {
    HTTP_FAILURE_NONE,
    HTTP_FAILURE_CONNECT,   /* not connected: the server has not seen the request */
    HTTP_FAILURE_SECURE,    /* likewise: TLS failed, or the server is not trusted */
    HTTP_FAILURE_BROKEN,    /* connection lost before the response was complete */
    HTTP_FAILURE_LATE,      /* timed out */
    HTTP_FAILURE_MALFORMED, /* not HTTP */
    HTTP_FAILURE_TOO_LARGE, /* the body exceeds the limit, which `problem` states */
    HTTP_FAILURE_MEMORY,
};

#define HTTP_CONTENT_TYPE_BYTES   96
#define HTTP_CONTENT_CODING_BYTES 16
#define HTTP_FIELD_BYTES          128

/* Pointers are valid until the next call, or until the client is freed. */
struct http_response {
    enum http_failure failure;
    const char *problem; /* describes the failure; if set, the fields below are not */
    int status;
    const char *content_type;   /* "" if absent; truncated if unusually long */
    const char *content_coding; /* likewise */
    const char *etag;           /* likewise */
    uint32_t retry_after_s;     /* 0: none */
    const char *body;           /* followed by a zero that is not counted */
    size_t body_bytes;
};

typedef void http_response_fn(void *context, const struct http_response *response);

/* Starts a call. No other call may be pending. */
void http_client_call(struct http_client *client, const struct http_call *call,
                      http_response_fn *fn, void *context);

/* The blocking form: runs the event loop until the response arrives. */
void http_client_wait(struct http_client *client, const struct http_call *call,
                      struct http_response *ret_response);

#endif
