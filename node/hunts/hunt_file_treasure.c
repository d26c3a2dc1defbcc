#include "node/hunts/hunt_file_treasure.h"

#include <stdio.h>
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/hunt/definition_index.h"
#include "node/hunts/hunt_file_display.h"
#include "node/hunts/hunt_file_keys.h"
#include "proto/answer_code.h"

/* Any scalar is taken as it is written, even in JSON: 1789, 007 and no are all answers. Returns the
 * text, or NULL after reporting an error. */
static const char *read_answer(const struct section *section, const struct tree_node *item,
                               const char *key, const struct name *id, struct code *ret_code)
{
    if (item->kind != TREE_SCALAR || tree_is_null(item) || (tree_is_empty(item) && item->remark)) {
        section_fault(section, item->line, key, fault_not_string__prose());
        return NULL;
    }
    const size_t bytes = strlen(item->word);
    const enum status status = answer_code(ret_code, id, item->word, bytes);
    if (status == STATUS_TOO_LARGE)
        section_fault(section, item->line, key, fault_too_long((int64_t)bytes, ANSWER_BYTES_MAX));
    else if (status != STATUS_OK)
        section_fault(section, item->line, key, fault_empty_answer());
    return status == STATUS_OK ? item->word : NULL;
}

/* Replaces an invalid answer, so that the indexes in definition_check's errors match the file, and
 * it reports nothing twice. */
static struct treasure_answer placeholder(const struct name *id)
{
    struct treasure_answer answer = {.text = "x"};
    const enum status status = answer_code(&answer.code, id, answer.text, 1);
    CHECK(status == STATUS_OK);
    return answer;
}

/* A single answer needs no list. */
static enum status read_answers(const struct section *section, struct treasure *treasure)
{
    const struct tree_node *node = section_find(section, "answers");
    if (node == NULL)
        return STATUS_OK;
    const bool listed = node->kind == TREE_LIST;
    const struct tree_node *item = listed ? node->first : node;
    const uint16_t count = listed && item != NULL ? section_count(section, node, ANSWERS_MAX) : 1;
    treasure->answers = definition_array(section->definition, count, sizeof *treasure->answers);
    if (treasure->answers == NULL)
        return STATUS_NO_MEMORY;
    treasure->answer_count = count;
    if (item == NULL || tree_is_empty(node)) {
        section_fault(section, node->line, "answers",
                      node->remark ? fault_no_answers__comment() : fault_no_answers());
        treasure->answers[0] = placeholder(&treasure->id);
        return STATUS_OK;
    }
    for (uint16_t i = 0; i < count; i++, item = item->next) {
        struct treasure_answer *answer = &treasure->answers[i];
        char key[24];
        (void)snprintf(key, sizeof key, "answers[%u]", (unsigned)i);
        const char *text = read_answer(section, item, key, &treasure->id, &answer->code);
        if (text == NULL)
            *answer = placeholder(&treasure->id);
        else
            answer->text = definition_text(section->definition, text, strlen(text));
        if (answer->text == NULL)
            return STATUS_NO_MEMORY;
    }
    return STATUS_OK;
}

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

/* Unlike a hunt's title, it loses the white space around it. */
static enum status read_title(const struct section *section, struct treasure *treasure)
{
    char title[TITLE_BYTES_MAX + 1] = "";
    section_get_text(section, "title", title, sizeof title);
    if (title[0] == '\0')
        return STATUS_OK;
    treasure->title = definition_text(section->definition, title, strlen(title));
    return treasure->title != NULL ? STATUS_OK : STATUS_NO_MEMORY;
}

/* A treasure with a code or answers needs no place, and without a place it has no radius. */
static enum status read_place(struct section *section)
{
    struct treasure *treasure = section->owner;
    struct section at;
    treasure->placeless = (section_has(section, "code") || section_has(section, "answers")) &&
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

/* Reads everything except `requires`, which needs the ids of all treasures. */
static enum status read_treasure(struct section *section, struct treasure *treasure)
{
    static const struct key_reader readers[] = {
        {"title", NULL}, {"at", read_place}, {"points", read_points}, {"decay", read_decay}, {0}};
    section->owner = treasure;
    section->keys = treasure_keys;
    section->readers = readers;
    section_check_keys(section);
    enum status status = section_read_keys(section);
    if (status == STATUS_OK)
        status = read_answers(section, treasure);
    if (status == STATUS_OK)
        status = read_group(section, treasure);
    if (status == STATUS_OK)
        status = read_title(section, treasure);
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
    uint16_t place = NAME_INDEX_NONE;
    if (name_set(&id, text, strlen(text)) == STATUS_OK)
        place = name_index_find(ids, &id);
    if (place == NAME_INDEX_NONE)
        section_fault(section, item->line, key, fault_unknown_treasure(quoted(shown, text)));
    return place;
}

static void read_requires(const struct section *section, const struct name_index *ids,
                          struct treasure *treasure)
{
    const struct tree_node *list = section_get_list(section, "requires");
    const uint16_t count = section_count(section, list, REQUIRES_MAX);
    const struct tree_node *item = list != NULL ? list->first : NULL;
    for (; item != NULL && treasure->requires_count < count; item = item->next) {
        const uint16_t at = treasure->requires_count++;
        treasure->requires[at] = resolve(section, ids, item, at);
    }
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
        if (item->kind == TREE_MAP && section_enter_item(top, list, item, at, &section))
            read_requires(&section, &ids, &definition->treasures[at]);
    }
    return STATUS_OK;
}
