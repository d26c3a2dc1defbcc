/* cluster/step/reads/query_read.h -- What ranges of this node say to a question to all ranges. */
#ifndef CAIRN_CLUSTER_STEP_READS_QUERY_READ_H
#define CAIRN_CLUSTER_STEP_READS_QUERY_READ_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/query_message.h"

struct cluster;

/* Whether this node may speak for the range now. */
bool query_reads(const struct cluster *cluster, uint32_t range);

/* Answers for those of the ranges that this node may speak for; what is told is in the turn's
 * memory. */
void query_read(struct cluster *cluster, const struct query_message *ask,
                struct query_reply_message *ret_told);

#endif
