#include "cluster/base/intern.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/base/hash.h"

struct interned {
    struct interned *next;    /* in its bucket */
    struct intern_pool *pool; /* NULL: private */
    uint64_t hash;
    size_t size;
    size_t references;
    intern_free_fn *free_derived;
    void *derived;
    alignas(max_align_t) unsigned char bytes[];
};

static struct interned *entry_of(const void *copy)
{
    return (struct interned *)((uintptr_t)copy - offsetof(struct interned, bytes));
}

static struct interned *find(const struct interned *key, const void *data)
{
    struct interned *entry = key->pool->buckets[key->hash % INTERN_BUCKETS];
    for (; entry != NULL; entry = entry->next) {
        if (entry->hash == key->hash && entry->size == key->size &&
            entry->free_derived == key->free_derived && memcmp(entry->bytes, data, key->size) == 0)
            break;
    }
    return entry;
}

static void link_entry(struct interned *entry)
{
    struct interned **bucket = &entry->pool->buckets[entry->hash % INTERN_BUCKETS];
    entry->next = *bucket;
    *bucket = entry;
    entry->pool->count++;
    entry->pool->bytes += entry->size;
}

static void unlink_entry(const struct interned *entry)
{
    struct interned **link = &entry->pool->buckets[entry->hash % INTERN_BUCKETS];
    while (*link != entry)
        link = &(*link)->next;
    *link = entry->next;
    entry->pool->count--;
    entry->pool->bytes -= entry->size;
}

const void *intern(struct intern_pool *pool, const void *data, size_t size,
                   intern_free_fn *free_derived)
{
    CHECK(data != NULL);
    const struct interned key = {
        .pool = pool,
        .hash = pool != NULL ? hash_bytes(data, size) : 0,
        .size = size,
        .free_derived = free_derived,
    };
    struct interned *entry = pool != NULL ? find(&key, data) : NULL;
    if (entry == NULL) {
        entry = malloc(sizeof *entry + size);
        if (entry == NULL)
            return NULL;
        *entry = key;
        memcpy(entry->bytes, data, size);
        if (pool != NULL)
            link_entry(entry);
    }
    entry->references++;
    return entry->bytes;
}

void intern_hold(const void *copy)
{
    entry_of(copy)->references++;
}

void intern_release(const void *copy)
{
    if (copy == NULL)
        return;
    struct interned *entry = entry_of(copy);
    CHECK(entry->references > 0);
    if (--entry->references > 0)
        return;
    if (entry->pool != NULL)
        unlink_entry(entry);
    if (entry->derived != NULL)
        entry->free_derived(entry->derived);
    free(entry);
}

void **intern_derived(const void *copy)
{
    struct interned *entry = entry_of(copy);
    CHECK(entry->free_derived != NULL);
    return &entry->derived;
}
