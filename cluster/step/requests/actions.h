/* cluster/step/requests/actions.h -- From an action to its entry in the log, and back to its reply.
 */
#ifndef CAIRN_CLUSTER_STEP_REQUESTS_ACTIONS_H
#define CAIRN_CLUSTER_STEP_REQUESTS_ACTIONS_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/base/status.h"
#include "cluster/ranges/range_state.h"
#include "cluster/values/action.h"
#include "cluster/values/result.h"

struct cluster;
struct cluster_event;
struct range_replica;

/* Who waits for an action: a request of this node, or another node that forwarded it. */
struct origin {
    uint64_t node;  /* 0: this one */
    uint64_t token; /* the request; of another node: its number for the action */
    uint32_t place; /* in the request */
};

/* Actions on their way into one entry. */
struct batch {
    uint8_t *bytes; /* encoded actions */
    size_t used, capacity;
    struct action_key {
        struct player_id player;
        uint32_t seq;
    } * keys; /* who is to be told when it fails */
    struct origin *origins;
    uint32_t count, count_max;
};

/* An entry of ours in the log, and who waits for it. Answered when it is applied, in log order. */
struct flight {
    struct flight *next;
    uint64_t index, term;
    uint32_t count;
    struct action_key *keys;
    struct origin *origins;
};

/* Those of one range. */
struct range_actions {
    struct batch batch;
    struct flight *flights, **flights_end;
    uint32_t in_flight; /* actions in flights */
};

void actions_init(struct range_actions *actions);
void actions_free(struct range_actions *actions);

/* False: some are gathered, or in the log and not answered. */
bool actions_finished(const struct range_actions *actions);

/* Those of a request of this node. */
void actions_take(struct cluster *cluster, const struct cluster_event *event);

/* What became of putting an action into its range's batch. */
enum taken_actions {
    TAKEN,
    TAKEN_REFUSED,   /* for good, with a result */
    TAKEN_ELSEWHERE, /* this node does not lead the range now */
};
MUST_USE enum taken_actions actions_take_one(struct cluster *cluster, const struct action *action,
                                             struct origin origin, struct result *ret_refusal);

/* Puts the range's batch into its log. */
void actions_flush(struct cluster *cluster, struct range_replica *local);

/* The entry at `index` is applied: answers those who wait for it. */
void actions_applied(struct cluster *cluster, struct range_replica *local, uint64_t index,
                     uint64_t term, const struct range_applied *applied);

/* Everything that waits for an entry of ours in a term that is over is unknown. */
void actions_check_term(struct cluster *cluster, struct range_replica *local);

/* Answers a request of this node. Makes one effect at most. */
void actions_reply(struct cluster *cluster, struct origin origin, const struct result *result);

#endif
