/* Outgoing calls. */
#include "cluster/base/check.h"
#include "node/peers/rpc_internal.h"

static struct rpc_pending *find(const struct rpc_node *node, uint64_t number)
{
    struct rpc_pending *asking;
    TAILQ_FOREACH(asking, &node->asking, entry)
    {
        if (asking->number == number)
            return asking;
    }
    return NULL;
}

static void drop(struct rpc *rpc, struct rpc_node *node, struct rpc_pending *asking)
{
    TAILQ_REMOVE(&node->asking, asking, entry);
    node->asking_count--;
    incoming_fini(rpc, &asking->answer);
    rpc_give(rpc, asking, sizeof *asking);
}

/* Unlinks the call before its callback, which may start and cancel others. */
static void end(struct rpc *rpc, struct rpc_node *node, struct rpc_pending *asking,
                enum rpc_outcome how)
{
    struct incoming answer = asking->answer;
    rpc_done_fn *ended = asking->ended;
    void *context = asking->context;
    asking->answer = (struct incoming){0};
    drop(rpc, node, asking);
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
    if (node->asking_count == RPC_WAITING_MAX)
        return 0;
    struct rpc_pending *asking = rpc_take(rpc, sizeof *asking);
    if (asking == NULL)
        return 0;
    const uint64_t number = ++rpc->number;
    asking->number = number;
    asking->until_ms = call->until_ms;
    asking->ended = call->ended;
    asking->context = call->context;
    outgoing_init(&asking->call, &call->text);
    /* Do not overtake earlier calls that are blocked. */
    const struct rpc_pending *last = TAILQ_LAST(&node->asking, asking_list);
    const bool free_way = last == NULL || last->call.sent > 0;
    TAILQ_INSERT_TAIL(&node->asking, asking, entry);
    node->asking_count++;
    if (free_way)
        (void)rpc_send_payload(rpc, node->node, RPC_FRAME_REQUEST, number, &asking->call);
    return number;
}

void rpc_cancel(struct rpc *rpc, uint64_t number)
{
    for (uint32_t i = 0; i < NODES_MAX; i++) {
        struct rpc_pending *asking = find(&rpc->nodes[i], number);
        if (asking != NULL)
            drop(rpc, &rpc->nodes[i], asking);
    }
}

/* A response may arrive before the request is fully acknowledged, but not before it is fully
 * sent. */
void asking_answer(struct rpc *rpc, struct rpc_node *node, const struct text_frame *frame)
{
    struct rpc_pending *asking = find(node, frame->number);
    if (asking == NULL || !outgoing_is_sent(&asking->call)) {
        rpc->passed_by++;
        return;
    }
    switch (incoming_take(rpc, &asking->answer, frame)) {
    case INCOMING_PASSED:
        rpc->passed_by++;
        return;
    case INCOMING_FULL: /* the request was executed, so it is not rejected */
        end(rpc, node, asking, RPC_LOST);
        return;
    case INCOMING_MORE:
        rpc_send_ack(rpc, node->node, RPC_FRAME_RESPONSE_ACK, frame->number, asking->answer.taken);
        return;
    case INCOMING_WHOLE:
        end(rpc, node, asking, RPC_ANSWERED);
        return;
    }
    UNREACHABLE();
}

void asking_taken(struct rpc *rpc, struct rpc_node *node, uint64_t number, uint32_t frames)
{
    struct rpc_pending *asking = find(node, number);
    if (asking == NULL) {
        rpc->passed_by++;
        return;
    }
    outgoing_taken(&asking->call, frames);
    (void)rpc_send_payload(rpc, node->node, RPC_FRAME_REQUEST, number, &asking->call);
}

void asking_refused(struct rpc *rpc, struct rpc_node *node, uint64_t number)
{
    struct rpc_pending *asking = find(node, number);
    if (asking != NULL)
        end(rpc, node, asking, RPC_REJECTED);
    else
        rpc->passed_by++;
}

static struct rpc_pending *find_late(const struct rpc_node *node, uint64_t now_ms, uint64_t newest)
{
    struct rpc_pending *asking;
    TAILQ_FOREACH(asking, &node->asking, entry)
    {
        if (asking->number <= newest && now_ms >= asking->until_ms)
            return asking;
    }
    return NULL;
}

/* A callback may change the list, so each search starts over. Calls started meanwhile are
 * exempt. */
void asking_expire(struct rpc *rpc, struct rpc_node *node, bool all)
{
    const uint64_t newest = rpc->number;
    const uint64_t by_ms = all ? UINT64_MAX : rpc->now_ms;
    struct rpc_pending *late = find_late(node, by_ms, newest);
    while (late != NULL) {
        end(rpc, node, late, RPC_LOST);
        late = find_late(node, by_ms, newest);
    }
}

void asking_send(struct rpc *rpc, struct rpc_node *node)
{
    struct rpc_pending *asking;
    TAILQ_FOREACH(asking, &node->asking, entry)
    {
        if (!rpc_send_payload(rpc, node->node, RPC_FRAME_REQUEST, asking->number, &asking->call))
            return;
    }
}

void asking_free_all(struct rpc *rpc, struct rpc_node *node)
{
    while (!TAILQ_EMPTY(&node->asking))
        drop(rpc, node, TAILQ_FIRST(&node->asking));
}
