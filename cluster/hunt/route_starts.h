/* cluster/hunt/route_starts.h -- The entries of `route.starts`, and their hashed ids.
 *
 * From LEVEL_HASHED_STARTS on, an entry may name its player by a hashed id: the bytes
 * a1 1a 50 00 00 00, and the first ten of player_id_digest. It has the form of an id, so that a
 * hunt file can have either, and needs no secret, so that clients can compute it. It is part of the
 * replicated format. An entry by id overrides the same player's hashed one.
 *
 * Ranges store only hashed ids. The system group keeps the ids as they were uploaded, until their
 * player is erased (step/hunts/erased_starts.h). */
#ifndef CAIRN_CLUSTER_HUNT_ROUTE_STARTS_H
#define CAIRN_CLUSTER_HUNT_ROUTE_STARTS_H

#include "cluster/hunt/definition.h"

bool route_starts_is_hashed(const struct player_id *id);
/* Returns the hashed id of an id. Idempotent. */
struct player_id route_starts_hashed_id(const struct player_id *id);

/* Returns true if any entry has a hashed id. */
bool route_starts_any_hashed(const struct hunt_route *route);

void route_starts_sort(struct hunt_route *route);

/* In a valid route, replaces the id whose hashed id is `only`, or every id if that is NULL. */
void route_starts_hash(struct hunt_route *route, const struct player_id *only);

struct hashed_definition {
    struct definition definition; /* shares everything else with the original */
    struct route_start starts[STARTS_MAX];
};

/* Returns a valid definition with all ids hashed. It lives as long as both arguments. */
const struct definition *route_starts_hashed_copy(const struct definition *definition,
                                                  struct hashed_definition *copy);

/* Returns the player's entry, or NULL. */
const struct route_start *route_starts_find(const struct hunt_route *route,
                                            const struct player_id *player);

#endif
