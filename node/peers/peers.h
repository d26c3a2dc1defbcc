/* node/peers/peers.h -- This node's links to the other nodes: sealed messages out and in, links
 * that come back, and news of peers that refuse or fall silent.
 *
 * What is sent to a peer gathers in a bounded queue and leaves as one message when peers_flush() is
 * called and the link is free; what has waited too long is dropped, for a late heartbeat is worse
 * than none. Anything may be lost, come late or, after a link was replaced, out of order; nothing
 * comes twice, and nothing from strangers.
 *
 * Two connections lead to a peer: a line on our own loop (peer_conn.h), and one of nng's for bulk
 * (bulk.h): summaries of epochs, snapshots, questions of clients that another node answers. Bulk
 * has a queue of its own and is numbered apart, so that neither waits for the other. Nodes of the
 * first release take numbers in one row only: to them bulk fills what the rest leaves on the line,
 * some PEERS_BULK_BYTES in a message, and no third such message until the first is confirmed. So a
 * heartbeat never stands behind megabytes, in our queue or in the kernel's.
 *
 * How a link is watched. Every message says the highest number that its sender has received from
 * the receiver, so each side learns what has arrived; a node that has received something and sends
 * nothing says so in a message of its own after a short while. When nothing is confirmed for a
 * second, the line is replaced. When it ends, another one is dialled at once: refused means that no
 * process listens there (PEER_REFUSED).
 *
 * An address may have a name. It is looked up on another thread, what it stands for is tried one
 * after the other until the peer answers, and where it does not, it is looked up again. A different
 * node at an address counts like nobody.
 *
 * Whatever is dropped is counted in peers_measures and logged (drop_log.h).
 *
 * When nng's sockets cannot even be closed any more, `stuck` says so, and the process should exit
 * for its supervisor to start it anew.
 *
 * All of it belongs to the thinking thread; callbacks come from its loop and may send. */
#ifndef CAIRN_NODE_PEERS_PEERS_H
#define CAIRN_NODE_PEERS_PEERS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/base/status.h"
#include "node/peers/peer_listener.h"
#include "proto/envelope.h"

/* Temporary links, for answers to addresses (peers_send_to). */
#define PEERS_PASSING_MAX NODES_MAX

/* All links: to nodes, to addresses to join by, and temporary ones. */
#define PEERS_MAX (LINKS_MAX + CONTACTS_MAX + PEERS_PASSING_MAX)

/* What waits for one peer; a piece more is dropped. */
#define PEERS_QUEUE_BYTES (UINT32_C(8) << 20)

/* What waits longer is dropped. */
#define PEERS_STALE_MS      500
#define PEERS_BULK_STALE_MS 2000

/* Bulk in one message, but for a piece that is longer: a chunk of a snapshot and what stands before
 * it. */
#define PEERS_BULK_BYTES ((UINT32_C(256) << 10) + 1024)

/* Nothing confirmed for so long makes us look at a link. */
#define PEERS_SILENT_MS 1000

struct event_base;
struct peers;

enum peer_news {
    PEER_UP,      /* a connection was made */
    PEER_DOWN,    /* one was lost, or nobody answers at its address */
    PEER_REFUSED, /* nobody listens at its address, or a different node */
    PEER_WORKS,   /* what is sent arrives; told once, until it is lost */
    PEER_LOST,    /* it does not any more, where PEER_WORKS was told */
};

struct peer_delivery {
    uint64_t node, boot;
    uint64_t stamp;
    bool to_us;      /* named this boot of this node; else only a first contact may be taken */
    bool in_cluster; /* the sender names our cluster */
    const uint8_t *body;
    size_t body_bytes; /* above 0 */
};

