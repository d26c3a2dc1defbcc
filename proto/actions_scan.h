/* proto/actions_scan.h -- Validation of a HuntRequest before it is unpacked.
 *
 * protobuf-c keeps unknown fields, lets a later field override an earlier one, truncates numbers to
 * their width and strings at a zero, and allocates without limit. So the wire format is scanned
 * first, without allocating. The scan bounds the number of actions, rejects known fields that are
 * repeated or of the wrong type, and requires UTF-8. Unknown fields, from later versions, are
 * ignored but limited in number. */
#ifndef CAIRN_PROTO_ACTIONS_SCAN_H
#define CAIRN_PROTO_ACTIONS_SCAN_H

#include <stddef.h>

#include "cluster/base/bounds.h"
#include "proto/request.h"

/* Unknown fields per request: sixteen per action. */
#define ACTIONS_UNKNOWN_MAX (16 * ACTIONS_PER_REQUEST_MAX)

/* Returns false if the request is rejected. The field `hunt` must be present if and only
 * if `names_hunt`. */
bool actions_scan(struct request_reading *reading, const void *body, size_t bytes, bool names_hunt);

#endif
