/* cluster/raft/tail.h -- Log tail: an in-memory cache of a group's newest entries.
 *
 * Payloads are stored in blocks. A block's entries are consecutive, so it is released with the last
 * of them. It is freed only by tail_release(), because the current turn's effects may point into
 * it. Blocks use libraft's allocator, since libraft frees those that it rejects.
 *
 * Older entries are read from the log store, so the caller must evict only durable ones. Aborts if
 * out of memory. */
#ifndef CAIRN_CLUSTER_RAFT_TAIL_H
#define CAIRN_CLUSTER_RAFT_TAIL_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/values/log_entry.h"

struct tail_slot {
    struct log_entry entry;
    void *block;        /* contains entry.data */
    uint64_t end_bytes; /* cumulative payload bytes through this entry, since tail_init() */
};

struct tail {
    struct tail_slot *slots; /* ring buffer */
    uint32_t capacity;       /* a power of two */
    uint32_t head, count;
    uint64_t first;      /* index of the oldest entry, or of the next one if empty */
    uint64_t gone_bytes; /* end_bytes of the entry before `first` */
    uint64_t end_bytes;  /* of the newest entry, or gone_bytes; saves reading a slot */
    void **released;     /* blocks awaiting tail_release() */
    uint32_t released_count, released_capacity;
};

/* `first` is the index of the next entry to be appended. */
void tail_init(struct tail *tail, uint64_t first);
void tail_fini(struct tail *tail);

/* Takes ownership of `block`. Entries that share a block must be appended consecutively. */
void tail_append(struct tail *tail, const struct log_entry *entry, void *block);

/* Returns false if the entry is not in the tail. Its data stays valid until the first
 * tail_release() after its removal. */
bool tail_get(const struct tail *tail, uint64_t index, struct log_entry *ret_entry);

/* Returns the newest index, or first - 1 if the tail is empty. */
uint64_t tail_last(const struct tail *tail);

/* Payload bytes of all entries, and of those after `index`. */
uint64_t tail_bytes(const struct tail *tail);
uint64_t tail_bytes_after(const struct tail *tail, uint64_t index);

/* Drops the entries from `from` on. If `from` precedes the tail, the tail becomes empty and
 * continues at `from`. */
void tail_truncate(struct tail *tail, uint64_t from);

/* Drops all entries. The next one appended has index `first`. */
void tail_restart(struct tail *tail, uint64_t first);

/* Drops the oldest entries, at most through `through`, while either limit is exceeded. */
void tail_evict(struct tail *tail, uint64_t through, uint64_t bytes_max, uint32_t entries_max);

/* Frees a block, or any libraft allocation, at the next tail_release(). */
void tail_defer_free(struct tail *tail, void *block);
void tail_release(struct tail *tail);

/* Returns NULL if out of memory. */
void *tail_block(size_t bytes);
void tail_block_free(void *block);

#endif
