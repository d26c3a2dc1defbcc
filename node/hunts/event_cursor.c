#include "node/hunts/event_cursor.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include <sodium.h>

#include "cluster/base/bytes.h"
#include "cluster/base/check.h"
#include "proto/base64.h"

/* Per range: u16 number, u64 stamp. */
#define BEYOND_BYTES 10

/* --- String form ------------------------------------------------------------------------------ */

void event_cursor_format(char text[EVENT_CURSOR_BYTES], const struct event_cursor *cursor)
{
    CHECK(cursor->count <= EVENT_CURSOR_RANGES);
    const int length = snprintf(text, EVENT_CURSOR_BYTES, "%016" PRIx64 ".%" PRIu64,
                                cursor->cluster, cursor->complete);
    CHECK(length > 0);
    if (cursor->count == 0)
        return;
    uint8_t raw[EVENT_CURSOR_RANGES * BEYOND_BYTES];
    struct writer writer;
    writer_init(&writer, raw, sizeof raw);
    for (uint32_t i = 0; i < cursor->count; i++) {
        put_u16(&writer, (uint16_t)cursor->beyond[i].range);
        put_u64(&writer, cursor->beyond[i].through);
    }
    text[length] = '.';
    (void)sodium_bin2base64(text + length + 1, EVENT_CURSOR_BYTES - (size_t)length - 1, raw,
                            writer.used, sodium_base64_VARIANT_URLSAFE_NO_PADDING);
}

/* Accepts only the canonical form. Returns the rest of the text, or NULL if it is invalid. */
static const char *read_cluster(uint64_t *ret_cluster, const char *text)
{
    static const char digits[] = "0123456789abcdef";
    uint64_t cluster = 0;
    for (size_t i = 0; i < 16; i++) {
        const char *digit = text[i] != '\0' ? strchr(digits, text[i]) : NULL;
        if (digit == NULL)
            return NULL;
        cluster = cluster << 4 | (uint64_t)(digit - digits);
    }
    *ret_cluster = cluster;
    return text[16] == '.' ? text + 17 : NULL;
}

static const char *read_stamp(uint64_t *ret_stamp, const char *text)
{
    uint64_t stamp = 0;
    if (text[0] == '0' && text[1] >= '0' && text[1] <= '9')
        return NULL;
    const char *at = text;
    for (; *at >= '0' && *at <= '9'; at++) {
        const uint64_t digit = (uint64_t)(*at - '0');
        if (stamp > (UINT64_MAX - digit) / 10)
            return NULL;
        stamp = stamp * 10 + digit;
    }
    *ret_stamp = stamp;
    return at > text ? at : NULL;
}

static bool read_beyond(struct event_cursor *cursor, const char *text)
{
    uint8_t raw[EVENT_CURSOR_RANGES * BEYOND_BYTES];
    size_t bytes = 0;
    if (!base64_read(raw, sizeof raw, text, strlen(text), sodium_base64_VARIANT_URLSAFE_NO_PADDING,
                     &bytes) ||
        bytes == 0 || bytes % BEYOND_BYTES != 0)
        return false;
    struct reader reader;
    reader_init(&reader, raw, bytes);
    for (; reader_left(&reader) > 0; cursor->count++) {
        const uint32_t range = take_u16(&reader);
        const uint64_t through = take_u64(&reader);
        const bool rises = cursor->count == 0 || range > cursor->beyond[cursor->count - 1].range;
        if (range >= RANGES_MAX || !rises || through <= cursor->complete)
            return false;
        cursor->beyond[cursor->count].range = range;
        cursor->beyond[cursor->count].through = through;
    }
    return true;
}

enum status event_cursor_parse(struct event_cursor *ret_cursor, const char *text)
{
    struct event_cursor cursor = {0};
    const char *at = read_cluster(&cursor.cluster, text);
    if (at != NULL)
        at = read_stamp(&cursor.complete, at);
    if (at == NULL || (at[0] != '\0' && (at[0] != '.' || !read_beyond(&cursor, at + 1))))
        return STATUS_INVALID;
    *ret_cursor = cursor;
    return STATUS_OK;
}

/* --- Positions -------------------------------------------------------------------------------- */

void event_cursor_positions(const struct event_cursor *cursor,
                            struct event_positions *ret_positions)
{
    for (uint32_t range = 0; range < RANGES_MAX; range++)
        ret_positions->through[range] = cursor->complete;
    for (uint32_t i = 0; i < cursor->count; i++)
        ret_positions->through[cursor->beyond[i].range] = cursor->beyond[i].through;
}

/* Finds the ranges that need their own position: those that already have one, and those whose
 * events would otherwise be repeated. */
static void find_needed(const struct event_cursor *cursor, const struct events_answer *answer,
                        struct range_set *ret_needed)
{
    *ret_needed = (struct range_set){{0}};
    for (uint32_t i = 0; i < cursor->count; i++)
        range_set_add(ret_needed, cursor->beyond[i].range);
    for (uint32_t i = 0; i < answer->count; i++) {
        if (answer->list[i].hlc > answer->complete)
            range_set_add(ret_needed, answer->list[i].range);
    }
}

/* Adds as many ranges of `from` as fit. */
static void choose(const struct range_set *from, const struct events_answer *answer,
                   struct range_set *chosen, uint32_t *count)
{
    for (uint32_t range = 0; range < RANGES_MAX && *count < EVENT_CURSOR_RANGES; range++) {
        if (!range_set_has(from, range) || range_set_has(chosen, range) ||
            answer->cursor->through[range] <= answer->complete)
            continue;
        range_set_add(chosen, range);
        (*count)++;
    }
}

void event_cursor_advance(struct event_cursor *cursor, const struct events_answer *answer)
{
    struct range_set before = {{0}}, needed, all, chosen = {{0}};
    uint32_t count = 0;
    memset(&all, 0xff, sizeof all);
    for (uint32_t i = 0; i < cursor->count; i++)
        range_set_add(&before, cursor->beyond[i].range);
    find_needed(cursor, answer, &needed);
    choose(&before, answer, &chosen, &count);
    choose(&needed, answer, &chosen, &count);
    choose(&all, answer, &chosen, &count);
    cursor->complete = answer->complete;
    cursor->count = 0;
    for (uint32_t range = 0; range < RANGES_MAX; range++) {
        if (!range_set_has(&chosen, range))
            continue;
        cursor->beyond[cursor->count].range = range;
        cursor->beyond[cursor->count++].through = answer->cursor->through[range];
    }
}

bool event_cursor_covers(const struct event_cursor *cursor, const struct hunt_event *event)
{
    if (event->hlc <= cursor->complete)
        return true;
    for (uint32_t i = 0; i < cursor->count; i++) {
        if (cursor->beyond[i].range == event->range)
            return true;
    }
    return false;
}
