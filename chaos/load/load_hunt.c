#include "chaos/load/load_hunt.h"

#include <stdlib.h>
#include <string.h>

#include "chaos/load/load_itinerary.h"
#include "cluster/base/check.h"
#include "cluster/hunt/geo.h"
#include "cluster/hunt/places.h"
#include "cluster/hunt/route_starts.h"
#include "node/hunts/hunt_file_scalar.h"
#include "proto/answer_code.h"
#include "proto/typed_code.h"

/* Attempts per empty position. Fewer positions are found if treasures cover most of the area. */
#define EMPTY_TRIES 8

/* Returns the member clamped to [low, high]. A missing or non-integer member counts as 0. */
static int64_t whole_member(const json_t *object, const char *key, int64_t low, int64_t high)
{
    const int64_t value = json_integer_value(json_object_get(object, key));
    return value < low ? low : value > high ? high : value;
}

static int32_t degrees_member(const json_t *object, const char *key, int32_t limit)
{
    const double degrees = json_number_value(json_object_get(object, key));
    if (!(degrees >= -limit / 1e7 && degrees <= limit / 1e7))
        return 0;
    return (int32_t)(degrees * 1e7 + (degrees < 0 ? -0.5 : 0.5));
}

static void take_place(struct treasure *treasure, const json_t *at, enum plane plane)
{
    if (plane == PLANE_GEO) {
        treasure->x = degrees_member(at, "lon", LONGITUDE_MAX);
        treasure->y = degrees_member(at, "lat", LATITUDE_MAX);
        return;
    }
    treasure->x = (int32_t)whole_member(at, "x", -(int64_t)COORDINATE_MAX, COORDINATE_MAX);
    treasure->y = (int32_t)whole_member(at, "y", -(int64_t)COORDINATE_MAX, COORDINATE_MAX);
}

static bool take_name(struct name *ret_name, const json_t *name)
{
    return json_is_string(name) &&
           name_set(ret_name, json_string_value(name), json_string_length(name)) == STATUS_OK;
}

static bool take_id(struct treasure *treasure, const json_t *item)
{
    return take_name(&treasure->id, json_object_get(item, "id"));
}

static void take_code(struct treasure *treasure, const json_t *code)
{
    struct code_fault fault;
    if (!json_is_string(code) || typed_code_read(&treasure->code, json_string_value(code),
                                                 json_string_length(code), &fault) != STATUS_OK)
        treasure->code = (struct code){0};
}

static enum status take_answers(struct definition *definition, struct treasure *treasure,
                                const json_t *list)
{
    const size_t count = json_array_size(list);
    if (count == 0 || count > ANSWERS_MAX)
        return count == 0 ? STATUS_OK : STATUS_INVALID;
    treasure->answers = definition_array(definition, (uint16_t)count, sizeof *treasure->answers);
    if (treasure->answers == NULL)
        return STATUS_NO_MEMORY;
    for (size_t i = 0; i < count; i++) {
        struct treasure_answer *answer = &treasure->answers[treasure->answer_count++];
        const char *text = json_string_value(json_array_get(list, i));
        if (text == NULL ||
            answer_code(&answer->code, &treasure->id, text, strlen(text)) != STATUS_OK)
            return STATUS_INVALID;
        answer->text = definition_text(definition, text, strlen(text));
        if (answer->text == NULL)
            return STATUS_NO_MEMORY;
    }
    return STATUS_OK;
}

static enum status take_choices(struct definition *definition, struct treasure *treasure,
                                const json_t *list)
{
    const size_t count = json_array_size(list);
    if (count == 0 || count > CHOICES_MAX)
        return count == 0 ? STATUS_OK : STATUS_INVALID;
    treasure->choices = definition_array(definition, (uint16_t)count, sizeof(const char *));
    if (treasure->choices == NULL)
        return STATUS_NO_MEMORY;
    for (size_t i = 0; i < count; i++) {
        const char *text = json_string_value(json_array_get(list, i));
        struct code code;
        if (text == NULL || answer_code(&code, &treasure->id, text, strlen(text)) != STATUS_OK)
            return STATUS_INVALID;
        treasure->choices[i] = definition_text(definition, text, strlen(text));
        if (treasure->choices[treasure->choice_count++] == NULL)
            return STATUS_NO_MEMORY;
    }
    return STATUS_OK;
}

