/* tests/sim/lib/generate_routes.h -- Generator of the hunt keys that need level 10: routes,
 * `one_of` groups, typed answers, `late_ms` and display content. They are added to a finished hunt
 * of generate.h, so a seed that does not ask for them draws nothing here. Single-threaded; aborts
 * when out of memory. */
#ifndef CAIRN_TESTS_SIM_LIB_GENERATE_ROUTES_H
#define CAIRN_TESTS_SIM_LIB_GENERATE_ROUTES_H

#include "tests/sim/lib/generate.h"

/* Adds some of the keys, and removes the `requires`, `unlock` and `window` that they rule out. Ids
 * and supplies must be final. Group names come from a small set, so consecutive versions of a hunt
 * add, remove and reorder stations and members. `starts` names some of `players`, which may be
 * NULL. */
void generate_routes(struct rng *rng, const struct generate_hunt *hunt,
                     const struct generate_players *players, struct definition *definition);

/* Returns true if the route lists the treasure or its group. */
bool generate_is_station(const struct hunt_route *route, const struct treasure *treasure);

/* Removes the treasure at this index from the `requires` of all others. */
void generate_forget_requirement(struct definition *definition, uint16_t required);

/* Aborts if the hunt is invalid. A cluster would reject it, and the test would go on without it. */
void generate_check(const struct definition *definition);

/* Returns a zeroed array that the definition owns. */
void *generate_array(struct definition *definition, uint16_t count, size_t item_bytes);

#endif
