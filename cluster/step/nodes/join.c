#include "cluster/step/nodes/join.h"

#include <string.h>

#include "cluster/base/check.h"
#include "cluster/step/nodes/health.h"
#include "cluster/step/nodes/inquiry.h"
#include "cluster/step/nodes/last_addresses.h"
#include "cluster/step/nodes/level.h"
#include "cluster/step/nodes/links.h"
#include "cluster/step/nodes/member_states.h"
#include "cluster/step/nodes/membership.h"
#include "cluster/step/nodes/starting.h"
#include "cluster/step/nodes/system.h"
#include "cluster/step/nodes/system_changes.h"
#include "cluster/step/nodes/system_copy.h"
#include "cluster/step/replicas/moves.h"
#include "cluster/step/replicas/planning.h"
#include "cluster/step/replicas/replicas.h"
#include "cluster/step/state.h"

/* A rejection is logged at most this often. */
#define REFUSED_LOG_MS 5000

/* How long a contact with the member list is preferred, in all but 1 of INFORMED_TURNS attempts. */
#define INFORMED_MS    2000
#define INFORMED_TURNS 4

/* How long a restarted member's entry may take to be updated, before it gets a state without it. */
#define LISTED_MS 1000

#define BODY_BYTES_MAX (MEMBER_BYTES_MAX + ZONE_BYTES_MAX + PUBLIC_BYTES_MAX)

static uint32_t write_member(const struct member *member, uint8_t body[BODY_BYTES_MAX])
{
    struct writer writer;
    writer_init(&writer, body, BODY_BYTES_MAX);
    member_encode(member, &writer);
    zone_encode(&member->zone, &writer);
    public_encode(member, &writer);
    CHECK(writer_ok(&writer));
    return (uint32_t)writer.used;
}

/* A final byte says that the member needs no copy of the state. */
static void send_member(struct cluster *cluster, uint64_t node, const struct member *member,
                        bool needs_copy)
{
    level_advertise_member(cluster, node, member);
    uint8_t *body = arena_alloc(&cluster->arena, BODY_BYTES_MAX + 1);
    uint32_t bytes = write_member(member, body);
    if (!needs_copy)
        body[bytes++] = 1;
    const struct message message = {
        .kind = MESSAGE_JOIN,
        .join = {.member = body, .bytes = bytes},
    };
    cluster_send(cluster, node, &message);
}

static void dial(struct cluster *cluster, const struct member *member)
{
    if (member->id != cluster->config.node)
        links_dial(cluster, member->id, member->peer);
}

/* --- Requests --------------------------------------------------------------------------------- */

static bool is_listed(const struct cluster *cluster, const struct member *member)
{
    const struct member *known = system_state_find_member(cluster->system, member->id);
    return known != NULL && known->boot == member->boot && strcmp(known->http, member->http) == 0 &&
           strcmp(known->peer, member->peer) == 0 && name_equal(&known->zone, &member->zone) &&
           strcmp(known->public, member->public) == 0;
}

bool join_lists_this_boot(const struct cluster *cluster)
{
    const struct member *known = system_state_find_member(cluster->system, cluster->config.node);
    return known != NULL && known->boot >= cluster->config.self.boot;
}

bool join_lacks_zone(const struct cluster *cluster)
{
    const struct member *known = system_state_find_member(cluster->system, cluster->config.node);
    return known != NULL && known->zone.text[0] == '\0' &&
           cluster->config.self.zone.text[0] != '\0';
}

bool cluster_follows_system(const struct cluster *cluster)
{
    if (cluster_settings(cluster) == NULL)
        return false;
    if (!system_is_ours(cluster))
        return true;
    struct group_view view;
    group_view(cluster->system_replica->group, &view);
    return system_state_find_member(cluster->system, view.leader_node) != NULL;
}

/* Members that restart forget an address that they have not logged, and a migration logs none. If
 * they have moved too, only the contacts lead back to them. */
static bool is_in_touch(const struct cluster *cluster)
{
    return cluster_follows_system(cluster) && join_lists_this_boot(cluster);
}

bool cluster_needs_contacts(const struct cluster *cluster)
{
    const struct starting *starting = &cluster->starting;
    if (cluster->joining.in_touch || is_in_touch(cluster))
        return false;
    return cluster_settings(cluster) == NULL ||
           (starting->used_directory && starting->replaced_by == 0 &&
            cluster_now_ms(cluster) - starting->began_ms >= JOIN_FALLBACK_MS);
}

/* Only nodes that have the member list send gossip and unrequested watermarks, so the sender of
 * either becomes the preferred contact. */
