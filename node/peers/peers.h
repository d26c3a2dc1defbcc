/* node/peers/peers.h -- The peer transport: authenticated messages to and from other nodes,
 * reconnection, and reports of unreachable peers. A "boot" is one run of a node (turn/identity.h).
 *
 * A link is the outgoing path to one peer. Frames (proto/peer_message.h) collect in its bounded
 * queue, and are sent as one message (proto/envelope.h) once peers_flush() has been called and the
 * link is idle. Stale frames are dropped, since a late heartbeat is worse than none. Messages may
 * be lost, delayed or, after a reconnect, reordered. They are never delivered twice or from outside
 * the cluster.
 *
 * A link has two connections: the main one on the event loop (peer_conn.h), and an nng one for bulk
 * (bulk.h), that is, epoch summaries, snapshots and forwarded requests. Bulk has its own queue and
 * sequence numbers, so neither blocks the other. Until the peer's current boot has been heard,
 * bulk shares the main connection: about PEERS_BULK_BYTES per message, with at most two
 * such messages unacknowledged. A heartbeat thus never waits behind megabytes, in our queue or the
 * kernel's.
 *
 * Every message acknowledges the highest sequence number received from its recipient; a node with
 * nothing to send acknowledges with an empty message after a short delay. After a second without an
 * acknowledgement the connection is replaced. One that ends is redialled at once, and a refusal
 * means that no process is listening (PEER_REFUSED).
 *
 * Bulk is not acknowledged, and nng 1.5 cannot time a connection out. The caller watches it
 * instead, with peers_probe() at one end and `progressed` at the other. A probe is a message of
 * random bytes, which compression cannot shrink below a full packet.
 *
 * A host name is resolved on another thread. Its addresses are tried in turn, and it is resolved
 * again if none answers. A different node at an address counts as no answer.
 *
 * Every drop is counted in peers_measures and logged (drop_log.h).
 *
 * If nng's sockets can no longer be closed, `stuck` is called, and the process should exit so that
 * its supervisor restarts it.
 *
 * Event-loop thread only. Callbacks run on the loop and may send. */
#ifndef CAIRN_NODE_PEERS_PEERS_H
#define CAIRN_NODE_PEERS_PEERS_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/base/status.h"
#include "cluster/values/timeouts.h"
#include "node/peers/peer_listener.h"
#include "proto/envelope.h"

/* Temporary links, for replies to an address (peers_send_to). */
#define PEERS_TEMPORARY_MAX NODES_MAX

/* All links: to nodes, to seed addresses, and temporary ones. */
#define PEERS_MAX (LINKS_MAX + CONTACTS_MAX + PEERS_TEMPORARY_MAX)

/* Capacity of a peer's queue; further frames are dropped. */
#define PEERS_QUEUE_BYTES (UINT32_C(8) << 20)

/* Frames queued for longer are dropped. */
#define PEERS_STALE_MS      500
#define PEERS_BULK_STALE_MS 2000

/* Bulk per message, unless a single frame is larger: one snapshot chunk and its header. */
#define PEERS_BULK_BYTES ((UINT32_C(256) << 10) + 1024)

/* A probe fills an Ethernet packet, and a connection's first one fills a jumbo frame. */
#define PEERS_PROBE_BYTES       1500
#define PEERS_FIRST_PROBE_BYTES 10000

/* A link is suspect after this long without an acknowledgement. */
#define PEERS_SILENT_MS 1000

struct event_base;
struct peers;

enum peer_news {
    PEER_UP,      /* a connection was made */
    PEER_DOWN,    /* it was lost, or the address does not answer */
    PEER_REFUSED, /* connection refused, or a different node listens */
    PEER_WORKS,   /* messages are acknowledged; reported once until lost */
    PEER_LOST,    /* they no longer are; only after PEER_WORKS */
};

struct peer_delivery {
    uint64_t node, boot;
    uint64_t stamp; /* the sender's HLC */
    bool to_us;     /* addressed to this boot; if not, see message_is_first_contact() */
    const uint8_t *body;
    size_t body_bytes; /* above 0 */
};

/* A message that may not be for this boot of this node. Valid during the call. */
struct peer_outsider {
    enum envelope_fault fault;       /* why it is not; ENVELOPE_OK: it is delivered too */
    const char *source;              /* the sender's IP address */
    const struct envelope *envelope; /* NULL: it was not opened, and there is no body */
    const uint8_t *body;
    size_t body_bytes;
};

