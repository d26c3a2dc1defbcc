#include "node/routes/request/wire.h"

#include <stdlib.h>
#include <strings.h>

#include "cluster/base/check.h"
#include "node/routes/codec/json_fast.h"
#include "node/routes/codec/json_results.h"
#include "node/routes/request/reading.h"
#include "node/routes/request/reply.h"
#include "proto/frame_lz4.h"

/* Scratch memory retained between requests. The largest requests and responses need less. */
#define SCRATCH_BYTES_KEPT ((size_t)1 << 20)

#define TYPE_JSON     "application/json"
#define TYPE_PROTOBUF "application/x-protobuf"

static bool is_protobuf(const struct http_request *request)
{
    return http_request_is_type(request, TYPE_PROTOBUF);
}

enum wire_coding { WIRE_IDENTITY, WIRE_LZ4, WIRE_OTHER };

static enum wire_coding coding_of(const struct http_request *request)
{
    const char *coding = http_request_header(request, "Content-Encoding");
    if (coding == NULL || strcasecmp(coding, "identity") == 0)
        return WIRE_IDENTITY;
    return strcasecmp(coding, "lz4") == 0 ? WIRE_LZ4 : WIRE_OTHER;
}

static struct actions_bytes body_of(const struct http_request *request)
{
    return (struct actions_bytes){http_request_body(request), http_request_body_bytes(request)};
}

/* Scratch buffers. */

enum status wire_scratch_init(struct wire_scratch *scratch, size_t decoded_bytes,
                              size_t body_bytes_max)
{
    *scratch =
        (struct wire_scratch){.decoded_bytes = decoded_bytes, .body_bytes_max = body_bytes_max};
    arena_init(&scratch->arena);
    if (decoded_bytes > 0)
        scratch->decoded = malloc(decoded_bytes);
    return scratch->decoded != NULL || decoded_bytes == 0 ? STATUS_OK : STATUS_NO_MEMORY;
}

void wire_scratch_fini(struct wire_scratch *scratch)
{
    CHECK(!scratch->in_use);
    arena_fini(&scratch->arena);
    json_text_fini(&scratch->text);
    free(scratch->decoded);
    scratch->decoded = NULL;
}

static void scratch_enter(struct wire_scratch *scratch)
{
    CHECK(!scratch->in_use);
    scratch->in_use = true;
}

static void scratch_leave(struct wire_scratch *scratch)
{
    CHECK(scratch->in_use);
    arena_reset(&scratch->arena, SCRATCH_BYTES_KEPT);
    if (scratch->text.capacity > SCRATCH_BYTES_KEPT || !json_text_ok(&scratch->text))
        json_text_fini(&scratch->text);
    scratch->text.used = 0;
    scratch->in_use = false;
}

/* Requests. */

/* Decompresses the body, whose size limit also applies afterwards. Returns STATUS_TOO_LARGE if it
 * exceeds this buffer but may fit a full-size one. */
static enum status decode(struct wire_request *wire, struct request_fault *ret_fault)
{
    const struct wire_scratch *scratch = wire->scratch;
    size_t bytes = 0;
    const enum status status = frame_lz4_decode(scratch->decoded, scratch->decoded_bytes,
                                                wire->body.data, wire->body.bytes, &bytes);
    if (status == STATUS_OK) {
        wire->body = (struct actions_bytes){scratch->decoded, bytes};
        wire->coded = false;
        return STATUS_OK;
    }
    const bool more_fits_elsewhere = scratch->decoded_bytes < scratch->body_bytes_max;
    if (status == STATUS_NO_MEMORY || (status == STATUS_TOO_LARGE && more_fits_elsewhere))
        return status;
    *ret_fault = status == STATUS_TOO_LARGE
                     ? (struct request_fault){.status = 413,
                                              .code = "body_too_large",
                                              .detail = "the decompressed body is too large"}
                     : (struct request_fault){.status = 400,
                                              .code = "malformed",
                                              .detail = "the body is not a single valid LZ4 frame"};
    return STATUS_INVALID;
}

static bool decode_small(const struct call *call, struct wire_request *wire)
{
    struct request_fault fault;
    const enum status status = decode(wire, &fault);
    wire->large = status == STATUS_TOO_LARGE;
    if (status == STATUS_OK || wire->large)
        return true;
    routes_refuse_body(call->request, status, &fault);
    return false;
}

