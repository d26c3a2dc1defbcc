/* The forwarder's life cycle, its RPC connections to the peers, and the receiving end of HTTP
 * request forwarding; forward.c is the other. */
#include "node/routes/request/forward.h"

#include <stdlib.h>

#include "cluster/base/check.h"
#include "node/base/clock.h"
#include "node/base/loop.h"
#include "node/peers/rpc.h"
#include "node/peers/rpc_http.h"
#include "node/routes/request/forward_internal.h"
#include "node/routes/request/held_responses.h"
#include "node/turn/metrics.h"

/* Peers are greeted and health-checked every LOOK_TICKS, and on each of the first NEW_TICKS. */
#define LOOK_TICKS 5
#define NEW_TICKS  60

/* Time slice for forwarded requests. It equals that of this node's own clients, who would otherwise
 * starve them, and its responses to one peer travel as one message. */
#define SERVE_US 1000

/* --- Serving forwarded requests */

static void answered_inside(void *context, const void *head, size_t head_bytes, const void *body,
                            size_t body_bytes)
{
    rpc_respond(context, &(struct rpc_payload){.head = head,
                                               .head_bytes = head_bytes,
                                               .body = body,
                                               .body_bytes = body_bytes});
}

static void answered_with_index(void *context, const void *head, size_t head_bytes,
                                const void *body, size_t body_bytes)
{
    const struct forwarder *forwarder = rpc_request_context(context);
    const uint64_t index = cluster_system_index(node_cluster(forwarder->routes->node));
    char *longer = rpc_head_with_index(head, head_bytes, index, &head_bytes);
    answered_inside(context, longer != NULL ? longer : head, head_bytes, body, body_bytes);
    free(longer);
}

/* Returns false if no request is queued. */
static bool answer_next(struct forwarder *forwarder)
{
    const char *text;
    size_t bytes;
    struct rpc_request *request = rpc_next_request(forwarder->rpc, &text, &bytes);
    if (request == NULL)
        return false;
    http_inside_fn *answered = rpc_wants_index(text, bytes) ? answered_with_index : answered_inside;
    if (http_server_handle_inside(forwarder->server, text, bytes, answered, request) != STATUS_OK)
        rpc_reject(request);
    return true;
}

/* --- Peer connections */

static void on_work(void *context)
{
    struct forwarder *forwarder = context;
    if (forwarder->round != 0 && node_read_index(forwarder->routes->node, forwarder->round))
        forwarder->round = 0;
    const uint64_t until_us = clock_monotonic_us() + SERVE_US;
    bool answered;
    do
        answered = answer_next(forwarder);
    while (answered && clock_monotonic_us() < until_us);
    if (forwarder_retry_next(forwarder) || answered)
        loop_timer_now(forwarder->work);
}

static void on_request(void *context)
{
    const struct forwarder *forwarder = context;
    loop_timer_now(forwarder->work);
}

static bool on_send(void *context, uint64_t node, const struct peer_frame *frame)
{
    const struct forwarder *forwarder = context;
    return node_send_frame(forwarder->routes->node, node, frame);
}

/* Accepts only frames addressed to this boot of the node; others cannot belong to a live RPC. */
static void on_frame(void *context, const struct node_frame *frame)
{
    const struct forwarder *forwarder = context;
    const struct peer_frame received = {
        .kind = frame->kind, .data = frame->data, .bytes = (uint32_t)frame->bytes};
    const struct rpc_peer from = {frame->from, frame->boot};
    struct node *node = forwarder->routes->node;
    if (frame->to_us &&
        !rpc_received(forwarder->rpc, from, &received, node_monotonic_us(node) / 1000))
        node_metrics(node)->messages_dropped++;
}

static void check_peers(struct forwarder *forwarder)
{
    struct cluster_member members[NODES_MAX];
    const struct node *node = forwarder->routes->node;
    const uint32_t count = cluster_members(node_cluster(node), members);
    for (uint32_t i = 0; i < count; i++) {
        if (members[i].id == node_id(node))
            continue;
        /* A node that has left still responds to the requests that it has accepted. */
        if (members[i].liveness == LIVENESS_FAILED ||
            (members[i].liveness == LIVENESS_LEFT && members[i].disconnected))
            rpc_peer_gone(forwarder->rpc, members[i].id);
        else if (members[i].liveness != LIVENESS_LEFT)
            rpc_greet(forwarder->rpc, members[i].id);
    }
}

static void on_tick(void *context)
{
    struct forwarder *forwarder = context;
    if (forwarder->ticks < NEW_TICKS || forwarder->ticks % LOOK_TICKS == 0)
        check_peers(forwarder);
    forwarder->ticks++;
    rpc_set_timeouts(forwarder->rpc, cluster_timeouts(node_cluster(forwarder->routes->node)));
    rpc_tick(forwarder->rpc, forwarder_now_ms(forwarder->routes));
    if (!TAILQ_EMPTY(&forwarder->retries))
        loop_timer_now(forwarder->work);
    routes_update_origins(forwarder->routes);
    loop_timer_aligned(forwarder->tick, RPC_TICK_MS * 1000);
}

struct forwarder *routes_forwarder_new(struct routes *routes)
{
    struct forwarder *forwarder = calloc(1, sizeof *forwarder);
    if (forwarder == NULL)
        return NULL;
    const struct rpc_settings settings = {
        .send = on_send, .requested = on_request, .context = forwarder};
    struct event_base *base = node_base(routes->node);
    forwarder->routes = routes;
    TAILQ_INIT(&forwarder->retries);
    forwarder->rpc = rpc_new(&settings);
    forwarder->held = held_responses_new(routes->node);
    forwarder->tick = loop_timer_new(base, LOOP_REQUESTS, on_tick, forwarder);
    forwarder->work = loop_timer_new(base, LOOP_REQUESTS, on_work, forwarder);
    if (forwarder->rpc != NULL && forwarder->held != NULL && forwarder->tick != NULL &&
        forwarder->work != NULL)
        return forwarder;
    routes_forwarder_free(forwarder);
    return NULL;
}

void routes_forwarder_free(struct forwarder *forwarder)
{
    if (forwarder == NULL)
        return;
    CHECK(TAILQ_EMPTY(&forwarder->retries)); /* closing the server released them */
    loop_event_free(forwarder->tick);
    loop_event_free(forwarder->work);
    held_responses_free(forwarder->held);
    rpc_free(forwarder->rpc);
    free(forwarder);
}

void routes_forwarder_serve(struct forwarder *forwarder, struct http_server *server)
{
    forwarder->server = server;
    for (unsigned kind = RPC_FRAME_HELLO; kind <= RPC_FRAME_LAST; kind++)
        node_set_frame_handler(forwarder->routes->node, (uint8_t)kind, on_frame, forwarder);
    loop_timer_after(forwarder->tick, 0);
}
