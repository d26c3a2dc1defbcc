/* cluster/values/level.h -- Operator commands that hold or raise the cluster's level
 * (cluster/step/nodes/level.h). The levels of features are in levels.h. */
#ifndef CAIRN_CLUSTER_VALUES_LEVEL_H
#define CAIRN_CLUSTER_VALUES_LEVEL_H

#include <stdint.h>

#include "cluster/base/bounds.h"

enum level_mode {
    LEVEL_WAIT = 0,  /* raise it once no node has restarted for a while */
    LEVEL_HOLD = 1,  /* do not raise it before `until_us` */
    LEVEL_RAISE = 2, /* raise it as soon as possible, excluding the listed nodes */
};

#define LEVEL_HELD_FOREVER UINT64_MAX

/* The newest command wins. Every node propagates it to all others. */
struct level_command {
    uint64_t stamp; /* HLC of the node that accepted the command; 0: no command */
    enum level_mode mode;
    uint32_t level;    /* RAISE: the target level; later levels are unaffected */
    uint64_t until_us; /* HOLD: physical time, or LEVEL_HELD_FOREVER */
    uint32_t without_count;
    uint64_t without[NODES_MAX]; /* RAISE: members to exclude if they hold the level back */
};

#endif
