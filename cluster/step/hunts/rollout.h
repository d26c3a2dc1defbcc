/* cluster/step/hunts/rollout.h -- Rollout of a hunt version, and the requests that wait for one.
 *
 * The system group decides first, and the ranges follow, so that nothing waits for a silent range:
 *
 *   1. DEFINE, AMEND, RESUME or DELETE in the system log numbers the version, which is undecided.
 *   2. The system group's leader proposes ACTIVATE with a first epoch that leaves the ranges
 *      time to hear of it (deciding.h).
 *   3. Each range's leader proposes VERSION, and acknowledges it once it is applied (following.h).
 *   4. With all acknowledgements, the system group's leader proposes CONFIRM.
 *
 * RERUN combines steps 1 and 2 (system/hunt_rerun.h).
 *
 * No range uses the version before its epoch. A range whose leader has not heard of it judges by
 * the earlier version until it does, so ranges may differ within an epoch. A node's system state
 * may be old, so results never rest on it: ledgers announce the supplies (ranges/range_supplies.h),
 * and summaries list the hunts that have ended (ranges/range_closing.h). Only deletions wait for
 * CONFIRM.
 *
 * The module also holds the other requests that wait for a system record, such as a pause or a
 * drain. Each gets one EFFECT_DEFINED with its `request_id`, the caller's id for the request. */
#ifndef CAIRN_CLUSTER_STEP_HUNTS_ROLLOUT_H
#define CAIRN_CLUSTER_STEP_HUNTS_ROLLOUT_H

#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/cluster.h"
#include "cluster/step/hunts/organiser_limits.h"
#include "cluster/system/system_state.h"
#include "cluster/values/message.h"

/* The sender of a request. */
struct system_caller {
    uint64_t request_id;
    const struct hunt
        *organises; /* the hunt whose organiser they are; NULL: they are not limited */
};

/* A request that waits for its system record to apply, and then for any rollout or pause. */
struct system_request {
    bool in_use, applied;
    uint64_t request_id;
    uint64_t index, term; /* of the record; `index` is 0 if there is none */
    bool extends;         /* RESUME: shift the hunt's times by the pause */
    bool deletes;         /* DEFINE: delete the hunt once this version is active */
    bool delete_due;      /* that deletion can be proposed */
    bool repeats;         /* it has no record, and waits for an earlier request's version */
    bool reads;           /* it has no record, and waits for `read` */
    bool by_organiser;    /* of `hunt` */
    struct system_read read;
    enum record_kind kind;
    uint16_t hunt;
    uint32_t version;
    bool activated; /* the version is active from `active_from` */
    uint64_t active_from;
    uint64_t since_ms;
};

/* The limit on pending requests. Further ones get STATUS_NOT_LEADER, as does every transient
 * failure here, because that is the status which clients retry. Organisers have a share of them
 * (organiser_share_admits()). */
#define SYSTEM_REQUESTS_MAX 64

/* How long a request waits for the ranges to acknowledge. The node expires requests after ten
 * seconds, and could then not name the missing ranges. */
#define ROLLOUT_ANSWER_MS 9000
#define PAUSE_ANSWER_MS   2000

struct rollout {
    struct system_request system_request[SYSTEM_REQUESTS_MAX];
    struct organiser_account accounts[HUNTS_MAX];
    uint64_t free_index; /* of the last FREE proposed, which releases a deleted hunt's number */
};

void rollout_free(struct cluster *cluster);

/* `hunt` may be NULL. */
struct system_caller rollout_caller(uint64_t request_id, bool by_organiser,
                                    const struct hunt *hunt);

void rollout_define(struct cluster *cluster, const struct cluster_event *event);
/* Rolls out a version, then deletes the hunt. Replies with the last step's result. */
void rollout_define_then_delete(struct cluster *cluster, uint64_t request_id,
                                const struct definition *definition);
/* Replies once the ranges have acknowledged the hunt's newest version. The hunt may be NULL. */
void rollout_await(struct cluster *cluster, struct system_caller caller, const struct hunt *hunt);
/* Replies as if a record of this kind, which would change nothing, had been applied. It first
 * confirms with ReadIndex that this node still leads. */
void rollout_repeat(struct cluster *cluster, struct system_caller caller, enum record_kind kind,
                    const struct hunt *hunt);
/* Returns true if a record for the hunt, other than a pause, is proposed and not yet applied. */
bool rollout_changes(const struct cluster *cluster, const struct hunt *hunt);

/* Returns true if a new version may be proposed. Otherwise it has replied: with STATUS_NOT_FOUND if
 * a range is lost and the request needs them all. */
bool rollout_admit_version(struct cluster *cluster, uint64_t request_id, bool allow_missing);

/* Returns true if a RERUN of the hunt is proposed and not yet applied. `hunt` may be NULL. */
bool rollout_reruns(const struct cluster *cluster, const struct hunt *hunt);

/* Proposes a record to the system group, and replies with DEFINED once it is applied. Returns its
 * index, or 0 if it was rejected. */
uint64_t rollout_propose(struct cluster *cluster, uint64_t request_id, const struct record *record);
/* The same, within the caller's limits. */
uint64_t rollout_propose_for(struct cluster *cluster, struct system_caller caller,
                             const struct record *record);
bool rollout_has_capacity(const struct cluster *cluster);
/* Replies with an error at once. */
void rollout_refuse(struct cluster *cluster, uint64_t request_id, enum status status);
/* Returns true if no request is pending. */
bool rollout_finished(const struct cluster *cluster);

void rollout_applied(struct cluster *cluster, uint64_t index, uint64_t term,
                     const struct system_change *change);
void rollout_tick(struct cluster *cluster);

/* Sends a range's report to the system group's leader. */
void rollout_report(struct cluster *cluster, const struct learned_message *report);
void rollout_received(struct cluster *cluster, const struct learned_message *message);

#endif
