#include "node/hunts/hunt_display.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/hunt/geo.h"
#include "node/hunts/hunt_json.h"

#define UNITS_PER_DEGREE 1e7

/* --- Points ----------------------------------------------------------------------------------- */

/* The division gives the double nearest to the decimal value, which prints exactly with
 * HUNT_JSON_DIGITS digits. */
json_t *hunt_point_json(enum plane plane, struct hunt_point point)
{
    if (plane == PLANE_FLAT)
        return json_pack("{s:i, s:i}", "x", (int)point.x, "y", (int)point.y);
    return json_pack("{s:f, s:f}", "lat", point.y / UNITS_PER_DEGREE, "lon",
                     point.x / UNITS_PER_DEGREE);
}

bool hunt_point_within(enum plane plane, struct hunt_point a, struct hunt_point b, uint32_t radius)
{
    const struct spot from = geo_spot(plane, a.x, a.y), to = geo_spot(plane, b.x, b.y);
    uint64_t square;
    return geo_within(&from, &to, geo_reach(plane, radius), &square);
}

bool hunt_map_contains(const struct hunt_map *map, struct hunt_point point)
{
    const struct hunt_point low = map->bounds[0], high = map->bounds[1];
    const bool across = low.x <= high.x ? point.x >= low.x && point.x <= high.x
                                        : point.x >= low.x || point.x <= high.x;
    return across && point.y >= low.y && point.y <= high.y;
}

/* --- Structs to JSON -------------------------------------------------------------------------- */

static bool add_text(json_t *object, const char *key, const char *text)
{
    return text[0] == '\0' || json_object_set_new(object, key, json_string(text)) == 0;
}

static bool add_flag(json_t *object, const char *key, bool flag)
{
    return !flag || json_object_set_new(object, key, json_true()) == 0;
}

static bool add_unless_empty(json_t *object, const char *key, json_t *inner)
{
    return json_object_size(inner) == 0 || json_object_set(object, key, inner) == 0;
}

bool treasure_display_add(json_t *object, enum plane plane, const struct treasure_display *display)
{
    return add_text(object, "question", display->question) &&
           add_text(object, "picture", display->picture) &&
           (display->area_radius == 0 ||
            json_object_set_new(object, "area",
                                json_pack("{s:o, s:i}", "at",
                                          hunt_point_json(plane, display->area_at), "radius",
                                          (int)display->area_radius)) == 0);
}

static bool add_look(json_t *object, const struct hunt_look *look)
{
    json_t *inner = json_object();
    const bool ok =
        add_text(inner, "colour", look->colour) && add_text(inner, "logo", look->logo) &&
        add_text(inner, "welcome", look->welcome) && add_text(inner, "farewell", look->farewell) &&
        add_flag(inner, "teams", look->teams) && add_unless_empty(object, "look", inner);
    json_decref(inner);
    return ok;
}

static bool add_map(json_t *object, enum plane plane, const struct hunt_map *map)
{
    json_t *inner = json_object();
    const bool ok = add_text(inner, "picture", map->picture) &&
                    (!map->has_bounds ||
                     json_object_set_new(inner, "bounds",
                                         json_pack("[o, o]", hunt_point_json(plane, map->bounds[0]),
                                                   hunt_point_json(plane, map->bounds[1]))) == 0) &&
                    add_flag(inner, "tiles", map->tiles) && add_unless_empty(object, "map", inner);
    json_decref(inner);
    return ok;
}

bool hunt_display_add(json_t *object, enum plane plane, const struct hunt_display *display)
{
    return add_text(object, "language", display->language) && add_look(object, &display->look) &&
           add_map(object, plane, &display->map);
}

/* --- Packing ---------------------------------------------------------------------------------- */

static bool pack(struct definition *definition, const json_t *object, const char **ret_packed)
{
    *ret_packed = NULL;
    if (json_object_size(object) == 0)
        return true;
    char *text =
        json_dumps(object, JSON_COMPACT | JSON_SORT_KEYS | JSON_REAL_PRECISION(HUNT_JSON_DIGITS));
    if (text != NULL)
        *ret_packed = definition_text(definition, text, strlen(text));
    free(text);
    return *ret_packed != NULL;
}

enum status treasure_display_pack(struct definition *definition, struct treasure *treasure,
                                  const struct treasure_display *display)
{
    json_t *object = json_object();
    const bool ok = treasure_display_add(object, definition->plane, display) &&
                    pack(definition, object, &treasure->display);
    json_decref(object);
    return ok ? STATUS_OK : STATUS_NO_MEMORY;
}

