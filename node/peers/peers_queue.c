/* The bounded queues in which a link's frames wait to be sent. */
#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"
#include "node/peers/peers_parts.h"

/* Grown in steps, so that an idle link costs little. */
#define QUEUE_BYTES_FIRST  ((size_t)16 << 10)
#define QUEUE_FRAMES_FIRST 64
#define QUEUE_FRAMES_MAX   65536

void peers_queue_fini(struct frame_queue *queue)
{
    free(queue->data);
    free(queue->frames);
    *queue = (struct frame_queue){0};
}

static bool ensure_capacity(struct frame_queue *queue, size_t bytes)
{
    size_t capacity = queue->capacity > 0 ? queue->capacity : QUEUE_BYTES_FIRST;
    while (capacity - queue->used < bytes && capacity < PEERS_QUEUE_BYTES)
        capacity *= 2;
    if (capacity - queue->used < bytes)
        return false;
    if (capacity > queue->capacity) {
        uint8_t *data = realloc(queue->data, capacity);
        if (data == NULL)
            return false;
        queue->data = data;
        queue->capacity = capacity;
    }
    return true;
}

static bool ensure_slot(struct frame_queue *queue)
{
    if (queue->count < queue->count_max)
        return true;
    if (queue->count_max == QUEUE_FRAMES_MAX)
        return false;
    const uint32_t count_max = queue->count_max > 0 ? 2 * queue->count_max : QUEUE_FRAMES_FIRST;
    struct queued_frame *frames = realloc(queue->frames, count_max * sizeof *frames);
    if (frames == NULL)
        return false;
    queue->frames = frames;
    queue->count_max = count_max;
    return true;
}

bool peers_queue_add(struct frame_queue *queue, const void *frame, size_t bytes, uint64_t now_ms)
{
    CHECK(bytes > 0);
    CHECK(bytes <= ENVELOPE_BODY_MAX);
    if (!ensure_capacity(queue, bytes) || !ensure_slot(queue))
        return false;
    memcpy(queue->data + queue->used, frame, bytes);
    queue->used += bytes;
    queue->frames[queue->count++] = (struct queued_frame){.end = queue->used, .at_ms = now_ms};
    return true;
}

/* Removes the first n frames. */
static void drop_first(struct frame_queue *queue, uint32_t n)
{
    if (n == 0)
        return;
    CHECK(n <= queue->count);
    const size_t bytes = queue->frames[n - 1].end;
    memmove(queue->data, queue->data + bytes, queue->used - bytes);
    queue->used -= bytes;
    queue->count -= n;
    memmove(queue->frames, queue->frames + n, queue->count * sizeof queue->frames[0]);
    for (uint32_t i = 0; i < queue->count; i++)
        queue->frames[i].end -= bytes;
}

uint32_t peers_queue_drop_before(struct frame_queue *queue, uint64_t before_ms)
{
    uint32_t n = 0;
    while (n < queue->count && queue->frames[n].at_ms < before_ms)
        n++;
    drop_first(queue, n);
    return n;
}

size_t peers_queue_first(const struct frame_queue *queue, size_t bytes_max)
{
    size_t bytes = queue->count > 0 ? queue->frames[0].end : 0;
    for (uint32_t i = 1; i < queue->count && queue->frames[i].end <= bytes_max; i++)
        bytes = queue->frames[i].end;
    return bytes;
}

void peers_queue_consume(struct frame_queue *queue, size_t bytes)
{
    uint32_t n = 0;
    while (n < queue->count && queue->frames[n].end <= bytes)
        n++;
    drop_first(queue, n);
}