static enum status take_group(struct definition *definition, struct treasure *treasure,
                              const json_t *one_of)
{
    struct name group;
    if (!take_name(&group, one_of))
        return one_of == NULL ? STATUS_OK : STATUS_INVALID;
    treasure->one_of = definition_text(definition, group.text, strlen(group.text));
    return treasure->one_of != NULL ? STATUS_OK : STATUS_NO_MEMORY;
}

static bool take_starts(struct hunt_route *route, json_t *starts)
{
    for (void *at = json_object_iter(starts); at != NULL; at = json_object_iter_next(starts, at)) {
        struct route_start *start = &route->starts[route->start_count++];
        const char *player = json_object_iter_key(at);
        if (player_id_parse(&start->player, player, strlen(player)) != STATUS_OK ||
            !take_name(&start->station, json_object_iter_value(at)))
            return false;
    }
    route_starts_sort(route);
    route->hashed = route_starts_any_hashed(route);
    return true;
}

static enum status take_route(struct definition *definition, const json_t *object)
{
    struct hunt_route *route = &definition->route;
    const json_t *stations = json_object_get(object, "stations");
    const char *order = json_string_value(json_object_get(object, "order"));
    json_t *starts = json_object_get(object, "starts");
    if (order == NULL)
        return STATUS_OK;
    if (json_array_size(stations) > STATIONS_MAX || json_object_size(starts) > STARTS_MAX)
        return STATUS_INVALID;
    route->order = strcmp(order, "rotate") == 0 ? ROUTE_ORDER_ROTATE : ROUTE_ORDER_SHUFFLE;
    route->ahead = (uint32_t)whole_member(object, "ahead", 1, STATIONS_MAX);
    (void)take_name(&route->last, json_object_get(object, "last"));
    route->stations = definition_array(definition, STATIONS_MAX, sizeof *route->stations);
    route->starts = definition_array(definition, STARTS_MAX, sizeof *route->starts);
    if (route->stations == NULL || route->starts == NULL)
        return STATUS_NO_MEMORY;
    for (size_t i = 0; i < json_array_size(stations); i++) {
        if (!take_name(&route->stations[route->station_count++], json_array_get(stations, i)))
            return STATUS_INVALID;
    }
    return take_starts(route, starts) ? STATUS_OK : STATUS_INVALID;
}

static void take_grace_period(struct definition *definition, const json_t *page)
{
    const char *closes_at = json_string_value(json_object_get(page, "closes_at"));
    if (closes_at != NULL && scalar_time(closes_at, &definition->closes_at_ms) == STATUS_OK)
        definition->late_ms = (uint32_t)whole_member(page, "late_ms", 0, LATE_MS_MAX);
}

static void take_window(struct treasure *treasure, const json_t *window)
{
    const char *from = json_string_value(json_object_get(window, "from"));
    const char *to = json_string_value(json_object_get(window, "to"));
    treasure->has_window = from != NULL &&
                           scalar_time(from, &treasure->window_from_ms) == STATUS_OK &&
                           (to == NULL || scalar_time(to, &treasure->window_to_ms) == STATUS_OK);
}

int32_t load_hunt_find(const struct load_hunt *hunt, const char *id, int32_t likely)
{
    const struct definition *definition = hunt->definition;
    if (likely >= 0 && strcmp(definition->treasures[likely].id.text, id) == 0)
        return likely;
    for (int32_t i = 0; i < definition->treasure_count; i++) {
        if (strcmp(definition->treasures[i].id.text, id) == 0)
            return i;
    }
    return -1;
}

