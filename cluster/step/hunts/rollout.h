/* cluster/step/hunts/rollout.h -- A new version of a hunt becomes active in all ranges at one
 * epoch: DEFINE, LEARN, ACTIVATE, RESOLVE. */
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

/* A DEFINE, or another record of the system group, that somebody waits for. */
struct defining {
    bool in_use, applied;
    uint64_t token;
    uint64_t index, term;  /* of the record */
    bool extends;          /* RESUME: the hunt's times are to move by the pause */
    bool deletes;          /* DEFINE: the hunt is to be deleted once this version is active ... */
    bool delete_due;       /* ... which it is */
    enum record_kind kind; /* once applied */
    uint16_t hunt;
    uint32_t version;
    uint64_t since_ms;
};

/* Orders that may wait at a time; one more gets STATUS_NOT_LEADER, which clients retry. */
#define DEFINING_MAX 64

/* The system group's leader gathers the ranges' promises for one undecided version. */
struct learning {
    uint32_t version; /* 0: none */
    uint64_t since_ms;
    uint64_t promise; /* the largest so far */
    uint32_t reported_count;
    bool reported[RANGES_MAX];
    bool decided; /* ACTIVATE or CANCEL is in the log in this term */
};

struct rollout {
    struct defining defining[DEFINING_MAX];
    uint64_t term; /* in which `learning` was set */
    struct learning *learning[HUNTS_MAX];
    uint64_t free_index; /* of our newest FREE (hunt_commands.c) */
};

/* What a range's leader has put into its log in its term. */
struct range_rollout {
    uint64_t learn_index;                /* of the newest LEARN, while it is not applied; else 0 */
    uint64_t learn_epoch;                /* the epoch of its stamp */
    uint32_t learn_version[HUNTS_MAX];   /* the newest */
    uint32_t resolve_version[HUNTS_MAX]; /* the same for RESOLVE */
};

void rollout_free(struct cluster *cluster);

void rollout_define(struct cluster *cluster, const struct cluster_event *event);
/* The answer is that of the deletion, or of the version if that fails. */
void rollout_define_then_delete(struct cluster *cluster, uint64_t token,
                                const struct definition *definition);
/* Logs what an operator wants of the system group, and answers with DEFINED when it is applied.
 * Returns the record's index; 0: it was rejected. */
uint64_t rollout_propose(struct cluster *cluster, uint64_t token, const struct record *record);
/* So many of them may be waited for at a time. */
bool rollout_has_capacity(const struct cluster *cluster);
/* Answers at once. */
void rollout_refuse(struct cluster *cluster, uint64_t token, enum status status);
/* Nobody waits for a record. */
bool rollout_finished(const struct cluster *cluster);

/* The system group has applied an entry. */
void rollout_applied(struct cluster *cluster, uint64_t index, uint64_t term,
                     const struct system_change *change);
void rollout_tick(struct cluster *cluster);
void rollout_received(struct cluster *cluster, const struct learned_message *message);

/* A range has. */
void rollout_applied_range(struct range_replica *local, uint64_t index);
/* A range's state came from its leader, with whatever we had put into the log. */
void rollout_adopted_range(struct range_replica *local);
void rollout_tick_range(struct cluster *cluster, struct range_replica *local);

/* The last epoch that may open in this range now; PROMISE_NONE: any. */
uint64_t rollout_promise(const struct range_replica *local);

#endif
