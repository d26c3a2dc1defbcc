/* cluster/hunt/amendment.h -- A small change to a hunt's definition, which is logged in place of
 * the whole new version: a resume, a deletion, or new values of `closes_at`, `frozen_at` and
 * `join.closed`. The system group and the ranges apply it alike, and get equal definitions.
 *
 * Encoding: u32 base, u8 flags (1 closes_at, 2 frozen_at, 4 join closed, 8 ends; from LEVEL_TIMERS:
 * 16 keeps_times), i64 closes_at_ms, i64 frozen_at_ms, u32 resumes, i64 paused_at_ms. */
#ifndef CAIRN_CLUSTER_HUNT_AMENDMENT_H
#define CAIRN_CLUSTER_HUNT_AMENDMENT_H

#include <stdint.h>

#include "cluster/base/bytes.h"
#include "cluster/hunt/definition.h"

#define AMENDMENT_BYTES (4 + 1 + 8 + 8 + 4 + 8)

/* The new values of these fields of struct definition. */
struct amendment {
    uint32_t base; /* the version that it changes; 0: there is no amendment */
    bool has_closes_at, has_frozen_at, join_closed, ends, keeps_times;
    int64_t closes_at_ms, frozen_at_ms;
    uint32_t resumes;
    int64_t paused_at_ms;
};

/* Returns the amendment that gives version `base` this definition's values. */
struct amendment amendment_of(const struct definition *definition, uint32_t base);

/* Returns true if an uploaded definition, whose treasures have no numbers yet, differs from `base`
 * in what an amendment holds and in nothing else. False if out of memory. */
bool amendment_suffices(const struct definition *base, const struct definition *uploaded);

/* Creates the amended definition, for activation at `start_ms`. Returns STATUS_INVALID if it would
 * fail definition_check(), or STATUS_NO_MEMORY. */
MUST_USE enum status definition_amend(const struct definition *base,
                                      const struct amendment *amendment, uint64_t start_ms,
                                      struct definition **ret_definition);

bool amendment_equal(const struct amendment *a, const struct amendment *b);
void amendment_encode(const struct amendment *amendment, struct writer *writer);
bool amendment_decode(struct amendment *amendment, struct reader *reader);

#endif
