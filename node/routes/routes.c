#include "node/routes/routes.h"

#include <string.h>

#include "cluster/base/check.h"
#include "node/routes/routes_internal.h"

#define READ_ONLY "GET, HEAD, OPTIONS"

/* The busiest first. */
static const struct http_route table[] = {
    {"/hunt", "POST, OPTIONS", .post = {routes_post_hunt, {0}}},
    {"/v1/hunts/{hunt}/claims", "POST, OPTIONS", .post = {routes_post_claims, {0}}},
    {"/v1/hunts/{hunt}/players/{player}", "GET, HEAD, DELETE, OPTIONS",
     .get = {routes_get_player, {"consistent"}}, .remove = {routes_erase_player, {0}}},
    {"/v1/hunts/{hunt}/players/{player}/actions/{seq}", READ_ONLY,
     .get = {routes_get_receipt, {0}}},
    {"/v1/hunts/{hunt}/players/{player}/actions/{seq}/proof", READ_ONLY,
     .get = {routes_get_signed, {0}}},
    {"/v1/hunts/{hunt}/players/{player}/name", "PUT, OPTIONS", .put = {routes_put_name, {0}}},
    {"/v1/hunts/{hunt}/join", "POST, OPTIONS", .post = {routes_join_hunt, {0}}},
    {"/v1/hunts/{hunt}/players/{player}/token", "PUT, OPTIONS", .put = {routes_renew_token, {0}}},
    {"/v1/hunts/{hunt}/players/{player}/ban", "PUT, DELETE, OPTIONS",
     .put = {routes_ban_player, {0}}, .remove = {routes_unban_player, {0}}},
    {"/v1/hunts/{hunt}/players/{player}/corrections", READ_ONLY,
     .get = {routes_get_done, {"consistent"}}},
    {"/v1/hunts/{hunt}/players/{player}/adjustments/{key}", "PUT, DELETE, OPTIONS",
     .put = {routes_put_adjustment, {0}}, .remove = {routes_delete_adjustment, {0}}},
    {"/v1/hunts/{hunt}/players/{player}/actions/{seq}/void", "PUT, OPTIONS",
     .put = {routes_void_claim, {0}}},
    {"/v1/hunts/{hunt}/leaderboard", READ_ONLY,
     .get = {routes_get_leaderboard, {"limit", "cursor", "epoch"}}},
    {"/v1/hunts/{hunt}/leaderboard/around/{player}", READ_ONLY,
     .get = {routes_get_around, {"limit"}}},
    {"/v1/hunts/{hunt}/awards", READ_ONLY,
     .get = {routes_get_awards, {"limit", "cursor", "epoch"}}},
    {"/v1/hunts/{hunt}/proof", READ_ONLY, .get = {routes_get_proof, {0}}},
    {"/v1/hunts/{hunt}/proof/key", READ_ONLY, .get = {routes_get_proof_key, {0}}},
    {"/v1/hunts/{hunt}/events", READ_ONLY,
     .get = {routes_get_events, {"types", "limit", "cursor", "wait_ms"}}},
    {"/v1/hunts/{hunt}/players", READ_ONLY, .get = {routes_get_players, {"limit", "cursor"}}},
    {"/v1/hunts/{hunt}/treasures/{treasure}/finders", READ_ONLY,
     .get = {routes_get_finders, {"limit", "cursor"}}},
    {"/v1/hunts/{hunt}", "GET, HEAD, PUT, DELETE, OPTIONS", .get = {routes_get_hunt, {"version"}},
     .put = {routes_put_hunt, {"dry_run", "understood"}}, .remove = {routes_delete_hunt, {0}}},
    {"/v1/hunts/{hunt}/message", "PUT, DELETE, OPTIONS", .put = {routes_put_message, {0}},
     .remove = {routes_delete_message, {0}}},
    {"/v1/hunts/{hunt}/pause", "PUT, DELETE, OPTIONS", .put = {routes_pause_hunt, {0}},
     .remove = {routes_resume_hunt, {"extend"}}},
    {"/v1/hunts", READ_ONLY, .get = {routes_get_hunts, {0}}},
    {"/v1/epochs/{epoch}", READ_ONLY, .get = {routes_get_epoch, {0}}},
    {"/v1/cluster", READ_ONLY, .get = {routes_get_cluster, {0}}},
    {"/v1/cluster/level", READ_ONLY, .get = {routes_get_level, {0}}},
    {"/v1/cluster/level/raise", "POST, OPTIONS", .post = {routes_raise_level, {"without"}}},
    {"/v1/cluster/level/hold", "POST, OPTIONS", .post = {routes_hold_level, {"minutes"}}},
    {"/v1/cluster/level/release", "POST, OPTIONS", .post = {routes_release_level, {0}}},
    {"/v1/cluster/nodes/{name}/drain", "POST, DELETE, OPTIONS",
     .post = {routes_drain_node, {"force"}}, .remove = {routes_keep_node, {0}}},
    {"/v1/cluster/nodes/{name}", "DELETE, OPTIONS", .remove = {routes_remove_node, {0}}},
    {"/v1/backup", "GET, HEAD, POST, OPTIONS", .get = {routes_get_backup, {"node", "epoch"}},
     .post = {routes_note_backup, {"epoch"}}},
    {"/v1/backup/{group}", READ_ONLY,
     .get = {routes_get_backup_chunk, {"node", "snapshot", "at", "through"}}},
    {"/v1/openapi.yaml", READ_ONLY, .get = {routes_get_description, {0}}},
    {"/healthz", READ_ONLY, .get = {routes_get_health, {0}}, .any_query = true},
    {"/readyz", READ_ONLY, .get = {routes_get_ready, {0}}, .any_query = true},
    {"/metrics", READ_ONLY, .get = {routes_get_metrics, {0}}, .any_query = true},
};

