/* Bounding boxes and outliers, also across the date line. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/hunts/hunt_extent.h"
#include "tests/lib/test.h"

/* Returns a geo hunt at these longitudes (in 1e-7 degrees) on the equator. Valid until the next
 * call. */
static const struct definition *hunt_at(const int32_t *longitudes, uint16_t count)
{
    static struct treasure treasures[8];
    static struct definition definition = {.plane = PLANE_GEO, .treasures = treasures};
    for (uint16_t i = 0; i < count; i++)
        treasures[i] = (struct treasure){.x = longitudes[i]};
    treasures[count] = (struct treasure){.placeless = true};
    definition.treasure_count = (uint16_t)(count + 1);
    return &definition;
}

TEST(the_bounding_box_is_the_narrowest_even_across_the_date_line)
{
    struct hunt_extent extent = hunt_extent_measure(hunt_at((int32_t[]){20000, -10000}, 2));
    assert_int_equal(extent.placed, 2);
    assert_int_equal(extent.west, -10000);
    assert_int_equal(extent.width_m, 334);
    extent = hunt_extent_measure(hunt_at((int32_t[]){-1799980000, 1799990000}, 2));
    assert_int_equal(extent.west, 1799990000);
    assert_int_equal(extent.east, -1799980000);
    assert_int_equal(extent.longitude, -1799995000);
    assert_int_equal(extent.width_m, 334);
    assert_int_equal(hunt_extent_measure(hunt_at(NULL, 0)).placed, 0);
}

TEST(the_date_line_makes_no_outlier)
{
    uint32_t km[TREASURES_MAX];
    hunt_extent_find_far(hunt_at((int32_t[]){1799990000, -1799990000, 1799980000, -1790000000}, 4),
                         km);
    assert_memory_equal(km, ((uint32_t[]){0, 0, 0, 111, 0}), 5 * sizeof km[0]);
}

TEST(a_second_town_is_no_outlier)
{
    uint32_t km[TREASURES_MAX];
    hunt_extent_find_far(hunt_at((int32_t[]){1000, 2000, 3000, 10001000, 10002000}, 5), km);
    assert_memory_equal(km, ((uint32_t[6]){0}), 6 * sizeof km[0]);
}
