#include "node/routes/codec/json_actions.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"
#include "node/routes/codec/json_members.h"

/* No member of an action may be an array or an object, so their contents are left out. */
static struct json_value scalar_of(const json_t *value)
{
    if (json_is_integer(value))
        return (struct json_value){.kind = JSON_KIND_INTEGER, .integer = json_integer_value(value)};
    if (json_is_boolean(value))
        return (struct json_value){.kind = JSON_KIND_BOOL, .flag = json_is_true(value)};
    if (json_is_real(value))
        return (struct json_value){.kind = JSON_KIND_REAL, .real = json_real_value(value)};
    if (json_is_string(value))
        return (struct json_value){.kind = JSON_KIND_STRING,
                                   .size = (uint32_t)json_string_length(value),
                                   .text = json_string_value(value)};
    if (json_is_array(value) || json_is_object(value))
        return (struct json_value){.kind =
                                       json_is_array(value) ? JSON_KIND_ARRAY : JSON_KIND_OBJECT};
    return (struct json_value){.kind = JSON_KIND_NULL};
}

/* Appends the action to `actions`. */
static bool take_action(const struct request_reading *reading, const json_t *object,
                        const struct json_schema *schema, struct request_actions *actions)
{
    if (!json_object_check(reading, object, schema->names, schema->count))
        return false;
    struct json_value scalars[JSON_MEMBERS_MAX];
    struct json_members members = {0};
    for (size_t i = 0; i < schema->count; i++) {
        const json_t *value = json_object_get(object, schema->names[i]);
        scalars[i] = scalar_of(value);
        members.values[i] = value != NULL ? &scalars[i] : NULL;
    }
    if (schema == &json_claim_schema)
        json_members_drop_empty(&members);
    struct action *action = &actions->list[actions->count++];
    *action = (struct action){0};
    return schema->read(reading, &members, action);
}

static bool take_list(struct request_reading *reading, const json_t *root,
                      const struct json_schema *schema, struct request_actions *actions)
{
    const json_t *list = json_object_get(root, schema->list);
    reading->list = schema->list;
    for (size_t i = 0; i < json_array_size(list); i++) {
        reading->at = i;
        if (!take_action(reading, json_array_get(list, i), schema, actions))
            return false;
    }
    return true;
}

/* An absent list counts as empty. */
static bool count_list(const struct request_reading *reading, const json_t *list,
                       const char *member, size_t *count)
{
    if (list != NULL && !json_is_array(list))
        return request_refuse_type(reading, member, "an array");
    *count += json_array_size(list);
    return request_check_count(reading, *count, member);
}

static enum status take_lists(struct request_reading *reading, const json_t *root,
                              struct request_actions *ret_actions)
{
    CHECK(json_is_object(root));
    size_t count = 0;
    if (!count_list(reading, json_member_optional(root, "claims"), "claims", &count) ||
        !count_list(reading, json_member_optional(root, "reactions"), "reactions", &count))
        return STATUS_INVALID;
    struct request_actions actions = {.list = malloc((count + 1) * sizeof actions.list[0])};
    if (actions.list == NULL)
        return STATUS_NO_MEMORY;
    if (!take_list(reading, root, &json_claim_schema, &actions) ||
        !take_list(reading, root, &json_reaction_schema, &actions)) {
        free(actions.list);
        return STATUS_INVALID;
    }
    CHECK(actions.count == count);
    *ret_actions = actions;
    return STATUS_OK;
}

enum status json_actions_read_history(struct request_actions *ret_actions, const json_t *root,
                                      enum plane plane, struct request_fault *ret_fault)
{
    struct request_reading reading = {.plane = plane, .any_ticket = true, .fault = ret_fault};
    return take_lists(&reading, root, ret_actions);
}

enum status json_actions_read(struct request_actions *ret_actions,
                              const struct json_request *request, uint16_t hunt, enum plane plane,
                              struct request_fault *ret_fault)
{
    const struct request_reading whole = {.plane = plane, .hunt = hunt, .fault = ret_fault};
    struct request_reading reading = whole;
    if (request->fast.count > 0)
        return json_fast_actions(ret_actions, &request->fast, &reading);
    struct request_actions actions;
    const enum status status = take_lists(&reading, request->root, &actions);
    if (status != STATUS_OK)
        return status;
    const size_t claims = json_array_size(json_object_get(request->root, "claims"));
    if (!request_check_any(&whole, actions.count) ||
        !request_check_players(&whole, &actions, claims)) {
        free(actions.list);
        return STATUS_INVALID;
    }
    *ret_actions = actions;
    return STATUS_OK;
}

static bool take_hunt(const struct request_reading *reading, const json_t *root,
                      struct name *ret_hunt)
{
    const char *text = json_member_text(reading, root, "hunt", NULL);
    return text != NULL && request_check_hunt(reading, text, strlen(text), ret_hunt);
}

/* An overflowing number is well-formed, and so 422. */
static enum status refuse_syntax(const json_error_t *error, struct request_fault *ret_fault)
{
    const enum status status = json_body_refuse(error, ret_fault);
    if (json_error_code(error) == json_error_numeric_overflow) {
        ret_fault->status = 422;
        ret_fault->code = "out_of_range";
    }
    return status;
}

enum status json_object_read(json_t **ret_root, const void *body, size_t bytes,
                             const char *const *known, size_t count,
                             struct request_fault *ret_fault)
{
    const struct request_reading reading = {.fault = ret_fault};
    json_error_t error;
    json_t *root = json_body_load(body, bytes, &error);
    if (root == NULL)
        return refuse_syntax(&error, ret_fault);
    if (!json_object_check(&reading, root, known, count)) {
        json_decref(root);
        return STATUS_INVALID;
    }
    *ret_root = root;
    return STATUS_OK;
}

enum status json_request_read_slow(struct json_request *ret_request, const void *body, size_t bytes,
                                   bool names_hunt, struct request_fault *ret_fault)
{
    static const char *const known[] = {"claims", "reactions", "hunt"};
    const struct request_reading reading = {.fault = ret_fault};
    struct json_request request = {.names_hunt = names_hunt};
    json_error_t error;
    request.root = json_body_load(body, bytes, &error);
    if (request.root == NULL)
        return refuse_syntax(&error, ret_fault);
    /* One class may serve both routes. */
    if (!names_hunt && json_member_is_empty(request.root, "hunt"))
        (void)json_object_del(request.root, "hunt");
    if (!json_object_check(&reading, request.root, known, names_hunt ? 3 : 2) ||
        (names_hunt && !take_hunt(&reading, request.root, &request.hunt))) {
        json_decref(request.root);
        return STATUS_INVALID;
    }
    *ret_request = request;
    return STATUS_OK;
}

enum status json_request_read(struct json_request *ret_request, const void *body, size_t bytes,
                              bool names_hunt, struct request_fault *ret_fault)
{
    struct json_request request = {.names_hunt = names_hunt};
    if (!json_fast_read(&request.fast, body, bytes, names_hunt ? &request.hunt : NULL))
        return json_request_read_slow(ret_request, body, bytes, names_hunt, ret_fault);
    *ret_request = request;
    return STATUS_OK;
}

void json_request_fini(struct json_request *request)
{
    json_fast_fini(&request->fast);
    json_decref(request->root);
    request->root = NULL;
}
