/* node/routes/json_correction.h -- JSON decoding of a correction's reason, author and points. */
#ifndef CAIRN_NODE_ROUTES_JSON_CORRECTION_H
#define CAIRN_NODE_ROUTES_JSON_CORRECTION_H

#include <stddef.h>

#include "cluster/base/status.h"
#include "cluster/values/correction.h"
#include "proto/request.h"

/* Parses `{"reason":"...","by":"..."}`, plus `"points"` for an adjustment. An empty body counts as
 * an empty object. Returns STATUS_INVALID with *ret_fault set, or STATUS_NO_MEMORY. */
MUST_USE enum status json_correction_read(struct correction *correction, const void *body,
                                          size_t bytes, struct request_fault *ret_fault);

#endif
