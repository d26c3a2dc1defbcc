/* node/hunts/hunt_display.h -- Display content: the hunt keys that only pages use. A definition
 * holds them as compact JSON with sorted keys, called `display`, which the core does not interpret.
 * Here they are structs, in which an empty text means that the key is absent. Any thread. */
#ifndef CAIRN_NODE_HUNTS_HUNT_DISPLAY_H
#define CAIRN_NODE_HUNTS_HUNT_DISPLAY_H

#include <jansson.h>
#include <stdbool.h>
#include <stdint.h>

#include "cluster/hunt/definition.h"

#define PICTURE_HASH_LENGTH 64 /* a file's SHA-256, in lower-case hex */
#define COLOUR_LENGTH       7  /* #rrggbb */

/* In the units of struct treasure. */
struct hunt_point {
    int32_t x, y;
};

struct treasure_display {
    char question[QUESTION_BYTES_MAX + 1];
    char picture[PICTURE_HASH_LENGTH + 1];
    struct hunt_point area_at;
    uint32_t area_radius; /* 0: no search area */
};

struct hunt_display {
    char language[LANGUAGE_BYTES_MAX + 1];
    struct hunt_look {
        char colour[COLOUR_LENGTH + 1];
        char logo[PICTURE_HASH_LENGTH + 1];
        char welcome[GREETING_BYTES_MAX + 1];
        char farewell[GREETING_BYTES_MAX + 1];
        bool teams;
    } look;
    struct hunt_map {
        char picture[PICTURE_HASH_LENGTH + 1];
        bool has_bounds;
        struct hunt_point bounds[2]; /* south-west, north-east; may cross the date line */
        bool tiles;
    } map;
};

/* Each stores the packed form in the definition, or NULL if no key is set. STATUS_NO_MEMORY. */
MUST_USE enum status treasure_display_pack(struct definition *definition, struct treasure *treasure,
                                           const struct treasure_display *display);
MUST_USE enum status hunt_display_pack(struct definition *definition,
                                       const struct hunt_display *display);

/* Replicas do not validate `display`, so these accept any text, and leave out what is malformed.
 * They return false only if out of memory, and then leave out everything. */
bool treasure_display_unpack(struct treasure_display *ret_display, enum plane plane,
                             const struct treasure *treasure);
bool hunt_display_unpack(struct hunt_display *ret_display, const struct definition *definition);

/* Each adds the keys that are set to a JSON object. Returns false if out of memory. */
bool treasure_display_add(json_t *object, enum plane plane, const struct treasure_display *display);
bool hunt_display_add(json_t *object, enum plane plane, const struct hunt_display *display);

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
