/* cluster/step/hunts/rollout.h -- Rollout of a hunt version, which becomes active in all ranges at
 * the same epoch. Also tracks the requests that wait for records of the system group. */
#ifndef CAIRN_CLUSTER_STEP_HUNTS_ROLLOUT_H
#define CAIRN_CLUSTER_STEP_HUNTS_ROLLOUT_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/system/system_state.h"
#include "cluster/values/message.h"

struct cluster;
struct cluster_event;
struct range_replica;

/* A request that waits for a DEFINE or another system record. */
struct defining {
    bool in_use, applied;
    uint64_t token;
    uint64_t index, term;  /* of the record */
    bool extends;          /* RESUME: shift the hunt's times by the pause */
    bool deletes;          /* DEFINE: delete the hunt once this version is active */
    bool delete_due;       /* that deletion can be proposed */
    enum record_kind kind; /* once applied */
    uint16_t hunt;
    uint32_t version;
    uint64_t since_ms;
};

/* The limit on pending requests. Further ones get STATUS_NOT_LEADER, which clients retry. */
#define DEFINING_MAX 64

/* The promises that the system group's leader has collected for an undecided version. */
struct learning {
    uint32_t version; /* 0: none */
    uint64_t since_ms;
    uint64_t promise; /* the largest so far */
    uint32_t reported_count;
    bool reported[RANGES_MAX];
    bool decided; /* ACTIVATE or CANCEL was proposed in this term */
};

struct rollout {
    struct defining defining[DEFINING_MAX];
    uint64_t term; /* the term that `learning` belongs to */
    struct learning *learning[HUNTS_MAX];
    uint64_t free_index; /* of the last FREE proposed (hunt_commands.c) */
};

/* The rollout records that a range's leader has proposed in its term. */
struct range_rollout {
    uint64_t learn_index;                /* of an unapplied LEARN, or 0 */
    uint64_t learn_epoch;                /* the epoch of its stamp */
    uint32_t learn_version[HUNTS_MAX];   /* the newest LEARN per hunt */
    uint32_t resolve_version[HUNTS_MAX]; /* the newest RESOLVE per hunt */
};

void rollout_free(struct cluster *cluster);

void rollout_define(struct cluster *cluster, const struct cluster_event *event);
/* Replies with the result of the deletion, or with the version's error. */
void rollout_define_then_delete(struct cluster *cluster, uint64_t token,
                                const struct definition *definition);
/* Proposes a record to the system group, and replies with DEFINED once it is applied. Returns its
 * index, or 0 if it was rejected. */
uint64_t rollout_propose(struct cluster *cluster, uint64_t token, const struct record *record);
/* Returns true if fewer than DEFINING_MAX requests are pending. */
bool rollout_has_capacity(const struct cluster *cluster);
/* Replies with an error at once. */
void rollout_refuse(struct cluster *cluster, uint64_t token, enum status status);
/* Returns true if no request is pending. */
bool rollout_finished(const struct cluster *cluster);

/* Called when the system group has applied an entry. */
void rollout_applied(struct cluster *cluster, uint64_t index, uint64_t term,
                     const struct system_change *change);
void rollout_tick(struct cluster *cluster);
void rollout_received(struct cluster *cluster, const struct learned_message *message);

/* Called when a range has applied an entry. */
void rollout_applied_range(struct range_replica *local, uint64_t index);
/* Called when a range has installed a snapshot, which supersedes this node's proposals. */
void rollout_adopted_range(struct range_replica *local);
void rollout_tick_range(struct cluster *cluster, struct range_replica *local);

/* Returns the last epoch that this range may open, or PROMISE_NONE if there is no limit. */
uint64_t rollout_promise(const struct range_replica *local);

#endif