/* What browsers open is no part of what programs are told of: it may change with each release. */
static const struct http_route site = {"/", READ_ONLY, .get = {routes_get_site, {0}},
                                       .any_query = true};

const struct http_route *routes_table(size_t *ret_count)
{
    *ret_count = sizeof table / sizeof table[0];
    return table;
}

static bool segment_matches(const char *pattern, size_t length, const char *segment)
{
    if (pattern[0] == '{')
        return segment[0] != '\0';
    return strlen(segment) == length && memcmp(pattern, segment, length) == 0;
}

static bool path_matches(const char *pattern, const struct http_path *path)
{
    size_t at = 0;
    while (*pattern == '/') {
        pattern++;
        const size_t length = strcspn(pattern, "/");
        if (at == path->count || !segment_matches(pattern, length, path->segments[at]))
            return false;
        pattern += length;
        at++;
    }
    return at == path->count;
}

static const struct http_route *find_route(const struct http_path *path)
{
    for (size_t i = 0; i < sizeof table / sizeof table[0]; i++) {
        if (path_matches(table[i].pattern, path))
            return &table[i];
    }
    return NULL;
}

static const struct route_method *find_method(const struct http_route *route, enum http_verb verb)
{
    const struct route_method *method = NULL;
    if (verb == HTTP_VERB_GET || verb == HTTP_VERB_HEAD)
        method = &route->get;
    else if (verb == HTTP_VERB_POST)
        method = &route->post;
    else if (verb == HTTP_VERB_PUT)
        method = &route->put;
    else if (verb == HTTP_VERB_DELETE)
        method = &route->remove;
    return method != NULL && method->handle != NULL ? method : NULL;
}

static size_t find_parameter(const struct route_method *method, const char *name)
{
    size_t at = 0;
    while (at < ROUTE_PARAMETERS_MAX && method->parameters[at] != NULL &&
           strcmp(method->parameters[at], name) != 0)
        at++;
    return at < ROUTE_PARAMETERS_MAX && method->parameters[at] != NULL ? at : ROUTE_PARAMETERS_MAX;
}

