/* cluster/step/reads/query_usage.h -- The scatter query for what each hunt uses (scatter.h).
 *
 * Range leaders read counters that their engines keep anyway. Only the system group's leader knows
 * the throttled changes, so it is asked too, once, even if it leads no range. Each node repeats the
 * query for its metrics (node/routes/cache/usage.h). */
#ifndef CAIRN_CLUSTER_STEP_READS_QUERY_USAGE_H
#define CAIRN_CLUSTER_STEP_READS_QUERY_USAGE_H

#include "cluster/query_message.h"

struct cluster;

struct usage_sum {
    struct hunt_usage hunts[HUNTS_MAX];
    bool has_throttled;
};

/* Fills in the response for its `ranges`, which may be empty. The list is in the turn's arena. */
void query_usage_read(struct cluster *cluster, struct query_reply_message *response);

void query_usage_add(struct usage_sum *sum, const struct query_reply_message *response);

#endif
