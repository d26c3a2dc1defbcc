/* cluster/system/placement.h -- Replica placement: the desired nodes of each group's replicas,
 * stored in the system group.
 *
 *   PLACED -> LEAVING -> GONE
 *     ^__________|
 *
 * A group's Raft configuration is the actual state, and its leader works towards this one. A
 * LEAVING replica is to be removed from the configuration. A GONE replica is unlisted: its group
 * will never need it again, and its node deletes its data. ADD_REPLICA, LEAVE and GONE log these
 * transitions. No node keeps other state about a move, so a new leader continues it.
 *
 * From LEVEL_MORE_REPLICAS, it also records which replicas vote, as their leaders report it
 * (VOTER). Nodes without a replica of a group could otherwise only guess, and would count learners.
 *
 * Replica numbers are allocated here. They increase and are never reused, because votes are
 * recorded by number. So an allocated number that is not listed is gone. Not thread-safe. */
#ifndef CAIRN_CLUSTER_SYSTEM_PLACEMENT_H
#define CAIRN_CLUSTER_SYSTEM_PLACEMENT_H

#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/base/bytes.h"
#include "cluster/base/status.h"
#include "cluster/raft/replica_set.h"

/* A `group_index` is a range's number, or the range count for the system group. */
#define PLACEMENT_GROUPS_MAX (RANGES_MAX + 1)

struct placed_replica {
    uint64_t number, node;
    bool leaving;
    bool votes;   /* it has been promoted; a voter is never demoted */
    bool guessed; /* `votes` dates from the rise of the level, and no leader has confirmed it */
};

/* New replicas are added before old ones are removed, so both must fit. */
#define PLACED_MAX REPLICA_SET_MAX

struct placed {
    uint32_t count;                         /* 1 or more */
    struct placed_replica list[PLACED_MAX]; /* sorted by number */
    uint64_t leader;                        /* preferred leader, never a leaving replica; 0: none */
};

struct placement {
    uint64_t next_number;
    uint32_t group_count;
    struct placed groups[PLACEMENT_GROUPS_MAX];
};

/* Initialises a new cluster's placement: a replica of every group on each of `count` nodes (1 to
 * REPLICAS_MAX). Replica numbers start at 1 and are consecutive within a group. */
void placement_bootstrap(struct placement *placement, uint32_t ranges, const uint64_t *nodes,
                         uint32_t count);

/* Copies the groups that exist, which are usually a small part of the struct. */
void placement_copy(struct placement *to, const struct placement *from);

/* Adds a replica of a group on a node. Returns STATUS_INVALID if the group does not exist or the
 * node already has one, or STATUS_FULL at REPLICAS_MAX. */
MUST_USE enum status placement_add(struct placement *placement, uint32_t group_index, uint64_t node,
                                   uint64_t *ret_number);
/* Like placement_add(), from LEVEL_MOVES on, with the limit PLACED_MAX. If the node's replica is
 * LEAVING, cancels its removal instead: it is PLACED again, with the same number. */
MUST_USE enum status placement_put(struct placement *placement, uint32_t group_index, uint64_t node,
                                   uint64_t *ret_number);

/* Marks a PLACED replica as LEAVING. Returns false if it is not PLACED, or is the last such. */
MUST_USE bool placement_mark_leaving(struct placement *placement, uint32_t group_index,
                                     uint64_t number);
/* Makes a replica GONE by unlisting it. Returns false if it is not listed or is the last one. */
MUST_USE bool placement_remove(struct placement *placement, uint32_t group_index, uint64_t number);

/* Records that a replica votes. Returns false if it is not listed, or that is known already. */
MUST_USE bool placement_mark_voter(struct placement *placement, uint32_t group_index,
                                   uint64_t number);
/* Returns the group's voters, as bits by position in `list`. If none is recorded, it guesses the
 * oldest replicas: a leaving one votes until the others can do without it, which may be never.
 */
uint32_t placement_voter_bits(const struct placement *placement, uint32_t group_index,
                              uint32_t replicas);
/* Records those guesses, where the record begins. They are `certain` in a new cluster. */
void placement_guess_voters(struct placement *placement, uint32_t replicas, bool certain);

static inline bool placement_is_known_voter(const struct placed_replica *replica)
{
    return replica->votes && !replica->guessed;
}

/* Sets the preferred leader. Returns false if the replica is not PLACED, or already preferred. */
MUST_USE bool placement_set_leader(struct placement *placement, uint32_t group_index,
                                   uint64_t number);
/* Returns the preferred leader, or NULL. */
const struct placed_replica *placement_leader(const struct placement *placement,
                                              uint32_t group_index);

/* Returns NULL if the replica is gone or not known yet (see placement_was_allocated). */
const struct placed_replica *placement_replica(const struct placement *placement,
                                               uint32_t group_index, uint64_t number);
/* Returns true if the replica number has been allocated, whether or not it is GONE since. */
bool placement_was_allocated(const struct placement *placement, uint64_t number);
/* Counts the group's replicas that are not leaving. */
uint32_t placement_staying(const struct placement *placement, uint32_t group_index);

/* Returns the desired number of voters: the largest odd number not above either argument. */
uint32_t placement_voters(uint32_t replicas, uint32_t nodes);

/* Returns the desired number of replicas with this many available nodes: the voters, plus a learner
 * if there are two nodes. Two voters could not tolerate the loss of either. */
uint32_t placement_copies(uint32_t replicas, uint32_t nodes);

/* A replica to add, with `replicas: 1` (otherwise: plan.h). placement_next() finds a group, the
 * system group first, with fewer than `wanted` replicas on `nodes`, and picks the node with the
 * fewest replicas; a tie goes to the earliest in `nodes`. Replicas on other nodes are neither
 * counted nor removed. It returns false if no group both needs and can hold another. */
struct placement_step {
    uint32_t group_index;
    uint64_t node;
};
bool placement_next(const struct placement *placement, const uint64_t *nodes, uint32_t node_count,
                    uint32_t wanted, struct placement_step *ret_step);

/* Returns true if any group has a replica placed on the node. */
bool placement_has_node(const struct placement *placement, uint64_t node);

/* Returns true, with its number, if the group has a replica placed on the node. */
bool placement_find(const struct placement *placement, uint32_t group_index, uint64_t node,
                    uint64_t *ret_number);

/* Encoding: u64 next number, u32 groups, each: u8 count, each: u64 number, u64 node and, from level
 * 3 on, u8 flags (1: leaving; from level 14, 2: votes, 4: guessed); then, from level 3 on, u64
 * leader. */
#define PLACEMENT_BYTES_MAX (8 + 4 + PLACEMENT_GROUPS_MAX * (1 + PLACED_MAX * 17 + 8))
void placement_encode(const struct placement *placement, uint32_t level, struct writer *writer);
/* Returns false if the input is malformed or has a different range count. *placement may then be
 * partly written. */
bool placement_decode(struct placement *placement, uint32_t ranges, uint32_t level,
                      struct reader *reader);

#endif
