/* cluster/raft/terms.h -- Term index: the term of every entry of a log, run-length encoded.
 *
 * Terms never decrease and rarely change, so millions of entries take a few dozen bytes. Indexes
 * and terms start at 1. After compaction the log starts after `base`. */
#ifndef CAIRN_CLUSTER_RAFT_TERMS_H
#define CAIRN_CLUSTER_RAFT_TERMS_H

#include <stdint.h>

struct term_run {
    uint64_t first; /* index */
    uint64_t term;
};

struct terms {
    struct term_run *runs;
    uint32_t count, capacity;
    uint64_t base, base_term; /* last compacted entry, and its term (0: unknown) */
    uint64_t last_index;      /* equals `base` if there are no entries */
};

void terms_init(struct terms *terms);
void terms_fini(struct terms *terms);

/* Resets to an empty log that starts after `base`. */
void terms_begin(struct terms *terms, uint64_t base, uint64_t base_term);

/* Drops the entries through `base`, which must be in the log. */
void terms_drop(struct terms *terms, uint64_t base, uint64_t base_term);

/* Appends an entry, whose term must not be below the last. Aborts if out of memory. */
void terms_append(struct terms *terms, uint64_t term);

/* Drops the entries from `from` on, which must be above the base. */
void terms_truncate(struct terms *terms, uint64_t from);

/* Returns 0 if there is no such entry. */
uint64_t terms_of(const struct terms *terms, uint64_t index);

/* Returns the term of the last entry or of the base, or 0 if there is none or it is unknown. */
uint64_t terms_last(const struct terms *terms);

#endif
