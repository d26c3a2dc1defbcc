/* cluster/hunt/stations.h -- An index of a hunt version's route and `one_of` groups, with their
 * names resolved. It is the same for all players; itinerary.h applies it to one. Treasures are
 * given by their index in the definition. */
#ifndef CAIRN_CLUSTER_HUNT_STATIONS_H
#define CAIRN_CLUSTER_HUNT_STATIONS_H

#include <stdint.h>

#include "cluster/base/intern.h"
#include "cluster/base/status.h"
#include "cluster/hunt/definition.h"

#define STATIONS_NONE UINT16_MAX

/* It has no padding and no pointers, because it is interned. */
struct stations {
    uint16_t last;                /* the index of `route.last`, or STATIONS_NONE */
    uint16_t first[STATIONS_MAX]; /* by station: its first treasure's index, or STATIONS_NONE */
    struct stations_treasure {
        uint16_t next;    /* the group's next treasure, cyclically; itself outside a group */
        uint16_t station; /* index into `route.stations`, or STATIONS_NONE */
    } treasures[];        /* by treasure index */
};

/* Storage for an index of any valid size. */
union stations_storage {
    struct stations stations;
    uint8_t bytes[sizeof(struct stations) + TREASURES_MAX * sizeof(struct stations_treasure)];
};

/* Returns true if the definition has a route or a group. */
bool stations_needed(const struct definition *definition);

/* Builds the index of a definition that need not be valid, but has at most TREASURES_MAX treasures
 * and STATIONS_MAX stations. A station that is listed twice keeps its first position. */
void stations_resolve(union stations_storage *ret_storage, const struct definition *definition);

/* Returns the pool's copy of the index, for intern_release(), or NULL if out of memory. */
const struct stations *stations_share(struct intern_pool *pool,
                                      const struct definition *definition);

/* Reports the faults of the route and the groups. Part of definition_check. */
void stations_check(const struct definition *definition, struct definition_faults *faults);

#endif