void join_heard(struct cluster *cluster, uint64_t node, const struct message *message)
{
    const bool informed =
        message->kind == MESSAGE_GOSSIP ||
        (message->kind == MESSAGE_WATERMARK && message->watermark.kind == WATERMARK_REPORT);
    const uint64_t route =
        informed && cluster_needs_contacts(cluster) ? inquiry_route(cluster, node) : 0;
    if (route == 0)
        return;
    cluster->joining.informed = route;
    cluster->joining.informed_ms = cluster_now_ms(cluster);
}

/* After a large cluster restarts, most contacts know as little as this node, and plain rotation
 * would take many seconds. So one that has the member list gets most of the attempts. */
static uint64_t choose_contact(const struct cluster *cluster)
{
    const struct joining *joining = &cluster->joining;
    const uint64_t now_ms = cluster_now_ms(cluster);
    const uint64_t turn = now_ms / JOIN_REQUEST_MS;
    if (joining->informed == 0 || now_ms - joining->informed_ms >= INFORMED_MS)
        return joining->contacts[turn % joining->contact_count];
    return turn % INFORMED_TURNS != 0
               ? joining->informed
               : joining->contacts[turn / INFORMED_TURNS % joining->contact_count];
}

static void join_member(struct cluster *cluster, uint64_t from, const struct member *member,
                        bool needs_copy);

/* Sends JOIN unless the member list has this node's current details. */
static void announce(struct cluster *cluster)
{
    const struct member *self = &cluster->config.self;
    if (cluster_needs_contacts(cluster) && cluster->joining.contact_count > 0 &&
        !system_copy_coming(cluster))
        send_member(cluster, choose_contact(cluster), self, !cluster_follows_system(cluster));
    if (cluster_settings(cluster) == NULL || is_listed(cluster, self))
        return;
    const uint64_t node = cluster_system_leader(cluster);
    if (system_leads(cluster))
        join_member(cluster, cluster->config.node, self, false);
    else if (node != 0 && node != cluster->config.node)
        send_member(cluster, node, self, moves_system_replica_isolated(cluster));
}

void join_introduce(struct cluster *cluster, const struct cluster_event *event)
{
    if (cluster->started && event->link.what == MEMBERS_LINK_UP && cluster_has_capacity(cluster) &&
        cluster_settings(cluster) != NULL)
        send_member(cluster, event->link.node, &cluster->config.self,
                    moves_system_replica_isolated(cluster));
}

/* A founder has no contacts, and its replica may be removed before it has applied the settings. It
 * then pulls the state from the other founders, in turn. */
static void pull_from_founder(struct cluster *cluster)
{
    struct group_view view;
    group_view(cluster->system_replica->group, &view);
    if (!cluster->joining.in_touch || view.replica_count == 0)
        return;
    const uint64_t turn = cluster_now_ms(cluster) / JOIN_REQUEST_MS;
    const uint64_t node = view.replicas[turn % view.replica_count].node;
    if (node != cluster->config.node)
        system_copy_request(cluster, node);
}

static void pull(struct cluster *cluster)
{
    const bool lost = moves_system_replica_isolated(cluster);
    if (system_is_ours(cluster) && !lost)
        return; /* the local replica is current */
    if (system_copy_resume(cluster))
        return;
    if (cluster_settings(cluster) == NULL) {
        if (lost)
            pull_from_founder(cluster);
        return;
    }
    /* Without a quorum, any node may have the newest state. */
    const uint64_t node = lost || !health_has_quorum(cluster, GROUP_SYSTEM)
                              ? moves_state_source(cluster)
                              : cluster_system_leader(cluster);
    if (node != 0 && node != cluster->config.node)
        system_copy_request(cluster, node);
}

void join_add_contact(struct cluster *cluster, uint64_t node)
{
    struct joining *joining = &cluster->joining;
    CHECK(joining->member_count == joining->contact_count && joining->member_count < CONTACTS_MAX);
    joining->contacts[joining->member_count++] = node;
    joining->contact_count++;
}

void join_forget_contacts(struct cluster *cluster)
{
    cluster->joining.in_touch = true;
}

void join_list_changed(struct cluster *cluster)
{
    cluster->joining.dial_due = true;
}

void join_pull_soon(struct cluster *cluster)
{
    cluster->joining.due_ms = 0;
}

enum status join_begin(struct cluster *cluster, const struct cluster_event *event)
{
    CHECK(event->join.count <= CONTACTS_MAX);
    struct joining *joining = &cluster->joining;
    const uint32_t capacity = CONTACTS_MAX - event->join.count;
    /* The event's contacts take priority. */
    if (joining->member_count > capacity)
        joining->member_count = capacity;
    joining->contact_count = joining->member_count;
    for (uint32_t i = 0; i < event->join.count; i++)
        joining->contacts[joining->contact_count++] = event->join.contacts[i];
    joining->informed = 0;
    return starts_set_contacts(cluster, event);
}

