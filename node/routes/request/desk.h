/* node/routes/request/desk.h -- Access with a desk token (proto/desk_token.h), which can check
 * vouchers and record their handovers.
 *
 * It opens only the methods whose row has `.desk`, and their handlers restrict it further. Like an
 * organiser token, it travels with a forwarded request, and every node verifies it. */
#ifndef CAIRN_NODE_ROUTES_REQUEST_DESK_H
#define CAIRN_NODE_ROUTES_REQUEST_DESK_H

#include "node/routes/request/call.h"
#include "proto/desk_token.h"

/* The hunt must have an active version. The result points into it. */
struct desk_scope desk_scope_of(const struct hunt *hunt);

/* Returns true if the token is for the path's hunt as this node knows it. It may have expired. */
bool desk_was_issued(const struct call *call, const char *token);

/* Returns true if the key is that of a handover: `handed-` and the id of a treasure with a voucher.
 */
bool desk_is_handover(const struct hunt *hunt, const struct name *key);

/* Replies 403: a desk token does not allow the request. `field` may be NULL. Any thread. */
void desk_refuse(struct http_request *request, const char *field);

#endif
