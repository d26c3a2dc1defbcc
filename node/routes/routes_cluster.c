/* What the cluster looks like from this node, and whether the node works. */
#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "node/routes/reply.h"
#include "node/routes/table.h"

static const char *member_name(const struct system_state *system, uint64_t node)
{
    const struct member *member = node != 0 ? system_state_find_member(system, node) : NULL;
    return member != NULL ? member->name.text : NULL;
}

/* What is told of a range. Of one that this node has no replica of: who is to hold it, and what was
 * heard of its leader. */
struct range_report {
    uint32_t range;
    uint64_t leader; /* 0: not known */
    uint64_t term;   /* 0: not known */
    bool held;
    uint64_t applied; /* where it is held */
    uint32_t replica_count;
    struct replica replicas[REPLICA_SET_MAX];
    struct cluster_move move;
};

struct cluster_report {
    const struct routes *routes;
    const struct system_state *system;
    const struct settings *settings;
    struct range_report *ranges; /* settings->ranges */
    uint32_t moving;             /* of them */
};

/* The configuration that a group without one of its replicas here is meant to have: its leader
 * makes as many voters as make an odd number. */
static void tell_planned(struct range_report *told, const struct placed *placed)
{
    for (uint32_t i = 0; i < placed->count; i++) {
        if (!placed->list[i].leaving)
            told->replicas[told->replica_count++] = (struct replica){
                .number = placed->list[i].number,
                .node = placed->list[i].node,
            };
    }
    const uint32_t voters = placement_voters(told->replica_count, told->replica_count);
    for (uint32_t i = 0; i < told->replica_count; i++)
        told->replicas[i].role = i < voters ? REPLICA_VOTER : REPLICA_LEARNER;
}

static void tell_held(struct range_report *told, const struct group_view *group)
{
    told->held = true;
    told->applied = group->applied_index;
    told->replica_count = group->replica_count;
    for (uint32_t i = 0; i < group->replica_count; i++)
        told->replicas[i] = group->replicas[i];
}

static void tell_ranges(struct cluster_report *told, const struct query_reply *reply)
{
    const struct cluster *cluster = node_cluster(told->routes->node);
    const struct placement *placement = system_state_placement(told->system);
    uint32_t at = 0; /* the replicas of this node come in the ranges' order */
    for (uint32_t i = 0; i < told->settings->ranges; i++) {
        struct range_report *range = &told->ranges[i];
        const uint64_t leader = cluster_range_live_leader(cluster, i);
        *range = (struct range_report){
            .range = i,
            .leader = leader,
            /* Gossip names leaders without their terms. */
            .term = leader == 0 || leader == cluster_range_leader(cluster, i)
                        ? cluster_range_term(cluster, i)
                        : 0,
        };
        const bool held = at < reply->ranges.count && reply->ranges.list[at].range == i;
        if (held && reply->ranges.list[at].group.replica_count > 0)
            tell_held(range, &reply->ranges.list[at].group);
        else
            tell_planned(range, &placement->groups[i]);
        at += held;
        cluster_range_move(cluster, i, &range->move);
        told->moving += range->move.joining_count + range->move.leaving_count > 0;
    }
}

static bool holds_replica(const struct range_report *range, uint64_t node)
{
    for (uint32_t i = 0; i < range->replica_count; i++) {
        if (range->replicas[i].node == node)
            return true;
    }
    return false;
}

/* How many ranges the member leads, and has a replica of. Others say themselves what they lead: a
 * node without replicas knows too little of it. */
static uint32_t write_share(struct json_text *text, const struct cluster_report *told,
                            const struct cluster_member *member, bool own)
{
    uint32_t leads = own ? 0 : member->leads;
    uint32_t replicas = 0;
    for (uint32_t i = 0; i < told->settings->ranges; i++) {
        leads += own && told->ranges[i].leader == member->id;
        replicas += holds_replica(&told->ranges[i], member->id);
    }
    json_text_key(text, "leads");
    json_text_number(text, leads);
    json_text_key(text, "replicas");
    json_text_number(text, replicas);
    return leads;
}

static bool holds_any(const struct system_state *system, uint64_t node)
{
    const struct placement *placement = system_state_placement(system);
    uint64_t number;
    for (uint32_t place = 0; place < placement->group_count; place++) {
        if (placement_find(placement, place, node, &number))
            return true;
    }
    return false;
}

/* Of one that drains: whether it can stop. */
static void write_drained(struct json_text *text, const struct cluster_report *told,
                          const struct cluster_member *member, uint32_t leads)
{
    const bool stays = member->member_state == MEMBER_STATE_PASSIVE;
    if (member->member_state == MEMBER_STATE_FULL)
        return;
    json_text_key(text, "drained");
    json_text_bool(text, leads == 0 && (stays || !holds_any(told->system, member->id)));
}

