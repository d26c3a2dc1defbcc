#include "node/relay/sse.h"

#include <string.h>

#define MARK "\xef\xbb\xbf" /* optional byte order mark at the start of a stream */

void sse_begin(struct sse *sse)
{
    memcpy(sse->next_id, sse->id, sizeof sse->id);
    sse->retry_ms = SSE_RETRY_NONE;
    sse->line_used = sse->data_used = 0;
    sse->has_id = sse->after_return = sse->dispatched = sse->goes_on = false;
}

/* Returns false if the data is too long. */
static bool take_data(struct sse *sse, struct sse_bytes value)
{
    if (value.bytes >= sizeof sse->data - sse->data_used)
        return false;
    memcpy(sse->data + sse->data_used, value.data, value.bytes);
    sse->data_used += value.bytes;
    sse->data[sse->data_used++] = '\n';
    return true;
}

static bool take_id(struct sse *sse, struct sse_bytes value)
{
    if (memchr(value.data, '\0', value.bytes) != NULL)
        return true; /* the standard ignores such an id */
    if (value.bytes >= sizeof sse->next_id)
        return false;
    memcpy(sse->next_id, value.data, value.bytes);
    sse->next_id[value.bytes] = '\0';
    sse->has_id = true;
    return true;
}

static void take_retry(struct sse *sse, struct sse_bytes value)
{
    uint32_t retry_ms = 0;
    for (size_t i = 0; i < value.bytes; i++) {
        if (value.data[i] < '0' || value.data[i] > '9')
            return;
        if (retry_ms <= SSE_RETRY_MAX)
            retry_ms = retry_ms * 10 + (uint32_t)(value.data[i] - '0');
    }
    if (value.bytes > 0)
        sse->retry_ms = retry_ms < SSE_RETRY_MAX ? retry_ms : SSE_RETRY_MAX;
}

static bool is(struct sse_bytes name, const char *word)
{
    return name.bytes == strlen(word) && memcmp(name.data, word, name.bytes) == 0;
}

/* Handles a non-empty line. Comments (an empty name) and unknown fields are ignored. */
static bool take_field(struct sse *sse, struct sse_bytes line)
{
    const char *colon = memchr(line.data, ':', line.bytes);
    const char *end = line.data + line.bytes;
    const struct sse_bytes name = {line.data,
                                   colon != NULL ? (size_t)(colon - line.data) : line.bytes};
    const char *from = colon != NULL ? colon + 1 : end;
    if (from < end && *from == ' ')
        from++;
    const struct sse_bytes value = {from, (size_t)(end - from)};
    if (is(name, "data"))
        return take_data(sse, value);
    if (is(name, "id"))
        return take_id(sse, value);
    if (is(name, "retry"))
        take_retry(sse, value);
    return true;
}

static struct sse_bytes end_line(struct sse *sse)
{
    struct sse_bytes line = {sse->line, sse->line_used};
    const size_t mark = strlen(MARK);
    if (!sse->goes_on && line.bytes >= mark && memcmp(line.data, MARK, mark) == 0)
        line = (struct sse_bytes){line.data + mark, line.bytes - mark};
    sse->goes_on = true;
    sse->line_used = 0;
    return line;
}

/* Handles a blank line. Returns false if no event precedes it. */
static bool end_event(struct sse *sse, struct sse_bytes *ret_data)
{
    if (!sse->has_id && sse->data_used == 0)
        return false;
    if (sse->has_id)
        memcpy(sse->id, sse->next_id, sizeof sse->id);
    sse->has_id = false;
    sse->dispatched = true;
    *ret_data = (struct sse_bytes){sse->data, sse->data_used > 0 ? sse->data_used - 1 : 0};
    return true;
}

enum sse_news sse_next(struct sse *sse, struct sse_bytes *read, struct sse_bytes *ret_data)
{
    if (sse->dispatched)
        sse->data_used = 0;
    sse->dispatched = false;
    while (read->bytes > 0) {
        const char next = *read->data++;
        read->bytes--;
        const bool is_second = next == '\n' && sse->after_return;
        sse->after_return = next == '\r';
        if (is_second)
            continue;
        if (next != '\n' && next != '\r') {
            if (sse->line_used == sizeof sse->line)
                return SSE_BROKEN;
            sse->line[sse->line_used++] = next;
            continue;
        }
        const struct sse_bytes line = end_line(sse);
        if (line.bytes > 0 && !take_field(sse, line))
            return SSE_BROKEN;
        if (line.bytes == 0 && end_event(sse, ret_data))
            return SSE_EVENT;
    }
    return SSE_WAITS;
}
