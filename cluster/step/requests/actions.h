/* cluster/step/requests/actions.h -- Action batching and replies. Each player is hashed to a range.
 * Its leader collects actions in a batch, and other nodes forward them (forward.h). EVENT_FLUSH
 * proposes each batch as one entry with one stamp. If that index is applied in the same term, its
 * results are the replies, by EFFECT_REPLY or through the forwarding node. If a later term begins
 * first, as in a leadership transfer, the node that has the client retries each action at the new
 * leader; that is idempotent. A leader that steps down for lack of a quorum replies `unavailable`,
 * and the client retries.
 *
 * A leader may have been deposed without knowing it, so a token that is newer than any it knows may
 * be valid. Actions with such tokens form a batch of their own, for which only a barrier is
 * proposed. They are rejected once it is applied, and are otherwise retried like any others.
 *
 * A batch is proposed early once its costly actions (hunt/work.h) fill a slice of the apply budget.
 * Each hunt may have a bounded amount of such work waiting at a node, because other hunts' claims
 * queue behind it. */
#ifndef CAIRN_CLUSTER_STEP_REQUESTS_ACTIONS_H
#define CAIRN_CLUSTER_STEP_REQUESTS_ACTIONS_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/base/share.h"
#include "cluster/base/status.h"
#include "cluster/ranges/range_state.h"
#include "cluster/values/action.h"
#include "cluster/values/result.h"

struct cluster;
struct cluster_event;
struct range_replica;

/* The source of an action: a local request or a forwarding node. */
struct origin {
    uint64_t node;       /* 0: this node */
    uint64_t request_id; /* the request's id, or the forwarder's id for the action */
    uint32_t index;      /* the index in the request */
    uint32_t work;       /* in a batch: its action_work() */
    uint16_t generation; /* in a batch: of the player's token, which the log does not hold */
    uint8_t hunt;        /* in a batch: the hunt in whose share it counts; HUNTS_MAX: none */
    bool reacts : 1;     /* in a batch: it is a reaction */
    bool in_doubt : 1;   /* local: another copy may have been judged, or may still be (forward.h) */
};

/* The actions collected for the next entry. */
struct batch {
    uint8_t *bytes; /* encoded actions */
    size_t used, capacity;
    struct origin *origins;
    uint32_t count, count_max;
    uint32_t work; /* of its actions */
    uint64_t term; /* in which it was begun */
};

/* A proposed batch, awaiting replies. Flights are kept in log order. */
struct flight {
    struct flight *next;
    uint64_t index, term;
    uint32_t count;
    struct origin *origins;
    const uint8_t *bytes; /* the encoded actions, for a retry */
    size_t used;
    bool unknown_tokens; /* the entry is a barrier */
};

/* Returns true if the flight's actions are in the log. */
bool flight_may_commit(const struct flight *flight);

/* One range's pending actions. */
struct range_actions {
    struct batch batch, unknown_tokens;
    struct flight *flights, **flights_end;
    uint32_t in_flight;                   /* actions in flights */
    struct share_tally claims, reactions; /* batched or in flight */
};

void actions_init(struct range_actions *actions);
void actions_free(struct range_actions *actions);

/* Returns the number of actions that await a flush. */
uint32_t actions_batched(const struct range_actions *actions);

/* Returns true if no action is batched or in flight. */
bool actions_finished(const struct range_actions *actions);

/* Accepts the actions of a local request. */
void actions_handle(struct cluster *cluster, const struct cluster_event *event);

/* The result of adding an action to its range's batch. */
enum batch_result {
    BATCH_ADDED,
    BATCH_REJECTED,   /* rejected, with a result */
    BATCH_NOT_LEADER, /* this node does not lead the range, or not yet */
};
MUST_USE enum batch_result actions_add_to_batch(struct cluster *cluster,
                                                const struct action *action, struct origin origin,
                                                struct result *ret_refusal);

void actions_flush(struct cluster *cluster, struct range_replica *local);

/* Replies to the actions in the entry at `index`. */
void actions_applied(struct cluster *cluster, struct range_replica *local, uint64_t index,
                     uint64_t term, const struct range_applied *applied);

/* Retries or fails the actions of a lost term, whose outcome is unknown. */
void actions_check_term(struct cluster *cluster, struct range_replica *local);

/* Replies to a local request. Adds at most one effect. */
void actions_reply(struct cluster *cluster, struct origin origin, const struct result *result);

#endif
