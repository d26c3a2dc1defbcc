/* node/hunts/hunt_extent.h -- The bounding box of a hunt's treasures, and the treasures that lie
 * far from the others. Both work across the date line. A treasure without a place counts at the
 * centre of its area, if it has one. */
#ifndef CAIRN_NODE_HUNTS_HUNT_EXTENT_H
#define CAIRN_NODE_HUNTS_HUNT_EXTENT_H

#include <stdint.h>

#include "cluster/hunt/definition.h"

struct hunt_extent {
    uint16_t placed; /* treasures with a position; if there are none, the rest is zero */

    /* On a flat plane, the bounds of x and y. On the earth, the narrowest box: `west` is greater
     * than `east` if it crosses the date line, as in GeoJSON. */
    int32_t west, south, east, north;

    /* On the earth only. */
    int32_t latitude, longitude; /* the centre, in 1e-7 degrees */
    uint64_t height_m, width_m;  /* north to south, west to east */
};

struct hunt_extent hunt_extent_measure(const struct definition *definition);

/* For each treasure of a geo hunt, sets its distance from the middle of the hunt if it is an
 * outlier, and 0 otherwise. It takes three positions to tell. */
void hunt_extent_find_far(const struct definition *definition, uint32_t ret_km[TREASURES_MAX]);

/* Marks the treasures that are far from the others, but would be among them with latitude and
 * longitude swapped. */
void hunt_find_swapped(const struct definition *definition, bool ret_swapped[TREASURES_MAX]);

#endif
