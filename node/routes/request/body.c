#include "cluster/hunt/engine_desk.h"
#include "node/routes/request/body.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "cluster/hunt_numbers.h"
#include "node/hunts/display_json.h"
#include "node/hunts/hunt_display.h"
#include "node/hunts/organiser_text.h"
#include "node/hunts/player_name.h"
#include "node/routes/codec/json_body.h"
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
    if (routes_has_desk_token(call))
        correction->reason.by_bytes =
            (uint8_t)snprintf(correction->reason.by, sizeof correction->reason.by, DESK_AUTHOR);
    if (correction->reason.role == AUTHOR_ORGANISER) {
        organiser_text_sanitise(correction->reason.text);
        organiser_text_sanitise(correction->reason.by);
    }
    return status == STATUS_OK;
}

static void refuse_name(struct http_request *request, const struct name_fault *fault)
{
    routes_refuse_problem(request,
                          &(struct http_problem){422, "invalid_name", fault->text, .field = "name",
                                                 .members = json_pack("{s:s}", "why", fault->why)});
}

bool routes_take_division(const struct call *call, const struct hunt *hunt, const char *text,
                          struct name *ret_division)
{
    const struct definition *definition = display_definition(hunt);
    enum status status = STATUS_NOT_FOUND;
    *ret_division = (struct name){""};
    if (text[0] == '\0')
        return true;
    if (definition != NULL && name_set(ret_division, text, strlen(text)) == STATUS_OK)
        status = hunt_find_division(definition, ret_division);
    if (status == STATUS_NO_MEMORY)
        routes_refuse_memory(call->request);
    else if (status != STATUS_OK && !cluster_system_current(node_cluster(call->routes->node)))
        routes_refuse_stale(call->request);
    else if (status != STATUS_OK)
        routes_refuse(call->request, 422, "unknown_division", "division",
                      "must be the `id` of one of the hunt's `divisions`");
    return status == STATUS_OK;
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

/* --- JSON objects ----------------------------------------------------------------------------- */

bool body_check_text(const struct call *call, const struct body_member *member, const json_t *value)
{
    const size_t bytes = json_string_length(value);
    char detail[48];
    if (value == NULL || (json_is_string(value) &&
                          (member->max == 0 || (bytes >= member->min && bytes <= member->max))))
        return true;
    if (member->min == 0)
        (void)snprintf(detail, sizeof detail, "must be at most %u bytes", member->max);
    else
        (void)snprintf(detail, sizeof detail, "must be %u to %u bytes", member->min, member->max);
    if (json_is_string(value))
        routes_refuse(call->request, 422, "out_of_range", member->name, detail);
    else
        routes_refuse(call->request, 400, "wrong_type", member->name, "must be a string");
    return false;
}

bool body_check_integer(const struct call *call, const struct body_member *member,
                        const json_t *value)
{
    const double number = json_number_value(value);
    char detail[48];
    if (value == NULL || (json_is_whole(value) && number >= member->min && number <= member->max))
        return true;
    (void)snprintf(detail, sizeof detail, "must be %u to %u", member->min, member->max);
    if (json_is_whole(value))
        routes_refuse(call->request, 422, "out_of_range", member->name, detail);
    else
        routes_refuse(call->request, 400, "wrong_type", member->name, "must be an integer");
    return false;
}

/* Returns the member with this name, or replies 400 and returns NULL. */
static const struct body_member *find_member(const struct call *call,
                                             const struct body_schema *schema, const char *name)
{
    char detail[128];
    for (size_t i = 0; i < BODY_MEMBERS_MAX && schema->members[i].name != NULL; i++) {
        if (strcmp(schema->members[i].name, name) == 0)
            return &schema->members[i];
    }
    (void)snprintf(detail, sizeof detail, "unknown field; expected %s", schema->expected);
    routes_refuse(call->request, 400, "unknown_field", schema->omits_field ? NULL : name, detail);
    return NULL;
}

static bool check_member(const struct call *call, const struct body_member *member,
                         const json_t *value)
{
    if (value != NULL || !member->required)
        return member->check(call, member, value);
    routes_refuse(call->request, 400, "missing_field", member->name, "the field is required");
    return false;
}

static void drop_optional_nulls(const struct body_schema *schema, json_t *body)
{
    for (size_t i = 0; i < BODY_MEMBERS_MAX && schema->members[i].name != NULL; i++) {
        const struct body_member *member = &schema->members[i];
        if (!member->required && json_is_null(json_object_get(body, member->name)))
            (void)json_object_del(body, member->name);
    }
}

static bool check_members(const struct call *call, const struct body_schema *schema, json_t *body)
{
    for (void *at = json_object_iter(body); at != NULL; at = json_object_iter_next(body, at)) {
        const struct body_member *member = find_member(call, schema, json_object_iter_key(at));
        if (member == NULL ||
            (schema->body_order && !check_member(call, member, json_object_iter_value(at))))
            return false;
    }
    for (size_t i = 0; !schema->body_order && i < BODY_MEMBERS_MAX; i++) {
        const struct body_member *member = &schema->members[i];
        if (member->name != NULL &&
            !check_member(call, member, json_object_get(body, member->name)))
            return false;
    }
    return true;
}

json_t *routes_take_object(const struct call *call, const struct body_schema *schema)
{
    if (!routes_body_is_json(call))
        return NULL;
    json_error_t error;
    json_t *body = json_body_load(http_request_body(call->request),
                                  http_request_body_bytes(call->request), &error);
    if (body == NULL) {
        struct request_fault fault;
        routes_refuse_body(call->request, json_body_refuse(&error, &fault), &fault);
        return NULL;
    }
    drop_optional_nulls(schema, body);
    if (!json_is_object(body))
        routes_refuse(call->request, 400, "malformed", NULL, "the body must be a JSON object");
    else if (check_members(call, schema, body))
        return body;
    json_decref(body);
    return NULL;
}

const char *routes_member_text(const json_t *body, const char *name)
{
    const char *text = json_string_value(json_object_get(body, name));
    return text != NULL ? text : "";
}

uint32_t routes_member_integer(const json_t *body, const char *name)
{
    return (uint32_t)json_number_value(json_object_get(body, name));
}
