/* Incoming calls. */
#include <string.h>

#include "cluster/base/check.h"
#include "node/peers/rpc_internal.h"

static uint64_t transfer_deadline_ms(const struct rpc *rpc)
{
    return rpc->now_ms + timeouts_extend(&rpc->timeouts, RPC_TRANSFER_MS, RPC_TRANSFER_TRIPS);
}

static struct rpc_request *find(const struct rpc_node *node, uint64_t number)
{
    struct rpc_request *request;
    TAILQ_FOREACH(request, &node->requests, entry)
    {
        if (request->number == number && !request->gone)
            return request;
    }
    return NULL;
}

static void drop(struct rpc_request *request)
{
    struct rpc *rpc = request->rpc;
    if (request->state == RPC_REQUEST_QUEUED)
        TAILQ_REMOVE(&rpc->whole, request, next);
    TAILQ_REMOVE(&request->node->requests, request, entry);
    request->node->request_count--;
    incoming_fini(rpc, &request->call);
    rpc_dealloc(rpc, request->answer_data, request->answer_bytes);
    rpc_dealloc(rpc, request, sizeof *request);
}

/* Ensures at-most-once execution. Returns false for a number already seen, or too old to tell. */
static bool note_begun(struct rpc_node *node, uint64_t number)
{
    if (number > node->begun_last) {
        const uint64_t ahead = number - node->begun_last;
        for (uint64_t back = 0; back < ahead && back < RPC_DEDUP_WINDOW; back++) {
            const uint64_t other = number - back;
            node->begun[other / 64 % (RPC_DEDUP_WINDOW / 64)] &= ~(UINT64_C(1) << other % 64);
        }
        node->begun_last = number;
    } else if (node->begun_last - number >= RPC_DEDUP_WINDOW) {
        return false;
    }
    uint64_t *word = &node->begun[number / 64 % (RPC_DEDUP_WINDOW / 64)];
    const uint64_t bit = UINT64_C(1) << number % 64;
    const bool fresh = (*word & bit) == 0;
    *word |= bit;
    return fresh;
}

/* Returns NULL if at capacity. */
static struct rpc_request *begin(struct rpc *rpc, struct rpc_node *node, uint64_t number)
{
    if (node->request_count == RPC_WAITING_MAX)
        return NULL;
    struct rpc_request *request = rpc_alloc(rpc, sizeof *request);
    if (request == NULL)
        return NULL;
    request->rpc = rpc;
    request->node = node;
    request->number = number;
    request->state = RPC_REQUEST_RECEIVING;
    request->until_ms = transfer_deadline_ms(rpc);
    TAILQ_INSERT_TAIL(&node->requests, request, entry);
    node->request_count++;
    return request;
}

static void receive_frame(struct rpc *rpc, struct rpc_request *request,
                          const struct payload_frame *frame)
{
    switch (incoming_receive(rpc, &request->call, frame)) {
    case INCOMING_IGNORED:
        rpc->passed_by++;
        return;
    case INCOMING_FULL:
        rpc_send_rejected(rpc, request->node->node, request->number);
        drop(request);
        return;
    case INCOMING_MORE:
        rpc_send_ack(rpc, request->node->node, RPC_FRAME_REQUEST_ACK, request->number,
                     request->call.received);
        return;
    case INCOMING_WHOLE:
        request->state = RPC_REQUEST_QUEUED;
        TAILQ_INSERT_TAIL(&rpc->whole, request, next);
        rpc->settings.requested(rpc->settings.context);
        return;
    }
    UNREACHABLE();
}

void rpc_server_on_request(struct rpc *rpc, struct rpc_node *node,
                           const struct payload_frame *frame)
{
    struct rpc_request *request = find(node, frame->number);
    if (request == NULL && !note_begun(node, frame->number)) {
        rpc->passed_by++;
        return;
    }
    if (request == NULL)
        request = begin(rpc, node, frame->number);
    if (request == NULL)
        rpc_send_rejected(rpc, node->node, frame->number);
    else if (request->state == RPC_REQUEST_RECEIVING)
        receive_frame(rpc, request, frame);
    else
        rpc->passed_by++;
}

