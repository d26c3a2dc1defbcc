/* tests/sim/lib/group_checker.h -- Online checker of Raft's safety properties (Ongaro, 2014, figure
 * 3.2).
 *
 * - Election safety: a term has at most one leader.
 * - Log matching: an index and a term identify one entry, on every disk and in every message.
 * - State machine safety: all replicas apply the same entry at an index.
 * - Leader completeness: a new leader has every entry that was applied anywhere.
 * - Durability: a committed entry is on the disks of a quorum, so no crash can undo it.
 *
 * A violation prints the seed and aborts the test. */
#ifndef CAIRN_TESTS_SIM_LIB_GROUP_CHECKER_H
#define CAIRN_TESTS_SIM_LIB_GROUP_CHECKER_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/values/log_entry.h"

struct seen_entry {
    uint64_t index, term, hash;
};

struct group_checker {
    uint64_t seed;
    struct seen_entry *seen; /* open addressing on (index, term) */
    size_t seen_count, seen_capacity;
    struct seen_entry *applied; /* applied[i] is index i + 1; hash 0: a barrier or change */
    uint64_t applied_count, applied_capacity;
    struct {
        uint64_t term, leader;
    } *leaders;
    size_t leader_count, leader_capacity;
};

void group_checker_init(struct group_checker *checker, uint64_t seed);
void group_checker_fini(struct group_checker *checker);

void group_checker_entry(struct group_checker *checker, uint64_t index,
                         const struct log_entry *entry);
void group_checker_leader(struct group_checker *checker, uint64_t term, uint64_t leader);
/* `entry` is NULL for a skipped barrier or configuration change. */
void group_checker_applied(struct group_checker *checker, uint64_t index, uint64_t term,
                           const struct log_entry *entry);
/* Returns the term of the entry applied at `index`, or 0 if no replica has applied it. */
uint64_t group_checker_applied_term(const struct group_checker *checker, uint64_t index);

/* Fails unless the condition holds. */
void group_checker_check(const struct group_checker *checker, int condition, const char *invariant);

#endif
