#include "cluster/step/replicas/apply_budget.h"

#include "cluster/hunt/work.h"
#include "cluster/step/state.h"

/* The wait for the next tick once the slice is used up. */
#define RESUME_US 1000

uint32_t apply_budget_slice(const struct cluster *cluster)
{
    return caps_or(cluster->config.caps.apply_work, WORK_MAX);
}

void apply_budget_tick(struct cluster *cluster)
{
    cluster->apply_budget.work = 0;
    cluster->apply_budget.spent = false;
}

void apply_budget_charge(struct cluster *cluster, uint32_t range, uint64_t work)
{
    struct apply_budget *budget = &cluster->apply_budget;
    budget->work += work;
    if (budget->work < apply_budget_slice(cluster))
        return;
    budget->spent = true;
    budget->first_range = range + 1;
    const uint64_t resume_us = cluster->now.monotonic_us + RESUME_US;
    if (resume_us < cluster->next_tick_us)
        cluster->next_tick_us = resume_us;
}
