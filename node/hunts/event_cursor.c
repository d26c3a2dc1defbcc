#include "node/hunts/event_cursor.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include <sodium.h>

#include "cluster/base/bytes.h"
#include "cluster/base/check.h"
#include "node/hunts/event_cursor_packed.h"
#include "proto/base64.h"

/* Per listed range: u16 number, u64 stamp. */
#define BEYOND_BYTES 10

/* The hex id, a decimal stamp, two dots and a NUL. */
#define HEAD_BYTES (16 + 20 + 2 + 1)

static uint32_t count_beyond(const struct event_cursor *cursor)
{
    uint32_t count = 0;
    for (uint32_t range = 0; range < RANGES_MAX; range++)
        count += cursor->beyond.through[range] != 0;
    return count;
}

/* --- String form ------------------------------------------------------------------------------ */

static void write_list(char *text, size_t capacity, const struct event_cursor *cursor)
{
    uint8_t raw[EVENT_CURSOR_LISTED_MAX * BEYOND_BYTES];
    struct writer writer;
    writer_init(&writer, raw, sizeof raw);
    for (uint32_t range = 0; range < RANGES_MAX; range++) {
        if (cursor->beyond.through[range] == 0)
            continue;
        put_u16(&writer, (uint16_t)range);
        put_u64(&writer, cursor->beyond.through[range]);
    }
    (void)sodium_bin2base64(text, capacity, raw, writer.used,
                            sodium_base64_VARIANT_URLSAFE_NO_PADDING);
}

/* Returns false if the suffix is too long, whatever the length of the stamp. */
static bool write_cursor(char text[EVENT_CURSOR_BYTES], const struct event_cursor *cursor)
{
    const size_t capacity = EVENT_CURSOR_BYTES - HEAD_BYTES + 1;
    const uint32_t count = count_beyond(cursor);
    const int length = snprintf(text, EVENT_CURSOR_BYTES, "%016" PRIx64 ".%" PRIu64 "%s",
                                cursor->cluster, cursor->complete, count > 0 ? "." : "");
    CHECK(length > 0);
    if (count > EVENT_CURSOR_LISTED_MAX)
        return event_cursor_pack(text + length, capacity, cursor) < capacity;
    if (count > 0)
        write_list(text + length, capacity, cursor);
    return true;
}

void event_cursor_format(char text[EVENT_CURSOR_BYTES], const struct event_cursor *cursor)
{
    const bool fits = write_cursor(text, cursor);
    CHECK(fits);
}

/* Returns the rest of the text, or NULL if it is invalid. */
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

static bool read_list(struct event_cursor *cursor, const char *text)
{
    uint8_t raw[EVENT_CURSOR_LISTED_MAX * BEYOND_BYTES];
    size_t bytes = 0;
    if (!base64_read(raw, sizeof raw, text, strlen(text), sodium_base64_VARIANT_URLSAFE_NO_PADDING,
                     &bytes) ||
        bytes % BEYOND_BYTES != 0)
        return false;
    struct reader reader;
    reader_init(&reader, raw, bytes);
    while (reader_left(&reader) > 0) {
        const uint32_t range = take_u16(&reader);
        const uint64_t through = take_u64(&reader);
        if (range >= RANGES_MAX || through <= cursor->complete)
            return false;
        cursor->beyond.through[range] = through;
    }
    return true;
}

static bool read_suffix(struct event_cursor *cursor, const char *text)
{
    return event_cursor_is_packed(text) ? event_cursor_unpack(cursor, text)
                                        : read_list(cursor, text);
}

enum status event_cursor_parse(struct event_cursor *ret_cursor, const char *text)
{
    char canonical[EVENT_CURSOR_BYTES];
    struct event_cursor cursor = {0};
    const char *at = read_cluster(&cursor.cluster, text);
    if (at != NULL)
        at = read_stamp(&cursor.complete, at);
    if (at == NULL || (at[0] == '.' && !read_suffix(&cursor, at + 1)) ||
        !write_cursor(canonical, &cursor) || strcmp(canonical, text) != 0)
        return STATUS_INVALID;
    *ret_cursor = cursor;
    return STATUS_OK;
}