static bool take_body(const struct call *call, struct wire_request *wire)
{
    const enum wire_coding coding = coding_of(call->request);
    wire->body = body_of(call->request);
    wire->large = wire->body.bytes > ROUTES_LARGE_BYTES;
    if (coding == WIRE_IDENTITY)
        return true;
    wire->coded = coding == WIRE_LZ4;
    if (wire->coded)
        return wire->large || decode_small(call, wire);
    routes_refuse_coding(call->request, "lz4, identity",
                         "Content-Encoding must be lz4 (one LZ4 frame) or identity");
    return false;
}

/* Allocates a full-size buffer. Deferred until parsing, because many requests can be queued. */
static enum status ensure_buffer(struct wire_scratch *scratch)
{
    if (scratch->decoded != NULL)
        return STATUS_OK;
    scratch->decoded = malloc(scratch->body_bytes_max);
    if (scratch->decoded == NULL)
        return STATUS_NO_MEMORY;
    scratch->decoded_bytes = scratch->body_bytes_max;
    return STATUS_OK;
}

enum status routes_wire_read(struct wire_request *wire, struct request_fault *ret_fault)
{
    enum status status = wire->coded ? ensure_buffer(wire->scratch) : STATUS_OK;
    if (status == STATUS_OK && wire->coded)
        status = decode(wire, ret_fault);
    if (status != STATUS_OK)
        return status;
    if (wire->is_protobuf) {
        status = actions_request_read(&wire->protobuf, &wire->scratch->arena, wire->body,
                                      wire->names_hunt, ret_fault);
        if (status == STATUS_OK)
            wire->hunt = wire->protobuf.hunt;
        return status;
    }
    status = json_request_read(&wire->json, wire->body.data, wire->body.bytes, wire->names_hunt,
                               ret_fault);
    if (status == STATUS_OK)
        wire->hunt = wire->json.hunt;
    return status;
}

bool routes_wire_open(const struct call *call, bool names_hunt, struct wire_request *ret_wire)
{
    struct wire_request wire = {.is_protobuf = is_protobuf(call->request),
                                .names_hunt = names_hunt,
                                .scratch = call->routes->scratch};
    if (!wire.is_protobuf && !http_request_is_type(call->request, TYPE_JSON)) {
        routes_refuse(call->request, 415, "unsupported_type", NULL,
                      "Content-Type must be " TYPE_JSON " or " TYPE_PROTOBUF);
        return false;
    }
    scratch_enter(wire.scratch);
    if (!take_body(call, &wire)) {
        scratch_leave(wire.scratch);
        return false;
    }
    *ret_wire = wire;
    return true;
}

bool routes_wire_detach(const struct call *call, struct wire_request *wire)
{
    CHECK(!wire->owns_scratch);
    CHECK(wire->body.data != wire->scratch->decoded); /* bodies decompressed in place are small */
    struct wire_scratch *scratch = calloc(1, sizeof *scratch);
    if (scratch == NULL ||
        wire_scratch_init(scratch, 0, wire->scratch->body_bytes_max) != STATUS_OK) {
        free(scratch);
        routes_wire_close(wire);
        routes_refuse_memory(call->request);
        return false;
    }
    scratch_leave(wire->scratch);
    scratch_enter(scratch);
    wire->scratch = scratch;
    wire->owns_scratch = true;
    return true;
}

void routes_wire_close(struct wire_request *wire)
{
    json_request_fini(&wire->json);
    scratch_leave(wire->scratch);
    if (!wire->owns_scratch)
        return;
    wire_scratch_fini(wire->scratch);
    free(wire->scratch);
}

bool routes_wire_actions(const struct call *call, const struct wire_request *wire,
                         const struct hunt *hunt, enum plane plane,
                         struct request_actions *ret_actions)
{
    struct request_fault fault;
    const enum status status =
        wire->is_protobuf
            ? actions_read(ret_actions, &wire->protobuf, hunt->number, plane, &fault)
            : json_actions_read(ret_actions, &wire->json, hunt->number, plane, &fault);
    if (status != STATUS_OK)
        routes_refuse_body(call->request, status, &fault);
    return status == STATUS_OK;
}

