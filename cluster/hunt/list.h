/* cluster/hunt/list.h -- Growth of the engine's arrays.
 *
 * An array doubles as it fills, so a capacity costs neither memory nor address space until it is
 * used, and raising one allocates nothing. The allocator remaps large blocks instead of copying
 * them. A pointer to an element is valid until the next element is added to that array. */
#ifndef CAIRN_CLUSTER_HUNT_LIST_H
#define CAIRN_CLUSTER_HUNT_LIST_H

#include "cluster/base/array.h"
#include "cluster/base/check.h"
#include "cluster/base/cut.h"

#define LIST_FIRST_LENGTH 16
#define LIST_LENGTH_MAX   (UINT32_C(1) << 31)

/* Makes space for `length` elements, and returns the array, which may have moved. New elements are
 * not initialised. `cut` is the array's, or NULL. As in base/table.h, the process aborts if it is
 * out of memory, because a replica that skipped a log entry would diverge. */
static inline void *list_reserve(void *list, size_t element_bytes, uint32_t length,
                                 uint32_t *allocated, struct cut *cut)
{
    while (*allocated < length) {
        CHECK(length <= LIST_LENGTH_MAX);
        list = array_reserve(list, element_bytes, *allocated, allocated, LIST_FIRST_LENGTH);
        const bool out_of_memory = list == NULL;
        CHECK(!out_of_memory);
        if (cut != NULL)
            cut_moved(cut, list);
    }
    return list;
}

#endif
