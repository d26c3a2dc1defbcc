/* chaos/load/load_hunt.h -- The load generator's model of a hunt: treasure positions and
 * requirements, from the hunt's definition (administrators only) or from a new player's state
 * (public).
 *
 * Unknown JSON members are ignored. Not thread-safe. */
#ifndef CAIRN_CHAOS_LOAD_LOAD_HUNT_H
#define CAIRN_CHAOS_LOAD_LOAD_HUNT_H

#include <stdint.h>

#include <jansson.h>

#include "cluster/base/rng.h"
#include "cluster/base/status.h"
#include "cluster/hunt/definition.h"

struct places;
struct stations;

struct load_place {
    int32_t x, y; /* flat: units; geo: longitude, latitude in 1e-7 degrees */
};

/* Number of precomputed positions without a treasure. */
#define LOAD_EMPTY_PLACES 4096

struct load_hunt {
    struct definition *definition; /* only what decides where, when and how to claim */
    struct stations *stations;     /* NULL: no route and no groups */
    bool has_questions;            /* answers, tips or skips */
    bool needs_names;              /* some claims must name their treasure, and not only its code */
    int32_t start, finish;         /* the timer's treasures; -1: none */
    struct places *places;
    bool *sold_out; /* per treasure */
    uint32_t empty_count;
    struct load_place empty[LOAD_EMPTY_PLACES];
};

/* Parses the response to GET /v1/hunts/{hunt}. Returns STATUS_INVALID if it is not a hunt with
 * treasures, or STATUS_NO_MEMORY. */
MUST_USE enum status load_hunt_from_definition(struct load_hunt *ret_hunt, const json_t *page);

/* Reads the treasures whose positions are shown from the state of a player without finds. Errors as
 * above. */
MUST_USE enum status load_hunt_from_player(struct load_hunt *ret_hunt, const json_t *page);

void load_hunt_fini(struct load_hunt *hunt);

/* Precomputes empty positions around and between the treasures. */
void load_hunt_find_empty(struct load_hunt *hunt, struct rng *rng);

/* Returns a position that hits the treasure, not always at its centre. */
struct load_place load_hunt_aim(const struct load_hunt *hunt, uint16_t treasure, struct rng *rng);

/* Returns a position that hits nothing. */
struct load_place load_hunt_miss(const struct load_hunt *hunt, struct rng *rng);

/* Returns the index of the treasure with this id, or -1. Tries `likely` first. */
int32_t load_hunt_find(const struct load_hunt *hunt, const char *id, int32_t likely);

#endif
