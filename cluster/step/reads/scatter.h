/* cluster/step/reads/scatter.h -- Questions to all ranges together, and how their leaders are
 * asked. */
#ifndef CAIRN_CLUSTER_STEP_READS_SCATTER_H
#define CAIRN_CLUSTER_STEP_READS_SCATTER_H

#include <stdint.h>

#include "cluster/query_message.h"

struct cluster;
struct scatter;

struct scatters {
    struct scatter *open;  /* the newest first */
    struct scatter *ended; /* in this turn, whose effects point into them */
    uint32_t count;        /* open ones */
    uint32_t last_number;  /* of what another node was asked */
};

void scatter_start(struct cluster *cluster, const struct query *query);

/* Another node asks, or has answered. */
void scatter_serve(struct cluster *cluster, uint64_t node, const struct query_message *ask);
void scatter_answered(struct cluster *cluster, uint64_t node,
                      const struct query_reply_message *told);

/* Asks again what was not answered, and gives up what has waited too long, or everything where the
 * node takes no part any more. */
void scatter_tick(struct cluster *cluster);
void scatter_turn_end(struct cluster *cluster);
void scatter_free(struct cluster *cluster);

#endif
