/* node/peers/bulk.h -- Connections for large messages, over the messaging library nng (see
 * peers.h). Epoch summaries, snapshots and RPCs go through nng's threads, so they cost the event
 * loop little and never delay a heartbeat. Each nng message wakes several threads, which is too
 * expensive for claims; those use peer_conn.h.
 *
 * A connection is one of nng's byte streams, framed by sp.h, with one message in flight and no
 * timeouts. nng's PUSH sockets are unsafe when connections end under load. In nng 1.5, a close
 * between two parts of a message never finishes, and blocks every later close in the process. A
 * connection that ends just as a send completes is used after it is freed (nng issue 1653).
 *
 * Messages arrive in order; those in flight are lost when the connection ends, and its owner dials
 * a new one. Closing waits for nng's threads, so it runs on a separate thread.
 *
 * `wake` is called on other threads. The functions below belong to one thread. */
#ifndef CAIRN_NODE_PEERS_BULK_H
#define CAIRN_NODE_PEERS_BULK_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/base/status.h"

struct bulk;
struct bulk_conn;

/* STATUS_NO_MEMORY. */
MUST_USE enum status bulk_open(struct bulk **ret_bulk, void (*wake)(void *context), void *context);
/* Call after hanging up all connections; waits briefly for them to close. Accepts NULL. Returns
 * false if nng is blocked, in which case it may still call `wake`. */
bool bulk_close(struct bulk *bulk);

/* Returns the number of hung socket closes. If there are any, nng's state is unknown. */
uint32_t bulk_stuck(struct bulk *bulk);

/* Starts dialling. Returns NULL if out of memory, if the address is invalid, or if too many sockets
 * are waiting to be closed. */
struct bulk_conn *bulk_dial(struct bulk *bulk, const char *endpoint);
/* Accepts NULL. */
void bulk_hang_up(struct bulk_conn *conn);

enum bulk_state {
    BULK_IDLE, /* bulk_send may be called */
    BULK_BUSY, /* connecting or sending; `wake` follows */
    BULK_OVER, /* the connection has failed or ended */
};
enum bulk_state bulk_state(struct bulk_conn *conn);

struct bulk_message {
    void *message; /* NULL: none */
    uint8_t *data;
    size_t bytes;
};

/* STATUS_NO_MEMORY. */
MUST_USE enum status bulk_message_new(struct bulk_message *ret_message, size_t bytes);

/* Takes ownership of the message, truncated to `bytes`. */
void bulk_send(struct bulk_conn *conn, struct bulk_message *message, size_t bytes);

#endif
