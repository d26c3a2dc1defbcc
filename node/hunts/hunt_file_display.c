#include "node/hunts/hunt_file_display.h"

#include <ctype.h>
#include <string.h>

#include "node/hunts/hunt_display.h"
#include "node/hunts/hunt_file_keys.h"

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

static void read_picture(const struct section *section, const char *key,
                         char ret_hash[PICTURE_HASH_LENGTH + 1])
{
    const struct tree_node *node = section_find(section, key);
    if (node != NULL && !copy_hex(ret_hash, section_word(section, node), PICTURE_HASH_LENGTH))
        (void)section_reject(section, node, key, fault_invalid_picture());
}

/* --- The hunt --------------------------------------------------------------------------------- */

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

static void read_look(const struct section *top, struct hunt_look *look)
{
    struct section section;
    if (!section_enter_group(top, "look", &section))
        return;
    read_colour(&section, look->colour);
    read_picture(&section, "logo", look->logo);
    section_get_text(&section, "welcome", look->welcome, sizeof look->welcome);
    section_get_text(&section, "farewell", look->farewell, sizeof look->farewell);
    (void)section_get_flag(&section, "teams", &look->teams);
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

static void read_bounds(const struct section *section, struct hunt_map *map)
{
    const struct tree_node *list = section_get_list(section, "bounds");
    if (list == NULL)
        return;
    if (tree_length(list) != 2) {
        section_fault(section, list->line, "bounds", fault_corners_missing());
        return;
    }
    map->has_bounds = true;
    const struct tree_node *item = list->first;
    for (uint16_t at = 0; at < 2; at++, item = item->next) {
        struct section corner;
        if (!section_enter_item(section, list, item, at, &corner) ||
            !section_get_position(&corner, &map->bounds[at].x, &map->bounds[at].y))
            map->has_bounds = false;
    }
    if (map->has_bounds)
        check_corners(section, list->line, map->bounds);
}

static void read_map(const struct section *top, struct hunt_map *map)
{
    struct section section;
    if (!section_enter_group(top, "map", &section))
        return;
    read_picture(&section, "picture", map->picture);
    read_bounds(&section, map);
    (void)section_get_flag(&section, "tiles", &map->tiles);
    if (section_has(&section, "picture") && !section_has(&section, "bounds"))
        section_fault(&section, section.map->line, "bounds", fault_corners_missing__picture());
    if (map->tiles && section.plane_known && section.definition->plane == PLANE_FLAT)
        section_fault(&section, section_find(&section, "tiles")->line, "tiles",
                      fault_tiles_need_geo());
}

enum status hunt_file_read_display(const struct section *top)
{
    struct hunt_display display = {0};
    read_language(top, display.language);
    read_look(top, &display.look);
    read_map(top, &display.map);
    return hunt_display_pack(top->definition, &display);
}

/* --- Treasures -------------------------------------------------------------------------------- */

static void read_area(const struct section *outer, struct treasure_display *display)
{
    struct section section, at;
    if (!section_enter_group(outer, "area", &section))
        return;
    section_require(&section, "at");
    section_require(&section, "radius");
    int64_t radius = 0;
    (void)section_get_number(&section, "radius", (struct limits){RADIUS_MIN, RADIUS_MAX}, &radius);
    if (section_enter(&section, "at", &at) &&
        section_get_position(&at, &display->area_at.x, &display->area_at.y))
        display->area_radius = (uint32_t)radius;
}

enum status hunt_file_read_treasure_display(const struct section *section)
{
    struct treasure *treasure = section->owner;
    struct definition *definition = section->definition;
    struct treasure_display display = {0};
    char title[TITLE_BYTES_MAX + 1] = "";
    section_get_text(section, "title", title, sizeof title);
    section_get_text(section, "question", display.question, sizeof display.question);
    read_picture(section, "picture", display.picture);
    read_area(section, &display);
    if (display.area_radius > 0 && section->place_known &&
        !hunt_point_within(definition->plane, display.area_at,
                           (struct hunt_point){treasure->x, treasure->y}, display.area_radius))
        section_fault(section, section_find(section, "area")->line, "area",
                      fault_area_misses_place());
    if (title[0] != '\0') {
        treasure->title = definition_text(definition, title, strlen(title));
        if (treasure->title == NULL)
            return STATUS_NO_MEMORY;
    }
    return treasure_display_pack(definition, treasure, &display);
}
