#include "cluster/step/nodes/secret.h"

#include <string.h>

#include "cluster/step/replicas/replicas.h"
#include "cluster/step/state.h"
#include "cluster/step/nodes/system.h"

void secret_tick(struct cluster *cluster)
{
    static const uint8_t none[SECRET_BYTES];
    const uint8_t *drawn = cluster->config.secret;
    if (!system_leads(cluster) || system_state_secret(cluster->system) != NULL ||
        memcmp(drawn, none, sizeof none) == 0 ||
        cluster->secret_index > group_applied(cluster->system_replica->group) ||
        !cluster_has_capacity(cluster))
        return;
    const struct record record = {.kind = RECORD_SECRET, .body = drawn, .body_bytes = SECRET_BYTES};
    const enum status logged =
        replicas_propose(cluster, cluster->system_replica->group, &record, &cluster->secret_index);
    (void)logged; /* the next tick retries */
}
