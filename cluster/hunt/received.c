#include "cluster/hunt/received.h"

#include <stdlib.h>

#include "cluster/base/check.h"
#include "cluster/hunt/list.h"

void received_init(struct received *received, uint32_t capacity)
{
    CHECK(capacity > 0);
    *received = (struct received){.capacity = capacity};
}

void received_fini(struct received *received)
{
    cut_end(&received->cut);
    free(received->list);
    *received = (struct received){0};
}

const struct received_emoji *received_at(const struct received *received, uint32_t reference)
{
    CHECK(reference <= received->count);
    return reference > 0 ? &received->list[reference - 1] : NULL;
}

static struct received_emoji *received_open(struct received *received, uint32_t reference)
{
    CHECK(reference > 0);
    CHECK(reference <= received->count);
    cut_touch(&received->cut, reference - 1);
    return &received->list[reference - 1];
}

void received_append(struct received *received, const struct received_emoji *emoji)
{
    CHECK(received->count < received->capacity);
    received->list = list_reserve(received->list, sizeof received->list[0], received->count + 1,
                                  &received->allocated, &received->cut);
    received->list[received->count++] = *emoji;
}

void received_add(struct received *received, uint32_t *head, uint16_t emoji, uint32_t count,
                  bool may_append)
{
    uint32_t last = 0, reference = *head;
    while (reference != 0 && received_at(received, reference)->emoji != emoji) {
        last = reference;
        reference = received_at(received, reference)->next;
    }
    if (reference == 0 && !may_append)
        return;
    if (reference == 0) {
        received_append(received, &(struct received_emoji){.emoji = emoji});
        reference = received->count;
        *(last != 0 ? &received_open(received, last)->next : head) = reference;
    }
    struct received_emoji *kept = received_open(received, reference);
    kept->count = count < UINT32_MAX - kept->count ? kept->count + count : UINT32_MAX;
}
