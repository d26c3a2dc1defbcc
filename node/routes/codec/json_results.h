/* node/routes/codec/json_results.h -- JSON encoding of the results of actions. Any thread. */
#ifndef CAIRN_NODE_ROUTES_CODEC_JSON_RESULTS_H
#define CAIRN_NODE_ROUTES_CODEC_JSON_RESULTS_H

#include "cluster/values/result.h"
#include "node/base/json_text.h"

/* Writes one element of `results`. A receipt has the same form. */
void json_result_write(struct json_text *text, const struct result *result);
/* Writes the same members without the braces. */
void json_result_members(struct json_text *text, const struct result *result);

/* Writes the member `results`. */
void json_results_member(struct json_text *text, const struct result *results, uint32_t count);
/* Writes the whole response. */
void json_results_write(struct json_text *text, const struct result *results, uint32_t count);

#endif
