/* GET /v1/hunts/{hunt}/events as a Server-Sent Events stream, and the callbacks that connect the
 * feeds (node/feed/) to the cluster. */

#include "node/base/loop.h"
#include "node/feed/feeds.h"
#include "node/http/http_stream.h"
#include "node/routes/routes.h"
#include "node/routes/routes_events.h"
#include "node/routes/forward.h"
#include "node/routes/reply.h"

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
                                   .names = &hunt->names,
                                   .public_finds = routes_finds_are_public(routes, hunt),
                                   .before = routes_frozen_from(routes, hunt)};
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

void routes_stop(struct routes *routes)
{
    feeds_stop(routes->feeds);
}

/* --- Streams ---------------------------------------------------------------------------------- */

bool routes_wants_stream(const struct call *call)
{
    return http_request_prefers_type(call->request, STREAM_TYPE, "application/json");
}

void routes_refuse_reader(struct http_request *request)
{
    http_reply_problem(
        request, &(struct http_problem){.status = 503,
                                        .code = "too_many_readers",
                                        .detail = "this node has reached its limit of event "
                                                  "readers (limits.readers); try another node",
                                        .retry_after_s = OVERLOAD_RETRY_S});
}

/* A hunt that was just created through another node is not known here yet. Requests for pages are
 * forwarded in that case, but streams cannot be. */
bool routes_admit_stream(const struct call *call)
{
    const struct system_state *system = cluster_system(node_cluster(call->routes->node));
    const bool elsewhere = system_state_find_hunt(system, call->path->segments[2]) == NULL &&
                           routes_system_node(call) != 0;
    if (!elsewhere && !http_request_is_inside(call->request))
        return true;
    routes_refuse(call->request, 503, "not_ready", NULL,
                  "this node has not received the hunt yet; retry shortly");
    return false;
}

/* A stream is live and specific to a reader, so caches and proxies must not store or buffer it. */
static const struct http_header headers[] = {{"Cache-Control", "no-store"},
                                             {"Vary", "Accept-Encoding, Accept"},
                                             {"X-Accel-Buffering", "no"}};

void routes_stream_events(const struct call *call, const struct events_request *wanted)
{
    const struct http_answer answer = {.status = 200,
                                       .content_type = STREAM_TYPE,
                                       .headers = headers,
                                       .headers_count = sizeof headers / sizeof headers[0]};
    struct event_positions positions;
    struct http_stream stream;
    if (!feeds_admit(call->routes->feeds, wanted->access.view)) {
        routes_refuse_reader(call->request);
        return;
    }
    if (http_request_verb(call->request) == HTTP_VERB_HEAD) {
        http_reply(call->request, &answer);
        return;
    }
    event_cursor_positions(&wanted->cursor, &positions);
    const struct feed_subscription followed = {.hunt = wanted->hunt,
                                               .view = wanted->access.view,
                                               .types = wanted->types,
                                               .newest = wanted->newest ? wanted->limit : 0,
                                               .after = &positions};
    if (http_reply_stream(call->request, &answer, &stream))
        feeds_follow(call->routes->feeds, &followed, &stream);
}
