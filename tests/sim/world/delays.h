/* tests/sim/world/delays.h -- Latency checker: bounds how long players and ranges wait while the
 * cluster is healthy. A lost wake-up, a dropped forward or a failed leadership transfer violates no
 * safety property, since retries hide it, and shows only as delay.
 *
 * Time counts only while the same majority is healthy: up, not paused or stopping, with working
 * disks, with clocks close to all others, and with no link cut between any two of them. For a
 * range's leader that is a majority of its voters, by the configuration of each of its replicas.
 * For a reply it is a majority of all nodes, once every range has a voter on every node. */
#ifndef CAIRN_TESTS_SIM_WORLD_DELAYS_H
#define CAIRN_TESTS_SIM_WORLD_DELAYS_H

#include <stdint.h>

#include "cluster/values/effects.h"
#include "tests/sim/world/world.h"

struct world;
struct node;
struct delays;

struct delays *delays_new(const struct world *world);
void delays_free(struct delays *delays);

/* Record a request of `count` actions to a node, and the reply to one of them. */
void delays_requested(struct world *world, const struct node *node, uint64_t request_id,
                      uint32_t count);
void delays_answered(struct world *world, const struct node *node, const struct reply *reply);

/* Fails the world if a node that has stopped gracefully has left an action unanswered. */
void delays_stopped(struct world *world, const struct node *node);

/* Returns since when the node has been running with a working disk, or UINT64_MAX if it is not. */
uint64_t delays_well_since(const struct world *world, const struct node *node);

/* Call whenever time has advanced. Begins overtime if a bound is exceeded, and writes the longest
 * waits into the world's report. */
void delays_look(struct world *world);

/* Returns true while a wait exceeds its bound. */
bool delays_overdue(const struct world *world);

#endif