static bool decode_json(const struct wire_request *wire, struct wire_decoded *decoded)
{
    struct json_fast fast;
    struct request_fault fault;
    if (!json_fast_read(&fast, wire->body.data, wire->body.bytes,
                        wire->names_hunt ? &decoded->hunt : NULL))
        return false;
    const struct request_reading reading = {.plane = fast.plane, .fault = &fault};
    decoded->valid_on[PLANE_FLAT] = !fast.placed || fast.plane == PLANE_FLAT;
    decoded->valid_on[PLANE_GEO] = !fast.placed || fast.plane == PLANE_GEO;
    const enum status status = json_fast_actions(&decoded->actions, &fast, &reading);
    json_fast_fini(&fast);
    return status == STATUS_OK;
}

/* Protobuf has one form for both planes, and every geo position is also a valid flat one. */
static bool decode_protobuf(const struct wire_request *wire, struct wire_decoded *decoded)
{
    struct actions_request request;
    struct request_fault fault;
    if (actions_request_read(&request, &wire->scratch->arena, wire->body, wire->names_hunt,
                             &fault) != STATUS_OK)
        return false;
    decoded->hunt = request.hunt;
    decoded->valid_on[PLANE_FLAT] = true;
    decoded->valid_on[PLANE_GEO] =
        actions_read(&decoded->actions, &request, 0, PLANE_GEO, &fault) == STATUS_OK;
    return decoded->valid_on[PLANE_GEO] ||
           actions_read(&decoded->actions, &request, 0, PLANE_FLAT, &fault) == STATUS_OK;
}

bool routes_wire_decode(struct wire_scratch *scratch, const struct http_request *request,
                        bool names_hunt, struct wire_decoded *ret_decoded)
{
    struct request_fault fault;
    struct wire_request wire = {.is_protobuf = is_protobuf(request),
                                .names_hunt = names_hunt,
                                .body = body_of(request),
                                .scratch = scratch};
    const enum wire_coding coding = coding_of(request);
    if ((!wire.is_protobuf && !http_request_is_type(request, TYPE_JSON)) || coding == WIRE_OTHER ||
        wire.body.bytes > scratch->decoded_bytes)
        return false;
    scratch_enter(scratch);
    *ret_decoded = (struct wire_decoded){0};
    const bool decoded =
        (coding == WIRE_IDENTITY || decode(&wire, &fault) == STATUS_OK) &&
        (wire.is_protobuf ? decode_protobuf(&wire, ret_decoded) : decode_json(&wire, ret_decoded));
    scratch_leave(scratch);
    return decoded;
}

/* Responses. */

#define REPLY_LINES "Cache-Control: no-store\r\nVary: Accept-Encoding\r\n"

static void reply_plain(struct http_request *request, const char *type, struct actions_bytes body)
{
    http_reply(request, &(struct http_answer){.status = 200,
                                              .content_type = type,
                                              .lines = REPLY_LINES,
                                              .body = body.data,
                                              .body_bytes = body.bytes});
}

static void reply_lz4(struct wire_scratch *scratch, struct http_request *request, const char *type,
                      struct actions_bytes body)
{
    const size_t capacity = frame_lz4_bytes_max(body.bytes);
    void *frame = arena_alloc(&scratch->arena, capacity);
    const size_t bytes = frame_lz4_encode(frame, capacity, body.data, body.bytes);
    if (bytes == 0)
        routes_refuse_memory(request);
    else
        http_reply(request, &(struct http_answer){.status = 200,
                                                  .content_type = type,
                                                  .lines = REPLY_LINES "Content-Encoding: lz4\r\n",
                                                  .body = frame,
                                                  .body_bytes = bytes});
}

static void reply_body(struct wire_scratch *scratch, struct http_request *request, const char *type,
                       struct actions_bytes body)
{
    if (http_request_accepts_coding(request, "lz4"))
        reply_lz4(scratch, request, type, body);
    else
        reply_plain(request, type, body);
}

void routes_wire_reply(struct wire_scratch *scratch, struct http_request *request,
                       const struct result *results, uint32_t count)
{
    scratch_enter(scratch);
    if (is_protobuf(request)) {
        reply_body(scratch, request, TYPE_PROTOBUF,
                   actions_reply_write(&scratch->arena, results, count));
    } else {
        json_results_write(&scratch->text, results, count);
        if (json_text_ok(&scratch->text))
            reply_body(scratch, request, TYPE_JSON,
                       (struct actions_bytes){scratch->text.data, scratch->text.used});
        else
            routes_refuse_memory(request);
    }
    scratch_leave(scratch);
}
