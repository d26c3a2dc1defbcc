#include "cluster/step/replicas/grow.h"

#include <string.h>

#include "cluster/base/check.h"
#include "cluster/step/nodes/clocks.h"
#include "cluster/step/replicas/replicas.h"
#include "cluster/step/nodes/membership.h"
#include "cluster/step/replicas/moves.h"
#include "cluster/step/replicas/planning.h"
#include "cluster/step/state.h"
#include "cluster/step/nodes/system.h"
#include "cluster/system/reshape.h"

/* The backoff after a failed leadership transfer. */
#define SPREAD_AGAIN_MS 5000
/* A replica counts as reachable if it responded within this many heartbeats. */
#define HEARD_HEARTBEATS 3

/* How long a stopping node waits for its leadership transfers. */
#define HAND_OVER_MS 2000

/* A stopping leader gives up in time to step down and to reply before the process exits. */
#define GIVE_UP_MS (CLUSTER_STOP_MS - 2000)

/* --- Local replicas --------------------------------------------------------------------------- */

static enum status make_replica(struct cluster *cluster, uint32_t group, uint64_t number)
{
    const enum status added = replicas_add(cluster, group, number);
    if (added != STATUS_OK)
        return added;
    cluster_note(cluster, NOTE_INFO, "created a replica of %s (number %llu)",
                 cluster_group_name(cluster, group), (unsigned long long)number);
    if (group != GROUP_SYSTEM &&
        replicas_new_state(cluster, cluster->range_replicas[group]) != STATUS_OK)
        return STATUS_NO_MEMORY;
    if (group == GROUP_SYSTEM && system_replica_made(cluster) != STATUS_OK)
        return STATUS_NO_MEMORY;
    const struct hard_state nothing = {.replica = number};
    const struct group_turn turn = cluster_group_turn(cluster);
    return group_start(replicas_group(cluster, group), &turn, &nothing);
}

void grow_replicas_due(struct cluster *cluster)
{
    cluster->growing.replicas_due = true;
}

enum status grow_make_replicas(struct cluster *cluster)
{
    /* Drop removed replicas first: a new replica of the same group may be placed here. */
    if (cluster_settings(cluster) == NULL || !moves_drop(cluster))
        return STATUS_OK;
    const struct placement *placement = system_state_placement(cluster->system);
    for (uint32_t i = 0; i < placement->group_count; i++) {
        const uint32_t group = i + 1 == placement->group_count ? GROUP_SYSTEM : i;
        uint64_t number;
        if (!placement_find(placement, i, cluster->config.node, &number) ||
            placement_replica(placement, i, number)->leaving ||
            replicas_group(cluster, group) != NULL)
            continue;
        if (!cluster_has_capacity(cluster))
            return STATUS_OK; /* the next step continues */
        const enum status status = make_replica(cluster, group, number);
        if (status != STATUS_OK)
            return status;
    }
    cluster->growing.replicas_due = false;
    return STATUS_OK;
}

/* --- Configuration changes -------------------------------------------------------------------- */

static bool is_heard(const struct cluster *cluster, const struct group *group, uint64_t replica)
{
    const uint64_t heard_ms = group_heard_ms(group, replica);
    return heard_ms != 0 && cluster_raft_ms(cluster) - heard_ms <=
                                (uint64_t)HEARD_HEARTBEATS * cluster->timeouts.heartbeat_ms;
}

/* Returns true for a reachable, caught-up voter on another node whose clock is not skewed. */
static bool can_lead(const struct cluster *cluster, const struct group *group,
                     const struct replica *replica)
{
    return replica->role == REPLICA_VOTER && replica->node != cluster->config.node &&
           !clocks_skewed_node(cluster, replica->node) &&
           is_heard(cluster, group, replica->number) && group_caught_up(group, replica->number);
}

static void hand_to(struct cluster *cluster, struct group *group, uint64_t replica)
{
    const struct group_turn turn = cluster_group_turn(cluster);
    const enum status handed = group_transfer(group, &turn, replica);
    (void)handed; /* a failed transfer is retried */
}

/* Like hand_to(), and postpones the next attempt, unless this one only lacks an entry of the term.
 */
static void hand_to_with_backoff(struct cluster *cluster, struct group *group, uint64_t replica,
                                 uint64_t *after_ms)
{
    const struct group_turn turn = cluster_group_turn(cluster);
    if (group_transfer(group, &turn, replica) != STATUS_CONFLICT)
        *after_ms = cluster_now_ms(cluster) + SPREAD_AGAIN_MS;
}

