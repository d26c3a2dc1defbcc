/* node/peers/peer_conn.h -- A connection to a peer, for messages to it: plain TCP on the thinking
 * thread's loop, where each costs one system call and wakes no other thread. In nng's wire format
 * (sp.h), so that a PULL socket of the first release takes it for one of its own.
 *
 *   PEER_CONN_CONNECTING --accepted--> PEER_CONN_GREETING --greeted back--> PEER_CONN_UP
 *         \______________________________\______________________/
 *                                  PEER_CONN_ENDED
 *
 * A line dials once. Whoever owns it looks after time-outs, and dials another one. A message that
 * has left in part when its line ends is lost.
 *
 * `changed` is called from the loop, never out of a call here, when the state is another one and
 * when the line is idle again; it is the last thing that an event does, and may hang up. */
#ifndef CAIRN_NODE_PEERS_PEER_CONN_H
#define CAIRN_NODE_PEERS_PEER_CONN_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "node/base/loop.h"

enum peer_conn_state { PEER_CONN_CONNECTING, PEER_CONN_GREETING, PEER_CONN_UP, PEER_CONN_ENDED };

struct peer_conn;

/* `endpoint` is numeric. NULL: no memory. */
struct peer_conn *peer_conn_dial(struct event_base *base, const char *endpoint, loop_fn *changed,
                                 void *context);
/* What the kernel has taken still arrives, if the other end is there. Accepts NULL. */
void peer_conn_close(struct peer_conn *conn);

enum peer_conn_state peer_conn_state(const struct peer_conn *conn);

/* Why it has ended: an errno. */
int peer_conn_error(const struct peer_conn *conn);

/* The id of the node at the other end, as it says; 0: it has not said so. Not authenticated. */
uint64_t peer_conn_node(const struct peer_conn *conn);

/* The start of the node at the other end, where that takes bulk on a connection of its own; 0: it
 * does not, or has not said so. See peer_listener.h. */
uint64_t peer_conn_boot(const struct peer_conn *conn);

/* Up, and everything has left. */
bool peer_conn_idle(const struct peer_conn *conn);

/* Room for a message, while the line is idle. NULL: no memory. */
uint8_t *peer_conn_reserve(struct peer_conn *conn, size_t bytes);

/* Sends the first `bytes` of that room. */
void peer_conn_send(struct peer_conn *conn, size_t bytes);

#endif
