#include "cluster/step/nodes/migration.h"

#include <stdio.h>

#include "cluster/step/nodes/level.h"
#include "cluster/step/nodes/membership.h"
#include "cluster/step/state.h"

/* The delay before logging the member that the migration waits for, and between repeats. */
constexpr uint64_t LOG_AFTER_MS = 3000;
constexpr uint64_t LOG_AGAIN_MS = 60000;

#define MIGRATING "migrating the data of an earlier release"

bool cluster_migrating(const struct cluster *cluster)
{
    return cluster_level(cluster) < LEVEL_SERVED_MIN && cluster_settings(cluster) != nullptr;
}

const char *cluster_migration_reason(const struct cluster *cluster)
{
    const char *reason = cluster->levels.migration.reason;
    return reason[0] != '\0' ? reason : MIGRATING;
}

const char *cluster_migration_refusal(const struct cluster *cluster)
{
    return cluster->levels.migration.refused ? cluster->levels.migration.reason : nullptr;
}

/* A restarted node knows no members until an entry is committed, so it counts every peer. A node
 * without data learns the level only when it has been admitted. */
static bool shares_data(const struct cluster *cluster, uint64_t node)
{
    if (cluster_settings(cluster) == nullptr)
        return cluster->system_replica != nullptr || cluster->levels.marked > LEVEL_FIRST;
    return system_state_find_member(cluster->system, node) != nullptr &&
           !system_state_left_out(cluster->system, node);
}

/* Either node's mark shows that every member has supported LEVEL_SERVED_MIN, whatever this node
 * has applied so far. */
bool migration_accepts(struct cluster *cluster, const struct level_peer *peer)
{
    struct migration *migration = &cluster->levels.migration;
    const bool is_marked = cluster->levels.marked >= LEVEL_SERVED_MIN ||
                           cluster->levels.marking >= LEVEL_SERVED_MIN ||
                           peer->marked >= LEVEL_SERVED_MIN;
    if (!migration->refused && !is_marked && cluster_level(cluster) < LEVEL_SERVED_MIN &&
        peer->known < LEVEL_NEWEST && shares_data(cluster, peer->node)) {
        const char *name = cluster_node_name(cluster, peer->node);
        migration->refused = true;
        (void)snprintf(migration->reason, sizeof migration->reason,
                       "the cluster's data is below level %d, and node %s runs an older release. "
                       "To upgrade node by node, start this node on its earlier release again, "
                       "upgrade to the previous release, and run `cairnctl level raise` first. Or "
                       "stop all nodes, and start them all on this release",
                       LEVEL_SERVED_MIN, name != nullptr ? name : "(unlisted)");
    }
    return !migration->refused;
}

/* Lists and counts the members that have not advertised their level or are dead. A command replaces
 * the previous one, so it must name them all. */
static uint32_t list_missing(const struct cluster *cluster, char *names, size_t capacity)
{
    struct cluster_level_view view;
    cluster_level_view(cluster, &view);
    uint32_t count = 0;
    size_t used = 0;
    for (uint32_t i = 0; i < view.count && used < capacity; i++) {
        if (view.waits == LEVEL_WAITS_FOR_NODES || membership_gone(cluster, view.nodes[i]))
            used += (size_t)snprintf(names + used, capacity - used, "%s%s", count++ > 0 ? "," : "",
                                     cluster_node_name(cluster, view.nodes[i]));
    }
    return count;
}

void migration_tick(struct cluster *cluster)
{
    struct migration *migration = &cluster->levels.migration;
    const uint64_t now_ms = cluster_now_ms(cluster);
    if (!cluster_migrating(cluster) || migration->refused)
        return;
    if (migration->note_ms == 0) {
        migration->note_ms = now_ms + LOG_AFTER_MS;
        cluster_note(cluster, NOTE_INFO, MIGRATING " to level %d", LEVEL_SERVED_MIN);
    }
    char names[160];
    const uint32_t missing = list_missing(cluster, names, sizeof names);
    migration->reason[0] = '\0';
    if (missing == 0)
        return;
    (void)snprintf(migration->reason, sizeof migration->reason,
                   missing == 1
                       ? MIGRATING ", which waits for node %s: start it on this release or, if it "
                                   "is lost, run `cairnctl level raise --without %s`"
                       : MIGRATING ", which waits for nodes %s: start them on this release or, if "
                                   "they are lost, run `cairnctl level raise --without %s`",
                   names, names);
    if (now_ms < migration->note_ms)
        return;
    migration->note_ms = now_ms + LOG_AGAIN_MS;
    cluster_note(cluster, NOTE_WARNING, "%s", migration->reason);
}
