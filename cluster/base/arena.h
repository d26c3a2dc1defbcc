/* cluster/base/arena.h -- A bump allocator for memory that lives until the end of a turn.
 *
 * Blocks are reused, so a turn that is no larger than an earlier one does not call malloc. Pointers
 * stay valid until arena_reset. */
#ifndef CAIRN_CLUSTER_BASE_ARENA_H
#define CAIRN_CLUSTER_BASE_ARENA_H

#include <stddef.h>
#include <stdint.h>

struct arena_block;

struct arena {
    struct arena_block *first, *current;
    size_t used; /* bytes allocated since the last reset */
};

void arena_init(struct arena *arena);
void arena_fini(struct arena *arena);

/* Returns `size` uninitialised bytes, aligned for any type. Aborts if out of memory: the core
 * cannot continue without it, and a restart loses nothing. */
void *arena_alloc(struct arena *arena, size_t size);

/* Returns the total size of all blocks, used or not. */
size_t arena_bytes(const struct arena *arena);

/* Releases all allocations at once, and frees the blocks beyond `keep_bytes`. */
void arena_reset(struct arena *arena, size_t keep_bytes);

#endif
