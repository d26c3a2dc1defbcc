#include "tests/sim/lib/worklists_check.h"

#include "cluster/raft/group_internal.h"
#include "cluster/step/state.h"

static bool has_stale_request(const struct range_replica *local)
{
    const bool leads = group_role(local->replica.group) == GROUP_LEADER;
    const uint64_t term = group_term(local->replica.group);
    bool stale = !leads && actions_batched(&local->actions) > 0;
    for (const struct flight *flight = local->actions.flights; flight; flight = flight->next)
        stale |= !leads || flight->term != term;
    for (const struct waiter *waiter = local->waiters; waiter; waiter = waiter->next)
        stale |= !leads || (waiter->proposal.index != 0 && waiter->proposal.term != term);
    return stale;
}

static const char *check_range(const struct cluster *cluster, const struct range_replica *local)
{
    const struct worklists *lists = &cluster->worklists;
    const struct group *group = local->replica.group;
    const uint32_t range = local->replica.number;
    if (!group->broken && group->durable_index < group->terms.last_index && group_started(group) &&
        !range_set_has(&lists->unsynced, range))
        return "a range would not learn that its write is durable";
    if ((actions_batched(&local->actions) > 0) != range_set_has(&lists->batched, range))
        return "the list of ranges with a batch is wrong";
    if ((!actions_finished(&local->actions) || local->waiters != NULL) !=
        range_set_has(&lists->serving, range))
        return "the list of ranges with unfinished requests is wrong";
    if ((group_has_committed(group) || has_stale_request(local)) &&
        !range_set_has(&lists->ready, range))
        return "a range would not apply its entries, or not reject the requests of a lost term";
    if (worklists_becomes_readable(local) && !range_set_has(&lists->ready, range))
        return "a range would not become readable";
    if (group_next_tick(group) != lists->due_ms[range])
        return "a range's Raft timer is listed with the wrong time";
    if ((local->waiters != NULL || group_has_unsent(group)) &&
        !range_set_has(&lists->active, range) &&
        !range_set_has(&cluster->dispatch.sweeps[SWEEP_TICK].left, range))
        return "a range would miss the next tick";
    return NULL;
}

/* Takes one range at a time, because it looks at every hunt. */
static bool misses_contradiction(const struct cluster *cluster)
{
    const struct hunt_numbers *numbers = &cluster->hunt_numbers;
    const uint32_t range = (uint32_t)(cluster->write_seq % (cluster->range_end + 1));
    return numbers->system_index != 0 && numbers->system_index == system_known_index(cluster) &&
           !range_set_has(&numbers->unverified, range) && !hunt_numbers_agree(cluster, range);
}

const char *worklists_check(const struct cluster *cluster)
{
    if (misses_contradiction(cluster))
        return "requests would not notice that a range contradicts the system state";
    uint32_t in_flight = 0;
    for (uint32_t range = 0; range < cluster->range_end; range++) {
        const struct range_replica *local = cluster->range_replicas[range];
        if (local == NULL)
            continue;
        const char *wrong = check_range(cluster, local);
        if (wrong != NULL)
            return wrong;
        in_flight += local->actions.in_flight;
    }
    return in_flight != cluster_in_flight(cluster) ? "the count of actions in flight is wrong"
                                                   : NULL;
}
