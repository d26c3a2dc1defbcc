/* Stepping all groups of this node: ticks, finished writes, messages, and applying what is
 * committed.
 *
 * Work over all groups is a sweep that remembers its place: when the list of effects or the turn's
 * memory is full, the step ends with `more`, and EVENT_CONTINUE goes on from there. */
#include "cluster/step/replicas/groups.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/base/hash.h"
#include "cluster/step/requests/actions.h"
#include "cluster/step/nodes/clocks.h"
#include "cluster/step/requests/player_commands.h"
#include "cluster/step/hunts/epochs.h"
#include "cluster/step/hunts/exchange.h"
#include "cluster/step/requests/forward.h"
#include "cluster/step/hunts/frozen.h"
#include "cluster/step/replicas/grow.h"
#include "cluster/step/snapshots/snapshot_recv.h"
#include "cluster/step/nodes/join.h"
#include "cluster/step/nodes/last_addresses.h"
#include "cluster/step/nodes/level.h"
#include "cluster/step/nodes/links.h"
#include "cluster/step/replicas/moves.h"
#include "cluster/step/hunts/pausing.h"
#include "cluster/step/replicas/planning.h"
#include "cluster/step/replicas/quiesce.h"
#include "cluster/step/reads/query.h"
#include "cluster/step/reads/scatter.h"
#include "cluster/step/hunts/rollout.h"
#include "cluster/step/nodes/secret.h"
#include "cluster/step/hunts/settle.h"
#include "cluster/step/snapshots/snapshots.h"
#include "cluster/step/nodes/starting.h"
#include "cluster/step/state.h"
#include "cluster/step/snapshots/snapshot_send.h"
#include "cluster/step/nodes/system.h"

/* A replica that has nothing gets the log only where that is far shorter than what a group keeps in
 * memory: judging all of it again would hold up the claims of other ranges. */
#define WHOLE_LOG_PART 8

bool group_leads(const struct group *group)
{
    return group_role(group) == GROUP_LEADER && group_ready_to_lead(group);
}

struct range_replica *cluster_range_replica(const struct cluster *cluster, uint32_t range)
{
    return range < cluster->range_end ? cluster->range_replicas[range] : NULL;
}

struct local_replica *groups_at(const struct cluster *cluster, uint32_t place)
{
    if (place == cluster->range_end)
        return cluster->system_replica;
    return cluster->range_replicas[place] != NULL ? &cluster->range_replicas[place]->replica : NULL;
}

struct local_replica *groups_replica(const struct cluster *cluster, uint32_t number)
{
    if (number == GROUP_SYSTEM)
        return cluster->system_replica;
    struct range_replica *local = cluster_range_replica(cluster, number);
    return local != NULL ? &local->replica : NULL;
}

struct group *groups_find(const struct cluster *cluster, uint32_t number)
{
    const struct local_replica *replica = groups_replica(cluster, number);
    return replica != NULL ? replica->group : NULL;
}

enum status groups_propose(struct cluster *cluster, struct group *group,
                           const struct record *record, uint64_t *ret_index)
{
    struct record logged = *record;
    if (logged.rules == 0)
        logged.rules = cluster_level(cluster);
    if (logged.stamp == 0)
        logged.stamp = hlc_now(&cluster->hlc, cluster->now.physical_us);
    logged.uncertainty_us = cluster->now.uncertainty_us;
    const size_t bytes = record_bytes(&logged);
    if (bytes > ENTRY_BYTES_MAX)
        return STATUS_TOO_LARGE;
    uint8_t *block = group_block((uint32_t)bytes);
    if (block == NULL)
        return STATUS_NO_MEMORY;
    const enum status encoded = record_encode(&logged, block, bytes);
    CHECK(encoded == STATUS_OK);
    const struct group_turn turn = cluster_group_turn(cluster);
    const enum status proposed = group_propose(group, &turn, block, (uint32_t)bytes, ret_index);
    if (proposed == STATUS_OK)
        cluster->proposed_bytes += bytes;
    return proposed;
}

void groups_free_range(struct range_replica *local)
{
    if (local == NULL)
        return;
    actions_free(&local->actions);
    proposals_free(local);
    group_free(local->replica.group);
    range_state_free(local->state);
    range_state_free(local->restored);
    free(local);
}

void groups_free_system(struct local_replica *replica)
{
    if (replica != NULL)
        group_free(replica->group);
    free(replica);
}

void groups_free(struct cluster *cluster)
{
    for (uint32_t i = 0; i < cluster->range_end; i++)
        groups_free_range(cluster->range_replicas[i]);
    groups_free_system(cluster->system_replica);
}

