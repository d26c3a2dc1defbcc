/* node/http/handshakes.h -- TLS handshakes on a background thread. One takes the CPU time of twenty
 * claims or more, and when a node dies all its players reconnect to the others at once.
 *
 *    handshakes_begin -> (thread) first bytes -> handshake -> (event loop) done
 *
 * A plain HTTP client is recognised by its first byte, and handed back to get an error response.
 * All functions are for the event-loop thread. */
#ifndef CAIRN_NODE_HTTP_HANDSHAKES_H
#define CAIRN_NODE_HTTP_HANDSHAKES_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "node/base/certificate.h"
#include "node/base/ip.h"

struct event_base;
struct handshakes;
struct ssl_st; /* OpenSSL's SSL */

/* A connection before its first request. */
struct http_arrival {
    int fd;
    struct ssl_st *ssl; /* NULL without TLS */
    struct ip_address address;
    bool surplus;   /* over connections_max: gets a 503 */
    bool misplaced; /* plain HTTP on a TLS port: gets a 400 */
};

/* Takes ownership of the connection. An fd of -1 means that it failed and is closed. */
typedef void handshakes_fn(void *context, const struct http_arrival *arrival);

struct handshakes_settings {
    struct event_base *base; /* must outlive the handshakes */
    int priority;            /* of `done` callbacks; -1: the default */
    uint32_t wait_ms;        /* timeout for a whole handshake */
    handshakes_fn *done;
    void *context;
};

/* Returns NULL if out of memory, descriptors or threads. */
struct handshakes *handshakes_new(const struct handshakes_settings *settings);

/* Stops the thread and closes unfinished connections. Accepts NULL. */
void handshakes_free(struct handshakes *handshakes);

/* Takes over the socket and calls `done` once, later; on STATUS_NO_MEMORY, just closes it. */
MUST_USE enum status handshakes_begin(struct handshakes *handshakes,
                                      const struct certificate *certificate,
                                      const struct http_arrival *arrival);

#endif
