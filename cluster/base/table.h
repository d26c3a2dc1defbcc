/* cluster/base/table.h -- An open-addressing hash index from 64-bit hashes to numbers.
 *
 * A cell holds a number and a tag, the low 32 bits of the hash. The caller stores the keys, and
 * compares the key of each candidate that a probe returns. Probing is linear and starts at the cell
 * selected by the tag's upper bits, so a lookup almost always touches one cache line. The load
 * factor is at most two thirds. The order of the cells is not part of any replicated state.
 *
 * The table starts small and doubles as it fills, so a large capacity costs little while it is
 * unused. Doubling is one sequential pass and never reads the keys. If it runs out of memory, the
 * process aborts, because a replica that skipped a log entry would diverge. Not thread-safe. */
#ifndef CAIRN_CLUSTER_BASE_TABLE_H
#define CAIRN_CLUSTER_BASE_TABLE_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/base/status.h"

/* Prefetches the cache line of an address that will be needed soon. */
#define PREFETCH(address) __builtin_prefetch(address)

#define TABLE_NONE UINT32_MAX

struct table_cell {
    uint32_t tag;
    uint32_t number_plus_1; /* 0: empty */
};

struct table {
    struct table_cell *cells; /* mask + 1 of them, a power of two */
    uint32_t mask;
    unsigned shift; /* tag >> shift is the cell at which probing starts */
    uint32_t count;
    uint32_t capacity;
};

/* `capacity` is the maximum number of entries, from 1 to 2^30. May return STATUS_NO_MEMORY. */
MUST_USE enum status table_init(struct table *table, uint32_t capacity);
void table_fini(struct table *table);

/* Raises the capacity, to at most 2^30. This allocates nothing. */
void table_raise_capacity(struct table *table, uint32_t capacity);

void table_prefetch(const struct table *table, uint64_t hash);

/* An iterator over the candidates for a hash, valid until the next insertion:
 *
 *    struct table_probe probe = table_probe(table, hash);
 *    while ((number = table_next(table, &probe)) != TABLE_NONE) compare the key of number; */
struct table_probe {
    uint32_t at;
    uint32_t tag;
};
struct table_probe table_probe(const struct table *table, uint64_t hash);
uint32_t table_next(const struct table *table, struct table_probe *probe);

/* Inserts a number other than TABLE_NONE. The table must not be full or already contain the key. */
void table_insert(struct table *table, uint64_t hash, uint32_t number);

/* Removes a number that was inserted with this hash. */
void table_remove(struct table *table, uint64_t hash, uint32_t number);

size_t table_bytes(const struct table *table);

#endif
