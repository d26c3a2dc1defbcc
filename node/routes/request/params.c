#include "node/routes/request/params.h"

#include <stdio.h>
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/hunt_numbers.h"
#include "node/routes/request/admit.h"
#include "node/routes/request/caller.h"
#include "node/routes/request/forward.h"
#include "node/routes/request/reply.h"

bool routes_hunt_name(const struct call *call, struct name *ret_name)
{
    CHECK(call->path->count > 2);
    const char *text = call->path->segments[2];
    if (name_set(ret_name, text, strlen(text)) == STATUS_OK)
        return true;
    routes_refuse(call->request, 400, "malformed", "hunt",
                  "a hunt id must be 1 to 63 characters of a-z 0-9 -");
    return false;
}

const struct hunt *routes_find_hunt(const struct call *call, const struct name *name)
{
    const struct system_state *system = routes_system_state(call->routes);
    if (routes_settings(call) == NULL)
        return NULL;
    const struct hunt *hunt = system_state_find_hunt(system, name->text);
    const bool unknown = hunt == NULL || hunt_cancelled(hunt);
    /* It would fail even if the hunt had just been created, so its body need not go to the leader.
     */
    if (unknown && http_request_body_bytes(call->request) > ROUTE_BODY_BYTES &&
        routes_has_forged_token(call, name))
        routes_refuse_no_hunt(call->request);
    else if (unknown)
        routes_refuse_unknown_hunt(call);
    else if (!cluster_hunt_outdated(node_cluster(call->routes->node), hunt))
        return hunt;
    else
        routes_forward_to_system(call);
    return NULL;
}

const struct hunt *routes_path_hunt(const struct call *call)
{
    struct name name;
    return routes_hunt_name(call, &name) ? routes_find_hunt(call, &name) : NULL;
}

bool routes_path_player(const struct call *call, size_t at, struct player_id *ret_player)
{
    CHECK(call->path->count > at);
    const char *text = call->path->segments[at];
    if (player_id_parse(ret_player, text, strlen(text)) == STATUS_OK)
        return true;
    routes_refuse(call->request, 400, "malformed", "player",
                  "a player id must be a UUID in the form 8-4-4-4-12");
    return false;
}

bool routes_path_treasure(const struct call *call, size_t at, struct name *ret_id)
{
    const char *text = call->path->segments[at];
    if (name_set(ret_id, text, strlen(text)) == STATUS_OK)
        return true;
    routes_refuse(call->request, 400, "malformed", "treasure",
                  "a treasure id must be 1 to 63 characters of a-z 0-9 -");
    return false;
}

bool routes_path_file(const struct call *call, struct file_hash *ret_hash)
{
    if (file_hash_parse(ret_hash, call->path->segments[4]))
        return true;
    routes_refuse(call->request, 400, "malformed", "file",
                  "a file is named by the SHA-256 of its content: 64 hex digits");
    return false;
}

/* Saturates at UINT64_MAX. */
static uint64_t read_digits(const char *text)
{
    uint64_t number = 0;
    for (; *text != '\0'; text++) {
        const uint64_t digit = (uint64_t)(*text - '0');
        number = number > (UINT64_MAX - digit) / 10 ? UINT64_MAX : number * 10 + digit;
    }
    return number;
}

bool routes_number(const struct call *call, const struct number_rule *rule, const char *text,
                   uint64_t *ret_number)
{
    if (text[0] == '\0' || text[strspn(text, "0123456789")] != '\0') {
        routes_refuse(call->request, 400, "malformed", rule->name,
                      "must be a non-negative integer");
        return false;
    }
    const uint64_t number = read_digits(text);
    if (number < rule->min || number > rule->max) {
        char detail[80];
        (void)snprintf(detail, sizeof detail, "must be %llu to %llu", (unsigned long long)rule->min,
                       (unsigned long long)rule->max);
        routes_refuse(call->request, 422, "out_of_range", rule->name, detail);
        return false;
    }
    *ret_number = number;
    return true;
}

bool routes_text_parameter(const struct call *call, const char *name,
                           char text[HTTP_PARAMETER_VALUE_BYTES])
{
    const enum status status =
        http_query_get(text, HTTP_PARAMETER_VALUE_BYTES, http_request_query(call->request), name);
    CHECK(status == STATUS_OK || status == STATUS_NOT_FOUND); /* the dispatcher has validated it */
    /* A paging loop begins with an empty cursor. Any other empty value may be an unset variable,
     * and to ignore it would drop a filter or a limit. */
    return status == STATUS_OK && (text[0] != '\0' || strcmp(name, "cursor") != 0);
}

bool routes_number_parameter(const struct call *call, const struct number_rule *rule,
                             uint64_t *ret_number, bool *ret_given)
{
    char text[HTTP_PARAMETER_VALUE_BYTES];
    const bool given = routes_text_parameter(call, rule->name, text);
    if (ret_given != NULL)
        *ret_given = given;
    return !given || routes_number(call, rule, text, ret_number);
}

bool routes_limit_parameter(const struct call *call, uint32_t *ret_limit)
{
    const struct number_rule rule = {"limit", 1, ROUTES_LIMIT_MAX};
    uint64_t limit = *ret_limit;
    if (!routes_number_parameter(call, &rule, &limit, NULL))
        return false;
    *ret_limit = (uint32_t)limit;
    return true;
}

bool routes_flag_parameter(const struct call *call, const char *name, bool *ret_flag)
{
    char text[HTTP_PARAMETER_VALUE_BYTES];
    const bool given = routes_text_parameter(call, name, text);
    *ret_flag = given && strcmp(text, "true") == 0;
    if (!given || *ret_flag || strcmp(text, "false") == 0)
        return true;
    routes_refuse(call->request, 400, "malformed", name, "must be true or false");
    return false;
}
