/* node/routes/request/body.h -- Validation of a call's body. Each function replies with the error
 * and returns false (or NULL) if the body is invalid. */
#ifndef CAIRN_NODE_ROUTES_REQUEST_BODY_H
#define CAIRN_NODE_ROUTES_REQUEST_BODY_H

#include <jansson.h>

#include "node/routes/codec/json_correction.h"
#include "node/routes/request/call.h"

/* 400 if the request has a body. */
bool routes_body_is_empty(const struct call *call);
/* 415 if the body has a Content-Encoding. */
bool routes_body_is_plain(const struct call *call);
/* 415 unless the body is JSON without a Content-Encoding. */
bool routes_body_is_json(const struct call *call);
/* Parses the body as a JSON object, which the caller releases. */
json_t *routes_take_object(const struct call *call);
/* Parses a correction's body, as json_correction_read() does. */
struct joined_period;
bool routes_take_correction(const struct call *call, struct correction *correction,
                            struct joined_period *ret_period);
/* Validates a player's name as typed (422). "" means no name. */
bool routes_take_name(const struct call *call, const char *text, struct player_name *ret_name);

#endif
