#include "node/turn/node_requests.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"

/* A request id is the slot's index in the low bits, and its generation above them. */
#define INDEX_BITS 20
#define INDEX_MASK ((UINT64_C(1) << INDEX_BITS) - 1)

enum request_kind {
    REQUEST_FREE,
    REQUEST_RESULTS,
    REQUEST_QUERY,
    REQUEST_DEFINED,
};

struct request {
    enum request_kind kind;
    bool answered;
    uint64_t request_id;
    uint64_t since_us;
    struct request *previous, *next; /* waiting list, oldest first; other lists use only `next` */
    void *context;
    node_results_fn *results_fn;
    struct result *results;
    struct name *names; /* copied treasure names; the core's may be freed */
    uint32_t count, missing;
    node_answer_fn *answer_fn;
    const struct query_reply *reply;
    node_defined_fn *defined_fn;
    struct effect defined;
};

/* Preallocated result and treasure name for the common request with one action. */
struct single {
    struct result result;
    struct name name;
};

struct requests {
    uint32_t capacity, count, actions;
    uint32_t used; /* slots beyond it were never touched, and so take no memory */
    struct request *slots;
    struct single *singles; /* one per slot; larger requests allocate */
    struct request *free;
    struct request *oldest, *newest; /* waiting */
    struct request *answered, **answered_end;
    struct query_reply unknown; /* the reply after a timeout */
};

struct result result_unavailable(const struct action *action)
{
    return (struct result){
        .player = action->player,
        .seq = action->seq,
        .outcome = OUTCOME_UNAVAILABLE,
        .treasure = TREASURE_NONE,
        .final = true,
    };
}

struct requests *requests_new(uint32_t capacity)
{
    CHECK(capacity > 0);
    CHECK(capacity <= INDEX_MASK);
    struct requests *requests = calloc(1, sizeof *requests);
    if (requests == NULL)
        return NULL;
    requests->slots = calloc(capacity, sizeof *requests->slots);
    requests->singles = calloc(capacity, sizeof *requests->singles);
    if (requests->slots == NULL || requests->singles == NULL) {
        requests_free(requests);
        return NULL;
    }
    requests->capacity = capacity;
    requests->answered_end = &requests->answered;
    requests->unknown.status = STATUS_NOT_LEADER;
    return requests;
}

static void free_results(const struct request *request)
{
    if (request->count > 1)
        free(request->results);
}

void requests_free(struct requests *requests)
{
    if (requests == NULL)
        return;
    for (uint32_t i = 0; i < requests->used; i++)
        free_results(&requests->slots[i]);
    free(requests->slots);
    free(requests->singles);
    free(requests);
}

uint64_t requests_add(struct requests *requests, uint64_t now_us)
{
    if (requests->free == NULL && requests->used < requests->capacity) {
        requests->free = &requests->slots[requests->used];
        requests->free->request_id = requests->used++;
    }
    struct request *request = requests->free;
    if (request == NULL)
        return 0;
    requests->free = request->next;
    *request = (struct request){
        .request_id = request->request_id + INDEX_MASK + 1,
        .kind = REQUEST_QUERY,
        .since_us = now_us,
        .previous = requests->newest,
    };
    if (requests->newest != NULL)
        requests->newest->next = request;
    else
        requests->oldest = request;
    requests->newest = request;
    requests->count++;
    return request->request_id;
}

/* Returns NULL if the request was freed or is already answered. */
static struct request *find(struct requests *requests, uint64_t request_id)
{
    const uint64_t index = request_id & INDEX_MASK;
    if (index >= requests->used)
        return NULL;
    struct request *request = &requests->slots[index];
    if (request->request_id != request_id || request->kind == REQUEST_FREE || request->answered)
        return NULL;
    return request;
}

static void unlink_request(struct requests *requests, struct request *request)
{
    if (request->previous != NULL)
        request->previous->next = request->next;
    else
        requests->oldest = request->next;
    if (request->next != NULL)
        request->next->previous = request->previous;
    else
        requests->newest = request->previous;
    request->previous = NULL;
    request->next = NULL;
}

static void answer(struct requests *requests, struct request *request)
{
    unlink_request(requests, request);
    request->answered = true;
    *requests->answered_end = request;
    requests->answered_end = &request->next;
}

static void release(struct requests *requests, struct request *request)
{
    CHECK(requests->count > 0);
    CHECK(requests->actions >= request->count);
    requests->count--;
    requests->actions -= request->count;
    free_results(request);
    *request = (struct request){.request_id = request->request_id, .next = requests->free};
    requests->free = request;
}

/* Allocates the results, followed by the names. Returns false if out of memory. */
static bool allocate_results(struct requests *requests, struct request *request, uint32_t count)
{
    if (count == 1) {
        struct single *single = &requests->singles[request->request_id & INDEX_MASK];
        request->results = &single->result;
        request->names = &single->name;
        return true;
    }
    struct result *results = malloc(count * (sizeof *results + sizeof(struct name)));
    if (results == NULL)
        return false;
    request->results = results;
    request->names = (struct name *)(results + count);
    return true;
}

/* The years 1973 to 5138. Today's time is below them in seconds, and above them in microseconds. */
static bool is_in_milliseconds(int64_t time_ms)
{
    return time_ms >= INT64_C(100000000000) && time_ms < INT64_C(100000000000000);
}

