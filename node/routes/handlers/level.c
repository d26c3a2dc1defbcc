/* The cluster's level (cluster/step/nodes/level.c): its status, and the commands to hold, release
 * and raise it. Any node accepts a command and propagates it to the others. */
#include <string.h>

#include <jansson.h>

#include "cluster/base/check.h"
#include "cluster/hunt/fault_table.h"
#include "cluster/hunt_numbers.h"
#include "node/hunts/hunt_json.h"
#include "node/routes/request/params.h"
#include "node/routes/request/reply.h"
#include "node/routes/table.h"

/* One year. To hold for longer, omit `minutes`. */
#define HOLD_MINUTES_MAX 525600

static const char *wait_name(enum level_waits waits)
{
    switch (waits) {
    case LEVEL_WAITS_FOR_NOTHING:
        return NULL;
    case LEVEL_WAITS_FOR_NODES:
        return "nodes";
    case LEVEL_WAITS_FOR_OPERATOR:
        return "operator";
    case LEVEL_WAITS_FOR_REST:
        return "rest";
    case LEVEL_WAITS_FOR_MARKS:
        return "marks";
    }
    UNREACHABLE();
}

static void write_nodes(struct json_text *text, const struct system_state *system,
                        const struct cluster_level_view *view)
{
    json_text_add_array(text, "nodes");
    for (uint32_t i = 0; i < view->count; i++) {
        const struct member *member = system_state_find_member(system, view->nodes[i]);
        if (member != NULL)
            json_text_string(text, member->name.text);
    }
    json_text_array_end(text);
}

void routes_write_level(struct json_text *text, const struct cluster *cluster)
{
    struct cluster_level_view view;
    cluster_level_view(cluster, &view);
    const char *waits = wait_name(view.waits);
    json_text_object(text);
    json_text_add_number(text, "level", view.level);
    json_text_add_number(text, "known", view.known);
    if (view.next != 0)
        json_text_add_number(text, "next", view.next);
    if (waits != NULL)
        json_text_add_string(text, "waits_for", waits);
    if (view.count > 0)
        write_nodes(text, cluster_system(cluster), &view);
    json_text_add_bool(text, "held", view.held_until_us != 0);
    const uint64_t until_us = view.held_until_us != 0 ? view.held_until_us : view.rest_until_us;
    if (until_us != 0 && until_us != LEVEL_HELD_FOREVER)
        json_text_add_number(text, "until_ms", until_us / 1000);
    json_text_object_end(text);
}

/* Clients do not retry a 501, and a node that is behind, for example while it replays its log after
 * a restart, may have missed a rise. Returns false after replying 503. */
static bool admit_known_level(const struct call *call)
{
    if (routes_settings(call) == NULL)
        return false;
    if (cluster_system_current(node_cluster(call->routes->node)))
        return true;
    routes_refuse(
        call->request, 503, "unavailable", NULL,
        "this node's view of the cluster's level may be out of date; it is safe to retry");
    return false;
}

void routes_refuse_level(const struct call *call, const char *field, const char *what,
                         uint32_t needed)
{
    if (!admit_known_level(call))
        return;
    const struct cluster *cluster = node_cluster(call->routes->node);
    struct json_text text = {0};
    const struct hunt_fault fault = fault_needs_level(what, needed, cluster_level(cluster));
    json_text_object(&text);
    json_text_key(&text, "level");
    routes_write_level(&text, cluster);
    json_text_object_end(&text);
    json_t *members = json_text_ok(&text) ? json_loadb(text.data, text.used, 0, NULL) : NULL;
    json_text_fini(&text);
    (void)json_object_set_new(members, "args", hunt_fault_arguments_json(&fault));
    http_reply_problem(call->request, &(struct http_problem){.status = 501,
                                                             .code = "not_supported",
                                                             .field = field,
                                                             .detail = fault.detail,
                                                             .members = members});
    json_decref(members);
}

bool routes_admit_level(const struct call *call)
{
    const struct route_level *needed = &call->method->level;
    if (cluster_level(node_cluster(call->routes->node)) >= needed->minimum)
        return true;
    routes_refuse_level(call, NULL, needed->feature, needed->minimum);
    return false;
}

