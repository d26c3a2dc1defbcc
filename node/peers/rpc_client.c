/* Outgoing calls. */
#include "cluster/base/check.h"
#include "node/peers/rpc_internal.h"

static struct rpc_pending *find(const struct rpc_node *node, uint64_t number)
{
    struct rpc_pending *pending;
    TAILQ_FOREACH(pending, &node->calls, entry)
    {
        if (pending->number == number)
            return pending;
    }
    return NULL;
}

static void drop(struct rpc *rpc, struct rpc_node *node, struct rpc_pending *pending)
{
    TAILQ_REMOVE(&node->calls, pending, entry);
    node->call_count--;
    incoming_fini(rpc, &pending->answer);
    rpc_dealloc(rpc, pending, sizeof *pending);
}

/* Unlinks the call before its callback, which may start and cancel others. */
static void end(struct rpc *rpc, struct rpc_node *node, struct rpc_pending *pending,
                enum rpc_outcome how)
{
    struct incoming answer = pending->answer;
    rpc_done_fn *ended = pending->ended;
    void *context = pending->context;
    pending->answer = (struct incoming){0};
    drop(rpc, node, pending);
    rpc->lost += how == RPC_LOST;
    if (how == RPC_ANSWERED)
        ended(context, how, answer.data, answer.bytes);
    else
        ended(context, how, "", 0);
    incoming_fini(rpc, &answer);
}

uint64_t rpc_start(struct rpc *rpc, const struct rpc_call *call)
{
    struct rpc_node *node = rpc_find(rpc, call->node);
    CHECK(node != NULL);
    CHECK(node->answers);
    CHECK(call->ended != NULL);
    if (node->call_count == RPC_WAITING_MAX)
        return 0;
    struct rpc_pending *pending = rpc_alloc(rpc, sizeof *pending);
    if (pending == NULL)
        return 0;
    const uint64_t number = ++rpc->number;
    pending->number = number;
    pending->until_ms = call->until_ms;
    pending->ended = call->ended;
    pending->context = call->context;
    outgoing_init(&pending->call, &call->text);
    /* Do not overtake earlier calls that are blocked. */
    const struct rpc_pending *last = TAILQ_LAST(&node->calls, rpc_pending_list);
    const bool free_way = last == NULL || last->call.sent > 0;
    TAILQ_INSERT_TAIL(&node->calls, pending, entry);
    node->call_count++;
    if (free_way)
        (void)rpc_send_payload(rpc, node->node, RPC_FRAME_REQUEST, number, &pending->call);
    return number;
}

void rpc_cancel(struct rpc *rpc, uint64_t number)
{
    for (uint32_t i = 0; i < NODES_MAX; i++) {
        struct rpc_pending *pending = find(&rpc->nodes[i], number);
        if (pending != NULL)
            drop(rpc, &rpc->nodes[i], pending);
    }
}

/* A response may come before the request is fully acknowledged, but not before it is fully sent. */
void rpc_client_on_response(struct rpc *rpc, struct rpc_node *node,
                            const struct payload_frame *frame)
{
    struct rpc_pending *pending = find(node, frame->number);
    if (pending == NULL || !outgoing_is_sent(&pending->call)) {
        rpc->passed_by++;
        return;
    }
    switch (incoming_receive(rpc, &pending->answer, frame)) {
    case INCOMING_IGNORED:
        rpc->passed_by++;
        return;
    case INCOMING_FULL: /* the request was executed, so it is not rejected */
        end(rpc, node, pending, RPC_LOST);
        return;
    case INCOMING_MORE:
        rpc_send_ack(rpc, node->node, RPC_FRAME_RESPONSE_ACK, frame->number,
                     pending->answer.received);
        return;
    case INCOMING_WHOLE:
        end(rpc, node, pending, RPC_ANSWERED);
        return;
    }
    UNREACHABLE();
}

void rpc_client_on_ack(struct rpc *rpc, struct rpc_node *node, uint64_t number, uint32_t frames)
{
    struct rpc_pending *pending = find(node, number);
    if (pending == NULL) {
        rpc->passed_by++;
        return;
    }
    outgoing_on_ack(&pending->call, frames);
    (void)rpc_send_payload(rpc, node->node, RPC_FRAME_REQUEST, number, &pending->call);
}

void rpc_client_on_rejected(struct rpc *rpc, struct rpc_node *node, uint64_t number)
{
    struct rpc_pending *pending = find(node, number);
    if (pending != NULL)
        end(rpc, node, pending, RPC_REJECTED);
    else
        rpc->passed_by++;
}

static struct rpc_pending *find_late(const struct rpc_node *node, uint64_t now_ms, uint64_t newest)
{
    struct rpc_pending *pending;
    TAILQ_FOREACH(pending, &node->calls, entry)
    {
        if (pending->number <= newest && now_ms >= pending->until_ms)
            return pending;
    }
    return NULL;
}

/* A callback may change the list, so each search restarts. Calls started meanwhile are exempt. */
void rpc_client_expire(struct rpc *rpc, struct rpc_node *node, bool all)
{
    const uint64_t newest = rpc->number;
    const uint64_t by_ms = all ? UINT64_MAX : rpc->now_ms;
    struct rpc_pending *late = find_late(node, by_ms, newest);
    while (late != NULL) {
        end(rpc, node, late, RPC_LOST);
        late = find_late(node, by_ms, newest);
    }
}

void rpc_client_send(struct rpc *rpc, struct rpc_node *node)
{
    struct rpc_pending *pending;
    TAILQ_FOREACH(pending, &node->calls, entry)
    {
        if (!rpc_send_payload(rpc, node->node, RPC_FRAME_REQUEST, pending->number, &pending->call))
            return;
    }
}

void rpc_client_free_all(struct rpc *rpc, struct rpc_node *node)
{
    while (!TAILQ_EMPTY(&node->calls))
        drop(rpc, node, TAILQ_FIRST(&node->calls));
}
