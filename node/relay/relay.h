/* node/relay/relay.h -- Main loop of the relay: copies a hunt's events from the feed to a sink
 * until stopped. Single-threaded. */
#ifndef CAIRN_NODE_RELAY_RELAY_H
#define CAIRN_NODE_RELAY_RELAY_H

#include "node/relay/feed.h"
#include "node/relay/sink.h"

struct relay_settings {
    struct feed_settings feed;
    const char *begin; /* initial cursor if the sink has none; "": the start of the hunt */
};

/* Returns the program's exit code. */
int relay_run(const struct relay_settings *settings, struct sink *sink);

#endif
