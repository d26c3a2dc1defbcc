/* node/routes/request/frozen.h -- A freeze in responses. The access rules are in auth.h. */
#ifndef CAIRN_NODE_ROUTES_REQUEST_FROZEN_H
#define CAIRN_NODE_ROUTES_REQUEST_FROZEN_H

#include "node/routes/request/reply.h"
#include "node/routes/request/call.h"

#define ROUTES_NOT_FROZEN UINT64_MAX

/* Returns the last public epoch once a freeze has begun, whoever asks; or ROUTES_NOT_FROZEN. */
uint64_t routes_frozen_epoch(const struct routes *routes, const struct hunt *hunt);
/* Writes that as `frozen_epoch`, if there is one. */
void routes_write_frozen(struct json_text *text, uint64_t epoch);

/* Call before reading all ranges for a caller who may be untrusted. Replies 503 and returns false
 * while this node may have missed a freeze. */
bool routes_admit_public_scatter(const struct call *call);

#endif
