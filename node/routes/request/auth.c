#include "node/routes/request/auth.h"

#include <string.h>
#include <strings.h>

#include <jansson.h>

#include "cluster/base/check.h"
#include "node/base/token_set.h"
#include "node/peers/rpc_http.h"
#include "node/routes/request/reply.h"

static bool has_token(const struct http_request *request, struct token_set *tokens)
{
    const char *text = tokens != NULL ? http_request_bearer(request) : NULL;
    return text != NULL && token_set_has(tokens, text);
}

void routes_challenge_why(struct http_request *request, const char *detail, const char *why)
{
    json_t *members = why != NULL ? json_pack("{s:s}", "why", why) : NULL;
    const struct http_header header = {"WWW-Authenticate",
                                       http_request_header(request, "Authorization") == NULL
                                           ? "Bearer"
                                           : "Bearer error=\"invalid_token\""};
    http_reply_problem(request, &(struct http_problem){.status = 401,
                                                       .code = "unauthorized",
                                                       .detail = detail,
                                                       .headers = &header,
                                                       .headers_count = 1,
                                                       .members = members});
    json_decref(members);
}

void routes_challenge(struct http_request *request, const char *detail)
{
    routes_challenge_why(request, detail, NULL);
}

/* Returns why a request without a token does not count as local, or NULL if it does. The peer
 * address is not enough: behind a proxy every request comes from loopback, and DNS rebinding lets a
 * remote page use a browser on this machine. */
static const char *refusal_of_loopback(const struct http_request *request)
{
    if (!http_request_is_loopback(request))
        return "no admin token is configured, so this request is accepted only from loopback";
    if (http_request_is_forwarded(request))
        return "no admin token is configured, so requests through a proxy are rejected: set "
               "http.admin_token_file";
    if (!http_request_names_loopback(request))
        return "no admin token is configured, so the Host header must be localhost or a loopback "
               "address";
    return NULL;
}

/* A local browser acts for any page that is open in it, so the Origin is checked too. "*" in
 * http.cors grants only read access. The GET of an image or a link has no Origin, but the browser
 * says whether another page caused it; "none" means the user. */
static bool is_foreign_origin(const struct http_request *request)
{
    if (http_request_header(request, "Origin") != NULL)
        return !http_request_origin_listed(request) && !http_request_origin_is_own(request);
    const char *site = http_request_header(request, "Sec-Fetch-Site");
    return site != NULL && strcmp(site, "same-origin") != 0 && strcmp(site, "none") != 0;
}

static bool admit_loopback(struct http_request *request)
{
    const char *refusal = refusal_of_loopback(request);
    if (refusal != NULL)
        routes_refuse(request, 403, "loopback_only", NULL, refusal);
    else if (is_foreign_origin(request))
        routes_refuse(request, 403, "foreign_origin", NULL,
                      "no admin token is configured, and http.cors does not list this origin");
    else
        return true;
    return false;
}

static bool admit_admin(const struct call *call)
{
    const struct routes *routes = call->routes;
    if (http_request_is_inside(call->request))
        return true; /* the forwarding node has checked access */
    if (has_token(call->request, routes->admin))
        return true;
    if (has_token(call->request, routes->backend) || routes_is_player(call)) {
        routes_refuse(
            call->request, 403, "admin_only", NULL,
            "this request requires the admin token; a back-end or player token is not enough");
        return false;
    }
    if (routes->admin == NULL)
        return admit_loopback(call->request);
    routes_challenge(call->request, "the admin token is required");
    return false;
}

bool routes_may_submit(const struct call *call)
{
    return !routes_has_organiser_token(call) &&
           (call->routes->backend == NULL || http_request_is_inside(call->request) ||
            routes_has_token(call) || routes_is_player(call));
}

static bool admit_submitter(const struct call *call)
{
    if (routes_may_submit(call))
        return true;
    routes_challenge(call->request, "a back-end token is required");
    return false;
}