/* Each parameter is one that the method takes, and is there once. */
static bool check_query(struct http_request *request, const struct route_method *method)
{
    bool seen[ROUTE_PARAMETERS_MAX] = {false};
    struct http_parameter parameter;
    const char *at = http_request_query(request);
    enum status status = http_query_next(&parameter, &at);
    for (; status == STATUS_OK; status = http_query_next(&parameter, &at)) {
        const size_t found = find_parameter(method, parameter.name);
        if (found == ROUTE_PARAMETERS_MAX || seen[found]) {
            routes_refuse(request, 400,
                          found == ROUTE_PARAMETERS_MAX ? "unknown_field" : "malformed",
                          parameter.name,
                          found == ROUTE_PARAMETERS_MAX ? "there is no such query parameter here"
                                                        : "the query parameter is there twice");
            return false;
        }
        seen[found] = true;
    }
    if (status == STATUS_NOT_FOUND)
        return true;
    routes_refuse(request, 400, "malformed", "query", "the query cannot be read");
    return false;
}

static void refuse_method(struct http_request *request, const struct http_route *route)
{
    const struct http_header allow = {"Allow", route->allow};
    http_reply_problem(request, &(struct http_problem){.status = 405,
                                                       .code = "method_not_allowed",
                                                       .detail = "the path has other methods",
                                                       .headers = &allow,
                                                       .headers_count = 1});
}

/* What a page may do here, where its browser asks first (a preflight), or who else wants to know.
 * The browser reads the origin's own header; the rest is the same for all. */
static void reply_options(struct http_request *request, const char *allow)
{
    const struct http_header headers[] = {
        {"Allow", allow},
        {"Access-Control-Allow-Methods", allow},
        {"Access-Control-Allow-Headers",
         "Authorization, Content-Type, Content-Encoding, If-Match, If-None-Match, "
         "Last-Event-ID"},
        {"Access-Control-Max-Age", "600"},
    };
    const bool preflight = http_request_header(request, "Access-Control-Request-Method") != NULL &&
                           http_request_origin_allowed(request);
    http_reply(request, &(struct http_answer){
                            .status = 204,
                            .headers = headers,
                            .headers_count = preflight ? sizeof headers / sizeof headers[0] : 1});
}

/* A change that nobody waits for any more: who sent it has asked again meanwhile, and may have
 * undone it since. Claims are known by their seq, and may come at any time. */
static bool is_too_late(const struct http_request *request)
{
    const enum http_verb verb = http_request_verb(request);
    return (verb == HTTP_VERB_PUT || verb == HTTP_VERB_DELETE) && http_request_is_overdue(request);
}

void routes_handle(struct http_request *request, void *context)
{
    struct http_path path;
    CHECK(context != NULL);
    if (strcmp(http_request_path(request), "*") == 0) {
        reply_options(request, "GET, HEAD, POST, PUT, DELETE, OPTIONS");
        return;
    }
    const enum status status = http_path_segments(&path, http_request_path(request));
    if (status == STATUS_INVALID) {
        routes_refuse(request, 400, "malformed", "path", "the path cannot be read");
        return;
    }
    /* One that is too long for us is like no path of ours. */
    const struct http_route *route = status == STATUS_OK ? find_route(&path) : NULL;
    if (route == NULL && status == STATUS_OK && site_has(&path))
        route = &site;
    if (route == NULL) {
        routes_refuse(request, 404, "unknown_path", NULL, "there is nothing at this path");
        return;
    }
    if (http_request_verb(request) == HTTP_VERB_OPTIONS) {
        reply_options(request, route->allow);
        return;
    }
    const struct route_method *method = find_method(route, http_request_verb(request));
    if (method == NULL) {
        refuse_method(request, route);
        return;
    }
    if (is_too_late(request)) {
        routes_refuse(request, 503, "overloaded", NULL, "it waited too long, and is not done");
        return;
    }
    if (route->any_query || check_query(request, method))
        method->handle(&(struct call){.routes = context, .request = request, .path = &path});
}
