#include "cluster/hunt/rank_index.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"

#define BLOCK 64

/* A block under FEW entries merges with a neighbour if together they have at most JOINED. */
#define FEW    (BLOCK / 4)
#define JOINED (BLOCK * 3 / 4)

struct rank_block {
    uint32_t count;
    uint32_t slots[BLOCK];
    struct rank_key keys[BLOCK];
};

void rank_index_fini(struct rank_index *ranks)
{
    for (uint32_t i = 0; i < ranks->count; i++)
        free(ranks->blocks[i]);
    free(ranks->blocks);
    free(ranks->firsts);
    free(ranks->where);
    *ranks = (struct rank_index){0};
}

static int compare(const struct rank_key *a, const struct rank_key *b)
{
    if (a->group != b->group)
        return a->group < b->group ? -1 : 1;
    if (a->stamp != b->stamp)
        return a->stamp < b->stamp ? -1 : 1;
    return player_id_compare(&a->player, &b->player);
}

/* Returns the block that holds the key, or should. At least one block must exist. */
static uint32_t find_block(const struct rank_index *ranks, const struct rank_key *key)
{
    uint32_t low = 0, high = ranks->count;
    while (high - low > 1) {
        const uint32_t middle = low + (high - low) / 2;
        if (compare(&ranks->firsts[middle], key) <= 0)
            low = middle;
        else
            high = middle;
    }
    return low;
}

