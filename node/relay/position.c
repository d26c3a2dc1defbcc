#include "node/relay/position.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"

bool cursor_is_valid(const char *cursor)
{
    size_t length = 0;
    while (cursor[length] > ' ' && cursor[length] <= '~')
        length++;
    return length > 0 && length < CURSOR_BYTES && cursor[length] == '\0';
}

uint64_t cursor_stamp(const char *cursor)
{
    const char *dot = strchr(cursor, '.');
    return dot != NULL ? strtoull(dot + 1, NULL, 10) : 0;
}

void cursor_cut(char ret_cursor[CURSOR_BYTES], const char *cursor, uint64_t stamp)
{
    const uint64_t own = cursor_stamp(cursor);
    if (strchr(cursor, '.') == NULL) /* the start of the hunt */
        (void)snprintf(ret_cursor, CURSOR_BYTES, "%s", cursor);
    else
        (void)snprintf(ret_cursor, CURSOR_BYTES, "%.*s.%" PRIu64, (int)strcspn(cursor, "."), cursor,
                       own < stamp ? own : stamp);
}

void cursor_before(char ret_cursor[CURSOR_BYTES], const struct relay_batch *batch)
{
    uint64_t stamp = UINT64_MAX;
    for (uint32_t i = 0; i < batch->count; i++) {
        if (batch->events[i].hlc <= stamp)
            stamp = batch->events[i].hlc - 1;
    }
    cursor_cut(ret_cursor, batch->cursor, stamp);
}

void position_set_cursor(struct relay_position *position, const char *cursor)
{
    CHECK(cursor[0] == '\0' || cursor_is_valid(cursor));
    (void)snprintf(position->cursor, sizeof position->cursor, "%s", cursor);
}

bool position_advance(struct relay_position *position, const struct relay_event *event)
{
    if (event->hlc <= position->last[event->range])
        return false;
    position->last[event->range] = event->hlc;
    return true;
}
