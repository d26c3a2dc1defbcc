#include "node/routes/routes.h"

#include <stdio.h>
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/values/levels.h"
#include "node/import/import.h"
#include "node/routes/request/auth.h"
#include "node/routes/codec/names_text.h"
#include "node/routes/request/params.h"
#include "node/routes/request/prepared_actions.h"
#include "node/routes/request/reply.h"
#include "node/routes/table.h"
#include "node/routes/request/throttling.h"

/* clang-format off */
#define NEEDS_CORRECTIONS   {LEVEL_CORRECTIONS, "correcting a player", .deferred = true}
#define NEEDS_FILES         {LEVEL_FILES, "storing pictures", .deferred = false}
#define NEEDS_HUNT_COMMANDS {LEVEL_HUNT_COMMANDS, "this operation", .deferred = false}
#define NEEDS_LISTS         {LEVEL_LISTS, "listing players or finders", .deferred = true}
#define NEEDS_MOVES         {LEVEL_MOVES, "moving replicas", .deferred = true}
#define NEEDS_ORGANISERS    {LEVEL_ORGANISERS, "an organiser token", .deferred = false}
#define NEEDS_PROOFS        {LEVEL_PROOFS, "a signed proof", .deferred = true}

/* Searched in order, so the busiest routes come first. */
static const struct http_route table[] = {
    {"/hunt",
     .post = {routes_post_hunt, .access = ACCESS_ACTIONS, .sheds = true,
              .body_bytes_max = ROUTE_BODY_LARGE}},
    {"/v1/hunts/{hunt}/claims",
     .post = {routes_post_claims, .access = ACCESS_ACTIONS, .sheds = true,
              .body_bytes_max = ROUTE_BODY_LARGE}},
    {"/v1/hunts/{hunt}/players/{player}",
     .get = {routes_get_player, .access = ACCESS_PLAYER_PAGE, .owner = OWNER_PLAYER, .sheds = true,
             .parameters = {"consistent", "info", "neighbours"}},
     .remove = {routes_erase_player, .access = ACCESS_ORGANISER,
                .level = {LEVEL_PLAYER_COMMANDS, "erasing a player", .deferred = true},
                .sheds = true, .share = SHARE_COMMANDS}},
    {"/v1/hunts/{hunt}/players/{player}/actions/{seq}",
     .get = {routes_get_receipt, .access = ACCESS_RECEIPT, .owner = OWNER_PLAYER, .sheds = true}},
    {"/v1/hunts/{hunt}/players/{player}/actions/{seq}/proof",
     .get = {routes_get_signed_receipt, .access = ACCESS_RECEIPT, .owner = OWNER_PLAYER,
             .level = NEEDS_PROOFS, .sheds = true, .share = SHARE_SIGNATURES}},
    {"/v1/hunts/{hunt}/players/{player}/name",
     .put = {routes_put_name, .access = ACCESS_SELF_OR_BACKEND,
             .level = {LEVEL_PLAYER_COMMANDS, "naming a player", .deferred = true}, .sheds = true,
             .share = SHARE_COMMANDS}},
    {"/v1/hunts/{hunt}/join",
     .post = {routes_join_hunt, .access = ACCESS_JOIN_CODE, .sheds = true,
              .share = SHARE_COMMANDS}},
    {"/v1/hunts/{hunt}/players/{player}/token",
     .put = {routes_renew_token, .access = ACCESS_ORGANISER,
             .level = {LEVEL_TOKENS, "a player token", .deferred = true}, .sheds = true,
             .parameters = {"keep"}, .share = SHARE_COMMANDS}},
    {"/v1/hunts/{hunt}/players/{player}/ban",
     .put = {routes_ban_player, .access = ACCESS_ORGANISER, .owner = OWNER_PLAYER,
             .level = NEEDS_CORRECTIONS, .share = SHARE_COMMANDS},
     .remove = {routes_unban_player, .access = ACCESS_ORGANISER, .owner = OWNER_PLAYER,
                .level = NEEDS_CORRECTIONS, .share = SHARE_COMMANDS}},
    {"/v1/hunts/{hunt}/players/{player}/corrections",
     .get = {routes_get_corrections, .access = ACCESS_ORGANISER, .owner = OWNER_PLAYER,
             .level = {LEVEL_AUDIT, "listing corrections", .deferred = true}, .sheds = true,
             .parameters = {"consistent"}}},
    {"/v1/hunts/{hunt}/players/{player}/adjustments/{key}",
     .put = {routes_put_adjustment, .access = ACCESS_ORGANISER, .owner = OWNER_PLAYER,
             .level = NEEDS_CORRECTIONS, .share = SHARE_COMMANDS},
     .remove = {routes_delete_adjustment, .access = ACCESS_ORGANISER, .owner = OWNER_PLAYER,
                .level = NEEDS_CORRECTIONS, .share = SHARE_COMMANDS}},
    {"/v1/hunts/{hunt}/players/{player}/actions/{seq}/void",
     .put = {routes_void_claim, .access = ACCESS_ORGANISER, .owner = OWNER_PLAYER,
             .level = NEEDS_CORRECTIONS, .share = SHARE_COMMANDS}},
    {"/v1/hunts/{hunt}/leaderboard",
     .get = {routes_get_leaderboard, .access = ACCESS_UNTIL_FROZEN, .sheds = true,
             .parameters = {"limit", "cursor", "epoch"}}},
    {"/v1/hunts/{hunt}/leaderboard/around/{player}",
     .get = {routes_get_around, .access = ACCESS_UNTIL_FROZEN, .owner = OWNER_ALL_RANGES,
             .sheds = true, .share = SHARE_QUERIES, .parameters = {"limit"}}},
    {"/v1/hunts/{hunt}/info",
     .get = {routes_get_hunt_info, .access = ACCESS_PUBLIC}},
    {"/v1/hunts/{hunt}/tiles",
     .get = {routes_get_tiles, .access = ACCESS_ORGANISER}},
    /* The handler takes SHARE_FILES itself, if it has to ask another node. */
    {"/v1/hunts/{hunt}/files/{file}",
     .get = {routes_get_file, .access = ACCESS_PUBLIC, .level = NEEDS_FILES, .sheds = true,
             .needs_cluster = true},
     .put = {routes_put_file, .access = ACCESS_ORGANISER, .owner = OWNER_SYSTEM,
             .level = NEEDS_FILES, .needs_cluster = true, .body_bytes_max = FILE_BYTES_MAX,
             .share = SHARE_CHANGES},
     .remove = {routes_delete_file, .access = ACCESS_ORGANISER, .owner = OWNER_SYSTEM,
                .level = NEEDS_FILES, .needs_cluster = true, .share = SHARE_CHANGES}},
    {"/v1/hunts/{hunt}/files",
     .get = {routes_get_files, .access = ACCESS_ORGANISER, .owner = OWNER_SYSTEM,
             .level = NEEDS_FILES, .needs_cluster = true}},
    {"/v1/hunts/{hunt}/import",
     .post = {routes_post_import, .access = ACCESS_ORGANISER, .sheds = true,
              .parameters = {"position"}, .body_bytes_max = IMPORT_TEXT_BYTES_MAX}},
    {"/v1/hunts/{hunt}/awards",
     .get = {routes_get_awards, .access = ACCESS_UNTIL_FROZEN, .owner = OWNER_ALL_RANGES,
             .sheds = true, .share = SHARE_QUERIES, .parameters = {"limit", "cursor", "epoch"}}},
    {"/v1/hunts/{hunt}/proof",
     .get = {routes_get_proof, .access = ACCESS_UNTIL_FROZEN, .owner = OWNER_ALL_RANGES,
             .level = NEEDS_PROOFS, .sheds = true}},
    {"/v1/hunts/{hunt}/proof/key",
     .get = {routes_get_proof_key, .access = ACCESS_PUBLIC, .level = NEEDS_PROOFS, .sheds = true}},
    /* The handler takes SHARE_QUERIES itself, for each query of a page but not for a stream. */
    {"/v1/hunts/{hunt}/events",
     .get = {routes_get_events, .access = ACCESS_EVENTS, .owner = OWNER_ALL_RANGES,
             .level = {LEVEL_EVENTS, "the event feed", .deferred = true}, .sheds = true,
             .parameters = {"types", "limit", "cursor", "wait_ms", "long_cursors"}}},
    {"/v1/hunts/{hunt}/players",
     .get = {routes_get_players, .access = ACCESS_BACKEND, .owner = OWNER_ALL_RANGES,
             .level = NEEDS_LISTS, .sheds = true, .parameters = {"limit", "cursor", "order"},
             .share = SHARE_QUERIES}},
    /* The handler takes SHARE_COMMANDS itself, for as many ranges as it works on at once. */
    {"/v1/hunts/{hunt}/bans",
     .post = {routes_ban_joined, .access = ACCESS_ORGANISER,
              .level = {LEVEL_JOIN_CONTROL, "banning by the time of joining", .deferred = false},
              .needs_cluster = true, .parameters = {"dry_run"}}},
    {"/v1/hunts/{hunt}/treasures/{treasure}/finders",
     .get = {routes_get_finders, .access = ACCESS_BACKEND, .owner = OWNER_ALL_RANGES,
             .level = NEEDS_LISTS, .sheds = true, .parameters = {"limit", "cursor"},
             .share = SHARE_QUERIES}},
    {"/v1/hunts/{hunt}",
     .get = {routes_get_hunt, .access = ACCESS_ORGANISER, .parameters = {"version"}},
     .put = {routes_put_hunt, .access = ACCESS_ORGANISER, .owner = OWNER_SYSTEM,
             .parameters = {"dry_run", "understood", "allow_missing"}, .body_bytes_max = ROUTE_BODY_LARGE,
             .share = SHARE_CHANGES},
     .remove = {routes_delete_hunt, .access = ACCESS_ADMIN, .owner = OWNER_SYSTEM,
                .level = NEEDS_HUNT_COMMANDS, .needs_cluster = true}},
    {"/v1/hunts/{hunt}/preview",
     .post = {routes_post_preview, .access = ACCESS_ORGANISER,
              .body_bytes_max = ROUTE_BODY_LARGE}},
    {"/v1/hunts/{hunt}/message",
     .put = {routes_put_message, .access = ACCESS_ORGANISER, .owner = OWNER_SYSTEM,
             .level = NEEDS_HUNT_COMMANDS, .needs_cluster = true, .share = SHARE_CHANGES},
     .remove = {routes_delete_message, .access = ACCESS_ORGANISER, .owner = OWNER_SYSTEM,
                .level = NEEDS_HUNT_COMMANDS, .needs_cluster = true, .share = SHARE_CHANGES}},
    {"/v1/hunts/{hunt}/pause",
     .put = {routes_pause_hunt, .access = ACCESS_ORGANISER, .owner = OWNER_SYSTEM,
             .level = NEEDS_HUNT_COMMANDS, .needs_cluster = true, .share = SHARE_CHANGES},
     .remove = {routes_resume_hunt, .access = ACCESS_ORGANISER, .owner = OWNER_SYSTEM,
                .level = NEEDS_HUNT_COMMANDS, .needs_cluster = true, .parameters = {"extend"},
                .early_flag = "extend", .share = SHARE_CHANGES}},
    {"/v1/hunts/{hunt}/runs",
     .post = {routes_post_run, .access = ACCESS_ORGANISER, .owner = OWNER_SYSTEM,
              .level = {LEVEL_RERUN, "running a hunt again", .deferred = false},
              .needs_cluster = true, .share = SHARE_CHANGES}},
    {"/v1/hunts/{hunt}/organiser",
     .get = {routes_get_organiser, .access = ACCESS_ORGANISER, .owner = OWNER_SYSTEM,
             .level = NEEDS_ORGANISERS, .needs_cluster = true},
     .put = {routes_put_organiser, .access = ACCESS_ADMIN, .owner = OWNER_SYSTEM,
             .level = NEEDS_ORGANISERS, .needs_cluster = true},
     .remove = {routes_delete_organiser, .access = ACCESS_ADMIN, .owner = OWNER_SYSTEM,
                .level = NEEDS_ORGANISERS, .needs_cluster = true}},
    {"/v1/hunts",
     .get = {routes_get_hunts, .access = ACCESS_PUBLIC, .needs_cluster = true}},
    {"/v1/usage",
     .get = {routes_get_usage, .access = ACCESS_ADMIN, .needs_cluster = true}},
    {"/v1/epochs/{epoch}",
     .get = {routes_get_epoch, .access = ACCESS_UNTIL_FROZEN, .needs_cluster = true}},
    {"/v1/cluster",
     .get = {routes_get_cluster, .access = ACCESS_PUBLIC, .needs_cluster = true}},
    {"/v1/cluster/settings",
     .get = {routes_get_settings, .access = ACCESS_PUBLIC, .needs_cluster = true},
     .patch = {routes_change_settings, .access = ACCESS_ADMIN, .owner = OWNER_SYSTEM,
               .level = {LEVEL_SETTINGS, "changing settings", .deferred = false},
               .needs_cluster = true}},
    {"/v1/cluster/level",
     .get = {routes_get_level, .access = ACCESS_PUBLIC, .needs_cluster = true}},
    {"/v1/cluster/level/raise",
     .post = {routes_raise_level, .access = ACCESS_ADMIN, .needs_cluster = true,
              .parameters = {"without"}}},
    {"/v1/cluster/level/hold",
     .post = {routes_hold_level, .access = ACCESS_ADMIN, .needs_cluster = true,
              .parameters = {"minutes"}}},
    {"/v1/cluster/level/release",
     .post = {routes_release_level, .access = ACCESS_ADMIN, .needs_cluster = true}},
    {"/v1/cluster/nodes/{name}/drain",
     .post = {routes_drain_node, .access = ACCESS_ADMIN, .owner = OWNER_SYSTEM,
              .level = NEEDS_MOVES, .parameters = {"force"}, .early_flag = "force"},
     .remove = {routes_undrain_node, .access = ACCESS_ADMIN, .owner = OWNER_SYSTEM,
                .level = NEEDS_MOVES}},
    /* Waits until the dead node's ranges have elected leaders, or have failed to. */
    {"/v1/cluster/nodes/{name}",
     .remove = {routes_remove_node, .access = ACCESS_ADMIN, .owner = OWNER_SYSTEM,
                .level = NEEDS_MOVES, .retry_ms = 5000}},
    {"/v1/backup",
     .get = {routes_get_backup, .access = ACCESS_ADMIN, .needs_cluster = true,
             .parameters = {"node", "epoch", "purge"}},
     .post = {routes_note_backup, .access = ACCESS_ADMIN, .owner = OWNER_SYSTEM,
              .level = {LEVEL_BACKUP_TIME, "recording a backup", .deferred = true},
              .needs_cluster = true, .parameters = {"epoch"}}},
    {"/v1/backup/{group}",
     .get = {routes_get_backup_chunk, .access = ACCESS_ADMIN, .needs_cluster = true,
             .parameters = {"node", "snapshot", "at", "through"}}},
    {"/v1/openapi.yaml",
     .get = {routes_get_description, .access = ACCESS_PUBLIC}},
    {"/healthz",
     .get = {routes_get_health, .access = ACCESS_PUBLIC},
     .any_query = true, .essential = true},
    {"/readyz",
     .get = {routes_get_ready, .access = ACCESS_PUBLIC, .parameters = {"scope"}},
     .any_query = true, .essential = true},
    {"/metrics",
     .get = {routes_get_metrics, .access = ACCESS_PUBLIC},
     .any_query = true, .essential = true},
};
/* clang-format on */

