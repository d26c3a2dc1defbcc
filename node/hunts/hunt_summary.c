#include "node/hunts/hunt_summary.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/hunt/definition_index.h"
#include "node/hunts/hunt_extent.h"
#include "node/hunts/hunt_file_scalar.h"
#include "node/hunts/hunt_json.h"

static void write_flat(struct json_text *text, const struct hunt_extent *extent)
{
    json_text_add_signed(text, "x_min", extent->west);
    json_text_add_signed(text, "y_min", extent->south);
    json_text_add_signed(text, "x_max", extent->east);
    json_text_add_signed(text, "y_max", extent->north);
}

static void write_geo(struct json_text *text, const struct hunt_extent *extent)
{
    json_text_add_degrees(text, "south", extent->south);
    json_text_add_degrees(text, "west", extent->west);
    json_text_add_degrees(text, "north", extent->north);
    json_text_add_degrees(text, "east", extent->east);
    json_text_add_number(text, "height_m", extent->height_m);
    json_text_add_number(text, "width_m", extent->width_m);
}

static void write_time(struct json_text *text, const char *key, int64_t time_ms)
{
    char time[SCALAR_TIME_BYTES];
    scalar_format_time(time, time_ms);
    json_text_add_string(text, key, time);
}

static void write_extent(struct json_text *text, const struct definition *definition)
{
    const struct hunt_extent extent = hunt_extent_measure(definition);
    if (extent.placed == 0)
        return;
    json_text_add_object(text, "extent");
    if (definition->plane == PLANE_GEO)
        write_geo(text, &extent);
    else
        write_flat(text, &extent);
    json_text_object_end(text);
}

static void write_join(struct json_text *text, const struct entrance *join)
{
    json_text_add_object(text, "join");
    if (join->max > 0)
        json_text_add_number(text, "max", join->max);
    if (join->reuse)
        json_text_add_bool(text, "reuse", true);
    if (join->closed)
        json_text_add_bool(text, "closed", true);
    if (join->fixed_names)
        json_text_add_bool(text, "rename", false);
    json_text_object_end(text);
}

static void write_route(struct json_text *text, const struct hunt_route *route)
{
    json_text_add_object(text, "route");
    json_text_add_string(text, "order", route->order == ROUTE_ORDER_ROTATE ? "rotate" : "shuffle");
    json_text_add_number(text, "ahead", route->ahead);
    json_text_add_number(text, "stations", route->station_count);
    if (route->last.text[0] != '\0')
        json_text_add_string(text, "last", route->last.text);
    json_text_object_end(text);
}

void hunt_summary_write(struct json_text *text, const struct definition *definition)
{
    if (definition->title != NULL)
        json_text_add_string(text, "title", definition->title);
    if (definition->has_opens_at)
        write_time(text, "opens_at", definition->opens_at_ms);
    if (definition->has_closes_at)
        write_time(text, "closes_at", definition->closes_at_ms);
    if (definition->late_ms > 0)
        json_text_add_number(text, "late_ms", definition->late_ms);
    if (definition->has_frozen_at)
        write_time(text, "frozen_at", definition->frozen_at_ms);
    if (code_given(&definition->join.code))
        write_join(text, &definition->join);
    if (definition->unlisted)
        json_text_add_bool(text, "listed", false);
    if (definition->max_speed_misses)
        json_text_add_bool(text, "max_speed_misses", true);
    if (definition->route.order != ROUTE_ORDER_NONE)
        write_route(text, &definition->route);
    json_text_add_number(text, "treasures", definition->treasure_count);
    write_extent(text, definition);
}

/* --- Changes ---------------------------------------------------------------------------------- */

static bool same_text(const char *a, const char *b)
{
    return a == b || (a != NULL && b != NULL && strcmp(a, b) == 0);
}

/* Requirements are indexes into their own version, so the ids are compared. */
static bool same_requires(const struct definition *before, const struct treasure *a,
                          const struct definition *after, const struct treasure *b)
{
    if (a->requires_count != b->requires_count)
        return false;
    for (uint16_t i = 0; i < a->requires_count; i++) {
        if (!name_equal(&before->treasures[a->requires[i]].id,
                        &after->treasures[b->requires[i]].id))
            return false;
    }
    return true;
}

static bool same_rules(const struct treasure *a, const struct treasure *b)
{
    const bool same_window = a->has_window == b->has_window &&
                             (!a->has_window || (a->window_from_ms == b->window_from_ms &&
                                                 a->window_to_ms == b->window_to_ms));
    return same_window && a->taps_count == b->taps_count &&
           a->taps_within_ms == b->taps_within_ms && a->unlock_reactions == b->unlock_reactions &&
           a->decay_per_ms == b->decay_per_ms && a->decay_points == b->decay_points &&
           a->decay_floor == b->decay_floor && a->decay_delay_ms == b->decay_delay_ms;
}

