/* tests/lib/process_cluster.h -- A cluster of three real nodes: the first founds it and the others
 * join. They use addresses in 127/8 that no other test uses, so a node can restart on the same peer
 * port or another.
 *
 * Any error fails the calling test. Not thread-safe. */
#ifndef CAIRN_TESTS_LIB_PROCESS_CLUSTER_H
#define CAIRN_TESTS_LIB_PROCESS_CLUSTER_H

#include <stddef.h>
#include <stdint.h>

#include <jansson.h>

#include "tests/lib/process.h"
#include "tests/lib/process_players.h"

#define CLUSTER_NODES     3
#define CLUSTER_RANGES    8
#define CLUSTER_PEER_PORT 7900

/* The founder's settings. */
#define CLUSTER_FOUNDS "{ found: true, ranges: 8, epoch_ms: 400, players_max: 20000 }"

struct nodes {
    struct process list[CLUSTER_NODES];
    struct process *all[CLUSTER_NODES]; /* pointers into `list` */
    char host[CLUSTER_NODES][32];
    const char *const *arguments; /* for all nodes, NULL-terminated; may be NULL. Borrowed */
};

void nodes_init(struct nodes *nodes);

/* Kills running nodes and removes the folders. Accepts a zeroed struct. */
void nodes_fini(struct nodes *nodes);

/* Starts a node without waiting. Port 0 picks any. */
void nodes_launch(struct nodes *nodes, uint32_t number, uint16_t peer_port);

/* The same, and waits for its ready line. */
void nodes_start(struct nodes *nodes, uint32_t number, uint16_t peer_port);

/* Starts all three at their original addresses, and waits until the cluster is healthy. */
void nodes_grow(struct nodes *nodes);

/* Waits until all nodes are ready and agree on three members at their current addresses, and on
 * three voters and a leader for each range. */
void nodes_wait_whole(struct nodes *nodes);

/* Returns the number of ranges that the node claims to lead. */
uint32_t nodes_led(struct nodes *nodes, uint32_t number);

/* Sends a GET and returns the JSON body, which the caller owns. If `ret_status` is NULL, the status
 * must be 200. */
json_t *nodes_get(struct nodes *nodes, uint32_t number, const char *target, int *ret_status);

/* Checks each node against the acknowledged claims, and that all have the same boards for one
 * complete epoch. */
void nodes_compare(struct nodes *nodes, struct players *players);

#endif
