/* cluster/step/replicas/apply_budget.h -- The bound on the work (hunt/work.h) of applying the
 * ranges' logs between two ticks, on leaders and followers and after a restart.
 *
 * Once a slice, about 5 ms, is used up, no range applies another entry until the next tick, which
 * is due at once. Heartbeats and requests are served in between, and applying resumes at the next
 * range. An entry is applied whole, so leaders keep each to about one slice (requests/actions.h).
 * Only the deletion of a hunt goes on over several slices.
 *
 * No input may make a turn long, so a new loop over user data must count its work, and get a case
 * in tests/bench/turn_cases.py. */
#ifndef CAIRN_CLUSTER_STEP_REPLICAS_APPLY_BUDGET_H
#define CAIRN_CLUSTER_STEP_REPLICAS_APPLY_BUDGET_H

#include <stdint.h>

struct cluster;

struct apply_budget {
    uint64_t work; /* since the last tick */
    bool spent;
    uint32_t first_range; /* to apply its entries */
};

uint32_t apply_budget_slice(const struct cluster *cluster);

void apply_budget_tick(struct cluster *cluster);

/* Counts the work of an entry that the range has applied. */
void apply_budget_charge(struct cluster *cluster, uint32_t range, uint64_t work);

#endif
