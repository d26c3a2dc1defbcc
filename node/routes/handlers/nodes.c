/* Node commands: drain, undrain, and remove a dead node. The system group's leader decides
 * (cluster/step/nodes/member_states.c), and other nodes forward to it. */
#include <stdio.h>
#include <string.h>

#include "node/routes/handlers/handlers.h"

struct node_change {
    struct name name;
    bool forced, removes;
    uint64_t retry_until_ms;
};

static void refuse_unknown(struct http_request *request)
{
    routes_refuse(request, 404, "unknown_node", "name", "the cluster has no such node");
}

/* Parses the path's node name. Replies and returns false if it is invalid, if there is a body, or
 * if this node is not in a cluster yet. */
static bool take_node(const struct call *call, struct name *ret_name)
{
    const char *text = call->path->segments[3];
    if (name_set(ret_name, text, strlen(text)) != STATUS_OK) {
        routes_refuse(call->request, 400, "malformed", "name",
                      "a node name must be 1 to 63 characters of a-z 0-9 -");
        return false;
    }
    return routes_body_is_empty(call) && routes_settings(call) != NULL;
}

/* --- Responses */

static void refuse_few(const struct call *call, const struct node_change *change)
{
    const uint32_t replicas = cluster_replicas(node_cluster(call->routes->node));
    const uint32_t members = system_state_members(routes_system_state(call->routes));
    char detail[320];
    if (replicas == 1)
        (void)snprintf(detail, sizeof detail,
                       "cluster.replicas is 1: a range's only voter cannot be moved; raise it "
                       "first, with cairnctl settings set replicas 3");
    else if (members <= 2)
        (void)snprintf(
            detail, sizeof detail,
            "only one other node is left, and a range never shrinks to one voter. To continue with "
            "one node, take a backup (cairnctl backup) and restore it there (cairnd --restore). A "
            "node that was never a voter needs no drain: stop it and remove it");
    else if (change->forced)
        (void)snprintf(detail, sizeof detail,
                       "fewer than two other nodes are running and not drained, so no node could "
                       "take over its leaders: start, undrain or add a node first");
    else
        (void)snprintf(
            detail, sizeof detail,
            "fewer than %u other nodes (cluster.replicas) are available to take over its replicas. "
            "With at least two, ?force=true (cairnctl: --force) moves only its leaders: its "
            "replicas stay, and while it is stopped, one more failure stops the claims",
            replicas);
    routes_refuse(call->request, 409, "too_few_nodes", "name", detail);
}

static void refuse_waited_for(const struct call *call)
{
    routes_refuse(call->request, 409, "too_few_nodes", "name",
                  "without this node some ranges would lose their quorum permanently: start it, or "
                  "their other missing voters, with their data directories; if those are lost, "
                  "cairnd --recover creates a new cluster from the survivors");
}

static void reply_member_state(const struct call *call, const struct node_change *change)
{
    const struct member *member = routes_find_member(call->routes, &change->name);
    struct json_text text = {0};
    json_text_object(&text);
    json_text_add_string(&text, "node", change->name.text);
    json_text_add_bool(&text, "draining",
                       member != NULL && member->member_state != MEMBER_STATE_FULL);
    routes_write_flag(&text, "copies_stay",
                      member != NULL && member->member_state == MEMBER_STATE_PASSIVE);
    json_text_object_end(&text);
    routes_reply(call->request, &text);
}

static void decided(const struct call *call, void *state, const struct effect *defined)
{
    const struct node_change *change = state;
    const enum status status = defined->defined.status;
    if (status == STATUS_OK && change->removes)
        routes_reply_done(call->request, "node", change->name.text, "removed");
    else if (status == STATUS_OK)
        reply_member_state(call, change);
    else if (status == STATUS_NOT_FOUND || status == STATUS_INVALID) /* or removed a moment ago */
        refuse_unknown(call->request);
    else if (status == STATUS_CONFLICT)
        routes_refuse(
            call->request, 409, "node_alive", "name",
            "the node is running, and only a dead node can be removed: drain it, then stop it");
    else if (status == STATUS_FULL && change->removes)
        refuse_waited_for(call);
    else if (status == STATUS_FULL)
        refuse_few(call, change);
    else if (status == STATUS_UNKNOWN)
        routes_refuse_uncommitted(call->request, status);
    else
        routes_retry_leaderless(call, change->retry_until_ms);
}

/* --- Handlers */

/* The only node cannot be drained, since no other can take over, or removed, since it is alive. */
static bool refuse_only(const struct call *call, enum member_state member_state)
{
    if (member_state == MEMBER_STATE_FULL ||
        system_state_members(routes_system_state(call->routes)) > 1)
        return false;
    routes_refuse(call->request, 409, "only_node", "name",
                  "it is the only node, so no other can take over its ranges");
    return true;
}

static void command(const struct call *call, enum member_state member_state, bool forced)
{
    struct name name;
    if (!take_node(call, &name))
        return;
    const struct member *member = routes_find_member(call->routes, &name);
    if (member == NULL && routes_system_node(call) == 0) {
        if (routes_confirm_system(call))
            refuse_unknown(call->request);
        return;
    }
    if (refuse_only(call, member_state) || routes_forward_to_owner(call))
        return;
    if (member == NULL) {
        routes_refuse_leaderless(call->request); /* the leader could not be reached */
        return;
    }
    const struct member_command given = {
        .node = member->id, .member_state = member_state, .forced = forced};
    const struct node_change change = {.name = name,
                                       .forced = forced,
                                       .removes = member_state == MEMBER_STATE_REMOVED,
                                       .retry_until_ms = routes_retry_deadline_ms(call)};
    struct waiting *waiting = routes_await_defined(call, decided, &change, sizeof change);
    if (waiting != NULL)
        node_member_command(call->routes->node, &given, routes_on_defined, waiting);
}

void routes_drain_node(const struct call *call)
{
    bool forced = false;
    if (routes_flag_parameter(call, "force", &forced))
        command(call, MEMBER_STATE_DRAINING, forced);
}

void routes_undrain_node(const struct call *call)
{
    command(call, MEMBER_STATE_FULL, false);
}

void routes_remove_node(const struct call *call)
{
    command(call, MEMBER_STATE_REMOVED, false);
}
