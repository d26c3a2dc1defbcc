/* cluster/step/replicas/worklists.h -- Work lists: the local ranges that need each kind of work, so
 * that the cost of an event depends on the ranges it concerns and not on their total number.
 * Nothing that runs per message, turn or request may loop over all ranges.
 *
 * A range is touched when its group is called with a turn (raft/group.h), or by worklists_touch().
 * At the end of each step, the entries of the touched ranges are derived again from their state. No
 * other range can have changed, which the simulator verifies (tests/sim/lib/worklists_check.h).
 *
 * The system group is on no list: every step looks at it. A list may name a dropped replica. */
#ifndef CAIRN_CLUSTER_STEP_REPLICAS_WORKLISTS_H
#define CAIRN_CLUSTER_STEP_REPLICAS_WORKLISTS_H

#include <stdint.h>

#include "cluster/base/range_set.h"

struct cluster;
struct range_replica;

struct worklists {
    struct range_set touched;  /* in this step */
    struct range_set unsynced; /* a write is not durable yet */
    struct range_set batched;  /* actions wait for EVENT_FLUSH */
    struct range_set serving;  /* requests are unfinished */
    struct range_set ready;    /* it can apply, become readable, or reject a lost term's requests */
    struct range_set active;   /* the next tick visits it, even if its timer is not due */
    uint64_t due_ms[RANGES_MAX]; /* group_next_tick() */
    uint32_t in_flight;          /* actions proposed and not yet answered, in all ranges */
};

void worklists_begin(struct cluster *cluster);

/* Records a change to a range's pending requests, or one to its group that took no turn. */
void worklists_touch(struct cluster *cluster, uint32_t range);

/* Updates the entries of the touched ranges. */
void worklists_update(struct cluster *cluster);

/* Returns when the first Raft timer of a range is due, or UINT64_MAX. */
uint64_t worklists_next_due_ms(const struct cluster *cluster);

/* Adds the ranges whose Raft timer is due to the set. */
void worklists_add_due(const struct cluster *cluster, uint64_t now_ms, struct range_set *set);

/* Returns true if the replica has committed entries to apply, or a deletion to continue. */
bool worklists_can_apply(const struct range_replica *local);

/* Returns true if the replica has caught up for the first time, and is not marked readable yet. */
bool worklists_becomes_readable(const struct range_replica *local);

#endif
