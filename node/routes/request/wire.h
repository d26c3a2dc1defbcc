/* node/routes/request/wire.h -- Request and response bodies of POST /hunt: JSON or protobuf, plain
 * or LZ4. The response has the request's media type, and is LZ4 if the client accepts that. */
#ifndef CAIRN_NODE_ROUTES_REQUEST_WIRE_H
#define CAIRN_NODE_ROUTES_REQUEST_WIRE_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/base/arena.h"
#include "node/base/json_text.h"
#include "node/routes/codec/json_actions.h"
#include "node/routes/request/call.h"
#include "proto/actions.h"

/* Buffers that are reused for each request and response in turn. They are too large to allocate and
 * free each time without system calls. */
struct wire_scratch {
    struct arena arena;
    struct json_text text;
    void *decoded; /* buffer for a decompressed body */
    size_t decoded_bytes;
    size_t body_bytes_max; /* limit for a decompressed body */
    bool in_use;           /* by one request or response at a time */
};

/* `decoded_bytes` is the size of the decompression buffer. With 0, a buffer of `body_bytes_max` is
 * allocated on first use. Can return STATUS_NO_MEMORY. */
MUST_USE enum status wire_scratch_init(struct wire_scratch *scratch, size_t decoded_bytes,
                                       size_t body_bytes_max);
void wire_scratch_fini(struct wire_scratch *scratch);

/* A request body that is being parsed, using scratch buffers. */
struct wire_request {
    bool is_protobuf;
    bool names_hunt; /* the body names the hunt; otherwise the path does */
    bool coded;      /* the body is still compressed */
    bool large;      /* call routes_wire_detach() before parsing */
    struct actions_bytes body;
    struct name hunt; /* set if names_hunt */
    struct json_request json;
    struct actions_request protobuf;
    struct wire_scratch *scratch;
    bool owns_scratch;
};

/* The functions that return bool reply with the error and return false on failure. */

/* Reads the body, decompressing it if the result is small. On failure there is nothing to close. */
bool routes_wire_open(const struct call *call, bool names_hunt, struct wire_request *ret_wire);
void routes_wire_close(struct wire_request *wire);

/* Gives the request its own scratch buffers, so that another thread can parse and close it. Closes
 * it on failure. */
bool routes_wire_detach(const struct call *call, struct wire_request *wire);

/* Decompresses the body if necessary, and parses it as far as the hunt's name. Errors as for
 * json_request_read(). */
MUST_USE enum status routes_wire_read(struct wire_request *wire, struct request_fault *ret_fault);

/* Decodes the actions into a list that the caller frees. */
bool routes_wire_actions(const struct call *call, const struct wire_request *wire,
                         const struct hunt *hunt, enum plane plane,
                         struct request_actions *ret_actions);

/* Actions that were decoded before their hunt was known. */
struct wire_decoded {
    struct name hunt;               /* set if the body names it */
    struct request_actions actions; /* without the hunt's number; the caller frees the list */
    bool valid_on[2];               /* by plane */
};

/* Decodes a whole request that fits the scratch's buffer, on any thread. Never replies: it returns
 * false for whatever the functions above might reject, or the JSON fast path declines. */
bool routes_wire_decode(struct wire_scratch *scratch, const struct http_request *request,
                        bool names_hunt, struct wire_decoded *ret_decoded);

/* Replies 200 with the results, or 503 if out of memory. No request may be open on `scratch`. */
void routes_wire_reply(struct wire_scratch *scratch, struct http_request *request,
                       const struct result *results, uint32_t count);

#endif
