/* What handlers share: the routes' own life, reading a call, refusing. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include <sodium.h>

#include <jansson.h>

#include "cluster/base/check.h"
#include "cluster/base/hlc.h"
#include "cluster/hunt_numbers.h"
#include "node/base/log.h"
#include "node/base/token_file.h"
#include "node/config/config.h"
#include "node/feed/feeds.h"
#include "node/http/gzip.h"
#include "node/peers/rpc_http.h"
#include "node/routes/description.h"
#include "node/routes/proofs.h"
#include "node/routes/routes.h"
#include "node/routes/routes_internal.h"
#include "node/routes/routes_wire.h"

/* True also where no file is named. False: `sentence` is logged. */
static bool take_token(struct token *ret_token, const char *path, const char *sentence)
{
    char text[TOKEN_BYTES];
    if (path[0] == '\0')
        return true;
    enum status status = token_file_read(text, path);
    if (status == STATUS_OK) {
        *ret_token = (struct token){.text = strdup(text), .bytes = strlen(text)};
        status = ret_token->text != NULL ? STATUS_OK : STATUS_NO_MEMORY;
    }
    if (status != STATUS_OK)
        log_write(LOG_LEVEL_ERROR, sentence,
                  LOG_FIELDS(log_text("path", path), log_text("why", token_file_refusal(status))));
    sodium_memzero(text, sizeof text);
    return status == STATUS_OK;
}

static void forget_token(struct token *token)
{
    if (token->text != NULL)
        sodium_memzero(token->text, token->bytes);
    free(token->text);
}

static bool make_parts(struct routes *routes, struct node *node)
{
    routes->node = node;
    routes->pages = calloc(1, sizeof *routes->pages);
    routes->scratch = calloc(1, sizeof *routes->scratch);
    routes->proxy = proxy_new(node_base(node));
    routes->forwarder = routes_forwarder_new(routes);
    routes->player_keys = calloc(1, sizeof *routes->player_keys);
    routes->under_way = calloc(1, sizeof *routes->under_way);
    routes->body_reader = body_reader_new(node_base(node));
    routes->site = site_new();
    routes->feeds = routes_feeds_new(routes);
    routes->proofs = proofs_new(node);
    if (routes->pages == NULL || routes->scratch == NULL || routes->proxy == NULL ||
        routes->forwarder == NULL || routes->body_reader == NULL || routes->site == NULL ||
        routes->player_keys == NULL || routes->under_way == NULL || routes->feeds == NULL ||
        routes->proofs == NULL)
        return false;
    /* It never changes; without memory for this it is gzipped when it is asked for. */
    if (gzip_encode(&routes->description_gzip, &routes->description_gzip_bytes, description,
                    description_bytes) != STATUS_OK)
        routes->description_gzip_bytes = 0;
    const size_t bytes_max = node_config(node)->limits.body_bytes;
    return wire_scratch_init(routes->scratch,
                             bytes_max < ROUTES_LARGE_BYTES ? bytes_max : ROUTES_LARGE_BYTES,
                             bytes_max) == STATUS_OK;
}

/* False: a sentence is logged. */
static bool routes_init(struct routes *routes, struct node *node)
{
    const struct config *config = node_config(node);
    if (!make_parts(routes, node)) {
        log_write(LOG_LEVEL_ERROR, "no memory, descriptor or thread to answer requests with", NULL);
        return false;
    }
    return take_token(&routes->admin, config->http.admin_token_file,
                      "the administrator's token cannot be read") &&
           take_token(&routes->backend, config->http.backend_token_file,
                      "the back ends' token cannot be read");
}

struct routes *routes_new(struct node *node)
{
    struct routes *routes = calloc(1, sizeof *routes);
    if (routes == NULL) {
        log_write(LOG_LEVEL_ERROR, "no memory to answer requests with", NULL);
        return NULL;
    }
    if (routes_init(routes, node))
        return routes;
    routes_free(routes);
    return NULL;
}

