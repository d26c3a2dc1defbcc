/* node/peers/rpc_internal.h -- What the files of the questions share. Nobody else includes it.
 *
 *   rpc.c            life, the other nodes, pieces coming in, time
 *   rpc_payload.c       texts in pieces, out and in
 *   rpc_client.c     questions of ours
 *   rpc_server.c  questions of others */
#ifndef CAIRN_NODE_PEERS_RPC_INTERNAL_H
#define CAIRN_NODE_PEERS_RPC_INTERNAL_H

#include <sys/queue.h>

#include "cluster/base/bounds.h"
#include "cluster/base/bytes.h"
#include "node/peers/drop_log.h"
#include "node/peers/rpc.h"

/* Before the bytes of a text in its piece. */
#define TEXT_HEAD_BYTES 16

/* The newest questions of a node of which it is known whether they have begun; what is older is
 * taken for one that comes twice. */
#define BEGUN_MAX 4096

/* --- Texts ------------------------------------------------------------------------------------ */

/* On its way out. */
struct rpc_outgoing {
    struct rpc_payload text; /* the caller's */
    uint32_t bytes, frames;
    uint32_t sent, taken; /* pieces */
};

/* Coming in. */
struct incoming {
    char *data; /* grows with what has come; followed by a zero when it is whole */
    size_t capacity;
    uint32_t bytes; /* 0: nothing has come yet */
    uint32_t taken; /* pieces */
    uint64_t have[RPC_FRAMES_MAX / 64];
};

/* One piece of a text. */
struct text_frame {
    uint64_t number;
    uint32_t bytes; /* of the whole text */
    uint32_t index;
    const uint8_t *data;
    uint32_t data_bytes;
};

/* False: it is none. */
bool text_frame_read(struct text_frame *ret_frame, const struct peer_frame *frame);

void outgoing_init(struct rpc_outgoing *outgoing, const struct rpc_payload *text);
bool outgoing_is_sent(const struct rpc_outgoing *outgoing);
/* So many have come there. */
void outgoing_taken(struct rpc_outgoing *outgoing, uint32_t frames);

/* What becomes of a piece. */
enum incoming_step {
    INCOMING_PASSED, /* it does not belong here, or has come before */
    INCOMING_FULL,   /* there is no room */
    INCOMING_MORE,
    INCOMING_WHOLE,
};
enum incoming_step incoming_take(struct rpc *rpc, struct incoming *incoming,
                                 const struct text_frame *frame);
void incoming_fini(struct rpc *rpc, struct incoming *incoming);

/* --- Nodes ------------------------------------------------------------------------------------ */

/* A question of ours. */
struct rpc_pending {
    TAILQ_ENTRY(rpc_pending) entry;
    uint64_t number;
    uint64_t until_ms;
    struct rpc_outgoing call;
    struct incoming answer;
    rpc_done_fn *ended;
    void *context;
};
TAILQ_HEAD(asking_list, rpc_pending);

struct rpc_node;

/*   COMING --> WHOLE --> HANDLED --> ANSWERED --> over
 *
 * It is over earlier when its node has started anew, and when it takes too long to come, to be
 * looked at or to be sent; not while it is handled, for the answer is still to come. */
enum asked_state {
    ASKED_COMING,
    ASKED_WHOLE,
    ASKED_HANDLED,
    ASKED_ANSWERED,
};

/* A question of another node. */
struct rpc_request {
    TAILQ_ENTRY(rpc_request) entry;
    TAILQ_ENTRY(rpc_request) next; /* among those that are WHOLE */
    struct rpc *rpc;
    struct rpc_node *node;
    uint64_t number;
    uint64_t until_ms; /* it does not apply while it is handled */
    enum asked_state state;
    bool gone; /* whoever asked has started anew */
    struct incoming call;
    struct rpc_outgoing answer;
    char *answer_data;
    size_t answer_bytes;
};
TAILQ_HEAD(asked_list, rpc_request);

struct rpc_node {
    uint64_t node; /* 0: free */
    uint64_t boot;
    bool answers;  /* it has said so */
    bool heard_us; /* it has heard that we do */
    struct asking_list asking;
    struct asked_list asked;
    uint32_t asking_count, asked_count;
    uint64_t begun_last; /* the highest number of its questions that has begun */
    uint64_t begun[BEGUN_MAX / 64];
};

struct rpc {
    struct rpc_settings settings;
    struct rpc_node nodes[NODES_MAX];
    struct asked_list whole; /* in the order in which they came */
    uint64_t number;         /* of our newest question */
    uint64_t now_ms;         /* as it was said last */
    size_t held_bytes;
    uint64_t lost, passed_by;
    struct drop_log drops;
    /* Where a piece of a text is written. */
    uint8_t buffer[TEXT_HEAD_BYTES + RPC_FRAME_BYTES];
};

/* rpc.c */

/* NULL: it is not known. */
struct rpc_node *rpc_find(const struct rpc *rpc, uint64_t node);

/* Memory for questions and texts is counted. False: it would be too much. */
bool rpc_hold(struct rpc *rpc, size_t bytes);
void rpc_release(struct rpc *rpc, size_t bytes);
/* The same with the memory itself, all zeros. NULL: there is none. */
void *rpc_take(struct rpc *rpc, size_t bytes);
void rpc_give(struct rpc *rpc, void *memory, size_t bytes);

/* Sends what may leave of a text; the rest follows when more was taken, or with the next tick.
 * False: the link has no room, for others neither. */
bool rpc_send_payload(struct rpc *rpc, uint64_t node, uint8_t kind, uint64_t number,
                      struct rpc_outgoing *outgoing);
/* ..._TAKEN with a count, REFUSED without. */
void rpc_send_ack(struct rpc *rpc, uint64_t node, uint8_t kind, uint64_t number, uint32_t frames);
void rpc_send_rejected(struct rpc *rpc, uint64_t node, uint64_t number);

/* rpc_client.c */
void asking_answer(struct rpc *rpc, struct rpc_node *node, const struct text_frame *frame);
void asking_taken(struct rpc *rpc, struct rpc_node *node, uint64_t number, uint32_t frames);
void asking_refused(struct rpc *rpc, struct rpc_node *node, uint64_t number);
/* Ends those that are late; all: whatever their time. */
void asking_expire(struct rpc *rpc, struct rpc_node *node, bool all);
void asking_send(struct rpc *rpc, struct rpc_node *node);
void asking_free_all(struct rpc *rpc, struct rpc_node *node);

/* rpc_server.c */
void incoming_request(struct rpc *rpc, struct rpc_node *node, const struct text_frame *frame);
void asked_taken(struct rpc_node *node, uint64_t number, uint32_t frames);
/* Drops those that take too long, and sends of the others what may leave. */
void asked_tick(struct rpc_node *node);
/* Its node has started anew: nobody waits for the answers. */
void asked_abandon(struct rpc_node *node);
void asked_free_all(struct rpc_node *node);

#endif
