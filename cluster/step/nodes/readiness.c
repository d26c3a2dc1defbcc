#include "cluster/step/nodes/readiness.h"

#include "cluster/step/nodes/clocks.h"
#include "cluster/step/nodes/health.h"
#include "cluster/step/nodes/join.h"
#include "cluster/step/nodes/membership.h"
#include "cluster/step/replicas/replicas.h"
#include "cluster/step/state.h"

/* The replicas that a check overlooks. */
enum tolerance {
    TOLERATE_NOTHING = 0,
    TOLERATE_FAILOVERS = 1, /* those that keep up */
    TOLERATE_OUTAGES = 2,   /* those whose group has no quorum */
    TOLERATE_BOTH = TOLERATE_FAILOVERS | TOLERATE_OUTAGES,
};

static bool is_ready(const struct cluster *cluster, enum tolerance tolerance,
                     const char **ret_reason);

/* Returns true if the replica has a leader and can serve or follow. */
static bool is_led(const struct group *group)
{
    struct group_view view;
    group_view(group, &view);
    /* A new leader serves nothing until it has applied the entries of earlier terms. */
    const bool serves = view.role != GROUP_LEADER || group_ready_to_lead(group);
    /* The founding entries are applied before they are durable. A cluster that a power cut could
     * still undo is not ready. */
    const bool founded = view.durable_index > 0;
    return view.leader != 0 && serves && founded;
}

bool cluster_system_caught_up(const struct cluster *cluster)
{
    if (cluster->system_replica == NULL)
        return cluster_system_leader(cluster) != 0 && join_lists_this_boot(cluster);
    const struct group *group = cluster->system_replica->group;
    struct group_view view;
    group_view(group, &view);
    return is_led(group) && !membership_gone(cluster, view.leader_node) && group_in_sync(group) &&
           view.applied_index == view.commit_index;
}

/* --- Outages ---------------------------------------------------------------------------------- */

/* The failure detector is slow to give up on peers when it hears from none, so silence counts too.
 */
bool readiness_sees_majority(const struct cluster *cluster)
{
    const uint32_t count = system_state_members(cluster->system);
    uint32_t live = 0;
    for (uint32_t i = 0; i < count; i++) {
        const uint64_t node = system_state_member(cluster->system, i)->id;
        live += !membership_gone(cluster, node) && !membership_silent(cluster, node);
    }
    return 2 * live > count;
}

/* An outage outlasts the return of the quorum by the time for an election. Otherwise its end would
 * take all surviving nodes out of service at once. */
static void watch_outages(struct cluster *cluster)
{
    const uint64_t until_ms =
        cluster_now_ms(cluster) +
        timeouts_extend(&cluster->timeouts, GROUP_LAGGING_MS, TIMEOUTS_FAILOVER_TRIPS);
    for (uint32_t i = 0; i <= cluster->range_end; i++) {
        const struct local_replica *replica = replicas_at(cluster, i);
        if (replica == NULL || group_in_sync(replica->group) ||
            health_has_quorum(cluster, replica->number))
            continue;
        cluster->readiness.outage_until_ms[replicas_placement_index(cluster, replica->number)] =
            until_ms;
    }
}

void readiness_tick(struct cluster *cluster)
{
    const char *reason;
    if (cluster->dispatch.full_tick && cluster->started && readiness_sees_majority(cluster))
        watch_outages(cluster);
    if (!cluster->readiness.was_ready)
        cluster->readiness.was_ready = is_ready(cluster, TOLERATE_OUTAGES, &reason);
}

/* --- Checks ----------------------------------------------------------------------------------- */

static bool is_tolerated(const struct cluster *cluster, const struct local_replica *replica,
                         enum tolerance tolerance)
{
    if ((tolerance & TOLERATE_FAILOVERS) != 0 && group_keeps_up(replica->group))
        return true;
    const uint32_t group_index = replicas_placement_index(cluster, replica->number);
    return (tolerance & TOLERATE_OUTAGES) != 0 && !group_broken(replica->group) &&
           cluster_now_ms(cluster) < cluster->readiness.outage_until_ms[group_index];
}

