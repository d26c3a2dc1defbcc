/* node/routes/codec/json_actions.h -- JSON decoding of actions.
 *
 * Parsing is strict: the first invalid member rejects the whole request before anything is judged,
 * and the error names it. A structural error (a missing, unknown or duplicate member, or a wrong
 * type) is 400; a well-formed but impossible value is 422.
 *
 * A null list is empty, and json_members.h says which members of a claim count as absent.
 *
 * `seq` and `time_ms` may be strings of digits; other numbers must be JSON numbers. Flat
 * coordinates, times and seqs must be integers, in any notation (1.0 is one). Degrees are rounded
 * to 1e-7, and are exact with up to seven decimal places.
 *
 * Valid requests take the fast path (json_fast.h). Whatever it declines is parsed again by jansson,
 * which finds the error. Both validate an action with json_members.h.
 *
 * Any thread. A request may move between threads, and several may be open at once. */
#ifndef CAIRN_NODE_ROUTES_CODEC_JSON_ACTIONS_H
#define CAIRN_NODE_ROUTES_CODEC_JSON_ACTIONS_H

#include <stddef.h>
#include <stdint.h>

#include <jansson.h>

#include "cluster/base/ids.h"
#include "cluster/base/status.h"
#include "cluster/hunt/definition.h"
#include "cluster/values/action.h"
#include "node/routes/codec/json_body.h"
#include "node/routes/codec/json_fast.h"
#include "proto/request.h"

/* A parsed body. Its actions are read later, because a position's form depends on the hunt. */
struct json_request {
    struct json_fast fast; /* empty if the fast path declined the body */
    json_t *root;          /* jansson's tree in that case; otherwise NULL */
    bool names_hunt;       /* POST /hunt; otherwise the path names the hunt */
    struct name hunt;      /* set if names_hunt */
};

/* Parses the body and the hunt's name. Returns STATUS_INVALID with *ret_fault set, or
 * STATUS_NO_MEMORY; after either there is nothing to free. */
MUST_USE enum status json_request_read(struct json_request *ret_request, const void *body,
                                       size_t bytes, bool names_hunt,
                                       struct request_fault *ret_fault);
/* The same without the fast path, which the tests compare with it. */
MUST_USE enum status json_request_read_slow(struct json_request *ret_request, const void *body,
                                            size_t bytes, bool names_hunt,
                                            struct request_fault *ret_fault);
/* Accepts a zeroed request. */
void json_request_fini(struct json_request *request);

/* Decodes all actions, claims first, into a list that the caller frees. Errors as above. */
MUST_USE enum status json_actions_read(struct request_actions *ret_actions,
                                       const struct json_request *request, uint16_t hunt,
                                       enum plane plane, struct request_fault *ret_fault);

/* For other bodies that hold actions. Parses an object that has only the `known` members, which the
 * caller releases. Errors as above. */
MUST_USE enum status json_object_read(json_t **ret_root, const void *body, size_t bytes,
                                      const char *const *known, size_t count,
                                      struct request_fault *ret_fault);
/* Decodes its `claims` and `reactions` as the whole game of hunt number 0: there may be none, and
 * all may be one player's. Any text is a photo's ticket. */
MUST_USE enum status json_actions_read_history(struct request_actions *ret_actions,
                                               const json_t *root, enum plane plane,
                                               struct request_fault *ret_fault);

#endif
