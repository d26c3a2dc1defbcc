#include "chaos/load/load_route.h"

#include <event2/event.h>
#include <jansson.h>

#include "chaos/load/load_setup.h"
#include "node/http/http_client.h"

/* An election takes about 0.5 s, and each poll costs a node about 0.1 ms, so this interval finds a
 * new leader soon and adds little load. */
#define LOOK_US        200000
#define PAGE_BYTES_MAX ((size_t)1 << 20)

static const struct http_call *page_call(struct http_call *call, const struct load_route *route)
{
    *call = (struct http_call){
        .method = "GET", .target = "/v1/cluster", .token = route->options->token};
    return call;
}

static bool is_answer(const struct http_response *response)
{
    return response->failure == HTTP_FAILURE_NONE && response->status == 200;
}

static enum status learn(struct load_route *route, uint32_t target,
                         const struct http_response *response, bool *ret_changed)
{
    json_t *page = json_loadb(response->body, response->body_bytes, 0, NULL);
    const enum status status = load_leaders_learn(&route->leaders, target, page, ret_changed);
    json_decref(page);
    return status;
}

static enum status learn_first(struct load_route *route, uint32_t target,
                               struct load_report *report)
{
    struct http_call call;
    struct http_response response;
    bool changed;
    const char *url = route->options->targets[target].text;
    http_client_wait(route->sources[target].client, page_call(&call, route), &response);
    if (!is_answer(&response)) {
        load_problem_answer(report, url, call.target, &response);
        return STATUS_OK;
    }
    const enum status status = learn(route, target, &response, &changed);
    if (status == STATUS_INVALID)
        load_problem(report, "%s%s: the response does not describe the same cluster", url,
                     call.target);
    return status;
}

/* Failures are ignored, because a later poll of any target will do. */
static void on_page(void *context, const struct http_response *response)
{
    struct load_route_source *source = context;
    struct load_route *route = source->route;
    bool changed;
    source->polling = false;
    if (is_answer(response) &&
        learn(route, (uint32_t)(source - route->sources), response, &changed) == STATUS_OK &&
        changed)
        route->fn(route->context);
}

static void on_look(evutil_socket_t fd, short what, void *context)
{
    struct load_route *route = context;
    struct http_call call;
    (void)fd;
    (void)what;
    struct load_route_source *source = &route->sources[route->next];
    route->next = (route->next + 1) % route->options->targets_count;
    if (source->polling)
        return;
    source->polling = true;
    http_client_call(source->client, page_call(&call, route), on_page, source);
}

enum status load_route_init(struct load_route *route, const struct load_options *options,
                            struct event_base *base, struct load_report *report)
{
    route->options = options;
    route->look = event_new(base, -1, EV_PERSIST, on_look, route);
    if (route->look == NULL)
        return STATUS_NO_MEMORY;
    enum status status = STATUS_OK;
    for (uint32_t i = 0; i < options->targets_count && status == STATUS_OK; i++) {
        const struct http_client_settings settings = {.base = base,
                                                      .url = &options->targets[i],
                                                      .answer_ms = LOAD_ANSWER_MS,
                                                      .body_bytes_max = PAGE_BYTES_MAX};
        route->sources[i].route = route;
        route->sources[i].client = http_client_new(&settings);
        status =
            route->sources[i].client != NULL ? learn_first(route, i, report) : STATUS_NO_MEMORY;
    }
    if (status != STATUS_OK || route->leaders.ranges == 0)
        return status != STATUS_OK ? status : STATUS_INVALID;
    /* An unreachable target is an error only if no other responds. */
    report->problem[0] = '\0';
    return STATUS_OK;
}

void load_route_follow(struct load_route *route, load_route_fn *fn, void *context)
{
    static const struct timeval pause = {.tv_usec = LOOK_US};
    route->fn = fn;
    route->context = context;
    (void)event_add(route->look, &pause);
}

void load_route_fini(struct load_route *route)
{
    for (uint32_t i = 0; i < LOAD_TARGETS_MAX; i++)
        http_client_free(route->sources[i].client);
    if (route->look != NULL)
        event_free(route->look);
    load_leaders_fini(&route->leaders);
}
