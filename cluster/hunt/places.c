#include "cluster/hunt/places.h"

#include <stdlib.h>

#include "cluster/base/check.h"
#include "cluster/hunt/question.h"
#include "cluster/hunt/treasure_codes.h"

struct places_site {
    struct spot spot;
    uint32_t reach;
    uint16_t index;
};

#define BUCKETS 512
static_assert(TREASURES_MAX <= UINT16_MAX, "a bucket's start fits 16 bits");

struct places {
    const void *interned; /* its key, if it is shared */
    uint32_t count;
    int64_t lowest;               /* of the first coordinates */
    unsigned shift;               /* a bucket is 2^shift wide */
    uint16_t starts[BUCKETS + 1]; /* the first site in each bucket, or after it */
    int64_t widest;               /* the largest reach */
    int64_t *firsts;              /* the sites' first coordinates, packed for the search */
    uint32_t coded;               /* additional sites, one for each code */
    uint32_t named;               /* and after those, one for each name */
    uint64_t *hashes;             /* of those codes and names */
    struct places_site sites[];
};

static int compare_sites(const void *a, const void *b)
{
    const struct places_site *one = a, *other = b;
    if (one->spot.first != other->spot.first)
        return one->spot.first < other->spot.first ? -1 : 1;
    return (int)one->index - (int)other->index;
}

/* Uses the narrowest buckets that still span all sites. */
static void fill_buckets(struct places *places)
{
    const uint32_t count = places->count;
    places->lowest = count > 0 ? places->firsts[0] : 0;
    const uint64_t span = count > 0 ? (uint64_t)(places->firsts[count - 1] - places->lowest) : 0;
    while (span >> places->shift >= BUCKETS)
        places->shift++;
    uint32_t site = 0;
    for (uint32_t bucket = 0; bucket <= BUCKETS; bucket++) {
        while (site < count &&
               (uint64_t)(places->firsts[site] - places->lowest) >> places->shift < bucket)
            site++;
        places->starts[bucket] = (uint16_t)site;
    }
    CHECK(places->starts[BUCKETS] == count);
}

static uint16_t indexed_codes(const struct treasure *treasure)
{
    return question_needs_name(treasure) ? 0 : treasure_code_count(treasure);
}

static bool is_named(const struct definition *definition, const struct treasure *treasure)
{
    return question_needs_name(treasure) || treasure->tip_count > 0 || treasure->skip ||
           treasure->photo || (definition->keep_answers && treasure->answer_count > 0);
}

static uint32_t count_named(const struct definition *definition)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < definition->treasure_count; i++)
        count += is_named(definition, &definition->treasures[i]);
    return count;
}

static uint32_t count_coded(const struct definition *definition)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < definition->treasure_count; i++)
        count += indexed_codes(&definition->treasures[i]);
    return count;
}

static uint32_t count_uncoded(const struct definition *definition)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < definition->treasure_count; i++)
        count += treasure_found_by_place(&definition->treasures[i]);
    return count;
}

/* Treasures without a code come first. */
static void fill_sites(struct places *places, const struct definition *definition)
{
    uint32_t open = 0, coded = 0, named = places->coded;
    for (uint32_t i = 0; i < definition->treasure_count; i++) {
        const struct treasure *treasure = &definition->treasures[i];
        const struct places_site site = {
            .spot = geo_spot(definition->plane, treasure->x, treasure->y),
            .reach = geo_reach(definition->plane, treasure->radius),
            .index = (uint16_t)i,
        };
        for (uint16_t k = 0; k < indexed_codes(treasure); k++) {
            places->sites[places->count + coded] = site;
            places->hashes[coded++] = code_hash(treasure_code(treasure, k));
        }
        if (is_named(definition, treasure)) {
            places->sites[places->count + named] = site;
            places->hashes[named++] = action_name_hash(&treasure->id);
        }
        if (!treasure_found_by_place(treasure))
            continue;
        places->sites[open++] = site;
        if (site.reach > places->widest)
            places->widest = site.reach;
    }
}

struct places *places_new(const struct definition *definition)
{
    CHECK(definition->treasure_count <= TREASURES_MAX);
    const uint32_t count = count_uncoded(definition), coded = count_coded(definition);
    const uint32_t named = count_named(definition);
    struct places *places =
        calloc(1, sizeof *places + (count + coded + named) * sizeof places->sites[0]);
    if (places == NULL)
        return NULL;
    places->coded = coded;
    places->named = named;
    places->count = count;
    places->firsts = calloc(places->count + 1, sizeof places->firsts[0]);
    places->hashes = calloc(coded + named + 1, sizeof places->hashes[0]);
    if (places->firsts == NULL || places->hashes == NULL) {
        places_free(places);
        return NULL;
    }

    fill_sites(places, definition);
    qsort(places->sites, places->count, sizeof places->sites[0], compare_sites);
    for (uint32_t i = 0; i < places->count; i++)
        places->firsts[i] = places->sites[i].spot.first;
    fill_buckets(places);
    return places;
}

