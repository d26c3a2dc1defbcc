#include "cluster/hunt/tap_pool.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/hunt/list.h"

/* The field in which a released set stores the free list's link. */
#define LINK patterns[0].last_us

void tap_pool_fini(struct tap_pool *pool)
{
    cut_end(&pool->cut);
    free(pool->sets);
    *pool = (struct tap_pool){0};
}

const struct tap_set *tap_pool_at(const struct tap_pool *pool, uint32_t reference)
{
    CHECK(reference > 0);
    CHECK(reference <= pool->count);
    return &pool->sets[reference - 1];
}

struct tap_set *tap_pool_modify(struct tap_pool *pool, uint32_t reference)
{
    CHECK(reference > 0);
    CHECK(reference <= pool->count);
    cut_touch(&pool->cut, reference - 1);
    return &pool->sets[reference - 1];
}

uint32_t tap_pool_alloc(struct tap_pool *pool)
{
    const uint32_t reference = pool->free_list;
    if (reference == 0) {
        pool->sets = list_reserve(pool->sets, sizeof pool->sets[0], pool->count + 1,
                                  &pool->allocated, &pool->cut);
        memset(&pool->sets[pool->count], 0, sizeof pool->sets[0]);
        return ++pool->count;
    }
    struct tap_set *set = tap_pool_modify(pool, reference);
    pool->free_list = (uint32_t)set->LINK;
    set->LINK = 0;
    return reference;
}

void tap_pool_release(struct tap_pool *pool, uint32_t reference)
{
    struct tap_set *set = tap_pool_modify(pool, reference);
    CHECK(taps_empty(set));
    set->LINK = pool->free_list;
    pool->free_list = reference;
}
