#include "node/hunts/hunt_extent.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"
#include "node/hunts/hunt_display.h"

/* Along a great circle, at the earth's mean radius. Precise enough for a summary. */
#define METRES_PER_DEGREE 111195.0
#define RADIANS_PER_UNIT  (3.14159265358979 / 180 / 1e7)
#define FULL_CIRCLE       (2 * (int64_t)LONGITUDE_MAX)

/* An outlier is at least this far from the middle, and this many times the median distance. */
#define FAR_METRES 10000
#define FAR_RATIO  20

/* The x and y of the treasures that have a position, each sorted. */
struct sorted_axes {
    uint16_t count;
    int32_t x[TREASURES_MAX], y[TREASURES_MAX];
    uint16_t west; /* the index of the westernmost x */
};

static int compare(const void *left, const void *right)
{
    const int32_t a = *(const int32_t *)left;
    const int32_t b = *(const int32_t *)right;
    return (a > b) - (a < b);
}

/* On the earth, the box starts after the widest gap between longitudes. */
static void sort_axes(struct sorted_axes *axes, const struct definition *definition)
{
    CHECK(definition->treasure_count <= TREASURES_MAX);
    axes->count = axes->west = 0;
    for (uint16_t i = 0; i < definition->treasure_count; i++) {
        struct hunt_point point;
        if (!treasure_locate(&point, definition->plane, &definition->treasures[i]))
            continue;
        axes->x[axes->count] = point.x;
        axes->y[axes->count++] = point.y;
    }
    qsort(axes->x, axes->count, sizeof axes->x[0], compare);
    qsort(axes->y, axes->count, sizeof axes->y[0], compare);
    if (definition->plane != PLANE_GEO || axes->count == 0)
        return;
    int64_t widest = FULL_CIRCLE + axes->x[0] - axes->x[axes->count - 1];
    for (uint16_t i = 1; i < axes->count; i++) {
        const int64_t gap = (int64_t)axes->x[i] - axes->x[i - 1];
        if (gap > widest) {
            widest = gap;
            axes->west = i;
        }
    }
}

struct hunt_extent hunt_extent_measure(const struct definition *definition)
{
    struct sorted_axes axes;
    sort_axes(&axes, definition);
    if (axes.count == 0)
        return (struct hunt_extent){0};
    struct hunt_extent extent = {.placed = axes.count,
                                 .west = axes.x[axes.west],
                                 .east = axes.x[(axes.west + axes.count - 1) % axes.count],
                                 .south = axes.y[0],
                                 .north = axes.y[axes.count - 1]};
    if (definition->plane != PLANE_GEO)
        return extent;
    const int64_t east = extent.east + (axes.west > 0 ? FULL_CIRCLE : 0);
    const int64_t middle = (extent.west + east) / 2;
    extent.latitude = (int32_t)(((int64_t)extent.north + extent.south) / 2);
    extent.longitude = (int32_t)(middle > LONGITUDE_MAX ? middle - FULL_CIRCLE : middle);
    extent.height_m =
        (uint64_t)llround(((double)extent.north - extent.south) / 1e7 * METRES_PER_DEGREE);
    extent.width_m = (uint64_t)llround((double)(east - extent.west) / 1e7 * METRES_PER_DEGREE *
                                       cos(extent.latitude * RADIANS_PER_UNIT));
    return extent;
}

/* The haversine formula. */
static int32_t metres_between(struct hunt_point point, int32_t x, int32_t y)
{
    const double north = sin(((double)point.y - y) * RADIANS_PER_UNIT / 2);
    const double east = sin(((double)point.x - x) * RADIANS_PER_UNIT / 2);
    const double square =
        north * north + east * east * cos(point.y * RADIANS_PER_UNIT) * cos(y * RADIANS_PER_UNIT);
    return (int32_t)(2 * asin(sqrt(fmin(square, 1))) / RADIANS_PER_UNIT / 1e7 * METRES_PER_DEGREE);
}

void hunt_extent_find_far(const struct definition *definition, uint32_t ret_km[TREASURES_MAX])
{
    struct sorted_axes axes;
    int32_t metres[TREASURES_MAX], distances[TREASURES_MAX] = {0};
    uint16_t count = 0;
    memset(ret_km, 0, TREASURES_MAX * sizeof *ret_km);
    sort_axes(&axes, definition);
    if (definition->plane != PLANE_GEO || axes.count < 3)
        return;
    const int32_t x = axes.x[(axes.west + axes.count / 2) % axes.count];
    const int32_t y = axes.y[axes.count / 2];
    for (uint16_t i = 0; i < definition->treasure_count; i++) {
        struct hunt_point point;
        if (treasure_locate(&point, PLANE_GEO, &definition->treasures[i]))
            metres[count++] = distances[i] = metres_between(point, x, y);
    }
    qsort(metres, count, sizeof metres[0], compare);
    /* A third of the treasures in another town are no outliers. */
    const int64_t usual = metres[count == 3 ? 1 : count * 2 / 3];
    for (uint16_t i = 0; i < definition->treasure_count; i++) {
        const int32_t distance = distances[i];
        if (distance >= FAR_METRES && distance >= FAR_RATIO * usual)
            ret_km[i] = (uint32_t)(distance + 500) / 1000;
    }
}

/* In 1e-7 degrees. A hunt is rarely wider than NEAR, and a treasure is not plausibly FAR from the
 * rest. */
#define NEAR_DEGREES INT64_C(20000000)
#define FAR_DEGREES  INT64_C(50000000)

static int64_t apart(int32_t a, int32_t b)
{
    return llabs((int64_t)a - b);
}

/* Returns the median x or y of the `count` treasures that have a place. */
static int32_t middle(const struct definition *definition, uint16_t count, bool of_x)
{
    int32_t values[TREASURES_MAX];
    uint16_t at = 0;
    for (uint16_t i = 0; i < definition->treasure_count; i++) {
        const struct treasure *treasure = &definition->treasures[i];
        if (!treasure->placeless)
            values[at++] = of_x ? treasure->x : treasure->y;
    }
    CHECK(at == count);
    qsort(values, count, sizeof values[0], compare);
    return values[count / 2];
}

void hunt_find_swapped(const struct definition *definition, bool ret_swapped[TREASURES_MAX])
{
    uint16_t count = 0;
    CHECK(definition->treasure_count <= TREASURES_MAX);
    memset(ret_swapped, 0, TREASURES_MAX * sizeof *ret_swapped);
    for (uint16_t i = 0; i < definition->treasure_count; i++)
        count = (uint16_t)(count + !definition->treasures[i].placeless);
    if (definition->plane != PLANE_GEO || count < 3)
        return;
    const int32_t x = middle(definition, count, true);
    const int32_t y = middle(definition, count, false);
    for (uint16_t i = 0; i < definition->treasure_count; i++) {
        const struct treasure *treasure = &definition->treasures[i];
        ret_swapped[i] = !treasure->placeless &&
                         apart(treasure->x, x) + apart(treasure->y, y) >= FAR_DEGREES &&
                         apart(treasure->y, x) + apart(treasure->x, y) <= NEAR_DEGREES;
    }
}
