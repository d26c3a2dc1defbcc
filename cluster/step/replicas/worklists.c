#include "cluster/step/replicas/worklists.h"

#include "cluster/step/replicas/replicas.h"
#include "cluster/step/state.h"

void worklists_begin(struct cluster *cluster)
{
    for (uint32_t range = 0; range < RANGES_MAX; range++)
        cluster->worklists.due_ms[range] = UINT64_MAX;
}

void worklists_touch(struct cluster *cluster, uint32_t range)
{
    range_set_add(&cluster->worklists.touched, range);
}

static void put(struct range_set *set, uint32_t range, bool member)
{
    if (member)
        range_set_add(set, range);
    else
        range_set_drop(set, range);
}

static bool is_serving(const struct range_replica *local)
{
    return !actions_finished(&local->actions) || local->waiters != NULL;
}

/* Requests outlive their term only if the step had no capacity to reject them all. The range then
 * counts as ready, so that a later step rejects the rest. */
static bool has_lost_requests(const struct range_replica *local)
{
    if (group_role(local->replica.group) != GROUP_LEADER)
        return is_serving(local);
    const uint64_t term = group_term(local->replica.group);
    for (const struct waiter *waiter = local->waiters; waiter != NULL; waiter = waiter->next) {
        if (waiter->proposal.index != 0 && waiter->proposal.term != term)
            return true;
    }
    return local->actions.flights != NULL && local->actions.flights->term != term;
}

/* Ticks propose held corrections, begin a leader's term and retry the flow-control window. */
static bool needs_ticks(const struct range_replica *local)
{
    const struct group *group = local->replica.group;
    return local->waiters != NULL || local->logged.term != group_term(group) ||
           group_role(group) == GROUP_CANDIDATE || group_has_unsent(group);
}

bool worklists_can_apply(const struct range_replica *local)
{
    return group_has_committed(local->replica.group) ||
           (local->state != NULL && range_state_is_deleting(local->state));
}

bool worklists_becomes_readable(const struct range_replica *local)
{
    return !local->replica.readable && group_is_current(local->replica.group);
}

static void update(struct worklists *lists, uint32_t range, const struct range_replica *local)
{
    const struct group *group = local != NULL ? local->replica.group : NULL;
    put(&lists->unsynced, range, group != NULL && group_awaits_disk(group));
    put(&lists->batched, range, group != NULL && actions_batched(&local->actions) > 0);
    put(&lists->serving, range, group != NULL && is_serving(local));
    put(&lists->ready, range,
        group != NULL && (worklists_can_apply(local) || has_lost_requests(local) ||
                          worklists_becomes_readable(local)));
    if (group != NULL && needs_ticks(local))
        range_set_add(&lists->active, range);
    lists->due_ms[range] = group != NULL ? group_next_tick(group) : UINT64_MAX;
}

void worklists_update(struct cluster *cluster)
{
    struct worklists *lists = &cluster->worklists;
    for (uint32_t range = 0; range_set_pop(&lists->touched, &range);)
        update(lists, range, cluster->range_replicas[range]);
}

uint64_t worklists_next_due_ms(const struct cluster *cluster)
{
    uint64_t next_ms = UINT64_MAX;
    for (uint32_t range = 0; range < cluster->range_end; range++) {
        if (cluster->worklists.due_ms[range] < next_ms)
            next_ms = cluster->worklists.due_ms[range];
    }
    return next_ms;
}

void worklists_add_due(const struct cluster *cluster, uint64_t now_ms, struct range_set *set)
{
    for (uint32_t range = 0; range < cluster->range_end; range++) {
        if (cluster->worklists.due_ms[range] <= now_ms)
            range_set_add(set, range);
    }
}