/* Returns why the local replicas are not ready, or NULL. */
static const char *replicas_reason(const struct cluster *cluster, enum tolerance tolerance)
{
    const char *reason = NULL;
    for (uint32_t i = cluster->range_end + 1; i-- > 0;) {
        const struct local_replica *replica = replicas_at(cluster, i);
        if (replica == NULL || is_tolerated(cluster, replica, tolerance))
            continue;
        if (!is_led(replica->group))
            return replica->number == GROUP_SYSTEM
                       ? "reading the system group's log, or it has no leader"
                       : "reading the log, or a range has no leader";
        if (!group_in_sync(replica->group))
            reason = "catching up: replicas on this node are behind their leaders";
    }
    return reason;
}

static bool is_ready(const struct cluster *cluster, enum tolerance tolerance,
                     const char **ret_reason)
{
    *ret_reason =
        cluster->starting.reason[0] != '\0' ? cluster->starting.reason : "not in a cluster yet";
    /* A replica of a group without a quorum may be waiting to start, which is tolerated too. */
    const bool starts_aside = (tolerance & TOLERATE_OUTAGES) != 0 && cluster->starting.checked &&
                              cluster_settings(cluster) != NULL;
    if (!cluster->started || (cluster->starting.reason[0] != '\0' && !starts_aside))
        return false;
    *ret_reason = "this node was removed, or the cluster's level rose without it: it can only join "
                  "as a new member, with an empty data directory";
    if (cluster->levels.left_out)
        return false;
    *ret_reason = cluster->clocks.skew_reason;
    if (clocks_skewed(cluster))
        return false;
    *ret_reason = "the cluster's settings are not known yet";
    if (cluster_settings(cluster) == NULL)
        return false;
    *ret_reason = cluster_migration_reason(cluster);
    if (cluster_migrating(cluster))
        return false;
    const char *apart = cluster->clocks.apart_reason;
    const char *replicas = replicas_reason(cluster, tolerance);
    if (replicas != NULL) {
        *ret_reason = apart[0] != '\0' ? apart : replicas;
        return false;
    }
    *ret_reason = "the cluster has not recorded this node's zone yet";
    if (!cluster->readiness.was_ready && join_lacks_zone(cluster))
        return false;
    *ret_reason = "stopping";
    if (cluster->stopping)
        return false;
    *ret_reason = "";
    return true;
}

bool cluster_ready(const struct cluster *cluster, const char **ret_reason)
{
    return is_ready(cluster, TOLERATE_NOTHING, ret_reason);
}

bool cluster_stays_ready(const struct cluster *cluster, const char **ret_reason)
{
    struct cluster_health health;
    cluster_health(cluster, &health);
    /* Without a quorum, no leader is about to follow, so a missing one is no failover. */
    const bool tolerant = cluster->readiness.was_ready && health.ranges_stalled == 0;
    return is_ready(cluster, tolerant ? TOLERATE_FAILOVERS : TOLERATE_NOTHING, ret_reason);
}

static bool reaches_any_range(const struct cluster *cluster)
{
    for (uint32_t range = 0; range < cluster_settings(cluster)->ranges; range++) {
        if (!cluster_range_lost(cluster, range))
            return true;
    }
    return false;
}

bool cluster_accepts_traffic(const struct cluster *cluster, const char **ret_reason)
{
    if (!cluster->readiness.was_ready)
        return cluster_ready(cluster, ret_reason);
    if (readiness_sees_majority(cluster))
        return is_ready(cluster, TOLERATE_BOTH, ret_reason);
    /* A node without replicas passes the other checks even when cut off, so it needs this one. */
    *ret_reason = "this node reaches neither a majority of the members nor a quorum of any range";
    return reaches_any_range(cluster) && cluster_stays_ready(cluster, ret_reason);
}