static void look_at(const struct cluster *cluster, const struct group *group,
                    const struct group_view *view, uint32_t group_index,
                    struct reshape *ret_reshape)
{
    const struct placement *placement = system_state_placement(cluster->system);
    *ret_reshape = (struct reshape){
        .voters =
            placement_voters(cluster_replicas(cluster), placement_staying(placement, group_index)),
        .count = view->replica_count,
        .last = view->last_replica,
        .placed = &placement->groups[group_index],
    };
    for (uint32_t i = 0; i < view->replica_count; i++) {
        const struct replica *replica = &view->replicas[i];
        const uint64_t number = replica->number;
        const struct placed_replica *placed = placement_replica(placement, group_index, number);
        const bool leads = number == group_replica(group);
        ret_reshape->list[i] = (struct reshape_replica){
            .number = number,
            .role = replica->role,
            .stays =
                placed != NULL ? !placed->leaving : !placement_was_allocated(placement, number),
            .current =
                leads || (is_heard(cluster, group, number) && group_caught_up(group, number)),
            .dead = membership_gone(cluster, replica->node),
            .leads = leads,
            .can_lead = can_lead(cluster, group, replica),
        };
    }
}

/* Proposes the configuration that results from one reshape step. */
static void change(struct cluster *cluster, struct group *group, const struct group_view *view,
                   const struct placed *placed, const struct reshape_step *step)
{
    struct replica wanted[REPLICA_SET_MAX];
    uint32_t count = 0;
    for (uint32_t i = 0; i < view->replica_count; i++) {
        const bool named = view->replicas[i].number == step->replica;
        if (named && step->kind == RESHAPE_REMOVE)
            continue;
        wanted[count] = view->replicas[i];
        if (named)
            wanted[count].role = REPLICA_VOTER;
        count++;
    }
    for (uint32_t i = 0; i < placed->count && step->kind == RESHAPE_ADD; i++) {
        if (placed->list[i].number == step->replica)
            wanted[count++] = (struct replica){
                .number = step->replica, .node = placed->list[i].node, .role = REPLICA_LEARNER};
    }
    const struct group_turn turn = cluster_group_turn(cluster);
    const enum status changed = group_change(group, &turn, wanted, count);
    (void)changed; /* the next tick retries */
}

static uint32_t voters_of(const struct group_view *view)
{
    uint32_t voters = 0;
    for (uint32_t i = 0; i < view->replica_count; i++)
        voters += view->replicas[i].role == REPLICA_VOTER;
    return voters;
}

/* A fast path for the usual case, as a node may lead a thousand ranges. */
static bool is_as_placed(const struct cluster *cluster, const struct group_view *view,
                         uint32_t group_index)
{
    const struct placement *placement = system_state_placement(cluster->system);
    const uint32_t staying = placement_staying(placement, group_index);
    if (view->replica_count != placement->groups[group_index].count ||
        view->replica_count != staying)
        return false;
    for (uint32_t i = 0; i < view->replica_count; i++) {
        if (placement_replica(placement, group_index, view->replicas[i].number) == NULL)
            return false;
    }
    return voters_of(view) >= placement_voters(cluster_replicas(cluster), staying);
}

/* Returns true if the configuration already matches the placement and has enough voters. */
static bool reconfigure(struct cluster *cluster, struct group *group, const struct group_view *view,
                        uint32_t group_index)
{
    struct reshape reshape;
    if (is_as_placed(cluster, view, group_index))
        return true;
    look_at(cluster, group, view, group_index, &reshape);
    const struct reshape_step step = reshape_next(&reshape);
    switch (step.kind) {
    case RESHAPE_DONE:
        return true;
    case RESHAPE_WAIT:
        return false;
    case RESHAPE_HAND_OVER:
        hand_to(cluster, group, step.replica);
        return false;
    case RESHAPE_ADD:
    case RESHAPE_PROMOTE:
    case RESHAPE_REMOVE:
        change(cluster, group, view, reshape.placed, &step);
        return false;
    }
    UNREACHABLE();
}

/* --- Leaders ---------------------------------------------------------------------------------- */

/* Returns NULL if any replica may lead. */
static const struct replica *preferred_leader(const struct cluster *cluster,
                                              const struct group_view *view, uint32_t range)
{
    const struct placed_replica *leader =
        placement_leader(system_state_placement(cluster->system), range);
    for (uint32_t i = 0; i < view->replica_count && leader != NULL; i++) {
        if (view->replicas[i].number == leader->number)
            return &view->replicas[i];
    }
    return NULL;
}

static bool is_passive(const struct cluster *cluster, uint64_t node)
{
    const struct member *member = system_state_find_member(cluster->system, node);
    return member != NULL && member->member_state != MEMBER_STATE_FULL;
}

/* Transfers leadership at once, because the operator wants this node to lead nothing. */
static void stand_aside(struct cluster *cluster, struct group *group, const struct group_view *view)
{
    for (uint32_t i = 0; i < view->replica_count; i++) {
        const struct replica *replica = &view->replicas[i];
        if (!is_passive(cluster, replica->node) && can_lead(cluster, group, replica)) {
            hand_to(cluster, group, replica->number);
            return;
        }
    }
}

