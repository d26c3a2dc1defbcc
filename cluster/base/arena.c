#include "cluster/base/arena.h"

#include <stdlib.h>

#include "cluster/base/check.h"

/* The first block is small, so that an arena for one small message needs no fresh pages. */
#define FIRST_BYTES ((size_t)16 << 10)
#define BLOCK_BYTES ((size_t)256 << 10)

struct arena_block {
    struct arena_block *next;
    size_t capacity, used;
    alignas(max_align_t) uint8_t data[];
};

void arena_init(struct arena *arena)
{
    *arena = (struct arena){0};
}

static void free_from(struct arena_block *block)
{
    while (block != NULL) {
        struct arena_block *next = block->next;
        free(block);
        block = next;
    }
}

void arena_fini(struct arena *arena)
{
    free_from(arena->first);
    arena_init(arena);
}

static struct arena_block *block_new(size_t size, size_t size_min)
{
    const size_t capacity = size > size_min ? size : size_min;
    struct arena_block *block = malloc(sizeof *block + capacity);
    CHECK(block != NULL);
    *block = (struct arena_block){.capacity = capacity};
    return block;
}

/* Returns the next block that can hold `size` bytes, skipping retained blocks that are smaller. */
static struct arena_block *block_with_capacity(struct arena *arena, size_t size)
{
    struct arena_block **link = arena->current != NULL ? &arena->current->next : &arena->first;
    while (*link != NULL && (*link)->capacity < size)
        link = &(*link)->next;
    if (*link == NULL)
        *link = block_new(size, link == &arena->first ? FIRST_BYTES : BLOCK_BYTES);
    return *link;
}

void *arena_alloc(struct arena *arena, size_t size)
{
    const size_t alignment = alignof(max_align_t);
    CHECK(size <= SIZE_MAX / 2);
    const size_t rounded = (size + alignment - 1) / alignment * alignment;

    struct arena_block *block = arena->current;
    if (block == NULL || rounded > block->capacity - block->used) {
        block = block_with_capacity(arena, rounded);
        arena->current = block;
    }
    void *memory = block->data + block->used;
    block->used += rounded;
    arena->used += rounded;
    return memory;
}

size_t arena_bytes(const struct arena *arena)
{
    size_t bytes = 0;
    for (const struct arena_block *block = arena->first; block != NULL; block = block->next)
        bytes += block->capacity;
    return bytes;
}

void arena_reset(struct arena *arena, size_t keep_bytes)
{
    size_t kept = 0;
    struct arena_block **link = &arena->first;
    while (*link != NULL && kept + (*link)->capacity <= keep_bytes) {
        kept += (*link)->capacity;
        (*link)->used = 0;
        link = &(*link)->next;
    }
    free_from(*link);
    *link = NULL;
    arena->current = NULL;
    arena->used = 0;
}
