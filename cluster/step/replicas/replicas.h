/* cluster/step/replicas/replicas.h -- The replicas on this node: lookup, creation, proposing. */
#ifndef CAIRN_CLUSTER_STEP_REPLICAS_REPLICAS_H
#define CAIRN_CLUSTER_STEP_REPLICAS_REPLICAS_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/base/status.h"
#include "cluster/raft/group.h"
#include "cluster/ranges/range_state.h"
#include "cluster/step/requests/actions.h"
#include "cluster/step/requests/corrections.h"
#include "cluster/step/requests/proposals.h"
#include "cluster/step/reads/query.h"
#include "cluster/step/hunts/rollout.h"
#include "cluster/step/hunts/settle.h"
#include "cluster/step/snapshots/snapshots.h"
#include "cluster/values/record.h"

struct cluster;
struct cluster_event;

/* A group's replica on this node: a range's, or the system group's. */
struct local_replica {
    uint32_t number; /* the range, or GROUP_SYSTEM */
    struct group *group;
    struct hard_state hard_state; /* as restored; of no use after the start */
    struct snapshot_mark snapshot;
};

/* A range's, with what this node does for it. */
struct range_replica {
    struct local_replica replica;
    struct range_state *state;    /* NULL until the settings are known */
    struct range_state *restored; /* from a snapshot; becomes the state with the settings */
    struct range_actions actions;
    struct waiter *waiters;
    uint64_t spread_after_ms; /* the range is not handed to where it belongs before */
    uint64_t reports_due_ms;  /* when promises are told again */
    uint64_t pauses_due_ms;   /* and pauses */
    uint64_t quota_due_ms;    /* when places for players are asked for again */
    /* What this node has put into the log in one term. It may be lost with the term, so another one
     * begins afresh. */
    struct range_term {
        uint64_t term;
        uint64_t close_through; /* the last CLOSE */
        struct settle_run settle_run;
        struct range_rollout rollout;
        uint32_t pauses[HUNTS_MAX]; /* the newest of each hunt */
    } logged;
};

/* All replicas of this node: the ranges' from place 0, and at range_end the system group's. NULL:
 * there is none at this place. */
struct local_replica *replicas_at(const struct cluster *cluster, uint32_t place);

/* By number; NULL: this node has no replica of it. */
struct local_replica *replicas_find(const struct cluster *cluster, uint32_t number);
struct group *replicas_group(const struct cluster *cluster, uint32_t number);
struct range_replica *cluster_range_replica(const struct cluster *cluster, uint32_t range);

void replicas_free(struct cluster *cluster);
/* What is on no list any more. Both accept NULL. */
void replicas_free_range(struct range_replica *local);
void replicas_free_system(struct local_replica *replica);
MUST_USE enum status replicas_add(struct cluster *cluster, uint32_t number, uint64_t replica);
MUST_USE enum status replicas_found(struct cluster *cluster, const struct cluster_event *event);
/* Starts a restored group. */
MUST_USE enum status replicas_start_one(struct cluster *cluster,
                                        const struct local_replica *replica);

/* Puts a record into a group's log, with the present level and stamp where it names none. */
MUST_USE enum status replicas_propose(struct cluster *cluster, struct group *group,
                                      const struct record *record, uint64_t *ret_index);

/* It leads, and has applied what leaders before it committed. */
bool group_leads(const struct group *group);

#endif
