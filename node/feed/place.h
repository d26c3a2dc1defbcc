/* node/feed/place.h -- How far readers have been told a hunt's events, range by range. Those who
 * went the same way share one: it has 8 KB. One thread. */
#ifndef CAIRN_NODE_FEED_PLACE_H
#define CAIRN_NODE_FEED_PLACE_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/query.h"

struct feed_position {
    unsigned holders;
    uint32_t ranges;
    uint64_t complete; /* the lowest: up to it nothing is missing in any range */
    uint64_t digest;
    struct event_positions told;
};

/* Copies; NULL: the beginning. Returns NULL without memory. */
struct feed_position *place_new(const struct event_positions *told, uint32_t ranges);
struct feed_position *place_share(struct feed_position *place);
/* Accepts NULL. */
void place_release(struct feed_position *place);

bool place_equal(const struct feed_position *a, const struct feed_position *b);

/* Who is at `place` lacks nothing that one at `other` was told, of what came before a stamp; 0: of
 * everything. */
bool place_covers(const struct feed_position *place, const struct feed_position *other,
                  uint64_t before);

#endif