/* Its place on this node. NULL: no memory. */
static struct local_replica *make_place(struct cluster *cluster, uint32_t number)
{
    if (number == GROUP_SYSTEM) {
        cluster->system_replica = calloc(1, sizeof *cluster->system_replica);
        return cluster->system_replica;
    }
    struct range_replica *local = calloc(1, sizeof *local);
    if (local == NULL)
        return NULL;
    actions_init(&local->actions);
    cluster->range_replicas[number] = local;
    if (number >= cluster->range_end)
        cluster->range_end = number + 1;
    return &local->replica;
}

enum status groups_add(struct cluster *cluster, uint32_t number, uint64_t replica)
{
    const uint64_t seeds[3] = {cluster->config.seed, cluster->config.node, number};
    const struct group_config config = {
        .group = number,
        .replica = replica,
        .seed = (uint32_t)hash_bytes(seeds, sizeof seeds),
        .tail_bytes_max = cluster->config.tail_bytes_max,
        .whole_log_max = cluster->config.tail_bytes_max / WHOLE_LOG_PART,
        .flow = &cluster->flow,
    };
    struct group *group = group_new(&config);
    if (group == NULL)
        return STATUS_NO_MEMORY;
    struct local_replica *place = make_place(cluster, number);
    if (place == NULL) {
        group_free(group);
        return STATUS_NO_MEMORY;
    }
    place->number = number;
    place->group = group;
    return STATUS_OK;
}

static uint32_t founding_level(const struct cluster_event *event)
{
    return event->found.level != 0 ? event->found.level : RULES_NEWEST;
}

/* The founding record, the second entry of the system group's log. */
static uint8_t *found_record(struct cluster *cluster, const struct cluster_event *event,
                             uint32_t *ret_bytes)
{
    uint8_t *body = arena_take(&cluster->arena, FOUND_BYTES_MAX);
    struct writer writer;
    writer_init(&writer, body, FOUND_BYTES_MAX);
    found_encode(event->found.settings, event->found.members, event->found.count, &writer);
    CHECK(writer_ok(&writer));
    const struct record record = {
        .kind = RECORD_FOUND,
        .rules = founding_level(event),
        /* The same bytes on every founding node, so not the stamp of any of them. */
        .stamp = epoch_start(event->found.settings->first_epoch, event->found.settings->epoch_ms),
        .body = body,
        .body_bytes = writer.used,
    };
    const size_t bytes = record_bytes(&record);
    uint8_t *data = arena_take(&cluster->arena, bytes);
    const enum status encoded = record_encode(&record, data, bytes);
    CHECK(encoded == STATUS_OK);
    *ret_bytes = (uint32_t)bytes;
    return data;
}

/* Replica numbers at the founding: 1 up, members of a group next to each other. */
static uint32_t founding_replicas(const struct cluster_event *event, uint64_t place,
                                  struct replica replicas[REPLICAS_MAX])
{
    const uint32_t count = event->found.count;
    for (uint32_t i = 0; i < count; i++) {
        replicas[i] = (struct replica){
            .number = place * count + i + 1,
            .node = event->found.members[i].id,
            .role = REPLICA_VOTER,
        };
    }
    return count;
}

static enum status found_group(struct cluster *cluster, const struct cluster_event *event,
                               uint32_t number, const struct log_entry *first_command)
{
    struct replica replicas[REPLICAS_MAX];
    const uint32_t ranges = event->found.settings->ranges;
    const uint32_t place = number == GROUP_SYSTEM ? ranges : number;
    const uint32_t count = founding_replicas(event, place, replicas);
    uint64_t ours = 0;
    for (uint32_t i = 0; i < count; i++) {
        if (replicas[i].node == cluster->config.node)
            ours = replicas[i].number;
    }
    CHECK(ours != 0);
    const enum status added = groups_add(cluster, number, ours);
    if (added != STATUS_OK)
        return added;
    const struct group_turn turn = cluster_group_turn(cluster);
    group_found(groups_find(cluster, number), &turn, replicas, count, first_command);
    return STATUS_OK;
}

enum status groups_found(struct cluster *cluster, const struct cluster_event *event)
{
    CHECK(cluster_settings(cluster) == NULL);
    CHECK(cluster->system_replica == NULL);
    CHECK(settings_valid(event->found.settings));
    CHECK(event->found.count >= 1 && event->found.count <= REPLICAS_MAX);
    struct log_entry founding = {.term = 1, .type = ENTRY_COMMAND};
    founding.data = found_record(cluster, event, &founding.bytes);

