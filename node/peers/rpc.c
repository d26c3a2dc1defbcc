#include "node/peers/rpc.h"

#include <stdlib.h>

#include "cluster/base/check.h"
#include "node/peers/rpc_internal.h"

struct rpc *rpc_new(const struct rpc_settings *settings)
{
    CHECK(settings->send != NULL);
    CHECK(settings->requested != NULL);
    struct rpc *rpc = calloc(1, sizeof *rpc);
    if (rpc == NULL)
        return NULL;
    rpc->settings = *settings;
    TAILQ_INIT(&rpc->whole);
    for (uint32_t i = 0; i < NODES_MAX; i++) {
        TAILQ_INIT(&rpc->nodes[i].calls);
        TAILQ_INIT(&rpc->nodes[i].requests);
    }
    return rpc;
}

void rpc_free(struct rpc *rpc)
{
    if (rpc == NULL)
        return;
    for (uint32_t i = 0; i < NODES_MAX; i++) {
        rpc_client_free_all(rpc, &rpc->nodes[i]);
        rpc_server_free_all(&rpc->nodes[i]);
    }
    CHECK(rpc->held_bytes == 0);
    free(rpc);
}

bool rpc_hold(struct rpc *rpc, size_t bytes)
{
    if (bytes > RPC_HELD_BYTES_MAX - rpc->held_bytes)
        return false;
    rpc->held_bytes += bytes;
    return true;
}

void rpc_release(struct rpc *rpc, size_t bytes)
{
    CHECK(bytes <= rpc->held_bytes);
    rpc->held_bytes -= bytes;
}

void *rpc_alloc(struct rpc *rpc, size_t bytes)
{
    if (!rpc_hold(rpc, bytes))
        return NULL;
    void *memory = calloc(1, bytes);
    if (memory == NULL)
        rpc_release(rpc, bytes);
    return memory;
}

void rpc_dealloc(struct rpc *rpc, void *memory, size_t bytes)
{
    rpc_release(rpc, bytes);
    free(memory);
}

/* --- Nodes ------------------------------------------------------------------------------------ */

struct rpc_node *rpc_find(const struct rpc *rpc, uint64_t node)
{
    for (uint32_t i = 0; i < NODES_MAX; i++) {
        if (rpc->nodes[i].node == node)
            return (struct rpc_node *)(uintptr_t)&rpc->nodes[i];
    }
    return NULL;
}

/* Uses a free slot, or that of a node with no calls. An evicted node sends HELLO again. */
static struct rpc_node *add_node(struct rpc *rpc, uint64_t node)
{
    struct rpc_node *slot = rpc_find(rpc, 0);
    for (uint32_t i = 0; i < NODES_MAX && slot == NULL; i++) {
        if (rpc->nodes[i].call_count + rpc->nodes[i].request_count == 0)
            slot = &rpc->nodes[i];
    }
    if (slot == NULL)
        return NULL;
    *slot = (struct rpc_node){.node = node};
    TAILQ_INIT(&slot->calls);
    TAILQ_INIT(&slot->requests);
    return slot;
}

/* The node has restarted, losing its state and its callers. */
static void restart(struct rpc *rpc, struct rpc_node *node, uint64_t boot)
{
    node->boot = boot;
    node->answers = false;
    node->heard_us = false;
    node->begun_last = 0;
    for (uint32_t i = 0; i < RPC_DEDUP_WINDOW / 64; i++)
        node->begun[i] = 0;
    rpc_server_abandon(node);
    rpc_client_expire(rpc, node, true);
}

/* Returns NULL if the frame is from an earlier boot, or the table is full. */
static struct rpc_node *sender_of(struct rpc *rpc, struct rpc_peer from)
{
    CHECK(from.node != 0);
    struct rpc_node *node = rpc_find(rpc, from.node);
    if (node == NULL)
        node = add_node(rpc, from.node);
    if (node == NULL || from.boot < node->boot)
        return NULL;
    if (from.boot > node->boot)
        restart(rpc, node, from.boot);
    return node;
}

/* --- Control frames --------------------------------------------------------------------------- */

/* A frame that cannot be queued is treated as lost in transit. */
static void send_small(struct rpc *rpc, uint64_t node, const struct peer_frame *frame)
{
    (void)rpc->settings.send(rpc->settings.context, node, frame);
}

static void send_hello(struct rpc *rpc, uint64_t node, bool heard)
{
    const uint8_t content = heard;
    send_small(rpc, node,
               &(struct peer_frame){.kind = RPC_FRAME_HELLO, .data = &content, .bytes = 1});
}

void rpc_send_ack(struct rpc *rpc, uint64_t node, uint8_t kind, uint64_t number, uint32_t frames)
{
    uint8_t content[12];
    struct writer writer;
    writer_init(&writer, content, sizeof content);
    put_u64(&writer, number);
    put_u32(&writer, frames);
    send_small(rpc, node,
               &(struct peer_frame){.kind = kind, .data = content, .bytes = sizeof content});
}

