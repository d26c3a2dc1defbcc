/* node/relay/event.h -- What the feed of a hunt tells, read as far as a relay has to know it, and a
 * batch of it on its way. The text of an event is passed on as it came. One thread. */
#ifndef CAIRN_NODE_RELAY_EVENT_H
#define CAIRN_NODE_RELAY_EVENT_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/base/status.h"

#define EVENT_ID_BYTES   48
#define EVENT_TYPE_BYTES 32

/* Of what a relay itself has to tell: that the cluster was restored. */
#define EVENT_RANGE_NONE RANGES_MAX

#define CURSOR_BYTES 1024 /* as long as an event's id in a stream may be */

struct relay_event {
    char id[EVENT_ID_BYTES]; /* RANGE-HLC */
    char type[EVENT_TYPE_BYTES];
    uint32_t range;
    uint64_t hlc;
    uint64_t time_ms; /* since 1970 */
    const char *text; /* a JSON object, from its brace to its brace */
    size_t bytes;
};

/* `text` must outlive the event. STATUS_NOT_FOUND: it is none, but something else that a feed may
 * tell, such as the hunt's state. STATUS_INVALID: no feed tells that. */
MUST_USE enum status event_read(struct relay_event *ret_event, const char *text, size_t bytes);

#define BATCH_EVENTS_MAX 1000
#define BATCH_BYTES_MAX  ((size_t)1 << 20)

struct relay_batch {
    struct relay_event events[BATCH_EVENTS_MAX];
    uint32_t count;
    char text[BATCH_BYTES_MAX]; /* "[", the events, commas between them */
    size_t used;
    char cursor[CURSOR_BYTES]; /* once these are taken, nothing is missing up to here */
};

void batch_clear(struct relay_batch *batch);

/* Is there room for any event? */
bool batch_has_capacity(const struct relay_batch *batch);

/* Copies the event's text. */
void batch_add(struct relay_batch *batch, const struct relay_event *event);

/* All events as a JSON array, zero terminated, until the next one is added. */
const char *batch_array(struct relay_batch *batch);

/* Those of a batch that may travel side by side: one of each range, as the events of a range must
 * stay in order. */
#define ROUND_MAX 32
struct relay_round {
    uint32_t at[BATCH_EVENTS_MAX]; /* places in the batch */
    uint32_t count;

    /* Private. */
    uint32_t first;
    bool gone[BATCH_EVENTS_MAX];
};

/* The next ones; a zeroed round begins. False: all have had their turn. */
bool round_next(struct relay_round *round, const struct relay_batch *batch);

#endif
