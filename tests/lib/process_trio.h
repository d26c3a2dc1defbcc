/* tests/lib/process_trio.h -- A cmocka fixture for a cluster under load: three nodes, the players
 * of the hunt "field", and their clients.
 *
 * CAIRN_SEED determines delays and claims, but not the machine's timing. */
#ifndef CAIRN_TESTS_LIB_PROCESS_TRIO_H
#define CAIRN_TESTS_LIB_PROCESS_TRIO_H

#include <stdint.h>

#include "cluster/base/rng.h"
#include "tests/lib/process_cluster.h"
#include "tests/lib/process_load.h"

struct trio {
    struct rng rng;
    struct nodes nodes;
    struct players players;
    struct load load;
};

int trio_setup(void **state);
int trio_teardown(void **state);

/* Starts the cluster and uploads the hunt to any node. */
void trio_begin(struct trio *trio);

/* Sends claims to all nodes for `ms`. */
void trio_run(struct trio *trio, uint64_t ms);

/* The same until `more` further requests are answered; fails on timeout. */
void trio_run_until_answered(struct trio *trio, uint64_t more);

/* Gets every claim acknowledged, waits for a healthy cluster, checks it and prints statistics. */
void trio_compare(struct trio *trio);

#endif