/* The web pages are not part of the API, and may change with any release. */
static const struct http_route site = {"/", .get = {routes_get_site, .access = ACCESS_PUBLIC},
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

const struct route_method *routes_find_method(const struct http_route *route, enum http_verb verb)
{
    const struct route_method *method = NULL;
    if (verb == HTTP_VERB_GET || verb == HTTP_VERB_HEAD)
        method = &route->get;
    else if (verb == HTTP_VERB_POST)
        method = &route->post;
    else if (verb == HTTP_VERB_PUT)
        method = &route->put;
    else if (verb == HTTP_VERB_PATCH)
        method = &route->patch;
    else if (verb == HTTP_VERB_DELETE)
        method = &route->remove;
    return method != NULL && method->handle != NULL && method->access != ACCESS_UNSET ? method
                                                                                      : NULL;
}

static size_t find_parameter(const struct route_method *method, const char *name)
{
    size_t at = 0;
    while (at < ROUTE_PARAMETERS_MAX && method->parameters[at] != NULL &&
           strcmp(method->parameters[at], name) != 0)
        at++;
    return at < ROUTE_PARAMETERS_MAX && method->parameters[at] != NULL ? at : ROUTE_PARAMETERS_MAX;
}

static void refuse_parameter(struct http_request *request, const struct route_method *method,
                             const char *name)
{
    char names[ROUTES_NAMES_BYTES];
    char detail[64 + ROUTES_NAMES_BYTES] = "this request takes no query parameters";
    if (method->parameters[0] != NULL)
        (void)snprintf(detail, sizeof detail, "unknown query parameter; expected one of: %s",
                       routes_join_names(names, method->parameters, ROUTE_PARAMETERS_MAX));
    routes_refuse(request, 400, "unknown_field", name, detail);
}

/* Rejects unknown and repeated query parameters. */
static bool check_query(struct http_request *request, const struct route_method *method)
{
    bool seen[ROUTE_PARAMETERS_MAX] = {false};
    struct http_parameter parameter;
    const char *at = http_request_query(request);
    enum status status = http_query_next(&parameter, &at);
    for (; status == STATUS_OK; status = http_query_next(&parameter, &at)) {
        const size_t found = find_parameter(method, parameter.name);
        if (found == ROUTE_PARAMETERS_MAX) {
            refuse_parameter(request, method, parameter.name);
            return false;
        }
        if (seen[found]) {
            routes_refuse(request, 400, "malformed", parameter.name, "duplicate query parameter");
            return false;
        }
        seen[found] = true;
    }
    if (status == STATUS_NOT_FOUND)
        return true;
    routes_refuse(request, 400, "malformed", "query", "malformed query string");
    return false;
}

#define ALLOW_ALL "GET, HEAD, POST, PUT, PATCH, DELETE, OPTIONS"

/* Writes the value of the route's Allow header into `text`, and returns `text`. */
static const char *list_methods(char text[sizeof ALLOW_ALL], const struct http_route *route)
{
    (void)snprintf(text, sizeof ALLOW_ALL, "%s%s%s%s%sOPTIONS",
                   routes_find_method(route, HTTP_VERB_GET) != NULL ? "GET, HEAD, " : "",
                   routes_find_method(route, HTTP_VERB_POST) != NULL ? "POST, " : "",
                   routes_find_method(route, HTTP_VERB_PUT) != NULL ? "PUT, " : "",
                   routes_find_method(route, HTTP_VERB_PATCH) != NULL ? "PATCH, " : "",
                   routes_find_method(route, HTTP_VERB_DELETE) != NULL ? "DELETE, " : "");
    return text;
}

static void refuse_method(struct http_request *request, const struct http_route *route)
{
    char methods[sizeof ALLOW_ALL];
    const struct http_header allow = {"Allow", list_methods(methods, route)};
    http_reply_problem(
        request,
        &(struct http_problem){.status = 405,
                               .code = "method_not_allowed",
                               .detail = "method not allowed for this path; see the Allow header",
                               .headers = &allow,
                               .headers_count = 1});
}

/* Answers OPTIONS, with the CORS headers if it is a preflight from an allowed origin. Only the
 * header that names the origin varies; these are the same for all. */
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

/* Redirects "/cairn" to "/cairn/", against which the start page's relative URLs resolve. The page
 * takes no query, so that is dropped. */
static void redirect_to_start_page(struct http_request *request)
{
    char location[HTTP_PATH_BYTES_MAX];
    (void)snprintf(location, sizeof location, "%s/",
                   http_server_path_prefix(http_request_server(request)));
    const struct http_header header = {"Location", location};
    http_reply(request,
               &(struct http_answer){.status = 308, .headers = &header, .headers_count = 1});
}

/* Returns true for a PUT, PATCH or DELETE that was queued for too long. Its client has retried, and
 * may since have undone the change. Claims are deduplicated by seq, so they are safe at any time.
 */
static bool is_too_late(const struct http_request *request)
{
    const enum http_verb verb = http_request_verb(request);
    return (verb == HTTP_VERB_PUT || verb == HTTP_VERB_PATCH || verb == HTTP_VERB_DELETE) &&
           http_request_is_overdue(request);
}

static bool check_early_flag(const struct call *call)
{
    const char *name = call->method->early_flag;
    bool flag;
    return name == NULL || routes_flag_parameter(call, name, &flag);
}

/* Applies the row, in the order that table.h documents. Returns false once it has replied, or if
 * the request waits for its share. */
static bool admit(const struct call *call)
{
    const struct route_method *method = call->method;
    const bool access_first = method->access == ACCESS_ACTIONS;
    return check_early_flag(call) && (!access_first || routes_authorize(call, method->access)) &&
           (!method->sheds || routes_admit_load(call)) &&
           (access_first || routes_authorize(call, method->access)) &&
           (!method->needs_cluster || routes_settings(call) != NULL) &&
           (method->level.deferred || routes_admit_level(call)) &&
           (method->share == SHARE_NONE ||
            routes_admit_share(call, &(struct share_need){.kind = method->share})) &&
           (method->share != SHARE_COMMANDS || routes_admit_player_writes(call, 1));
}

/* Returns the row for the request's path, method and query. Otherwise it replies and returns NULL,
 * as it does for OPTIONS and a redirect. */
static const struct route_method *match(struct http_request *request, struct http_path *ret_path)
{
    if (strcmp(http_request_path(request), "*") == 0) {
        reply_options(request, ALLOW_ALL);
        return NULL;
    }
    if (http_request_path(request)[0] == '\0') {
        redirect_to_start_page(request);
        return NULL;
    }
    const enum status status = http_path_segments(ret_path, http_request_path(request));
    if (status == STATUS_INVALID) {
        routes_refuse(request, 400, "malformed", "path", "malformed path");
        return NULL;
    }
    /* A path that is too long cannot match any route. */
    const struct http_route *route = status == STATUS_OK ? find_route(ret_path) : NULL;
    if (route == NULL && status == STATUS_OK && site_has(ret_path))
        route = &site;
    if (route == NULL) {
        routes_refuse(request, 404, "unknown_path", NULL, "no such route");
        return NULL;
    }
    if (http_request_verb(request) == HTTP_VERB_OPTIONS) {
        char methods[sizeof ALLOW_ALL];
        reply_options(request, list_methods(methods, route));
        return NULL;
    }
    const struct route_method *method = routes_find_method(route, http_request_verb(request));
    if (method == NULL)
        refuse_method(request, route);
    return method != NULL && (route->any_query || check_query(request, method)) ? method : NULL;
}

void routes_handle(struct http_request *request, void *context)
{
    struct http_path path;
    CHECK(context != NULL);
    const struct prepared_actions *prepared = prepared_actions_of(request);
    if (prepared != NULL) {
        const struct call matched = {
            .routes = context, .request = request, .method = prepared->method};
        if (admit(&matched))
            matched.method->handle(&matched);
        return;
    }
    /* A page may use a node as soon as it has been told of it. For claims, the timer is enough. */
    routes_update_origins(context);
    const struct call call = {
        .routes = context, .request = request, .path = &path, .method = match(request, &path)};
    if (call.method == NULL)
        return;
    if (is_too_late(request))
        routes_refuse(request, 503, "overloaded", NULL,
                      "the request waited too long in the queue and was not executed; retry it");
    else if (admit(&call))
        call.method->handle(&call);
}

static bool is_essential(const struct call *call)
{
    struct http_path path;
    if (routes_is_admin(call))
        return true;
    if (http_path_segments(&path, http_request_path(call->request)) != STATUS_OK)
        return false;
    const struct http_route *route = find_route(&path);
    return route != NULL && route->essential;
}

static void limit_body(struct http_terms *terms, const struct route_method *method)
{
    const size_t bytes_max =
        method->body_bytes_max != 0 ? method->body_bytes_max : ROUTE_BODY_BYTES;
    if (bytes_max < terms->body_bytes_max)
        terms->body_bytes_max = bytes_max;
}

/* Like match(), but ignores the query and never replies. */
static const struct route_method *peek_method(const struct http_request *request)
{
    struct http_path path;
    const struct http_route *route =
        http_path_segments(&path, http_request_path(request)) == STATUS_OK ? find_route(&path)
                                                                           : NULL;
    return route != NULL ? routes_find_method(route, http_request_verb(request)) : NULL;
}

void routes_screen_head(struct http_request *request, struct http_terms *terms, void *context)
{
    struct http_path path;
    struct call call = {.routes = context, .request = request, .path = &path};
    const uint64_t bytes = http_request_announced_bytes(request);
    terms->privileged = routes_has_token(&call);
    terms->essential = http_request_is_in_reserve(request) && is_essential(&call);
    /* Every route takes a small body. */
    if (bytes <= ROUTE_BODY_BYTES)
        return;
    /* The server rejects a body that no route takes, and names this route's limit. */
    if (bytes > terms->body_bytes_max && bytes != UINT64_MAX) {
        const struct route_method *method = peek_method(request);
        if (method != NULL)
            limit_body(terms, method);
        return;
    }
    call.method = match(request, &path);
    if (call.method != NULL && check_early_flag(&call) &&
        routes_authorize_early(&call, call.method->access))
        limit_body(terms, call.method);
}

struct http_prepared *routes_prepare(struct http_request *request, unsigned thread, void *context)
{
    struct http_path path;
    struct call call = {.routes = context, .request = request, .path = &path};
    if (http_request_verb(request) != HTTP_VERB_POST || http_request_query(request)[0] != '\0' ||
        http_path_segments(&path, http_request_path(request)) != STATUS_OK)
        return NULL;
    const struct http_route *route = find_route(&path);
    if (route == NULL || route->post.access != ACCESS_ACTIONS || !routes_may_submit(&call))
        return NULL;
    call.method = &route->post;
    return prepared_actions_new(&call, &call.routes->worker_scratch[thread],
                                route->post.handle == routes_post_hunt);
}
