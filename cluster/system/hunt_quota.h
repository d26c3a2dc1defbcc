/* cluster/system/hunt_quota.h -- Join quotas, as the system group stores them (hunt_quota.c). */
#ifndef CAIRN_CLUSTER_SYSTEM_HUNT_QUOTA_H
#define CAIRN_CLUSTER_SYSTEM_HUNT_QUOTA_H

#include <stdbool.h>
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
