#include "node/feed/position.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/base/hash.h"

struct feed_position *feed_position_new(const struct event_positions *positions, uint32_t ranges)
{
    struct feed_position *place = calloc(1, sizeof *place);
    CHECK(ranges > 0);
    CHECK(ranges <= RANGES_MAX);
    if (place == NULL)
        return NULL;
    const size_t bytes = ranges * sizeof place->positions.through[0];
    if (positions != NULL)
        memcpy(place->positions.through, positions->through, bytes);
    place->references = 1;
    place->ranges = ranges;
    place->digest = hash_bytes(place->positions.through, bytes);
    place->complete = UINT64_MAX;
    for (uint32_t range = 0; range < ranges; range++) {
        if (place->positions.through[range] < place->complete)
            place->complete = place->positions.through[range];
    }
    return place;
}

struct feed_position *feed_position_share(struct feed_position *place)
{
    place->references++;
    return place;
}

void feed_position_release(struct feed_position *place)
{
    if (place == NULL)
        return;
    CHECK(place->references > 0);
    if (--place->references == 0)
        free(place);
}

bool feed_position_equal(const struct feed_position *a, const struct feed_position *b)
{
    return a == b || (a->digest == b->digest && a->ranges == b->ranges &&
                      memcmp(a->positions.through, b->positions.through,
                             a->ranges * sizeof a->positions.through[0]) == 0);
}

bool feed_position_covers(const struct feed_position *place, const struct feed_position *other,
                          uint64_t before)
{
    const uint64_t last = before - 1; /* 0 wraps to the maximum */
    CHECK(place->ranges == other->ranges);
    for (uint32_t range = 0; range < place->ranges; range++) {
        const uint64_t stamp = other->positions.through[range];
        if (place->positions.through[range] < (stamp < last ? stamp : last))
            return false;
    }
    return true;
}
