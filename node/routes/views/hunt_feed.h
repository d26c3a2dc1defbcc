/* node/routes/views/hunt_feed.h -- A hunt as its event feed shows it, for pages and for the feeds
 * (node/feed/). */
#ifndef CAIRN_NODE_ROUTES_VIEWS_HUNT_FEED_H
#define CAIRN_NODE_ROUTES_VIEWS_HUNT_FEED_H

#include "node/base/json_text.h"
#include "node/routes/request/call.h"

/* Returns NULL if out of memory, descriptors or threads. */
struct feeds *routes_feeds_new(struct routes *routes);

/* Returns true if the hunt makes its finds public. */
bool routes_finds_are_public(const struct routes *routes, const struct hunt *hunt);
/* Returns the first stamp that a current or scheduled freeze hides, or 0 if there is none. Public
 * boards end there, and so do public streams and long polls that are already open. */
uint64_t routes_frozen_from(const struct routes *routes, const struct hunt *hunt);
/* Writes the hunt's state as members of an object that the caller has opened. */
void routes_write_hunt_state(struct json_text *text, const struct routes *routes,
                             const struct hunt *hunt);
/* Writes the epoch before `open`. Until an epoch has ended, that is the one before the first. */
void routes_write_epoch_before(struct json_text *text, const char *key,
                               const struct settings *settings, uint64_t open);

#endif