    enum status status = found_group(cluster, event, GROUP_SYSTEM, &founding);
    for (uint32_t i = 0; i < event->found.settings->ranges && status == STATUS_OK; i++) {
        /* A founding of a thousand ranges is one write; the list is made for it. */
        CHECK(effects_capacity(cluster->effects, 2));
        status = found_group(cluster, event, i, NULL);
    }
    last_addresses_found(cluster, event->found.members, event->found.count);
    level_mark(cluster, founding_level(event));
    join_forget_contacts(cluster);
    starts_founded(cluster);
    return status;
}

enum status groups_start_one(struct cluster *cluster, const struct local_replica *replica)
{
    const struct group_turn turn = cluster_group_turn(cluster);
    return group_start(replica->group, &turn, &replica->hard_state);
}

void groups_receive(struct cluster *cluster, const struct group_message *message)
{
    struct group *group = groups_find(cluster, message->group);
    if (group == NULL || !cluster->started)
        return;
    const struct group_turn turn = cluster_group_turn(cluster);
    group_receive(group, &turn, message);
}

void groups_log_read(struct cluster *cluster, const struct cluster_event *event)
{
    struct group *group = groups_find(cluster, event->log_read.group);
    if (group == NULL)
        return;
    const struct group_turn turn = cluster_group_turn(cluster);
    group_log_read(group, &turn, event->log_read.first, event->log_read.entries,
                   event->log_read.count);
}

void groups_sweep(struct cluster *cluster, enum sweep_kind kind)
{
    struct sweep *sweep = &cluster->sweeps[kind];
    /* One that is under way goes on to its end and is then done once more from the beginning. */
    if (sweep->active)
        sweep->again = true;
    sweep->active = true;
}

/* What was put into the log in an earlier term may be lost: it is looked at afresh. */
static void enter_term(struct cluster *cluster, struct range_replica *local)
{
    const uint64_t term = group_term(local->replica.group);
    if (local->logged.term == term)
        return;
    local->logged = (struct range_term){.term = term};
    grow_lead(cluster, local);
}

static void tick_group(struct cluster *cluster, struct group *group)
{
    const struct group_turn turn = cluster_group_turn(cluster);
    group_set_passive(group, clocks_skewed(cluster));
    group_tick(group, &turn);
}

void groups_node_gone(struct cluster *cluster, uint64_t node)
{
    quiesce_wake(cluster);
    for (uint32_t place = 0; place <= cluster->range_end; place++) {
        const struct local_replica *replica = groups_at(cluster, place);
        if (replica != NULL)
            group_node_gone(replica->group, cluster_now_ms(cluster), node);
    }
}

static void tick_range(struct cluster *cluster, struct range_replica *local)
{
    tick_group(cluster, local->replica.group);
    enter_term(cluster, local);
    if (local->state == NULL || !group_leads(local->replica.group))
        return;
    epochs_tick_range(cluster, local);
    settle_tick_range(cluster, local);
    rollout_tick_range(cluster, local);
    pausing_tick_range(cluster, local);
    corrections_tick_range(cluster, local);
    grow_tick_group(cluster, &local->replica);
    /* What was accepted is finished first. */
    if (clocks_skewed(cluster) || (cluster->stopping && actions_finished(&local->actions)))
        grow_hand_over(cluster, local->replica.group);
}

/* Once in a sweep: the system group, and what concerns the whole node. */
static void tick_node(struct cluster *cluster)
{
    forward_flush(cluster);
    stale_reads_tick(cluster);
    scatter_tick(cluster);
    player_commands_tick(cluster);
    if (cluster->system_replica != NULL) {
        tick_group(cluster, cluster->system_replica->group);
        system_enter_term(cluster);
        planning_tick(cluster);
        rollout_tick(cluster);
        secret_tick(cluster);
        grow_tick_group(cluster, cluster->system_replica);
        if (cluster->stopping || clocks_skewed(cluster))
            grow_hand_over(cluster, cluster->system_replica->group);
    }
    moves_tick(cluster);
    join_tick(cluster);
    links_tick(cluster);
    level_tick(cluster);
    exchange_tick(cluster);
    epochs_tick(cluster);
    frozen_tick(cluster);
    settle_tick(cluster);
    snapshots_tick(cluster);
    snapshot_recv_tick(cluster);
    snapshot_send_tick(cluster);
}

/* The part of a sweep that concerns one place: a range's, or the last one, with the system group
 * and the node. */
