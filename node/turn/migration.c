#include "node/turn/migration.h"

#include <inttypes.h>

bool migration_ruled_out(const struct cluster *cluster)
{
    return cluster_settings(cluster) != NULL && !cluster_migrating(cluster);
}

/* Lists and counts the members that the next level waits for, except those that are running and so
 * need no operator. */
static uint32_t list_absent(const struct cluster *cluster, const struct cluster_level_view *view,
                            uint64_t ret_nodes[NODES_MAX])
{
    struct cluster_member members[NODES_MAX];
    const uint32_t member_count = cluster_members(cluster, members);
    uint32_t count = 0;
    for (uint32_t i = 0; i < view->count; i++) {
        for (uint32_t j = 0; j < member_count; j++) {
            if (members[j].id == view->nodes[i] && members[j].liveness != LIVENESS_ALIVE)
                ret_nodes[count++] = members[j].id;
        }
    }
    return count;
}

void migration_describe(char text[ALARM_BYTES], const struct cluster *cluster)
{
    struct cluster_level_view view;
    uint64_t absent[NODES_MAX];
    cluster_level_view(cluster, &view);
    const uint32_t count = list_absent(cluster, &view, absent);
    alarm_add(text, "the cluster is migrating its data from level %" PRIu32 " to %d", view.level,
              LEVEL_SERVED_MIN);
    if (count == 0)
        return;
    const char *them = count == 1 ? "it" : "them";
    alarm_add(text, ", and waits for ");
    alarm_add_nodes(text, cluster, absent, count, " and ");
    alarm_add(text, ": start %s on this release", them);
    if (cluster_check_spare(cluster, absent, count) == STATUS_FULL)
        return;
    alarm_add(text, ", or exclude %s for good with `cairnctl level raise --without ", them);
    for (uint32_t i = 0; i < count; i++) {
        alarm_add(text, "%s", i > 0 ? "," : "");
        alarm_add_nodes(text, cluster, &absent[i], 1, "");
    }
    alarm_add(text, "`");
}
