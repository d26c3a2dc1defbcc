/* cluster/step/hunts/rollout.h -- Rollout of a hunt version, which makes it active in all ranges
 * from the same epoch. It resembles a two-phase commit, coordinated by the system group's leader:
 *
 *   1. DEFINE in the system log numbers the version v, which is undecided.
 *   2. Each range's leader proposes LEARN(v, definition), as learning.h allows, and reports a
 *      promise p: the range will start no epoch after p until RESOLVE is in its log.
 *   3. With every range's promise, the coordinator proposes ACTIVATE(v, max p + 1), an epoch that
 *      no range has started. If they do not arrive in time, it proposes CANCEL.
 *   4. Each range's leader proposes RESOLVE(v, that epoch or none), which ends its promise.
 *
 * A range's replicas act only on their own log. LEARN and RESOLVE are retried once per term, and
 * promises every REPORT_MS until the decision.
 *
 * The module also holds the other requests that wait for a system record, such as a pause or a
 * drain. Each gets one EFFECT_DEFINED with its `token`, the caller's id for the request. */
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

/* A request that waits for its system record to apply, and then for any rollout or pause. */
struct system_request {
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

/* The limit on pending requests. Further ones get STATUS_NOT_LEADER, as does every transient
 * failure here, because that is the status which clients retry. */
#define SYSTEM_REQUESTS_MAX 64

/* A version has ROLLOUT_PATIENCE_MS to collect its promises. It gets longer, up to ROLLOUT_MS_MAX,
 * while promises keep arriving within that time, and those already made hold up no claims. */
#define ROLLOUT_PATIENCE_MS 5000
#define ROLLOUT_MS_MAX      60000

/* The promises that the system group's leader has collected for an undecided version. */
struct rollout_promises {
    uint32_t version; /* 0: none */
    uint64_t since_ms;
    uint64_t promise; /* the largest so far */
    uint32_t reported_count;
    bool reported[RANGES_MAX];
    bool decided; /* ACTIVATE or CANCEL was proposed in this term */
};

struct rollout {
    struct system_request system_request[SYSTEM_REQUESTS_MAX];
    uint64_t term; /* the term that `learning` belongs to */
    struct rollout_promises *rollout_promises[HUNTS_MAX];
    uint64_t progress_ms; /* when the last new promise arrived, for any version */
    uint64_t free_index;  /* of the last FREE proposed, which releases a deleted hunt's number */
    /* Each hunt's latest undecided version, and when this node first saw it (learning.h). */
    struct rollout_seen {
        uint32_t version;
        uint64_t at_ms;
    } seen[HUNTS_MAX];
};

/* The rollout records that a range's leader has proposed in its term. */
struct range_rollout {
    uint64_t learn_index;                /* of an unapplied LEARN, or 0 */
    uint64_t learn_epoch;                /* the epoch of its stamp */
    size_t learn_bytes;                  /* its size */
    uint32_t learn_version[HUNTS_MAX];   /* the newest LEARN per hunt */
    uint32_t resolve_version[HUNTS_MAX]; /* the newest RESOLVE per hunt */
    uint64_t blocked_since_ms; /* while its promises keep it from the current epoch; else 0 */
};

void rollout_free(struct cluster *cluster);

void rollout_define(struct cluster *cluster, const struct cluster_event *event);
/* Rolls out a version, then deletes the hunt. Replies with the last step's result. */
void rollout_define_then_delete(struct cluster *cluster, uint64_t token,
                                const struct definition *definition);
/* Proposes a record to the system group, and replies with DEFINED once it is applied. Returns its
 * index, or 0 if it was rejected. */
uint64_t rollout_propose(struct cluster *cluster, uint64_t token, const struct record *record);
bool rollout_has_capacity(const struct cluster *cluster);
/* Replies with an error at once. */
void rollout_refuse(struct cluster *cluster, uint64_t token, enum status status);
/* Returns true if no request is pending. */
bool rollout_finished(const struct cluster *cluster);

void rollout_applied(struct cluster *cluster, uint64_t index, uint64_t term,
                     const struct system_change *change);
void rollout_tick(struct cluster *cluster);
void rollout_received(struct cluster *cluster, const struct learned_message *message);

void rollout_applied_range(struct range_replica *local, uint64_t index, enum record_kind kind);
/* Called when a range has installed a snapshot. Stops waiting for a LEARN that it superseded. */
void rollout_range_snapshot_installed(struct range_replica *local);
/* Reports the range's promises, and proposes RESOLVE for those that are decided. */
void rollout_tick_range(struct cluster *cluster, struct range_replica *local);

/* Returns the last epoch that this range may open, or PROMISE_NONE if there is no limit. */
uint64_t rollout_promise(const struct range_replica *local);

#endif