static void take_requires(const struct load_hunt *hunt, struct treasure *treasure,
                          const json_t *item)
{
    const json_t *list = json_object_get(item, "requires");
    if (json_array_size(list) > 0)
        treasure->requires = definition_array(hunt->definition, REQUIRES_MAX, sizeof(uint16_t));
    for (size_t i = 0; treasure->requires != NULL && i < json_array_size(list); i++) {
        const char *id = json_string_value(json_array_get(list, i));
        const int32_t required = id != NULL ? load_hunt_find(hunt, id, -1) : -1;
        if (required >= 0 && treasure->requires_count < REQUIRES_MAX)
            treasure->requires[treasure->requires_count++] = (uint16_t)required;
    }
    treasure->requires_any =
        (uint32_t)whole_member(item, "requires_any", 0, treasure->requires_count);
}

static int32_t find_timed(const struct load_hunt *hunt, const json_t *page, const char *role)
{
    const char *id = json_string_value(json_object_get(json_object_get(page, "timer"), role));
    return id != NULL ? load_hunt_find(hunt, id, -1) : -1;
}

/* Allocates a hunt with `treasures` treasures. */
static enum status hunt_init(struct load_hunt *ret_hunt, size_t treasures)
{
    *ret_hunt = (struct load_hunt){.start = -1, .finish = -1};
    if (treasures == 0 || treasures > TREASURES_MAX)
        return STATUS_INVALID;
    ret_hunt->definition = definition_new((uint16_t)treasures);
    ret_hunt->sold_out = calloc(treasures, sizeof *ret_hunt->sold_out);
    if (ret_hunt->definition == NULL || ret_hunt->sold_out == NULL)
        return STATUS_NO_MEMORY;
    return STATUS_OK;
}

static enum status hunt_end(struct load_hunt *hunt, enum status status)
{
    if (status == STATUS_OK) {
        hunt->places = places_new(hunt->definition);
        status = hunt->places != NULL ? STATUS_OK : STATUS_NO_MEMORY;
    }
    if (status != STATUS_OK)
        load_hunt_fini(hunt);
    return status;
}

static bool needs_name(const json_t *item)
{
    static const char *const keys[] = {"match", "choices", "tries", "wrong_cost", "tips", "skip"};
    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
        if (json_object_get(item, keys[i]) != NULL)
            return true;
    }
    return false;
}

static enum status take_treasures(struct load_hunt *hunt, const json_t *list)
{
    struct definition *definition = hunt->definition;
    for (size_t i = 0; i < definition->treasure_count; i++) {
        const json_t *item = json_array_get(list, i);
        struct treasure *treasure = &definition->treasures[i];
        if (!take_id(treasure, item))
            return STATUS_INVALID;
        take_code(treasure, json_object_get(item, "code"));
        enum status status = take_answers(definition, treasure, json_object_get(item, "answers"));
        if (status == STATUS_OK)
            status = take_choices(definition, treasure, json_object_get(item, "choices"));
        if (status == STATUS_OK)
            status = take_group(definition, treasure, json_object_get(item, "one_of"));
        if (status != STATUS_OK)
            return status;
        const size_t tips = json_array_size(json_object_get(item, "tips"));
        treasure->tip_count = (uint16_t)(tips < TIPS_MAX ? tips : TIPS_MAX);
        treasure->skip = json_is_true(json_object_get(item, "skip"));
        hunt->has_questions |= treasure->answer_count > 0 || tips > 0 || treasure->skip;
        hunt->needs_names |= needs_name(item);
        treasure->photo = json_is_true(json_object_get(item, "photo"));
        treasure->placeless =
            !treasure_found_by_place(treasure) && json_object_get(item, "at") == NULL;
        if (!treasure->placeless) {
            take_place(treasure, json_object_get(item, "at"), definition->plane);
            treasure->radius = (uint32_t)whole_member(item, "radius", RADIUS_MIN, RADIUS_MAX);
        }
        treasure->unlock_reactions = (uint32_t)whole_member(json_object_get(item, "unlock"),
                                                            "reactions", 0, UNLOCK_REACTIONS_MAX);
        take_window(treasure, json_object_get(item, "window"));
    }
    for (size_t i = 0; i < definition->treasure_count; i++)
        take_requires(hunt, &definition->treasures[i], json_array_get(list, i));
    return STATUS_OK;
}