/* A version is known of ourselves, and a clock when it was measured against others. */
static void write_member(struct json_text *text, const struct cluster_report *told,
                         const struct cluster_member *member)
{
    const bool own = member->id == node_id(told->routes->node);
    json_text_object(text);
    json_text_key(text, "id");
    json_text_hex(text, member->id);
    json_text_key(text, "name");
    json_text_string(text, member->name);
    json_text_key(text, "state");
    json_text_string(text, liveness_name(member->liveness));
    json_text_key(text, "draining");
    json_text_bool(text, member->member_state != MEMBER_STATE_FULL);
    if (member->zone[0] != '\0') {
        json_text_key(text, "zone");
        json_text_string(text, member->zone);
    }
    json_text_key(text, "http");
    json_text_string(text, member->http);
    if (member->public[0] != '\0') {
        json_text_key(text, "public");
        json_text_string(text, member->public);
    }
    json_text_key(text, "peer");
    json_text_string(text, member->peer);
    write_drained(text, told, member, write_share(text, told, member, own));
    if (own) {
        json_text_key(text, "version");
        json_text_string(text, CAIRN_VERSION);
    }
    if (member->measured) {
        json_text_key(text, "clock_offset_us");
        json_text_signed(text, member->clock_offset_us);
    }
    json_text_object_end(text);
}

static void write_members(struct json_text *text, const struct cluster_report *told)
{
    json_text_key(text, "members");
    json_text_array(text);
    struct cluster_member members[NODES_MAX];
    const uint32_t count = cluster_members(node_cluster(told->routes->node), members);
    for (uint32_t i = 0; i < count; i++)
        write_member(text, told, &members[i]);
    json_text_array_end(text);
}

static void write_replicas(struct json_text *text, const struct system_state *system,
                           const struct range_report *range, enum replica_role role)
{
    json_text_key(text, role == REPLICA_VOTER ? "voters" : "learners");
    json_text_array(text);
    for (uint32_t i = 0; i < range->replica_count; i++) {
        const char *name = member_name(system, range->replicas[i].node);
        if (range->replicas[i].role == role && name != NULL)
            json_text_string(text, name);
    }
    json_text_array_end(text);
}

/* Nothing, where there are none. */
static void write_nodes(struct json_text *text, const struct system_state *system, const char *key,
                        const uint64_t *nodes, uint32_t count)
{
    if (count == 0)
        return;
    json_text_key(text, key);
    json_text_array(text);
    for (uint32_t i = 0; i < count; i++) {
        const char *name = member_name(system, nodes[i]);
        if (name != NULL)
            json_text_string(text, name);
    }
    json_text_array_end(text);
}

/* The first hash (its top 16 bits) that hash_range gives to the range. */
static uint32_t first_hash(uint32_t range, uint32_t ranges)
{
    return (range * UINT32_C(65536) + ranges - 1) / ranges;
}

static void write_range(struct json_text *text, const struct cluster_report *told,
                        const struct range_report *range)
{
    const uint32_t ranges = told->settings->ranges;
    const char *leader = member_name(told->system, range->leader);
    json_text_object(text);
    json_text_key(text, "range");
    json_text_number(text, range->range);
    json_text_key(text, "from");
    json_text_number(text, first_hash(range->range, ranges));
    json_text_key(text, "to");
    json_text_number(text, first_hash(range->range + 1, ranges) - 1);
    if (leader != NULL) {
        json_text_key(text, "leader");
        json_text_string(text, leader);
    }
    write_replicas(text, told->system, range, REPLICA_VOTER);
    write_replicas(text, told->system, range, REPLICA_LEARNER);
    const struct cluster_move *move = &range->move;
    write_nodes(text, told->system, "joining", move->joining, move->joining_count);
    write_nodes(text, told->system, "leaving", move->leaving, move->leaving_count);
    if (range->term != 0) {
        json_text_key(text, "term");
        json_text_number(text, range->term);
    }
    if (range->held) {
        json_text_key(text, "applied");
        json_text_number(text, range->applied);
    }
    json_text_object_end(text);
}

/* It grows with each replica that is placed, and is the same on all nodes that know as much. */
static uint64_t map_version(const struct system_state *system)
{
    return system_state_placement(system)->next_number - 1;
}

