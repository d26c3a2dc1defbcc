/* cluster/epochs/digest.h -- A portable digest of integers, for global boards. They are hashed as
 * little-endian bytes, in blocks; each block's digest seeds the next. */
#ifndef CAIRN_CLUSTER_EPOCHS_DIGEST_H
#define CAIRN_CLUSTER_EPOCHS_DIGEST_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/base/check.h"
#include "cluster/base/hash.h"
#include "cluster/base/little_endian.h"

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

static inline void digest_u64(struct digest *digest, uint64_t value)
{
    CHECK(digest->used + 8 <= sizeof digest->block);
    store_u64(digest->block + digest->used, value);
    digest->used += 8;
    if (digest->used == sizeof digest->block)
        digest_flush(digest);
}

#endif
