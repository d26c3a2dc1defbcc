/* cluster/step/reads/scatter.h -- Scatter queries: reads that fan out to all range leaders. */
#ifndef CAIRN_CLUSTER_STEP_READS_SCATTER_H
#define CAIRN_CLUSTER_STEP_READS_SCATTER_H

#include <stdint.h>

#include "cluster/query_message.h"

struct cluster;
struct scatter;

struct scatters {
    struct scatter *open;  /* newest first */
    struct scatter *ended; /* freed after the turn, as effects point into them */
    uint32_t count;        /* of open queries */
    uint32_t last_number;  /* the last request id */
};

void scatter_start(struct cluster *cluster, const struct query *query);

/* Handle a peer's request and response. */
void scatter_serve(struct cluster *cluster, uint64_t node, const struct query_message *ask);
void scatter_answered(struct cluster *cluster, uint64_t node,
                      const struct query_reply_message *response);

/* Retries overdue requests. Fails the queries that are past their deadline, or all of them if the
 * node has stopped participating. */
void scatter_tick(struct cluster *cluster);
void scatter_turn_end(struct cluster *cluster);
void scatter_free(struct cluster *cluster);

#endif
