/* cluster/step/replicas/dispatch.h -- Dispatch of ticks, completed writes and Raft messages to the
 * local replicas, and the loop that applies committed entries.
 *
 * Work on several groups is a resumable sweep over one of the work lists (worklists.h): when the
 * effect list or the turn's arena is full, the step ends with `more`, and EVENT_CONTINUE resumes.
 *
 * A tick visits the ranges that are active or whose Raft timer is due. A full tick visits all of
 * them: at an interval, and when something has changed that concerns every range. */
#ifndef CAIRN_CLUSTER_STEP_REPLICAS_DISPATCH_H
#define CAIRN_CLUSTER_STEP_REPLICAS_DISPATCH_H

#include <stdint.h>

#include "cluster/base/range_set.h"
#include "cluster/base/status.h"

struct cluster;
struct cluster_event;
struct range_replica;
struct group_message;

/* The interval of full ticks is FULL_TICK_MS for each FULL_TICK_RANGES ranges or part of that. It
 * is the most that a range's periodic work is delayed. */
#define FULL_TICK_MS     50
#define FULL_TICK_RANGES 256

/* A pass over groups, which dispatch_sweep() schedules and dispatch_work() performs. */
enum sweep_kind {
    SWEEP_PERSISTED,
    SWEEP_TICK,
    SWEEP_FLUSH,
    SWEEP_COUNT,
};

/* The node-wide inputs of a range's tick. */
struct tick_inputs {
    uint64_t period; /* the time, in intervals of full ticks */
    uint64_t epoch, complete_epoch;
    uint64_t system_index;
    bool yields; /* the node is stopping or its clock is skewed, so it gives up leadership */
};

struct dispatch {
    struct sweep {
        bool wanted, running;
        struct range_set left; /* the system group and the node come after these */
        uint32_t stage;        /* the next of those */
    } sweeps[SWEEP_COUNT];
    struct tick_inputs inputs; /* of the last tick */
    struct range_set active;   /* at the last tick */
    bool full_tick;            /* the last tick was a full one */
    bool snapshots_busy;       /* it found a snapshot being stored or sent */
};

/* By the Raft clock. */
uint64_t dispatch_next_full_tick_ms(const struct cluster *cluster);

void dispatch_sweep(struct cluster *cluster, enum sweep_kind kind);
/* Performs the sweeps and applies committed entries, after `event` has been handled. */
MUST_USE enum status dispatch_work(struct cluster *cluster, const struct cluster_event *event);
/* If the range's term has changed, forgets the proposals of the earlier one, which may be lost. */
void dispatch_enter_term(struct cluster *cluster, struct range_replica *local);
/* Starts elections in the groups whose leader has been declared dead. */
void dispatch_node_gone(struct cluster *cluster, uint64_t node);
void dispatch_message(struct cluster *cluster, const struct group_message *message);
void dispatch_log_read(struct cluster *cluster, const struct cluster_event *event);

#endif
