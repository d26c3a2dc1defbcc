/* node/peers/peer_conn.h -- The main outgoing connection to a peer (peers.h): plain TCP on the
 * event loop, so a message costs one system call and wakes no other thread. It uses nng's wire
 * format (sp.h), which every release speaks, like the bulk connections, so one listener serves all.
 *
 *    PEER_CONN_CONNECTING --accepted--> PEER_CONN_GREETING --greeted back--> PEER_CONN_UP
 *          \______________________________\______________________/
 *                                   PEER_CONN_ENDED
 *
 * A connection dials once; its owner handles timeouts and reconnects. A partly sent message is lost
 * when the connection ends.
 *
 * `changed` is called when the state changes or the connection becomes idle, from the loop and
 * never from a function here. It is the last action of an event, so it may close the connection. */
#ifndef CAIRN_NODE_PEERS_PEER_CONN_H
#define CAIRN_NODE_PEERS_PEER_CONN_H

#include <stddef.h>
#include <stdint.h>

#include "node/base/loop.h"

enum peer_conn_state { PEER_CONN_CONNECTING, PEER_CONN_GREETING, PEER_CONN_UP, PEER_CONN_ENDED };

struct peer_conn;

/* `endpoint` must be numeric. Returns NULL if out of memory. */
struct peer_conn *peer_conn_dial(struct event_base *base, const char *endpoint, loop_fn *changed,
                                 void *context);
/* Data already written to the kernel is still delivered if the peer is up. Accepts NULL. */
void peer_conn_close(struct peer_conn *conn);

enum peer_conn_state peer_conn_state(const struct peer_conn *conn);

/* Returns the errno that ended the connection. */
int peer_conn_error(const struct peer_conn *conn);

/* Returns the node id that the other end announced, or 0. Unauthenticated (peer_listener.h). */
uint64_t peer_conn_node(const struct peer_conn *conn);

/* Returns the boot number with which the other end offered a bulk connection, or 0. */
uint64_t peer_conn_boot(const struct peer_conn *conn);

/* Returns true if the connection is up and has nothing left to send. */
bool peer_conn_idle(const struct peer_conn *conn);

/* Returns a buffer for the next message, or NULL if out of memory. The connection must be idle. */
uint8_t *peer_conn_reserve(struct peer_conn *conn, size_t bytes);

/* Sends the first `bytes` of that buffer. */
void peer_conn_send(struct peer_conn *conn, size_t bytes);

#endif
