#include "node/routes/request/body.h"

#include <strings.h>

#include "node/hunts/organiser_text.h"
#include "node/hunts/player_name.h"
#include "node/routes/request/caller.h"
#include "node/routes/request/reply.h"

bool routes_body_is_empty(const struct call *call)
{
    if (http_request_body_bytes(call->request) == 0)
        return true;
    routes_refuse(call->request, 400, "malformed", NULL, "this request must not have a body");
    return false;
}

bool routes_body_is_plain(const struct call *call)
{
    const char *coding = http_request_header(call->request, "Content-Encoding");
    if (coding == NULL || strcasecmp(coding, "identity") == 0)
        return true;
    routes_refuse_coding(call->request, "identity",
                         "the body must not be compressed: omit Content-Encoding");
    return false;
}

bool routes_body_is_json(const struct call *call)
{
    if (http_request_is_type(call->request, "application/json"))
        return routes_body_is_plain(call);
    routes_refuse(call->request, 415, "unsupported_type", NULL,
                  "Content-Type must be application/json");
    return false;
}

json_t *routes_take_object(const struct call *call)
{
    if (!routes_body_is_json(call))
        return NULL;
    json_t *body = json_loadb(http_request_body(call->request),
                              http_request_body_bytes(call->request), JSON_REJECT_DUPLICATES, NULL);
    if (json_is_object(body))
        return body;
    routes_refuse(call->request, 400, "malformed", NULL, "the body must be a JSON object");
    json_decref(body);
    return NULL;
}

bool routes_take_correction(const struct call *call, struct correction *correction,
                            struct joined_period *ret_period)
{
    struct http_request *request = call->request;
    const size_t bytes = http_request_body_bytes(request);
    struct request_fault fault;
    if (!(bytes > 0 ? routes_body_is_json(call) : routes_body_is_plain(call)))
        return false;
    const enum status status =
        json_correction_read(correction, ret_period, http_request_body(request), bytes, &fault);
    if (status != STATUS_OK)
        routes_refuse_body(request, status, &fault);
    correction->reason.role = (uint8_t)routes_author_role(call);
    if (correction->reason.role == AUTHOR_ORGANISER) {
        organiser_text_sanitise(correction->reason.text);
        organiser_text_sanitise(correction->reason.by);
    }
    return status == STATUS_OK;
}

static void refuse_name(struct http_request *request, const struct name_fault *fault)
{
    routes_refuse_problem(request,
                          &(struct http_problem){.status = 422,
                                                 .code = "invalid_name",
                                                 .field = "name",
                                                 .detail = fault->text,
                                                 .members = json_pack("{s:s}", "why", fault->why)});
}

bool routes_take_name(const struct call *call, const char *text, struct player_name *ret_name)
{
    struct name_fault fault;
    const enum status status = player_name_read(ret_name, text, &fault);
    if (status == STATUS_NO_MEMORY)
        routes_refuse_memory(call->request);
    else if (status != STATUS_OK)
        refuse_name(call->request, &fault);
    return status == STATUS_OK;
}