/* --- Positions -------------------------------------------------------------------------------- */

static uint64_t position_of(const struct event_cursor *cursor, uint32_t range)
{
    return cursor->beyond.through[range] != 0 ? cursor->beyond.through[range] : cursor->complete;
}

void event_cursor_positions(const struct event_cursor *cursor,
                            struct event_positions *ret_positions)
{
    for (uint32_t range = 0; range < RANGES_MAX; range++)
        ret_positions->through[range] = position_of(cursor, range);
}

bool event_cursor_covers(const struct event_cursor *cursor, const struct hunt_event *event)
{
    return event->hlc <= position_of(cursor, event->range);
}

/* The ranges that a page has read beyond its `complete`, in the order in which they get space. */
struct advancing {
    const struct events_answer *answer;
    struct range_set listed;
    uint32_t count;
    uint16_t ranges[RANGES_MAX];
};

static void add_range(struct advancing *advancing, uint32_t range)
{
    CHECK(range < RANGES_MAX);
    if (range_set_has(&advancing->listed, range) ||
        advancing->answer->cursor->through[range] <= advancing->answer->complete)
        return;
    range_set_add(&advancing->listed, range);
    advancing->ranges[advancing->count++] = (uint16_t)range;
}

/* Ranges that have a position or an event on the page come first. The others only save the next
 * query some work, unless this one left something out: it stopped early, or skipped older events.
 */
static void list_ranges(struct advancing *advancing, const struct event_cursor *cursor, bool newest)
{
    const struct events_answer *answer = advancing->answer;
    const bool skipped = newest && answer->count > 0 && answer->list[0].hlc > answer->complete;
    const uint32_t count_max = answer->more || skipped ? RANGES_MAX : EVENT_CURSOR_LISTED_MAX;
    for (uint32_t range = 0; range < RANGES_MAX; range++) {
        if (cursor->beyond.through[range] != 0)
            add_range(advancing, range);
    }
    for (uint32_t i = 0; i < answer->count; i++)
        add_range(advancing, answer->list[i].range);
    for (uint32_t range = 0; range < RANGES_MAX && advancing->count < count_max; range++)
        add_range(advancing, range);
}

/* Advances the first `count` ranges. */
static void advance_ranges(struct event_cursor *cursor, const struct advancing *advancing,
                           uint32_t count)
{
    for (uint32_t i = 0; i < count; i++) {
        const uint16_t range = advancing->ranges[i];
        cursor->beyond.through[range] = advancing->answer->cursor->through[range];
    }
}

static bool has_room(const struct event_cursor *cursor, const struct advancing *advancing,
                     uint32_t count, size_t packed_bytes_max)
{
    struct event_cursor next = *cursor;
    advance_ranges(&next, advancing, count);
    return count_beyond(&next) <= EVENT_CURSOR_LISTED_MAX ||
           (packed_bytes_max > 0 &&
            HEAD_BYTES + event_cursor_pack(NULL, 0, &next) <= packed_bytes_max);
}

void event_cursor_advance(struct event_cursor *cursor, const struct event_page *page)
{
    struct advancing advancing = {.answer = page->answer};
    CHECK(page->packed_bytes_max <= EVENT_CURSOR_BYTES);
    cursor->complete = page->answer->complete;
    for (uint32_t range = 0; range < RANGES_MAX; range++) {
        if (cursor->beyond.through[range] <= cursor->complete)
            cursor->beyond.through[range] = 0;
    }
    list_ranges(&advancing, cursor, page->newest);
    /* A binary search that tries all of them first. With none, the cursor has not grown. */
    uint32_t fitting = 0, too_many = advancing.count + 1;
    for (uint32_t count = advancing.count; count > fitting; count = (fitting + too_many) / 2) {
        if (has_room(cursor, &advancing, count, page->packed_bytes_max))
            fitting = count;
        else
            too_many = count;
    }
    advance_ranges(cursor, &advancing, fitting);
}
