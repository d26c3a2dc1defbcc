/* node/peers/seeds.h -- Seed addresses, at which a node looks for its cluster: `cluster.join`, with
 * each host name expanded to all of its addresses. One name may stand for all nodes, and gain
 * addresses while they start, so names are resolved again every second. A name whose lookup fails
 * keeps its last addresses.
 *
 * A node listens in one address family. Where a name has addresses in that family, those of the
 * other are optional: they are dialled too, but need not be reachable. One thread. */
#ifndef CAIRN_NODE_PEERS_SEEDS_H
#define CAIRN_NODE_PEERS_SEEDS_H

#include <stdint.h>

#include "cluster/base/bounds.h"

/* Entries of cluster.join, and the addresses that they expand to. */
#define SEEDS_MAX NODES_MAX

struct seed_list {
    uint32_t count;
    uint32_t optional;      /* the last this many addresses are optional */
    bool named;             /* an entry has a host name */
    const char *unresolved; /* an entry whose addresses are not known, or do not fit; NULL: none */
    /* Numeric and distinct. A name that could never be resolved stands for itself, so that its
     * link can say why. */
    char addresses[SEEDS_MAX][ADDRESS_LENGTH_MAX + 1];
};

struct seeds;

/* `entries` are valid peer addresses, at most SEEDS_MAX, and outlive the seeds. `listen` is this
 * node's numeric address. NULL: no memory. */
struct seeds *seeds_new(char *const *entries, uint32_t count, const char *listen);
/* Accepts NULL. */
void seeds_free(struct seeds *seeds);

/* Starts the lookups that are due and applies their answers. True: the list has changed. */
bool seeds_poll(struct seeds *seeds, uint64_t now_ms);

const struct seed_list *seeds_list(const struct seeds *seeds);

#endif
