#include "node/feed/stream_text.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"
#include "node/feed/bundle.h"

#define FIRST_CAPACITY 4096

void stream_text_fini(struct stream_text *text)
{
    free(text->data);
    *text = (struct stream_text){0};
}

/* Returns false if out of memory. */
static bool reserve(struct stream_text *text, size_t bytes)
{
    size_t capacity = text->capacity > 0 ? text->capacity : FIRST_CAPACITY;
    if (text->failed)
        return false;
    while (capacity - text->used < bytes)
        capacity *= 2;
    if (capacity == text->capacity)
        return true;
    char *data = realloc(text->data, capacity);
    text->failed = data == NULL;
    if (text->failed)
        return false;
    text->data = data;
    text->capacity = capacity;
    return true;
}

static void put(struct stream_text *text, const char *bytes, size_t count)
{
    if (!reserve(text, count))
        return;
    memcpy(text->data + text->used, bytes, count);
    text->used += count;
}

static void put_text(struct stream_text *text, const char *bytes)
{
    put(text, bytes, strlen(bytes));
}

void stream_text_retry(struct stream_text *text, uint32_t ms)
{
    char line[32];
    (void)snprintf(line, sizeof line, "retry: %u\n\n", (unsigned)ms);
    put_text(text, line);
}

void stream_text_message(struct stream_text *text, const char *line, size_t bytes)
{
    text->last = text->used;
    text->has_message = true;
    put_text(text, "data: ");
    put(text, line, bytes);
    put_text(text, "\n\n");
}

void stream_text_keepalive(struct stream_text *text)
{
    put_text(text, ":\n\n");
}

/* An id without a message dispatches no event in the client, but still updates its last id. */
void stream_text_id(struct stream_text *text, const char *id)
{
    char line[1024];
    const int bytes = snprintf(line, sizeof line, "id: %s\n%s", id, text->has_message ? "" : "\n");
    CHECK(bytes > 0);
    CHECK((size_t)bytes < sizeof line);
    if (!reserve(text, (size_t)bytes))
        return;
    const size_t at = text->has_message ? text->last : text->used;
    memmove(text->data + at + bytes, text->data + at, text->used - at);
    memcpy(text->data + at, line, (size_t)bytes);
    text->used += (size_t)bytes;
}

struct bundle *stream_text_bundle(struct stream_text *text)
{
    CHECK(text->failed || text->used > 0);
    struct bundle *bundle = text->failed ? NULL : bundle_new(text->data, text->used);
    text->used = 0;
    text->last = 0;
    text->has_message = false;
    text->failed = false;
    return bundle;
}
