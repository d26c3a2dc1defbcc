#include "node/hunts/hunt_file_notes.h"

#include <ctype.h>
#include <string.h>

#include "node/hunts/hunt_display.h"
#include "proto/answer_code.h"

#define DIGITS "0123456789"

/* A treasure being examined. */
struct noted_treasure {
    const struct tree *tree;
    struct hunt_faults *notes;
    const struct treasure *treasure;
    uint16_t at;
};

static void note(const struct noted_treasure *noted, const char *key, struct hunt_fault fault)
{
    hunt_fault_in(noted->notes, noted->tree, TREASURE_FIELD(noted->at, key), fault);
}

/* --- Answers ---------------------------------------------------------------------------------- */

bool hunt_has_answers(const struct definition *definition)
{
    for (uint16_t i = 0; i < definition->treasure_count; i++) {
        if (definition->treasures[i].answer_count > 0)
            return true;
    }
    return false;
}

/* Matches 3.14, 1/2, 12:30 and -5. */
static bool has_punctuated_number(const char *text)
{
    for (const char *at = text; *at != '\0'; at++) {
        const bool first = at == text;
        if (strchr(first ? "-." : "-.,/:", *at) != NULL && isdigit((unsigned char)at[1]) &&
            (first || isdigit((unsigned char)at[-1])))
            return true;
    }
    return false;
}

/* Matches the 3 of `[3,14]`, which YAML reads as two items. */
static bool is_split_number(const struct tree_node *item)
{
    const struct tree_node *next = item->next;
    const size_t digits = strspn(item->word, "-" DIGITS);
    return item->plain && item->word[digits] == '\0' && next != NULL && next->line == item->line &&
           next->column == item->column + digits + 1 && isdigit((unsigned char)next->word[0]);
}

static bool accepts(const struct treasure *treasure, const char *text)
{
    struct code code;
    if (text == NULL || answer_code(&code, &treasure->id, text, strlen(text)) != STATUS_OK)
        return false;
    for (uint16_t i = 0; i < treasure->answer_count; i++) {
        if (strcmp(treasure->answers[i].code.text, code.text) == 0)
            return true;
    }
    return false;
}

static void note_answer(const struct noted_treasure *noted, const char *key,
                        const struct tree_node *item, bool listed)
{
    if (item->remark)
        note(noted, key, fault_cut_by_comment());
    else if (has_punctuated_number(item->word))
        note(noted, key, fault_punctuation_ignored());
    else if (listed && is_split_number(item))
        note(noted, key, fault_answer_split());
    else if (!listed && item->plain && strpbrk(item->word, ",;|") != NULL)
        note(noted, key, fault_answer_not_split());
}

static void note_treasure_answers(const struct noted_treasure *noted, const struct tree_node *node)
{
    const bool listed = node->kind == TREE_LIST;
    const struct tree_node *item = listed ? node->first : node;
    for (uint16_t i = 0; i < noted->treasure->answer_count; i++, item = item->next)
        note_answer(noted, fault_field("answers[%u]", i).text, item, listed);
    if (accepts(noted->treasure, noted->treasure->title))
        note(noted, "title", fault_reveals_answer());
    if (accepts(noted->treasure, noted->treasure->id.text))
        note(noted, "id", fault_reveals_answer__id());
    if (noted->treasure->supply > 0)
        note(noted, "supply", fault_guessable_prize());
}

void hunt_note_answers(const struct tree *tree, const struct definition *definition,
                       struct hunt_faults *notes)
{
    if (!hunt_has_answers(definition))
        return;
    const struct tree_node *item = tree_member(tree->root, "treasures")->first;
    for (uint16_t i = 0; i < definition->treasure_count; i++, item = item->next) {
        const struct noted_treasure noted = {tree, notes, &definition->treasures[i], i};
        if (noted.treasure->answer_count > 0)
            note_treasure_answers(&noted, tree_member(item, "answers"));
    }
    if (definition->rate_claims == 0)
        hunt_fault_in(notes, tree, "rate", fault_no_rate__answers());
    if (definition->player_timing)
        hunt_fault_in(notes, tree, "timing", fault_backdated_answers());
}

/* --- Display content -------------------------------------------------------------------------- */

/* One note covers several findings, so that it does not bury the others. */
struct noted_findings {
    unsigned count;
    struct fault_field first;
};

static void found(struct noted_findings *findings, const char *field)
{
    if (findings->count++ == 0)
        findings->first = fault_field("%s", field);
}

static void note_area(const struct noted_treasure *noted, enum plane plane)
{
    const struct treasure *treasure = noted->treasure;
    struct treasure_display display;
    treasure_display_unpack(&display, plane, treasure);
    if (display.area_radius > 0 && !treasure->placeless && !treasure->shown &&
        hunt_point_within(plane, display.area_at, (struct hunt_point){treasure->x, treasure->y},
                          treasure->radius))
        note(noted, "area", fault_area_centred());
}

/* With tiles, the map continues beyond its bounds. */
static void note_outside(const struct tree *tree, const struct definition *definition,
                         const struct hunt_map *map, struct hunt_faults *notes)
{
    struct noted_findings outside = {0};
    unsigned placed = 0;
    for (uint16_t i = 0; map->has_bounds && i < definition->treasure_count; i++) {
        struct hunt_point point;
        if (!treasure_locate(&point, definition->plane, &definition->treasures[i]))
            continue;
        placed++;
        if (!hunt_map_contains(map, point))
            found(&outside, TREASURE_FIELD(i, definition->treasures[i].placeless ? "area" : "at"));
    }
    if (outside.count > 1 && outside.count == placed)
        hunt_fault_in(notes, tree, "map.bounds", fault_map_empty());
    else if (outside.count > 0 && !map->tiles)
        hunt_fault_in(notes, tree, outside.first.text, fault_outside_map(outside.count - 1));
}

void hunt_note_display(const struct tree *tree, const struct definition *definition,
                       struct hunt_faults *notes)
{
    struct hunt_display display;
    hunt_display_unpack(&display, definition);
    if (display.look.teams && definition->max_speed > 0)
        hunt_fault_in(notes, tree, "max_speed", fault_team_speed());
    for (uint16_t i = 0; i < definition->treasure_count; i++)
        note_area(&(struct noted_treasure){tree, notes, &definition->treasures[i], i},
                  definition->plane);
    note_outside(tree, definition, &display.map, notes);
}

void hunt_note_pictures(const struct definition *definition,
                        bool (*has_file)(const void *context, const char *hash),
                        const void *context, struct hunt_faults *notes)
{
    struct noted_findings missing = {0};
    struct hunt_display display;
    hunt_display_unpack(&display, definition);
    if (display.look.logo[0] != '\0' && !has_file(context, display.look.logo))
        found(&missing, "look.logo");
    if (display.map.picture[0] != '\0' && !has_file(context, display.map.picture))
        found(&missing, "map.picture");
    for (uint16_t i = 0; i < definition->treasure_count; i++) {
        struct treasure_display shown;
        treasure_display_unpack(&shown, definition->plane, &definition->treasures[i]);
        if (shown.picture[0] != '\0' && !has_file(context, shown.picture))
            found(&missing, TREASURE_FIELD(i, "picture"));
    }
    if (missing.count > 0)
        hunt_fault(notes, 0, missing.first.text, fault_picture_missing(missing.count - 1));
}
