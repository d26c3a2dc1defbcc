/* cluster/step/replicas/replicas.h -- The replicas on this node: lookup, creation, proposing. */
#ifndef CAIRN_CLUSTER_STEP_REPLICAS_REPLICAS_H
#define CAIRN_CLUSTER_STEP_REPLICAS_REPLICAS_H

#include <stdint.h>

#include "cluster/hunt/engine_desk.h"
#include "cluster/base/status.h"
#include "cluster/raft/group.h"
#include "cluster/ranges/range_state.h"
#include "cluster/step/requests/actions.h"
#include "cluster/step/requests/corrections.h"
#include "cluster/step/requests/join_quota.h"
#include "cluster/step/requests/proposals.h"
#include "cluster/step/reads/query.h"
#include "cluster/step/hunts/following.h"
#include "cluster/step/hunts/learning.h"
#include "cluster/step/hunts/promises.h"
#include "cluster/step/hunts/settle.h"
#include "cluster/step/snapshots/purge.h"
#include "cluster/step/snapshots/snapshots.h"
#include "cluster/values/record.h"

struct cluster;
struct cluster_event;

/* The local replica of a range or of the system group. */
struct local_replica {
    uint64_t applied_work; /* engine_collect_work(), since the start */
    uint32_t number;       /* the range, or GROUP_SYSTEM */
    bool readable;         /* group_is_current() has held since the start */
    struct group *group;
    uint64_t candidate; /* the last node that asked for its vote before it started, or 0 */
    struct hard_state hard_state; /* as restored; unused after the start */
    struct snapshot_mark snapshot;
    struct replica_purge purge;
};

/* A range's replica, with its state machine and pending work. */
struct range_replica {
    struct local_replica replica;
    struct range_state *state;    /* NULL until the settings are known */
    struct range_state *restored; /* from a snapshot; becomes `state` with the settings */
    struct range_actions actions;
    struct waiter *waiters;
    uint64_t spread_after_ms; /* the earliest transfer to the preferred leader */
    uint64_t pauses_due_ms;   /* when to resend pause reports */
    uint32_t pauses_next;     /* the hunt with which an unfinished round of them continues */
    struct range_joins joins;
    struct desk_tally desks; /* updated before a leader admits a correction */
    /* What this node has proposed in one term. Reset in each term, as the proposals may be lost. */
    struct range_term {
        uint64_t term;
        uint64_t close_through; /* the last CLOSE */
        uint32_t players_max;   /* of the last CAPACITY */
        struct settle_run settle_run;
        struct range_learning learning;
        struct range_following following;
        struct range_promising promises;
        uint32_t pauses[HUNTS_MAX]; /* the newest per hunt */
    } logged;
};

/* Iterates over the local replicas: ranges from position 0, and the system group at range_end.
 * Returns NULL for an empty position. */
struct local_replica *replicas_at(const struct cluster *cluster, uint32_t position);

/* Look up by group number. Return NULL if there is no local replica. */
struct local_replica *replicas_find(const struct cluster *cluster, uint32_t number);
struct group *replicas_group(const struct cluster *cluster, uint32_t number);
struct range_replica *cluster_range_replica(const struct cluster *cluster, uint32_t range);

/* Returns the group's index in the placement, where the system group is last. Needs settings. */
uint32_t replicas_placement_index(const struct cluster *cluster, uint32_t group);

void replicas_free(struct cluster *cluster);
/* Free a replica that has been unlinked. Both accept NULL. */
void replicas_free_range(struct range_replica *local);
void replicas_free_system(struct local_replica *replica);
MUST_USE enum status replicas_add(struct cluster *cluster, uint32_t number, uint64_t replica);
/* Gives a range's replica an empty state. Needs settings. */
MUST_USE enum status replicas_new_state(struct cluster *cluster, struct range_replica *local);
/* Handles EVENT_FOUND: bootstraps every group of a new cluster. */
MUST_USE enum status replicas_bootstrap(struct cluster *cluster, const struct cluster_event *event);
/* Starts a restored group. */
MUST_USE enum status replicas_start_one(struct cluster *cluster,
                                        const struct local_replica *replica);

/* Proposes a record, defaulting its level to the cluster's and its stamp to the current HLC.
 * While the cluster migrates, all but LEVEL get STATUS_NOT_LEADER. */
MUST_USE enum status replicas_propose(struct cluster *cluster, struct group *group,
                                      const struct record *record, uint64_t *ret_index);

/* Returns true if the replica leads and has applied all entries of earlier terms. */
bool group_leads(const struct group *group);

#endif