static void spread(struct cluster *cluster, struct range_replica *local,
                   const struct group_view *view)
{
    const uint64_t now_ms = cluster_now_ms(cluster);
    if (cluster->config.spread_after_ms == 0 || now_ms < local->spread_after_ms)
        return;
    const struct replica *preferred = preferred_leader(cluster, view, local->replica.number);
    if (preferred == NULL || !can_lead(cluster, local->replica.group, preferred))
        return;
    hand_to_with_backoff(cluster, local->replica.group, preferred->number, &local->spread_after_ms);
}

/* Transfers the system group's leadership to the preferred zone, once no request waits for it. */
static void lead_system_from_zone(struct cluster *cluster, struct group *group,
                                  const struct group_view *view)
{
    struct growing *growing = &cluster->growing;
    const uint64_t now_ms = cluster_now_ms(cluster);
    if (growing->system_term != view->term) {
        growing->system_term = view->term;
        growing->system_after_ms = now_ms + cluster->config.spread_after_ms;
    }
    if (cluster->config.spread_after_ms == 0 || now_ms < growing->system_after_ms ||
        planning_prefers(cluster, cluster->config.node) || !rollout_finished(cluster))
        return;
    for (uint32_t i = 0; i < view->replica_count; i++) {
        const struct replica *replica = &view->replicas[i];
        if (planning_prefers(cluster, replica->node) && can_lead(cluster, group, replica)) {
            hand_to_with_backoff(cluster, group, replica->number, &growing->system_after_ms);
            return;
        }
    }
}

void grow_lead(struct cluster *cluster, struct range_replica *local)
{
    local->spread_after_ms = cluster_now_ms(cluster) + cluster->config.spread_after_ms;
}

void grow_tick_group(struct cluster *cluster, const struct local_replica *replica)
{
    struct group *group = replica->group;
    if (!group_leads(group) || cluster_settings(cluster) == NULL)
        return;
    struct group_view view;
    group_view(group, &view);
    if (view.transferring || cluster->stopping || clocks_skewed(cluster))
        return;
    const bool done =
        reconfigure(cluster, group, &view, replicas_placement_index(cluster, replica->number));
    if (done && is_passive(cluster, cluster->config.node))
        stand_aside(cluster, group, &view);
    else if (done && replica->number == GROUP_SYSTEM)
        lead_system_from_zone(cluster, group, &view);
    else if (done)
        spread(cluster, cluster->range_replicas[replica->number], &view);
}

/* --- Stopping --------------------------------------------------------------------------------- */

/* Returns a replica that can take over the leadership, or NULL. */
static const struct replica *successor(const struct cluster *cluster, const struct group *group,
                                       const struct group_view *view)
{
    for (uint32_t i = 0; i < view->replica_count; i++) {
        if (can_lead(cluster, group, &view->replicas[i]))
            return &view->replicas[i];
    }
    return NULL;
}

void grow_transfer_leadership(struct cluster *cluster, struct group *group)
{
    struct group_view view;
    group_view(group, &view);
    if (view.role != GROUP_LEADER || view.transferring)
        return;
    const struct replica *next = successor(cluster, group, &view);
    if (next != NULL)
        hand_to(cluster, group, next->number);
}

static bool leads_with_successor(const struct cluster *cluster, const struct group *group)
{
    if (group_role(group) != GROUP_LEADER)
        return false;
    struct group_view view;
    group_view(group, &view);
    return view.transferring || successor(cluster, group, &view) != NULL;
}

static uint32_t hand_over_ms(const struct cluster *cluster)
{
    return timeouts_extend(&cluster->timeouts, HAND_OVER_MS, 4);
}

static bool has_waited_for_work(const struct cluster *cluster)
{
    return cluster_now_ms(cluster) - cluster->stopping_ms >= hand_over_ms(cluster) / 2;
}

bool grow_system_hand_over_due(const struct cluster *cluster)
{
    return cluster->stopping && (rollout_finished(cluster) || has_waited_for_work(cluster));
}

bool grow_hand_over_due(const struct cluster *cluster, const struct range_replica *local)
{
    if (!cluster->stopping || local->actions.in_flight > 0)
        return false;
    return actions_batched(&local->actions) == 0 || has_waited_for_work(cluster);
}

bool grow_gives_up(const struct cluster *cluster, uint32_t number)
{
    if (!cluster->stopping || cluster_now_ms(cluster) - cluster->stopping_ms < GIVE_UP_MS)
        return false;
    const struct group *group = replicas_group(cluster, number);
    return group != NULL && group_role(group) == GROUP_LEADER;
}

bool grow_handing_over(const struct cluster *cluster)
{
    if (!cluster->stopping ||
        cluster_now_ms(cluster) - cluster->stopping_ms >= hand_over_ms(cluster))
        return false;
    for (uint32_t i = 0; i <= cluster->range_end; i++) {
        const struct local_replica *replica = replicas_at(cluster, i);
        if (replica != NULL && leads_with_successor(cluster, replica->group))
            return true;
    }
    return false;
}
