/* tests/lib/sample_organiser.h -- Organisers for tests of the core, which never sees a token. */
#ifndef CAIRN_TESTS_LIB_SAMPLE_ORGANISER_H
#define CAIRN_TESTS_LIB_SAMPLE_ORGANISER_H

#include "cluster/system/system_state.h"

/* Hashes differ only in their last byte, so a comparison of a prefix confuses them. */
static inline struct organiser sample_organiser(uint8_t number, uint32_t players_max)
{
    struct organiser organiser = {.players_max = players_max};
    organiser.token_hash[ORGANISER_HASH_BYTES - 1] = number;
    return organiser;
}

/* Returns true if the hunt, which may be NULL, accepts this organiser's token. */
static inline bool sample_organises(uint8_t number, const struct hunt *hunt)
{
    const struct organiser organiser = sample_organiser(number, 1);
    return hunt_organiser_matches(hunt, organiser.token_hash);
}

#endif
