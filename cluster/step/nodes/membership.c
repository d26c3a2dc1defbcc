#include "cluster/step/nodes/membership.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/base/little_endian.h"
#include "cluster/step/nodes/clocks.h"
#include "cluster/step/nodes/last_addresses.h"
#include "cluster/step/nodes/links.h"
#include "cluster/step/nodes/system.h"
#include "cluster/step/replicas/capacity.h"
#include "cluster/step/replicas/dispatch.h"
#include "cluster/step/replicas/replicas.h"
#include "cluster/step/requests/forward.h"
#include "cluster/step/state.h"

/* A stopping node gossips its departure for LEAVE_US: five rounds, to four members each. It begins
 * when its work is done, or after LEAVE_LATEST_MS. */
#define LEAVE_US        UINT64_C(100000)
#define LEAVE_LATEST_MS 3000

/* The sampling interval of the load figures in gossip. */
#define MEASURE_US UINT64_C(1000000)

/* A member that died before this node started is never heard from, and so never suspected. It
 * counts as dead after the longest suspicion timeout. */
#define MISSING_US UINT64_C(10000000)

/* Probe periods by which gossip must be overdue for its sender to count as silent. */
#define SILENT_PROBES 5

enum status membership_begin(struct cluster *cluster)
{
    struct membership *membership = &cluster->membership;
    const struct member *self = &cluster->config.self;
    struct members_config config = {
        .id = self->id,
        .boot = self->boot,
        .details = {.name = self->name},
        .members_max = MEMBERS_MAX,
        .seed = cluster->config.seed,
    };
    memcpy(config.details.peer, self->peer, sizeof config.details.peer);
    memcpy(config.details.http, self->http, sizeof config.details.http);
    membership->members = members_new(&config);
    membership->output = malloc(sizeof *membership->output);
    if (membership->members == NULL || membership->output == NULL)
        return STATUS_NO_MEMORY;
    round_trip_begin(cluster);
    return STATUS_OK;
}

void membership_free(struct cluster *cluster)
{
    members_free(cluster->membership.members);
    free(cluster->membership.output);
}

/* --- Output of the failure detector ----------------------------------------------------------- */

static void *copy(struct cluster *cluster, const void *from, size_t bytes)
{
    void *to = arena_alloc(&cluster->arena, bytes);
    memcpy(to, from, bytes);
    return to;
}

/* The output is overwritten by the next call to members, but effects must last for the turn. */
static const struct rumour *copy_rumours(struct cluster *cluster)
{
    const struct members_output *output = cluster->membership.output;
    if (output->rumour_count == 0)
        return NULL;
    struct rumour *rumours =
        copy(cluster, output->rumours, output->rumour_count * sizeof output->rumours[0]);
    for (uint32_t i = 0; i < output->rumour_count; i++) {
        struct rumour *rumour = &rumours[i];
        if (rumour->details != NULL)
            rumour->details = copy(cluster, rumour->details, sizeof *rumour->details);
        if (rumour->hints != NULL)
            rumour->hints = copy(cluster, rumour->hints, sizeof *rumour->hints);
    }
    return rumours;
}

static void send_one(struct cluster *cluster, const struct members_send *send,
                     const struct rumour *rumours)
{
    struct gossip *gossip = copy(cluster, &send->message, sizeof *gossip);
    if (gossip->rumour_count > 0)
        gossip->rumours = rumours + (send->message.rumours - cluster->membership.output->rumours);
    if (gossip->buckets != NULL)
        gossip->buckets =
            copy(cluster, gossip->buckets, GOSSIP_BUCKETS * sizeof gossip->buckets[0]);
    cluster_send(cluster, send->to, &(struct message){.kind = MESSAGE_GOSSIP, .gossip = gossip});
    cluster->membership.sent++;
}

static const char *what_happened(const struct members_change *change)
{
    switch (change->after.liveness) {
    case LIVENESS_SUSPECT:
        return "is suspected";
    case LIVENESS_FAILED:
        return "failed";
    case LIVENESS_LEFT:
        return "left";
    default:
        break;
    }
    switch (change->before.liveness) {
    case LIVENESS_SUSPECT:
        return "is no longer suspected";
    case LIVENESS_FAILED:
    case LIVENESS_LEFT:
        return "is back";
    default:
        return "is alive";
    }
}