static void write_head(struct json_text *text, const struct cluster_report *told)
{
    json_text_key(text, "cluster_id");
    json_text_hex(text, told->settings->cluster_id);
    json_text_key(text, "node");
    json_text_string(text, node_config(told->routes->node)->node.name);
    json_text_key(text, "epoch");
    json_text_quoted(text, routes_present_epoch(told->routes, told->settings));
    json_text_key(text, "epoch_ms");
    json_text_number(text, told->settings->epoch_ms);
    json_text_key(text, "map_version");
    json_text_number(text, map_version(told->system));
    json_text_key(text, "ranges_moving");
    json_text_number(text, told->moving);
    json_text_key(text, "level");
    routes_write_level(text, node_cluster(told->routes->node));
    const uint64_t last_backup_ms = routes_last_backup_ms(told->routes);
    if (last_backup_ms != 0) {
        json_text_key(text, "last_backup_ms");
        json_text_number(text, last_backup_ms);
    }
    const uint64_t certificate_end_s = node_certificate_end(told->routes->node);
    if (certificate_end_s != 0) {
        json_text_key(text, "certificate_end_ms");
        json_text_number(text, certificate_end_s * 1000);
    }
}

static void write_cluster(struct json_text *text, const struct cluster_report *told)
{
    json_text_object(text);
    write_head(text, told);
    write_members(text, told);
    json_text_key(text, "ranges");
    json_text_array(text);
    for (uint32_t i = 0; i < told->settings->ranges; i++)
        write_range(text, told, &told->ranges[i]);
    json_text_array_end(text);
    json_text_object_end(text);
}

static void reply_cluster(struct http_request *request, const struct routes *routes,
                          const struct query_reply *reply)
{
    const struct system_state *system = cluster_system(node_cluster(routes->node));
    struct cluster_report told = {
        .routes = routes,
        .system = system,
        .settings = system_state_settings(system),
    };
    told.ranges = malloc(told.settings->ranges * sizeof *told.ranges);
    if (told.ranges == NULL) {
        routes_refuse_memory(request);
        return;
    }
    struct json_text text = {0};
    tell_ranges(&told, reply);
    write_cluster(&text, &told);
    free(told.ranges);
    routes_reply(request, &text);
}

static void ranges_read(void *context, const struct query_reply *reply)
{
    struct waiting *waiting = context;
    if (waiting->request != NULL && reply->status == STATUS_OK)
        reply_cluster(waiting->request, waiting->routes, reply);
    else if (waiting->request != NULL)
        routes_refuse_leaderless(waiting->request);
    free(waiting);
}

void routes_get_cluster(const struct call *call)
{
    struct waiting *waiting = routes_wait(call);
    if (waiting != NULL)
        node_query(call->routes->node, &(struct query){.kind = QUERY_RANGES}, ranges_read, waiting);
}

void routes_get_health(const struct call *call)
{
    struct json_text text = {0};
    json_text_object(&text);
    json_text_key(&text, "status");
    json_text_string(&text, "ok");
    json_text_object_end(&text);
    routes_reply(call->request, &text);
}

/* It serves; what is not well all the same goes along. */
static void reply_ready(struct http_request *request, const struct alarms *alarms)
{
    struct json_text text = {0};
    json_text_object(&text);
    json_text_key(&text, "status");
    json_text_string(&text, "ready");
    json_text_key(&text, "warnings");
    json_text_array(&text);
    for (int kind = 0; kind < ALARM_COUNT; kind++) {
        if (alarms->text[kind][0] != '\0')
            json_text_string(&text, alarms->text[kind]);
    }
    json_text_array_end(&text);
    json_text_object_end(&text);
    routes_reply(request, &text);
}

/* The most specific cause is the detail; all warnings go along. */
static void refuse_not_ready(struct http_request *request, const struct alarms *alarms,
                             const char *reason)
{
    json_t *warnings = json_array();
    for (int kind = 0; kind < ALARM_COUNT; kind++) {
        if (alarms->text[kind][0] != '\0')
            (void)json_array_append_new(warnings, json_string(alarms->text[kind]));
    }
    if (alarms->text[ALARM_MAJORITY][0] != '\0')
        reason = alarms->text[ALARM_MAJORITY];
    else if (alarms->text[ALARM_JOINING][0] != '\0')
        reason = alarms->text[ALARM_JOINING];
    json_t *members = warnings != NULL ? json_pack("{s:o}", "warnings", warnings) : NULL;
    http_reply_problem(
        request, &(struct http_problem){
                     .status = 503, .code = "not_ready", .detail = reason, .members = members});
    json_decref(members);
}

void routes_get_ready(const struct call *call)
{
    const char *reason = NULL;
    struct alarms alarms;
    node_alarms(call->routes->node, &alarms);
    if (cluster_ready(node_cluster(call->routes->node), &reason))
        reply_ready(call->request, &alarms);
    else
        refuse_not_ready(call->request, &alarms, reason);
}
