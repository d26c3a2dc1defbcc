/* cluster/step/requests/router.h -- Who leads each range, as far as this node has heard.
 *
 * Terms order what is heard: a leader of a newer term is believed over one of an older,
 * whichever node says it. A hint may be wrong; a node that is asked by mistake says who leads, and
 * that costs a round trip.
 * One thread. */
#ifndef CAIRN_CLUSTER_STEP_REQUESTS_ROUTER_H
#define CAIRN_CLUSTER_STEP_REQUESTS_ROUTER_H

#include <stdint.h>

#include "cluster/base/bounds.h"

/* Zeros: nothing is known. */
struct router {
    struct route {
        uint64_t node; /* 0: not known */
        uint64_t term;
    } routes[RANGES_MAX];
};

/* The node leads the range in this term; 0 for a node or a term says nothing. */
void router_learn(struct router *router, uint32_t range, uint64_t node, uint64_t term);

/* Forgets the node if it is the recorded leader. The term stays, so hints of older terms are still
 * ignored. */
void router_forget(struct router *router, uint32_t range, uint64_t node);

/* 0: not known. */
uint64_t router_leader(const struct router *router, uint32_t range);
uint64_t router_term(const struct router *router, uint32_t range);

#endif
