/* node/peers/rpc.h -- Questions to other nodes, and theirs to us, on the links between the
 * nodes.
 *
 * A question is a text, and so is its answer; what they say is nothing to this module (they are
 * HTTP: rpc_http.h). Both travel in pieces of 32 KiB beside everything else that a link
 * carries, four of them on their way at a time, so that a long one takes its turn with the others:
 *
 *   asker                                        answerer
 *     | QUESTION 0, 1, 2, 3  ------------------->  |
 *     |  <------------------ REQUEST_ACK 1, 2.. |    each lets another piece go
 *     | QUESTION 4 ----------------------------->  |    whole: `asked` is called
 *     |  <---------------------- ANSWER 0, 1, 2, 3 |    rpc_respond()
 *     | ANSWER_TAKEN 1, 2.. -------------------->  |
 *     |  <------------------------------- ANSWER 4 |    whole: `ended` is called
 *
 * A question is never put twice by itself. What a link loses is lost: the asker hears of it by
 * RPC_LOST, when its time is over or the other node has started anew, and decides whether it
 * may ask again. Whatever comes twice, or late, is passed over.
 *
 * Only who has said HELLO in its present start is asked: nodes of the first release do not know
 * these pieces. All numbers are little-endian; a number of a question rises within a start of its
 * asker:
 *
 *   HELLO           u8   1: the sender has heard ours
 *   QUESTION,       u64  number
 *   ANSWER          u32  bytes of the whole text
 *                   u32  which piece of it, from 0
 *                        32 KiB of it, the last piece has the rest
 *   REQUEST_ACK, u64  number
 *   ANSWER_TAKEN    u32  how many pieces have come
 *   REFUSED         u64  number: there is no room for it, and nothing of it was done
 *
 * Every length is checked before memory is taken. It reads no clock and owns no socket. One
 * thread. */
#ifndef CAIRN_NODE_PEERS_RPC_H
#define CAIRN_NODE_PEERS_RPC_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "cluster/base/status.h"
#include "proto/peer_message.h"

/* Kinds of pieces; those up to RPC_FRAME_LAST are ours. */
enum rpc_frame {
    RPC_FRAME_HELLO = PEER_FRAME_NODE,
    RPC_FRAME_REQUEST,
    RPC_FRAME_REQUEST_ACK,
    RPC_FRAME_RESPONSE,
    RPC_FRAME_RESPONSE_ACK,
    RPC_FRAME_REJECTED,
    RPC_FRAME_LAST = PEER_FRAME_NODE + 7,
};

#define RPC_FRAME_BYTES (UINT32_C(32) << 10)
#define RPC_WINDOW      4                   /* pieces of one text on their way */
#define RPC_BYTES_MAX   (UINT32_C(4) << 20) /* of a question, and of an answer */
#define RPC_FRAMES_MAX  (RPC_BYTES_MAX / RPC_FRAME_BYTES)

/* Questions that wait for one node, and those of one node that wait here. */
#define RPC_WAITING_MAX 256

/* Questions, and the texts that are held for other nodes or come from them, take at most so much
 * together. */
#define RPC_HELD_BYTES_MAX ((size_t)64 << 20)

/* For a question to come in whole, and for an answer to be taken. */
#define RPC_MOVE_MS 5000

struct rpc;
struct rpc_request; /* a question of another node that is to be answered */

/* A text in two parts. */
struct rpc_payload {
    const void *head, *body;
    size_t head_bytes, body_bytes;
};

struct rpc_settings {
    /* Queues a piece for a node; false: there is no room now, or no link. */
    bool (*send)(void *context, uint64_t node, const struct peer_frame *frame);
    /* A question of another node is whole: rpc_next_request() has it. */
    void (*asked)(void *context);
    void *context;
};

/* NULL: no memory. */
struct rpc *rpc_new(const struct rpc_settings *settings);
/* Nobody is called. Accepts NULL. */
void rpc_free(struct rpc *rpc);

/* The links. */

/* A piece of one of our kinds came from the start `boot` of a node. May call `asked`, and the
 * functions of questions that end by it; those may ask again. False: the piece was dropped, which
 * is logged. */
struct rpc_peer {
    uint64_t node, boot;
};
bool rpc_received(struct rpc *rpc, struct rpc_peer from, const struct peer_frame *frame,
                  uint64_t now_ms);

/* Says to a node that it may ask us, unless it has said that it heard. To be called now and then
 * for each node there is. */
void rpc_greet(struct rpc *rpc, uint64_t node);

/* Ends what has taken too long, and sends what found no room. To be called every
 * RPC_TICK_MS. */
#define RPC_TICK_MS 50
void rpc_tick(struct rpc *rpc, uint64_t now_ms);

/* The node is gone: who asked it gets no answer. */
void rpc_peer_gone(struct rpc *rpc, uint64_t node);

/* Asking. */

/* The node has said, in its present start, that it answers. */
bool rpc_supported(const struct rpc *rpc, uint64_t node);

enum rpc_outcome {
    RPC_ANSWERED,
    RPC_REJECTED, /* the other node, or this one, has no room: nothing of it was done */
    RPC_LOST,     /* nobody knows what became of it */
};

/* Called once; it may ask. The answer is valid within the call and followed by a zero. */
typedef void rpc_done_fn(void *context, enum rpc_outcome end, const char *answer, size_t bytes);

struct rpc_call {
    uint64_t node;
    struct rpc_payload text; /* borrowed until the end; 1 to RPC_BYTES_MAX bytes */
    uint64_t until_ms;       /* it is lost then */
    rpc_done_fn *ended;
    void *context;
};

/* Its number, for rpc_cancel(); 0: too many wait for the node, or there is no memory, and
 * `ended` is not called. Never calls it by itself. rpc_supported() has said yes. */
uint64_t rpc_start(struct rpc *rpc, const struct rpc_call *call);

/* Nobody wants to know any more: `ended` is not called. What has ended is passed over. */
void rpc_cancel(struct rpc *rpc, uint64_t number);

/* Answering. */

/* The next question of another node, which is owed one of the two calls below, at once or later;
 * NULL: there is none. The text is followed by a zero that is not counted, and stays until then. */
struct rpc_request *rpc_next_request(struct rpc *rpc, const char **ret_text, size_t *ret_bytes);

/* The answer, which is copied: 1 to RPC_BYTES_MAX bytes. */
void rpc_respond(struct rpc_request *asked, const struct rpc_payload *answer);
/* Nothing of it was done. */
void rpc_reject(struct rpc_request *asked);

/* How it does. */
struct rpc_stats {
    uint32_t asking;    /* questions of ours that have not ended */
    uint32_t answering; /* of others that are not over */
    size_t held_bytes;  /* of texts */
    uint64_t lost;      /* questions of ours so far */
    uint64_t passed_by; /* pieces that were malformed, late, or came twice */
};
struct rpc_stats rpc_get_stats(const struct rpc *rpc);

#endif