bool routes_admit_level_brief(const struct call *call, const char *field)
{
    const struct route_level *needed = &call->method->level;
    const uint32_t level = cluster_level(node_cluster(call->routes->node));
    if (level >= needed->minimum)
        return true;
    if (!admit_known_level(call))
        return false;
    const struct hunt_fault fault = fault_needs_level(needed->feature, needed->minimum, level);
    routes_refuse(call->request, 501, "not_supported", field, fault.detail);
    return false;
}

void routes_get_level(const struct call *call)
{
    struct json_text text = {0};
    routes_write_level(&text, node_cluster(call->routes->node));
    routes_reply(call->request, &text);
}

static void give_command(const struct call *call, const struct level_command *command)
{
    if (node_level_command(call->routes->node, command))
        routes_get_level(call);
    else
        routes_refuse(call->request, 503, "unavailable", NULL, "the node is busy; retry shortly");
}

void routes_release_level(const struct call *call)
{
    if (routes_body_is_empty(call))
        give_command(call, &(struct level_command){.mode = LEVEL_WAIT});
}

void routes_hold_level(const struct call *call)
{
    const struct number_rule rule = {"minutes", 1, HOLD_MINUTES_MAX};
    uint64_t minutes = 0;
    if (!routes_body_is_empty(call) || !routes_number_parameter(call, &rule, &minutes, NULL))
        return;
    const struct now now = node_now(call->routes->node);
    give_command(call, &(struct level_command){
                           .mode = LEVEL_HOLD,
                           .until_us = minutes == 0 ? LEVEL_HELD_FOREVER
                                                    : now.physical_us + minutes * 60 * 1000000,
                       });
}

/* Returns the member with this name, or NULL. */
static const struct cluster_member *find_member(const struct cluster_member *members,
                                                uint32_t count, const char *name, size_t length)
{
    for (uint32_t i = 0; i < count; i++) {
        if (strlen(members[i].name) == length && memcmp(members[i].name, name, length) == 0)
            return &members[i];
    }
    return NULL;
}

/* Parses a comma-separated list of node names; replies and returns false on error. Running nodes
 * cannot be listed, because the new level would shut out a node that still serves players. */
static bool take_without(const struct call *call, const char *names, struct level_command *command)
{
    struct cluster_member members[NODES_MAX];
    const uint32_t count = cluster_members(node_cluster(call->routes->node), members);
    for (const char *at = names; *at != '\0'; at += *at == ',') {
        const size_t length = strcspn(at, ",");
        const struct cluster_member *member = find_member(members, count, at, length);
        at += length;
        if (member == NULL || command->without_count == NODES_MAX) {
            routes_refuse(call->request, 404, "unknown_node", "without",
                          "the cluster has no such node");
            return false;
        }
        if (member->liveness == LIVENESS_ALIVE) {
            routes_refuse(call->request, 409, "node_alive", "without",
                          "the node is running: upgrade it, or stop it first");
            return false;
        }
        command->without[command->without_count++] = member->id;
    }
    /* During an election the command is accepted, and the level waits for the outcome. */
    if (cluster_check_spare(node_cluster(call->routes->node), command->without,
                            command->without_count) != STATUS_FULL)
        return true;
    routes_refuse(call->request, 409, "too_few_nodes", "without",
                  "without these nodes some ranges would lose their quorum permanently: start the "
                  "missing nodes with their data directories; if those are lost, cairnd --recover "
                  "creates a new cluster from the survivors");
    return false;
}

void routes_raise_level(const struct call *call)
{
    struct cluster_level_view view;
    if (!routes_body_is_empty(call))
        return;
    cluster_level_view(node_cluster(call->routes->node), &view);
    struct level_command command = {.mode = LEVEL_RAISE, .level = view.next};
    char without[HTTP_PARAMETER_VALUE_BYTES] = "";
    (void)routes_text_parameter(call, "without", without);
    if (view.next == 0)
        routes_refuse(call->request, 409, "newest_level", NULL,
                      "the cluster is already at the highest level that this node supports");
    else if (take_without(call, without, &command))
        give_command(call, &command);
}
