/* cluster/base/array.h -- Growth of heap arrays. */
#ifndef CAIRN_CLUSTER_BASE_ARRAY_H
#define CAIRN_CLUSTER_BASE_ARRAY_H

#include <stdint.h>
#include <stdlib.h>

/* Makes space for one item after the first `count`: *capacity starts at `initial`, then doubles.
 * Returns the array, which may have moved, or NULL if out of memory, leaving it unchanged. */
static inline void *array_reserve(void *list, size_t item_bytes, uint32_t count, uint32_t *capacity,
                                  uint32_t initial)
{
    if (count < *capacity)
        return list;
    const uint32_t larger = *capacity == 0 ? initial : 2 * *capacity;
    void *grown = realloc(list, larger * item_bytes);
    if (grown != NULL)
        *capacity = larger;
    return grown;
}

#endif
