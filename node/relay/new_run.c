#include "node/relay/new_run.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "cluster/base/hlc.h"

#define INSTANCE_DIGITS 16

/* A consumer that has nothing of an earlier run needs no notice. Nor does one that is well into
 * this run, as after an upgrade of the relay: it might discard what it has. */
static bool is_due(const struct relay_position *position, uint64_t hlc)
{
    bool has_earlier = false, has_later = false;
    for (uint32_t range = 0; range < RANGES_MAX; range++) {
        has_earlier |= position->last[range] > 0 && position->last[range] < hlc;
        has_later |= position->last[range] > hlc;
    }
    return has_earlier && (!has_later || cursor_stamp(position->cursor) <= hlc);
}

static bool announce(struct relay_batch *batch, struct relay_position *position, uint64_t first_hlc,
                     const char *instance)
{
    char text[256];
    struct relay_event event = {
        .type = "new_run", .hlc = first_hlc - 1, .time_ms = hlc_us(first_hlc) / 1000, .text = text};
    if (!is_due(position, event.hlc) || !position_advance(position, &event))
        return false;
    (void)snprintf(event.id, sizeof event.id, "0-%" PRIu64, event.hlc);
    event.bytes =
        (size_t)snprintf(text, sizeof text,
                         "{\"id\":\"%s\",\"type\":\"new_run\",\"range\":0,\"hlc\":\"%" PRIu64
                         "\",\"time_ms\":%" PRIu64 ",\"instance\":\"%s\"}",
                         event.id, event.hlc, event.time_ms, instance);
    batch_add(batch, &event);
    return true;
}

bool new_run_announce(struct relay_batch *batch, struct relay_position *position,
                      const char *message, size_t bytes)
{
    json_t *state = json_loadb(message, bytes, 0, NULL);
    const char *first = json_string_value(json_object_get(state, "first_hlc"));
    const char *instance = json_string_value(json_object_get(state, "instance"));
    const uint64_t first_hlc = first != NULL ? strtoull(first, NULL, 10) : 0;
    const bool announced = first_hlc > 0 && instance != NULL &&
                           strlen(instance) == INSTANCE_DIGITS &&
                           strspn(instance, "0123456789abcdef") == INSTANCE_DIGITS &&
                           announce(batch, position, first_hlc, instance);
    json_decref(state);
    return announced;
}
