#include "node/http/http_received.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"

/* Enough for most requests. A buffer above BYTES_KEPT is freed when empty, so that idle
 * connections stay small. */
#define BYTES_MIN  1024
#define BYTES_KEPT 4096

void http_received_fini(struct http_received *received)
{
    free(received->data);
    *received = (struct http_received){0};
}

static bool ensure_capacity(struct http_received *received, size_t bytes)
{
    const size_t present = received->to - received->from;
    size_t capacity = received->capacity > 0 ? received->capacity : BYTES_MIN;
    if (present > 0)
        memmove(received->data, received->data + received->from, present);
    received->from = 0;
    received->to = present;
    while (capacity - present < bytes)
        capacity *= 2;
    if (capacity == received->capacity)
        return true;
    char *grown = realloc(received->data, capacity);
    if (grown == NULL)
        return false;
    received->data = grown;
    received->capacity = capacity;
    return true;
}

bool http_received_add(struct http_received *received, const void *data, size_t bytes)
{
    CHECK(bytes > 0);
    if (bytes > received->capacity - received->to && !ensure_capacity(received, bytes))
        return false;
    memcpy(received->data + received->to, data, bytes);
    received->to += bytes;
    return true;
}

void http_received_drop(struct http_received *received, size_t bytes)
{
    CHECK(bytes <= received->to - received->from);
    received->from += bytes;
    if (received->from < received->to)
        return;
    received->from = 0;
    received->to = 0;
    if (received->capacity > BYTES_KEPT)
        http_received_fini(received);
}
