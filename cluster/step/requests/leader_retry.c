#include "cluster/step/requests/leader_retry.h"

#include "cluster/step/nodes/membership.h"
#include "cluster/step/requests/leaders.h"
#include "cluster/step/requests/router.h"
#include "cluster/step/state.h"

#define REDIRECT_MS 250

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

/* A dead leader is no replacement: another replica's node is being tried instead. */
bool leader_retry_moved(const struct cluster *cluster, uint32_t range, uint64_t node)
{
    const uint64_t leader = cluster_range_leader(cluster, range);
    return leader != 0 && leader != node && !membership_gone(cluster, leader);
}

bool leader_retry_due(struct cluster *cluster, uint32_t range, uint64_t node, uint64_t sent_ms)
{
    if (leader_retry_overdue(cluster, node, sent_ms)) {
        router_forget(&cluster->router, range, node);
        return true;
    }
    /* A live node's redirect is worth waiting for, because only that leaves no doubt. */
    const uint32_t redirect_ms = timeouts_extend(&cluster->timeouts, REDIRECT_MS, 1);
    return leader_retry_moved(cluster, range, node) &&
           (cluster_now_ms(cluster) - sent_ms >= redirect_ms ||
            membership_suspected(cluster, node));
}

void leader_retry_redirect(struct cluster *cluster, uint32_t range, uint64_t node, uint64_t leader,
                           uint64_t term)
{
    router_forget(&cluster->router, range, node);
    if (leader != node)
        router_learn(&cluster->router, range, leader, term);
}