struct rpc_request *rpc_next_request(struct rpc *rpc, const char **ret_text, size_t *ret_bytes)
{
    struct rpc_request *request = TAILQ_FIRST(&rpc->whole);
    if (request == NULL)
        return NULL;
    TAILQ_REMOVE(&rpc->whole, request, next);
    request->state = RPC_REQUEST_HANDLING;
    *ret_text = request->call.data;
    *ret_bytes = request->call.bytes;
    return request;
}

/* Sends what the window allows, and frees the request after the last frame. Returns false if the
 * link's queue is full. */
static bool send_answer(struct rpc_request *request)
{
    const bool buffer = rpc_send_payload(request->rpc, request->node->node, RPC_FRAME_RESPONSE,
                                         request->number, &request->answer);
    if (outgoing_is_sent(&request->answer))
        drop(request);
    return buffer;
}

void rpc_server_on_ack(struct rpc_node *node, uint64_t number, uint32_t frames)
{
    struct rpc_request *request = find(node, number);
    if (request == NULL || request->state != RPC_REQUEST_RESPONDING)
        return; /* the last acknowledgements are not awaited */
    outgoing_on_ack(&request->answer, frames);
    (void)send_answer(request);
}

/* Returns false if out of memory. */
static bool keep_answer(struct rpc_request *request, const struct rpc_payload *answer)
{
    struct rpc *rpc = request->rpc;
    const size_t bytes = answer->head_bytes + answer->body_bytes;
    if (bytes > RPC_BYTES_MAX)
        return false;
    request->answer_data = rpc_alloc(rpc, bytes);
    if (request->answer_data == NULL)
        return false;
    request->answer_bytes = bytes;
    memcpy(request->answer_data, answer->head, answer->head_bytes);
    if (answer->body_bytes > 0)
        memcpy(request->answer_data + answer->head_bytes, answer->body, answer->body_bytes);
    outgoing_init(&request->answer,
                  &(struct rpc_payload){.head = request->answer_data, .head_bytes = bytes});
    return true;
}

void *rpc_request_context(const struct rpc_request *request)
{
    return request->rpc->settings.context;
}

void rpc_respond(struct rpc_request *request, const struct rpc_payload *answer)
{
    CHECK(request->state == RPC_REQUEST_HANDLING);
    CHECK(answer->head_bytes > 0);
    /* The request may have run, so without memory for the response it is lost, not rejected. */
    if (request->gone || !keep_answer(request, answer)) {
        drop(request);
        return;
    }
    incoming_fini(request->rpc, &request->call);
    request->state = RPC_REQUEST_RESPONDING;
    request->until_ms = transfer_deadline_ms(request->rpc);
    (void)send_answer(request);
}

void rpc_reject(struct rpc_request *request)
{
    CHECK(request->state == RPC_REQUEST_HANDLING);
    if (!request->gone)
        rpc_send_rejected(request->rpc, request->node->node, request->number);
    drop(request);
}

void rpc_server_tick(struct rpc_node *node)
{
    struct rpc_request *request = TAILQ_FIRST(&node->requests);
    bool buffer = true;
    while (request != NULL) {
        struct rpc_request *next = TAILQ_NEXT(request, entry);
        if (request->state != RPC_REQUEST_HANDLING && request->rpc->now_ms >= request->until_ms)
            drop(request);
        else if (request->state == RPC_REQUEST_RESPONDING && buffer)
            buffer = send_answer(request);
        request = next;
    }
}

void rpc_server_abandon(struct rpc_node *node)
{
    struct rpc_request *request = TAILQ_FIRST(&node->requests);
    while (request != NULL) {
        struct rpc_request *next = TAILQ_NEXT(request, entry);
        request->gone = true;
        if (request->state != RPC_REQUEST_HANDLING)
            drop(request);
        request = next;
    }
}

void rpc_server_free_all(struct rpc_node *node)
{
    while (!TAILQ_EMPTY(&node->requests))
        drop(TAILQ_FIRST(&node->requests));
}
