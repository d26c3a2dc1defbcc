#include "node/routes/request/held_responses.h"

#include <stdlib.h>
#include <string.h>
#include <sys/queue.h>

#include "cluster/base/check.h"
#include "node/base/loop.h"
#include "node/peers/rpc_http.h"
#include "node/routes/request/reply.h"

/* The interval at which the system state is checked while responses are held. */
#define POLL_US 2000

struct held_response {
    TAILQ_ENTRY(held_response) entry;
    struct held_responses *responses;
    struct http_request *request;
    uint64_t index, until_ms;
    size_t bytes;
    char text[];
};

struct held_responses {
    struct node *node;
    struct loop_event *timer;
    uint64_t pull_from; /* the sender of the newest response; 0: no pull is due */
    TAILQ_HEAD(, held_response) list;
};

static uint64_t now_ms(const struct held_responses *responses)
{
    return node_monotonic_us(responses->node) / 1000;
}

/* Also called when the server closes. */
static void release(void *state)
{
    struct held_response *held = state;
    TAILQ_REMOVE(&held->responses->list, held, entry);
    free(held);
}

static void send_response(struct held_response *held)
{
    http_request_detach(held->request);
    if (!rpc_reply(held->request, &(struct http_amendment){0}, held->text, held->bytes))
        routes_refuse(held->request, 504, "unknown", NULL,
                      "the leader's response could not be relayed; check before you retry");
    release(held);
}

static void on_timer(void *context)
{
    struct held_responses *responses = context;
    if (responses->pull_from != 0 && node_pull_system(responses->node, responses->pull_from))
        responses->pull_from = 0;
    const uint64_t index = cluster_system_index(node_cluster(responses->node));
    for (struct held_response *held = TAILQ_FIRST(&responses->list), *next; held != NULL;
         held = next) {
        next = TAILQ_NEXT(held, entry);
        if (index >= held->index || now_ms(responses) >= held->until_ms)
            send_response(held);
    }
    if (!TAILQ_EMPTY(&responses->list))
        loop_timer_after(responses->timer, POLL_US);
}

bool held_responses_add(struct held_responses *responses, struct http_request *request,
                        uint64_t from, const char *response, size_t bytes)
{
    const struct cluster *cluster = node_cluster(responses->node);
    const uint64_t index = rpc_response_index(response, bytes);
    struct held_response *held =
        index > cluster_system_index(cluster) ? malloc(sizeof *held + bytes) : NULL;
    if (held == NULL)
        return false;
    *held = (struct held_response){
        .responses = responses,
        .request = request,
        .index = index,
        .until_ms = now_ms(responses) + cluster_timeouts(cluster)->attempt_ms,
        .bytes = bytes,
    };
    memcpy(held->text, response, bytes);
    TAILQ_INSERT_TAIL(&responses->list, held, entry);
    http_request_hold(request, held, release);
    responses->pull_from = from;
    loop_timer_now(responses->timer);
    return true;
}

struct held_responses *held_responses_new(struct node *node)
{
    struct held_responses *responses = calloc(1, sizeof *responses);
    if (responses == NULL)
        return NULL;
    responses->node = node;
    TAILQ_INIT(&responses->list);
    responses->timer = loop_timer_new(node_base(node), LOOP_REQUESTS, on_timer, responses);
    if (responses->timer != NULL)
        return responses;
    free(responses);
    return NULL;
}

void held_responses_free(struct held_responses *responses)
{
    if (responses == NULL)
        return;
    CHECK(TAILQ_EMPTY(&responses->list));
    loop_event_free(responses->timer);
    free(responses);
}
