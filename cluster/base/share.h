/* cluster/base/share.h -- The share rule, which divides a bounded table among hunts.
 *
 * While there are other hunts, a hunt gets another unit only if it holds less than SHARE_RATIO
 * times what is free. So one greedy hunt leaves a ninth of the table, and two leave 1/81; a hunt
 * that holds nothing gets any unit that is free. Nothing is reserved for idle hunts.
 *
 * It divides a range's tables and a node's queues. A range's leader applies it before it proposes,
 * and counts what it has in flight (step/requests/hunt_shares.h), so those limits hold at every
 * level of the cluster. */
#ifndef CAIRN_CLUSTER_BASE_SHARE_H
#define CAIRN_CLUSTER_BASE_SHARE_H

#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/base/check.h"

#define SHARE_RATIO 8

/* `used` counts the units of all hunts, `held` those of the hunt that asks. */
static inline bool share_admits(uint64_t held, uint64_t used, uint64_t capacity)
{
    return used < capacity && held < SHARE_RATIO * (capacity - used);
}

/* The units that each hunt holds, and their sum. */
struct share_tally {
    uint32_t all;
    uint32_t hunts[HUNTS_MAX];
};

static inline void share_add(struct share_tally *tally, uint16_t hunt, uint32_t units)
{
    CHECK(hunt < HUNTS_MAX);
    tally->hunts[hunt] += units;
    tally->all += units;
}

static inline void share_remove(struct share_tally *tally, uint16_t hunt, uint32_t units)
{
    CHECK(hunt < HUNTS_MAX && units <= tally->hunts[hunt]);
    tally->hunts[hunt] -= units;
    tally->all -= units;
}

/* Accepts any number, also one that no hunt can have. */
static inline uint32_t share_held(const struct share_tally *tally, uint16_t hunt)
{
    return hunt < HUNTS_MAX ? tally->hunts[hunt] : 0;
}

#endif
