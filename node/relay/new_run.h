/* node/relay/new_run.h -- The relay's `new_run` event, which tells consumers that the hunt was run
 * again, or deleted and created anew.
 *
 * It is derived from the feed's state message and the relay's position, and poses as an event of
 * range 0 that is stamped just before the new run. The sinks therefore order, retry and deduplicate
 * it like any other, and need no further state. No I/O. */
#ifndef CAIRN_NODE_RELAY_NEW_RUN_H
#define CAIRN_NODE_RELAY_NEW_RUN_H

#include "node/relay/event.h"
#include "node/relay/position.h"

/* Adds the event to the batch, which must have capacity, if `message` is the state of a later run
 * than the one whose events were accepted. Returns true if it did. */
bool new_run_announce(struct relay_batch *batch, struct relay_position *position,
                      const char *message, size_t bytes);

#endif
