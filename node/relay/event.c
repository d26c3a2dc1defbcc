#include "node/relay/event.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "cluster/base/check.h"
#include "node/relay/sse.h"

/* Space for a comma or the closing bracket, and the terminator. */
#define BETWEEN_BYTES 2

/* Types are plain words, so they never need escaping. */
static bool take_type(struct relay_event *event, const char *type)
{
    if (type == NULL || type[0] == '\0' || strlen(type) >= sizeof event->type ||
        type[strspn(type, "abcdefghijklmnopqrstuvwxyz_")] != '\0')
        return false;
    (void)snprintf(event->type, sizeof event->type, "%s", type);
    return true;
}

/* The id must agree with `range` and `hlc`, because deduplication relies on it. */
static bool take_id(struct relay_event *event, const json_t *object, const char *id)
{
    const json_t *range = json_object_get(object, "range");
    const char *hlc = json_string_value(json_object_get(object, "hlc"));
    const json_int_t number = json_integer_value(range);
    if (id == NULL || hlc == NULL || !json_is_integer(range) || number < 0 || number >= RANGES_MAX)
        return false;
    event->range = (uint32_t)number;
    event->hlc = strtoull(hlc, NULL, 10);
    (void)snprintf(event->id, sizeof event->id, "%" PRIu32 "-%" PRIu64, event->range, event->hlc);
    return event->hlc > 0 && strcmp(event->id, id) == 0;
}

/* A public feed of finds omits the player when it is read without a token. */
static bool take_player(struct relay_event *event, const json_t *object)
{
    const json_t *player = json_object_get(object, "player");
    return json_is_string(player) && player_id_parse(&event->player, json_string_value(player),
                                                     json_string_length(player)) == STATUS_OK;
}

bool event_is_erasure(const struct relay_event *event)
{
    return strcmp(event->type, "erased") == 0;
}

static bool take_was_hash(struct relay_event *event, const json_t *object)
{
    const char *hash = json_string_value(json_object_get(object, "was_hash"));
    const size_t digits = sizeof event->was_hash - 1;
    if (!event_is_erasure(event))
        return true;
    if (hash == NULL || strspn(hash, "0123456789abcdef") != digits || hash[digits] != '\0')
        return false;
    memcpy(event->was_hash, hash, sizeof event->was_hash);
    return true;
}

static bool is_space(char character)
{
    return character == ' ' || character == '\t' || character == '\r' || character == '\n';
}

enum status event_read(struct relay_event *ret_event, const char *text, size_t bytes)
{
    while (bytes > 0 && is_space(text[0])) {
        text++;
        bytes--;
    }
    while (bytes > 0 && is_space(text[bytes - 1]))
        bytes--;
    struct relay_event event = {.text = text, .bytes = bytes};
    json_t *object = json_loadb(text, bytes, JSON_REJECT_DUPLICATES, NULL);
    const json_t *id = json_object_get(object, "id");
    const json_int_t time_ms = json_integer_value(json_object_get(object, "time_ms"));
    enum status status = STATUS_INVALID;
    if (json_is_object(object) && id == NULL)
        status = STATUS_NOT_FOUND;
    else if (take_id(&event, object, json_string_value(id)) &&
             take_type(&event, json_string_value(json_object_get(object, "type"))) &&
             take_player(&event, object) && take_was_hash(&event, object) && time_ms >= 0)
        status = STATUS_OK;
    json_decref(object);
    event.time_ms = (uint64_t)time_ms;
    if (status == STATUS_OK)
        *ret_event = event;
    return status;
}

void batch_clear(struct relay_batch *batch)
{
    batch->count = 0;
    batch->text[0] = '[';
    batch->used = 1;
}

bool batch_has_capacity(const struct relay_batch *batch)
{
    return batch->count < BATCH_EVENTS_MAX &&
           sizeof batch->text - batch->used >= SSE_BYTES_MAX + BETWEEN_BYTES;
}

void batch_add(struct relay_batch *batch, const struct relay_event *event)
{
    CHECK(batch_has_capacity(batch));
    CHECK(event->bytes <= SSE_BYTES_MAX);
    if (batch->count > 0)
        batch->text[batch->used++] = ',';
    struct relay_event *slot = &batch->events[batch->count++];
    *slot = *event;
    slot->text = memcpy(batch->text + batch->used, event->text, event->bytes);
    batch->used += event->bytes;
}

const char *batch_array(struct relay_batch *batch)
{
    memcpy(batch->text + batch->used, "]", 2);
    return batch->text;
}

bool round_next(struct relay_round *round, const struct relay_batch *batch)
{
    bool in_round[RANGES_MAX + 1] = {false};
    round->count = 0;
    while (round->first < batch->count && round->gone[round->first])
        round->first++;
    for (uint32_t i = round->first; i < batch->count && round->count < ROUND_MAX; i++) {
        const uint32_t range = batch->events[i].range;
        if (round->gone[i] || in_round[range])
            continue;
        in_round[range] = round->gone[i] = true;
        round->at[round->count++] = i;
    }
    return round->count > 0;
}
