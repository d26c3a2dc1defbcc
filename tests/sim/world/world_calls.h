/* tests/sim/world/world_calls.h -- Blocking requests, for the scripted parts of a random world.
 * Each steps one event on a node, and advances the whole world until the reply arrives. The world
 * fails if there is none in time. Never call them from a part that the scheduler wakes. */
#ifndef CAIRN_TESTS_SIM_WORLD_WORLD_CALLS_H
#define CAIRN_TESTS_SIM_WORLD_WORLD_CALLS_H

#include "tests/sim/world/world_internal.h"

void call_set_request_id(struct cluster_event *event, uint64_t request_id);

/* The answer is valid until the next call. `event` gets its request id here. */
const struct call_answer *call_node(struct world *world, struct node *node,
                                    struct cluster_event event);

const struct call_answer *call_join(struct world *world, struct node *node, uint16_t hunt,
                                    const struct player_id *player);

/* Returns a new id that hashes to the range. */
struct player_id call_new_player(struct world *world, uint32_t range);

#endif
