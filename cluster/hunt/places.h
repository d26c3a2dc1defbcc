/* cluster/hunt/places.h -- A spatial index of a hunt version's treasures, to find those that a
 * claim hits. They are sorted by one coordinate, and a claim examines the interval that the largest
 * radius spans around it. Its start is found through equal-width buckets, then by binary search in
 * the bucket.
 *
 * Treasures with a code or answers are kept separately: a claim with a code matches only the
 * treasure with that code, and a claim without one matches none of them. A third list has those
 * that a claim can name. A photo treasure, or a question that needs a name (question.h), is only
 * there. */
#ifndef CAIRN_CLUSTER_HUNT_PLACES_H
#define CAIRN_CLUSTER_HUNT_PLACES_H

#include <stdint.h>

#include "cluster/base/intern.h"
#include "cluster/hunt/definition.h"
#include "cluster/hunt/geo.h"

struct places;

/* Returns NULL if out of memory. The definition is not retained. */
struct places *places_new(const struct definition *definition);
void places_free(struct places *places);

/* The same, but definitions with equal positions, radii and codes share one index in the pool. */
const struct places *places_share(struct intern_pool *pool, const struct definition *definition);
void places_release(const struct places *places);

/* An unordered iterator over the treasures without a code whose radius includes a spot (geo.h):
 *
 *     struct places_scan scan = places_around(places, &spot);
 *     while (places_next(&scan, &hit)) ... */
struct places_hit {
    uint16_t index;  /* index into the definition's treasures */
    uint64_t square; /* the squared distance */
};

struct places_scan {
    const struct places *places;
    struct spot spot;
    int64_t last;
    uint32_t at;
};

struct places_scan places_around(const struct places *places, const struct spot *spot);
bool places_next(struct places_scan *scan, struct places_hit *ret_hit);

/* Finds the treasure with this code. Returns false if there is none, or if it has a position and
 * `spot` is NULL or outside its radius. */
bool places_coded(const struct places *places, const struct code *code, const struct spot *spot,
                  struct places_hit *ret_hit);

/* Finds the treasure with this action_name_hash(), if the name matters to it: it has tips, `skip`,
 * `photo` or a question that needs a name, or its wrong answers are kept. Otherwise like
 * places_coded(), but with `anywhere`, any position will do. */
bool places_named(const struct places *places, uint64_t name, const struct spot *spot,
                  bool anywhere, struct places_hit *ret_hit);

#endif
