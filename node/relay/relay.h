/* node/relay/relay.h -- Takes a hunt's events from the feed to an outlet, until it is to end. One
 * thread. */
#ifndef CAIRN_NODE_RELAY_RELAY_H
#define CAIRN_NODE_RELAY_RELAY_H

#include "node/relay/feed.h"
#include "node/relay/sink.h"

struct relay_settings {
    struct feed_settings feed;
    const char
        *begin; /* a cursor, for an outlet that has none yet; "": from the hunt's beginning */
};

/* Returns the exit code of the program. */
int relay_run(const struct relay_settings *settings, struct sink *sink);

#endif