/* Skips entries that are not emoji, which a later version may add to this list. */
static void take_emoji(struct definition *definition, const json_t *list)
{
    for (size_t i = 0; i < json_array_size(list) && definition->emoji_count < EMOJI_MAX; i++) {
        const json_t *item = json_array_get(list, i);
        const size_t bytes = json_string_length(item);
        if (bytes == 0 || bytes > EMOJI_BYTES_MAX)
            continue;
        struct emoji *emoji = &definition->emoji[definition->emoji_count++];
        *emoji = (struct emoji){0};
        memcpy(emoji->text, json_string_value(item), bytes);
    }
}

enum status load_hunt_from_definition(struct load_hunt *ret_hunt, const json_t *page)
{
    const json_t *list = json_object_get(page, "treasures");
    const char *plane = json_string_value(json_object_get(page, "plane"));
    enum status status = hunt_init(ret_hunt, json_array_size(list));
    if (status == STATUS_OK) {
        ret_hunt->definition->plane =
            plane != NULL && strcmp(plane, "geo") == 0 ? PLANE_GEO : PLANE_FLAT;
        take_emoji(ret_hunt->definition, json_object_get(page, "reactions"));
        take_grace_period(ret_hunt->definition, page);
        status = take_treasures(ret_hunt, list);
        ret_hunt->start = find_timed(ret_hunt, page, "start");
        ret_hunt->finish = find_timed(ret_hunt, page, "finish");
    }
    if (status == STATUS_OK)
        status = take_route(ret_hunt->definition, json_object_get(page, "route"));
    if (status == STATUS_OK)
        status = load_itinerary_index(&ret_hunt->stations, ret_hunt->definition);
    return hunt_end(ret_hunt, status);
}

/* Returns true if an open treasure has a visible position and needs no code, answer or photo. */
static bool is_shown(const json_t *item)
{
    return json_object_get(item, "radius") != NULL && json_object_get(item, "by_code") == NULL &&
           json_object_get(item, "by_answer") == NULL && json_object_get(item, "photo") == NULL;
}

enum status load_hunt_from_player(struct load_hunt *ret_hunt, const json_t *page)
{
    const json_t *list = json_object_get(page, "open");
    size_t shown = 0;
    for (size_t i = 0; i < json_array_size(list); i++)
        shown += is_shown(json_array_get(list, i));
    enum status status = hunt_init(ret_hunt, shown);
    size_t at = 0;
    for (size_t i = 0; status == STATUS_OK && i < json_array_size(list); i++) {
        const json_t *item = json_array_get(list, i);
        if (!is_shown(item))
            continue;
        struct treasure *treasure = &ret_hunt->definition->treasures[at++];
        if (json_object_get(item, "lat") != NULL)
            ret_hunt->definition->plane = PLANE_GEO;
        take_place(treasure, item, ret_hunt->definition->plane);
        treasure->radius = (uint32_t)whole_member(item, "radius", RADIUS_MIN, RADIUS_MAX);
        status = take_id(treasure, item) ? STATUS_OK : STATUS_INVALID;
    }
    return hunt_end(ret_hunt, status);
}

void load_hunt_fini(struct load_hunt *hunt)
{
    places_free(hunt->places);
    definition_free(hunt->definition);
    free(hunt->stations);
    free(hunt->sold_out);
    *hunt = (struct load_hunt){0};
}

/* Bounding box of the treasures, with a margin beyond their radii. */
struct area {
    int64_t x_from, x_to, y_from, y_to;
};

/* A metre is 90 units (1e-7 degrees) of latitude. It is more units of longitude away from the
 * equator, which only makes the margin smaller there. */
static int64_t margin_of(const struct load_hunt *hunt, const struct treasure *treasure)
{
    const int64_t scale = hunt->definition->plane == PLANE_GEO ? 90 : 1;
    return (int64_t)treasure->radius * 2 * scale;
}

