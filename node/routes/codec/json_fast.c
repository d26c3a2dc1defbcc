#include "node/routes/codec/json_fast.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/base/bounds.h"
#include "node/base/json_scan.h"
#include "node/routes/codec/json_members.h"

static_assert(JSON_SCAN_VALUES_MAX >= 4 + (1 + JSON_MEMBERS_MAX) * ACTIONS_PER_REQUEST_MAX,
              "the root, its three members, and the most claims, each with all members");

/* Puts each member at its name's index in `values`, which must be all NULL. Returns false for an
 * unknown or repeated member, or if it is not an object. */
static bool sort_members(const struct json_value *object, const char *const *names, size_t count,
                         const struct json_value **values)
{
    if (object->kind != JSON_KIND_OBJECT)
        return false;
    for (const struct json_value *at = object + 1; at != object->end; at = json_scan_next(at)) {
        size_t i = 0;
        while (i < count && (at->key[0] != names[i][0] || strcmp(at->key, names[i]) != 0))
            i++;
        if (i == count || values[i] != NULL)
            return false;
        values[i] = at;
    }
    return true;
}

/* The hunt is not known yet, so the first claim that fits only one plane decides it. */
static void infer_plane(struct json_fast *fast, const struct json_members *claim, uint32_t at)
{
    const bool geo = json_members_fit_plane(claim, PLANE_GEO);
    if (geo == json_members_fit_plane(claim, PLANE_FLAT))
        return;
    fast->placed = true;
    fast->plane = geo ? PLANE_GEO : PLANE_FLAT;
    fast->first_placed = at;
}

static bool take_list(struct json_fast *fast, struct request_reading *reading,
                      const struct json_value *list, const struct json_schema *schema,
                      struct request_actions *actions)
{
    if (list == NULL)
        return true;
    for (const struct json_value *at = list + 1; at != list->end; at = json_scan_next(at)) {
        struct json_members members = {0};
        if (!sort_members(at, schema->names, schema->count, members.values))
            return false;
        if (schema == &json_claim_schema)
            json_members_drop_empty(&members);
        if (schema == &json_claim_schema && !fast->placed)
            infer_plane(fast, &members, actions->count);
        reading->plane = fast->plane;
        struct action *action = &actions->list[actions->count++];
        *action = (struct action){0};
        if (!schema->read(reading, &members, action))
            return false;
    }
    return true;
}

static bool count_list(const struct json_value *list, uint32_t *count)
{
    if (list != NULL && list->kind != JSON_KIND_ARRAY)
        return false;
    *count += list != NULL ? list->size : 0;
    return true;
}

static bool take_lists(struct json_fast *fast, struct request_reading *reading,
                       const struct json_value *claims, const struct json_value *reactions)
{
    if (!count_list(claims, &fast->count) || !count_list(reactions, &fast->count) ||
        !request_check_count(reading, fast->count, "") || !request_check_any(reading, fast->count))
        return false;
    if (fast->count > 1)
        fast->many = malloc(fast->count * sizeof fast->many[0]);
    struct request_actions actions = {.list = fast->count > 1 ? fast->many : &fast->one};
    return actions.list != NULL && take_list(fast, reading, claims, &json_claim_schema, &actions) &&
           take_list(fast, reading, reactions, &json_reaction_schema, &actions) &&
           request_check_players(reading, &actions, claims != NULL ? claims->size : 0);
}

static bool take_hunt(const struct request_reading *reading, const struct json_value *value,
                      struct name *ret_hunt)
{
    return value != NULL && value->kind == JSON_KIND_STRING &&
           request_check_hunt(reading, value->text, value->size, ret_hunt);
}

static const struct json_value *unless_null(const struct json_value *value)
{
    return value != NULL && value->kind != JSON_KIND_NULL ? value : NULL;
}

bool json_fast_read(struct json_fast *ret_fast, const void *body, size_t bytes,
                    struct name *ret_hunt)
{
    static const char *const names[] = {"claims", "reactions", "hunt"};
    const struct json_value *values[3] = {0};
    const struct json_value *root = json_scan(body, bytes);
    if (root == NULL || !sort_members(root, names, 3, values))
        return false;
    struct request_fault ignored;
    struct request_reading reading = {.fault = &ignored};
    struct json_fast fast = {.plane = PLANE_FLAT};
    if (!take_lists(&fast, &reading, unless_null(values[0]), unless_null(values[1])) ||
        !(ret_hunt != NULL ? take_hunt(&reading, values[2], ret_hunt)
                           : json_value_is_empty(values[2]))) {
        json_fast_fini(&fast);
        return false;
    }
    *ret_fast = fast;
    return true;
}

void json_fast_fini(struct json_fast *fast)
{
    free(fast->many);
    fast->many = NULL;
    fast->count = 0;
}

enum status json_fast_actions(struct request_actions *ret_actions, const struct json_fast *fast,
                              const struct request_reading *reading)
{
    /* Parsing again for this one fault would move the cost of a large body to the event loop. */
    if (fast->placed && fast->plane != reading->plane) {
        struct request_reading there = *reading;
        there.list = json_claim_schema.list;
        there.at = fast->first_placed;
        (void)json_members_refuse_plane(&there);
        return STATUS_INVALID;
    }
    const struct action *decoded = fast->count > 1 ? fast->many : &fast->one;
    struct action *list = malloc(fast->count * sizeof list[0]);
    if (list == NULL)
        return STATUS_NO_MEMORY;
    for (uint32_t i = 0; i < fast->count; i++) {
        list[i] = decoded[i];
        list[i].hunt = reading->hunt;
    }
    *ret_actions = (struct request_actions){.list = list, .count = fast->count};
    return STATUS_OK;
}
