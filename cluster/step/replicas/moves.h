/* cluster/step/replicas/moves.h -- The last phase of a move: recording that a replica has left its
 * group, and deleting its data. After a group's leader has removed a replica (grow.h):
 *
 *   LEFT   that leader reports the removal to the system group's leader
 *   GONE   the system group's leader proposes it
 *   DROP   the replica's node learns of it and deletes the replica in one write
 *
 * A promotion is reported in the same way, as PROMOTED and VOTER.
 *
 * A replica that has voted must never return empty under the same number. The deleting write
 * therefore records the system log index. A restarted node that replays older entries, or receives
 * an older state, creates no replicas until it has reached that index. */
#ifndef CAIRN_CLUSTER_STEP_REPLICAS_MOVES_H
#define CAIRN_CLUSTER_STEP_REPLICAS_MOVES_H

#include <stdint.h>

#include "cluster/step/replicas/replicas.h"
#include "cluster/values/message.h"
#include "cluster/values/record.h"

struct cluster;

/* The limit on unapplied GONE and VOTER records, and on replicas dropped per turn. */
#define MOVES_AT_ONCE 64

struct moves {
    uint64_t report_ms; /* when to send the next reports */
    /* On the system group's leader: the replicas whose reports it has proposed, up to this index.
     */
    uint64_t reported_index;
    uint32_t reported_count;
    uint64_t reported[MOVES_AT_ONCE];

    uint64_t led_ms;        /* when the local system replica last knew a leader */
    uint64_t dropped_index; /* the system log index of the last drop */
    uint64_t dropped_write_seq;
    /* Dropped in this turn; freed after it, as effects may point into them. */
    uint32_t dropped_count;
    struct range_replica *dropped[MOVES_AT_ONCE];
    struct local_replica *dropped_system;
};

void moves_begin(struct cluster *cluster);
void moves_tick(struct cluster *cluster);
void moves_received(struct cluster *cluster, const struct message *message);

/* Proposes ADD_REPLICA, LEAVE, LEAD, VOTER or GONE; `what` is the record's node or replica number
 * (values/record.h). Returns false if Raft does not accept it. */
bool moves_log(struct cluster *cluster, enum record_kind kind, uint32_t group, uint64_t what,
               uint64_t *ret_index);

/* Drops the local replicas that are gone. Returns true if the known placement is at least as new as
 * at the last drop, so that it is safe to create replicas from it. */
bool moves_drop(struct cluster *cluster);
void moves_turn_end(struct cluster *cluster);

/* Returns true if the local system replica has long been without a leader or the settings. A
 * removed replica is not notified, so the node must then fetch the state from a peer. */
bool moves_system_replica_isolated(const struct cluster *cluster);
/* Returns a live member to fetch it from, or 0. It is drawn at random, which spreads a state over n
 * nodes in about log n pulls. */
uint64_t moves_state_source(const struct cluster *cluster);

#endif
