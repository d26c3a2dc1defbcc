#include "node/feed/position.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/base/hash.h"

struct feed_position *feed_position_new(const struct event_positions *positions, uint32_t ranges)
{
    struct feed_position *position = calloc(1, sizeof *position);
    CHECK(ranges > 0);
    CHECK(ranges <= RANGES_MAX);
    if (position == NULL)
        return NULL;
    const size_t bytes = ranges * sizeof position->positions.through[0];
    if (positions != NULL)
        memcpy(position->positions.through, positions->through, bytes);
    position->references = 1;
    position->ranges = ranges;
    position->digest = hash_bytes(position->positions.through, bytes);
    position->complete = UINT64_MAX;
    for (uint32_t range = 0; range < ranges; range++) {
        if (position->positions.through[range] < position->complete)
            position->complete = position->positions.through[range];
    }
    return position;
}

struct feed_position *feed_position_share(struct feed_position *position)
{
    position->references++;
    return position;
}

void feed_position_release(struct feed_position *position)
{
    if (position == NULL)
        return;
    CHECK(position->references > 0);
    if (--position->references == 0)
        free(position);
}

bool feed_position_equal(const struct feed_position *a, const struct feed_position *b)
{
    return a == b || (a->digest == b->digest && a->ranges == b->ranges &&
                      memcmp(a->positions.through, b->positions.through,
                             a->ranges * sizeof a->positions.through[0]) == 0);
}

bool feed_position_covers(const struct feed_position *position, const struct feed_position *other,
                          uint64_t before)
{
    const uint64_t last = before - 1; /* 0 wraps to the maximum */
    CHECK(position->ranges == other->ranges);
    for (uint32_t range = 0; range < position->ranges; range++) {
        const uint64_t stamp = other->positions.through[range];
        if (position->positions.through[range] < (stamp < last ? stamp : last))
            return false;
    }
    return true;
}
