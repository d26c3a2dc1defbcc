/* node/peers/peers_parts.h -- Internals of the peer transport.
 *
 *    peers.c        lifecycle, links and incoming messages
 *    peers_queue.c  send queues
 *    peers_send.c   outgoing messages
 *    peers_watch.c  dialling and monitoring of connections
 *    peers_where.c  name resolution and choice of endpoint */
#ifndef CAIRN_NODE_PEERS_PEERS_PARTS_H
#define CAIRN_NODE_PEERS_PEERS_PARTS_H

#include "cluster/values/settings.h"
#include "node/base/loop.h"
#include "node/peers/bulk.h"
#include "node/peers/drop_log.h"
#include "node/peers/lookup.h"
#include "node/peers/peer_conn.h"
#include "node/peers/peer_listener.h"
#include "node/peers/peers.h"

/* Set in the sequence number of a message on the separate bulk connection. */
#define NUMBER_BULK (UINT64_C(1) << 63)

/* Also set in that of a probe, whose body is only padding. It is not part of the sequence. */
#define NUMBER_PROBE (UINT64_C(1) << 62)

/* Round trips until a connection is up: TCP's handshake and the greeting. */
#define CONNECT_TRIPS 2

/* Round trips until a new connection has carried PEERS_BULK_BYTES, in TCP's slow start. */
#define BULK_TRIPS (CONNECT_TRIPS + 6)

/* Contiguous frames, each with the time at which it was queued. */
struct frame_queue {
    uint8_t *data; /* allocated on first use; grows to PEERS_QUEUE_BYTES */
    size_t used, capacity;
    struct queued_frame {
        size_t end; /* offset past the frame */
        uint64_t at_ms;
    } *frames;
    uint32_t count, count_max;
};

void peers_queue_fini(struct frame_queue *queue);
/* Returns false if the queue is full. */
bool peers_queue_add(struct frame_queue *queue, const void *frame, size_t bytes, uint64_t now_ms);
/* Drops frames queued before `before_ms`, and returns their count. */
uint32_t peers_queue_drop_before(struct frame_queue *queue, uint64_t before_ms);
/* Returns the size of the leading frames that fit into `bytes_max`, but of at least one frame; 0 if
 * the queue is empty. */
size_t peers_queue_first(const struct frame_queue *queue, size_t bytes_max);
/* Removes the frames that peers_queue_first measured. */
void peers_queue_consume(struct frame_queue *queue, size_t bytes);

/* The sequence numbers received from one node, for rejecting replayed messages. */
struct sender {
    uint64_t node, boot;
    uint64_t number;      /* highest in the main sequence */
    uint64_t bulk_number; /* highest in the bulk sequence */
    uint64_t at_ms;       /* arrival of the last message */
};

/* Addresses tried per host name. */
#define WHERE_ENDPOINTS_MAX 8

/* A pseudo errno: a different node listens at the endpoint. */
#define WHERE_OTHER_NODE (-1)

/* A peer's candidate endpoints (numeric addresses), which the where_ functions try in turn. */
struct peer_location {
    struct address address;
    char endpoints[WHERE_ENDPOINTS_MAX][ENDPOINT_BYTES]; /* the address, or those of its name */
    uint32_t count;                                      /* 0: the name is not resolved yet */
    uint32_t at;                                         /* the current one */
    uint32_t missed;                                     /* consecutive failures */
    bool refused, unheard; /* one of them was refused; one got no response */
    struct lookup *lookup; /* NULL: none is under way */
    uint64_t lookup_ms;    /* start of the last lookup, or 0 */
    const char *problem;   /* of the last attempt or lookup, or NULL */
};

