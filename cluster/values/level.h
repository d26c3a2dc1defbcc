/* cluster/values/level.h -- The next level, as nodes and operators speak of it
 * (step/nodes/level.c).
 */
#ifndef CAIRN_CLUSTER_VALUES_LEVEL_H
#define CAIRN_CLUSTER_VALUES_LEVEL_H

#include <stdint.h>

#include "cluster/base/bounds.h"

enum level_wish {
    LEVEL_WAIT = 0,  /* it rises when no node has been restarted for a while */
    LEVEL_HOLD = 1,  /* it does not, until `until_us` */
    LEVEL_RAISE = 2, /* it does as soon as it can, without the nodes that are named */
};

#define LEVEL_HELD_FOR_EVER UINT64_MAX

/* What an operator wants. The newest order counts, and every node tells it to all others. */
struct level_command {
    uint64_t stamp; /* when it was given, by the HLC of the node that took it; 0: never */
    enum level_wish wish;
    uint32_t level;    /* RAISE: which level; it says nothing of later ones */
    uint64_t until_us; /* HOLD: physical time, or LEVEL_HELD_FOR_EVER */
    uint32_t without_count;
    uint64_t without[NODES_MAX]; /* RAISE: members to exclude if they hold the level back */
};

#endif
