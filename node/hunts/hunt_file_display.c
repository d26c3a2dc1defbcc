#include "node/hunts/hunt_file_display.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"
#include "node/hunts/hunt_display.h"
#include "node/hunts/hunt_file_keys.h"
#include "node/hunts/hunt_file_link.h"
#include "node/hunts/hunt_json.h"

#define LETTERS    "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
#define HEX_DIGITS "0123456789abcdefABCDEF"

/* Copies exactly `digits` hex digits in lower case. Returns false for any other text. */
static bool copy_hex(char *ret_text, const char *text, size_t digits)
{
    if (text == NULL || strspn(text, HEX_DIGITS) != digits || text[digits] != '\0')
        return false;
    for (size_t i = 0; i <= digits; i++)
        ret_text[i] = (char)tolower((unsigned char)text[i]);
    return true;
}

static void read_hex(const struct section *section, const char *key, char *ret_text, size_t digits,
                     struct hunt_fault fault)
{
    const struct tree_node *node = section_find(section, key);
    if (node != NULL && !copy_hex(ret_text, section_word(section, node), digits))
        (void)section_reject(section, node, key, fault);
}

/* Copies a BCP 47 tag in its conventional case, as in zh-Hant-TW. Accepts the _ of POSIX locales.
 * Returns false unless it is a language of two or three letters and subtags of up to eight. */
static bool copy_language(char ret_tag[LANGUAGE_BYTES_MAX + 1], const char *text)
{
    char tag[LANGUAGE_BYTES_MAX + 1] = "";
    const size_t language = strspn(text, LETTERS);
    if (language < 2 || language > 3 || strcspn(text, "-_") != language)
        return false;
    bool extension = false;
    for (size_t at = 0;; tag[at++] = '-') {
        const size_t length = strspn(text + at, LETTERS "0123456789");
        if (length < 1 || length > 8)
            return false;
        extension = extension || length == 1;
        const size_t capitals = at == 0 || extension ? 0 : length == 2 ? 2 : length == 4;
        for (size_t i = 0; i < length; i++, at++) {
            const int letter = (unsigned char)text[at];
            tag[at] = (char)(i < capitals ? toupper(letter) : tolower(letter));
        }
        if (text[at] == '\0')
            break;
        if (text[at] != '-' && text[at] != '_')
            return false;
    }
    memcpy(ret_tag, tag, sizeof tag);
    return true;
}

static void read_language(const struct section *section, char ret_tag[LANGUAGE_BYTES_MAX + 1])
{
    const struct tree_node *node = section_find(section, "language");
    if (node == NULL)
        return;
    const char *text = section_word(section, node);
    if (text != NULL && strlen(text) > LANGUAGE_BYTES_MAX)
        section_fault(section, node->line, "language",
                      fault_too_long((int64_t)strlen(text), LANGUAGE_BYTES_MAX));
    else if (text == NULL || !copy_language(ret_tag, text))
        (void)section_reject(section, node, "language", fault_invalid_language());
}

static void read_colour(const struct section *section, char ret_colour[COLOUR_LENGTH + 1])
{
    const struct tree_node *node = section_find(section, "colour");
    if (node == NULL)
        return;
    const char *text = section_word(section, node);
    if (text != NULL && text[0] == '#' && copy_hex(ret_colour + 1, text + 1, COLOUR_LENGTH - 1))
        ret_colour[0] = '#';
    else if (tree_is_empty(node) && node->remark)
        section_fault(section, node->line, "colour", fault_colour_unquoted());
    else
        (void)section_reject(section, node, "colour", fault_invalid_colour());
}

/* Corners in the wrong order are not swapped, because the picture might be upside down too. A west
 * more than 180 degrees beyond the east means that the map crosses the date line. */
static void check_corners(const struct section *section, uint32_t line,
                          const struct hunt_point corners[2])
{
    const bool geo = section->definition->plane == PLANE_GEO;
    const int64_t width = (int64_t)corners[1].x - corners[0].x;
    const bool across = width > 0 || (geo && width < -LONGITUDE_MAX);
    const bool up = corners[1].y > corners[0].y;
    if (across && up)
        return;
    const char *x = geo ? "lon" : "x", *y = geo ? "lat" : "y";
    const char *first = up ? x : y, *second = up || across ? "" : x;
    section_fault(section, line, "bounds",
                  geo ? fault_corners_reversed(first, second)
                      : fault_corners_reversed__flat(first, second));
}

/* The following functions add a key to `object` if it is set. They return false if out of memory.
 */

