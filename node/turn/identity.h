/* node/turn/identity.h -- Who this node is, as its data directory remembers it: a random id that
 * goes with the data and not with the name, the number of its last start, and what a start is
 * judged by (cluster/step/nodes/start.h). Thinking thread.
 *
 * Numbers of starts rise, and never come again, whatever becomes of the directory: each is above
 * the last one and above the time, and has 20 random bits. Others take messages of a newer start
 * only, and with the node's id the number makes the nonces that messages are sealed with. */
#ifndef CAIRN_NODE_TURN_IDENTITY_H
#define CAIRN_NODE_TURN_IDENTITY_H

#include <stdint.h>

#include "cluster/base/status.h"
#include "cluster/cluster.h"
#include "node/store/store.h"

struct identity {
    uint64_t node;    /* random; above 0 */
    uint64_t boot;    /* of this start */
    uint64_t cluster; /* 0: not in one yet */
    uint64_t made_of; /* the cluster that this one was recovered from here; 0: it was not */
    struct cluster_directory directory;
    struct settings settings; /* of `cluster`, for a recovery; 0 ranges: not stored */
};

/* A random number above 0. STATUS_IO: the kernel has none to give. */
MUST_USE enum status identity_random(uint64_t *ret_number);

/* The number of a start at this physical time, behind one of that number; 0: there is none left. */
uint64_t identity_next_boot(uint64_t last, uint64_t now_us, uint64_t random);

/* Reads the identity, or makes one, and numbers this start; durable when it returns. The store is
 * freshly opened; ticket 0 is used. `has_groups`: the store holds some, so it must hold an identity
 * and belong to a cluster; a member may hold none. STATUS_CORRUPT: it does not, or what it holds is
 * malformed; STATUS_IO. */
MUST_USE enum status identity_load(struct identity *ret_identity, struct store *store,
                                   bool has_groups, uint64_t now_us);

/* Reads the identity of a directory that is in a cluster, without starting as that node. A cluster
 * of 0: it is in none. STATUS_CORRUPT; STATUS_IO. */
MUST_USE enum status identity_look(struct identity *ret_identity, struct store *store);

/* Adds to the turn that the node is the first one of a cluster that was recovered from its present
 * one. */
void identity_put_recovered(struct store *store, uint64_t cluster, uint64_t made_of);

/* Adds to the turn that founds a cluster, or joins one, that it is this one. */
void identity_put_cluster(struct store *store, uint64_t cluster);

/* Adds the cluster's settings to the turn, unless they are unknown (NULL) or stored already.
 * Without them, a recovery could not read the log of a range that has no snapshot. True: they were
 * added. */
bool identity_put_settings(struct identity *identity, struct store *store,
                           const struct settings *settings);

/* The number of the last durable write as others are told it: above 0, also where the store has
 * numbered none yet. */
uint64_t identity_last_write(const struct store *store);

/* Adds to the turn what EFFECT_REMEMBER says. */
void identity_remember(struct store *store, const struct effect *effect);

#endif
