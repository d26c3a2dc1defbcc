/* tests/lib/sample_photos.h -- Photos, photo treasures and claims for tests of the core, which
 * never sees a photo's bytes. */
#ifndef CAIRN_TESTS_LIB_SAMPLE_PHOTOS_H
#define CAIRN_TESTS_LIB_SAMPLE_PHOTOS_H

#include "cluster/hunt/definition.h"
#include "cluster/values/action.h"

/* Hashes differ only in their last byte. The size is 1000 + `number`. */
static inline struct photo sample_photo(uint8_t number, uint64_t stored_ms)
{
    uint8_t hash[PHOTO_HASH_BYTES] = {0xab};
    hash[PHOTO_HASH_BYTES - 1] = number;
    return (struct photo){.id = photo_id_make(stored_ms, hash), .bytes = 1000U + number};
}

/* Makes the treasure at this index one that a photo finds, and lets players join. */
static inline void sample_photo_treasure(struct definition *definition, uint16_t treasure_index)
{
    definition->join.code = (struct code){"JOIN"};
    definition->treasures[treasure_index].photo = true;
}

/* Returns the claim with a photo for this treasure. */
static inline struct action sample_photo_claim(struct action claim, const struct name *treasure,
                                               struct photo photo)
{
    claim.request = REQUEST_PHOTO;
    claim.treasure = action_name_hash(treasure);
    claim.photo = photo;
    return claim;
}

#endif
