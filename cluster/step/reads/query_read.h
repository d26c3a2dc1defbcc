/* cluster/step/reads/query_read.h -- The serving side of a scatter query. */
#ifndef CAIRN_CLUSTER_STEP_READS_QUERY_READ_H
#define CAIRN_CLUSTER_STEP_READS_QUERY_READ_H

#include "cluster/query_message.h"

struct cluster;

/* Reads those requested ranges that this node may serve, into the turn's arena. */
void query_read(struct cluster *cluster, const struct query_message *request,
                struct query_reply_message *ret_response);

#endif
