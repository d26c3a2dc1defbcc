/* node/routes/request/frozen.h -- Frozen boards: from `frozen_at` on, only organisers and back ends
 * see new results, until a later version of the hunt reveals them. */
#ifndef CAIRN_NODE_ROUTES_REQUEST_FROZEN_H
#define CAIRN_NODE_ROUTES_REQUEST_FROZEN_H

#include "node/base/json_text.h"
#include "node/routes/request/call.h"

/* Returns true, and the last epoch with a visible board, if a freeze limits the caller. */
bool routes_frozen(const struct call *call, const struct hunt *hunt, uint64_t *ret_last);
/* The same, but only once the freeze has begun. */
bool routes_frozen_now(const struct call *call, const struct hunt *hunt, uint64_t *ret_last);
/* Returns the first stamp that is hidden from the caller, or 0 if the caller is trusted or the
 * freeze has not begun. */
uint64_t routes_frozen_since(const struct call *call, const struct hunt *hunt);
/* Call with the reply to a query that no freeze limited when it was submitted. If one has begun
 * since, the reply may show what it hides: handles the request again, and returns true. */
bool routes_retry_if_frozen(const struct call *call, uint16_t hunt);
/* Replies with an uncacheable 403. */
void routes_refuse_frozen(struct http_request *request);

#define ROUTES_NOT_FROZEN UINT64_MAX

/* Returns the last public epoch once a freeze has begun, whoever asks; or ROUTES_NOT_FROZEN.
 * Call it when the data is chosen: the reveal can take effect while a query waits. */
uint64_t routes_frozen_epoch(const struct routes *routes, const struct hunt *hunt);
/* Writes that as `frozen_epoch`, if there is one. */
void routes_write_frozen(struct json_text *text, uint64_t epoch);

/* Call before reading all ranges for a caller who may be untrusted. Replies 503 and returns false
 * while this node may have missed a freeze. */
bool routes_admit_public_scatter(const struct call *call);

#endif
