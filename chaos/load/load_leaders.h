/* chaos/load/load_leaders.h -- cairn-load's map from each range to the target (a node's URL) that
 * leads it, built from responses to GET /v1/cluster.
 *
 * Each response names its node, which links addresses to node names. Responses may be stale: the
 * higher term wins. No I/O; not thread-safe. */
#ifndef CAIRN_CHAOS_LOAD_LOAD_LEADERS_H
#define CAIRN_CHAOS_LOAD_LOAD_LEADERS_H

#include <stdint.h>

#include <jansson.h>

#include "chaos/load/load.h"
#include "cluster/base/ids.h"
#include "cluster/base/status.h"

/* The leader is unknown, or is not one of the targets. */
#define LOAD_NO_TARGET UINT32_MAX

struct load_leader {
    struct name node; /* "": unknown */
    uint64_t term;
    uint32_t target;
};

struct load_leaders {
    uint32_t ranges; /* 0 before the first response */
    struct load_leader *list;
    struct name targets[LOAD_TARGETS_MAX]; /* node names; "": not known yet */
};

/* A zeroed struct is a valid empty map. */
void load_leaders_fini(struct load_leaders *leaders);

/* Merges a target's response, and sets `ret_changed` if any range's target changed. Returns
 * STATUS_INVALID, changing nothing, if it does not describe the same cluster; or
 * STATUS_NO_MEMORY. */
MUST_USE enum status load_leaders_learn(struct load_leaders *leaders, uint32_t target,
                                        const json_t *page, bool *ret_changed);

/* Returns the target that leads the range, or LOAD_NO_TARGET. */
uint32_t load_leaders_target(const struct load_leaders *leaders, uint32_t range);

#endif
