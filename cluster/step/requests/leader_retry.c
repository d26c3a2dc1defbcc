#include "cluster/step/requests/leader_retry.h"

#include "cluster/step/nodes/membership.h"
#include "cluster/step/requests/leaders.h"
#include "cluster/step/requests/router.h"
#include "cluster/step/state.h"

uint64_t leader_retry_peer(const struct cluster *cluster, uint32_t range)
{
    const uint64_t node = leaders_target(cluster, range);
    return node != cluster->config.node ? node : 0;
}

bool leader_retry_overdue(const struct cluster *cluster, uint64_t node, uint64_t sent_ms)
{
    return cluster_now_ms(cluster) - sent_ms >= cluster->timeouts.attempt_ms ||
           membership_gone(cluster, node);
}

bool leader_retry_due(struct cluster *cluster, uint32_t range, uint64_t node, uint64_t sent_ms)
{
    if (leader_retry_overdue(cluster, node, sent_ms)) {
        router_forget(&cluster->router, range, node);
        return true;
    }
    /* A dead leader is no replacement: another replica's node is being tried instead. */
    const uint64_t leader = cluster_range_leader(cluster, range);
    return leader != 0 && leader != node && !membership_gone(cluster, leader);
}

void leader_retry_redirect(struct cluster *cluster, uint32_t range, uint64_t node, uint64_t leader,
                           uint64_t term)
{
    router_forget(&cluster->router, range, node);
    if (leader != node)
        router_learn(&cluster->router, range, leader, term);
}
