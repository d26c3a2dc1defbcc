/* cluster/step/standings.h -- What operators want of members: to drain, to be members as before, to
 * be removed. From level 3 on. */
#ifndef CAIRN_CLUSTER_STEP_STANDINGS_H
#define CAIRN_CLUSTER_STEP_STANDINGS_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/values/settings.h"

struct cluster;
struct event;

/* The newest order for each member that this node has proposed as the system group's leader. An
 * order is checked against those that are not applied yet: two drains may each be possible, but not
 * both. */
struct standing_orders {
    struct proposed_standing {
        uint64_t node;
        enum standing standing;
        uint64_t index, term; /* of its record */
    } proposed[NODES_MAX];
};

/* The system group's leader logs it, and answers with DEFINED. */
void standings_ordered(struct cluster *cluster, const struct event *event);

/* Ranges have no majority without this member: what it holds may be all there is. */
bool standings_waited_for(const struct cluster *cluster, uint64_t node);

/* Logs it. False: not now. */
bool standings_log(struct cluster *cluster, uint64_t node, enum standing standing,
                   uint64_t *ret_index);

#endif