struct peers_settings {
    const char *listen;           /* "tcp://127.0.0.1:7901"; port 0 picks a free one */
    uint64_t node, boot;          /* ours */
    uint64_t cluster;             /* 0: none yet */
    uint64_t former;              /* the cluster that ours was recovered from, or 0 */
    struct envelope_keys ring;    /* copied */
    bool (*ready)(void *context); /* false: backpressure, try again later; NULL: always ready */
    void (*received)(void *context, const struct peer_delivery *message);
    void (*news)(void *context, uint64_t peer, enum peer_news news);
    /* A probe has arrived or, after the first on its connection, a part of a longer message. Called
     * at most 20 times a second for each connection, and only while `ready`. */
    void (*progressed)(void *context, uint64_t peer);
    /* Called, while peers_overhear is on, for a member's valid message, even if it was meant for
     * another node or boot at our address. The start-up checks use it (cluster/step/nodes/start.h).
     */
    void (*overheard)(void *context, const struct peer_outsider *from);
    /* Receives a valid message from a former cluster's member. */
    void (*heard_former)(void *context, const struct peer_outsider *from);
    /* Called for a message whose envelope is rejected. May be NULL. */
    void (*rejected)(void *context, const struct peer_outsider *from);
    void (*stuck)(void *context);
    void *context;
};

/* STATUS_CONFLICT: address in use. STATUS_IO: cannot listen. STATUS_NO_MEMORY. */
MUST_USE enum status peers_open(struct peers **ret_peers, const struct peers_settings *settings,
                                struct event_base *base);
/* Accepts NULL. */
void peers_close(struct peers *peers);

uint16_t peers_port(const struct peers *peers);

/* Sets the cluster id, once this node has one. */
void peers_set_cluster(struct peers *peers, uint64_t cluster);

/* Extends the base values of the transport's timeouts, such as PEERS_SILENT_MS, for distant peers.
 */
void peers_set_timeouts(struct peers *peers, const struct timeouts *timeouts);

/* Sends under another node id from here on, because another process may be using ours. */
void peers_speak_as(struct peers *peers, uint64_t node);
void peers_overhear(struct peers *peers, bool overhear);

/* Creates a link to a node at "tcp://...", or moves its link there. STATUS_FULL: PEERS_MAX reached.
 * STATUS_INVALID: bad address. STATUS_NO_MEMORY. */
MUST_USE enum status peers_link(struct peers *peers, uint64_t node, const char *address);

/* Creates a link to an address whose node is unknown. *ret_peer serves as its id in the calls
 * below, until peers_unlink. */
MUST_USE enum status peers_link_address(struct peers *peers, const char *address,
                                        uint64_t *ret_peer);
void peers_unlink(struct peers *peers, uint64_t peer);

/* Returns the link's address, or "" if there is no link. */
const char *peers_address(struct peers *peers, uint64_t peer);

/* Returns a short reason why the peer is unreachable, or NULL if none is known. */
const char *peers_problem(struct peers *peers, uint64_t peer);

/* Queues a frame for an address, over a link that expires after a few seconds unless otherwise
 * needed. With `former`, the message carries the former cluster's id, which that cluster's members
 * require. Returns false if the frame is dropped. */
bool peers_send_to(struct peers *peers, const char *address, bool former, const void *frame,
                   size_t bytes);

/* Queues a frame of at most ENVELOPE_BODY_MAX bytes. Returns false if it is dropped because there
 * is no link or the queue is full. */
bool peers_send(struct peers *peers, uint64_t peer, const void *frame, size_t bytes);

/* Queues a bulk frame in a second queue of equal capacity. Bulk is ordered and needs no flush. */
bool peers_send_bulk(struct peers *peers, uint64_t peer, const void *frame, size_t bytes);

/* Sends a probe on the bulk connection, which `redial` replaces first. That boot of the peer must
 * understand probes. From now on, each bulk connection to it begins with one, and is not replaced
 * for being slow. */
void peers_probe(struct peers *peers, uint64_t peer, uint64_t boot, bool redial);

/* Sends queued frames with `stamp` on idle links. The others follow when they become idle. */
void peers_flush(struct peers *peers, uint64_t stamp);

struct peers_measures {
    uint64_t sent, sent_bytes;            /* messages */
    uint64_t received, received_bytes;    /* valid messages */
    uint64_t dropped_full, dropped_stale; /* frames */
    uint64_t dropped_unlinked;            /* frames for a missing or removed link */
    uint64_t connections_dropped;         /* incoming ones closed by this node (peer_listener.h) */
    uint64_t refused[ENVELOPE_FAULTS];    /* messages, by reason */
    uint64_t replayed;                    /* messages with an old sequence number or boot */
    uint64_t replaced;                    /* connections replaced */
    uint64_t queued_bytes;                /* gauge */
    uint32_t links, links_up;             /* gauges */
};
void peers_measure(const struct peers *peers, struct peers_measures *ret_measures);

#endif
