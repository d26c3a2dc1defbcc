/* node/routes/codec/json_correction.h -- JSON decoding of the body of a correction. */
#ifndef CAIRN_NODE_ROUTES_CODEC_JSON_CORRECTION_H
#define CAIRN_NODE_ROUTES_CODEC_JSON_CORRECTION_H

#include <stddef.h>

#include "cluster/base/status.h"
#include "cluster/values/correction.h"
#include "proto/request.h"

/* The times of joining that a ban covers: [from_ms, to_ms), which is not empty. */
struct joined_period {
    int64_t from_ms, to_ms;
};

/* Parses `{"reason":"...","by":"..."}`, plus `"points"` for an adjustment, `"skip"`, `"award"` and
 * `"as_of"` for a grant, `"start_ms"` and `"finish_ms"` for a repair, `"show_reason"` for those and
 * a void, or `"joined_from_ms"` and `"joined_to_ms"` if `ret_period` is not NULL. An empty body
 * counts as an empty object. Returns STATUS_INVALID with *ret_fault set, or STATUS_NO_MEMORY. */
MUST_USE enum status json_correction_read(struct correction *correction,
                                          struct joined_period *ret_period, const void *body,
                                          size_t bytes, struct request_fault *ret_fault);

#endif
