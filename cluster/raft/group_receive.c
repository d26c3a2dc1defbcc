#include "cluster/raft/group_internal.h"

/* Every message is fully validated before libraft sees it. libraft's assertions are compiled out,
 * so invalid input would corrupt it silently. */

static bool number_ok(uint64_t number)
{
    return number < RAFT_NUMBER_LIMIT;
}

/* Validates an index and its entry's term. Both are 0 before the first entry. */
static bool position_ok(uint64_t index, uint64_t term, uint64_t message_term)
{
    return number_ok(index) && term <= message_term && (index == 0) == (term == 0);
}

/* Returns the node to reply to, or 0 if this sender may not send this message.
 *
 * Votes and entries are also accepted from unknown replicas, because our configuration may be older
 * than theirs (Ongaro, 2014, section 4.1). A joining replica has none at all. */
static uint64_t sender_node(const struct group *group, const struct group_message *message)
{
    const struct replica *sender = replica_set_find(&group->replicas, message->from);
    if (sender != NULL) {
        const bool same = message->from_node == 0 || message->from_node == sender->node;
        return same ? sender->node : 0;
    }
    if (message->type == GROUP_VOTE || message->type == GROUP_APPEND)
        return message->from_node;
    return 0;
}

static bool entry_ok(const struct log_entry *entry, uint64_t previous_term, uint64_t message_term)
{
    if (entry->type < ENTRY_COMMAND || entry->type > ENTRY_CHANGE)
        return false;
    if (entry->term == 0 || entry->term < previous_term || entry->term > message_term)
        return false;
    if (entry->data == NULL || entry->bytes == 0 || entry->bytes % 8 != 0 ||
        entry->bytes > ENTRY_BYTES_MAX)
        return false;
    struct replica_set set;
    return entry->type != ENTRY_CHANGE ||
           replica_set_decode(&set, entry->data, entry->bytes) == STATUS_OK;
}

static bool append_ok(const struct group_message *message)
{
    const uint64_t previous = message->append.previous_index;
    const uint32_t count = message->append.count;
    if (!position_ok(previous, message->append.previous_term, message->term) ||
        !number_ok(message->append.commit) || !number_ok(message->append.everywhere))
        return false;
    if (count > GROUP_APPEND_ENTRIES_MAX || !number_ok(previous + count) ||
        (count > 0 && message->append.entries == NULL))
        return false;
    /* Every log starts with the group's initial configuration. */
    if (previous == 0 && count > 0 && message->append.entries[0].type != ENTRY_CHANGE)
        return false;
    uint64_t term = message->append.previous_term, bytes = 0;
    for (uint32_t i = 0; i < count; i++) {
        const struct log_entry *entry = &message->append.entries[i];
        if (!entry_ok(entry, term, message->term))
            return false;
        term = entry->term;
        bytes += entry->bytes;
    }
    return count <= 1 || bytes <= GROUP_APPEND_BYTES_MAX;
}

/* A follower acknowledges only what we sent in this term, so an index beyond our log is invalid. */
static bool append_result_ok(const struct group *group, const struct group_message *message)
{
    const uint64_t rejected = message->append_result.rejected;
    const uint64_t last = message->append_result.last_index;
    if (!number_ok(rejected) || !number_ok(last))
        return false;
    if (rejected > 0)
        return last < rejected;
    return group->role != GROUP_LEADER || message->term != libraft_term(group) ||
           last <= group->terms.last_index;
}

static bool message_ok(const struct group *group, const struct group_message *message)
{
    if (message->group != group->config.group || message->to != group->config.replica ||
        message->from == group->config.replica)
        return false;
    if (message->from == 0 || !number_ok(message->from) || message->term == 0 ||
        !number_ok(message->term))
        return false;
    switch (message->type) {
    case GROUP_APPEND:
        return append_ok(message);
    case GROUP_APPEND_RESULT:
        return append_result_ok(group, message);
    case GROUP_VOTE:
        return position_ok(message->vote.last_index, message->vote.last_term, message->term);
    case GROUP_VOTE_RESULT:
        return true;
    case GROUP_TIMEOUT_NOW:
        return position_ok(message->timeout_now.last_index, message->timeout_now.last_term,
                           message->term);
    }
    return false;
}

/* Returns true for a valid but stale message, on which libraft would still act.
 *
 * libraft processes a vote result as a candidate, whatever its role. A rejection of an acknowledged
 * index would make it rewind that follower and never send it another entry. A passive replica must
 * not become leader. */
static bool is_stale(const struct group *group, const struct group_message *message)
{
    const uint64_t term = libraft_term(group);
    const uint64_t rejected = message->append_result.rejected;
    switch (message->type) {
    case GROUP_APPEND_RESULT:
        return group->role != GROUP_LEADER || (message->term == term && rejected > 0 &&
                                               rejected <= libraft_match(group, message->from));
    case GROUP_VOTE_RESULT:
        return group->role != GROUP_CANDIDATE || group->passive ||
               (message->vote_result.granted &&
                message->term != term + (message->vote_result.pre_vote ? 1 : 0));
    case GROUP_TIMEOUT_NOW:
        return message->term != term || group->passive;
    default:
        return false;
    }
}

/* Rejects an AppendEntries of an older term. The reply must read as a rejection even if its
 * recipient leads again, in our term, when it arrives; a rejected index of 0 would mean success. */
