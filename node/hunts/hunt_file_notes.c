#include "node/hunts/hunt_file_notes.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"

static void note_remark(const struct tree_node *map, const char *key, const char *path,
                        struct hunt_faults *notes)
{
    char field[80];
    const struct tree_node *node = tree_member(map, key);
    if (node == NULL || !node->remark)
        return;
    (void)snprintf(field, sizeof field, "%s%s", path, key);
    hunt_fault(notes, node->line, field,
               "ends at the #, which starts a comment: quote the text if the # is part of it");
}

void hunt_note_comments(const struct tree *tree, struct hunt_faults *notes)
{
    const struct tree_node *treasures = tree_member(tree->root, "treasures");
    unsigned at = 0;
    note_remark(tree->root, "title", "", notes);
    for (const struct tree_node *item = treasures != NULL ? treasures->first : NULL; item != NULL;
         item = item->next) {
        char path[32];
        (void)snprintf(path, sizeof path, "treasures[%u].", at++);
        note_remark(item, "hint", path, notes);
    }
}

/* --- Latitude and longitude ------------------------------------------------------------------- */

/* In 1e-7 degrees. A hunt is rarely wider than NEAR, and a treasure is not plausibly FAR from the
 * rest. */
#define NEAR_DEGREES INT64_C(20000000)
#define FAR_DEGREES  INT64_C(50000000)

static int compare(const void *left, const void *right)
{
    const int32_t a = *(const int32_t *)left;
    const int32_t b = *(const int32_t *)right;
    return (a > b) - (a < b);
}

static int32_t median(int32_t *values, uint16_t count)
{
    qsort(values, count, sizeof *values, compare);
    return values[count / 2];
}

static int64_t apart(int32_t a, int32_t b)
{
    return llabs((int64_t)a - b);
}

/* Returns the median x or y of the `count` treasures that have a place. */
static int32_t middle(const struct definition *definition, uint16_t count, bool of_x)
{
    int32_t values[TREASURES_MAX];
    uint16_t at = 0;
    for (uint16_t i = 0; i < definition->treasure_count; i++) {
        const struct treasure *treasure = &definition->treasures[i];
        if (!treasure->placeless)
            values[at++] = of_x ? treasure->x : treasure->y;
    }
    CHECK(at == count);
    return median(values, count);
}

void hunt_find_swapped(const struct definition *definition, bool ret_swapped[TREASURES_MAX])
{
    uint16_t count = 0;
    CHECK(definition->treasure_count <= TREASURES_MAX);
    memset(ret_swapped, 0, TREASURES_MAX * sizeof *ret_swapped);
    for (uint16_t i = 0; i < definition->treasure_count; i++)
        count = (uint16_t)(count + !definition->treasures[i].placeless);
    if (definition->plane != PLANE_GEO || count < 3)
        return;
    const int32_t x = middle(definition, count, true);
    const int32_t y = middle(definition, count, false);
    for (uint16_t i = 0; i < definition->treasure_count; i++) {
        const struct treasure *treasure = &definition->treasures[i];
        ret_swapped[i] = !treasure->placeless &&
                         apart(treasure->x, x) + apart(treasure->y, y) >= FAR_DEGREES &&
                         apart(treasure->y, x) + apart(treasure->x, y) <= NEAR_DEGREES;
    }
}

void hunt_note_places(const struct tree *tree, const struct definition *definition,
                      struct hunt_faults *notes)
{
    bool swapped[TREASURES_MAX];
    hunt_find_swapped(definition, swapped);
    for (uint16_t i = 0; i < definition->treasure_count; i++) {
        char field[32];
        if (!swapped[i])
            continue;
        (void)snprintf(field, sizeof field, "treasures[%u].at", (unsigned)i);
        hunt_fault(notes, tree_line(tree, field), field, HUNT_NOTE_SWAPPED);
    }
}

/* --- Codes ------------------------------------------------------------------------------------ */

/* Eight random letters and digits give 3e12 codes. Eight digits give 1e8, which one phone can try
 * in a day. */
#define SAFE_LETTERS 8
#define SAFE_DIGITS  12

static bool is_short(const struct code *code)
{
    const size_t length = strlen(code->text);
    return length < (strspn(code->text, "0123456789") == length ? SAFE_DIGITS : SAFE_LETTERS);
}

void hunt_note_codes(const struct tree *tree, const struct definition *definition,
                     struct hunt_faults *notes)
{
    uint16_t codes = 0;
    for (uint16_t i = 0; i < definition->treasure_count; i++) {
        const struct code *code = &definition->treasures[i].code;
        char field[32];
        codes = (uint16_t)(codes + code_given(code));
        if (!code_given(code) || !is_short(code))
            continue;
        (void)snprintf(field, sizeof field, "treasures[%u].code", (unsigned)i);
        hunt_fault(notes, tree_line(tree, field), field,
                   "is short enough to be guessed: `cairnctl codes` generates safe codes");
    }
    if (codes > 0 && definition->rate_claims == 0)
        hunt_fault(notes, tree_line(tree, "rate"), "rate",
                   "is missing, so players can guess codes without limit");
}
