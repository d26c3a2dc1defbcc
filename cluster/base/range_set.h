/* cluster/base/range_set.h -- A bit set of range numbers. A zeroed set is empty. */
#ifndef CAIRN_CLUSTER_BASE_RANGE_SET_H
#define CAIRN_CLUSTER_BASE_RANGE_SET_H

#include <stdint.h>

#include "cluster/base/bounds.h"

#define RANGE_SET_WORDS (RANGES_MAX / 64)

struct range_set {
    uint64_t words[RANGE_SET_WORDS]; /* bit (range % 64) of word (range / 64) */
};

static inline bool range_set_has(const struct range_set *set, uint32_t range)
{
    return range < RANGES_MAX && (set->words[range / 64] >> (range % 64) & 1) != 0;
}

static inline void range_set_add(struct range_set *set, uint32_t range)
{
    if (range < RANGES_MAX)
        set->words[range / 64] |= UINT64_C(1) << (range % 64);
}

static inline void range_set_drop(struct range_set *set, uint32_t range)
{
    if (range < RANGES_MAX)
        set->words[range / 64] &= ~(UINT64_C(1) << (range % 64));
}

/* Removes the lowest member from *range on, and stores it there. Returns false if there is none. */
static inline bool range_set_pop(struct range_set *set, uint32_t *range)
{
    uint64_t mask = UINT64_MAX << (*range % 64);
    for (uint32_t i = *range / 64; i < RANGE_SET_WORDS; i++, mask = UINT64_MAX) {
        if ((set->words[i] & mask) == 0)
            continue;
        *range = 64 * i + (uint32_t)__builtin_ctzll(set->words[i] & mask);
        range_set_drop(set, *range);
        return true;
    }
    return false;
}

static inline bool range_set_empty(const struct range_set *set)
{
    uint64_t any = 0;
    for (uint32_t i = 0; i < RANGE_SET_WORDS; i++)
        any |= set->words[i];
    return any == 0;
}

/* Returns true if `part` is a subset of `set`. */
static inline bool range_set_holds(const struct range_set *set, const struct range_set *part)
{
    uint64_t outside = 0;
    for (uint32_t i = 0; i < RANGE_SET_WORDS; i++)
        outside |= part->words[i] & ~set->words[i];
    return outside == 0;
}

static inline void range_set_remove(struct range_set *set, const struct range_set *part)
{
    for (uint32_t i = 0; i < RANGE_SET_WORDS; i++)
        set->words[i] &= ~part->words[i];
}

static inline void range_set_unite(struct range_set *set, const struct range_set *other)
{
    for (uint32_t i = 0; i < RANGE_SET_WORDS; i++)
        set->words[i] |= other->words[i];
}

#endif