static void log_change(struct cluster *cluster, const struct members_change *change)
{
    struct members_view view;
    if (!members_find(cluster->membership.members, change->id, &view))
        return;
    const bool failed = change->after.liveness == LIVENESS_FAILED;
    cluster->membership.failures += failed;
    if (failed)
        dispatch_node_gone(cluster, change->id);
    cluster_note(cluster, failed ? NOTE_WARNING : NOTE_INFO, "node %s %s", view.details->name.text,
                 what_happened(change));
}

static bool is_gone(const struct members_view *view)
{
    return view->life.liveness == LIVENESS_FAILED || view->life.liveness == LIVENESS_LEFT;
}

/* Returns the member's index in `dialled`, or NODES_MAX. */
static uint32_t find_dialled(const struct membership *membership, uint64_t node)
{
    uint32_t i = 0;
    while (i < NODES_MAX && membership->dialled[i].node != node)
        i++;
    return i;
}

static bool is_missing(const struct membership *membership, const struct members_view *view)
{
    if (view->life.liveness != LIVENESS_UNHEARD)
        return false;
    const uint32_t at = find_dialled(membership, view->id);
    return at < NODES_MAX && membership->dialled[at].missing;
}

static void count_gone(struct cluster *cluster)
{
    struct membership *membership = &cluster->membership;
    membership->gone = 0;
    for (uint32_t i = 1; i < members_count(membership->members); i++) {
        const struct members_view view = members_at(membership->members, i);
        membership->gone += is_gone(&view) || is_missing(membership, &view);
    }
    /* Retry the actions that were forwarded to them. */
    if (membership->gone > 0)
        forward_node_gone(cluster);
}

static void carry_out(struct cluster *cluster)
{
    struct membership *membership = &cluster->membership;
    const struct members_output *output = membership->output;
    const struct rumour *rumours = copy_rumours(cluster);
    for (uint32_t i = 0; i < output->send_count; i++)
        send_one(cluster, &output->sends[i], rumours);
    for (uint32_t i = 0; i < output->change_count; i++)
        log_change(cluster, &output->changes[i]);
    if (output->change_count > 0)
        count_gone(cluster);
    if (members_usurped(membership->members) && !membership->usurped_logged) {
        membership->usurped_logged = true;
        cluster_note(cluster, NOTE_ERROR,
                     "another process runs as this node and started later: stop this one");
    }
}

/* --- Dialling --------------------------------------------------------------------------------- */

/* Dials a member's newest incarnation at the address from gossip, unless the member list has a
 * later boot. After a restart, last_addresses may be newer than both. */
static void follow(struct cluster *cluster, const struct member *member, struct dialled *dialled)
{
    if (member->id == cluster->config.node)
        return;
    struct members_view view;
    const bool heard = members_find(cluster->membership.members, member->id, &view) &&
                       view.life.boot > 0 && view.life.boot >= member->boot;
    const struct dialled wanted = {
        .node = member->id,
        .boot = heard ? view.life.boot : member->boot,
        .incarnation = heard ? view.life.incarnation : 0,
    };
    if (wanted.node == dialled->node && wanted.boot == dialled->boot &&
        wanted.incarnation == dialled->incarnation)
        return;
    dialled->node = wanted.node;
    dialled->boot = wanted.boot;
    dialled->incarnation = wanted.incarnation;
    const char *newer = last_addresses_after(cluster, member->id, wanted.boot);
    const char *known = heard ? view.details->peer : member->peer;
    links_dial(cluster, member->id, newer != NULL ? newer : known);
}

static void miss(struct cluster *cluster, const struct member *member, struct dialled *dialled)
{
    struct members_view view;
    if (dialled->missing || member->id == cluster->config.node ||
        cluster->now.monotonic_us - dialled->since_us < MISSING_US ||
        !members_find(cluster->membership.members, member->id, &view) ||
        view.life.liveness != LIVENESS_UNHEARD)
        return;
    dialled->missing = true;
    cluster->membership.failures++;
    cluster_note(cluster, NOTE_WARNING, "node %s has not been heard from since this node started",
                 member->name.text);
    count_gone(cluster);
}

