/* GET /v1/hunts/{hunt}/events as a Server-Sent Events stream, and the callbacks that connect the
 * feeds (node/feed/) to the cluster. */

#include <stdio.h>
#include <string.h>

#include "node/base/loop.h"
#include "node/feed/feeds.h"
#include "node/routes/request/auth.h"
#include "node/routes/request/reply.h"
#include "node/routes/routes.h"
#include "node/routes/handlers/events.h"
#include "node/routes/table.h"

#define STREAM_TYPE "text/event-stream"

/* Retry-After when the reader limit is reached. Capacity returns only when other readers leave. */
#define OVERLOAD_RETRY_S 5

/* --- Callbacks of the feeds */

/* Sets whether this node holds all ranges, and a counter that rises when any of them advances. */
static void look_at_ranges(const struct cluster *cluster, struct feed_hunt *hunt)
{
    hunt->whole = true;
    hunt->heartbeat = 0;
    for (uint32_t range = 0; range < hunt->ranges; range++) {
        hunt->whole = hunt->whole && cluster_range_state(cluster, range) != NULL;
        hunt->heartbeat += cluster_applied(cluster, range);
    }
}

static bool look(void *context, uint16_t number, struct feed_hunt *ret_hunt)
{
    const struct routes *routes = context;
    const struct cluster *cluster = node_cluster(routes->node);
    const struct settings *settings = cluster_settings(cluster);
    const struct hunt *hunt =
        settings != NULL ? system_state_hunt(cluster_system(cluster), number) : NULL;
    if (hunt == NULL || hunt->ended_from != 0)
        return false;
    *ret_hunt = (struct feed_hunt){.cluster = settings->cluster_id,
                                   .ranges = settings->ranges,
                                   .labels = event_labels_of(hunt),
                                   .public_finds = routes_finds_are_public(routes, hunt),
                                   .before = routes_frozen_from(routes, hunt),
                                   .organiser = routes_organiser_tag(hunt)};
    look_at_ranges(cluster, ret_hunt);
    return true;
}

static void write_state(void *context, uint16_t number, enum event_view view,
                        struct json_text *text)
{
    const struct routes *routes = context;
    const struct system_state *system = cluster_system(node_cluster(routes->node));
    const struct hunt *hunt = system_state_hunt(system, number);
    (void)view; /* the hunt's state is public */
    json_text_object(text);
    json_text_add_string(text, "type", "state");
    if (hunt != NULL)
        routes_write_hunt_state(text, routes, hunt);
    json_text_object_end(text);
}

static void ask(void *context, const struct query *query, node_answer_fn *fn, void *fn_context)
{
    const struct routes *routes = context;
    node_query(routes->node, query, fn, fn_context);
}

struct feeds *routes_feeds_new(struct routes *routes)
{
    const struct feeds_settings settings = {
        .base = node_base(routes->node),
        .priority = LOOP_REQUESTS,
        .readers_max = node_config(routes->node)->limits.readers,
        .look = look,
        .write_state = write_state,
        .ask = ask,
        .context = routes,
    };
    return feeds_new(&settings);
}

void routes_end_trusted_streams(struct routes *routes)
{
    feeds_end_privileged(routes->feeds);
}

/* --- Streams ---------------------------------------------------------------------------------- */

bool routes_wants_stream(const struct call *call)
{
    return http_request_prefers_type(call->request, STREAM_TYPE, "application/json");
}

/* A stream is live and specific to a reader, so caches and proxies must not store or buffer it. */
static const struct http_header headers[] = {{"Cache-Control", "no-store"},
                                             {"Vary", "Accept-Encoding, Accept"},
                                             {"X-Accel-Buffering", "no"}};

static const struct http_answer stream_head = {.status = 200,
                                               .content_type = STREAM_TYPE,
                                               .headers = headers,
                                               .headers_count = sizeof headers / sizeof headers[0]};

/* An EventSource cannot send a token. */
static bool may_be_event_source(const struct http_request *request)
{
    const char *last = strrchr(http_request_path(request), '/');
    return http_request_verb(request) == HTTP_VERB_GET && last != NULL &&
           strcmp(last, "/events") == 0 && http_request_bearer(request) == NULL &&
           http_request_prefers_type(request, STREAM_TYPE, "application/json");
}

/* Other clients should learn that a node is busy and try another, so these codes are withheld only
 * from a request with the Cache-Control header that an EventSource always sends. */
static bool must_see(const struct http_request *request, const char *code)
{
    const char *cache = http_request_header(request, "Cache-Control");
    return (strcmp(code, "overloaded") == 0 || strcmp(code, "too_many_readers") == 0) &&
           (cache == NULL || strcmp(cache, "no-cache") != 0);
}

bool routes_defer_stream(struct http_request *request, const struct http_problem *problem)
{
    char body[256];
    if (problem->status != 503 || !may_be_event_source(request) || must_see(request, problem->code))
        return false;
    /* No blank line follows: it would reset the last event id of a strict client. */
    const unsigned retry_ms =
        problem->retry_after_s != 0 ? problem->retry_after_s * 1000 : FEED_RETRY_MS;
    const int bytes = snprintf(body, sizeof body, ": %.32s: %.160s\nretry: %u\n", problem->code,
                               problem->detail != NULL ? problem->detail : "", retry_ms);
    struct http_answer answer = stream_head;
    answer.body = body;
    answer.body_bytes = (size_t)bytes;
    http_reply(request, &answer);
    return true;
}

void routes_refuse_reader(struct http_request *request)
{
    const struct http_problem problem = {.status = 503,
                                         .code = "too_many_readers",
                                         .detail = "this node has reached its limit of event "
                                                   "readers (limits.readers); try another node",
                                         .retry_after_s = OVERLOAD_RETRY_S};
    if (!routes_defer_stream(request, &problem))
        http_reply_problem(request, &problem);
}

/* A node forwards a stream request only to learn whether the hunt exists, and the stream cannot
 * travel back that way. A node that is catching up may see an earlier level or version of the hunt,
 * and must not reject the request for good on that account. */
bool routes_admit_stream(const struct call *call, const struct hunt *hunt)
{
    const struct cluster *cluster = node_cluster(call->routes->node);
    const bool allowed = cluster_level(cluster) >= call->method->level.minimum &&
                         (routes_finds_are_public(call->routes, hunt) || routes_sees_hunt(call));
    if (!http_request_is_inside(call->request) && (allowed || cluster_system_caught_up(cluster)))
        return true;
    if (!allowed && routes_has_organiser_token(call))
        return true; /* routes_admit_events() rejects it */
    routes_refuse(call->request, 503, "not_ready", NULL,
                  "this node has not received the hunt yet; retry shortly");
    return false;
}

void routes_stream_events(const struct call *call, const struct events_request *wanted)
{
    struct event_positions positions;
    event_cursor_positions(&wanted->cursor, &positions);
    const struct feed_subscription followed = {.hunt = wanted->hunt,
                                               .view = wanted->access.view,
                                               .organiser = wanted->access.organiser,
                                               .types = wanted->types,
                                               .newest = wanted->newest ? wanted->limit : 0,
                                               .after = &positions,
                                               .caller = http_request_caller(call->request)};
    if (!feeds_admit(call->routes->feeds, &followed))
        routes_refuse_reader(call->request);
    else if (http_request_verb(call->request) == HTTP_VERB_HEAD)
        http_reply(call->request, &stream_head);
    else
        feeds_follow(call->routes->feeds, &followed, call->request, &stream_head);
}
