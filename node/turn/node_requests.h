/* node/turn/node_requests.h -- Table of pending requests. It maps a request id, which the core
 * returns with each part of the reply, to the request's callback.
 *
 *   add -> [ waiting ] -- last part, or expire --> [ answered ] -- deliver --> freed
 *
 * Ids are never reused, and a reply to a freed request is ignored. Event-loop thread only. */
#ifndef CAIRN_NODE_TURN_NODE_REQUESTS_H
#define CAIRN_NODE_TURN_NODE_REQUESTS_H

#include <stdint.h>

#include "cluster/values/effects.h"
#include "node/turn/metrics.h"
#include "node/turn/node.h"

struct requests;

/* `capacity` limits concurrent requests. Returns NULL if out of memory. */
struct requests *requests_new(uint32_t capacity);
void requests_free(struct requests *requests);

/* Both return the id, or 0 if the table is full or out of memory; no callback follows then. */
uint64_t requests_add_actions(struct requests *requests, uint64_t now_us,
                              const struct action *actions, uint32_t count);
uint64_t requests_add(struct requests *requests, uint64_t now_us);

/* Set the callback, before any part of the reply can arrive. */
void requests_call_results(struct requests *requests, uint64_t request_id, node_results_fn *fn,
                           void *context);
void requests_call_answer(struct requests *requests, uint64_t request_id, node_answer_fn *fn,
                          void *context);
void requests_call_defined(struct requests *requests, uint64_t request_id, node_defined_fn *fn,
                           void *context);

/* Record one action's result, a query's reply or an EFFECT_DEFINED. Data that they point to must
 * stay valid until requests_deliver(), except for a result's treasure name, which is copied. */
void requests_result(struct requests *requests, const struct reply *reply);
void requests_answer(struct requests *requests, uint64_t request_id,
                     const struct query_reply *reply);
void requests_defined(struct requests *requests, const struct effect *defined);

/* Times out the requests added before `before_us`. Missing results become `unavailable`, other
 * replies STATUS_NOT_LEADER. Returns their number. */
uint32_t requests_expire(struct requests *requests, uint64_t before_us);

/* Returns true if a reply is ready for delivery. */
bool requests_due(const struct requests *requests);
/* Calls the callbacks of answered requests, and records their outcomes and latency. */
void requests_deliver(struct requests *requests, uint64_t now_us, struct metrics *metrics);

/* Return the number of pending requests, and of the actions in them. */
uint32_t requests_count(const struct requests *requests);
uint32_t requests_actions(const struct requests *requests);

/* Returns the result for an action whose outcome is unknown. */
struct result result_unavailable(const struct action *action);

#endif