static void follow_all(struct cluster *cluster)
{
    const uint32_t count = system_state_members(cluster->system);
    CHECK(count <= NODES_MAX);
    for (uint32_t i = 0; i < count; i++) {
        const struct member *member = system_state_member(cluster->system, i);
        struct dialled *dialled = &cluster->membership.dialled[i];
        if (dialled->node != member->id)
            *dialled = (struct dialled){.since_us = cluster->now.monotonic_us,
                                        .heard_us = cluster->now.monotonic_us};
        follow(cluster, member, dialled);
        miss(cluster, member, dialled);
    }
}

void membership_list(struct cluster *cluster)
{
    struct membership *membership = &cluster->membership;
    const uint32_t count = system_state_members(cluster->system);
    if (count == 0)
        return;
    struct members_listed *list = arena_alloc(&cluster->arena, count * sizeof *list);
    for (uint32_t i = 0; i < count; i++) {
        const struct member *member = system_state_member(cluster->system, i);
        list[i] = (struct members_listed){.id = member->id, .details = {.name = member->name}};
        memcpy(list[i].details.peer, member->peer, sizeof list[i].details.peer);
        memcpy(list[i].details.http, member->http, sizeof list[i].details.http);
    }
    if (members_list(membership->members, &cluster->now, list, count, membership->output) !=
        STATUS_OK)
        cluster_note(cluster, NOTE_WARNING,
                     "the membership table is full: gossip names too many nodes");
    carry_out(cluster);
    follow_all(cluster);
}

/* --- Gossip hints ----------------------------------------------------------------------------- */

void membership_count_actions(struct cluster *cluster, uint32_t count)
{
    cluster->membership.actions += count;
}

static void measure_work(struct cluster *cluster)
{
    struct membership *membership = &cluster->membership;
    const uint64_t now_us = cluster->now.monotonic_us;
    /* The first sample has no start time, and no actions either. */
    const uint64_t elapsed_us =
        membership->measured_us > 0 ? now_us - membership->measured_us : MEASURE_US;
    if (elapsed_us < MEASURE_US)
        return;
    membership->measured_us = now_us;
    const uint64_t actions = membership->actions - membership->actions_before;
    membership->actions_before = membership->actions;
    membership->actions_per_s = (uint32_t)(actions * 1000000 / elapsed_us);
    membership->shortages = capacity_local_shortages(cluster);
    membership->players = 0;
    for (uint32_t i = 0; i < cluster->range_end; i++) {
        const struct range_replica *local = cluster->range_replicas[i];
        if (local != NULL && local->state != NULL && group_leads(local->replica.group))
            membership->players += engine_players(range_state_engine(local->state));
    }
}

static void publish_hints(struct cluster *cluster)
{
    const struct membership *membership = &cluster->membership;
    struct member_hints hints = {
        .actions_per_s = membership->actions_per_s,
        .players = membership->players,
        .shortages = membership->shortages,
        .leads_system = system_leads(cluster),
    };
    memcpy(hints.release, cluster->config.release, sizeof hints.release);
    clocks_hint(cluster, &hints);
    for (uint32_t i = 0; i < cluster->range_end; i++) {
        const struct range_replica *local = cluster->range_replicas[i];
        if (local != NULL && group_leads(local->replica.group))
            hints.leads[i / 8] |= (uint8_t)(1U << i % 8);
    }
    members_set_hints(membership->members, &hints);
}

/* --- Events ----------------------------------------------------------------------------------- */

/* Announces the departure once the work is done or the handover has timed out. */
static void leave(struct cluster *cluster)
{
    struct membership *membership = &cluster->membership;
    const uint64_t stopping_ms = cluster_now_ms(cluster) - cluster->stopping_ms;
    const uint32_t latest_ms = timeouts_extend(&cluster->timeouts, LEAVE_LATEST_MS, 6);
    if (membership->left_us != 0 || (cluster_has_work(cluster) && stopping_ms < latest_ms))
        return;
    membership->left_us = cluster->now.monotonic_us;
    members_leave(membership->members);
}

