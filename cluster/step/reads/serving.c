#include "cluster/step/reads/serving.h"

#include <stdlib.h>

#include "cluster/hunt/work.h"
#include "cluster/step/reads/query_read.h"
#include "cluster/step/replicas/quiesce.h"
#include "cluster/step/state.h"

struct queued_request {
    struct queued_request *next;
    uint64_t node;
    struct query_message request;
    struct event_positions cursor[]; /* if the request has one */
};

/* Estimates the work from the response alone, as rows times the cost of a row. The response has
 * only the best rows, but each range may have offered as many, so a row costs more for every range
 * that was read, and most in AROUND. A player's row also costs for each of their treasures. */
uint64_t serving_work(const struct query_reply_message *response)
{
    uint64_t row = 4 * WORK_COPY;
    struct range_set left = response->ranges;
    for (uint32_t range = 0; range_set_pop(&left, &range);)
        row += response->kind == SCATTER_AROUND ? 3 * WORK_COPY : WORK_COPY / 2;
    uint64_t work = row * (response->line_count + response->winner_count + response->event_count +
                           response->above_count + response->below_count);
    for (uint32_t i = 0; i < response->line_count; i++)
        work += (uint64_t)WORK_COPY / 2 * (response->lines[i].found + response->lines[i].won);
    return work;
}

static bool may_serve(const struct cluster *cluster)
{
    return cluster->serving.work < apply_budget_slice(cluster);
}

static void serve(struct cluster *cluster, uint64_t node, const struct query_message *request)
{
    struct query_reply_message *response = arena_alloc(&cluster->arena, sizeof *response);
    query_read(cluster, request, response);
    cluster->serving.work += serving_work(response);
    cluster_send(cluster, node,
                 &(struct message){.kind = MESSAGE_QUERY_REPLY, .query_reply = response});
}

static void enqueue(struct serving *serving, uint64_t node, const struct query_message *request)
{
    const size_t bytes =
        sizeof(struct queued_request) + (request->cursor != NULL ? sizeof *request->cursor : 0);
    struct queued_request *waiting = serving->count < SERVING_WAITING_MAX ? malloc(bytes) : NULL;
    if (waiting == NULL)
        return;
    *waiting = (struct queued_request){.node = node, .request = *request};
    if (request->cursor != NULL) {
        waiting->cursor[0] = *request->cursor;
        waiting->request.cursor = waiting->cursor;
    }
    struct queued_request **link = &serving->first;
    while (*link != NULL && (*link)->request.limit <= request->limit)
        link = &(*link)->next;
    waiting->next = *link;
    *link = waiting;
    serving->count++;
}

static void dequeue(struct serving *serving)
{
    struct queued_request *waiting = serving->first;
    serving->first = waiting->next;
    serving->count--;
    free(waiting);
}

void serving_handle(struct cluster *cluster, uint64_t node, const struct query_message *request)
{
    if (cluster_settings(cluster) == NULL || node == 0)
        return;
    if (cluster->serving.count == 0 && may_serve(cluster))
        serve(cluster, node, request);
    else
        enqueue(&cluster->serving, node, request);
}

void serving_tick(struct cluster *cluster)
{
    struct serving *serving = &cluster->serving;
    serving->work = 0;
    while (serving->count > 0 && may_serve(cluster) && cluster_has_capacity(cluster)) {
        serve(cluster, serving->first->node, &serving->first->request);
        dequeue(serving);
        quiesce_wake(cluster);
    }
}

void serving_free(struct cluster *cluster)
{
    while (cluster->serving.count > 0)
        dequeue(&cluster->serving);
}
