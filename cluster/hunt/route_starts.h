/* cluster/hunt/route_starts.h -- The entries of `route.starts`, and their hashed ids.
 *
 * Every group stores a hunt's versions, and an erasure changes none of them. So from
 * LEVEL_HASHED_STARTS on they name a player only by a hashed id: the bytes a1 1a 50 00 00 00, and
 * the first ten of player_id_digest. It has the form of an id, so that a hunt file can have either,
 * and needs no secret, so that clients can compute it. It is part of the replicated format. */
#ifndef CAIRN_CLUSTER_HUNT_ROUTE_STARTS_H
#define CAIRN_CLUSTER_HUNT_ROUTE_STARTS_H

#include "cluster/hunt/definition.h"

/* Returns how many entries have a hashed id. */
uint16_t route_starts_count_hashed(const struct hunt_route *route);

void route_starts_sort(struct hunt_route *route);

/* Replaces the ids of a valid route with hashed ones. An entry by id overrides that player's hashed
 * one, so that a client can change a start in the output of a GET. Idempotent. */
void route_starts_hash(struct hunt_route *route);

/* Returns the player's entry, or NULL. */
const struct route_start *route_starts_find(const struct hunt_route *route,
                                            const struct player_id *player);

#endif