bool membership_leaving(const struct cluster *cluster)
{
    const struct membership *membership = &cluster->membership;
    if (!cluster->started || !cluster->stopping)
        return false;
    if (membership->left_us != 0)
        return cluster->now.monotonic_us < membership->left_us + LEAVE_US;
    return members_live(membership->members) > 1;
}

void membership_tick(struct cluster *cluster)
{
    struct membership *membership = &cluster->membership;
    const uint64_t now_us = cluster->now.monotonic_us;
    round_trip_tick(cluster);
    if (!cluster->started || now_us < membership->tick_us)
        return;
    membership->tick_us = now_us + MEMBERS_TICK_US;
    if (cluster->stopping)
        leave(cluster);
    measure_work(cluster);
    clocks_tick(cluster);
    publish_hints(cluster);
    members_tick(membership->members, &cluster->now, membership->output);
    carry_out(cluster);
    follow_all(cluster);
}

uint64_t membership_next_us(const struct cluster *cluster)
{
    const uint64_t next_us = members_next_us(cluster->membership.members);
    return next_us > cluster->membership.tick_us ? next_us : cluster->membership.tick_us;
}

void membership_received(struct cluster *cluster, const struct cluster_event *event)
{
    struct membership *membership = &cluster->membership;
    if (!cluster->started)
        return;
    const struct members_sender sender = {event->received.node, event->received.boot};
    membership->received++;
    membership->received_us = cluster->now.monotonic_us;
    const uint32_t at = find_dialled(membership, sender.id);
    if (at < NODES_MAX) {
        membership->dialled[at].heard_us = cluster->now.monotonic_us;
        membership->dialled[at].disconnected = false;
    }
    members_receive(membership->members, &cluster->now, sender, event->received.message->gossip,
                    membership->output);
    carry_out(cluster);
}

void membership_link(struct cluster *cluster, const struct cluster_event *event)
{
    struct membership *membership = &cluster->membership;
    /* A link that is bypassed says nothing about its peer. */
    if (!cluster->started || (event->link.what != MEMBERS_LINK_UP &&
                              cluster_detour(cluster, event->link.node, MESSAGE_GOSSIP).via != 0))
        return;
    const uint32_t at = find_dialled(membership, event->link.node);
    if (at < NODES_MAX)
        membership->dialled[at].disconnected = event->link.what != MEMBERS_LINK_UP;
    members_link(membership->members, &cluster->now, event->link.node, event->link.what,
                 membership->output);
    carry_out(cluster);
}

/* --- Reading ---------------------------------------------------------------------------------- */

bool membership_gone(const struct cluster *cluster, uint64_t node)
{
    struct members_view view;
    if (system_state_removed(cluster->system, node))
        return true;
    return cluster->membership.gone > 0 && node != cluster->config.node &&
           members_find(cluster->membership.members, node, &view) &&
           (is_gone(&view) || is_missing(&cluster->membership, &view));
}

static bool is_disconnected(const struct membership *membership, uint64_t node)
{
    const uint32_t at = find_dialled(membership, node);
    return at < NODES_MAX && membership->dialled[at].disconnected;
}

bool membership_suspected(const struct cluster *cluster, uint64_t node)
{
    const struct membership *membership = &cluster->membership;
    if (node == cluster->config.node)
        return false;
    struct members_view view;
    return is_disconnected(membership, node) || membership_gone(cluster, node) ||
           (members_find(membership->members, node, &view) &&
            view.life.liveness == LIVENESS_SUSPECT);
}

bool cluster_boot_suspected(const struct cluster *cluster, uint64_t node, uint64_t boot)
{
    struct members_view view;
    return membership_suspected(cluster, node) ||
           (members_find(cluster->membership.members, node, &view) && view.life.boot > boot);
}

/* Every period brings an ack from some member, and each has its turn once per round. So a node is
 * silent after SILENT_PROBES periods without any gossip, or after a round more without its own. */
