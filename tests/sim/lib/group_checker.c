#include "tests/sim/lib/group_checker.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"

void group_checker_init(struct group_checker *checker, uint64_t seed)
{
    *checker = (struct group_checker){.seed = seed, .seen_capacity = 1024};
    checker->seen = calloc(checker->seen_capacity, sizeof *checker->seen);
    CHECK(checker->seen != NULL);
}

void group_checker_fini(struct group_checker *checker)
{
    free(checker->seen);
    free(checker->applied);
    free(checker->leaders);
}

void group_checker_check(const struct group_checker *checker, int condition, const char *invariant)
{
    if (condition)
        return;
    (void)fprintf(stderr, "seed=%" PRIu64 ": invariant violated: %s\n", checker->seed, invariant);
    abort();
}

static uint64_t mix(uint64_t hash, uint64_t value)
{
    hash = (hash ^ value) * UINT64_C(0x9e3779b97f4a7c15);
    return hash ^ hash >> 29;
}

static uint64_t hash_of(const struct log_entry *entry)
{
    uint64_t hash = mix((uint64_t)entry->type, entry->bytes);
    for (uint32_t i = 0; i + 8 <= entry->bytes; i += 8) {
        uint64_t word;
        memcpy(&word, entry->data + i, 8);
        hash = mix(hash, word);
    }
    return hash | 1;
}

static struct seen_entry *slot_of(struct group_checker *checker, uint64_t index, uint64_t term)
{
    size_t at = (size_t)mix(mix(0, index), term) & (checker->seen_capacity - 1);
    while (checker->seen[at].index != 0 &&
           (checker->seen[at].index != index || checker->seen[at].term != term))
        at = (at + 1) & (checker->seen_capacity - 1);
    return &checker->seen[at];
}

static void grow_seen(struct group_checker *checker)
{
    struct seen_entry *old = checker->seen;
    const size_t capacity = checker->seen_capacity;
    checker->seen_capacity *= 2;
    checker->seen = calloc(checker->seen_capacity, sizeof *checker->seen);
    CHECK(checker->seen != NULL);
    for (size_t i = 0; i < capacity; i++) {
        if (old[i].index != 0)
            *slot_of(checker, old[i].index, old[i].term) = old[i];
    }
    free(old);
}

void group_checker_entry(struct group_checker *checker, uint64_t index,
                         const struct log_entry *entry)
{
    const uint64_t hash = hash_of(entry);
    struct seen_entry *seen = slot_of(checker, index, entry->term);
    if (seen->index != 0) {
        group_checker_check(checker, seen->hash == hash, "an index and a term identify one entry");
        return;
    }
    *seen = (struct seen_entry){index, entry->term, hash};
    if (++checker->seen_count * 2 > checker->seen_capacity)
        grow_seen(checker);
}

void group_checker_leader(struct group_checker *checker, uint64_t term, uint64_t leader)
{
    for (size_t i = 0; i < checker->leader_count; i++) {
        if (checker->leaders[i].term == term) {
            group_checker_check(checker, checker->leaders[i].leader == leader,
                                "a term has one leader");
            return;
        }
    }
    if (checker->leader_count == checker->leader_capacity) {
        checker->leader_capacity = checker->leader_capacity * 2 + 8;
        checker->leaders =
            realloc(checker->leaders, checker->leader_capacity * sizeof *checker->leaders);
        CHECK(checker->leaders != NULL);
    }
    checker->leaders[checker->leader_count].term = term;
    checker->leaders[checker->leader_count++].leader = leader;
}

void group_checker_applied(struct group_checker *checker, uint64_t index, uint64_t term,
                           const struct log_entry *entry)
{
    const uint64_t hash = entry != NULL ? hash_of(entry) : 0;
    if (index <= checker->applied_count) {
        const struct seen_entry *before = &checker->applied[index - 1];
        group_checker_check(checker, before->term == term && before->hash == hash,
                            "all replicas apply the same entry at an index");
        return;
    }
    CHECK(index == checker->applied_count + 1);
    if (checker->applied_count == checker->applied_capacity) {
        checker->applied_capacity = checker->applied_capacity * 2 + 64;
        checker->applied =
            realloc(checker->applied, checker->applied_capacity * sizeof *checker->applied);
        CHECK(checker->applied != NULL);
    }
    checker->applied[checker->applied_count++] = (struct seen_entry){index, term, hash};
}

uint64_t group_checker_applied_term(const struct group_checker *checker, uint64_t index)
{
    return index >= 1 && index <= checker->applied_count ? checker->applied[index - 1].term : 0;
}