struct peers_settings {
    const char *listen;           /* "tcp://127.0.0.1:7901"; port 0 takes a free one */
    uint64_t node, boot;          /* ours */
    uint64_t cluster;             /* 0: none yet */
    uint64_t former;              /* the one that ours was recovered from; 0: none */
    struct envelope_keys ring;    /* copied */
    bool (*ready)(void *context); /* false: no message can be taken now, ask again; NULL: always */
    void (*received)(void *context, const struct peer_delivery *message);
    void (*news)(void *context, uint64_t peer, enum peer_news news);
    /* A member of a cluster speaks to another node, or to another start of this one, at our
     * address; its message is a good one. Called while peers_overhear says so. */
    void (*overheard)(void *context, const struct envelope *envelope);
    /* A node speaks as a member of the former cluster; its message is a good one, and `body` is
     * what it says, during the call. */
    void (*heard_former)(void *context, const struct envelope *envelope, const uint8_t *body,
                         size_t body_bytes);
    void (*stuck)(void *context);
    void *context;
};

/* STATUS_CONFLICT: the address is taken; STATUS_IO: it cannot be listened on; STATUS_NO_MEMORY. */
MUST_USE enum status peers_open(struct peers **ret_peers, const struct peers_settings *settings,
                                struct event_base *base);
/* Accepts NULL. */
void peers_close(struct peers *peers);

/* The port that is listened on. */
uint16_t peers_port(const struct peers *peers);

/* This node is in a cluster now. */
void peers_set_cluster(struct peers *peers, uint64_t cluster);

/* The id that messages bear from now on, instead of our own: somebody else may be using that. */
void peers_speak_as(struct peers *peers, uint64_t node);
void peers_overhear(struct peers *peers, bool overhear);

/* Links to a node at an address ("tcp://..."), or moves the link there when it was elsewhere.
 * STATUS_FULL: PEERS_MAX; STATUS_INVALID: no address; STATUS_NO_MEMORY. */
MUST_USE enum status peers_link(struct peers *peers, uint64_t node, const char *address);

/* The same for an address of which only that is known. *ret_peer stands for the node in the calls
 * below, until peers_unlink. */
MUST_USE enum status peers_link_address(struct peers *peers, const char *address,
                                        uint64_t *ret_peer);
void peers_unlink(struct peers *peers, uint64_t peer);

/* Where it is looked for; "": there is no such link. */
const char *peers_address(struct peers *peers, uint64_t peer);

/* Why a peer cannot be reached, in a few words; NULL: nothing is known against it. */
const char *peers_problem(struct peers *peers, uint64_t peer);

/* Queues a piece for whoever listens at an address, over a link that is given up after some seconds
 * unless it is there for another reason. `former`: it is for a member of the former cluster, and
 * bears that one's id, or it would be refused there. False: dropped. */
bool peers_send_to(struct peers *peers, const char *address, bool former, const void *frame,
                   size_t bytes);

/* Queues a piece of a body: bodies are pieces one behind the other. At most ENVELOPE_BODY_MAX.
 * False: dropped, for there is no link, or its queue is full. */
bool peers_send(struct peers *peers, uint64_t peer, const void *frame, size_t bytes);

/* The same for bulk, in a queue as long. It leaves by itself, in order. */
bool peers_send_bulk(struct peers *peers, uint64_t peer, const void *frame, size_t bytes);

/* Sends what is queued, stamped, where the link is free; the rest follows when it is. */
void peers_flush(struct peers *peers, uint64_t stamp);

struct peers_measures {
    uint64_t sent, sent_bytes;            /* messages */
    uint64_t received, received_bytes;    /* good ones */
    uint64_t dropped_full, dropped_stale; /* pieces */
    uint64_t dropped_unlinked;            /* pieces for which there was no link, or no longer */
    uint64_t
        connections_dropped; /* incoming ones that were closed by this node (peer_listener.h) */
    uint64_t refused[ENVELOPE_FAULTS]; /* messages, by why */
    uint64_t replayed;                 /* messages with a number or a boot that is over */
    uint64_t replaced;                 /* sockets of links */
    uint64_t queued_bytes;             /* now */
    uint32_t links, links_up;          /* now */
    uint64_t other_cluster_ms; /* monotonic: the last message with another cluster's id; 0: none */
    char other_cluster_from[PARCEL_FROM_BYTES]; /* the machine that it came from */
};
void peers_measure(const struct peers *peers, struct peers_measures *ret_measures);

#endif