bool membership_silent(const struct cluster *cluster, uint64_t node)
{
    const struct membership *membership = &cluster->membership;
    const uint32_t at = find_dialled(membership, node);
    if (node == cluster->config.node || at == NODES_MAX)
        return false;
    const uint64_t now_us = cluster->now.monotonic_us;
    const uint64_t probe_us = UINT64_C(1000) * cluster->timeouts.probe_ms;
    const uint32_t peers = members_count(membership->members) - 1;
    return now_us - membership->received_us > SILENT_PROBES * probe_us ||
           now_us - membership->dialled[at].heard_us > (peers + SILENT_PROBES) * probe_us;
}

uint64_t membership_hint(const struct cluster *cluster, uint32_t group)
{
    const struct members *members = cluster->membership.members;
    for (uint32_t i = 1; i < members_count(members); i++) {
        const struct members_view view = members_at(members, i);
        if (view.routable && view.listed &&
            (group == GROUP_SYSTEM ? view.hints->leads_system
                                   : member_hints_lead(view.hints, group)))
            return view.id;
    }
    return 0;
}

void membership_hinted(const struct cluster *cluster,
                       bool (*trusts)(const struct cluster *cluster, uint64_t node),
                       struct range_set *ret_ranges)
{
    const struct members *members = cluster->membership.members;
    *ret_ranges = (struct range_set){0};
    for (uint32_t i = 1; i < members_count(members); i++) {
        const struct members_view view = members_at(members, i);
        if (!view.routable || !view.listed || !trusts(cluster, view.id))
            continue;
        for (size_t word = 0; word < RANGE_SET_WORDS; word++)
            ret_ranges->words[word] |= load_u64(&view.hints->leads[8 * word]);
    }
}

static uint32_t count_leads(const struct member_hints *hints)
{
    uint32_t leads = 0;
    for (uint32_t range = 0; range < RANGES_MAX; range++)
        leads += member_hints_lead(hints, range);
    return leads;
}

static void describe(const struct cluster *cluster, const struct member *member,
                     struct cluster_member *described)
{
    *described = (struct cluster_member){
        .id = member->id,
        .boot = member->boot,
        .name = member->name.text,
        .http = member->http,
        .peer = member->peer,
        .liveness = LIVENESS_SUSPECT,
        .member_state = member->member_state,
        .zone = member->zone.text,
        .public = member->public,
        .release = "",
        .disconnected = is_disconnected(&cluster->membership, member->id),
    };
    struct members_view view;
    if (!members_find(cluster->membership.members, member->id, &view))
        return;
    if (is_missing(&cluster->membership, &view))
        described->liveness = LIVENESS_FAILED;
    if (view.life.boot == 0)
        return;
    described->boot = view.life.boot;
    described->http = view.details->http;
    described->peer = view.details->peer;
    described->liveness = view.life.liveness;
    described->leads = is_gone(&view) ? 0 : count_leads(view.hints);
    described->release = view.hints->release;
    described->players = view.hints->players;
    described->actions_per_s = view.hints->actions_per_s;
    described->skewed = view.hints->skewed;
    described->measured = view.measured;
    described->clock_offset_us = view.clock_offset_us;
    described->clock_error_us = view.clock_error_us;
    if (member->id != cluster->config.node)
        return;
    described->measured = cluster->clocks.measured;
    described->clock_offset_us = -cluster->clocks.own.offset_us;
    described->clock_error_us = cluster->clocks.own.error_us;
}

uint32_t cluster_members(const struct cluster *cluster, struct cluster_member *list)
{
    if (cluster_settings(cluster) == NULL)
        return 0;
    const uint32_t count = system_state_members(cluster->system);
    for (uint32_t i = 0; i < count; i++)
        describe(cluster, system_state_member(cluster->system, i), &list[i]);
    return count;
}

void cluster_membership(const struct cluster *cluster, struct cluster_membership *ret_membership)
{
    const struct membership *membership = &cluster->membership;
    *ret_membership = (struct cluster_membership){
        .live = members_live(membership->members),
        .gone = membership->gone,
        .failures = membership->failures,
        .sent = membership->sent,
        .received = membership->received,
        .messages_refused = cluster->skewed_messages,
        .skew = cluster->clocks.skew.verdict,
        .clocks_apart = cluster->clocks.apart,
    };
}
