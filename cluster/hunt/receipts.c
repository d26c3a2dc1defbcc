#include "cluster/hunt/receipts.h"

#include <stdlib.h>

#include "cluster/base/check.h"
#include "cluster/hunt/list.h"

static_assert(sizeof(struct receipt) == 48, "a receipt is small and has no hidden padding");

bool receipt_counts(const struct receipt *receipt)
{
    return (receipt->outcome == OUTCOME_FOUND || receipt->outcome == OUTCOME_WON) &&
           receipt->voided == 0;
}

static void reserve(struct receipts *receipts)
{
    receipts->list = list_reserve(receipts->list, sizeof receipts->list[0], receipts->count + 1,
                                  &receipts->allocated, &receipts->cut);
}

void receipts_init(struct receipts *receipts, uint32_t capacity)
{
    CHECK(capacity > 0);
    *receipts = (struct receipts){.capacity = capacity};
    reserve(receipts);
}

void receipts_fini(struct receipts *receipts)
{
    cut_end(&receipts->cut);
    free(receipts->list);
    free(receipts->marks);
    *receipts = (struct receipts){0};
}

bool receipts_full(const struct receipts *receipts)
{
    return receipts->count == receipts->capacity;
}

const struct receipt *receipts_at(const struct receipts *receipts, uint32_t reference)
{
    CHECK(reference <= receipts->count);
    return reference > 0 ? &receipts->list[reference - 1] : NULL;
}

uint32_t receipts_seek(const struct receipts *receipts, uint32_t head, uint32_t seq)
{
    uint32_t reference = head;
    const struct receipt *receipt = receipts_at(receipts, reference);
    while (receipt != NULL && receipt->seq > seq) {
        reference = receipt->next;
        receipt = receipts_at(receipts, reference);
    }
    return receipt != NULL && receipt->seq == seq ? reference : 0;
}

const struct receipt *receipts_find(const struct receipts *receipts, uint32_t head, uint32_t seq)
{
    return receipts_at(receipts, receipts_seek(receipts, head, seq));
}

struct receipt *receipts_modify(struct receipts *receipts, uint32_t reference)
{
    CHECK(reference > 0);
    CHECK(reference <= receipts->count);
    cut_touch(&receipts->cut, reference - 1);
    return &receipts->list[reference - 1];
}

struct receipt *receipts_append(struct receipts *receipts, const struct receipt *receipt)
{
    CHECK(!receipts_full(receipts));
    reserve(receipts);
    if (receipts->count % RECEIPTS_BLOCK == 0) {
        const uint32_t block = receipts->count / RECEIPTS_BLOCK;
        receipts->marks = list_reserve(receipts->marks, sizeof receipts->marks[0], block + 1,
                                       &receipts->marks_allocated, NULL);
        receipts->marks[block] = (struct receipts_marks){0};
    }
    struct receipt *added = &receipts->list[receipts->count++];
    *added = *receipt;
    return added;
}

void receipts_push(struct receipts *receipts, uint32_t *head, const struct receipt *receipt)
{
    receipts_append(receipts, receipt)->next = *head;
    *head = receipts->count;
}

void receipts_insert(struct receipts *receipts, uint32_t *head, const struct receipt *receipt)
{
    reserve(receipts); /* first, because `link` may point into the array */
    uint32_t *link = head;
    while (*link != 0 && receipts_at(receipts, *link)->seq > receipt->seq)
        link = &receipts_modify(receipts, *link)->next;
    CHECK(*link == 0 || receipts_at(receipts, *link)->seq != receipt->seq);
    receipts_push(receipts, link, receipt);
}

/* Treasures may share a bit, if they are in different hunts or their numbers are far apart. */
static uint32_t mark_of(uint16_t hunt, uint16_t treasure)
{
    return (treasure + hunt * UINT32_C(67)) % RECEIPTS_MARKS;
}

void receipts_mark(struct receipts_marks *marks, uint16_t hunt, uint16_t treasure)
{
    const uint32_t mark = mark_of(hunt, treasure);
    marks->words[mark / 64] |= UINT64_C(1) << mark % 64;
}

bool receipts_may_share(const struct receipts *receipts, uint32_t index,
                        const struct receipts_marks *marks)
{
    const struct receipts_marks *own = &receipts->marks[index / RECEIPTS_BLOCK];
    uint64_t both = 0;
    CHECK(index < receipts->count);
    for (uint32_t i = 0; i < RECEIPTS_MARKS / 64; i++)
        both |= own->words[i] & marks->words[i];
    return both != 0;
}

void receipts_set_owner(struct receipts *receipts, uint32_t reference, uint32_t player,
                        uint16_t hunt)
{
    CHECK(reference > 0);
    CHECK(reference <= receipts->count);
    struct receipt *receipt = &receipts->list[reference - 1];
    receipts_mark(&receipts->marks[(reference - 1) / RECEIPTS_BLOCK], hunt, receipt->treasure);
    receipt->player = player;
    share_add(&receipts->by_hunt, hunt, 1);
}

bool receipts_may_have(const struct receipts *receipts, uint32_t index, uint16_t hunt,
                       uint16_t treasure)
{
    const uint32_t mark = mark_of(hunt, treasure);
    CHECK(index < receipts->count);
    return (receipts->marks[index / RECEIPTS_BLOCK].words[mark / 64] >> mark % 64 & 1) != 0;
}