static struct area area_of(const struct load_hunt *hunt)
{
    const bool geo = hunt->definition->plane == PLANE_GEO;
    const int64_t x_max = geo ? LONGITUDE_MAX : COORDINATE_MAX;
    const int64_t y_max = geo ? LATITUDE_MAX : COORDINATE_MAX;
    struct area area = {x_max, -x_max, y_max, -y_max};
    for (uint16_t i = 0; i < hunt->definition->treasure_count; i++) {
        const struct treasure *treasure = &hunt->definition->treasures[i];
        if (treasure->placeless)
            continue;
        const int64_t margin = margin_of(hunt, treasure);
        area.x_from = treasure->x - margin < area.x_from ? treasure->x - margin : area.x_from;
        area.x_to = treasure->x + margin > area.x_to ? treasure->x + margin : area.x_to;
        area.y_from = treasure->y - margin < area.y_from ? treasure->y - margin : area.y_from;
        area.y_to = treasure->y + margin > area.y_to ? treasure->y + margin : area.y_to;
    }
    if (area.x_from > area.x_to)
        return (struct area){0, 0, 0, 0}; /* no treasure has a position */
    area.x_from = area.x_from < -x_max ? -x_max : area.x_from;
    area.x_to = area.x_to > x_max ? x_max : area.x_to;
    area.y_from = area.y_from < -y_max ? -y_max : area.y_from;
    area.y_to = area.y_to > y_max ? y_max : area.y_to;
    return area;
}

static bool is_empty(const struct load_hunt *hunt, struct load_place place)
{
    const struct spot spot = geo_spot(hunt->definition->plane, place.x, place.y);
    struct places_scan scan = places_around(hunt->places, &spot);
    struct places_hit hit;
    return !places_next(&scan, &hit);
}

static struct load_place random_place(const struct area *area, struct rng *rng)
{
    const uint64_t width = (uint64_t)(area->x_to - area->x_from) + 1;
    const uint64_t height = (uint64_t)(area->y_to - area->y_from) + 1;
    const int64_t x = area->x_from + (int64_t)rng_below(rng, width);
    const int64_t y = area->y_from + (int64_t)rng_below(rng, height);
    return (struct load_place){(int32_t)x, (int32_t)y};
}

void load_hunt_find_empty(struct load_hunt *hunt, struct rng *rng)
{
    const struct area area = area_of(hunt);
    hunt->empty_count = 0;
    uint32_t tries = LOAD_EMPTY_PLACES * EMPTY_TRIES;
    while (tries-- > 0 && hunt->empty_count < LOAD_EMPTY_PLACES) {
        const struct load_place place = random_place(&area, rng);
        if (is_empty(hunt, place))
            hunt->empty[hunt->empty_count++] = place;
    }
    /* If no position is empty, fall back to a corner. */
    if (hunt->empty_count == 0)
        hunt->empty[hunt->empty_count++] =
            (struct load_place){(int32_t)area.x_from, (int32_t)area.y_from};
}

/* An offset of at most half the radius on each axis is within 0.71 radii. Geo hunts aim at the
 * centre, because degrees per metre depend on the position. */
struct load_place load_hunt_aim(const struct load_hunt *hunt, uint16_t treasure, struct rng *rng)
{
    CHECK(treasure < hunt->definition->treasure_count);
    const struct treasure *at = &hunt->definition->treasures[treasure];
    const int64_t reach = hunt->definition->plane == PLANE_FLAT ? at->radius / 2 : 0;
    const uint64_t width = (uint64_t)reach * 2 + 1;
    int64_t x = at->x + (int64_t)rng_below(rng, width) - reach;
    int64_t y = at->y + (int64_t)rng_below(rng, width) - reach;
    if (x < -(int64_t)COORDINATE_MAX || x > COORDINATE_MAX)
        x = at->x;
    if (y < -(int64_t)COORDINATE_MAX || y > COORDINATE_MAX)
        y = at->y;
    return (struct load_place){(int32_t)x, (int32_t)y};
}

struct load_place load_hunt_miss(const struct load_hunt *hunt, struct rng *rng)
{
    CHECK(hunt->empty_count > 0);
    return hunt->empty[rng_below(rng, hunt->empty_count)];
}
