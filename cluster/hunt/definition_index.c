#include "cluster/hunt/definition_index.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"

void name_index_init(struct name_index *index)
{
    CHECK(index != NULL);
    index->count = 0;
}

void name_index_add(struct name_index *index, const struct name *name, uint16_t value)
{
    name_index_add_text(index, name->text, value);
}

void name_index_add_text(struct name_index *index, const char *text, uint16_t value)
{
    CHECK(index->count < TREASURE_NUMBERS_MAX);
    CHECK(value != NAME_INDEX_NONE);
    index->entries[index->count++] = (struct name_index_entry){.text = text, .value = value};
}

/* No two entries are equal, so the result does not depend on qsort's stability. */
static int compare_entries(const void *left, const void *right)
{
    const struct name_index_entry *a = left;
    const struct name_index_entry *b = right;
    const int order = strcmp(a->text, b->text);
    return order != 0 ? order : (a->value > b->value) - (a->value < b->value);
}

void name_index_sort(struct name_index *index)
{
    CHECK(index->count <= TREASURE_NUMBERS_MAX);
    qsort(index->entries, index->count, sizeof index->entries[0], compare_entries);
}

uint16_t name_index_find(const struct name_index *index, const struct name *name)
{
    CHECK(name != NULL);
    uint32_t low = 0;
    uint32_t high = index->count;
    while (low < high) {
        const uint32_t middle = low + (high - low) / 2;
        if (strcmp(index->entries[middle].text, name->text) < 0)
            low = middle + 1;
        else
            high = middle;
    }
    if (low == index->count || strcmp(index->entries[low].text, name->text) != 0)
        return NAME_INDEX_NONE;
    return index->entries[low].value;
}

void name_index_treasures(struct name_index *index, const struct definition *definition)
{
    name_index_init(index);
    for (uint16_t i = 0; definition != NULL && i < definition->treasure_count; i++) {
        if (definition->treasures[i].id.text[0] != '\0')
            name_index_add(index, &definition->treasures[i].id, i);
    }
    name_index_sort(index);
}
