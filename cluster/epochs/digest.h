/* cluster/epochs/digest.h -- A portable digest of integers, for global boards. They are hashed as
 * little-endian bytes, in blocks; each block's digest seeds the next. */
#ifndef CAIRN_CLUSTER_EPOCHS_DIGEST_H
#define CAIRN_CLUSTER_EPOCHS_DIGEST_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/base/check.h"
#include "cluster/base/hash.h"

struct digest {
    uint64_t value;
    size_t used;
    uint8_t block[4096];
};

static inline void digest_flush(struct digest *digest)
{
    digest->value = hash_chain(digest->value, digest->block, digest->used);
    digest->used = 0;
}

/* Unrolled so that compilers emit a single store: this runs for up to a million buckets. */
static inline void digest_u64(struct digest *digest, uint64_t value)
{
    CHECK(digest->used + 8 <= sizeof digest->block);
    uint8_t *place = digest->block + digest->used;
    place[0] = (uint8_t)value;
    place[1] = (uint8_t)(value >> 8);
    place[2] = (uint8_t)(value >> 16);
    place[3] = (uint8_t)(value >> 24);
    place[4] = (uint8_t)(value >> 32);
    place[5] = (uint8_t)(value >> 40);
    place[6] = (uint8_t)(value >> 48);
    place[7] = (uint8_t)(value >> 56);
    digest->used += 8;
    if (digest->used == sizeof digest->block)
        digest_flush(digest);
}

#endif
