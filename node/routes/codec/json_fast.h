/* node/routes/codec/json_fast.h -- The simdjson fast path for JSON requests (json_actions.h).
 *
 * It accepts only requests that are valid on at least one plane, and decodes their actions at once.
 * The result refers neither to the body nor to the thread that read it, and may be copied. */
#ifndef CAIRN_NODE_ROUTES_CODEC_JSON_FAST_H
#define CAIRN_NODE_ROUTES_CODEC_JSON_FAST_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/base/ids.h"
#include "cluster/base/status.h"
#include "cluster/hunt/definition.h"
#include "cluster/values/action.h"
#include "proto/request.h"

/* Decoded actions, claims first, without their hunt. A zeroed struct is empty. */
struct json_fast {
    uint32_t count;
    struct action one;   /* if count is 1 */
    struct action *many; /* owned; if count is above 1 */
    bool placed;         /* some claim fits only one plane */
    enum plane plane;    /* the one that all claims fit */
    uint32_t first_placed;
};

/* `ret_hunt` is NULL if the body must not name a hunt. Returns false if the request needs jansson;
 * then there is nothing to free. */
MUST_USE bool json_fast_read(struct json_fast *ret_fast, const void *body, size_t bytes,
                             struct name *ret_hunt);
void json_fast_fini(struct json_fast *fast);

/* Copies the actions into a list that the caller frees. Returns STATUS_NO_MEMORY, or STATUS_INVALID
 * with the reading's fault set if their positions are on the other plane. */
MUST_USE enum status json_fast_actions(struct request_actions *ret_actions,
                                       const struct json_fast *fast,
                                       const struct request_reading *reading);

#endif
