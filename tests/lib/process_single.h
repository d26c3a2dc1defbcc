/* tests/lib/process_single.h -- A cmocka fixture for one node under load: a process, the players of
 * the hunt "field", and their clients.
 *
 * CAIRN_SEED determines delays and claims, but not the machine's timing. */
#ifndef CAIRN_TESTS_LIB_PROCESS_SINGLE_H
#define CAIRN_TESTS_LIB_PROCESS_SINGLE_H

#include "cluster/base/rng.h"
#include "tests/lib/process.h"
#include "tests/lib/process_load.h"
#include "tests/lib/process_players.h"

struct single {
    struct rng rng;
    struct process process; /* not started */
    struct players players;
    struct load load;
};

/* Prints the seed. `single` must not be moved afterwards. */
void single_init(struct single *single);
/* Kills the node and removes the folder. */
void single_fini(struct single *single);

int single_setup(void **state);
int single_teardown(void **state);

#endif