static bool same_answers(const struct treasure *a, const struct treasure *b)
{
    bool same = a->answer_count == b->answer_count;
    for (uint16_t i = 0; same && i < a->answer_count; i++)
        same = same_text(a->answers[i].text, b->answers[i].text);
    return same;
}

static bool same_treasure(const struct definition *before, const struct treasure *a,
                          const struct definition *after, const struct treasure *b)
{
    return a->placeless == b->placeless && strcmp(a->code.text, b->code.text) == 0 &&
           a->x == b->x && a->y == b->y && a->radius == b->radius && a->points == b->points &&
           a->supply == b->supply && a->shown == b->shown && same_text(a->hint, b->hint) &&
           same_text(a->title, b->title) && same_text(a->display, b->display) &&
           same_text(a->one_of, b->one_of) && same_answers(a, b) &&
           same_requires(before, a, after, b) && same_rules(a, b);
}

static void index_ids(struct name_index *index, const struct definition *definition)
{
    name_index_init(index);
    for (uint16_t i = 0; definition != NULL && i < definition->treasure_count; i++)
        name_index_add(index, &definition->treasures[i].id, i);
    name_index_sort(index);
}

/* Writes the ids that are in `definition` but not in `other`. */
static void write_missing(struct json_text *text, const char *key,
                          const struct definition *definition, const struct name_index *other)
{
    json_text_add_array(text, key);
    for (uint16_t i = 0; definition != NULL && i < definition->treasure_count; i++) {
        const struct name *id = &definition->treasures[i].id;
        if (name_index_find(other, id) == NAME_INDEX_NONE)
            json_text_string(text, id->text);
    }
    json_text_array_end(text);
}

static void write_changed(struct json_text *text, const struct definition *before,
                          const struct name_index *ids_before, const struct definition *after)
{
    json_text_add_array(text, "changed");
    for (uint16_t i = 0; i < after->treasure_count; i++) {
        const struct treasure *treasure = &after->treasures[i];
        const uint16_t place = name_index_find(ids_before, &treasure->id);
        if (place != NAME_INDEX_NONE &&
            !same_treasure(before, &before->treasures[place], after, treasure))
            json_text_string(text, treasure->id.text);
    }
    json_text_array_end(text);
}

/* Returns the keys outside `treasures` and their values, with those of a map as "join.max". Using
 * the hunt's JSON means that no key can be forgotten here. Returns NULL if out of memory. */
static json_t *flat_keys(const struct definition *definition)
{
    struct definition head = *definition;
    head.treasure_count = 0;
    json_t *hunt = hunt_json(&head);
    json_t *flat = hunt != NULL ? json_object() : NULL;
    bool ok = flat != NULL;
    const char *key, *inner_key;
    json_t *value, *inner;
    json_object_foreach(hunt, key, value)
    {
        ok = ok && (json_is_object(value) || json_object_set(flat, key, value) == 0);
        json_object_foreach(value, inner_key, inner)
        {
            char path[64];
            (void)snprintf(path, sizeof path, "%s.%s", key, inner_key);
            ok = ok && json_object_set(flat, path, inner) == 0;
        }
    }
    json_decref(hunt);
    if (ok)
        return flat;
    json_decref(flat);
    return NULL;
}

static void write_changed_keys(struct json_text *text, const struct definition *before,
                               const struct definition *after)
{
    json_t *old = flat_keys(before), *new = flat_keys(after);
    json_t *all = json_copy(new);
    const char *key;
    json_t *value;
    if (json_object_update_missing(all, old) != 0) {
        text->failed = true;
    } else if (!json_equal(old, new)) {
        json_text_add_array(text, "changed_keys");
        json_object_foreach(all, key, value)
        {
            if (!json_equal(json_object_get(old, key), json_object_get(new, key)))
                json_text_string(text, key);
        }
        json_text_array_end(text);
    }
    json_decref(all);
    json_decref(old);
    json_decref(new);
}

void hunt_summary_write_change(struct json_text *text, const struct definition *before,
                               const struct definition *after)
{
    struct name_index ids;
    index_ids(&ids, before);
    write_missing(text, "added", after, &ids);
    write_changed(text, before, &ids, after);
    index_ids(&ids, after);
    write_missing(text, "removed", before, &ids);
    if (before != NULL)
        write_changed_keys(text, before, after);
}

/* --- Notes ------------------------------------------------------------------------------------ */

void hunt_summary_write_notes(struct json_text *text, const struct hunt_faults *notes)
{
    json_t *list = hunt_faults_json(notes);
    char *data = json_dumps(list, JSON_COMPACT);
    json_text_key(text, "notes");
    json_text_json(text, data != NULL ? data : "");
    text->failed |= data == NULL;
    free(data);
    json_decref(list);
}