void join_tick(struct cluster *cluster)
{
    last_addresses_dial(cluster);
    system_copy_tick(cluster);
    if (!cluster->joining.in_touch && is_in_touch(cluster)) {
        cluster->joining.in_touch = true;
        cluster->joining.dial_due = true; /* switch from contacts to members */
    }
    if (cluster->joining.dial_due && cluster_has_capacity(cluster)) {
        cluster->joining.dial_due = false;
        membership_list(cluster);
        inquiry_list_changed(cluster);
    }
    const uint64_t now_ms = cluster_now_ms(cluster);
    if (now_ms < cluster->joining.due_ms)
        return;
    cluster->joining.due_ms = now_ms + JOIN_REQUEST_MS;
    if (cluster->stopping) {
        pull(cluster); /* accepted actions may be waiting for a rollout's decision */
        return;
    }
    announce(cluster);
    pull(cluster);
}

/* --- Handling join requests ------------------------------------------------------------------- */

static void refuse(struct cluster *cluster, uint64_t node, enum status status)
{
    cluster_send(cluster, node,
                 &(struct message){.kind = MESSAGE_REFUSED, .refused = {.status = status}});
}

/* Proposes JOIN or MEMBER. A JOIN is checked against the applied list, so it waits for earlier
 * changes. MEMBER records are pipelined, because after a full restart every member needs one before
 * it is sent the state. A skipped request is retried by its sender. */
static void log_member(struct cluster *cluster, const struct member *member, enum record_kind kind)
{
    const uint64_t applied = group_applied(cluster->system_replica->group);
    struct joining *joining = &cluster->joining;
    if (joining->index <= applied)
        joining->proposed = 0;
    const bool waits =
        kind == RECORD_JOIN ? joining->index > applied : joining->proposed == NODES_MAX;
    if (waits || cluster->levels.index > applied)
        return;
    uint8_t body[BODY_BYTES_MAX];
    const struct record record = {
        .kind = kind,
        .body = body,
        .body_bytes = write_member(member, body),
    };
    if (replicas_propose(cluster, cluster->system_replica->group, &record, &joining->index) ==
        STATUS_OK)
        joining->proposed++;
}

/* The old process has certainly ended if the new one listens at its address. Otherwise wait for the
 * replacement timeout. */
static bool is_dead(const struct cluster *cluster, const struct member *known,
                    const struct member *next)
{
    return membership_gone(cluster, known->id) &&
           (strcmp(known->peer, next->peer) == 0 || planning_given_up(cluster, known->id));
}

/* Removes a dead member so that an empty node can take its name, unless ranges need its data for a
 * quorum: the old disk may merely be unmounted. Returns STATUS_OK if the node is to retry, or else
 * the refusal. */
static enum status replace_dead(struct cluster *cluster, const struct member *member)
{
    const uint64_t applied = group_applied(cluster->system_replica->group);
    for (uint32_t i = 0; i < system_state_members(cluster->system); i++) {
        const struct member *known = system_state_member(cluster->system, i);
        if (!name_equal(&known->name, &member->name) || !is_dead(cluster, known, member))
            continue;
        const enum status spare = cluster_check_spare(cluster, &known->id, 1);
        if (spare == STATUS_FULL)
            return STATUS_NOT_LEADER;
        if (spare == STATUS_OK && cluster->joining.index <= applied)
            (void)member_states_log(cluster, known->id, MEMBER_STATE_REMOVED,
                                    &cluster->joining.index);
        return STATUS_OK;
    }
    return STATUS_CONFLICT;
}

static void enter(struct cluster *cluster, const struct member *member)
{
    const enum status level = level_admits(cluster, member);
    if (level == STATUS_NOT_FOUND)
        return; /* its level is unknown; the node retries */
    if (level != STATUS_OK) {
        refuse(cluster, member->id, level);
        return;
    }
    if (system_state_find_member(cluster->system, member->id) != NULL) {
        log_member(cluster, member, RECORD_MEMBER);
        return;
    }
    const enum status admitted = system_state_admits(cluster->system, member);
    const enum status refusal =
        admitted == STATUS_CONFLICT ? replace_dead(cluster, member) : admitted;
    if (admitted == STATUS_OK)
        log_member(cluster, member, RECORD_JOIN);
    else if (refusal != STATUS_OK)
        refuse(cluster, member->id, refusal);
}

static void pass_on(struct cluster *cluster, const struct member *member, bool needs_copy)
{
    const uint64_t node = cluster_system_leader(cluster);
    if (node != 0 && node != member->id && node != cluster->config.node)
        send_member(cluster, node, member, needs_copy);
}

