/* cluster/step/nodes/member_states.h -- Operator commands that drain, restore or remove a member.
 * A member's state is stored in the system log (RECORD_MEMBER_STATE), so any leader's plan follows
 * it (system/plan.h):
 *
 *   FULL <--> DRAINING  its replicas move away; it can then be stopped and removed
 *   FULL <--> PASSIVE   no node can hold its replicas, so only its leaderships move
 *   any  -->  REMOVED   permanent, and only when dead; its replicas are replaced at once
 *
 * A member is not removed while a range has no quorum without it, as it could never regain one. */
#ifndef CAIRN_CLUSTER_STEP_NODES_MEMBER_STATES_H
#define CAIRN_CLUSTER_STEP_NODES_MEMBER_STATES_H

#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/values/settings.h"

struct cluster;
struct cluster_event;

/* The newest command for each member that this node has proposed as the system group's leader. A
 * new one is checked against those unapplied: two drains may each be possible, but not both. */
struct member_commands {
    struct proposed_member_state {
        uint64_t node;
        enum member_state member_state;
        uint64_t index, term; /* of its record */
    } proposed[NODES_MAX];
};

/* Proposes the command on the system group's leader, and replies with DEFINED. */
void member_states_command(struct cluster *cluster, const struct cluster_event *event);

/* Proposes a member state. Returns false if Raft does not accept it. */
bool member_states_log(struct cluster *cluster, uint64_t node, enum member_state member_state,
                       uint64_t *ret_index);

#endif
