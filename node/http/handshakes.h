/* node/http/handshakes.h -- TLS handshakes on a background thread, of which each HTTP worker has
 * its own. A handshake takes the CPU time of twenty claims or more, and when a node dies all its
 * players reconnect to the others at once, so handshakes would otherwise stall the event loop.
 *
 *    handshakes_begin -> (thread) first bytes -> handshake -> (event loop) done
 *
 * A plain HTTP client is recognised by its first byte, and handed back to get an error response.
 * Clients take turns by slot (http_slots.h), because a handshake costs them far less than us.
 * There is no timeout: the caller cancels. All functions are for the event-loop thread. */
#ifndef CAIRN_NODE_HTTP_HANDSHAKES_H
#define CAIRN_NODE_HTTP_HANDSHAKES_H

#include <stddef.h>
#include <stdint.h>

#include "node/base/certificate.h"

struct event_base;
struct handshake;
struct handshakes;
struct ssl_st; /* OpenSSL's SSL */

/* A socket before its first request. */
struct http_arrival {
    int fd;
    struct ssl_st *ssl; /* NULL without TLS */
    bool misplaced;     /* plain HTTP on a TLS port: gets a 400 */
};

/* Takes ownership of the socket. An fd of -1 means that it failed and is closed. */
typedef void handshakes_fn(void *owner, const struct http_arrival *arrival);

struct handshakes_settings {
    struct event_base *base;             /* must outlive the handshakes */
    int priority;                        /* of `done` callbacks; -1: the default */
    void (*prepare)(struct ssl_st *ssl); /* runs on the handshake thread, before the handshake */
    handshakes_fn *done;
};

/* Returns NULL if out of memory, descriptors or threads. */
struct handshakes *handshakes_new(const struct handshakes_settings *settings);

/* Stops the thread and closes unfinished connections. Accepts NULL. */
void handshakes_free(struct handshakes *handshakes);

/* Takes over the socket and calls `done` with `owner` once, later. The result is valid until then.
 * If out of memory, closes the socket and returns NULL. */
struct handshake *handshakes_begin(struct handshakes *handshakes,
                                   const struct certificate *certificate, int fd, uint16_t slot,
                                   void *owner);

/* Ends a handshake without calling `done`. Its socket is closed now, or soon by the thread. */
void handshakes_cancel(struct handshake *handshake);
/* Returns the number of cancelled handshakes whose socket is still open. */
size_t handshakes_closing(struct handshakes *handshakes);

#endif
