/* node/routes/request/held_responses.h -- Read-your-write for requests that are forwarded to the
 * system group's leader.
 *
 * The response names the system log index that the responding node had applied (rpc_http.h). The
 * relaying node holds it until its own system state has reached that index, so the client's next
 * read at this node reflects the write. A copy of the state is pulled at once; a replica learns of
 * the commit with the next heartbeat. After `attempt_ms` the response is sent anyway, because the
 * write has taken effect. Event-loop thread only. */
#ifndef CAIRN_NODE_ROUTES_REQUEST_HELD_RESPONSES_H
#define CAIRN_NODE_ROUTES_REQUEST_HELD_RESPONSES_H

#include <stddef.h>
#include <stdint.h>

struct held_responses;
struct http_request;
struct node;

/* Returns NULL if out of memory. */
struct held_responses *held_responses_new(struct node *node);
/* Accepts NULL. The HTTP server must have been closed. */
void held_responses_free(struct held_responses *responses);

/* Takes over the request and copies the response of node `from`, if that is ahead of the local
 * system state. Otherwise, or if out of memory, returns false, and the caller replies. It does not
 * step the core, so it may be called from an RPC's callback. */
bool held_responses_add(struct held_responses *responses, struct http_request *request,
                        uint64_t from, const char *response, size_t bytes);

#endif
