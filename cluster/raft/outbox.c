#include "cluster/raft/outbox.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/base/array.h"
#include "cluster/base/check.h"

void outbox_init(struct outbox *outbox)
{
    *outbox = (struct outbox){0};
}

void outbox_fini(struct outbox *outbox)
{
    free(outbox->list);
    outbox_init(outbox);
}

/* Picks the oldest AppendEntries, or else the oldest message, to peer `to` (0: any peer). */
static uint32_t victim(const struct outbox *outbox, uint64_t to)
{
    uint32_t oldest = outbox->count;
    for (uint32_t i = 0; i < outbox->count; i++) {
        const struct group_message *message = &outbox->list[i].message;
        if (to != 0 && message->to != to)
            continue;
        if (message->type == GROUP_APPEND)
            return i;
        if (oldest == outbox->count)
            oldest = i;
    }
    return oldest;
}

static uint32_t count_for(const struct outbox *outbox, uint64_t to)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < outbox->count; i++) {
        if (outbox->list[i].message.to == to)
            count++;
    }
    return count;
}

static void ensure_capacity(struct outbox *outbox, uint64_t to)
{
    if (count_for(outbox, to) >= OUTBOX_PEER_MAX) {
        outbox_remove(outbox, victim(outbox, to));
        outbox->overflowed++;
    } else if (outbox->count == OUTBOX_MAX) {
        outbox_remove(outbox, victim(outbox, 0));
        outbox->overflowed++;
    }
    outbox->list =
        array_reserve(outbox->list, sizeof *outbox->list, outbox->count, &outbox->capacity, 8);
    CHECK(outbox->list != NULL);
}

void outbox_add(struct outbox *outbox, const struct held_message *held)
{
    CHECK(held->message.to != 0);
    ensure_capacity(outbox, held->message.to);
    CHECK(outbox->count < OUTBOX_MAX);
    outbox->list[outbox->count++] = *held;
}

void outbox_remove(struct outbox *outbox, uint32_t index)
{
    CHECK(index < outbox->count);
    outbox->count--;
    memmove(&outbox->list[index], &outbox->list[index + 1],
            (outbox->count - index) * sizeof outbox->list[0]);
}

void outbox_clear(struct outbox *outbox)
{
    outbox->count = 0;
}
