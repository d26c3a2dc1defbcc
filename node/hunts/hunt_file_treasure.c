#include "node/hunts/hunt_file_treasure.h"

#include <stdio.h>
#include <string.h>

#include "cluster/hunt/definition_index.h"
#include "node/hunts/hunt_file_display.h"
#include "node/hunts/hunt_file_keys.h"
#include "node/hunts/hunt_file_question.h"

static enum status read_group(const struct section *section, struct treasure *treasure)
{
    struct name group;
    const struct tree_node *node = section_find(section, "one_of");
    if (node == NULL)
        return STATUS_OK;
    if (node->kind == TREE_LIST) {
        section_fault(section, node->line, "one_of", fault_not_string__group());
        return STATUS_OK;
    }
    if (!section_parse_name(section, node, "one_of", &group))
        return STATUS_OK;
    treasure->one_of = definition_text(section->definition, group.text, strlen(group.text));
    return treasure->one_of != NULL ? STATUS_OK : STATUS_NO_MEMORY;
}

static enum status read_after(struct section *section)
{
    struct treasure *treasure = section->owner;
    return section_copy_text(section, "after", AFTER_BYTES_MAX, &treasure->after);
}

/* A treasure with a code, answers or a photo needs no place, and without a place it has no radius.
 */
static enum status read_place(struct section *section)
{
    struct treasure *treasure = section->owner;
    struct section at;
    treasure->placeless = (section_has(section, "code") || section_has(section, "answers") ||
                           section_has(section, "choices") || treasure->photo) &&
                          !section_has(section, "at");
    if (!treasure->placeless) {
        section_require(section, "at");
        section->place_known = section_enter(section, "at", &at) &&
                               section_get_position(&at, &treasure->x, &treasure->y);
        section_require(section, "radius");
    }
    return STATUS_OK;
}

static enum status read_points(struct section *section)
{
    section->points_known = section_read_key(section, "points") == GOT_VALUE;
    return STATUS_OK;
}

/* The floor is compared with the points only if those are valid. */
static enum status read_decay(struct section *outer)
{
    const struct treasure *treasure = outer->owner;
    struct section section;
    if (!section_enter_group(outer, "decay", &section))
        return STATUS_OK;
    const enum status status = section_read_keys(&section);
    if (section.points_known && section.incomplete && treasure->decay_floor > treasure->points)
        section_fault(&section, tree_member(section.map, "floor")->line, "floor",
                      fault_floor_above_points());
    if (!section.points_known || section.incomplete)
        section_clear_keys(&section);
    return status;
}

/* A `to` of 0 means none, so one that is written as such must not pass for that. */
static enum status read_window_end(struct section *section)
{
    struct treasure *treasure = section->owner;
    if (section_read_key(section, "to") == GOT_VALUE && treasure->window_to_ms == 0)
        section_fault(section, section_find(section, "to")->line, "to",
                      fault_ends_too_early("from"));
    return STATUS_OK;
}

/* Reads everything except `requires`, which needs the ids of all treasures. */
static enum status read_treasure(struct section *section, struct treasure *treasure)
{
    static const struct key_reader readers[] = {{"title", NULL},
                                                {"at", read_place},
                                                {"points", read_points},
                                                {"decay", read_decay},
                                                {"after", read_after},
                                                {"window.to", read_window_end},
                                                {0}};
    section->owner = treasure;
    section->keys = treasure_keys;
    section->readers = readers;
    section_check_keys(section);
    enum status status = section_read_keys(section);
    if (status == STATUS_OK)
        status = hunt_file_read_question(section, treasure);
    if (status == STATUS_OK)
        status = read_group(section, treasure);
    if (status == STATUS_OK)
        status = section_copy_text(section, "title", TITLE_BYTES_MAX, &treasure->title);
    if (status == STATUS_OK)
        status = hunt_file_read_display(section, &treasure->display);
    return status;
}

/* Returns the index of a required treasure. An unknown one becomes an out-of-range index, so that
 * the indexes in definition_check's errors match the file. */
static uint16_t resolve(const struct section *section, const struct name_index *ids,
                        const struct tree_node *item, uint16_t at)
{
    struct name id;
    char key[24];
    char shown[QUOTED_BYTES];
    const char *text = section_word(section, item);
    (void)snprintf(key, sizeof key, "requires[%u]", (unsigned)at);
    if (text == NULL) {
        section_fault(section, item->line, key, fault_not_string__id());
        return UINT16_MAX;
    }
    uint16_t index = NAME_INDEX_NONE;
    if (name_set(&id, text, strlen(text)) == STATUS_OK)
        index = name_index_find(ids, &id);
    if (index == NAME_INDEX_NONE)
        section_fault(section, item->line, key, fault_unknown_treasure(quoted(shown, text)));
    return index;
}

static enum status read_requires(const struct section *section, const struct name_index *ids,
                                 struct treasure *treasure)
{
    const struct tree_node *list = section_get_list(section, "requires");
    const uint16_t count = section_count(section, list, REQUIRES_MAX);
    if (count == 0)
        return STATUS_OK;
    treasure->requires = definition_array(section->definition, count, sizeof *treasure->requires);
    if (treasure->requires == NULL)
        return STATUS_NO_MEMORY;
    treasure->requires_count = count;
    const struct tree_node *item = list->first;
    for (uint16_t at = 0; at < count; at++, item = item->next)
        treasure->requires[at] = resolve(section, ids, item, at);
    return STATUS_OK;
}

enum status hunt_file_read_treasures(const struct section *top)
{
    section_require(top, "treasures");
    const struct tree_node *list = section_get_list(top, "treasures");
    if (list == NULL)
        return STATUS_OK;
    struct definition *definition = top->definition;
    struct name_index ids;
    struct section section;
    uint16_t at = 0;
    name_index_init(&ids);
    for (const struct tree_node *item = list->first; item != NULL && at < TREASURES_MAX;
         item = item->next, at++) {
        if (!section_enter_item(top, list, item, at, &section))
            continue;
        struct treasure *treasure = &definition->treasures[at];
        const enum status status = read_treasure(&section, treasure);
        if (status != STATUS_OK)
            return status;
        name_index_add(&ids, &treasure->id, at);
    }
    if (definition->treasure_count > TREASURES_MAX)
        return STATUS_OK;
    name_index_sort(&ids);
    at = 0;
    for (const struct tree_node *item = list->first; item != NULL; item = item->next, at++) {
        if (item->kind == TREE_MAP && section_enter_item(top, list, item, at, &section) &&
            read_requires(&section, &ids, &definition->treasures[at]) != STATUS_OK)
            return STATUS_NO_MEMORY;
    }
    return STATUS_OK;
}