/* A member usually gets the state once that lists its boot, so that it starts with a current one.
 * That cannot happen without a quorum of the system group, or if the only detour from here to its
 * leader is the member itself. Its ranges and its peers still need the state, so it then gets one
 * that lacks its boot. */
static bool may_receive_copy(struct cluster *cluster, const struct member *member)
{
    if (is_listed(cluster, member))
        return true;
    if (system_state_find_member(cluster->system, member->id) == NULL)
        return false;
    const uint64_t since_ms = level_heard(cluster, member->id, member->boot)->since_ms;
    return !health_has_quorum(cluster, GROUP_SYSTEM) ||
           cluster_now_ms(cluster) - since_ms >= timeouts_extend(&cluster->timeouts, LISTED_MS, 4);
}

/* Handles a request to add or update a member. `from` is that member or a forwarder. */
static void join_member(struct cluster *cluster, uint64_t from, const struct member *member,
                        bool needs_copy)
{
    const bool own = from == member->id;
    if (own) {
        last_addresses_heard(cluster, member);
        inquiry_introduced(cluster, member);
    }
    if (!cluster->started)
        return;
    if (cluster_settings(cluster) == NULL ||
        (!own && system_state_find_member(cluster->system, from) == NULL))
        return;
    /* Ignore a delayed request from an earlier boot. */
    const struct member *known = system_state_find_member(cluster->system, member->id);
    if (known != NULL && known->boot > member->boot)
        return;
    const bool holds = system_is_ours(cluster), leads = holds && system_leads(cluster);
    const bool recorded = holds && is_listed(cluster, member);
    const bool gets_copy = needs_copy && (holds || own) && may_receive_copy(cluster, member);
    /* The quorum may be missing because this member restarted at a new address. Then there is no
     * leader to record it, so every node dials it. */
    if (leads || recorded || gets_copy || (own && known != NULL && known->boot < member->boot))
        dial(cluster, member);
    if (gets_copy) {
        level_advertise(cluster, member->id);
        system_copy_send(cluster, member->id, &(struct system_pull_message){0});
    }
    if (recorded)
        return;
    if (leads)
        enter(cluster, member);
    else if (own)
        pass_on(cluster, member, needs_copy && !gets_copy);
}

void join_pulled(struct cluster *cluster, uint64_t from, const struct system_pull_message *wanted)
{
    if (!wanted->changes || !system_changes_send(cluster, from, wanted->have))
        system_copy_send(cluster, from, wanted);
}

/* A node of the previous release omits the zone and the public address until it knows the level.
 * They then keep their values. */
static bool read_member(const struct cluster *cluster, const struct join_message *message,
                        struct member *ret_member, bool *ret_needs_copy)
{
    struct reader reader;
    reader_init(&reader, message->member, message->bytes);
    if (!member_decode(ret_member, &reader))
        return false;
    const struct member *known = system_state_find_member(cluster->system, ret_member->id);
    if (known != NULL) {
        ret_member->zone = known->zone;
        memcpy(ret_member->public, known->public, sizeof known->public);
    }
    if ((!reader_done(&reader) && !zone_decode(&ret_member->zone, &reader)) ||
        (!reader_done(&reader) && !public_decode(ret_member, &reader)))
        return false;
    *ret_needs_copy = reader_done(&reader);
    return (*ret_needs_copy || take_u8(&reader) == 1) && reader_done(&reader);
}

void join_received(struct cluster *cluster, uint64_t from, const struct join_message *message)
{
    struct member member;
    bool needs_copy;
    if (from != 0 && read_member(cluster, message, &member, &needs_copy))
        join_member(cluster, from, &member, needs_copy);
}

void join_refused(struct cluster *cluster, const struct refused_message *message)
{
    if (cluster_settings(cluster) != NULL || cluster->levels.left_out)
        return;
    const char *why = "the member limit is reached";
    if (message->status == STATUS_CONFLICT)
        why = "another member has the same name";
    else if (message->status == STATUS_NOT_LEADER)
        why =
            "ranges have no quorum without the old data of the member with this name: start it or "
            "their other voters with their data directories, or use cairnd --recover if those are "
            "lost";
    else if (message->status == STATUS_UNSUPPORTED)
        why = "the cluster's level is higher than this program supports";
    struct joining *joining = &cluster->joining;
    joining->refusal = why;
    joining->refusal_ms = cluster_now_ms(cluster);
    if (joining->refusal_ms < joining->refused_ms)
        return;
    joining->refused_ms = joining->refusal_ms + REFUSED_LOG_MS;
    cluster_note(cluster, NOTE_ERROR, "the cluster does not take this node in: %s", why);
}
