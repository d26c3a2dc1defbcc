/* Incoming calls. */
#include <string.h>

#include "cluster/base/check.h"
#include "node/peers/rpc_internal.h"

static struct rpc_request *find(const struct rpc_node *node, uint64_t number)
{
    struct rpc_request *asked;
    TAILQ_FOREACH(asked, &node->asked, entry)
    {
        if (asked->number == number && !asked->gone)
            return asked;
    }
    return NULL;
}

static void drop(struct rpc_request *asked)
{
    struct rpc *rpc = asked->rpc;
    if (asked->state == ASKED_WHOLE)
        TAILQ_REMOVE(&rpc->whole, asked, next);
    TAILQ_REMOVE(&asked->node->asked, asked, entry);
    asked->node->asked_count--;
    incoming_fini(rpc, &asked->call);
    rpc_give(rpc, asked->answer_data, asked->answer_bytes);
    rpc_give(rpc, asked, sizeof *asked);
}

/* Ensures at-most-once execution. Returns false for a number that was seen before or is too old to
 * tell. */
static bool note_begun(struct rpc_node *node, uint64_t number)
{
    if (number > node->begun_last) {
        const uint64_t ahead = number - node->begun_last;
        for (uint64_t back = 0; back < ahead && back < BEGUN_MAX; back++) {
            const uint64_t other = number - back;
            node->begun[other / 64 % (BEGUN_MAX / 64)] &= ~(UINT64_C(1) << other % 64);
        }
        node->begun_last = number;
    } else if (node->begun_last - number >= BEGUN_MAX) {
        return false;
    }
    uint64_t *word = &node->begun[number / 64 % (BEGUN_MAX / 64)];
    const uint64_t bit = UINT64_C(1) << number % 64;
    const bool fresh = (*word & bit) == 0;
    *word |= bit;
    return fresh;
}

/* Returns NULL if at capacity. */
static struct rpc_request *begin(struct rpc *rpc, struct rpc_node *node, uint64_t number)
{
    if (node->asked_count == RPC_WAITING_MAX)
        return NULL;
    struct rpc_request *asked = rpc_take(rpc, sizeof *asked);
    if (asked == NULL)
        return NULL;
    asked->rpc = rpc;
    asked->node = node;
    asked->number = number;
    asked->state = ASKED_COMING;
    asked->until_ms = rpc->now_ms + RPC_MOVE_MS;
    TAILQ_INSERT_TAIL(&node->asked, asked, entry);
    node->asked_count++;
    return asked;
}

static void take_frame(struct rpc *rpc, struct rpc_request *asked, const struct text_frame *frame)
{
    switch (incoming_take(rpc, &asked->call, frame)) {
    case INCOMING_PASSED:
        rpc->passed_by++;
        return;
    case INCOMING_FULL:
        rpc_send_rejected(rpc, asked->node->node, asked->number);
        drop(asked);
        return;
    case INCOMING_MORE:
        rpc_send_ack(rpc, asked->node->node, RPC_FRAME_REQUEST_ACK, asked->number,
                     asked->call.taken);
        return;
    case INCOMING_WHOLE:
        asked->state = ASKED_WHOLE;
        TAILQ_INSERT_TAIL(&rpc->whole, asked, next);
        rpc->settings.asked(rpc->settings.context);
        return;
    }
    UNREACHABLE();
}

void incoming_request(struct rpc *rpc, struct rpc_node *node, const struct text_frame *frame)
{
    struct rpc_request *asked = find(node, frame->number);
    if (asked == NULL && !note_begun(node, frame->number)) {
        rpc->passed_by++;
        return;
    }
    if (asked == NULL)
        asked = begin(rpc, node, frame->number);
    if (asked == NULL)
        rpc_send_rejected(rpc, node->node, frame->number);
    else if (asked->state == ASKED_COMING)
        take_frame(rpc, asked, frame);
    else
        rpc->passed_by++;
}

