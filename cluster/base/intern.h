/* cluster/base/intern.h -- Interning: one reference-counted, immutable copy of equal byte strings.
 *
 * The ranges of a node hold much the same data about each hunt, and share it through one pool.
 * Sharing is by content, so it cannot affect replicated state. Not thread-safe. */
#ifndef CAIRN_CLUSTER_BASE_INTERN_H
#define CAIRN_CLUSTER_BASE_INTERN_H

#include <stddef.h>
#include <stdint.h>

#define INTERN_BUCKETS 256

/* A zeroed pool is empty. It must not move, and must outlive its copies. */
struct intern_pool {
    struct interned *buckets[INTERN_BUCKETS];
    uint32_t count; /* of distinct copies */
    size_t bytes;   /* their total size */
};

/* Frees a value that was derived from a copy. */
typedef void intern_free_fn(void *derived);

/* Returns a new reference to the pool's copy of the bytes, aligned for any type, or NULL if out of
 * memory. With a NULL pool the copy is private. `free_derived` is NULL unless intern_derived() will
 * be used; only callers with the same function share a copy. */
const void *intern(struct intern_pool *pool, const void *data, size_t size,
                   intern_free_fn *free_derived);

/* Adds a reference. */
void intern_hold(const void *copy);
/* Drops a reference; the last frees the copy and its derived value. Accepts NULL. */
void intern_release(const void *copy);

/* Returns the slot for a value that is computed once from the copy. It is NULL at first. */
void **intern_derived(const void *copy);

#endif