enum status hunt_display_pack(struct definition *definition, const struct hunt_display *display)
{
    json_t *object = json_object();
    const bool ok = hunt_display_add(object, definition->plane, display) &&
                    pack(definition, object, &definition->display);
    json_decref(object);
    return ok ? STATUS_OK : STATUS_NO_MEMORY;
}

/* --- Unpacking -------------------------------------------------------------------------------- */

/* jansson's getters accept NULL and values of the wrong type, so the paths need no checks. */

static void take_text(char *ret_text, size_t capacity, const json_t *object, const char *key)
{
    const char *text = json_string_value(json_object_get(object, key));
    if (text != NULL && strlen(text) < capacity)
        memcpy(ret_text, text, strlen(text) + 1);
}

static bool take_number(int32_t *ret_value, const json_t *number, double scale, int32_t limit)
{
    const double value = round(json_number_value(number) * scale);
    if (!json_is_number(number) || fabs(value) > limit)
        return false;
    *ret_value = (int32_t)value;
    return true;
}

static bool take_point(struct hunt_point *ret_point, enum plane plane, const json_t *at)
{
    if (plane == PLANE_FLAT)
        return take_number(&ret_point->x, json_object_get(at, "x"), 1, COORDINATE_MAX) &&
               take_number(&ret_point->y, json_object_get(at, "y"), 1, COORDINATE_MAX);
    return take_number(&ret_point->x, json_object_get(at, "lon"), UNITS_PER_DEGREE,
                       LONGITUDE_MAX) &&
           take_number(&ret_point->y, json_object_get(at, "lat"), UNITS_PER_DEGREE, LATITUDE_MAX);
}

/* Sets *ret_json to NULL if there is no text or it is not JSON. Returns false if out of memory. */
static bool load(json_t **ret_json, const char *text)
{
    json_error_t error = {0};
    *ret_json = text != NULL ? json_loads(text, 0, &error) : NULL;
    /* jansson leaves the error unset after most allocation failures. */
    return text == NULL || *ret_json != NULL ||
           (error.text[0] != '\0' && json_error_code(&error) != json_error_out_of_memory);
}

bool treasure_display_unpack(struct treasure_display *ret_display, enum plane plane,
                             const struct treasure *treasure)
{
    json_t *json;
    const bool ok = load(&json, treasure->display);
    *ret_display = (struct treasure_display){0};
    take_text(ret_display->question, sizeof ret_display->question, json, "question");
    take_text(ret_display->picture, sizeof ret_display->picture, json, "picture");
    const json_t *area = json_object_get(json, "area");
    int32_t radius = 0;
    if (take_point(&ret_display->area_at, plane, json_object_get(area, "at")) &&
        take_number(&radius, json_object_get(area, "radius"), 1, RADIUS_MAX) && radius > 0)
        ret_display->area_radius = (uint32_t)radius;
    json_decref(json);
    return ok;
}

static void take_look(struct hunt_look *look, const json_t *json)
{
    take_text(look->colour, sizeof look->colour, json, "colour");
    take_text(look->logo, sizeof look->logo, json, "logo");
    take_text(look->welcome, sizeof look->welcome, json, "welcome");
    take_text(look->farewell, sizeof look->farewell, json, "farewell");
    look->teams = json_is_true(json_object_get(json, "teams"));
}

static void take_map(struct hunt_map *map, enum plane plane, const json_t *json)
{
    const json_t *bounds = json_object_get(json, "bounds");
    take_text(map->picture, sizeof map->picture, json, "picture");
    map->has_bounds = take_point(&map->bounds[0], plane, json_array_get(bounds, 0)) &&
                      take_point(&map->bounds[1], plane, json_array_get(bounds, 1));
    map->tiles = json_is_true(json_object_get(json, "tiles"));
}

bool hunt_display_unpack(struct hunt_display *ret_display, const struct definition *definition)
{
    json_t *json;
    const bool ok = load(&json, definition->display);
    *ret_display = (struct hunt_display){0};
    take_text(ret_display->language, sizeof ret_display->language, json, "language");
    take_look(&ret_display->look, json_object_get(json, "look"));
    take_map(&ret_display->map, definition->plane, json_object_get(json, "map"));
    json_decref(json);
    return ok;
}

bool treasure_locate(struct hunt_point *ret_point, enum plane plane,
                     const struct treasure *treasure)
{
    if (!treasure->placeless) {
        *ret_point = (struct hunt_point){treasure->x, treasure->y};
        return true;
    }
    struct treasure_display display;
    (void)treasure_display_unpack(&display, plane, treasure);
    if (display.area_radius > 0)
        *ret_point = display.area_at;
    return display.area_radius > 0;
}
