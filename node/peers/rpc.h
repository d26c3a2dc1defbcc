/* node/peers/rpc.h -- Request-response calls between nodes, over the peer links.
 *
 * Requests and responses are opaque payloads (in practice HTTP: rpc_http.h). They are sent in
 * frames of 32 KiB with a window of four, so that a large one shares the link fairly:
 *
 *    client                                       server
 *      | REQUEST 0, 1, 2, 3 --------------------->  |
 *      |  <--------------------- REQUEST_ACK 1, 2.. |    each releases another frame
 *      | REQUEST 4 ------------------------------>  |    complete: `requested` is called
 *      |  <-------------------- RESPONSE 0, 1, 2, 3 |    rpc_respond()
 *      | RESPONSE_ACK 1, 2.. -------------------->  |
 *      |  <----------------------------- RESPONSE 4 |    complete: `ended` is called
 *
 * Nothing is retransmitted. The caller gets RPC_LOST when the call times out or the other node
 * restarts, and decides whether to retry. Duplicate and late frames are ignored.
 *
 * A node is called only after its current boot (process run) has sent HELLO, which shows that it
 * serves requests. Integers are little-endian. Call numbers increase within one boot of the client.
 *
 *    HELLO           u8   1: the sender has received ours
 *    REQUEST,        u64  call number
 *    RESPONSE        u32  size of the whole payload
 *                    u32  frame index, from 0
 *                         32 KiB of payload; the last frame has the remainder
 *    REQUEST_ACK,    u64  call number
 *    RESPONSE_ACK    u32  frames received
 *    REJECTED        u64  call number: no capacity, and the request was not executed
 *
 * Every length is checked before allocating. The module has no clock or socket. One thread. */
#ifndef CAIRN_NODE_PEERS_RPC_H
#define CAIRN_NODE_PEERS_RPC_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/base/status.h"
#include "cluster/values/timeouts.h"
#include "proto/peer_message.h"

/* Frame kinds. Those up to RPC_FRAME_LAST are reserved for RPC. */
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
#define RPC_WINDOW      4                   /* frames in flight per payload */
#define RPC_BYTES_MAX   (UINT32_C(4) << 20) /* per request or response */
#define RPC_FRAMES_MAX  (RPC_BYTES_MAX / RPC_FRAME_BYTES)

/* Outstanding calls per node, in each direction. Each takes a round trip, so this allows 2500 a
 * second to a node that is 400 ms away. */
#define RPC_WAITING_MAX 1024

/* Memory limit for all calls and buffered payloads. */
#define RPC_HELD_BYTES_MAX ((size_t)64 << 20)

/* Timeout for receiving a whole request, and for sending a response: its base value, and the round
 * trips of the largest payload. */
#define RPC_TRANSFER_MS    5000
#define RPC_TRANSFER_TRIPS (RPC_FRAMES_MAX / RPC_WINDOW)

struct rpc;
struct rpc_request; /* an incoming request that needs a response */

/* A payload: `head` followed by `body`. */
struct rpc_payload {
    const void *head, *body;
    size_t head_bytes, body_bytes;
};

struct rpc_settings {
    /* Queues a frame for a node. Returns false if the queue is full or there is no link. */
    bool (*send)(void *context, uint64_t node, const struct peer_frame *frame);
    /* Called when a request is complete and available from rpc_next_request(). */
    void (*requested)(void *context);
    void *context;
};

/* Returns NULL if out of memory. */
struct rpc *rpc_new(const struct rpc_settings *settings);
/* Runs no callbacks. Accepts NULL. */
void rpc_free(struct rpc *rpc);

/* Transport. */

/* Handles an RPC frame from one boot of a node. May call `requested` and completion callbacks,
 * which may start new calls. Returns false if the frame was dropped, which is logged. */
struct rpc_peer {
    uint64_t node, boot;
};
bool rpc_received(struct rpc *rpc, struct rpc_peer from, const struct peer_frame *frame,
                  uint64_t now_ms);

/* Sends HELLO unless the node has acknowledged it. Call it periodically for every node. */
void rpc_greet(struct rpc *rpc, uint64_t node);

/* Expires overdue calls and retries blocked sends. Call it every RPC_TICK_MS. */
#define RPC_TICK_MS 50
void rpc_tick(struct rpc *rpc, uint64_t now_ms);

/* Extends RPC_TRANSFER_MS for distant peers. */
void rpc_set_timeouts(struct rpc *rpc, const struct timeouts *timeouts);

/* Ends the calls to a node that is gone. */
void rpc_peer_gone(struct rpc *rpc, uint64_t node);

/* Client. */

/* Returns true if the node's current boot has sent HELLO. */
bool rpc_supported(const struct rpc *rpc, uint64_t node);
/* Returns the latest boot of the node that has sent a frame, or 0. */
uint64_t rpc_boot(const struct rpc *rpc, uint64_t node);

enum rpc_outcome {
    RPC_ANSWERED,
    RPC_REJECTED, /* either node lacked capacity; not executed */
    RPC_LOST,     /* the outcome is unknown */
};

/* Called once; may start new calls. The response is zero-terminated and valid during the call. */
typedef void rpc_done_fn(void *context, enum rpc_outcome end, const char *answer, size_t bytes);

struct rpc_call {
    uint64_t node;
    struct rpc_payload text; /* borrowed until completion; 1 to RPC_BYTES_MAX bytes */
    uint64_t until_ms;       /* deadline */
    rpc_done_fn *ended;
    void *context;
};

/* Starts a call and returns its number, for rpc_cancel(). Returns 0, and never calls `ended`, if
 * too many calls are outstanding or memory is short. `ended` is not called from within this
 * function. Requires rpc_supported(). */
uint64_t rpc_start(struct rpc *rpc, const struct rpc_call *call);

/* Cancels a call without calling `ended`. Ignores a call that has completed. */
void rpc_cancel(struct rpc *rpc, uint64_t number);

/* Server. */

/* Returns the next incoming request, or NULL. The caller must pass it to rpc_respond or rpc_reject,
 * at once or later. Until then the payload is valid; it is followed by an uncounted zero. */
struct rpc_request *rpc_next_request(struct rpc *rpc, const char **ret_text, size_t *ret_bytes);

/* Returns the `context` of the settings. */
void *rpc_request_context(const struct rpc_request *request);

/* Sends a copy of the response, of 1 to RPC_BYTES_MAX bytes. */
void rpc_respond(struct rpc_request *request, const struct rpc_payload *answer);
/* Rejects a request that was not executed. */
void rpc_reject(struct rpc_request *request);

struct rpc_stats {
    uint32_t outgoing;  /* outstanding outgoing calls */
    uint32_t answering; /* outstanding incoming calls */
    size_t held_bytes;  /* of payloads */
    uint64_t lost;      /* outgoing calls lost, in total */
    uint64_t passed_by; /* malformed, late or duplicate frames */
};
struct rpc_stats rpc_get_stats(const struct rpc *rpc);

#endif