void routes_free(struct routes *routes)
{
    if (routes == NULL)
        return;
    forget_token(&routes->admin);
    forget_token(&routes->backend);
    body_reader_free(routes->body_reader);
    feeds_free(routes->feeds);
    proofs_free(routes->proofs);
    proxy_free(routes->proxy);
    routes_forwarder_free(routes->forwarder);
    if (routes->pages != NULL)
        page_cache_fini(routes->pages);
    free(routes->pages);
    free(routes->description_gzip);
    site_free(routes->site);
    if (routes->scratch != NULL)
        wire_scratch_fini(routes->scratch);
    free(routes->scratch);
    if (routes->player_keys != NULL)
        sodium_memzero(routes->player_keys, sizeof *routes->player_keys);
    free(routes->player_keys);
    free(routes->under_way);
    free(routes);
}

void routes_refuse(struct http_request *request, int status, const char *code, const char *field,
                   const char *detail)
{
    http_reply_problem(
        request,
        &(struct http_problem){.status = status, .code = code, .field = field, .detail = detail});
}

void routes_refuse_leaderless(struct http_request *request)
{
    routes_refuse(request, 503, "no_leader", NULL, "no leader can be asked now");
}

void routes_refuse_ranges(struct http_request *request, const struct http_problem *problem,
                          const uint32_t *missing, uint32_t count)
{
    struct http_problem named = *problem;
    json_t *ranges = json_array();
    for (uint32_t i = 0; i < count; i++)
        (void)json_array_append_new(ranges, json_integer(missing[i]));
    json_t *members = ranges != NULL ? json_pack("{s:o}", "missing_ranges", ranges) : NULL;
    named.members = members;
    http_reply_problem(request, &named);
    json_decref(members);
}

void routes_refuse_unanswered(struct http_request *request, const struct query_reply *reply)
{
    const struct http_problem silent = {
        .status = 503, .code = "no_leader", .detail = "these ranges have no leader that answers"};
    if (reply->status == STATUS_FULL)
        routes_refuse(request, 503, "overloaded", NULL, "too many questions to all ranges wait");
    else if (reply->status == STATUS_NOT_LEADER && reply->missing.count > 0)
        routes_refuse_ranges(request, &silent, reply->missing.list, reply->missing.count);
    else
        routes_refuse_leaderless(request);
}

void routes_refuse_memory(struct http_request *request)
{
    routes_refuse(request, 503, "no_memory", NULL, "this node is short of memory");
}

bool routes_admit_load(const struct call *call)
{
    if (node_admits(call->routes->node, http_request_received_us(call->request)))
        return true;
    routes_refuse(call->request, 503, "overloaded", NULL, "too much waits already");
    return false;
}

/* So long it takes at least until room that an operator makes is seen and trusted. */
#define DISK_FULL_RETRY_S 5

bool routes_admit_growth(const struct call *call)
{
    if (!node_disk_full(call->routes->node))
        return true;
    http_reply_problem(call->request,
                       &(struct http_problem){.status = 503,
                                              .code = "disk_full",
                                              .detail = "this node's disk is nearly full: nothing "
                                                        "new is taken until there is room",
                                              .retry_after_s = DISK_FULL_RETRY_S});
    return false;
}

bool routes_hunt_name(const struct call *call, struct name *ret_name)
{
    CHECK(call->path->count > 2);
    const char *text = call->path->segments[2];
    if (name_set(ret_name, text, strlen(text)) == STATUS_OK)
        return true;
    routes_refuse(call->request, 400, "malformed", "hunt",
                  "a hunt's id has 1 to 63 characters of a-z 0-9 -");
    return false;
}

void routes_refuse_unknown_hunt(const struct call *call)
{
    const uint64_t node = routes_system_node(call);
    if (node == 0 && cluster_system_read(node_cluster(call->routes->node)))
        routes_refuse(call->request, 404, "unknown_hunt", "hunt", "there is no such hunt");
    else if (node == 0 || !routes_forward(call, node))
        routes_refuse_leaderless(call->request);
}

