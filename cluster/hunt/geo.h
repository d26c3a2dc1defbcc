/* cluster/hunt/geo.h -- Positions and distances, in integer arithmetic.
 *
 * A position is converted to a spot: a point in space with integer coordinates. Flat hunts use
 * their own units. Geo hunts use a point on an ellipsoid, in half millimetres from the earth's
 * centre, so the poles and the date line need no special cases, and a radius test compares squared
 * chords.
 *
 * The ellipsoid is half-way between WGS 84 and the sphere of the earth's mean radius (6 371 008.8
 * m). Those two differ by up to 0.56 %, and people check distances with either; this one is within
 * 0.3 % of both. Rounding adds less than 2 mm. */
#ifndef CAIRN_CLUSTER_HUNT_GEO_H
#define CAIRN_CLUSTER_HUNT_GEO_H

#include <stdint.h>

#include "cluster/hunt/definition.h"

/* Treasures are sorted by the first coordinate, which on the earth is the polar axis. */
struct spot {
    int64_t first, second, third;
};

/* Accepts any x and y: the latitude is clamped to the poles, and the longitude wraps around. */
struct spot geo_spot(enum plane plane, int32_t x, int32_t y);

/* Converts a radius (at most RADIUS_MAX) to a `reach`: a straight-line distance between spots. */
uint32_t geo_reach(enum plane plane, uint32_t radius);

/* Returns true if `b` is within `reach` of `a`, and sets *ret_square to the squared distance. */
static inline bool geo_within(const struct spot *a, const struct spot *b, uint32_t reach,
                              uint64_t *ret_square)
{
    const int64_t limit = reach;
    const int64_t first = a->first - b->first;
    const int64_t second = a->second - b->second;
    const int64_t third = a->third - b->third;
    /* Check each difference first, so that no square overflows. */
    if (first > limit || first < -limit || second > limit || second < -limit || third > limit ||
        third < -limit)
        return false;
    const uint64_t square =
        (uint64_t)(first * first) + (uint64_t)(second * second) + (uint64_t)(third * third);
    if (square > (uint64_t)(limit * limit))
        return false;
    *ret_square = square;
    return true;
}

/* Returns true if the surface distance from `a` to `b` exceeds what `speed` (units or metres per
 * second, 1 to SPEED_MAX) allows in the elapsed time. Exact on flat hunts. */
bool geo_too_fast(enum plane plane, const struct spot *a, const struct spot *b, uint32_t speed,
                  uint64_t elapsed_us);

#endif