static uint32_t find_in(const struct rank_block *block, const struct rank_key *key)
{
    uint32_t low = 0, high = block->count;
    while (low < high) {
        const uint32_t middle = low + (high - low) / 2;
        if (compare(&block->keys[middle], key) < 0)
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

/* --- Blocks ----------------------------------------------------------------------------------- */

static bool ensure_capacity(struct rank_index *ranks)
{
    if (ranks->count < ranks->capacity)
        return true;
    const uint32_t capacity = ranks->capacity > 0 ? 2 * ranks->capacity : 4;
    struct rank_block **blocks = realloc(ranks->blocks, capacity * sizeof(struct rank_block *));
    if (blocks == NULL)
        return false;
    ranks->blocks = blocks;
    struct rank_key *firsts = realloc(ranks->firsts, capacity * sizeof *firsts);
    if (firsts == NULL)
        return false;
    ranks->firsts = firsts;
    ranks->capacity = capacity;
    return true;
}

/* Inserts an empty block. */
static bool open_block(struct rank_index *ranks, uint32_t at)
{
    struct rank_block *block = ensure_capacity(ranks) ? calloc(1, sizeof *block) : NULL;
    if (block == NULL)
        return false;
    const size_t after = ranks->count - at;
    memmove(&ranks->blocks[at + 1], &ranks->blocks[at], after * sizeof(struct rank_block *));
    memmove(&ranks->firsts[at + 1], &ranks->firsts[at], after * sizeof ranks->firsts[0]);
    ranks->blocks[at] = block;
    ranks->firsts[at] = (struct rank_key){0};
    ranks->count++;
    return true;
}

static void close_block(struct rank_index *ranks, uint32_t at)
{
    const size_t after = ranks->count - at - 1;
    CHECK(ranks->blocks[at]->count == 0);
    free(ranks->blocks[at]);
    memmove(&ranks->blocks[at], &ranks->blocks[at + 1], after * sizeof(struct rank_block *));
    memmove(&ranks->firsts[at], &ranks->firsts[at + 1], after * sizeof ranks->firsts[0]);
    ranks->count--;
}

/* Moves the entries from index `first` onwards to the end of another block. */
static void hand_over(struct rank_index *ranks, struct rank_block *from, uint32_t first,
                      struct rank_block *to)
{
    const uint32_t count = from->count - first;
    CHECK(to->count + count <= BLOCK);
    memcpy(&to->slots[to->count], &from->slots[first], count * sizeof to->slots[0]);
    memcpy(&to->keys[to->count], &from->keys[first], count * sizeof to->keys[0]);
    for (uint32_t i = 0; i < count; i++)
        ranks->where[from->slots[first + i]] = to;
    to->count += count;
    from->count = first;
}

static bool split(struct rank_index *ranks, uint32_t at)
{
    if (!open_block(ranks, at + 1))
        return false;
    hand_over(ranks, ranks->blocks[at], BLOCK / 2, ranks->blocks[at + 1]);
    ranks->firsts[at + 1] = ranks->blocks[at + 1]->keys[0];
    return true;
}

/* Merges a block with the next. Returns false if there is none, or the result is too large. */
static bool join(struct rank_index *ranks, uint32_t at)
{
    if (at + 1 >= ranks->count || ranks->blocks[at]->count + ranks->blocks[at + 1]->count > JOINED)
        return false;
    hand_over(ranks, ranks->blocks[at + 1], 0, ranks->blocks[at]);
    close_block(ranks, at + 1);
    return true;
}

/* --- Players ---------------------------------------------------------------------------------- */

static void remove_player(struct rank_index *ranks, uint32_t slot)
{
    struct rank_block *block = ranks->where[slot];
    uint32_t at = 0;
    while (block->slots[at] != slot)
        at++;
    CHECK(at < block->count);
    const struct rank_key key = block->keys[at];
    const uint32_t after = block->count - at - 1;
    memmove(&block->slots[at], &block->slots[at + 1], after * sizeof block->slots[0]);
    memmove(&block->keys[at], &block->keys[at + 1], after * sizeof block->keys[0]);
    block->count--;
    ranks->where[slot] = NULL;
    if (block->count >= FEW)
        return;
    const uint32_t block_index = find_block(ranks, &key);
    CHECK(ranks->blocks[block_index] == block);
    if (!join(ranks, block_index) && block_index > 0)
        (void)join(ranks, block_index - 1);
}

static bool put_in(struct rank_index *ranks, uint32_t slot, const struct rank_key *key)
{
    if (ranks->count == 0 && !open_block(ranks, 0))
        return false;
    uint32_t block_index = find_block(ranks, key);
    if (ranks->blocks[block_index]->count == BLOCK) {
        if (!split(ranks, block_index))
            return false;
        block_index = find_block(ranks, key);
    }
    struct rank_block *block = ranks->blocks[block_index];
    const uint32_t at = find_in(block, key), after = block->count - at;
    memmove(&block->slots[at + 1], &block->slots[at], after * sizeof block->slots[0]);
    memmove(&block->keys[at + 1], &block->keys[at], after * sizeof block->keys[0]);
    block->slots[at] = slot;
    block->keys[at] = *key;
    block->count++;
    ranks->where[slot] = block;
    return true;
}

static bool ensure_slot(struct rank_index *ranks, uint32_t slot)
{
    if (slot < ranks->slots)
        return true;
    CHECK(slot < UINT32_MAX / 2);
    const uint32_t slots = slot + slot / 2 + BLOCK;
    struct rank_block **where = realloc(ranks->where, slots * sizeof(struct rank_block *));
    if (where == NULL)
        return false;
    memset(&where[ranks->slots], 0, (slots - ranks->slots) * sizeof(struct rank_block *));
    ranks->where = where;
    ranks->slots = slots;
    return true;
}

enum status rank_index_put(struct rank_index *ranks, uint32_t slot, const struct rank_key *key)
{
    if (!ensure_slot(ranks, slot))
        return STATUS_NO_MEMORY;
    if (ranks->where[slot] != NULL)
        remove_player(ranks, slot);
    return put_in(ranks, slot, key) ? STATUS_OK : STATUS_NO_MEMORY;
}

/* --- Reading ---------------------------------------------------------------------------------- */

struct rank_cursor rank_index_find(const struct rank_index *ranks, const struct rank_key *key)
{
    if (ranks->count == 0)
        return (struct rank_cursor){0};
    const uint32_t block = find_block(ranks, key);
    return (struct rank_cursor){.block = block, .at = find_in(ranks->blocks[block], key)};
}

const struct rank_key *rank_index_next(const struct rank_index *ranks, struct rank_cursor *cursor,
                                       uint32_t *ret_slot)
{
    while (cursor->block < ranks->count && cursor->at == ranks->blocks[cursor->block]->count)
        *cursor = (struct rank_cursor){.block = cursor->block + 1};
    if (cursor->block >= ranks->count)
        return NULL;
    *ret_slot = ranks->blocks[cursor->block]->slots[cursor->at];
    return &ranks->blocks[cursor->block]->keys[cursor->at++];
}

const struct rank_key *rank_index_previous(const struct rank_index *ranks,
                                           struct rank_cursor *cursor, uint32_t *ret_slot)
{
    while (cursor->at == 0 && cursor->block > 0) {
        cursor->block--;
        cursor->at = ranks->blocks[cursor->block]->count;
    }
    if (cursor->at == 0)
        return NULL;
    *ret_slot = ranks->blocks[cursor->block]->slots[--cursor->at];
    return &ranks->blocks[cursor->block]->keys[cursor->at];
}