void routes_refuse_stale(struct http_request *request)
{
    routes_refuse(request, 503, "unavailable", NULL,
                  "this node's view of the hunt may be out of date; it is safe to retry");
}

bool routes_admit_write(const struct call *call, const struct player_id *player)
{
    if (cluster_may_hold_write(node_cluster(call->routes->node), player))
        return true;
    routes_refuse_stale(call->request);
    return false;
}

const struct hunt *routes_find_hunt(const struct call *call, const struct name *name)
{
    const struct system_state *system = cluster_system(node_cluster(call->routes->node));
    if (routes_settings(call) == NULL)
        return NULL;
    const struct hunt *hunt = system_state_find_hunt(system, name->text);
    if (hunt == NULL || hunt_cancelled(hunt))
        routes_refuse_unknown_hunt(call);
    else if (!cluster_hunt_outdated(node_cluster(call->routes->node), hunt))
        return hunt;
    else if (!routes_forward(call, routes_system_node(call)))
        routes_refuse_leaderless(call->request);
    return NULL;
}

const struct hunt *routes_path_hunt(const struct call *call)
{
    struct name name;
    return routes_hunt_name(call, &name) ? routes_find_hunt(call, &name) : NULL;
}

bool routes_path_player(const struct call *call, size_t at, struct player_id *ret_player)
{
    CHECK(call->path->count > at);
    const char *text = call->path->segments[at];
    if (player_id_parse(ret_player, text, strlen(text)) == STATUS_OK)
        return true;
    routes_refuse(call->request, 400, "malformed", "player",
                  "a player is a UUID in the form 8-4-4-4-12");
    return false;
}

/* Saturates: what fits no u64 is out of any range of ours. */
static uint64_t read_digits(const char *text)
{
    uint64_t number = 0;
    for (; *text != '\0'; text++) {
        const uint64_t digit = (uint64_t)(*text - '0');
        number = number > (UINT64_MAX - digit) / 10 ? UINT64_MAX : number * 10 + digit;
    }
    return number;
}

bool routes_number(const struct call *call, const struct number_rule *rule, const char *text,
                   uint64_t *ret_number)
{
    if (text[0] == '\0' || text[strspn(text, "0123456789")] != '\0') {
        routes_refuse(call->request, 400, "malformed", rule->name, "a whole number is expected");
        return false;
    }
    const uint64_t number = read_digits(text);
    if (number < rule->min || number > rule->max) {
        char detail[80];
        (void)snprintf(detail, sizeof detail, "must be %llu to %llu", (unsigned long long)rule->min,
                       (unsigned long long)rule->max);
        routes_refuse(call->request, 422, "out_of_range", rule->name, detail);
        return false;
    }
    *ret_number = number;
    return true;
}

bool routes_number_parameter(const struct call *call, const struct number_rule *rule,
                             uint64_t *ret_number, bool *ret_given)
{
    char text[HTTP_PARAMETER_VALUE_BYTES];
    const enum status status =
        http_query_get(text, sizeof text, http_request_query(call->request), rule->name);
    CHECK(status == STATUS_OK || status == STATUS_NOT_FOUND);
    if (ret_given != NULL)
        *ret_given = status == STATUS_OK;
    return status == STATUS_NOT_FOUND || routes_number(call, rule, text, ret_number);
}

bool routes_limit_parameter(const struct call *call, uint32_t *ret_limit)
{
    const struct number_rule rule = {"limit", 1, ROUTES_LIMIT_MAX};
    uint64_t limit = *ret_limit;
    if (!routes_number_parameter(call, &rule, &limit, NULL))
        return false;
    *ret_limit = (uint32_t)limit;
    return true;
}

