/* cluster/base/hash.h -- XXH3-64 hashes and the mapping of players to ranges. These are part of the
 * replicated format: never change a seed or an input. Source: xxHash, https://xxhash.com (XXH3,
 * stable since 0.8.0). */
#ifndef CAIRN_CLUSTER_BASE_HASH_H
#define CAIRN_CLUSTER_BASE_HASH_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/base/ids.h"

/* XXH3_64bits, seed 0. */
uint64_t hash_bytes(const void *data, size_t size);

/* hash_bytes of the concatenation of `count` pieces. */
struct hash_piece {
    const uint8_t *data;
    size_t size;
};
uint64_t hash_pieces(const struct hash_piece *pieces, size_t count);

/* XXH3_64bits with a seed: chains digests, `hash_chain(previous, data)`. */
uint64_t hash_chain(uint64_t seed, const void *data, size_t size);

/* hash_chain for fixed sizes, used for every action: with a constant size it compiles to about a
 * dozen instructions. */
uint64_t hash_16(uint64_t seed, const void *data);
uint64_t hash_32(uint64_t seed, const void *data);

/* Returns the hash that assigns a player to a range: XXH3_64bits, seed 0, of the 16-byte id. */
uint64_t hash_player(const struct player_id *player);

/* Returns the range that owns a player's hash: its top 16 bits x ranges / 65536. */
uint32_t hash_range(uint64_t player_hash, uint32_t ranges);

#endif
