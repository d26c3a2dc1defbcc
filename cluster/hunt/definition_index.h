/* cluster/hunt/definition_index.h -- A sorted index of names, which avoids quadratic comparisons
 * among thousands of treasure ids. It points into the caller's names. */
#ifndef CAIRN_CLUSTER_HUNT_DEFINITION_INDEX_H
#define CAIRN_CLUSTER_HUNT_DEFINITION_INDEX_H

#include <stdint.h>

#include "cluster/hunt/definition.h"

#define NAME_INDEX_NONE UINT16_MAX

struct name_index {
    uint16_t count;
    struct name_index_entry {
        const char *text;
        uint16_t value; /* the caller's value for the name */
    } entries[TREASURE_NUMBERS_MAX];
};

void name_index_init(struct name_index *index);

/* The index holds at most TREASURE_NUMBERS_MAX names. */
void name_index_add(struct name_index *index, const struct name *name, uint16_t value);
void name_index_add_text(struct name_index *index, const char *text, uint16_t value);

/* Must be called after the last add and before the first find. */
void name_index_sort(struct name_index *index);

/* Makes a sorted index of the ids of at most TREASURES_MAX treasures, without the empty ones. NULL
 * has none. */
void name_index_treasures(struct name_index *index, const struct definition *definition);

/* Returns the lowest `value` added with this name, or NAME_INDEX_NONE. */
uint16_t name_index_find(const struct name_index *index, const struct name *name);

#endif
