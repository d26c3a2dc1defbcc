/* node/peers/rpc_internal.h -- Internals of the RPC module.
 *
 *    rpc.c          lifecycle, node table, frame dispatch, timeouts
 *    rpc_payload.c  splitting and reassembly of payloads
 *    rpc_client.c   outgoing calls
 *    rpc_server.c   incoming calls */
#ifndef CAIRN_NODE_PEERS_RPC_INTERNAL_H
#define CAIRN_NODE_PEERS_RPC_INTERNAL_H

#include <sys/queue.h>

#include "cluster/base/bounds.h"
#include "cluster/base/bytes.h"
#include "node/peers/drop_log.h"
#include "node/peers/rpc.h"

/* Header of a payload frame: call number, payload size and frame index (rpc.h). */
#define PAYLOAD_HEAD_BYTES 16

/* Size of the per-node deduplication window. Older call numbers are treated as duplicates. */
#define RPC_DEDUP_WINDOW 4096

/* --- Payloads --------------------------------------------------------------------------------- */

/* A payload being sent. */
struct rpc_outgoing {
    struct rpc_payload text; /* borrowed */
    uint32_t bytes, frames;
    uint32_t sent, acked; /* frames */
};

/* A payload being received. */
struct incoming {
    char *data; /* grows as frames arrive; zero-terminated when complete */
    size_t capacity;
    uint32_t bytes;                     /* 0: nothing received yet */
    uint32_t received;                  /* frames */
    uint64_t have[RPC_FRAMES_MAX / 64]; /* bitmap of the frames received */
};

/* One frame of a payload. */
struct payload_frame {
    uint64_t number;
    uint32_t bytes; /* of the whole payload */
    uint32_t index;
    const uint8_t *data;
    uint32_t data_bytes;
};

/* Returns false if the frame is malformed. */
bool payload_frame_read(struct payload_frame *ret_frame, const struct peer_frame *frame);

void outgoing_init(struct rpc_outgoing *outgoing, const struct rpc_payload *text);
bool outgoing_is_sent(const struct rpc_outgoing *outgoing);
/* Records an acknowledgement of `frames` frames. */
void outgoing_on_ack(struct rpc_outgoing *outgoing, uint32_t frames);

enum incoming_step {
    INCOMING_IGNORED, /* mismatched or duplicate */
    INCOMING_FULL,    /* out of memory */
    INCOMING_MORE,
    INCOMING_WHOLE,
};
enum incoming_step incoming_receive(struct rpc *rpc, struct incoming *incoming,
                                    const struct payload_frame *frame);
void incoming_fini(struct rpc *rpc, struct incoming *incoming);

/* --- Nodes ------------------------------------------------------------------------------------ */

/* An outgoing call. */
struct rpc_pending {
    TAILQ_ENTRY(rpc_pending) entry;
    uint64_t number;
    uint64_t until_ms;
    struct rpc_outgoing call;
    struct incoming answer;
    rpc_done_fn *ended;
    void *context;
};
TAILQ_HEAD(rpc_pending_list, rpc_pending);

struct rpc_node;

/*    RECEIVING --> QUEUED --> HANDLING --> RESPONDING --> freed
 *
 * A request is dropped early if its node restarts, or on a timeout while it is received, queued or
 * sent. It is never dropped while HANDLING, since the handler will still respond. */
enum rpc_request_state {
    RPC_REQUEST_RECEIVING,
    RPC_REQUEST_QUEUED,
    RPC_REQUEST_HANDLING,
    RPC_REQUEST_RESPONDING,
};

/* An incoming call. */
struct rpc_request {
    TAILQ_ENTRY(rpc_request) entry;
    TAILQ_ENTRY(rpc_request) next; /* among those that are QUEUED */
    struct rpc *rpc;
    struct rpc_node *node;
    uint64_t number;
    uint64_t until_ms; /* ignored while HANDLING */
    enum rpc_request_state state;
    bool gone; /* the client has restarted */
    struct incoming call;
    struct rpc_outgoing answer;
    char *answer_data;
    size_t answer_bytes;
};
TAILQ_HEAD(rpc_request_list, rpc_request);

struct rpc_node {
    uint64_t node; /* 0: free */
    uint64_t boot;
    bool answers;  /* it has sent HELLO */
    bool heard_us; /* it has acknowledged ours */
    struct rpc_pending_list calls;
    struct rpc_request_list requests;
    uint32_t call_count, request_count;
    uint64_t begun_last;                   /* highest call number seen from it */
    uint64_t begun[RPC_DEDUP_WINDOW / 64]; /* ring bitmap of the call numbers seen */
};

struct rpc {
    struct rpc_settings settings;
    struct rpc_node nodes[NODES_MAX];
    struct rpc_request_list whole; /* complete requests, in arrival order */
    uint64_t number;               /* of our newest call */
    uint64_t now_ms;               /* as last passed in */
    struct timeouts timeouts;
    size_t held_bytes;
    uint64_t lost, passed_by; /* see struct rpc_stats */
    struct drop_log drops;
    /* Scratch space for one payload frame. */
    uint8_t buffer[PAYLOAD_HEAD_BYTES + RPC_FRAME_BYTES];
};

/* rpc.c */

/* Returns NULL if the node is unknown. */
struct rpc_node *rpc_find(const struct rpc *rpc, uint64_t node);

/* Accounts for the memory of calls and payloads. Returns false if it would exceed the limit. */
bool rpc_hold(struct rpc *rpc, size_t bytes);
void rpc_release(struct rpc *rpc, size_t bytes);
/* Accounts for and allocates zeroed memory. Returns NULL on failure. */
void *rpc_alloc(struct rpc *rpc, size_t bytes);
void rpc_dealloc(struct rpc *rpc, void *memory, size_t bytes); /* frees what rpc_alloc returned */

/* Sends as many frames as the window allows; the rest follow an acknowledgement or a tick. Returns
 * false if the link's queue is full, which blocks other calls too. */
bool rpc_send_payload(struct rpc *rpc, uint64_t node, uint8_t kind, uint64_t number,
                      struct rpc_outgoing *outgoing);
/* Acknowledgements carry a frame count; rejections do not. */
void rpc_send_ack(struct rpc *rpc, uint64_t node, uint8_t kind, uint64_t number, uint32_t frames);
void rpc_send_rejected(struct rpc *rpc, uint64_t node, uint64_t number);

/* rpc_client.c */
void rpc_client_on_response(struct rpc *rpc, struct rpc_node *node,
                            const struct payload_frame *frame);
void rpc_client_on_ack(struct rpc *rpc, struct rpc_node *node, uint64_t number, uint32_t frames);
void rpc_client_on_rejected(struct rpc *rpc, struct rpc_node *node, uint64_t number);
/* Ends overdue calls or, with `all`, every call. */
void rpc_client_expire(struct rpc *rpc, struct rpc_node *node, bool all);
void rpc_client_send(struct rpc *rpc, struct rpc_node *node);
void rpc_client_free_all(struct rpc *rpc, struct rpc_node *node);

/* rpc_server.c */
void rpc_server_on_request(struct rpc *rpc, struct rpc_node *node,
                           const struct payload_frame *frame);
void rpc_server_on_ack(struct rpc_node *node, uint64_t number, uint32_t frames);
/* Drops overdue requests and continues sending responses. */
void rpc_server_tick(struct rpc_node *node);
/* Abandons the requests of a node that has restarted. */
void rpc_server_abandon(struct rpc_node *node);
void rpc_server_free_all(struct rpc_node *node);

#endif
