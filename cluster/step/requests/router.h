/* cluster/step/requests/router.h -- A cache of each range's leader.
 *
 * A hint with a newer term replaces an older one, whichever node it comes from. A wrong hint costs
 * one round trip for the redirect. Not thread-safe. */
#ifndef CAIRN_CLUSTER_STEP_REQUESTS_ROUTER_H
#define CAIRN_CLUSTER_STEP_REQUESTS_ROUTER_H

#include <stdint.h>

#include "cluster/base/bounds.h"

/* Zero-initialised means empty. */
struct router {
    struct route {
        uint64_t node; /* 0: unknown */
        uint64_t term;
    } routes[RANGES_MAX];
};

/* Records a hint. It is ignored if the node or the term is 0. */
void router_learn(struct router *router, uint32_t range, uint64_t node, uint64_t term);

/* Forgets the node if it is the recorded leader. The term stays, so older hints stay ignored. */
void router_forget(struct router *router, uint32_t range, uint64_t node);

/* Return 0 if unknown. */
uint64_t router_leader(const struct router *router, uint32_t range);
uint64_t router_term(const struct router *router, uint32_t range);

#endif
