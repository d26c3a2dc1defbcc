#include "node/base/allocations.h"

#include <dlfcn.h>
#include <errno.h>
#include <stdatomic.h>
#include <stddef.h>
#include <stdlib.h>

static atomic_uint_fast64_t total;
static thread_local uint32_t unflushed;

uint64_t allocations_count(void)
{
    return atomic_load_explicit(&total, memory_order_relaxed) + unflushed;
}

#if ALLOCATIONS_COUNTED

void *memalign(size_t alignment, size_t bytes);

union allocator_fn {
    void *symbol;
    void *(*malloc)(size_t bytes);
    void *(*calloc)(size_t count, size_t bytes);
    void *(*realloc)(void *block, size_t bytes);
    void *(*aligned)(size_t alignment, size_t bytes);
    int (*posix_memalign)(void **ret_block, size_t alignment, size_t bytes);
};

/* Counts one call, and returns the function that would have had it without this file: that of the
 * allocator whose free() the program uses. It is looked up on first use, which may be before any
 * constructor has run; a successful dlsym does not allocate (glibc 2.34 and later). */
static union allocator_fn count_and_find(_Atomic(void *) *known, const char *name)
{
    if (++unflushed == ALLOCATIONS_UNFLUSHED) {
        (void)atomic_fetch_add_explicit(&total, unflushed, memory_order_relaxed);
        unflushed = 0;
    }
    void *symbol = atomic_load_explicit(known, memory_order_relaxed);
    if (symbol == NULL) {
        symbol = dlsym(RTLD_NEXT, name);
        atomic_store_explicit(known, symbol, memory_order_relaxed);
    }
    return (union allocator_fn){.symbol = symbol};
}

void *malloc(size_t bytes)
{
    static _Atomic(void *) next;
    return count_and_find(&next, "malloc").malloc(bytes);
}

void *calloc(size_t count, size_t bytes)
{
    static _Atomic(void *) next;
    return count_and_find(&next, "calloc").calloc(count, bytes);
}

void *realloc(void *block, size_t bytes)
{
    static _Atomic(void *) next;
    return count_and_find(&next, "realloc").realloc(block, bytes);
}

void *memalign(size_t alignment, size_t bytes)
{
    static _Atomic(void *) next;
    return count_and_find(&next, "memalign").aligned(alignment, bytes);
}

void *aligned_alloc(size_t alignment, size_t bytes)
{
    static _Atomic(void *) next;
    return count_and_find(&next, "aligned_alloc").aligned(alignment, bytes);
}

int posix_memalign(void **ret_block, size_t alignment, size_t bytes)
{
    static _Atomic(void *) next;
    const int kept = errno; /* glibc sets it, contrary to POSIX */
    const int failure =
        count_and_find(&next, "posix_memalign").posix_memalign(ret_block, alignment, bytes);
    errno = kept;
    return failure;
}

#endif