static bool read_bounds(const struct section *section, json_t *object)
{
    const enum plane plane = section->definition->plane;
    const struct tree_node *list = section_get_list(section, "bounds");
    if (list == NULL)
        return true;
    if (tree_length(list) != 2) {
        section_fault(section, list->line, "bounds", fault_corners_missing());
        return true;
    }
    struct hunt_point at[2] = {0};
    bool valid = true;
    const struct tree_node *item = list->first;
    for (uint16_t i = 0; i < 2; i++, item = item->next) {
        struct section corner;
        valid &= section_enter_item(section, list, item, i, &corner) &&
                 section_get_position(&corner, &at[i].x, &at[i].y);
    }
    if (valid)
        check_corners(section, list->line, at);
    return json_object_set_new(object, "bounds",
                               json_pack("[o, o]", hunt_point_json(plane, at[0]),
                                         hunt_point_json(plane, at[1]))) == 0;
}

static void check_map(const struct section *section, const json_t *map)
{
    if (section_has(section, "picture") && !section_has(section, "bounds"))
        section_fault(section, section->map->line, "bounds", fault_corners_missing__picture());
    if (json_object_get(map, "tiles") != NULL && section->plane_known &&
        section->definition->plane == PLANE_FLAT)
        section_fault(section, section_find(section, "tiles")->line, "tiles",
                      fault_tiles_need_geo());
}

static bool read_area(const struct section *outer, json_t *object)
{
    const enum plane plane = outer->definition->plane;
    const struct treasure *treasure = outer->owner;
    struct section section, inner;
    struct hunt_point at = {0};
    int64_t radius = 0;
    if (!section_enter_group(outer, "area", &section))
        return true;
    section_require(&section, "at");
    section_require(&section, "radius");
    (void)section_get_number(&section, "radius", (struct limits){RADIUS_MIN, RADIUS_MAX}, &radius);
    if (!section_enter(&section, "at", &inner) || !section_get_position(&inner, &at.x, &at.y) ||
        radius == 0)
        return true;
    if (outer->place_known &&
        !hunt_point_within(plane, at, (struct hunt_point){treasure->x, treasure->y},
                           (uint32_t)radius))
        section_fault(outer, section.map->line, "area", fault_area_misses_place());
    return json_object_set_new(object, "area",
                               json_pack("{s:o, s:i}", "at", hunt_point_json(plane, at), "radius",
                                         (int)radius)) == 0;
}

static bool read_scan(const struct section *section, json_t *object)
{
    const struct treasure *treasure = section->owner;
    struct code code;
    if (section_get_code(section, "scan", &code) != GOT_VALUE)
        return true;
    const uint32_t line = section_find(section, "scan")->line;
    if (!section_has(section, "answers"))
        section_fault(section, line, "scan", fault_needs_key("answers"));
    else if (treasure->supply > 0)
        section_fault(section, line, "scan", fault_conflicting_key("supply"));
    return json_object_set_new(object, "scan", json_string(code.text)) == 0;
}

static bool read_division(const struct section *entry, json_t *list)
{
    struct name id = {""};
    char title[TITLE_BYTES_MAX + 1] = "";
    const uint32_t faults = entry->faults->count;
    section_get_text(entry, "title", title, sizeof title);
    if (title[0] == '\0' && faults == entry->faults->count && section_has(entry, "title"))
        section_fault(entry, entry->map->line, "title", fault_missing__empty());
    if (section_get_name(entry, "id", &id) == GOT_VALUE && hunt_divisions_have(list, &id))
        section_fault(entry, section_find(entry, "id")->line, "id", fault_listed_twice());
    return json_array_append_new(list, json_pack("{s:s, s:s}", "id", id.text, "title", title)) == 0;
}

static bool read_divisions(const struct section *top, json_t *object)
{
    const struct tree_node *node = section_get_list(top, "divisions");
    const uint16_t count = section_count(top, node, DIVISIONS_MAX);
    if (count == 0)
        return true;
    if (count < DIVISIONS_MIN)
        section_fault(top, node->line, "divisions", fault_too_few_divisions(DIVISIONS_MIN));
    if (!section_has(top, "join"))
        section_fault(top, node->line, "divisions", fault_needs_key("join"));
    json_t *list = json_array();
    bool ok = json_object_set_new(object, "divisions", list) == 0;
    const struct tree_node *item = node->first;
    for (uint16_t i = 0; ok && i < count; i++, item = item->next) {
        struct section entry;
        ok = !section_enter_entry(top, node, item, i, &entry) || read_division(&entry, list);
    }
    return ok;
}

