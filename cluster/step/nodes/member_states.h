/* cluster/step/nodes/member_states.h -- What operators want of members: to drain, to be members as
 * before, to be removed. From level 3 on. */
#ifndef CAIRN_CLUSTER_STEP_NODES_MEMBER_STATES_H
#define CAIRN_CLUSTER_STEP_NODES_MEMBER_STATES_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/values/settings.h"

struct cluster;
struct cluster_event;

/* The newest order for each member that this node has proposed as the system group's leader. An
 * order is checked against those that are not applied yet: two drains may each be possible, but not
 * both. */
struct member_commands {
    struct proposed_member_state {
        uint64_t node;
        enum member_state member_state;
        uint64_t index, term; /* of its record */
    } proposed[NODES_MAX];
};

/* The system group's leader logs it, and answers with DEFINED. */
void member_states_command(struct cluster *cluster, const struct cluster_event *event);

/* Ranges have no majority without this member: what it holds may be all there is. */
bool member_states_waited_for(const struct cluster *cluster, uint64_t node);

/* Logs it. False: not now. */
bool member_states_log(struct cluster *cluster, uint64_t node, enum member_state member_state,
                       uint64_t *ret_index);

#endif
