/* tests/lib/process_fleet.h -- A cmocka fixture: a cluster of any number of real nodes, with the
 * players of the hunt "field". The first node founds it; the others know only its address. Peer
 * ports are fixed, on an address in 127/8 that no other test uses.
 *
 * Any error fails the calling test. Not thread-safe. */
#ifndef CAIRN_TESTS_LIB_PROCESS_FLEET_H
#define CAIRN_TESTS_LIB_PROCESS_FLEET_H

#include <stdint.h>

#include <jansson.h>

#include "cluster/base/bounds.h"
#include "cluster/base/rng.h"
#include "tests/lib/process_load.h"

struct fleet {
    struct process list[NODES_MAX];
    char names[NODES_MAX][8];
    uint32_t count;
    char host[32];
    const char *program; /* of nodes that are added from now on; NULL: this build's. Borrowed */
    const char *option;  /* one more argument of every start; NULL: none. Borrowed */
    bool under_load;     /* the players claim during every wait; requests stay in flight after it */
    struct rng rng;
    struct players players;
    struct load load;
};

int fleet_setup(void **state);
int fleet_teardown(void **state);

/* Starts a cluster with these members of the section `cluster` ("ranges: 8") on every node, and
 * waits until all nodes are ready. */
void fleet_found(struct fleet *fleet, uint32_t nodes, const char *settings);
/* Starts one more node, and waits until it is ready. */
void fleet_add(struct fleet *fleet, const char *settings);

/* Starts a node at its address; does not wait. */
void fleet_launch(struct fleet *fleet, uint32_t number);
void fleet_wait_ready(struct fleet *fleet, uint32_t number);
/* The same for every node. */
void fleet_launch_all(struct fleet *fleet);
void fleet_wait_all_ready(struct fleet *fleet);
/* kill -9 of every node that runs. */
void fleet_kill_all(struct fleet *fleet);
/* Stops the node with SIGTERM. */
void fleet_stop(struct fleet *fleet, uint32_t number);
/* Kills the node if it runs, and deletes its data directory. */
void fleet_wipe(struct fleet *fleet, uint32_t number);
/* Wipes the node and starts it under its old name; waits until it has its share again. */
void fleet_replace_disk(struct fleet *fleet, uint32_t number);
/* Stops the node with SIGTERM, starts it as `program` (NULL: this build's), and waits until it is
 * ready. */
void fleet_restart_as(struct fleet *fleet, uint32_t number, const char *program);

/* Returns the JSON body, which the caller owns, or NULL if it is not JSON. The status must be
 * `status`. */
json_t *fleet_request(struct fleet *fleet, uint32_t number, const char *method, const char *target,
                      const char *body, int status);
/* The same for a GET that must succeed. */
json_t *fleet_get(struct fleet *fleet, uint32_t number, const char *target);

/* Polls until the condition holds. */
void fleet_await(struct fleet *fleet, const char *what, bool (*condition)(struct fleet *fleet));
/* Conditions. No move is under way, and no node has two replicas more than another. */
bool fleet_is_balanced(struct fleet *fleet);
/* Every range has a node that reports itself as leader. */
bool fleet_is_led(struct fleet *fleet);

/* The players claim at the running nodes, until every claim is acknowledged. */
void fleet_play(struct fleet *fleet, uint64_t ms);
/* The same, but requests stay in flight, and `under_load` is set until the next fleet_play(). */
void fleet_begin_load(struct fleet *fleet, uint64_t ms);
/* Checks that the node reports everything that was acknowledged. */
void fleet_compare(struct fleet *fleet, uint32_t number);

#endif
