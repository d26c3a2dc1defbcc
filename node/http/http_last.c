#include "node/http/http_last.h"

#include <string.h>

#include "cluster/base/check.h"

/* Cannot overflow a u64. */
#define DIGITS_MAX 18

static bool are_digits(const char *text, size_t bytes)
{
    for (size_t i = 0; i < bytes; i++) {
        if (text[i] < '0' || text[i] > '9')
            return false;
    }
    return true;
}

void http_last_keep(struct http_last *last, const char *head, size_t bytes, const char *length,
                    size_t length_bytes)
{
    last->bytes = 0;
    if (bytes > HTTP_LAST_BYTES || length_bytes > DIGITS_MAX || !are_digits(length, length_bytes))
        return;
    CHECK(length == NULL || (length >= head && length + length_bytes <= head + bytes));
    last->length_at = length != NULL ? (uint16_t)(length - head) : 0;
    last->length_bytes = (uint16_t)length_bytes;
    last->bytes = (uint16_t)bytes;
    memcpy(last->head, head, bytes);
}

void http_last_forget(struct http_last *last)
{
    last->bytes = 0;
}

bool http_last_matches(const struct http_last *last, const char *data, size_t bytes)
{
    const size_t behind = (size_t)last->length_at + last->length_bytes;
    return last->bytes > 0 && bytes >= last->bytes &&
           memcmp(data, last->head, last->length_at) == 0 &&
           are_digits(data + last->length_at, last->length_bytes) &&
           memcmp(data + behind, last->head + behind, last->bytes - behind) == 0;
}

uint64_t http_last_length(const struct http_last *last, const char *data)
{
    uint64_t length = 0;
    for (size_t i = 0; i < last->length_bytes; i++)
        length = length * 10 + (uint64_t)(data[last->length_at + i] - '0');
    return length;
}