static bool read_text(const struct section *section, const struct hunt_key *key, json_t *object)
{
    const char *name = hunt_key_name(key);
    char text[GREETING_BYTES_MAX + 1] = "";
    CHECK(key->type == KEY_TEXT && key->max <= GREETING_BYTES_MAX);
    if (strcmp(name, "language") == 0)
        read_language(section, text);
    else if (strcmp(name, "colour") == 0)
        read_colour(section, text);
    else if (strcmp(name, "solutions") == 0)
        read_hex(section, name, text, INSTANCE_LENGTH, fault_invalid_instance());
    else if (key->schema != NULL && strcmp(key->schema, "WebLink") == 0)
        section_get_link(section, name, text);
    else if (key->schema != NULL)
        read_hex(section, name, text, PICTURE_HASH_LENGTH, fault_invalid_picture());
    else
        section_get_text(section, name, text, (size_t)key->max + 1);
    return text[0] == '\0' || json_object_set_new(object, name, json_string(text)) == 0;
}

static bool read_key(const struct section *section, const struct hunt_key *key, json_t *object)
{
    const char *name = hunt_key_name(key);
    bool flag = false;
    unsigned word = 0;
    struct section group;
    if (strcmp(name, "bounds") == 0)
        return read_bounds(section, object);
    if (strcmp(name, "area") == 0)
        return read_area(section, object);
    if (strcmp(name, "scan") == 0)
        return read_scan(section, object);
    if (strcmp(name, "divisions") == 0)
        return read_divisions(section, object);
    if (key->type == KEY_FLAG)
        return section_get_flag(section, name, &flag) != GOT_VALUE || !flag ||
               json_object_set_new(object, name, json_true()) == 0;
    if (key->type == KEY_WORD)
        return section_get_word(section, key, &word) != GOT_VALUE || word == 0 ||
               json_object_set_new(object, name, json_string(key->words[word])) == 0;
    if (key->type != KEY_GROUP)
        return read_text(section, key, object);
    if (!section_enter_group(section, name, &group))
        return true;
    json_t *inner = json_object();
    bool ok = true;
    for (key = group.keys; ok && key != NULL; key = hunt_key_next(key))
        ok = read_key(&group, key, inner);
    if (strcmp(name, "map") == 0)
        check_map(&group, inner);
    ok = ok && (json_object_size(inner) == 0 || json_object_set(object, name, inner) == 0);
    json_decref(inner);
    return ok;
}

enum status hunt_file_read_display(const struct section *section, const char **ret_packed)
{
    json_t *object = json_object();
    bool ok = true;
    for (const struct hunt_key *key = section->keys; ok && key != NULL; key = hunt_key_next(key))
        ok = !key->display || read_key(section, key, object);
    if (ok && json_object_size(object) > 0) {
        char *text = json_dumps(object, JSON_COMPACT | JSON_SORT_KEYS |
                                            JSON_REAL_PRECISION(HUNT_JSON_DIGITS));
        *ret_packed =
            text != NULL ? definition_text(section->definition, text, strlen(text)) : NULL;
        ok = *ret_packed != NULL;
        free(text);
    }
    json_decref(object);
    return ok ? STATUS_OK : STATUS_NO_MEMORY;
}

/* `scans` is indexed like the treasures, and filled up to `at`. */
static void check_scan(const struct definition *definition, const struct code *scans, uint16_t at,
                       struct definition_faults *faults)
{
    const char *scan = scans[at].text;
    if (strcmp(scan, definition->join.code.text) == 0) {
        definition_fault(faults, TREASURE_FIELD(at, "scan"), fault_scan_is_join_code());
        return;
    }
    for (uint16_t i = 0; i < definition->treasure_count; i++) {
        const bool is_code = strcmp(scan, definition->treasures[i].code.text) == 0;
        if (is_code || (i < at && strcmp(scan, scans[i].text) == 0)) {
            definition_fault(faults, TREASURE_FIELD(at, "scan"),
                             fault_duplicate_code(i, is_code ? "code" : "scan"));
            return;
        }
    }
}

enum status hunt_file_check_scans(const struct definition *definition,
                                  struct definition_faults *faults)
{
    if (definition->treasure_count > TREASURES_MAX)
        return STATUS_OK;
    struct code scans[TREASURES_MAX];
    for (uint16_t i = 0; i < definition->treasure_count; i++) {
        json_t *display;
        if (!hunt_display_load(&display, definition->treasures[i].display))
            return STATUS_NO_MEMORY;
        const char *text = json_string_value(json_object_get(display, "scan"));
        scans[i] = (struct code){0};
        if (text != NULL && code_set(&scans[i], text, strlen(text)) == STATUS_OK)
            check_scan(definition, scans, i, faults);
        json_decref(display);
    }
    return STATUS_OK;
}
