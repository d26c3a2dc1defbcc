/* node/peers/peer_listener.h -- The peer port: accepts connections from other nodes and reads their
 * messages on the event loop. It uses nng's wire format (sp.h), and so serves main connections
 * (peer_conn.h) and bulk connections (bulk.h) alike.
 *
 * After the greeting it sends two notices, which bulk connections discard. The first identifies
 * this node. The second says that bulk may use a separate connection with its own sequence numbers
 * (peers.h).
 *
 *    0  "CRNI"   4  u64 the id of this node, little-endian
 *    0  "CRNB"   4  u64 its boot counter
 *
 * A connection is untrusted until it has sent a valid message. It is closed at the first wrong
 * byte, on an oversized length (before allocating), and when it stalls. A partial message takes at
 * most twice the bytes received. At PEER_LISTENER_CONNS_MAX the oldest untrusted connection is
 * evicted or, if there is none, the new one is rejected. One that keeps sending without a valid
 * message drops to the priority of client requests.
 *
 * Backpressure: while `ready` returns false, bytes already read are held and reading stops. */
#ifndef CAIRN_NODE_PEERS_PEER_LISTENER_H
#define CAIRN_NODE_PEERS_PEER_LISTENER_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/base/status.h"

/* Two connections per node (main and bulk), doubled to allow for replacement. */
#define PEER_LISTENER_CONNS_MAX (4 * NODES_MAX)

/* A connection is closed when a partial greeting or message makes no progress for this long. An
 * untrusted one must complete it within this time. */
#define PEER_LISTENER_STALL_MS 10000

#define PEER_LISTENER_NOTICE_BYTES 12 /* four letters and a u64 */

struct event_base;
struct inbound;
struct peer_listener;

struct raw_message {
    const uint8_t *data;
    size_t bytes;
    int fd; /* of its connection */
    struct inbound *inbound;
};

/* Writes the source address, such as "10.0.0.7", or "unknown" if the connection is gone. */
#define RAW_MESSAGE_SOURCE_BYTES 46
void raw_message_source(const struct raw_message *raw_message, char text[RAW_MESSAGE_SOURCE_BYTES]);

/* Reports this message to `progressed`, and from now on every read of its connection that leaves
 * more to come. Other reads may be single small packets, which also pass a wrong MTU. */
void peer_listener_follow(const struct raw_message *raw_message, uint64_t node);

struct peer_listener_settings {
    const char *listen;           /* "tcp://127.0.0.1:7901"; port 0 picks a free one */
    size_t message_bytes_max;     /* a longer message closes the connection */
    uint64_t node;                /* this node's id; 0: not announced */
    uint64_t boot;                /* this node's boot number; 0: no bulk connections */
    bool (*ready)(void *context); /* false: backpressure, try again later */
    /* Receives a message, valid during the call. Returns true if authentic and not a replay. */
    bool (*receive)(void *context, const struct raw_message *raw_message);
    /* Called by peer_listener_watch(), and only while `ready`. */
    void (*progressed)(void *context, uint64_t node);
    /* Called when this node closes a connection, losing any partial message. May be NULL. */
    void (*dropped)(void *context, const char *from);
    void *context;
};

/* STATUS_CONFLICT: address in use. STATUS_IO: cannot listen. STATUS_NO_MEMORY. */
MUST_USE enum status peer_listener_open(struct peer_listener **ret_listener,
                                        const struct peer_listener_settings *settings,
                                        struct event_base *base);
/* Must not be called from one of its callbacks. Accepts NULL. */
void peer_listener_close(struct peer_listener *listener);

/* Returns the bound port. */
uint16_t peer_listener_port(const struct peer_listener *listener);

/* Closes stalled connections, and reports progress. Call it periodically. */
void peer_listener_watch(struct peer_listener *listener, uint64_t now_ms);

/* The identity that the other end announced; 0 where it has not. */
struct peer_listener_notices {
    uint64_t node, boot;
};

/* For the dialling side: records a notice. Any other message is ignored. */
void peer_listener_read_notice(struct peer_listener_notices *notices, const uint8_t *notice,
                               size_t bytes);

#endif
