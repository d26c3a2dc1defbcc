/* cluster/base/little_endian.h -- Little-endian integers at any address, without bounds checks (see
 * bytes.h for those). Each is one load or store, which compilers do not reliably derive from shifts
 * of single bytes. */
#ifndef CAIRN_CLUSTER_BASE_LITTLE_ENDIAN_H
#define CAIRN_CLUSTER_BASE_LITTLE_ENDIAN_H

#include <stdint.h>
#include <string.h>

#if __BYTE_ORDER__ == __ORDER_LITTLE_ENDIAN__
#define LITTLE_ENDIAN_OF(bits, value) (value)
#else
#define LITTLE_ENDIAN_OF(bits, value) __builtin_bswap##bits(value)
#endif

static inline void store_u16(uint8_t *address, uint16_t value)
{
    const uint16_t stored = LITTLE_ENDIAN_OF(16, value);
    memcpy(address, &stored, sizeof stored);
}

static inline uint16_t load_u16(const uint8_t *address)
{
    uint16_t stored;
    memcpy(&stored, address, sizeof stored);
    return LITTLE_ENDIAN_OF(16, stored);
}

static inline void store_u32(uint8_t *address, uint32_t value)
{
    const uint32_t stored = LITTLE_ENDIAN_OF(32, value);
    memcpy(address, &stored, sizeof stored);
}

static inline uint32_t load_u32(const uint8_t *address)
{
    uint32_t stored;
    memcpy(&stored, address, sizeof stored);
    return LITTLE_ENDIAN_OF(32, stored);
}

static inline void store_u64(uint8_t *address, uint64_t value)
{
    const uint64_t stored = LITTLE_ENDIAN_OF(64, value);
    memcpy(address, &stored, sizeof stored);
}

static inline uint64_t load_u64(const uint8_t *address)
{
    uint64_t stored;
    memcpy(&stored, address, sizeof stored);
    return LITTLE_ENDIAN_OF(64, stored);
}

#endif
