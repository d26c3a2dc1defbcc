/* node/routes/request/auth.h -- Authentication and access rules of the HTTP API.
 *
 * A function that checks access replies 401 or 403 and returns false if it denies the call. */
#ifndef CAIRN_NODE_ROUTES_REQUEST_AUTH_H
#define CAIRN_NODE_ROUTES_REQUEST_AUTH_H

#include "node/routes/request/call.h"
#include "proto/request.h"

/* The rule that says who may call a method. "Trusted" means routes_sees_hunt(). An organiser token
 * that is not valid for the path counts as no token, except that loopback is then not trusted. */
enum route_access {
    ACCESS_UNSET, /* a bug: the method is not routed */

    /* The dispatcher enforces these completely. */

    ACCESS_PUBLIC,
    /* The admin token, or this machine's own requests if no admin token is configured. */
    ACCESS_ADMIN,
    /* The token of the organiser of the path's hunt, or ACCESS_ADMIN. */
    ACCESS_ORGANISER,
    /* The back-end token, or ACCESS_ORGANISER. */
    ACCESS_BACKEND,

    /* These depend on the hunt or the body, so the handler completes them as described. */

    /* Any token but an organiser's, or none if no back-end token is configured.
     * routes_admit_actions() then verifies a player token and matches it against each action. */
    ACCESS_ACTIONS,
    /* ACCESS_BACKEND, or a player token, which routes_verify_player_token() must match to the path.
     */
    ACCESS_SELF_OR_BACKEND,
    /* Public, but a player token must be valid (routes_verify_player_token()). In a hunt with
     * `join`, only the player and trusted callers see more than the board shows. */
    ACCESS_PLAYER_PAGE,
    /* Like ACCESS_PLAYER_PAGE, but in a hunt with `join` other callers get 401. */
    ACCESS_RECEIPT,
    /* Anyone whose body has the hunt's join code, or ACCESS_ORGANISER. */
    ACCESS_JOIN_CODE,
    /* ACCESS_BACKEND, but anyone may read finds if the hunt says so (routes_admit_events()). */
    ACCESS_EVENTS,
    /* Public, but only trusted callers see past the moment of a freeze (routes_frozen()). */
    ACCESS_UNTIL_FROZEN,
};

/* Enforces the part of the rule that does not depend on the body. It may forward the request
 * instead of replying (routes_refuse_organiser()). */
bool routes_authorize(const struct call *call, enum route_access access);
/* Like routes_authorize(), for any thread: it leaves an organiser token unverified. */
bool routes_authorize_early(const struct call *call, enum route_access access);
/* Returns true if the caller is trusted with all hunts: it has the admin or back-end token, or it
 * is local and no admin token is configured. Never replies. */
bool routes_sees_all(const struct call *call);
/* Returns true if the caller is trusted with the path's hunt: routes_sees_all(), or
 * routes_is_organiser(). */
bool routes_sees_hunt(const struct call *call);
/* Returns true if the request has the admin or back-end token. Never replies. */
bool routes_has_token(const struct call *call);
/* Returns true if ACCESS_ADMIN admits this request from a socket. Never replies. */
bool routes_is_admin(const struct call *call);
/* Returns true if routes_authorize() admits it for ACCESS_ACTIONS. Never replies. */
bool routes_may_submit(const struct call *call);
/* Replies 401 with a WWW-Authenticate challenge. */
void routes_challenge(struct http_request *request, const char *detail);
/* The same, with the member `why` unless it is NULL. */
void routes_challenge_why(struct http_request *request, const char *detail, const char *why);

/* --- Organiser tokens (auth_organiser.c) ------------------------------------------------------ */

/* Returns true if the bearer token has an organiser token's prefix. Does not verify it. Any thread.
 */
bool routes_has_organiser_token(const struct call *call);
/* Returns true if it also has the right length, and the path names a hunt. Any thread. */
bool routes_may_be_organiser(const struct call *call);
/* Returns true if it is the current token of the path's hunt. Never replies. */
bool routes_is_organiser(const struct call *call);
/* Returns the role of a caller whom ACCESS_ORGANISER has admitted. */
enum author_role routes_author_role(const struct call *call);
/* For a request that needed a token, and has waited since it was authorised: returns true if that
 * was an organiser token which is no longer valid. */
bool routes_organiser_lapsed(const struct call *call);
/* Returns a number that changes with the hunt's token, or 0 if it has none. */
uint64_t routes_organiser_tag(const struct hunt *hunt);
/* Handles an organiser token that this node cannot verify. It may just have been issued, so the
 * request goes to the system group's leader, which replies 401 if it cannot either. */
void routes_refuse_organiser(const struct call *call);
/* Replies 401 at once. Any thread. */
void routes_challenge_organiser(struct http_request *request);

/* --- Player tokens (request/player_tokens.c)
 * ---------------------------------------------------------- */

/* Returns NULL until the cluster has a secret. */
const struct player_keys *routes_player_keys(const struct call *call);
/* Returns the instance to which the hunt's tokens are bound, or 0. */
uint64_t routes_token_instance(const struct hunt *hunt);
/* Returns true if the bearer token has a player token's prefix. Does not verify it. */
bool routes_is_player(const struct call *call);
/* For an HTTP worker thread: returns true if the request has a player token that this cluster
 * issued for a hunt of this name. Returns false until the event loop has derived the keys. Never
 * replies. */
bool routes_verify_token_early(const struct call *call, const struct name *hunt,
                               struct player_token *ret_token);
/* Returns true if the caller needs a token, and has a player token that this cluster did not issue
 * for a hunt of this name. Never replies. */
bool routes_has_forged_token(const struct call *call, const struct name *hunt);
/* Verifies the player token, if there is one. Sets *ret_generation to its generation (which changes
 * when a token is replaced) if it is this player's, else to 0. The range's leader checks it. */
bool routes_verify_player_token(const struct call *call, const struct hunt *hunt,
                                const struct player_id *player, uint16_t *ret_generation);
/* Checks that the caller may submit all the actions, and sets their token generation. */
bool routes_admit_actions(const struct call *call, const struct hunt *hunt,
                          const struct request_actions *actions);
/* Replies 401: the player token is invalid or revoked. */
void routes_refuse_token(struct http_request *request);
/* Replies 401 to a query that failed with STATUS_CONFLICT, and says why. */
void routes_refuse_generation(struct http_request *request, const struct query_reply *reply);

/* --- Frozen boards (request/frozen.c) ----------------------------------------------------------
 */

/* Returns true, and the last epoch with a visible board, if a freeze limits the caller. */
bool routes_frozen(const struct call *call, const struct hunt *hunt, uint64_t *ret_last);
/* Returns the first stamp that is hidden from the caller, or 0 if the caller is trusted or the
 * freeze has not begun. */
uint64_t routes_frozen_since(const struct call *call, const struct hunt *hunt);
/* Replies with an uncacheable 403. */
void routes_refuse_frozen(struct http_request *request);

#endif
