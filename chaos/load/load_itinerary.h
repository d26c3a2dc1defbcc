/* chaos/load/load_itinerary.h -- A simulated player's knowledge of their personal route, by which
 * cairn-load and cairn-bench choose what to claim. It is the counterpart of hunt/itinerary.h for a
 * bitmap of finds. An `index` is into the definition's treasures. */
#ifndef CAIRN_CHAOS_LOAD_LOAD_ITINERARY_H
#define CAIRN_CHAOS_LOAD_LOAD_ITINERARY_H

#include <stdint.h>

#include "cluster/hunt/stations.h"

/* A short-lived view. The caller sets the first four members, and zeroes the rest. */
struct load_itinerary {
    const struct definition *definition;
    const struct stations *stations; /* NULL: the hunt has no route and no groups */
    struct player_id player;
    const uint64_t *held; /* bit i: the player has the treasure at index i */
    bool computed;
    uint64_t open; /* bit i: station i is among the player's next ones */
};

/* Returns true if the route and the groups let the player claim a treasure that they lack. */
bool load_itinerary_allows(struct load_itinerary *itinerary, uint16_t index);

/* Sets *ret_stations to a new index that the caller frees, or to NULL if the hunt needs none. May
 * return STATUS_NO_MEMORY. */
MUST_USE enum status load_itinerary_index(struct stations **ret_stations,
                                          const struct definition *definition);

#endif
