/* tests/lib/process_gold.h -- The hunt "gold": treasures with a supply of three, claimed by many
 * players at all nodes at once while faults are injected. An unanswered claim is retried with the
 * same seq at another node.
 *
 * Any error fails the calling test. Not thread-safe. */
#ifndef CAIRN_TESTS_LIB_PROCESS_GOLD_H
#define CAIRN_TESTS_LIB_PROCESS_GOLD_H

#include <stdint.h>

#include "tests/lib/process_cluster.h"
#include "tests/lib/process_http.h"

#define GOLD_WANTERS   48
#define GOLD_SUPPLY    3
#define GOLD_TREASURES 4

struct gold {
    struct nodes *nodes;
    struct link links[GOLD_WANTERS];
    uint32_t treasure; /* the one being claimed; lower ones are settled */
};

void gold_init(struct gold *gold, struct nodes *nodes);
void gold_fini(struct gold *gold);

/* Starts the cluster, uploads the hunt and waits until it is active. Pair with gold_fini(). */
void gold_begin(struct gold *gold, struct nodes *nodes);

/* Uploads the hunt to a node, which must be listening. */
void gold_put(struct gold *gold, uint32_t number);

/* Waits until claims are judged. */
void gold_wait_open(struct gold *gold);

/* All players claim the current treasure at once; does not wait. */
void gold_want(struct gold *gold);

/* Checks that every claim gets the same result at each node and that the whole supply is awarded,
 * then moves on to the next treasure. */
void gold_settle(struct gold *gold);

#endif
