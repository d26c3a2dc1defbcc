#include "cluster/step/nodes/member_states.h"

#include "cluster/base/check.h"
#include "cluster/step/hunts/rollout.h"
#include "cluster/step/nodes/membership.h"
#include "cluster/step/nodes/system.h"
#include "cluster/step/replicas/replicas.h"
#include "cluster/step/state.h"
#include "cluster/system/plan.h"

static bool is_pending(const struct cluster *cluster, const struct proposed_member_state *proposed)
{
    const struct group *group = cluster->system_replica->group;
    return proposed->term == group_term(group) && proposed->index > group_applied(group);
}

/* Returns the member's state once the leader's whole log is applied. */
static enum member_state member_state_of(const struct cluster *cluster, const struct member *member)
{
    for (uint32_t i = 0; i < NODES_MAX; i++) {
        const struct proposed_member_state *proposed = &cluster->member_commands.proposed[i];
        if (proposed->node == member->id && is_pending(cluster, proposed))
            return proposed->member_state;
    }
    return member->member_state;
}

static void note_proposed(struct cluster *cluster, uint64_t node, enum member_state member_state,
                          uint64_t index)
{
    struct proposed_member_state *slot = NULL;
    for (uint32_t i = 0; i < NODES_MAX && (slot == NULL || slot->node != node); i++) {
        struct proposed_member_state *proposed = &cluster->member_commands.proposed[i];
        if (proposed->node == node || !is_pending(cluster, proposed))
            slot = proposed;
    }
    if (slot == NULL)
        return; /* every slot has a pending command, one of them for a removed node */
    *slot = (struct proposed_member_state){.node = node,
                                           .member_state = member_state,
                                           .index = index,
                                           .term = group_term(cluster->system_replica->group)};
}

/* Counts the other live members that can hold replicas and, with `may_lead`, lead them. */
static uint32_t count_others(const struct cluster *cluster, uint64_t node, bool may_lead)
{
    uint32_t others = 0;
    for (uint32_t i = 0; i < system_state_members(cluster->system); i++) {
        const struct member *member = system_state_member(cluster->system, i);
        const enum member_state member_state = member_state_of(cluster, member);
        others += member->id != node &&
                  (member_state == MEMBER_STATE_FULL ||
                   (member_state == MEMBER_STATE_PASSIVE && !may_lead)) &&
                  !system_state_left_out(cluster->system, member->id) &&
                  !membership_gone(cluster, member->id);
    }
    return others;
}

/* Validates the command, and determines the resulting state. */
static enum status judge(const struct cluster *cluster, const struct member_command *command,
                         enum member_state *ret_member_state)
{
    const struct settings *settings = cluster_settings(cluster);
    if (cluster->stopping || settings == NULL || !system_leads(cluster) ||
        !rollout_has_capacity(cluster))
        return STATUS_NOT_LEADER;
    const struct member *member = system_state_find_member(cluster->system, command->node);
    if (member == NULL)
        return STATUS_NOT_FOUND;
    *ret_member_state = command->member_state;
    if (command->member_state == MEMBER_STATE_REMOVED && !membership_gone(cluster, command->node))
        return STATUS_CONFLICT;
    if (command->member_state == MEMBER_STATE_REMOVED)
        return cluster_check_spare(cluster, &command->node, 1);
    if (command->member_state != MEMBER_STATE_DRAINING ||
        member_state_of(cluster, member) == MEMBER_STATE_DRAINING)
        return STATUS_OK;
    if (cluster_replicas(cluster) < MOVED_REPLICAS_MIN)
        return placement_has_node(system_state_placement(cluster->system), command->node)
                   ? STATUS_FULL
                   : STATUS_OK;
    if (count_others(cluster, command->node, false) >= cluster_replicas(cluster))
        return STATUS_OK;
    /* With two remaining members only one votes, so leadership could not move. */
    *ret_member_state = MEMBER_STATE_PASSIVE;
    return command->forced && count_others(cluster, command->node, true) >= 2 ? STATUS_OK
                                                                              : STATUS_FULL;
}

static struct record write_command(uint64_t node, enum member_state member_state,
                                   uint8_t body[MEMBER_STATE_BYTES])
{
    struct writer writer;
    writer_init(&writer, body, MEMBER_STATE_BYTES);
    member_state_encode(node, member_state, &writer);
    CHECK(writer_ok(&writer));
    return (struct record){.kind = RECORD_MEMBER_STATE, .body = body, .body_bytes = writer.used};
}

void member_states_command(struct cluster *cluster, const struct cluster_event *event)
{
    const struct member_command *command = &event->member_state;
    enum member_state member_state = MEMBER_STATE_FULL;
    const enum status status = judge(cluster, command, &member_state);
    if (status != STATUS_OK) {
        rollout_refuse(cluster, command->request_id, status);
        return;
    }
    uint8_t body[MEMBER_STATE_BYTES];
    const struct record record = write_command(command->node, member_state, body);
    const uint64_t index = rollout_propose(cluster, command->request_id, &record);
    if (index != 0)
        note_proposed(cluster, command->node, member_state, index);
}

bool member_states_log(struct cluster *cluster, uint64_t node, enum member_state member_state,
                       uint64_t *ret_index)
{
    uint8_t body[MEMBER_STATE_BYTES];
    const struct record record = write_command(node, member_state, body);
    return replicas_propose(cluster, cluster->system_replica->group, &record, ret_index) ==
           STATUS_OK;
}
