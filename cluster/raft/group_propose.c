#include <string.h>

#include "cluster/base/check.h"
#include "cluster/raft/group_internal.h"

uint8_t *group_block(uint32_t bytes)
{
    return tail_block(bytes);
}

static enum status propose_entry(struct group *group, const struct group_turn *turn,
                                 enum entry_type type, uint8_t *block, uint32_t bytes)
{
    const enum status status = libraft_propose(group, turn, type, block, bytes);
    if (!group->broken)
        group_leave(group, turn);
    return status;
}

static bool accepts_proposals(const struct group *group)
{
    return group->role == GROUP_LEADER && !libraft_transferring(group);
}

enum status group_propose(struct group *group, const struct group_turn *turn, uint8_t *block,
                          uint32_t bytes, uint64_t *ret_index)
{
    CHECK(block != NULL);
    CHECK(bytes > 0);
    CHECK(bytes % 8 == 0);
    CHECK(bytes <= ENTRY_BYTES_MAX);
    enum status refusal = STATUS_OK;
    if (!group_enter(group, turn) || !accepts_proposals(group))
        refusal = STATUS_NOT_LEADER;
    else if (!durable_has_capacity(group, bytes, 1))
        refusal = STATUS_FULL;
    if (refusal != STATUS_OK) {
        tail_block_free(block);
        return refusal;
    }
    const uint64_t index = group->terms.last_index + 1;
    const enum status status = propose_entry(group, turn, ENTRY_COMMAND, block, bytes);
    if (status == STATUS_OK)
        *ret_index = index;
    return status;
}

/* Proposes a no-op. Until it commits an entry of its term, a leader cannot rule out that another
 * CHANGE may still commit. libraft adds such an entry only if it inherits uncommitted ones. */
static enum status barrier(struct group *group, const struct group_turn *turn)
{
    if (terms_last(&group->terms) == libraft_term(group))
        return STATUS_CONFLICT;
    uint8_t *block = group_block(8);
    if (block == NULL)
        return STATUS_NO_MEMORY;
    memset(block, 0, 8);
    const enum status status = propose_entry(group, turn, ENTRY_BARRIER, block, 8);
    return status == STATUS_OK ? STATUS_CONFLICT : status;
}

/* A voter that lacks committed entries cannot contribute to a quorum (Ongaro, 2014, section 4.2.1).
 * It might not even know that it is in the group, and would refuse to vote. So only a learner that
 * has caught up may become a voter. */
static bool new_voters_are_up_to_date(const struct group *group, const struct replica_set *next)
{
    for (uint32_t i = 0; i < next->count; i++) {
        const struct replica *replica = &next->list[i];
        const struct replica *present = replica_set_find(&group->replicas, replica->number);
        const bool was_voter = present != NULL && present->role == REPLICA_VOTER;
        if (replica->role == REPLICA_VOTER && !was_voter &&
            (present == NULL || !group_caught_up(group, replica->number)))
            return false;
    }
    return true;
}

enum status group_change(struct group *group, const struct group_turn *turn,
                         const struct replica *replicas, uint32_t count)
{
    if (!group_enter(group, turn) || !accepts_proposals(group))
        return STATUS_NOT_LEADER;
    if (libraft_uncommitted_change(group) != 0)
        return STATUS_CONFLICT;
    struct replica_set wanted, next;
    enum status status = replica_set_make(&wanted, replicas, count);
    if (status == STATUS_OK)
        status = replica_set_change(&group->replicas, &wanted, &next);
    if (status != STATUS_OK)
        return status;
    if (terms_of(&group->terms, group->commit) != libraft_term(group))
        return barrier(group, turn);
    /* The last change must be applied, since it records which replica numbers were used. */
    if (!new_voters_are_up_to_date(group, &next) ||
        group->replicas_applied_index < libraft_last_change(group))
        return STATUS_CONFLICT;
    replica_set_note_used(&next, replica_set_last(&group->replicas_applied));

    uint8_t payload[REPLICA_SET_BYTES_MAX];
    const uint32_t bytes = replica_set_encode(&next, payload);
    uint8_t *block = group_block(bytes);
    if (block == NULL)
        return STATUS_NO_MEMORY;
    memcpy(block, payload, bytes);
    return propose_entry(group, turn, ENTRY_CHANGE, block, bytes);
}

bool group_changing(const struct group *group)
{
    return libraft_uncommitted_change(group) != 0;
}

enum status group_transfer(struct group *group, const struct group_turn *turn, uint64_t replica)
{
    if (!group_enter(group, turn) || !accepts_proposals(group))
        return STATUS_NOT_LEADER;
    const struct replica *target = replica_set_find(&group->replicas, replica);
    if (target == NULL || target->role != REPLICA_VOTER || replica == group->config.replica)
        return STATUS_INVALID;
    /* A libraft follower takes over only if its log is as long as the leader's. An entry of this
     * term removes any leftover entries of an earlier one. */
    if (terms_last(&group->terms) != libraft_term(group))
        return barrier(group, turn);
    const enum status status = libraft_transfer(group, turn, replica);
    if (!group->broken)
        group_leave(group, turn);
    return status;
}
