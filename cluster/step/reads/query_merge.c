#include "cluster/step/reads/query_merge.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"

size_t selection_bytes(const struct row_order *order, uint32_t capacity)
{
    return 2 * order->bytes * capacity;
}

struct selection selection_make(const struct row_order *order, uint32_t capacity, void *memory)
{
    CHECK(capacity > 0);
    return (struct selection){.order = order, .capacity = capacity, .rows = memory};
}

struct selection selection_alloc(const struct row_order *order, uint32_t capacity,
                                 struct arena *arena)
{
    return selection_make(order, capacity, arena_alloc(arena, selection_bytes(order, capacity)));
}

void selection_finish(struct selection *selection)
{
    qsort(selection->rows, selection->count, selection->order->bytes, selection->order->compare);
    if (selection->count <= selection->capacity)
        return;
    selection->count = selection->capacity;
    selection->cut = true;
}

void selection_add(struct selection *selection, const void *rows, uint32_t count)
{
    const size_t bytes = selection->order->bytes;
    char *list = selection->rows;
    const char *last = list + (selection->capacity - 1) * bytes;
    for (uint32_t i = 0; i < count; i++) {
        const char *row = (const char *)rows + i * bytes;
        /* After a cut the list starts with a sorted, full page, so skip a row beyond its last. */
        if (selection->cut && selection->order->compare(row, last) > 0)
            continue;
        memcpy(list + selection->count++ * bytes, row, bytes);
        if (selection->count == 2 * selection->capacity)
            selection_finish(selection);
    }
}

static int compare_winners(const void *first, const void *second)
{
    const struct award_winner *a = first, *b = second;
    if (a->award.treasure != b->award.treasure)
        return a->award.treasure < b->award.treasure ? -1 : 1;
    if (a->award.rank != b->award.rank)
        return a->award.rank < b->award.rank ? -1 : 1;
    return (a->range > b->range) - (a->range < b->range);
}

static int compare_below(const void *first, const void *second)
{
    const struct neighbour *a = first, *b = second;
    return board_entry_compare(&a->entry, &b->entry);
}

static int compare_above(const void *first, const void *second)
{
    return -compare_below(first, second);
}

const struct row_order winners_order = {sizeof(struct award_winner), compare_winners};
const struct row_order above_order = {sizeof(struct neighbour), compare_above};
const struct row_order below_order = {sizeof(struct neighbour), compare_below};