struct link {
    struct peers *peers;
    bool in_use;
    uint64_t peer; /* node id or, if `is_address`, a handle from peers_link_address */
    bool is_address;
    bool former;       /* to a member of the cluster that ours was recovered from */
    uint64_t until_ms; /* expiry; 0: permanent */
    char address[ADDRESS_LENGTH_MAX + 1];
    struct peer_location where;
    struct peer_conn *conn; /* NULL: it is dialled at `dial_ms` */
    uint64_t dial_ms, dialled_ms;
    uint64_t redial_ms;           /* reconnect backoff */
    uint64_t reported_ms;         /* last report of failure; 0: none since it was up */
    bool reported_refused;        /* that report was PEER_REFUSED */
    bool logged_other;            /* a different node at the address was logged */
    char dialled[ENDPOINT_BYTES]; /* endpoint of `conn` */
    struct bulk_conn *apart;      /* the bulk connection, or NULL */
    uint64_t bulk_conn_ms;        /* its last send or dial */
    uint64_t probed_boot;         /* of the peer, if that understands probes */
    bool probe_due;
    bool probed; /* `apart` has had its first probe */
    bool up;     /* connected */
    bool works;  /* and messages are acknowledged */
    struct frame_queue queue, bulk;
    uint64_t sent;         /* highest number that needs an acknowledgement */
    uint64_t confirmed;    /* highest number acknowledged */
    uint64_t bulk_sent[2]; /* numbers of the last messages with bulk, newest first */
    uint64_t bulk_ms;      /* when the newest was sent */
    uint64_t since_ms;     /* start of the wait for an acknowledgement, or 0 */
    uint64_t patience_ms;  /* its base timeout; grows with each futile reconnect */
    uint64_t owes_ms;      /* when our acknowledgement is due; 0: none owed */
};

struct peers {
    struct peers_settings settings;
    struct timeouts timeouts;
    struct event_base *base;
    struct peer_listener *listener;
    struct bulk *bulk;
    int wake; /* eventfd, signalled by nng's threads */
    struct loop_event *woken, *timer;
    struct loop_event *soon; /* bulk waits to be sent */
    uint64_t number;         /* of the newest message sent */
    uint64_t stamp;          /* of the newest flush */
    uint8_t *buffer;         /* ENVELOPE_SCRATCH_BYTES, for decoding bodies */
    uint8_t padding[PEERS_FIRST_PROBE_BYTES];
    struct link links[PEERS_MAX];
    uint32_t links_end; /* past the last link in use */
    struct sender senders[PEERS_MAX];
    uint32_t sender_count;
    struct peers_measures measures;
    struct drop_log drops;
    uint64_t speaks_as; /* sender id of our messages */
    bool overhears;
    bool reported_stuck;
    uint64_t refused_ms[ENVELOPE_FAULTS]; /* when each was last logged, or 0 */
};

uint64_t peers_now_ms(void);
struct sender *peers_sender(struct peers *peers, uint64_t node);
/* Logs that `count` frames for the link were dropped. */
void peers_log_drop(const struct link *link, enum drop_reason reason, uint64_t count);

/* peers_send.c */
void peers_send_link(struct peers *peers, struct link *link);
/* Returns true if the link is up, and to a boot that understands probes. */
bool peers_accepts_probes(const struct link *link);
/* Gives up the bulk connection, if there is one, and logs and counts that. */
void peers_replace_bulk(struct peers *peers, struct link *link);
/* Sends one message although the link is not up: a different node answered at its address. */
void peers_send_once(struct peers *peers, struct link *link);

/* peers_where.c */

/* STATUS_INVALID: the address cannot be dialled. */
MUST_USE enum status where_begin(struct peer_location *where, const char *address);
void where_end(struct peer_location *where);
/* Returns the endpoint to try, or NULL while the name is being resolved. */
const char *where_current(struct peer_location *where);
/* Record a successful attempt, or a failure and its errno. where_missed returns true if the next
 * endpoint should be tried at once, and false if all have failed; a name is then resolved again. */
void where_found(struct peer_location *where);
bool where_missed(struct peer_location *where, int error);
/* Keeps resolving while connected. Returns true if `endpoint` is no longer the one to try. */
bool where_has_moved(struct peer_location *where, const char *endpoint);

/* peers_watch.c */

/* Dials and monitors the link's connection. A callback may remove the link. */
void peers_watch(struct peers *peers, struct link *link);
/* Rate-limits failure reports. Returns true, and records the report, if one is due. */
bool peers_may_report(struct link *link, enum peer_news news, uint64_t now_ms);
/* Closes the link's connections. */
void peers_hang_up(struct link *link);

#endif