void places_free(struct places *places)
{
    if (places == NULL)
        return;
    free(places->firsts);
    free(places->hashes);
    free(places);
}

/* Everything about one site that the index depends on. It has no padding. */
struct places_key {
    uint64_t code; /* its hash, or that of the name */
    int32_t x, y;
    uint32_t radius;
    uint16_t plane;
    uint16_t code_number; /* among the treasure's codes, from 1; 0: it has none */
};

/* A name's `code_number` is this plus its treasure's index. */
#define KEY_NAMED 0x8000

static void free_shared(void *places)
{
    places_free(places);
}

static const void *intern_key(struct intern_pool *pool, const struct definition *definition)
{
    const size_t all =
        (size_t)count_uncoded(definition) + count_coded(definition) + count_named(definition);
    struct places_key *keys = calloc(all + 1, sizeof *keys);
    if (keys == NULL)
        return NULL;
    size_t count = 0;
    for (uint32_t i = 0; i < definition->treasure_count; i++) {
        const struct treasure *treasure = &definition->treasures[i];
        struct places_key key = {
            .x = treasure->x,
            .y = treasure->y,
            .radius = treasure->radius,
            .plane = (uint16_t)definition->plane,
        };
        if (treasure_found_by_place(treasure))
            keys[count++] = key;
        while (key.code_number < indexed_codes(treasure)) {
            key.code = code_hash(treasure_code(treasure, key.code_number++));
            keys[count++] = key;
        }
        if (is_named(definition, treasure)) {
            key.code = action_name_hash(&treasure->id);
            key.code_number = (uint16_t)(KEY_NAMED + i);
            keys[count++] = key;
        }
    }
    const void *key = intern(pool, keys, count * sizeof *keys, free_shared);
    free(keys);
    return key;
}

const struct places *places_share(struct intern_pool *pool, const struct definition *definition)
{
    const void *key = intern_key(pool, definition);
    if (key == NULL)
        return NULL;
    if (*intern_derived(key) != NULL)
        return *intern_derived(key);
    struct places *places = places_new(definition);
    if (places == NULL) {
        intern_release(key);
        return NULL;
    }
    places->interned = key;
    *intern_derived(key) = places;
    return places;
}

void places_release(const struct places *places)
{
    if (places != NULL)
        intern_release(places->interned);
}

/* Returns the first site at or after a coordinate. The binary search is branchless, because its
 * branch would be unpredictable. */
static uint32_t first_from(const struct places *places, int64_t from)
{
    if (from <= places->lowest)
        return 0;
    const uint64_t bucket = (uint64_t)(from - places->lowest) >> places->shift;
    if (bucket >= BUCKETS)
        return places->count;
    uint32_t at = places->starts[bucket];
    uint32_t left = places->starts[bucket + 1] - at;
    while (left > 1) {
        const uint32_t half = left / 2;
        at += half * (uint32_t)(places->firsts[at + half - 1] < from);
        left -= half;
    }
    if (left == 1 && places->firsts[at] < from)
        at++;
    return at;
}

struct places_scan places_around(const struct places *places, const struct spot *spot)
{
    return (struct places_scan){
        .places = places,
        .spot = *spot,
        .last = spot->first + places->widest,
        .at = first_from(places, spot->first - places->widest),
    };
}

bool places_next(struct places_scan *scan, struct places_hit *ret_hit)
{
    const struct places *places = scan->places;
    while (scan->at < places->count && places->firsts[scan->at] <= scan->last) {
        const struct places_site *site = &places->sites[scan->at++];
        if (geo_within(&scan->spot, &site->spot, site->reach, &ret_hit->square)) {
            ret_hit->index = site->index;
            return true;
        }
    }
    return false;
}

/* Returns NULL if none of `count` sites has the hash. It compares all of them, so its time does not
 * depend on which one matches. */
static const struct places_site *find_site(const struct places *places, uint32_t first,
                                           uint32_t count, uint64_t hash)
{
    uint32_t at = count;
    for (uint32_t i = 0; i < count; i++)
        at = places->hashes[first + i] == hash ? i : at;
    return at < count ? &places->sites[places->count + first + at] : NULL;
}

/* A reach of 0 marks a treasure without a position. */
static bool hits(const struct places_site *site, const struct spot *spot,
                 struct places_hit *ret_hit)
{
    *ret_hit = (struct places_hit){.index = site->index};
    return site->reach == 0 ||
           (spot != NULL && geo_within(spot, &site->spot, site->reach, &ret_hit->square));
}

bool places_coded(const struct places *places, const struct code *code, const struct spot *spot,
                  struct places_hit *ret_hit)
{
    const struct places_site *site = find_site(places, 0, places->coded, code_hash(code));
    return site != NULL && hits(site, spot, ret_hit);
}

bool places_named(const struct places *places, uint64_t name, const struct spot *spot,
                  bool anywhere, struct places_hit *ret_hit)
{
    const struct places_site *site = find_site(places, places->coded, places->named, name);
    return site != NULL && (hits(site, spot, ret_hit) || anywhere);
}
