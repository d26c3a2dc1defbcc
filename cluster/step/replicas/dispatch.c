#include "cluster/step/replicas/dispatch.h"

#include "cluster/base/check.h"
#include "cluster/step/requests/actions.h"
#include "cluster/step/nodes/clocks.h"
#include "cluster/step/requests/player_commands.h"
#include "cluster/step/hunts/epochs.h"
#include "cluster/step/hunts/exchange.h"
#include "cluster/step/requests/forward.h"
#include "cluster/step/requests/join_quota.h"
#include "cluster/step/hunts/frozen.h"
#include "cluster/step/replicas/grow.h"
#include "cluster/step/snapshots/snapshot_recv.h"
#include "cluster/step/nodes/join.h"
#include "cluster/step/nodes/level.h"
#include "cluster/step/nodes/links.h"
#include "cluster/step/replicas/moves.h"
#include "cluster/step/hunts/pausing.h"
#include "cluster/step/replicas/planning.h"
#include "cluster/step/replicas/quiesce.h"
#include "cluster/step/reads/scatter.h"
#include "cluster/step/hunts/rollout.h"
#include "cluster/step/nodes/secret.h"
#include "cluster/step/hunts/settle.h"
#include "cluster/step/snapshots/purge.h"
#include "cluster/step/snapshots/snapshots.h"
#include "cluster/step/replicas/replicas.h"
#include "cluster/step/state.h"
#include "cluster/step/snapshots/snapshot_send.h"
#include "cluster/step/nodes/system.h"

void dispatch_message(struct cluster *cluster, const struct group_message *message)
{
    struct group *group = replicas_group(cluster, message->group);
    if (group == NULL || !cluster->started)
        return;
    const struct group_turn turn = cluster_group_turn(cluster);
    group_receive(group, &turn, message);
}

void dispatch_log_read(struct cluster *cluster, const struct cluster_event *event)
{
    struct group *group = replicas_group(cluster, event->log_read.group);
    if (group == NULL)
        return;
    const struct group_turn turn = cluster_group_turn(cluster);
    group_log_read(group, &turn, event->log_read.first, event->log_read.entries,
                   event->log_read.count);
}

void dispatch_sweep(struct cluster *cluster, enum sweep_kind kind)
{
    struct sweep *sweep = &cluster->sweeps[kind];
    /* A sweep in progress finishes and then runs once more. */
    if (sweep->active)
        sweep->again = true;
    sweep->active = true;
}

/* Proposals of an earlier term may be lost, so a new term forgets them. */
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

void dispatch_node_gone(struct cluster *cluster, uint64_t node)
{
    quiesce_wake(cluster);
    for (uint32_t place = 0; place <= cluster->range_end; place++) {
        const struct local_replica *replica = replicas_at(cluster, place);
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
    join_quota_tick_range(cluster, local);
    grow_tick_group(cluster, &local->replica);
    /* A stopping node finishes accepted actions before it transfers leadership. */
    if (clocks_skewed(cluster) || (cluster->stopping && actions_finished(&local->actions)))
        grow_transfer_leadership(cluster, local->replica.group);
}

/* Ticks the system group and the node-wide modules, once per sweep. */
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
            grow_transfer_leadership(cluster, cluster->system_replica->group);
    }
    moves_tick(cluster);
    join_tick(cluster);
    links_tick(cluster);
    level_tick(cluster);
    exchange_tick(cluster);
    epochs_tick(cluster);
    frozen_tick(cluster);
    settle_tick(cluster);
    purge_tick(cluster);
    snapshots_tick(cluster);
    snapshot_recv_tick(cluster);
    snapshot_send_tick(cluster);
}

/* Sweeps one position: a range or, at range_end, the system group and the node. */
static void sweep_one(struct cluster *cluster, enum sweep_kind kind, uint32_t place)
{
    const struct group_turn turn = cluster_group_turn(cluster);
    const struct local_replica *replica = replicas_at(cluster, place);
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

/* Returns false if the turn is full; the sweep resumes in the next one. */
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
    const struct engine *engine = range_state_engine(local->state);
    const enum status status =
        range_state_apply(local->state, index, entry, &cluster->arena, &applied);
    if (status != STATUS_OK)
        return status;
    hlc_restore(&cluster->hlc, range_state_last_hlc(local->state));
    /* Deleting a hunt replaces the engine (ranges/range_ended.h). */
    if (engine != range_state_engine(local->state) ||
        (applied.kind == RECORD_ERASE && !applied.ignored && applied.done.status == STATUS_OK))
        purge_note(&local->replica, range_state_open_epoch(local->state));
    rollout_applied_range(local, index);
    settle_applied(cluster, &applied);
    actions_applied(cluster, local, index, entry->term, &applied);
    proposals_applied(cluster, local, index, entry->term, &applied);
    return epochs_applied(cluster, local, &applied);
}

/* Applies a group's committed entries. A player page returned in this step points to a definition
 * that applying could free, so in that case it waits for the next turn. */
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
        /* The last entry may be a CHANGE, which Raft applies itself. */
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

enum status dispatch_work(struct cluster *cluster)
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