void rpc_send_rejected(struct rpc *rpc, uint64_t node, uint64_t number)
{
    uint8_t content[8];
    struct writer writer;
    writer_init(&writer, content, sizeof content);
    put_u64(&writer, number);
    send_small(
        rpc, node,
        &(struct peer_frame){.kind = RPC_FRAME_REJECTED, .data = content, .bytes = sizeof content});
}

void rpc_greet(struct rpc *rpc, uint64_t node)
{
    const struct rpc_node *known = rpc_find(rpc, node);
    if (known == NULL || !known->heard_us)
        send_hello(rpc, node, false);
}

bool rpc_supported(const struct rpc *rpc, uint64_t node)
{
    const struct rpc_node *known = node != 0 ? rpc_find(rpc, node) : NULL;
    return known != NULL && known->answers;
}

uint64_t rpc_boot(const struct rpc *rpc, uint64_t node)
{
    const struct rpc_node *known = rpc_find(rpc, node);
    return known != NULL ? known->boot : 0;
}

/* --- Receiving -------------------------------------------------------------------------------- */

/* Acknowledges the HELLO if the sender still needs that. */
static bool handle_hello(struct rpc *rpc, struct rpc_node *node, const struct peer_frame *frame)
{
    if (frame->bytes != 1 || frame->data[0] > 1)
        return false;
    node->answers = true;
    if (frame->data[0] == 1)
        node->heard_us = true;
    else
        send_hello(rpc, node->node, true);
    return true;
}

static bool handle_payload(struct rpc *rpc, struct rpc_node *node, const struct peer_frame *frame)
{
    struct payload_frame text;
    if (!payload_frame_read(&text, frame))
        return false;
    if (frame->kind == RPC_FRAME_REQUEST)
        rpc_server_on_request(rpc, node, &text);
    else
        rpc_client_on_response(rpc, node, &text);
    return true;
}

static bool handle_small(struct rpc *rpc, struct rpc_node *node, const struct peer_frame *frame)
{
    struct reader reader;
    reader_init(&reader, frame->data, frame->bytes);
    const uint64_t number = take_u64(&reader);
    const uint32_t frames = frame->kind != RPC_FRAME_REJECTED ? take_u32(&reader) : 0;
    if (!reader_done(&reader))
        return false;
    if (frame->kind == RPC_FRAME_REQUEST_ACK)
        rpc_client_on_ack(rpc, node, number, frames);
    else if (frame->kind == RPC_FRAME_RESPONSE_ACK)
        rpc_server_on_ack(node, number, frames);
    else
        rpc_client_on_rejected(rpc, node, number);
    return true;
}

static void handle_frame(struct rpc *rpc, struct rpc_peer from, const struct peer_frame *frame)
{
    struct rpc_node *node = sender_of(rpc, from);
    bool valid = false;
    if (node == NULL) {
        rpc->passed_by++;
        return;
    }
    switch (frame->kind) {
    case RPC_FRAME_HELLO:
        valid = handle_hello(rpc, node, frame);
        break;
    case RPC_FRAME_REQUEST:
    case RPC_FRAME_RESPONSE:
        valid = handle_payload(rpc, node, frame);
        break;
    case RPC_FRAME_REQUEST_ACK:
    case RPC_FRAME_RESPONSE_ACK:
    case RPC_FRAME_REJECTED:
        valid = handle_small(rpc, node, frame);
        break;
    default: /* from a later version */
        break;
    }
    rpc->passed_by += !valid;
}

bool rpc_received(struct rpc *rpc, struct rpc_peer from, const struct peer_frame *frame,
                  uint64_t now_ms)
{
    const uint64_t passed_by = rpc->passed_by;
    rpc->now_ms = now_ms;
    handle_frame(rpc, from, frame);
    if (rpc->passed_by == passed_by)
        return true;
    drop_log_note(&rpc->drops, DROP_UNEXPECTED, log_id("node", from.node), 1, now_ms);
    return false;
}

void rpc_peer_gone(struct rpc *rpc, uint64_t node)
{
    struct rpc_node *known = rpc_find(rpc, node);
    if (known != NULL)
        rpc_client_expire(rpc, known, true);
}

void rpc_set_timeouts(struct rpc *rpc, const struct timeouts *timeouts)
{
    rpc->timeouts = *timeouts;
}

void rpc_tick(struct rpc *rpc, uint64_t now_ms)
{
    rpc->now_ms = now_ms;
    for (uint32_t i = 0; i < NODES_MAX; i++) {
        struct rpc_node *node = &rpc->nodes[i];
        if (node->request_count > 0)
            rpc_server_tick(node);
        if (node->call_count > 0) {
            rpc_client_expire(rpc, node, false);
            rpc_client_send(rpc, node);
        }
    }
}

struct rpc_stats rpc_get_stats(const struct rpc *rpc)
{
    struct rpc_stats measures = {
        .held_bytes = rpc->held_bytes, .lost = rpc->lost, .passed_by = rpc->passed_by};
    for (uint32_t i = 0; i < NODES_MAX; i++) {
        measures.outgoing += rpc->nodes[i].call_count;
        measures.answering += rpc->nodes[i].request_count;
    }
    return measures;
}
