/* cluster/step/requests/join_quota.h -- Admission of players by a range's leader: `join.closed`
 * and `join.max`.
 *
 * `join.max` is a number of join slots. The system group grants each range a quota of them, and
 * keeps the rest in a pool (system/hunt_quota.h).
 *
 *   admit    The leader writes the range's limit into each ENTER, without asking another node. The
 *            engine enforces it in log order, so joins in flight cannot exceed it together.
 *   request  Without a free slot, the join waits and the leader sends QUOTA_REQUEST. There is no
 *            response: the grant, JOIN_QUOTA, arrives with the system state.
 *   return   Once the pool is empty, the leader gives up its unused slots with RETURN. It reports
 *            them only when that is applied, so two ranges never hold the same slot. JOIN_COUNTS
 *            then adds them to the pool, like those that bans and erasures have released.
 *
 * A join finds the hunt full only when neither the pool nor a range that can be reached has a slot,
 * so the limit is exact. All counts are totals that only grow, so a message can be repeated until
 * the system state shows its effect. */
#ifndef CAIRN_CLUSTER_STEP_REQUESTS_JOIN_QUOTA_H
#define CAIRN_CLUSTER_STEP_REQUESTS_JOIN_QUOTA_H

#include "cluster/values/correction.h"
#include "cluster/values/player_command.h"
#include "cluster/values/message.h"

struct cluster;
struct range_replica;

/* A leader's state. It sends each kind of message once per round and hunt; a bit is a hunt. */
struct range_joins {
    uint64_t round_end_ms;
    uint64_t requested, returned, reported;
    uint64_t wanted, wanted_before; /* a slot was needed in this round, or in the previous */
};

enum join_quota {
    JOIN_QUOTA_GRANTED, /* may be proposed; the body carries the quota */
    JOIN_QUOTA_PENDING, /* more quota may come: check again */
    JOIN_QUOTA_EXHAUSTED,
    JOIN_QUOTA_CLOSED,   /* `join.closed` */
    JOIN_QUOTA_ENDED,    /* ranges/range_closing.h */
    JOIN_QUOTA_REVOKED,  /* the key; the record would put its name back into the log */
    JOIN_QUOTA_RESERVED, /* the range's remaining capacity is kept for other hunts */
};

/* `command` must be an ENTER (a player's join) for this range, which this node leads. It has waited
 * for `waited_ms`. With `join.rename: false`, a repeated join loses its name. */
enum join_quota join_quota_check(struct cluster *cluster, struct range_replica *local,
                                 struct player_command *command, uint64_t waited_ms);

/* Writes the range's quota into an unban, if the hunt has `join.reuse`. */
void join_quota_limit_unban(const struct cluster *cluster, const struct range_replica *local,
                            struct correction *unban);

/* Returns GRANTED if the range has a free join slot in the hunt. Otherwise it requests one. */
enum join_quota join_quota_obtain(struct cluster *cluster, struct range_replica *local,
                                  uint16_t hunt, uint64_t waited_ms);

/* Returns unused join slots and reports the counts, on the range's leader. */
void join_quota_tick_range(struct cluster *cluster, struct range_replica *local);

/* Handles a request or report on the system group's leader. */
void join_quota_requested(struct cluster *cluster, const struct quota_request_message *message);

#endif
