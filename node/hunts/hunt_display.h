/* node/hunts/hunt_display.h -- Display content: the hunt keys that only pages use. A definition
 * holds them as compact JSON with sorted keys, called `display`, of which the core reads only
 * `solutions`. Replicas do not validate it, so these functions accept any text, and omit what is
 * malformed. Any thread. */
#ifndef CAIRN_NODE_HUNTS_HUNT_DISPLAY_H
#define CAIRN_NODE_HUNTS_HUNT_DISPLAY_H

#include <jansson.h>
#include <stdint.h>

#include "cluster/hunt/definition.h"
#include "cluster/hunt/hunt_key.h"

/* In the units of struct treasure. */
struct hunt_point {
    int32_t x, y;
};

/* The keys that a node examines. An empty text means that the key is absent. */
struct treasure_display {
    char picture[PICTURE_HASH_LENGTH + 1];
    struct hunt_point area_at;
    uint32_t area_radius; /* 0: no search area */
};

struct hunt_display {
    struct hunt_look {
        char logo[PICTURE_HASH_LENGTH + 1];
        bool teams, has_privacy;
    } look;
    struct hunt_map {
        char picture[PICTURE_HASH_LENGTH + 1];
        bool has_bounds;
        struct hunt_point bounds[2]; /* south-west, north-east; may cross the date line */
        bool tiles;
    } map;
    bool has_divisions;
};

/* If memory runs out, they omit everything. */
void treasure_display_unpack(struct treasure_display *ret_display, enum plane plane,
                             const struct treasure *treasure);
void hunt_display_unpack(struct hunt_display *ret_display, const struct definition *definition);

/* Sets *ret_json to a new value, or to NULL if `display` is NULL or not JSON. Returns false if out
 * of memory. */
bool hunt_display_load(json_t **ret_json, const char *display);

/* Copies one key from such a value to `object`, if it is set. Returns false if out of memory. */
bool hunt_display_copy(json_t *object, enum plane plane, const struct hunt_key *key,
                       const json_t *display);

/* Returns true if a value of `divisions` lists the id. */
bool hunt_divisions_have(const json_t *divisions, const struct name *id);
/* Returns STATUS_NOT_FOUND if the hunt has no such division, or STATUS_NO_MEMORY. */
MUST_USE enum status hunt_find_division(const struct definition *definition, const struct name *id);

/* Returns a display key of the hunt or of a treasure that is set and needs more than `level`, or
 * NULL. The core's own check (definition_level) covers only those of LEVEL_DISPLAY. */
const struct hunt_key *hunt_display_above(const struct definition *definition, uint32_t level);

/* Finds the treasure's place, or else the centre of its area. Returns false if it has neither. */
bool treasure_locate(struct hunt_point *ret_point, enum plane plane,
                     const struct treasure *treasure);

/* Returns a new object with `x` and `y`, or `lat` and `lon`; NULL if out of memory. */
json_t *hunt_point_json(enum plane plane, struct hunt_point point);

/* Returns true if the points are at most `radius` apart, measured as for a claim. */
bool hunt_point_within(enum plane plane, struct hunt_point a, struct hunt_point b, uint32_t radius);

/* Returns true if the point is within the map's bounds, which must be set. */
bool hunt_map_contains(const struct hunt_map *map, struct hunt_point point);

#endif
