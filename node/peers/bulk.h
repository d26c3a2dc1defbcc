/* node/peers/bulk.h -- Connections for large messages, over the messaging library nng (see
 * peers.h). Epoch summaries, snapshots and RPCs go through nng's threads, so they cost the event
 * loop little and never delay a heartbeat. Each nng message wakes several threads, which is too
 * expensive for claims; those use peer_conn.h.
 *
 * nng is used in the only way in which its links survive killed peers: one dialling PUSH socket per
 * connection, plain TCP, one message in flight until its callback, and no timeouts, cancellation or
 * synchronous calls. (In nng 1.5, expiring timeouts and non-blocking sends left links dead, or
 * crashed the process, when peers were killed under load.)
 *
 * Each connection needs its own socket because PUSH keeps a list of ready connections. One that
 * ends just as a send completes is put back on that list and then freed, and the next message or
 * connection on the socket writes to freed memory (nng issue 1653; also in 1.12). nng reports the
 * end of a connection before freeing it; from then on the socket is not used, and its owner dials a
 * new one.
 *
 * PUSH preserves order, and loses messages in flight when a connection breaks. Sockets are closed
 * on a separate thread, because closing may block for ever.
 *
 * nng's threads only set flags and call `wake`. Everything else belongs to one thread. */
#ifndef CAIRN_NODE_PEERS_BULK_H
#define CAIRN_NODE_PEERS_BULK_H

#include <stdbool.h>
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
    BULK_BUSY, /* a message waits for a connection or buffer space; `wake` follows */
    BULK_OVER, /* its connection has ended */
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
