/* tests/sim/world/world_observer.h -- The record of requests and responses for the checker of G3
 * and G4 (checker/checker.h). It sees what enters and leaves each core, whichever part of the world
 * has sent it, and keeps what the routes would show. It also polls every node's boards. */
#ifndef CAIRN_TESTS_SIM_WORLD_WORLD_OBSERVER_H
#define CAIRN_TESTS_SIM_WORLD_WORLD_OBSERVER_H

#include "tests/sim/world/world_internal.h"

struct world_observer *observer_new(void);
void observer_free(struct world_observer *observer);

/* Call after each step of a node, before its effects are performed. */
void observer_step(struct world *world, const struct node *node, const struct cluster_event *event);
void observer_wake(struct world *world);
/* Call with each event of the last, complete reading of a hunt's feed. */
void observer_event(struct world *world, uint16_t hunt, const struct hunt_event *event);

/* Checks every hunt that has not been deleted. `epoch` must be settled everywhere. */
void observer_check(struct world *world, uint64_t epoch);

#endif
