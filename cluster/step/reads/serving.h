/* cluster/step/reads/serving.h -- The responses to other nodes' scatter queries (scatter.h).
 *
 * One peer message can bring a hundred requests for a thousand rows each. So a node serves about
 * one slice of work (hunt/work.h) between two ticks, and the other requests wait. Those for the
 * fewest rows go first, so that a small query is not held up by large ones. */
#ifndef CAIRN_CLUSTER_STEP_READS_SERVING_H
#define CAIRN_CLUSTER_STEP_READS_SERVING_H

#include <stdint.h>

#include "cluster/query_message.h"

/* Further requests are dropped, and their senders retry. */
#define SERVING_WAITING_MAX 256

struct cluster;

struct serving {
    struct queued_request *first;
    uint32_t count;
    uint64_t work; /* since the last tick */
};

/* Returns the work of reading a response, or of merging it. */
uint64_t serving_work(const struct query_reply_message *response);

void serving_handle(struct cluster *cluster, uint64_t node, const struct query_message *request);
void serving_tick(struct cluster *cluster);
void serving_free(struct cluster *cluster);

#endif
