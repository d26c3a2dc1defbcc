#include "cluster/step/requests/lost_ranges.h"

#include "cluster/step/nodes/health.h"
#include "cluster/step/nodes/membership.h"
#include "cluster/step/replicas/replicas.h"
#include "cluster/step/state.h"

#define LOST_AFTER_MS 2000

static bool responds(const struct cluster *cluster, uint64_t node)
{
    return !membership_suspected(cluster, node) && !membership_silent(cluster, node);
}

/* A local replica hears its leader directly, which outweighs any rumour. The rumours are collected
 * by member, since a search for each range would grow with the square of the cluster's size. */
static void find_led(struct cluster *cluster, uint32_t ranges)
{
    struct range_set *led = &cluster->lost_ranges.led;
    membership_hinted(cluster, responds, led);
    for (uint32_t range = 0; range < ranges; range++) {
        const struct group *group = replicas_group(cluster, range);
        const uint64_t leader = group != NULL ? group_leader_node(group) : 0;
        if (leader != 0 && !range_set_has(led, range) && !membership_gone(cluster, leader))
            range_set_add(led, range);
    }
}

static bool is_reachable(const struct cluster *cluster, uint32_t range)
{
    if (range_set_has(&cluster->lost_ranges.led, range))
        return true;
    uint64_t voters[REPLICA_SET_MAX];
    const uint32_t count = health_voters(cluster, range, voters);
    uint32_t responding = 0;
    for (uint32_t i = 0; i < count; i++)
        responding += responds(cluster, voters[i]);
    return 2 * responding > count;
}

void lost_ranges_tick(struct cluster *cluster)
{
    const struct settings *settings = cluster_settings(cluster);
    if (settings == NULL)
        return;
    find_led(cluster, settings->ranges);
    for (uint32_t range = 0; range < settings->ranges; range++) {
        uint64_t *since_ms = &cluster->lost_ranges.unreachable_ms[range];
        if (is_reachable(cluster, range))
            *since_ms = 0;
        else if (*since_ms == 0)
            *since_ms = cluster_now_ms(cluster);
    }
}

bool cluster_range_lost(const struct cluster *cluster, uint32_t range)
{
    const uint64_t since_ms = cluster->lost_ranges.unreachable_ms[range];
    return since_ms != 0 &&
           cluster_now_ms(cluster) - since_ms >=
               timeouts_extend(&cluster->timeouts, LOST_AFTER_MS, TIMEOUTS_FAILOVER_TRIPS) &&
           !is_reachable(cluster, range);
}
