/* cluster/raft/replica_set.h -- Replica set: a group's Raft configuration, the payload of a CHANGE
 * entry.
 *
 * The payload uses libraft's encoding because libraft reads it too. Its decoder trusts every byte,
 * so replica_set_decode() must accept a payload before libraft sees it. A replica's address is the
 * text "NUMBER@NODE" (decimal, 16 hex digits), which is unique and identifies the replica's node.
 *
 *   u8 version = 1 | u64 count | count x { u64 number | address | 0 | u8 role } | zeros to 8 bytes
 *   | u64 the highest number ever used, only if that replica has been removed
 *
 * libraft ignores the last field. It shows each node which numbers cannot be new, whatever else the
 * node has seen (system/reshape.h). */
#ifndef CAIRN_CLUSTER_RAFT_REPLICA_SET_H
#define CAIRN_CLUSTER_RAFT_REPLICA_SET_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/base/status.h"

/* During a move, new replicas are added before old ones are removed, so both must fit. */
#define REPLICA_SET_MAX (REPLICAS_MAX * 2)

/* Upper bound of replica numbers, terms and indexes, so that their sums cannot overflow. */
#define RAFT_NUMBER_LIMIT (UINT64_C(1) << 62)

/* "18446744073709551615@ffffffffffffffff" and a NUL. */
#define REPLICA_ADDRESS_BYTES 38

#define REPLICA_SET_BYTES_MAX 680

/* These values are stored on disk, and equal libraft's. */
enum replica_role {
    REPLICA_LEARNER, /* receives the log but does not vote */
    REPLICA_VOTER,
};

struct replica {
    uint64_t number; /* its Raft id; 1 to RAFT_NUMBER_LIMIT - 1 */
    uint64_t node;   /* the node that holds it; above 0 */
    enum replica_role role;
};

struct replica_set {
    uint32_t count;
    struct replica list[REPLICA_SET_MAX];
    uint64_t out; /* highest number ever used, if that replica was removed; else 0 */
};

/* Returns STATUS_INVALID for no or too many replicas, a duplicate number, or a number, node or role
 * out of range. */
MUST_USE enum status replica_set_make(struct replica_set *set, const struct replica *replicas,
                                      uint32_t count);

/* Returns NULL if the replica is not in the set. */
const struct replica *replica_set_find(const struct replica_set *set, uint64_t number);
uint32_t replica_set_voters(const struct replica_set *set);
/* Returns the highest replica number ever used. */
uint64_t replica_set_last(const struct replica_set *set);
/* Records that number `last` was used in an earlier set. */
void replica_set_note_used(struct replica_set *set, uint64_t last);
bool replica_set_sole_voter(const struct replica_set *set, uint64_t number);

/* Sets `next` to `present` plus the single difference in `wanted`: one replica added, removed or
 * promoted. The others keep their positions, because libraft identifies followers by position when
 * their count is unchanged.
 *
 * A voter is never demoted. As a learner it could receive that CHANGE before the others, and then
 * refuse to vote for shorter logs while being unable to lead.
 *
 * Returns STATUS_INVALID if there is not exactly one difference, a replica changes node, a voter is
 * demoted, no voter remains, or only one of several does. */
MUST_USE enum status replica_set_change(const struct replica_set *present,
                                        const struct replica_set *wanted, struct replica_set *next);

/* Returns the number of bytes, a multiple of 8. */
uint32_t replica_set_encode(const struct replica_set *set, uint8_t data[REPLICA_SET_BYTES_MAX]);

/* Returns STATUS_INVALID for anything that replica_set_encode() would not write. */
MUST_USE enum status replica_set_decode(struct replica_set *set, const uint8_t *data, size_t bytes);

void replica_address_format(char text[REPLICA_ADDRESS_BYTES], uint64_t number, uint64_t node);
/* `length` excludes the NUL. Returns STATUS_INVALID for anything that replica_address_format()
 * would not write. */
MUST_USE enum status replica_address_parse(const char *text, size_t length, uint64_t *ret_number,
                                           uint64_t *ret_node);

#endif
