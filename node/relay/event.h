/* node/relay/event.h -- Events of a hunt's feed, and batches of them. Only the members that the
 * relay needs are parsed; the JSON text is forwarded unchanged. Not thread-safe. */
#ifndef CAIRN_NODE_RELAY_EVENT_H
#define CAIRN_NODE_RELAY_EVENT_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/base/ids.h"
#include "cluster/base/status.h"

#define EVENT_ID_BYTES   48
#define EVENT_TYPE_BYTES 32
#define EVENT_HASH_BYTES 33 /* 32 hex digits and the terminator */

/* Pseudo-range of `restored`, the relay's own event that announces a restored cluster (sink.h). */
#define EVENT_RANGE_NONE RANGES_MAX

#define CURSOR_BYTES 1024 /* the maximum length of an SSE id */

struct relay_event {
    char id[EVENT_ID_BYTES]; /* RANGE-HLC */
    char type[EVENT_TYPE_BYTES];
    uint32_t range;
    uint64_t hlc;
    uint64_t time_ms; /* Unix time */
    struct player_id player;
    char was_hash[EVENT_HASH_BYTES]; /* of an erased player's old id; "" in other events */
    const char *text;                /* a JSON object, without surrounding whitespace */
    size_t bytes;
};

/* Parses an event. `text` must outlive it. Returns STATUS_NOT_FOUND for other valid feed messages,
 * such as the hunt's state, and STATUS_INVALID for anything else. */
MUST_USE enum status event_read(struct relay_event *ret_event, const char *text, size_t bytes);

bool event_is_erasure(const struct relay_event *event);

#define BATCH_EVENTS_MAX 1000
#define BATCH_BYTES_MAX  ((size_t)1 << 20)

struct relay_batch {
    struct relay_event events[BATCH_EVENTS_MAX];
    uint32_t count;
    char text[BATCH_BYTES_MAX]; /* "[", then the events separated by commas */
    size_t used;
    char cursor[CURSOR_BYTES]; /* valid once all events of the batch are delivered */
};

void batch_clear(struct relay_batch *batch);

/* Returns true if an event of the maximum size fits. */
bool batch_has_capacity(const struct relay_batch *batch);

/* Copies the event's text. */
void batch_add(struct relay_batch *batch, const struct relay_event *event);

/* Returns the events as a zero-terminated JSON array, valid until the next batch_add. */
const char *batch_array(struct relay_batch *batch);

/* A round is a set of events that may be in flight together: at most one per range, which preserves
 * each range's order. */
#define ROUND_MAX 32
struct relay_round {
    uint32_t at[BATCH_EVENTS_MAX]; /* indexes into the batch */
    uint32_t count;

    /* Private. */
    uint32_t first;
    bool gone[BATCH_EVENTS_MAX]; /* already in a round */
};

/* Advances to the next round, starting from a zeroed struct. Returns false if no events remain. */
bool round_next(struct relay_round *round, const struct relay_batch *batch);

#endif