static void sweep_one(struct cluster *cluster, enum sweep_kind kind, uint32_t place)
{
    const struct group_turn turn = cluster_group_turn(cluster);
    const struct local_replica *replica = groups_at(cluster, place);
    const bool last = place == cluster->range_end;
    if (replica == NULL && !last)
        return;
    switch (kind) {
    case SWEEP_PERSISTED:
        if (replica != NULL)
            group_persisted(replica->group, &turn, cluster->persisted_ticket);
        break;
    case SWEEP_TICK:
        if (last)
            tick_node(cluster);
        else
            tick_range(cluster, cluster->range_replicas[place]);
        break;
    case SWEEP_FLUSH:
        if (last)
            forward_flush(cluster);
        else
            actions_flush(cluster, cluster->range_replicas[place]);
        break;
    case SWEEP_COUNT:
        UNREACHABLE();
    }
}

/* False: no room is left, and the sweep goes on in the next turn. */
static bool run_sweep(struct cluster *cluster, enum sweep_kind kind)
{
    struct sweep *sweep = &cluster->sweeps[kind];
    while (sweep->active) {
        for (; sweep->next <= cluster->range_end; sweep->next++) {
            if (!cluster_has_capacity(cluster))
                return false;
            sweep_one(cluster, kind, sweep->next);
        }
        sweep->next = 0;
        sweep->active = sweep->again;
        sweep->again = false;
        if (kind == SWEEP_TICK)
            quiesce_ticked(cluster);
    }
    return true;
}

static enum status apply_to_range(struct cluster *cluster, struct range_replica *local,
                                  uint64_t index, const struct log_entry *entry)
{
    struct range_applied applied;
    const enum status status =
        range_state_apply(local->state, index, entry, &cluster->arena, &applied);
    if (status != STATUS_OK)
        return status;
    hlc_restore(&cluster->hlc, range_state_last_hlc(local->state));
    rollout_applied_range(local, index);
    settle_applied(cluster, &applied);
    actions_applied(cluster, local, index, entry->term, &applied);
    proposals_applied(cluster, local, index, entry->term, &applied);
    return epochs_applied(cluster, local, &applied);
}

/* Applies what is committed in one group. A page that was answered in this step names its
 * definition, which what follows may free: that waits for the next turn. */
static enum status apply_group(struct cluster *cluster, const struct local_replica *replica)
{
    struct range_replica *local =
        cluster_range_replica(cluster, replica->number); /* NULL: the system group */
    const struct group_turn turn = cluster_group_turn(cluster);
    uint64_t index;
    struct log_entry entry;
    while (!cluster->page_answered && cluster_has_capacity(cluster) &&
           group_next_committed(replica->group, &turn, &index, &entry)) {
        quiesce_wake(cluster);
        const enum status status = local != NULL ? apply_to_range(cluster, local, index, &entry)
                                                 : system_apply(cluster, index, &entry);
        if (status != STATUS_OK)
            return status;
    }
    return STATUS_OK;
}

static enum status apply_all(struct cluster *cluster)
{
    if (cluster->system_replica != NULL) {
        enum status status = apply_group(cluster, cluster->system_replica);
        /* What was passed last may be a CHANGE, which is not applied by us. */
        if (status == STATUS_OK && !cluster->page_answered)
            status = system_applied(cluster, group_applied(cluster->system_replica->group));
        if (status != STATUS_OK)
            return status;
    }
    if (cluster_settings(cluster) == NULL)
        return STATUS_OK;
    for (uint32_t i = 0; i < cluster->range_end; i++) {
        struct range_replica *local = cluster->range_replicas[i];
        if (local == NULL)
            continue;
        if (group_has_committed(local->replica.group)) {
            const enum status status = apply_group(cluster, &local->replica);
            if (status != STATUS_OK)
                return status;
        }
        actions_check_term(cluster, local);
        proposals_check_term(cluster, local, WAITER_ANY);
    }
    return STATUS_OK;
}

static bool work_left(const struct cluster *cluster)
{
    for (int kind = 0; kind < SWEEP_COUNT; kind++) {
        if (cluster->sweeps[kind].active)
            return true;
    }
    if (cluster->system_replica != NULL && group_has_committed(cluster->system_replica->group))
        return true;
    if (cluster_settings(cluster) == NULL)
        return false;
    for (uint32_t i = 0; i < cluster->range_end; i++) {
        if (cluster->range_replicas[i] != NULL &&
            group_has_committed(cluster->range_replicas[i]->replica.group))
            return true;
    }
    return false;
}

enum status groups_work(struct cluster *cluster)
{
    for (int kind = 0; kind < SWEEP_COUNT; kind++) {
        if (!run_sweep(cluster, (enum sweep_kind)kind))
            break;
    }
    const enum status status = apply_all(cluster);
    if (status == STATUS_OK) {
        snapshots_work(cluster);
        snapshot_send_work(cluster);
    }
    cluster->effects->more = work_left(cluster);
    return status == STATUS_OK && cluster->growing.replicas_due ? grow_make_replicas(cluster)
                                                                : status;
}
