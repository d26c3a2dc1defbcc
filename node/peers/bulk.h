/* node/peers/bulk.h -- Bulk to other nodes over nng, beside the lines (peer_conn.h): summaries of
 * epochs, snapshots and questions pass nng's own threads, so that they cost the thinking thread
 * little and never stand before a heartbeat. A message in or out of nng wakes several threads,
 * which is too much for each claim.
 *
 * nng is used in the one shape in which its links survive peers that are killed: a PUSH socket for
 * each connection, which dials; plain TCP; one message at a time, and the next when the last one's
 * callback has come; no time-outs, no cancels, nothing synchronous. (nng 1.5: time-outs that fire
 * and non-blocking sends left links dead, or crashed the process, when peers were killed under
 * load.)
 *
 * Why a socket for each connection: PUSH lists the connections that can take a message. One that
 * ends just when a message has gone comes back into that list after it was taken out, and is freed;
 * the next message or connection on that socket writes there (nng's issue 1653; 1.12 too).
 * So when nng says that a connection has ended, which it does before it frees it, the socket gets
 * nothing more, and its owner dials with another one.
 *
 * PUSH keeps the order and loses what is on its way when a connection breaks. A socket that is
 * given up is closed by a thread of its own, because closing may block for ever.
 *
 * nng's own threads only set flags; `wake` is called then, on such a thread. Everything else
 * belongs to one thread. */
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
/* After all lines were given up; waits a short while for them to be closed. Accepts NULL. False:
 * something blocks in nng, and goes on calling `wake`. */
bool bulk_close(struct bulk *bulk);

/* Closings that have taken longer than they should: what else goes on in nng is not known then. */
uint32_t bulk_stuck(struct bulk *bulk);

/* Begins to dial. NULL: no memory, no such address, or too many sockets wait to be closed. */
struct bulk_conn *bulk_dial(struct bulk *bulk, const char *endpoint);
/* Accepts NULL. */
void bulk_hang_up(struct bulk_conn *conn);

enum bulk_state {
    BULK_IDLE, /* bulk_send may be called */
    BULK_BUSY, /* a message waits for a connection, or for room on it; `wake` follows */
    BULK_OVER, /* its connection has ended */
};
enum bulk_state bulk_state(struct bulk_conn *conn);

/* A message in memory of nng's. */
struct bulk_message {
    void *message; /* NULL: none */
    uint8_t *data;
    size_t bytes;
};

/* STATUS_NO_MEMORY. */
MUST_USE enum status bulk_message_new(struct bulk_message *ret_message, size_t bytes);

/* Takes the message over, cut to `bytes`. */
void bulk_send(struct bulk_conn *conn, struct bulk_message *message, size_t bytes);

#endif
