/* node/routes/codec/json_body.h -- Parsing of a JSON request body with jansson, and access to its
 * members. All routes but those of hunt files share it. Any thread. */
#ifndef CAIRN_NODE_ROUTES_CODEC_JSON_BODY_H
#define CAIRN_NODE_ROUTES_CODEC_JSON_BODY_H

#include <stddef.h>

#include <jansson.h>

#include "cluster/base/status.h"
#include "proto/request.h"

/* Returns the body's value, of any type, which the caller releases, or NULL with *ret_error set.
 * A byte order mark is skipped. */
json_t *json_body_load(const void *body, size_t bytes, json_error_t *ret_error);
/* Returns STATUS_NO_MEMORY for that error, or else STATUS_INVALID with a 400 in *ret_fault. */
MUST_USE enum status json_body_refuse(const json_error_t *error, struct request_fault *ret_fault);

/* Records a fault and returns false unless this is an object with only the `known` members. */
bool json_object_check(const struct request_reading *reading, const json_t *object,
                       const char *const *known, size_t count);
/* Returns an optional member, or NULL if it is absent or null. */
const json_t *json_member_optional(const json_t *object, const char *member);
/* Returns true if the member is absent, null or "". */
bool json_member_is_empty(const json_t *object, const char *member);
/* Returns a string member. With a `fallback` it is optional, and that is returned if it is absent,
 * null or empty. Records a fault and returns NULL if it is invalid. */
const char *json_member_text(const struct request_reading *reading, const json_t *object,
                             const char *member, const char *fallback);
/* Returns true for an integer in any notation, such as 30.0. Read it with json_number_value(). */
bool json_is_whole(const json_t *value);

#endif
