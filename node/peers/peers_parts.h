/* node/peers/peers_parts.h -- What the files of the peers share. Nobody else includes it.
 *
 *   peers.c        life, links, and messages coming in
 *   peers_queue.c  what waits for one peer
 *   peers_send.c   messages going out
 *   peers_watch.c  connections: dialling, and what becomes of them
 *   peers_where.c  where a peer may be: what a name stands for, one after the other */
#ifndef CAIRN_NODE_PEERS_PEERS_PARTS_H
#define CAIRN_NODE_PEERS_PEERS_PARTS_H

#include "cluster/values/settings.h"
#include "node/base/loop.h"
#include "node/peers/bulk.h"
#include "node/peers/drop_log.h"
#include "node/peers/peer_conn.h"
#include "node/peers/lookup.h"
#include "node/peers/peers.h"
#include "node/peers/peer_listener.h"

/* In the number of a message that came, or goes, as bulk apart from the rest. */
#define NUMBER_APART (UINT64_C(1) << 63)

/* Pieces one behind the other, with the time at which each came. */
struct frame_queue {
    uint8_t *data; /* NULL until the first; grows up to PEERS_QUEUE_BYTES */
    size_t used, capacity;
    struct queued_frame {
        size_t end; /* offset behind it */
        uint64_t at_ms;
    } * frames;
    uint32_t count, count_max;
};

void peers_queue_fini(struct frame_queue *queue);
/* False: no room. */
bool peers_queue_add(struct frame_queue *queue, const void *frame, size_t bytes, uint64_t now_ms);
/* Drops pieces from before `before_ms`; returns how many. */
uint32_t peers_queue_drop_before(struct frame_queue *queue, uint64_t before_ms);
/* Bytes of the first pieces that fit into `bytes_max` together, but of one at least; 0: it is
 * empty. */
size_t peers_queue_first(const struct frame_queue *queue, size_t bytes_max);
/* Takes them off. */
void peers_queue_take(struct frame_queue *queue, size_t bytes);

/* What is known of another node's messages: from whom, and which came last. */
struct sender {
    uint64_t node, boot;
    uint64_t number;       /* of the newest one, of those in a row with the rest */
    uint64_t number_apart; /* and of those apart */
    uint64_t at_ms;        /* when the last one came */
};

/* Addresses that are tried, of the name of one peer. */
#define WHERE_ENDPOINTS_MAX 8

/* In place of an errno: a different node than the peer listens there. */
#define WHERE_OTHER_NODE (-1)

/* Where a peer may be. */
struct whereabouts {
    struct address address;
    char endpoints[WHERE_ENDPOINTS_MAX][ENDPOINT_BYTES]; /* the address, or those of its name */
    uint32_t count;                                      /* 0: the name is not resolved yet */
    uint32_t at;                                         /* the one that is tried */
    uint32_t missed;                                     /* so many in a row had nobody */
    bool refused, unheard; /* by one of those; from one of those came nothing at all */
    struct lookup *lookup; /* NULL: none is under way */
    uint64_t asked_ms;     /* when the last one began; 0: there was none */
    const char *problem;   /* of the last try or lookup; NULL: none */
};

struct link {
    struct peers *peers;
    bool in_use;
    uint64_t peer; /* node id; for an address: a number of ours */
    bool is_address;
    bool former;       /* to a member of the former cluster */
    uint64_t until_ms; /* then it is given up; 0: it stays */
    char address[ADDRESS_LENGTH_MAX + 1];
    struct whereabouts where;
    struct peer_conn *conn; /* NULL: it is dialled at `dial_ms` */
    uint64_t dial_ms, dialled_ms;
    uint64_t redial_ms;           /* so long after nobody was there; more each time */
    uint64_t told_ms;             /* when that was told last; 0: not since there was somebody */
    bool told_refused;            /* and that nobody listens there */
    bool told_other;              /* that a different node listens there was logged */
    char dialled[ENDPOINT_BYTES]; /* by the line */
    struct bulk_conn *apart;      /* beside the line, for bulk; NULL: none yet */
    uint64_t apart_ms;            /* when the last message was given to it, or it was dialled */
    bool up;                      /* there is a connection */
    bool works;                   /* and what is sent arrives */
    struct frame_queue queue, bulk;
    uint64_t sent;         /* number of the newest message that is to be confirmed */
    uint64_t confirmed;    /* the highest number that the peer says it has received */
    uint64_t bulk_sent[2]; /* numbers of the newest messages with bulk, the last one first */
    uint64_t bulk_ms;      /* when the last one left */
    uint64_t since_ms;     /* nothing is confirmed since; 0: nothing waits for it */
    uint64_t patience_ms;  /* so long; more after each socket that did not help */
    uint64_t owes_ms;      /* when what was received last is to be confirmed; 0: it is */
};

struct peers {
    struct peers_settings settings;
    struct event_base *base;
    struct peer_listener *listener;
    struct bulk *bulk;
    int wake; /* an eventfd: nng has news */
    struct loop_event *woken, *timer;
    struct loop_event *soon; /* bulk waits to be sent */
    uint64_t number;         /* of the newest message sent */
    uint64_t stamp;          /* of the newest flush */
    uint8_t *buffer;         /* ENVELOPE_OVERHEAD_BYTES, where bodies are opened */
    struct link links[PEERS_MAX];
    uint32_t links_end; /* none is in use from there on */
    struct sender senders[PEERS_MAX];
    uint32_t sender_count;
    struct peers_measures measures;
    struct drop_log drops;
    uint64_t speaks_as; /* whose id our messages bear */
    bool overhears;
    bool told_stuck;
    uint64_t refused_ms[ENVELOPE_FAULTS]; /* when each was told of last; 0: never */
};

uint64_t peers_now_ms(void);
struct link *peers_find(struct peers *peers, uint64_t peer);
struct sender *peers_sender(struct peers *peers, uint64_t node);
/* Logs that so many pieces for the link were dropped. */
void peers_log_drop(const struct link *link, enum drop_reason reason, uint64_t count);

/* peers_send.c */
void peers_send_link(struct peers *peers, struct link *link);
/* Sends one message over a line that is up, although the link is not. */
void peers_send_once(struct peers *peers, struct link *link);

/* peers_where.c */

/* STATUS_INVALID: no address that can be dialled. */
MUST_USE enum status where_begin(struct whereabouts *where, const char *address);
void where_end(struct whereabouts *where);
/* The endpoint to try; NULL: none is known yet, and the name is looked up. */
const char *where_present(struct whereabouts *where);
/* Somebody is there, or nobody is (an errno). True: the next one is to be tried at once; false:
 * all were, and where they came from a name, it is looked up again. */
void where_found(struct whereabouts *where);
bool where_missed(struct whereabouts *where, int error);
/* Keeps looking the name up while a connection stands. True: its endpoint is no longer the one to
 * try. */
bool where_has_moved(struct whereabouts *where, const char *endpoint);

/* peers_watch.c */

/* Dials, and looks after what was dialled. Whoever is told of it may end the link. */
void peers_watch(struct peers *peers, struct link *link);
/* Nobody is there: whether that is to be said now, and notes that it is. */
bool peers_may_tell(struct link *link, enum peer_news news, uint64_t now_ms);
/* Gives its connections up. */
void peers_hang_up(struct link *link);

#endif