static void reject_old_leader(struct group *group, const struct group_message *append,
                              uint64_t node)
{
    const uint64_t previous = append->append.previous_index;
    const uint64_t rejected = previous > 0 ? previous : 1;
    const struct group_message answer = {
        .group = group->config.group,
        .type = GROUP_APPEND_RESULT,
        .from = group->config.replica,
        .from_node = send_own_node(group),
        .to = append->from,
        .term = libraft_term(group),
        .append_result = {.rejected = rejected, .last_index = rejected - 1},
    };
    send_hold(group, &answer, node);
}

/* A new CHANGE that matches our log proves that its leader had committed the previous one. */
static void confirm_earlier_change(struct group *group, const struct group_turn *turn,
                                   const struct group_message *part)
{
    const uint64_t open = libraft_uncommitted_change(group);
    const uint64_t previous = part->append.previous_index;
    const struct log_entry *first = part->append.entries;
    if (part->append.count > 0 && first->type == ENTRY_CHANGE && open != 0 && open <= previous &&
        group_has(group, previous, part->append.previous_term) &&
        !group_has(group, previous + 1, first->term))
        libraft_confirm_change(group, turn);
}

static uint32_t entries_before_change(const struct log_entry *entries, uint32_t count)
{
    uint32_t i = 1;
    while (i < count && entries[i].type != ENTRY_CHANGE)
        i++;
    return i < count ? i : count;
}

/* Steps libraft with the entries from `at` up to the next CHANGE. Returns their count, or 0 if the
 * rest should be dropped. */
static uint32_t step_part(struct group *group, const struct group_turn *turn,
                          const struct group_message *whole, uint32_t at, uint64_t node)
{
    struct group_message part = *whole;
    if (at > 0) {
        part.append.previous_index += at;
        part.append.previous_term = whole->append.entries[at - 1].term;
        part.append.entries += at;
    }
    const uint32_t left = whole->append.count - at;
    part.append.count = left > 0 ? entries_before_change(part.append.entries, left) : 0;
    const uint64_t last = part.append.previous_index + part.append.count;
    if (part.append.commit > last)
        part.append.commit = last;

    confirm_earlier_change(group, turn, &part);
    if (!group->broken)
        libraft_append(group, turn, &part, node);
    if (group->broken || part.append.count == 0)
        return 0;
    const uint64_t last_term = part.append.entries[part.append.count - 1].term;
    return group_has(group, last, last_term) ? part.append.count : 0;
}

static uint64_t append_bytes(const struct group_message *message)
{
    uint64_t bytes = 0;
    for (uint32_t i = 0; i < message->append.count; i++)
        bytes += message->append.entries[i].bytes;
    return bytes;
}

/* Skips entries at or below the base, which are compacted or whose terms are unknown. They were
 * committed, so they match the leader's. */
static void skip_compacted(const struct group *group, struct group_message *append)
{
    const uint64_t base = group->base.index;
    if (append->append.previous_index >= base || append->append.previous_index > group->terms.base)
        return;
    const uint64_t gone = base - append->append.previous_index;
    if (gone < append->append.count) {
        append->append.entries += gone;
        append->append.count -= (uint32_t)gone;
    } else {
        append->append.count = 0;
    }
    append->append.previous_index = base;
    append->append.previous_term = group->base.term;
}

static bool receive_append(struct group *group, const struct group_turn *turn,
                           const struct group_message *message, uint64_t node)
{
    const uint64_t term = libraft_term(group);
    if (message->term < term) {
        reject_old_leader(group, message, node);
        return true;
    }
    /* A term has at most one leader, so a message from a second one is invalid. */
    if (message->term == term && group->role == GROUP_LEADER)
        return false;
    if (message->term == group->leader_term && message->from != group->leader)
        return false;
    lag_heard_leader(group, message);
    group->leader_term = message->term;
    group->leader = message->from;
    group->leader_node = node;
    group->leader_heard_ms = group->now_ms;
    group->leader_gone = false;
    group->everywhere = message->append.everywhere;

    /* If too much awaits the disk, drop the entries and treat the message as a heartbeat. */
    struct group_message accepted = *message;
    skip_compacted(group, &accepted);
    if (!durable_has_capacity(group, append_bytes(&accepted), accepted.append.count))
        accepted.append.count = 0;
    uint32_t at = 0, parts = 0;
    do {
        const uint32_t stepped = step_part(group, turn, &accepted, at, node);
        if (stepped == 0)
            break;
        at += stepped;
        parts++;
    } while (at < accepted.append.count && parts < GROUP_PARTS_MAX);
    if (!group->broken)
        send_sign_of_life(group);
    return true;
}

void group_receive(struct group *group, const struct group_turn *turn,
                   const struct group_message *message)
{
    if (!group_enter(group, turn))
        return;
    const uint64_t node = sender_node(group, message);
    bool ok = node != 0 && message_ok(group, message);
    if (ok && message->type == GROUP_APPEND_RESULT) {
        follower_of(group, message->from)->heard_ms = group->now_ms;
        if (message->term == libraft_term(group) && !is_stale(group, message))
            send_answered(group, message, node);
        /* Even an empty replica acknowledges index 0, so only a higher one clears the mark. */
        if (message->append_result.rejected == 0 && message->append_result.last_index > 0)
            compact_unstrand(group, message->from);
    }
    if (ok && message->type == GROUP_APPEND)
        ok = receive_append(group, turn, message, node);
    else if (ok && message->type == GROUP_VOTE)
        libraft_vote(group, turn, message, node);
    else if (ok && !is_stale(group, message))
        libraft_receive(group, turn, message, node);
    if (!ok)
        group->dropped++;
    if (!group->broken)
        group_leave(group, turn);
}
