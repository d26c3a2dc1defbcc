/* cluster/step/replicas/dispatch.h -- Dispatch of ticks, completed writes and Raft messages to the
 * local replicas, and the loop that applies committed entries. Work over all groups is a resumable
 * sweep: when the effect list or the turn's arena is full, the step ends with `more`, and
 * EVENT_CONTINUE resumes at the same position. */
#ifndef CAIRN_CLUSTER_STEP_REPLICAS_DISPATCH_H
#define CAIRN_CLUSTER_STEP_REPLICAS_DISPATCH_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/base/status.h"

struct cluster;
struct cluster_event;
struct group_message;

/* A pass over all groups, which dispatch_sweep() schedules and dispatch_work() performs. */
enum sweep_kind {
    SWEEP_PERSISTED,
    SWEEP_TICK,
    SWEEP_FLUSH,
    SWEEP_COUNT,
};

struct sweep {
    bool active, again;
    uint32_t next; /* the next position for replicas_at */
};

void dispatch_sweep(struct cluster *cluster, enum sweep_kind kind);
MUST_USE enum status dispatch_work(struct cluster *cluster);
/* Starts elections in the groups whose leader has been declared dead. */
void dispatch_node_gone(struct cluster *cluster, uint64_t node);
void dispatch_message(struct cluster *cluster, const struct group_message *message);
void dispatch_log_read(struct cluster *cluster, const struct cluster_event *event);

#endif
