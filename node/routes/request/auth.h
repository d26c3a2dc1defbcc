/* node/routes/request/auth.h -- Enforcement of the access rules (method.h).
 *
 * A function that checks access replies 401 or 403 and returns false if it denies the call. An
 * organiser token that this node does not know goes to the system group's leader, before any body
 * does (forward.h). */
#ifndef CAIRN_NODE_ROUTES_REQUEST_AUTH_H
#define CAIRN_NODE_ROUTES_REQUEST_AUTH_H

#include "node/routes/request/call.h"

/* Enforces the part of the rule that does not depend on the body. It may forward the request
 * instead of replying (routes_refuse_organiser()). */
bool routes_authorize(const struct call *call, enum route_access access);
/* Like routes_authorize(), for any thread: it leaves an organiser or desk token unverified. */
bool routes_authorize_early(const struct call *call, enum route_access access);
/* Charges a request for which routes_has_wrong_token() holds (token_budget.h), and replies 429 if
 * its sender is over the limit. Any thread. */
bool routes_admit_wrong_token(const struct call *call, enum route_access access);
/* Replies 401 with a WWW-Authenticate challenge. */
void routes_challenge(struct http_request *request, const char *detail);
/* The same, with the member `why` unless it is NULL. */
void routes_challenge_why(struct http_request *request, const char *detail, const char *why);
/* Handles an organiser token that this node cannot verify. It may just have been issued, so the
 * request goes to the system group's leader, which replies 401 if it cannot either. */
void routes_refuse_organiser(const struct call *call);
/* Replies 401 to such a token at once. Any thread. */
void routes_challenge_organiser(struct http_request *request);

#endif