uint64_t requests_add_actions(struct requests *requests, uint64_t now_us,
                              const struct action *actions, uint32_t count)
{
    CHECK(count > 0);
    const uint64_t request_id = requests_add(requests, now_us);
    struct request *request = request_id != 0 ? find(requests, request_id) : NULL;
    if (request == NULL)
        return 0;
    if (!allocate_results(requests, request, count)) {
        unlink_request(requests, request);
        release(requests, request);
        return 0;
    }
    for (uint32_t i = 0; i < count; i++) {
        request->results[i] = result_unavailable(&actions[i]);
        request->results[i].outcome = OUTCOME_NONE; /* no result yet */
        /* Kept only if the time is what the rules object to. */
        request->results[i].why =
            is_in_milliseconds(actions[i].time_ms) ? WHY_NONE : WHY_NOT_MILLISECONDS;
    }
    request->kind = REQUEST_RESULTS;
    request->count = count;
    request->missing = count;
    requests->actions += count;
    return request_id;
}

void requests_call_results(struct requests *requests, uint64_t request_id, node_results_fn *fn,
                           void *context)
{
    struct request *request = find(requests, request_id);
    CHECK(request != NULL);
    CHECK(request->kind == REQUEST_RESULTS);
    request->results_fn = fn;
    request->context = context;
}

void requests_call_answer(struct requests *requests, uint64_t request_id, node_answer_fn *fn,
                          void *context)
{
    struct request *request = find(requests, request_id);
    CHECK(request != NULL);
    request->kind = REQUEST_QUERY;
    request->answer_fn = fn;
    request->context = context;
}

void requests_call_defined(struct requests *requests, uint64_t request_id, node_defined_fn *fn,
                           void *context)
{
    struct request *request = find(requests, request_id);
    CHECK(request != NULL);
    request->kind = REQUEST_DEFINED;
    request->defined_fn = fn;
    request->context = context;
}

void requests_result(struct requests *requests, const struct reply *reply)
{
    struct request *request = find(requests, reply->request_id);
    if (request == NULL)
        return;
    CHECK(request->kind == REQUEST_RESULTS);
    CHECK(reply->index < request->count);
    CHECK(request->results[reply->index].outcome == OUTCOME_NONE);
    CHECK(reply->result.outcome != OUTCOME_NONE);
    struct result *result = &request->results[reply->index];
    const enum why suspected = result->why;
    *result = reply->result;
    if (result->why == WHY_NONE &&
        (result->outcome == OUTCOME_EXPIRED || result->outcome == OUTCOME_CLOCK_SKEW))
        result->why = suspected;
    if (result->treasure_id != NULL) {
        const size_t bytes = strlen(result->treasure_id) + 1;
        CHECK(bytes <= sizeof request->names->text);
        result->treasure_id = memcpy(request->names[reply->index].text, result->treasure_id, bytes);
    }
    if (--request->missing == 0)
        answer(requests, request);
}

void requests_answer(struct requests *requests, uint64_t request_id,
                     const struct query_reply *reply)
{
    struct request *request = find(requests, request_id);
    if (request == NULL)
        return;
    CHECK(request->kind == REQUEST_QUERY);
    request->reply = reply;
    answer(requests, request);
}

void requests_defined(struct requests *requests, const struct effect *defined)
{
    struct request *request = find(requests, defined->defined.request_id);
    if (request == NULL)
        return;
    CHECK(request->kind == REQUEST_DEFINED);
    request->defined = *defined;
    answer(requests, request);
}

static void time_out(struct requests *requests, struct request *request)
{
    for (uint32_t i = 0; i < request->count; i++) {
        if (request->results[i].outcome != OUTCOME_NONE)
            continue;
        request->results[i].outcome = OUTCOME_UNAVAILABLE;
        request->results[i].why = WHY_NONE;
    }
    request->reply = &requests->unknown;
    request->defined = (struct effect){
        .kind = EFFECT_DEFINED,
        .defined = {.request_id = request->request_id, .status = STATUS_UNKNOWN},
    };
    answer(requests, request);
}

uint32_t requests_expire(struct requests *requests, uint64_t before_us)
{
    uint32_t expired = 0;
    while (requests->oldest != NULL && requests->oldest->since_us < before_us) {
        time_out(requests, requests->oldest);
        expired++;
    }
    return expired;
}

static void call(const struct request *request)
{
    switch (request->kind) {
    case REQUEST_RESULTS:
        request->results_fn(request->context, request->results, request->count);
        return;
    case REQUEST_QUERY:
        request->answer_fn(request->context, request->reply);
        return;
    case REQUEST_DEFINED:
        request->defined_fn(request->context, &request->defined);
        return;
    case REQUEST_FREE:
        break;
    }
    UNREACHABLE();
}

/* The two times were read separately, so `now_us` may be slightly earlier. */
static void count_results(const struct request *request, uint64_t now_us, struct metrics *metrics)
{
    const uint64_t took_us = now_us > request->since_us ? now_us - request->since_us : 0;
    metrics_count_results(metrics, request->results, request->count);
    histogram_add(&metrics->commit, took_us, 1);
}

bool requests_due(const struct requests *requests)
{
    return requests->answered != NULL;
}

void requests_deliver(struct requests *requests, uint64_t now_us, struct metrics *metrics)
{
    while (requests->answered != NULL) {
        struct request *request = requests->answered;
        requests->answered = request->next;
        if (requests->answered == NULL)
            requests->answered_end = &requests->answered;
        if (request->kind == REQUEST_RESULTS)
            count_results(request, now_us, metrics);
        call(request);
        release(requests, request);
    }
}

uint32_t requests_count(const struct requests *requests)
{
    return requests->count;
}

uint32_t requests_actions(const struct requests *requests)
{
    return requests->actions;
}
