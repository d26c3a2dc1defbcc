/* node/peers/peer_listener.h -- The port that other nodes send to: it accepts their connections and
 * reads their messages, on the thinking thread's loop and in nng's wire format (sp.h), so that
 * lines (peer_conn.h), nng's PUSH sockets (bulk.h) and nodes of the first release may come alike.
 *
 * Behind the greeting it sends two notices, which PUSH sockets throw away. By the first a line
 * learns which node it has reached; by the second, that bulk may come on another connection, and is
 * counted apart (peers.h). Older versions send only the second, and read only the last one.
 *
 *   0  "CRNI"   4  u64 the id of this node, little-endian
 *   0  "CRNB"   4  u64 its boot counter
 *
 * Strangers get little: a guest that speaks otherwise ends at the first wrong byte, a length above
 * the bound ends it before memory is taken, what has begun takes no more memory than has come of
 * it, twice, and ends when it stands still. There are PEER_LISTENER_CONNS_MAX; for one more the
 * oldest goes that has never sent a good message, and where there is none, the new one. Who sends
 * on and on without one waits with the requests of clients.
 *
 * While the core can take nothing, what was read waits, and nothing more is read from that guest.
 */
#ifndef CAIRN_NODE_PEERS_PEER_LISTENER_H
#define CAIRN_NODE_PEERS_PEER_LISTENER_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/base/status.h"

/* Two connections of each node, and as many again while they are replaced. */
#define PEER_LISTENER_CONNS_MAX (4 * NODES_MAX)

/* A greeting or message that has begun ends its connection when nothing more of it comes for so
 * long; that of a guest who has never sent a good one, when it is not whole by then. */
#define PEER_LISTENER_STALL_MS 10000

#define PEER_LISTENER_NOTICE_BYTES 12

struct event_base;
struct peer_listener;

/* A message that was received. */
struct parcel {
    const uint8_t *data;
    size_t bytes;
    int fd; /* of its connection */
};

/* The machine that it came from, as "10.0.0.7"; "unknown": its connection is gone. */
#define PARCEL_FROM_BYTES 46
void parcel_from(const struct parcel *parcel, char text[PARCEL_FROM_BYTES]);

struct peer_listener_settings {
    const char *listen;           /* "tcp://127.0.0.1:7901"; port 0 takes a free one */
    size_t message_bytes_max;     /* longer ones end the connection */
    uint64_t node;                /* this node's id; 0: it does not say */
    uint64_t boot;                /* this node's; 0: it takes no bulk apart */
    bool (*ready)(void *context); /* false: no message can be taken now, ask again */
    /* The message lasts for the call. True: only a node can have sent it now. */
    bool (*take)(void *context, const struct parcel *parcel);
    /* The connection to this machine is closed by us, and what it had begun is lost. May be NULL.
     */
    void (*dropped)(void *context, const char *from);
    void *context;
};

/* STATUS_CONFLICT: the address is taken; STATUS_IO: it cannot be listened on; STATUS_NO_MEMORY. */
MUST_USE enum status peer_listener_open(struct peer_listener **ret_listener,
                                        const struct peer_listener_settings *settings,
                                        struct event_base *base);
/* Not out of a call of its own. Accepts NULL. */
void peer_listener_close(struct peer_listener *listener);

/* The port that is listened on. */
uint16_t peer_listener_port(const struct peer_listener *listener);

/* Ends what stands still: to be called now and then. */
void peer_listener_watch(struct peer_listener *listener, uint64_t now_ms);

/* What the other end of a connection has said of itself; 0: not said. */
struct peer_listener_notices {
    uint64_t node, boot;
};

/* Adds what a notice says. Any other message is ignored. */
void peer_listener_read_notice(struct peer_listener_notices *notices, const uint8_t *notice,
                               size_t bytes);

#endif
