/* cluster/hunt/itinerary.h -- One player's personal route: their order of the stations, and their
 * treasure in each `one_of` group.
 *
 * Nothing is stored per player. Both follow from a key, a hash of the player's id and the name of a
 * station or treasure. A key depends on no other name, so editing a hunt leaves the order of the
 * other stations unchanged. The key function is part of the replicated format.
 *
 *   shuffle   The stations are in ascending order of their keys.
 *   rotate    They are in the listed order, cyclically, from the player's entry in `starts` or else
 *             from the lowest key.
 *   one_of    The player is assigned the member with the lowest key.
 *
 * Of equal keys, the earlier entry wins. A station is held if any of its treasures is. */
#ifndef CAIRN_CLUSTER_HUNT_ITINERARY_H
#define CAIRN_CLUSTER_HUNT_ITINERARY_H

#include <stdint.h>

#include "cluster/hunt/definition.h"
#include "cluster/hunt/players.h"
#include "cluster/hunt/stations.h"

/* A short-lived view. It retains its arguments, and computes the open stations on first use. */
struct itinerary {
    const struct definition *definition;
    const struct stations *stations; /* NULL: the hunt has no route and no groups */
    const struct player_id *player;
    struct holdings *holdings;
    bool computed;
    uint64_t open; /* bit i: station i is among the player's next ones */
};

uint64_t itinerary_key(const struct player_id *player, const char *name);

/* Sets the position of each station in the player's order, from 1. The hunt must have a route. */
void itinerary_steps(const struct itinerary *itinerary, uint8_t ret_steps[STATIONS_MAX]);

/* Returns false if the treasure is in a group that assigns the player another member, or of which
 * they hold one already. */
bool itinerary_assigns(const struct itinerary *itinerary, uint16_t index);

/* Returns true if the route and the groups let the player claim a treasure that they do not hold:
 * it must be assigned to them; a station must be among their next `ahead`; and `last` opens only
 * after all stations. */
bool itinerary_allows(struct itinerary *itinerary, uint16_t index);

#endif
