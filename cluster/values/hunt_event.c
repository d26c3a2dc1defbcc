#include "cluster/values/hunt_event.h"

#include <string.h>

#include "cluster/base/check.h"

static const char *const names[HUNT_EVENT_TYPES] = {
    [HUNT_EVENT_FOUND] = "found",   [HUNT_EVENT_PENDING] = "pending",
    [HUNT_EVENT_WON] = "won",       [HUNT_EVENT_LOST] = "lost",
    [HUNT_EVENT_VOIDED] = "voided", [HUNT_EVENT_ADJUSTED] = "adjusted",
    [HUNT_EVENT_BANNED] = "banned", [HUNT_EVENT_UNBANNED] = "unbanned",
    [HUNT_EVENT_ERASED] = "erased",
};

const char *hunt_event_name(enum hunt_event_type type)
{
    CHECK(type >= HUNT_EVENT_FOUND);
    CHECK(type < HUNT_EVENT_TYPES);
    return names[type];
}

bool hunt_event_find(const char *name, size_t length, enum hunt_event_type *ret_type)
{
    for (uint32_t type = HUNT_EVENT_FOUND; type < HUNT_EVENT_TYPES; type++) {
        if (strlen(names[type]) != length || memcmp(names[type], name, length) != 0)
            continue;
        *ret_type = (enum hunt_event_type)type;
        return true;
    }
    return false;
}

uint32_t hunt_event_text_bytes(const struct hunt_event *event)
{
    size_t bytes = strlen(event->name.text);
    if (event->texts != NULL)
        bytes += strlen(event->texts->key.text) + event->texts->reason.text_bytes +
                 event->texts->reason.by_bytes;
    return (uint32_t)bytes;
}
