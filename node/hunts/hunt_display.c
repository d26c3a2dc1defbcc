#include "node/hunts/hunt_display.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#include "cluster/hunt/geo.h"
#include "cluster/values/levels.h"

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

bool hunt_display_load(json_t **ret_json, const char *text)
{
    json_error_t error = {0};
    *ret_json = text != NULL ? json_loads(text, 0, &error) : NULL;
    /* jansson leaves the error unset after most allocation failures. */
    return text == NULL || *ret_json != NULL ||
           (error.text[0] != '\0' && json_error_code(&error) != json_error_out_of_memory);
}

/* Returns the radius, or 0 if there is no valid area. */
static uint32_t take_area(struct hunt_point *ret_at, enum plane plane, const json_t *area)
{
    int32_t radius = 0;
    const bool valid = take_point(ret_at, plane, json_object_get(area, "at")) &&
                       take_number(&radius, json_object_get(area, "radius"), 1, RADIUS_MAX);
    return valid && radius > 0 ? (uint32_t)radius : 0;
}

static bool take_bounds(struct hunt_point ret_corners[2], enum plane plane, const json_t *bounds)
{
    return take_point(&ret_corners[0], plane, json_array_get(bounds, 0)) &&
           take_point(&ret_corners[1], plane, json_array_get(bounds, 1));
}

void treasure_display_unpack(struct treasure_display *ret_display, enum plane plane,
                             const struct treasure *treasure)
{
    json_t *json;
    (void)hunt_display_load(&json, treasure->display);
    *ret_display = (struct treasure_display){0};
    take_text(ret_display->picture, sizeof ret_display->picture, json, "picture");
    ret_display->area_radius =
        take_area(&ret_display->area_at, plane, json_object_get(json, "area"));
    json_decref(json);
}

void hunt_display_unpack(struct hunt_display *ret_display, const struct definition *definition)
{
    json_t *json;
    (void)hunt_display_load(&json, definition->display);
    const json_t *look = json_object_get(json, "look"), *map = json_object_get(json, "map");
    *ret_display =
        (struct hunt_display){.look.teams = json_is_true(json_object_get(look, "teams"))};
    ret_display->look.has_privacy = json_is_string(json_object_get(look, "privacy"));
    take_text(ret_display->look.logo, sizeof ret_display->look.logo, look, "logo");
    take_text(ret_display->map.picture, sizeof ret_display->map.picture, map, "picture");
    ret_display->has_divisions = json_array_size(json_object_get(json, "divisions")) > 0;
    ret_display->map.tiles = json_is_true(json_object_get(map, "tiles"));
    ret_display->map.has_bounds =
        take_bounds(ret_display->map.bounds, definition->plane, json_object_get(map, "bounds"));
    json_decref(json);
}

bool hunt_divisions_have(const json_t *divisions, const struct name *id)
{
    for (size_t i = 0; i < json_array_size(divisions); i++) {
        const char *own = json_string_value(json_object_get(json_array_get(divisions, i), "id"));
        if (own != NULL && strcmp(own, id->text) == 0)
            return true;
    }
    return false;
}

enum status hunt_find_division(const struct definition *definition, const struct name *id)
{
    json_t *json;
    if (!hunt_display_load(&json, definition->display))
        return STATUS_NO_MEMORY;
    const bool found = hunt_divisions_have(json_object_get(json, "divisions"), id);
    json_decref(json);
    return found ? STATUS_OK : STATUS_NOT_FOUND;
}

/* The first word is the default, which is not stored. */
static bool is_other_word(const struct hunt_key *key, const char *text)
{
    for (unsigned i = 1; text != NULL && i < hunt_key_word_count(key); i++) {
        if (strcmp(text, key->words[i]) == 0)
            return true;
    }
    return false;
}

bool hunt_display_copy(json_t *object, enum plane plane, const struct hunt_key *key,
                       const json_t *display)
{
    const char *name = hunt_key_name(key);
    json_t *value = json_object_get(display, name);
    const int64_t length = (int64_t)json_string_length(value);
    struct hunt_point at[2];
    if (key->type == KEY_FLAG || key->type == KEY_TEXT || key->type == KEY_CODE) {
        const int64_t max = key->type == KEY_CODE ? CODE_LENGTH_MAX : key->max;
        const bool set = key->type == KEY_FLAG ? json_is_true(value) : length > 0 && length <= max;
        return !set || json_object_set(object, name, value) == 0;
    }
    if (key->type == KEY_WORD)
        return !is_other_word(key, json_string_value(value)) ||
               json_object_set(object, name, value) == 0;
    if (strcmp(name, "divisions") == 0)
        return json_array_size(value) == 0 || json_object_set(object, name, value) == 0;
    if (strcmp(name, "bounds") == 0)
        return !take_bounds(at, plane, value) ||
               json_object_set_new(object, name,
                                   json_pack("[o, o]", hunt_point_json(plane, at[0]),
                                             hunt_point_json(plane, at[1]))) == 0;
    if (strcmp(name, "area") == 0) {
        const int radius = (int)take_area(at, plane, value);
        return radius == 0 ||
               json_object_set_new(object, name,
                                   json_pack("{s:o, s:i}", "at", hunt_point_json(plane, at[0]),
                                             "radius", radius)) == 0;
    }
    json_t *inner = json_object();
    bool ok = true;
    for (const struct hunt_key *member = key + 1; ok && member != NULL;
         member = hunt_key_next(member))
        ok = hunt_display_copy(inner, plane, member, value);
    ok = ok && (json_object_size(inner) == 0 || json_object_set(object, name, inner) == 0);
    json_decref(inner);
    return ok;
}

/* The text is searched, not parsed: it is compact, and its strings escape their quotes. */
static const struct hunt_key *key_above(const struct hunt_key *keys, const char *display,
                                        uint32_t level)
{
    for (const struct hunt_key *key = keys; display != NULL && key->path != NULL; key++) {
        if (!key->display || key->level <= level)
            continue;
        char member[32];
        (void)snprintf(member, sizeof member, "\"%s\":", hunt_key_name(key));
        if (strstr(display, member) != NULL)
            return key;
    }
    return NULL;
}

const struct hunt_key *hunt_display_above(const struct definition *definition, uint32_t level)
{
    if (level >= LEVEL_NEWEST)
        return NULL;
    const struct hunt_key *key = key_above(hunt_keys, definition->display, level);
    for (uint16_t i = 0; key == NULL && i < definition->treasure_count; i++)
        key = key_above(treasure_keys, definition->treasures[i].display, level);
    return key;
}

bool treasure_locate(struct hunt_point *ret_point, enum plane plane,
                     const struct treasure *treasure)
{
    if (!treasure->placeless) {
        *ret_point = (struct hunt_point){treasure->x, treasure->y};
        return true;
    }
    struct treasure_display display;
    treasure_display_unpack(&display, plane, treasure);
    if (display.area_radius > 0)
        *ret_point = display.area_at;
    return display.area_radius > 0;
}
