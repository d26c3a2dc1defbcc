#include "cluster/step/requests/leaders.h"

#include "cluster/step/replicas/replicas.h"
#include "cluster/step/nodes/health.h"
#include "cluster/step/nodes/join.h"
#include "cluster/step/nodes/membership.h"
#include "cluster/step/nodes/system.h"
#include "cluster/step/requests/router.h"
#include "cluster/step/state.h"

/* Returns the most recent known leader and its term, which may not be the current term. */
static uint64_t newest_leader(const struct cluster *cluster, uint32_t range, uint64_t *ret_term)
{
    const struct range_replica *local = cluster_range_replica(cluster, range);
    const uint64_t heard = router_term(&cluster->router, range);
    if (local != NULL) {
        const uint64_t node = group_leader_node(local->replica.group);
        *ret_term = group_term(local->replica.group);
        /* A local replica learns of elections first, so only a later term overrides it. */
        if (node != 0 && *ret_term >= heard)
            return node;
    }
    *ret_term = heard;
    /* Ignore a stale hint that names this node. */
    const uint64_t cached = router_leader(&cluster->router, range);
    return cached != cluster->config.node ? cached : 0;
}

uint64_t cluster_range_leader(const struct cluster *cluster, uint32_t range)
{
    uint64_t term;
    return newest_leader(cluster, range, &term);
}

uint64_t cluster_range_live_leader(const struct cluster *cluster, uint32_t range)
{
    const struct group *local = replicas_group(cluster, range);
    const uint64_t leader = local != NULL ? group_leader_node(local) : 0;
    return leader != 0 && !membership_gone(cluster, leader) ? leader
                                                            : membership_hint(cluster, range);
}

static uint64_t unless_gone(const struct cluster *cluster, uint64_t node)
{
    return node != 0 && !membership_gone(cluster, node) ? node : 0;
}

uint64_t leaders_live_holder(const struct cluster *cluster, uint32_t group, uint64_t turn)
{
    const struct placed *placed =
        &system_state_placement(cluster->system)->groups[replicas_placement_index(cluster, group)];
    for (uint32_t i = 0; i < placed->count; i++) {
        const uint64_t node = placed->list[(turn + i) % placed->count].node;
        if (node != cluster->config.node && !membership_gone(cluster, node))
            return node;
    }
    return 0;
}

uint64_t leaders_next_holder(const struct cluster *cluster, uint32_t range, uint32_t tried)
{
    const struct placed *placed = &system_state_placement(cluster->system)->groups[range];
    for (uint32_t i = 0, live = 0; i < placed->count; i++) {
        const uint64_t node = placed->list[i].node;
        if (node != cluster->config.node && !membership_gone(cluster, node) && live++ == tried)
            return node;
    }
    return 0;
}

/* Returns the range's leader, or else rotates through the nodes with a replica. */
static uint64_t find_holder(const struct cluster *cluster, uint32_t range)
{
    const uint64_t leader = unless_gone(cluster, cluster_range_leader(cluster, range));
    if (leader != 0)
        return leader;
    const uint64_t turn = cluster_now_ms(cluster) / LEADERS_TURN_MS;
    /* Gossip may be stale, so alternate between it and the nodes with a replica. */
    const uint64_t hinted = turn % 2 == 0 ? membership_hint(cluster, range) : 0;
    return hinted != 0 ? hinted : leaders_live_holder(cluster, range, turn / 2);
}

/* A removed replica receives nothing, and its node may not know yet. Then, as during an election,
 * use the leader from gossip. */
uint64_t leaders_target(const struct cluster *cluster, uint32_t range)
{
    if (cluster_range_replica(cluster, range) == NULL)
        return find_holder(cluster, range);
    const uint64_t leader = unless_gone(cluster, cluster_range_leader(cluster, range));
    return leader != 0 ? leader : membership_hint(cluster, range);
}

void leaders_fill_hint(const struct cluster *cluster, uint32_t range,
                       struct forwarded_result *answer)
{
    /* The hint may be this node, elected but not yet serving. */
    answer->leader.node = newest_leader(cluster, range, &answer->leader.term);
    if (answer->leader.node == 0)
        answer->leader.term = 0;
}

uint64_t cluster_range_holder(const struct cluster *cluster, uint32_t range, uint32_t declined)
{
    if (cluster_range_readable(cluster, range) && cluster_behind_since_ms(cluster, range) != 0)
        return cluster->config.node;
    if (cluster_range_lost(cluster, range))
        return leaders_next_holder(cluster, range, declined);
    /* Without a local replica the route cache is updated only by responses and may be stale, so
     * prefer gossip. A replica that is still empty may not have heard of its leader. */
    const bool here = cluster_applied(cluster, range) > 0;
    const uint64_t hinted = here ? 0 : membership_hint(cluster, range);
    return hinted != 0 ? hinted : find_holder(cluster, range);
}

bool cluster_system_has_quorum(const struct cluster *cluster)
{
    return cluster_settings(cluster) != NULL && health_has_quorum(cluster, GROUP_SYSTEM);
}

bool cluster_keeps_leading(const struct cluster *cluster, uint32_t group)
{
    if (cluster->stopping ||
        !(group == GROUP_SYSTEM ? system_leads(cluster) : cluster_serves(cluster, group)))
        return false;
    struct group_view view;
    group_view(replicas_group(cluster, group), &view);
    return !view.transferring;
}

uint64_t cluster_range_term(const struct cluster *cluster, uint32_t range)
{
    uint64_t term;
    (void)newest_leader(cluster, range, &term);
    return term;
}

bool leaders_send_to_system(struct cluster *cluster, const struct message *message)
{
    const struct group *group = replicas_group(cluster, GROUP_SYSTEM);
    const uint64_t leader = group != NULL ? unless_gone(cluster, group_leader_node(group)) : 0;
    if (leader == cluster->config.node)
        return false;
    if (leader != 0) {
        cluster_send(cluster, leader, message);
        return true;
    }
    const struct placed *placed =
        &system_state_placement(cluster->system)->groups[cluster_settings(cluster)->ranges];
    for (uint32_t i = 0; i < placed->count; i++) {
        const uint64_t node = placed->list[i].node;
        if (node != cluster->config.node && !membership_gone(cluster, node))
            cluster_send(cluster, node, message);
    }
    return true;
}

uint64_t cluster_system_leader(const struct cluster *cluster)
{
    const struct group *group = replicas_group(cluster, GROUP_SYSTEM);
    const uint64_t leader = group != NULL ? unless_gone(cluster, group_leader_node(group)) : 0;
    if (leader != 0 || cluster_settings(cluster) == NULL)
        return leader;
    return leaders_live_holder(cluster, GROUP_SYSTEM, cluster_now_ms(cluster) / JOIN_REQUEST_MS);
}

/* The sender cannot tell a follower from a replica that is still empty, or was just removed. Such a
 * replica does not know the leader, so its node uses gossip. */
uint64_t cluster_system_second_hop(const struct cluster *cluster)
{
    const struct group *group = replicas_group(cluster, GROUP_SYSTEM);
    const bool follows = group != NULL && (group_votes(group) || group_leader_node(group) != 0);
    const uint64_t hinted = follows ? 0 : membership_hint(cluster, GROUP_SYSTEM);
    return hinted != 0 ? hinted : cluster_system_leader(cluster);
}