struct rpc_request *rpc_next_request(struct rpc *rpc, const char **ret_text, size_t *ret_bytes)
{
    struct rpc_request *asked = TAILQ_FIRST(&rpc->whole);
    if (asked == NULL)
        return NULL;
    TAILQ_REMOVE(&rpc->whole, asked, next);
    asked->state = ASKED_HANDLED;
    *ret_text = asked->call.data;
    *ret_bytes = asked->call.bytes;
    return asked;
}

/* Sends what the window allows, and frees the request after the last frame. Returns false if the
 * link's queue is full. */
static bool send_answer(struct rpc_request *asked)
{
    const bool buffer = rpc_send_payload(asked->rpc, asked->node->node, RPC_FRAME_RESPONSE,
                                         asked->number, &asked->answer);
    if (outgoing_is_sent(&asked->answer))
        drop(asked);
    return buffer;
}

void asked_taken(struct rpc_node *node, uint64_t number, uint32_t frames)
{
    struct rpc_request *asked = find(node, number);
    if (asked == NULL || asked->state != ASKED_ANSWERED)
        return; /* the last acknowledgements are not awaited */
    outgoing_taken(&asked->answer, frames);
    (void)send_answer(asked);
}

/* Returns false if out of memory. */
static bool keep_answer(struct rpc_request *asked, const struct rpc_payload *answer)
{
    struct rpc *rpc = asked->rpc;
    const size_t bytes = answer->head_bytes + answer->body_bytes;
    if (bytes > RPC_BYTES_MAX)
        return false;
    asked->answer_data = rpc_take(rpc, bytes);
    if (asked->answer_data == NULL)
        return false;
    asked->answer_bytes = bytes;
    memcpy(asked->answer_data, answer->head, answer->head_bytes);
    if (answer->body_bytes > 0)
        memcpy(asked->answer_data + answer->head_bytes, answer->body, answer->body_bytes);
    outgoing_init(&asked->answer,
                  &(struct rpc_payload){.head = asked->answer_data, .head_bytes = bytes});
    return true;
}

void rpc_respond(struct rpc_request *asked, const struct rpc_payload *answer)
{
    CHECK(asked->state == ASKED_HANDLED);
    CHECK(answer->head_bytes > 0);
    /* The request may have been executed, so without memory for the response it is lost, not
     * rejected. */
    if (asked->gone || !keep_answer(asked, answer)) {
        drop(asked);
        return;
    }
    incoming_fini(asked->rpc, &asked->call);
    asked->state = ASKED_ANSWERED;
    asked->until_ms = asked->rpc->now_ms + RPC_MOVE_MS;
    (void)send_answer(asked);
}

void rpc_reject(struct rpc_request *asked)
{
    CHECK(asked->state == ASKED_HANDLED);
    if (!asked->gone)
        rpc_send_rejected(asked->rpc, asked->node->node, asked->number);
    drop(asked);
}

void asked_tick(struct rpc_node *node)
{
    struct rpc_request *asked = TAILQ_FIRST(&node->asked);
    bool buffer = true;
    while (asked != NULL) {
        struct rpc_request *next = TAILQ_NEXT(asked, entry);
        if (asked->state != ASKED_HANDLED && asked->rpc->now_ms >= asked->until_ms)
            drop(asked);
        else if (asked->state == ASKED_ANSWERED && buffer)
            buffer = send_answer(asked);
        asked = next;
    }
}

void asked_abandon(struct rpc_node *node)
{
    struct rpc_request *asked = TAILQ_FIRST(&node->asked);
    while (asked != NULL) {
        struct rpc_request *next = TAILQ_NEXT(asked, entry);
        asked->gone = true;
        if (asked->state != ASKED_HANDLED)
            drop(asked);
        asked = next;
    }
}

void asked_free_all(struct rpc_node *node)
{
    while (!TAILQ_EMPTY(&node->asked))
        drop(TAILQ_FIRST(&node->asked));
}