static bool admit_backend(const struct call *call)
{
    const struct routes *routes = call->routes;
    if (has_token(call->request, routes->backend))
        return true;
    if (routes_is_player(call)) {
        routes_challenge(call->request,
                         "a back-end or admin token is required; a player token is not enough");
        return false;
    }
    if (routes->admin == NULL || http_request_is_inside(call->request) ||
        has_token(call->request, routes->admin))
        return admit_admin(call);
    routes_challenge(call->request, "a back-end or admin token is required");
    return false;
}

/* What each rule makes of an organiser token. */
enum organiser_rule { ORGANISER_OPTIONAL, ORGANISER_ACCEPTED, ORGANISER_FORBIDDEN };

static enum organiser_rule organiser_rule(enum route_access access)
{
    switch (access) {
    case ACCESS_ADMIN:
    case ACCESS_ACTIONS:
        return ORGANISER_FORBIDDEN;
    case ACCESS_ORGANISER:
    case ACCESS_BACKEND:
    case ACCESS_SELF_OR_BACKEND:
        return ORGANISER_ACCEPTED;
    case ACCESS_PUBLIC:
    case ACCESS_PLAYER_PAGE:
    case ACCESS_RECEIPT:
    case ACCESS_JOIN_CODE:
    case ACCESS_EVENTS:
    case ACCESS_UNTIL_FROZEN:
        return ORGANISER_OPTIONAL;
    case ACCESS_UNSET:
        break;
    }
    UNREACHABLE();
}

/* Applies to forwarded requests too. */
static bool admit_organiser(const struct call *call, enum organiser_rule rule)
{
    if (rule == ORGANISER_OPTIONAL)
        return true;
    if (!routes_is_organiser(call))
        routes_refuse_organiser(call);
    else if (rule == ORGANISER_FORBIDDEN)
        routes_refuse(call->request, 403, "admin_only", NULL,
                      "an organiser token is not enough for this request; ask the administrator");
    else
        return true;
    return false;
}

bool routes_authorize(const struct call *call, enum route_access access)
{
    if (routes_has_organiser_token(call))
        return admit_organiser(call, organiser_rule(access));
    switch (access) {
    case ACCESS_ADMIN:
    case ACCESS_ORGANISER:
        return admit_admin(call);
    case ACCESS_BACKEND:
        return admit_backend(call);
    case ACCESS_ACTIONS:
        return admit_submitter(call);
    case ACCESS_SELF_OR_BACKEND:
        return routes_is_player(call) || admit_backend(call);
    case ACCESS_PUBLIC:
    case ACCESS_PLAYER_PAGE:
    case ACCESS_RECEIPT:
    case ACCESS_JOIN_CODE:
    case ACCESS_EVENTS:
    case ACCESS_UNTIL_FROZEN:
        return true;
    case ACCESS_UNSET:
        break;
    }
    UNREACHABLE();
}

bool routes_authorize_early(const struct call *call, enum route_access access)
{
    if (!routes_has_organiser_token(call))
        return routes_authorize(call, access);
    if (organiser_rule(access) == ORGANISER_OPTIONAL || routes_may_be_organiser(call))
        return true;
    routes_challenge_organiser(call->request);
    return false;
}

bool routes_has_token(const struct call *call)
{
    const struct routes *routes = call->routes;
    return has_token(call->request, routes->backend) || has_token(call->request, routes->admin);
}

bool routes_is_admin(const struct call *call)
{
    const struct http_request *request = call->request;
    const struct routes *routes = call->routes;
    if (routes->admin != NULL)
        return has_token(request, routes->admin);
    return !has_token(request, routes->backend) && !routes_is_player(call) &&
           !routes_has_organiser_token(call) && refusal_of_loopback(request) == NULL &&
           !is_foreign_origin(request);
}

bool routes_sees_all(const struct call *call)
{
    if (http_request_is_inside(call->request))
        return http_request_header(call->request, RPC_SEES_ALL) != NULL;
    return routes_has_token(call) || routes_is_admin(call);
}

bool routes_sees_hunt(const struct call *call)
{
    return routes_sees_all(call) || routes_is_organiser(call);
}
