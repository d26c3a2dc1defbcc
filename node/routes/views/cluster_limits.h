/* node/routes/views/cluster_limits.h -- The limits that a cluster reaches with age, as finished
 * hunts accumulate. */
#ifndef CAIRN_NODE_ROUTES_VIEWS_CLUSTER_LIMITS_H
#define CAIRN_NODE_ROUTES_VIEWS_CLUSTER_LIMITS_H

#include "cluster/system/system_state.h"

#define CLUSTER_LIMITS 3

struct cluster_limits {
    struct {
        const char *resource; /* its public name */
        uint32_t used, max;
    } list[CLUSTER_LIMITS];
};

/* A deleted hunt does not count, although its slot is free only some epochs later. */
struct cluster_limits cluster_limits(const struct system_state *system);

#endif
