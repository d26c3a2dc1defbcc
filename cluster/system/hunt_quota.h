/* cluster/system/hunt_quota.h -- Join quotas: the system group's division of a hunt's `join.max`
 * among the ranges.
 *
 * Each range's leader admits its own players, without coordinating on every join. Half of the limit
 * is granted when the hunt starts, and the rest is the pool. A range that exhausts its quota gets a
 * share of the pool (step/requests/join_quota.c), finally just the join slots that it needs.
 *
 * Slots come back to the pool in two ways. With `join.reuse`, a range reports those that bans and
 * erasures have released. From LEVEL_RETURNED_SLOTS on, it returns its unused ones once the pool is
 * empty, or negative because `max` was lowered; they then count against its quota as if players had
 * used them. So the limit is exact. No count ever falls, which is why a stale copy or a duplicate
 * is harmless. */
#ifndef CAIRN_CLUSTER_SYSTEM_HUNT_QUOTA_H
#define CAIRN_CLUSTER_SYSTEM_HUNT_QUOTA_H

#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/values/join_report.h"

struct hunt;
struct system_state;

struct range_quota {
    uint32_t slots;              /* ever granted; at least each of the reported counts */
    struct join_report reported; /* only `released` below LEVEL_RETURNED_SLOTS */
};

struct join_quotas {
    struct range_quota ranges[RANGES_MAX];
    int64_t held, released; /* sums over the ranges; `held`: granted and not returned */
};

/* Return true if the hunt has `join.max`, and if bans and erasures free its join slots. */
bool hunt_quota_limited(const struct hunt *hunt);
bool hunt_quota_reused(const struct hunt *hunt);

/* Returns the slots that no range holds. It is negative if the ranges hold more than `max`. */
int64_t hunt_quota_pool(const struct hunt *hunt);

/* hunt_quota() returns how many slots a range may use, returned ones included. hunt_quota_due()
 * returns how many more than `used` to grant a range that has none left, or 0. */
uint32_t hunt_quota(const struct system_state *state, const struct hunt *hunt, uint32_t range);
uint32_t hunt_quota_due(const struct system_state *state, const struct hunt *hunt, uint32_t range,
                        uint32_t used);

/* Returns true if a count of the report is higher than the stored one. */
bool hunt_quota_is_news(const struct range_quota *quota, const struct join_report *report);

#endif