bool routes_flag_parameter(const struct call *call, const char *name, bool *ret_flag)
{
    char text[HTTP_PARAMETER_VALUE_BYTES];
    const enum status status =
        http_query_get(text, sizeof text, http_request_query(call->request), name);
    CHECK(status == STATUS_OK || status == STATUS_NOT_FOUND);
    *ret_flag = status == STATUS_OK && strcmp(text, "true") == 0;
    if (status == STATUS_NOT_FOUND || *ret_flag || strcmp(text, "false") == 0)
        return true;
    routes_refuse(call->request, 400, "malformed", name, "true or false is expected");
    return false;
}

const struct settings *routes_settings(const struct call *call)
{
    const struct settings *settings =
        system_state_settings(cluster_system(node_cluster(call->routes->node)));
    if (settings == NULL)
        routes_refuse(call->request, 503, "not_ready", NULL, "this node is not in a cluster yet");
    return settings;
}

bool routes_body_is_plain(const struct call *call)
{
    const char *coding = http_request_header(call->request, "Content-Encoding");
    if (coding == NULL || strcasecmp(coding, "identity") == 0)
        return true;
    const struct http_header accepted = {"Accept-Encoding", "identity"};
    http_reply_problem(call->request,
                       &(struct http_problem){.status = 415,
                                              .code = "unsupported_coding",
                                              .detail = "the body must come without a coding",
                                              .headers = &accepted,
                                              .headers_count = 1});
    return false;
}

/* The request has this token. */
static bool has_token(const struct http_request *request, const struct token *token)
{
    static const char scheme[] = "Bearer ";
    const char *text = http_request_header(request, "Authorization");
    if (text == NULL || token->text == NULL || strncasecmp(text, scheme, sizeof scheme - 1) != 0)
        return false;
    text += sizeof scheme - 1;
    text += strspn(text, " ");
    return strlen(text) == token->bytes && sodium_memcmp(text, token->text, token->bytes) == 0;
}

void routes_challenge(struct http_request *request, const char *detail)
{
    const struct http_header header = {"WWW-Authenticate",
                                       http_request_header(request, "Authorization") == NULL
                                           ? "Bearer"
                                           : "Bearer error=\"invalid_token\""};
    http_reply_problem(request, &(struct http_problem){.status = 401,
                                                       .code = "unauthorized",
                                                       .detail = detail,
                                                       .headers = &header,
                                                       .headers_count = 1});
}

/* Why a request without a token is not taken for one of this machine's own; NULL: it is. Behind a
 * proxy the whole world comes from loopback, and a name that somebody leads there (DNS rebinding)
 * makes a browser on this machine speak for his page. */
static const char *refusal_of_loopback(const struct http_request *request)
{
    if (!http_request_is_loopback(request))
        return "no token is set on this node, so this is taken from loopback only";
    if (http_request_is_forwarded(request))
        return "a proxy has passed this on, and without a token only this machine's own requests "
               "are taken: set http.admin_token_file";
    if (!http_request_names_loopback(request))
        return "no token is set on this node, so this is taken only when it is asked for as "
               "localhost or a loopback address";
    return NULL;
}

/* A browser on this machine speaks for whatever page is open in it. It names the page's origin, and
 * "*" in http.cors says only that anybody may read. */
static bool admit_loopback(struct http_request *request)
{
    const char *refusal = refusal_of_loopback(request);
    if (refusal != NULL)
        routes_refuse(request, 403, "loopback_only", NULL, refusal);
    else if (http_request_header(request, "Origin") != NULL &&
             !http_request_origin_listed(request) && !http_request_origin_is_own(request))
        routes_refuse(request, 403, "foreign_origin", NULL,
                      "no token is set on this node, and http.cors does not name this origin");
    else
        return true;
    return false;
}

bool routes_admit_admin(const struct call *call)
{
    const struct routes *routes = call->routes;
    if (http_request_is_inside(call->request))
        return true; /* the node that took it has seen to that */
    if (has_token(call->request, &routes->admin))
        return true;
    if (has_token(call->request, &routes->backend) || routes_is_player(call)) {
        routes_refuse(call->request, 403, "admin_only", NULL,
                      "a back end's or a player's token is not enough: this is for administrators");
        return false;
    }
    if (routes->admin.text == NULL)
        return admit_loopback(call->request);
    routes_challenge(call->request, "the administrator's token is needed");
    return false;
}

