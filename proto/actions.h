/* proto/actions.h -- The protobuf codec of actions and results (proto/cairn.proto, package
 * cairn.v1).
 *
 * Decoding is as strict as for JSON (proto/request.h): repeated fields, wrong types and invalid
 * UTF-8 are 400. Unknown fields are ignored, as usual in protobuf. proto3 cannot distinguish an
 * absent number from 0, so it is validated as 0; an empty player, `to` or `hunt` counts as missing.
 *
 * Messages are built in an arena, with no allocation per claim, and last until its reset. */
#ifndef CAIRN_PROTO_ACTIONS_H
#define CAIRN_PROTO_ACTIONS_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/base/arena.h"
#include "cluster/base/ids.h"
#include "cluster/base/status.h"
#include "cluster/hunt/definition.h"
#include "cluster/values/action.h"
#include "cluster/values/result.h"
#include "proto/request.h"

struct Cairn__V1__HuntRequest;

/* Bytes: borrowed from the caller, or in the arena. */
struct actions_bytes {
    const void *data;
    size_t bytes;
};

/* A request whose actions are not yet decoded, because valid coordinates depend on the hunt. */
struct actions_request {
    const struct Cairn__V1__HuntRequest *message; /* in the arena */
    struct name hunt;                             /* when it names one */
};

/* Unpacks the body. It must name a hunt if and only if `names_hunt`. STATUS_INVALID:
 * see *ret_fault. */
MUST_USE enum status actions_request_read(struct actions_request *ret_request, struct arena *arena,
                                          struct actions_bytes body, bool names_hunt,
                                          struct request_fault *ret_fault);

/* Reads all actions, claims first. STATUS_INVALID: as above; STATUS_NO_MEMORY. */
MUST_USE enum status actions_read(struct request_actions *ret_actions,
                                  const struct actions_request *request, uint16_t hunt,
                                  enum plane plane, struct request_fault *ret_fault);

/* Encodes the response in the arena. */
struct actions_bytes actions_reply_write(struct arena *arena, const struct result *results,
                                         uint32_t count);

/* For clients. */

/* Encodes a request in the arena. List the claims first. `hunt` may be "" if the path names it.
 * An action has only the hash of its treasure, so an answer is written as its code, and there must
 * be no tip, skip or photo. */
struct actions_bytes actions_request_write(struct arena *arena, const char *hunt,
                                           const struct request_actions *actions);

/* Decodes a response's results into the arena. Absent fields are 0, NULL or TREASURE_NONE, and an
 * unknown outcome is OUTCOME_NONE. STATUS_INVALID: malformed. */
struct actions_results {
    const struct result *list;
    size_t count;
};
MUST_USE enum status actions_reply_read(struct actions_results *ret_results, struct arena *arena,
                                        struct actions_bytes body);

#endif
