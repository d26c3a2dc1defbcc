/* The cluster's settings. Any node reports them; the system group's leader changes those that can
 * change (cluster/values/live_settings.h). */
#include <stdio.h>
#include <string.h>

#include "node/base/suggest.h"
#include "node/routes/handlers/handlers.h"

#define DETAIL_BYTES 192

static void reply_settings(struct http_request *request, const struct cluster *cluster)
{
    const struct settings *fixed = cluster_settings(cluster);
    const struct live_settings *live = cluster_live_settings(cluster);
    struct json_text text = {0};
    json_text_object(&text);
    json_text_add_number(&text, "ranges", fixed->ranges);
    json_text_add_number(&text, "replicas", fixed->replicas);
    json_text_add_number(&text, "epoch_ms", fixed->epoch_ms);
    json_text_add_number(&text, "replace_after_ms", fixed->replace_after_ms);
    json_text_add_number(&text, "players_max", live->players_max);
    json_text_add_number(&text, "round_trip_ms", live->round_trip_ms);
    json_text_add_string(&text, "preferred_zone", live->preferred_zone.text);
    json_text_object_end(&text);
    routes_reply(request, &text);
}

void routes_get_settings(const struct call *call)
{
    if (routes_settings(call) != NULL)
        reply_settings(call->request, node_cluster(call->routes->node));
}

/* --- Parsing. Each function replies with the error and returns false if its input is invalid. */

static bool take_number(const struct call *call, const struct number_rule *rule,
                        const json_t *value, uint32_t *ret_number)
{
    const json_int_t number = json_integer_value(value);
    if (json_is_integer(value) && number >= (json_int_t)rule->min &&
        number <= (json_int_t)rule->max) {
        *ret_number = (uint32_t)number;
        return true;
    }
    char detail[DETAIL_BYTES];
    (void)snprintf(detail, sizeof detail, "must be an integer from %u to %u", (unsigned)rule->min,
                   (unsigned)rule->max);
    if (json_is_integer(value))
        routes_refuse(call->request, 422, "out_of_range", rule->name, detail);
    else
        routes_refuse(call->request, 400, "wrong_type", rule->name, detail);
    return false;
}

static bool take_zone(const struct call *call, const json_t *value, struct name *ret_zone)
{
    const char *text = json_string_value(value);
    if (text == NULL)
        routes_refuse(call->request, 400, "wrong_type", "preferred_zone", "must be a string");
    else if (text[0] != '\0' && name_set(ret_zone, text, strlen(text)) != STATUS_OK)
        routes_refuse(call->request, 422, "out_of_range", "preferred_zone",
                      "must be 1 to 63 characters of a-z 0-9 -, or empty for none");
    else
        return true;
    return false;
}

/* A fixed setting is accepted with its current value, so that a client can send back what it got.
 */
static bool take_other(const struct call *call, const char *key, const json_t *value)
{
    const struct settings *settings = cluster_settings(node_cluster(call->routes->node));
    const struct {
        const char *key;
        uint32_t value;
    } fixed[] = {{"ranges", settings->ranges},
                 {"replicas", settings->replicas},
                 {"epoch_ms", settings->epoch_ms},
                 {"replace_after_ms", settings->replace_after_ms}};
    for (size_t i = 0; i < sizeof fixed / sizeof fixed[0]; i++) {
        if (strcmp(key, fixed[i].key) != 0)
            continue;
        if (json_is_integer(value) && json_integer_value(value) == fixed[i].value)
            return true;
        routes_refuse(call->request, 422, "out_of_range", key,
                      "was fixed when the cluster was bootstrapped, and cannot be changed");
        return false;
    }
    routes_refuse(call->request, 400, "unknown_field", NULL,
                  "unknown field; expected one of: players_max, round_trip_ms, preferred_zone");
    return false;
}

static bool take_member(const struct call *call, const char *key, const json_t *value,
                        struct settings_change *change)
{
    static const struct number_rule players = {"players_max", 1, PLAYERS_MAX_LIMIT};
    static const struct number_rule round_trip = {"round_trip_ms", 0, ROUND_TRIP_MS_MAX};
    if (strcmp(key, players.name) == 0) {
        change->which |= SETTING_PLAYERS_MAX;
        return take_number(call, &players, value, &change->values.players_max);
    }
    if (strcmp(key, round_trip.name) == 0) {
        change->which |= SETTING_ROUND_TRIP;
        return take_number(call, &round_trip, value, &change->values.round_trip_ms);
    }
    if (strcmp(key, "preferred_zone") == 0) {
        change->which |= SETTING_PREFERRED_ZONE;
        return take_zone(call, value, &change->values.preferred_zone);
    }
    return take_other(call, key, value);
}

static bool take_change(const struct call *call, struct settings_change *change)
{
    json_t *body = routes_take_object(call);
    bool ok = body != NULL;
    for (void *at = json_object_iter(body); ok && at != NULL; at = json_object_iter_next(body, at))
        ok = take_member(call, json_object_iter_key(at), json_object_iter_value(at), change);
    json_decref(body);
    return ok;
}

/* A new preferred zone that no member is in is most likely a typing mistake. */
static bool check_zone(const struct call *call, const struct settings_change *change)
{
    const struct cluster *cluster = node_cluster(call->routes->node);
    const struct system_state *system = cluster_system(cluster);
    const struct name *zone = &change->values.preferred_zone;
    const unsigned altered = settings_change_alters(change, cluster_live_settings(cluster));
    if ((altered & SETTING_PREFERRED_ZONE) == 0 || zone->text[0] == '\0')
        return true;
    struct suggestion suggestion = {.unknown = zone->text};
    for (uint32_t i = 0; i < system_state_members(system); i++) {
        const struct name *known = &system_state_member(system, i)->zone;
        if (name_equal(known, zone))
            return true;
        if (known->text[0] != '\0')
            suggestion_offer(&suggestion, known->text, strlen(known->text));
    }
    char detail[DETAIL_BYTES];
    (void)snprintf(detail, sizeof detail, "no member has this node.zone%s", suggestion.text);
    routes_refuse(call->request, 422, "out_of_range", "preferred_zone", detail);
    return false;
}

/* --- Changing */

static void refuse_lower(struct http_request *request, const struct cluster *cluster)
{
    char detail[DETAIL_BYTES];
    (void)snprintf(detail, sizeof detail, "can only be raised, and is %u",
                   cluster_live_settings(cluster)->players_max);
    routes_refuse(request, 422, "out_of_range", "players_max", detail);
}

static void changed(const struct call *call, void *state, const struct effect *defined)
{
    (void)state;
    if (defined->defined.status == STATUS_OK)
        reply_settings(call->request, node_cluster(call->routes->node));
    else if (defined->defined.status == STATUS_INVALID)
        refuse_lower(call->request, node_cluster(call->routes->node));
    else
        routes_refuse_leaderless(call->request);
}

void routes_change_settings(const struct call *call)
{
    struct settings_change change = {0};
    if (routes_settings(call) == NULL || !take_change(call, &change) ||
        routes_forward_to_owner(call) || !check_zone(call, &change))
        return;
    struct waiting *waiting = routes_await_defined(call, changed, NULL, 0);
    if (waiting != NULL)
        node_change_settings(call->routes->node, &change, routes_on_defined, waiting);
}