bool routes_admit_backend(const struct call *call)
{
    const struct routes *routes = call->routes;
    if (routes->backend.text == NULL || http_request_is_inside(call->request) ||
        has_token(call->request, &routes->backend) || has_token(call->request, &routes->admin) ||
        routes_is_player(call))
        return true;
    routes_challenge(call->request, "a back end's token is needed");
    return false;
}

bool routes_admit_reader(const struct call *call)
{
    const struct routes *routes = call->routes;
    if (has_token(call->request, &routes->backend))
        return true;
    if (routes_is_player(call)) {
        routes_challenge(call->request, "a player's token is not enough");
        return false;
    }
    if (routes->admin.text == NULL || http_request_is_inside(call->request) ||
        has_token(call->request, &routes->admin))
        return routes_admit_admin(call);
    routes_challenge(call->request, "a back end's token is needed, or the administrator's");
    return false;
}

bool routes_sees_all(const struct call *call)
{
    struct http_request *request = call->request;
    const struct routes *routes = call->routes;
    if (http_request_is_inside(request))
        return http_request_header(request, RPC_SEES_ALL) != NULL;
    if (has_token(request, &routes->admin) || has_token(request, &routes->backend))
        return true;
    return routes->admin.text == NULL && !routes_is_player(call) &&
           refusal_of_loopback(request) == NULL &&
           (http_request_header(request, "Origin") == NULL || http_request_origin_listed(request) ||
            http_request_origin_is_own(request));
}

void routes_write_flag(struct json_text *text, const char *key, bool flag)
{
    if (!flag)
        return;
    json_text_key(text, key);
    json_text_bool(text, true);
}

uint64_t routes_present_epoch(const struct routes *routes, const struct settings *settings)
{
    const struct now now = node_now(routes->node);
    return epoch_of(hlc_from_us(now.physical_us), settings->epoch_ms);
}

void routes_write_numbers(struct json_text *text, const char *key, const uint32_t *numbers,
                          uint32_t count)
{
    json_text_key(text, key);
    json_text_array(text);
    for (uint32_t i = 0; i < count; i++)
        json_text_number(text, numbers[i]);
    json_text_array_end(text);
}

void routes_write_settled(struct json_text *text, bool settled, uint64_t epoch)
{
    if (!settled)
        return;
    json_text_key(text, "settled_through_epoch");
    json_text_quoted(text, epoch);
}

void routes_write_name(struct json_text *text, const char *name)
{
    if (name == NULL || name[0] == '\0')
        return;
    json_text_key(text, "name");
    json_text_string(text, name);
}

void routes_write_behind(struct json_text *text, uint64_t since_ms)
{
    if (since_ms == 0)
        return;
    json_text_key(text, "behind_since_ms");
    json_text_number(text, since_ms);
}

static void let_go(void *state)
{
    struct waiting *waiting = state;
    waiting->request = NULL;
}

struct waiting *routes_wait(const struct call *call)
{
    struct waiting *waiting = malloc(sizeof *waiting);
    if (waiting == NULL) {
        routes_refuse_memory(call->request);
        return NULL;
    }
    *waiting = (struct waiting){.request = call->request, .routes = call->routes};
    http_request_hold(call->request, waiting, let_go);
    return waiting;
}

json_t *routes_take_object(const struct call *call, const char *type_detail)
{
    if (!http_request_is_type(call->request, "application/json")) {
        routes_refuse(call->request, 415, "unsupported_type", NULL, type_detail);
        return NULL;
    }
    if (!routes_body_is_plain(call))
        return NULL;
    json_t *body = json_loadb(http_request_body(call->request),
                              http_request_body_bytes(call->request), JSON_REJECT_DUPLICATES, NULL);
    if (json_is_object(body))
        return body;
    routes_refuse(call->request, 400, "malformed", NULL, "the body must be a JSON object");
    json_decref(body);
    return NULL;
}
