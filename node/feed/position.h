/* node/feed/position.h -- A reader's position in a hunt's event feed: the last stamp
 * delivered for each range. It takes 8 KB, so readers share it by refcount. Not thread-safe. */
#ifndef CAIRN_NODE_FEED_POSITION_H
#define CAIRN_NODE_FEED_POSITION_H

#include <stdint.h>

#include "cluster/query.h"

struct feed_position {
    unsigned references;
    uint32_t ranges;
    uint64_t complete; /* the minimum over all ranges: no event up to it is missing */
    uint64_t digest;   /* hash of `positions`, for fast comparison */
    struct event_positions positions;
};

/* Copies the positions; NULL means the start of the feed. Returns NULL if out of memory. */
struct feed_position *feed_position_new(const struct event_positions *positions, uint32_t ranges);
struct feed_position *feed_position_share(struct feed_position *position);
/* Accepts NULL. */
void feed_position_release(struct feed_position *position);

bool feed_position_equal(const struct feed_position *a, const struct feed_position *b);

/* Returns true if `position` is at or past `other` in every range, counting only stamps below
 * `before`. If `before` is 0, all stamps count. */
bool feed_position_covers(const struct feed_position *position, const struct feed_position *other,
                          uint64_t before);

#endif
