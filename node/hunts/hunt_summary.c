#include "node/hunts/hunt_summary.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/hunt/definition_index.h"
#include "node/hunts/hunt_extent.h"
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

/* Returns the hunt's JSON without its treasures, or NULL if out of memory. */
static json_t *head_json(const struct definition *definition)
{
    struct definition head = *definition;
    head.treasure_count = 0;
    return hunt_json(&head);
}

/* Copies a key from the hunt's JSON, but counts a list, and omits codes and `route.starts`. */
static void write_key(struct json_text *text, const struct hunt_key *key, const json_t *object)
{
    const char *name = hunt_key_name(key);
    const json_t *value = json_object_get(object, name);
    if (value == NULL || key->type == KEY_CODE || key->type == KEY_OTHER)
        return;
    if (key->type == KEY_GROUP) {
        json_text_add_object(text, name);
        for (key++; key != NULL; key = hunt_key_next(key))
            write_key(text, key, value);
        json_text_object_end(text);
    } else if (key->type == KEY_FLAG) {
        json_text_add_bool(text, name, json_is_true(value));
    } else if (key->type == KEY_NUMBER) {
        json_text_add_signed(text, name, json_integer_value(value));
    } else if (key->type == KEY_LIST) {
        json_text_add_number(text, name, json_array_size(value));
    } else {
        json_text_add_string(text, name, json_string_value(value));
    }
}

void hunt_summary_write(struct json_text *text, const struct definition *definition)
{
    json_t *hunt = head_json(definition);
    text->failed |= hunt == NULL;
    /* Flags and the route come last. */
    for (int last = 0; last <= 1; last++) {
        for (const struct hunt_key *key = hunt_keys; key != NULL; key = hunt_key_next(key)) {
            if (key->summary != NULL &&
                last == (key->type == KEY_FLAG || strcmp(key->path, "route") == 0))
                write_key(text, key, hunt);
        }
    }
    json_decref(hunt);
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

static bool same_value(const struct hunt_key *key, const struct treasure *a,
                       const struct treasure *b)
{
    if (!hunt_key_is_set(key, a) || !hunt_key_is_set(key, b))
        return hunt_key_is_set(key, a) == hunt_key_is_set(key, b);
    const char *text = hunt_key_text(key, a);
    return text != NULL ? same_text(text, hunt_key_text(key, b))
                        : hunt_key_load(key->field, a) == hunt_key_load(key->field, b);
}

static bool same_lists(const struct treasure *a, const struct treasure *b)
{
    bool same = a->answer_count == b->answer_count && a->choice_count == b->choice_count &&
                a->tip_count == b->tip_count;
    for (uint16_t i = 0; same && i < a->answer_count; i++)
        same = same_text(a->answers[i].text, b->answers[i].text);
    for (uint16_t i = 0; same && i < a->choice_count; i++)
        same = same_text(a->choices[i], b->choices[i]);
    for (uint16_t i = 0; same && i < a->tip_count; i++)
        same = same_text(a->tips[i].text, b->tips[i].text) && a->tips[i].cost == b->tips[i].cost &&
               a->tips[i].delay_ms == b->tips[i].delay_ms;
    return same;
}

static bool same_treasure(const struct definition *before, const struct treasure *a,
                          const struct definition *after, const struct treasure *b)
{
    for (const struct hunt_key *key = treasure_keys; key->path != NULL; key++) {
        if (!same_value(key, a, b))
            return false;
    }
    return a->x == b->x && a->y == b->y && same_text(a->display, b->display) &&
           same_text(a->one_of, b->one_of) && same_lists(a, b) &&
           same_requires(before, a, after, b);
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
        const uint16_t index = name_index_find(ids_before, &treasure->id);
        if (index != NAME_INDEX_NONE &&
            !same_treasure(before, &before->treasures[index], after, treasure))
            json_text_string(text, treasure->id.text);
    }
    json_text_array_end(text);
}

/* Lists the keys that `after` has, then those that it removes. */
static void write_changed_keys(struct json_text *text, const struct definition *before,
                               const struct definition *after)
{
    json_t *old = head_json(before), *new = head_json(after);
    if (old == NULL || new == NULL) {
        text->failed = true;
    } else if (!json_equal(old, new)) {
        json_text_add_array(text, "changed_keys");
        for (int removed = 0; removed <= 1; removed++) {
            for (const struct hunt_key *key = hunt_keys; key->path != NULL; key++) {
                const json_t *was = hunt_json_find(old, key), *is = hunt_json_find(new, key);
                if (key->type != KEY_GROUP && was != is && !json_equal(was, is) &&
                    removed == (is == NULL))
                    json_text_string(text, key->path);
            }
        }
        json_text_array_end(text);
    }
    json_decref(old);
    json_decref(new);
}

void hunt_summary_write_change(struct json_text *text, const struct definition *before,
                               const struct definition *after)
{
    struct name_index ids;
    name_index_treasures(&ids, before);
    write_missing(text, "added", after, &ids);
    write_changed(text, before, &ids, after);
    name_index_treasures(&ids, after);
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
