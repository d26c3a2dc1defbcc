#include <string.h>

#include "cluster/base/check.h"
#include "cluster/raft/group_internal.h"

/* Approximate wire overhead per entry. */
#define ENTRY_OVERHEAD_BYTES 16

/* Slow-start credits per acknowledgement, and at the start of a run. */
#define CREDITS_PER_ACK 2

uint64_t send_own_node(const struct group *group)
{
    const struct replica *own = replica_set_find(&group->replicas, group->config.replica);
    return own != NULL ? own->node : 0;
}

/* See "Durability" in group.h. */
static bool waits_for_own_disk(const struct group *group, const struct group_message *message)
{
    return message->type != GROUP_APPEND || replica_set_voters(&group->replicas) == 1 ||
           libraft_uncommitted_change(group) > group->durable_index;
}

/* An unresponsive follower gets only heartbeats until it replies again. */
static bool is_away(const struct group *group, const struct follower *follower)
{
    const uint64_t last_ms =
        follower->heard_ms > group->elected_ms ? follower->heard_ms : group->elected_ms;
    return group->now_ms - last_ms >= group->timeouts.election_ms;
}

void send_hold(struct group *group, const struct group_message *message, uint64_t node)
{
    struct held_message held = {
        .message = *message,
        .node = node,
        .after_write_seq =
            waits_for_own_disk(group, message) ? group->newest_write_seq : group->state_write_seq,
    };
    if (message->type == GROUP_APPEND && compact_prefers_snapshot(group, message))
        compact_strand(group, message->to);
    if (message->type == GROUP_APPEND &&
        (is_away(group, follower_of(group, message->to)) || group_stranded(group, message->to)))
        held.message.append.count = 0;
    outbox_add(&group->outbox, &held);
}

void send_sign_of_life(struct group *group)
{
    const uint64_t waited_ms = group->now_ms - group->disk_ms;
    if (waited_ms < group->timeouts.heartbeat_ms || waited_ms >= GROUP_LAGGING_MS)
        return;
    const struct held_message held = {
        .message = {.group = group->config.group,
                    .type = GROUP_APPEND_RESULT,
                    .from = group->config.replica,
                    .from_node = send_own_node(group),
                    .to = group->leader,
                    .term = libraft_term(group)},
        .node = group->leader_node,
        .after_write_seq = group->state_write_seq,
    };
    outbox_add(&group->outbox, &held);
}

/* A leader's or candidate's message is obsolete once its term or role has changed. */
static bool expired(const struct group *group, const struct group_message *message)
{
    switch (message->type) {
    case GROUP_APPEND:
        /* Its entries may have been compacted since, because every replica has them. */
        if (message->append.count > 0 && message->append.previous_index < group->terms.base)
            return true;
        return group->role != GROUP_LEADER || message->term != libraft_term(group);
    case GROUP_TIMEOUT_NOW:
        return group->role != GROUP_LEADER || message->term != libraft_term(group);
    case GROUP_VOTE:
        return group->role != GROUP_CANDIDATE || message->term < libraft_term(group);
    case GROUP_APPEND_RESULT:
    case GROUP_VOTE_RESULT:
        return false;
    }
    UNREACHABLE();
}

static void emit(struct group *group, const struct group_turn *turn,
                 const struct held_message *held, const struct log_entry *entries, uint32_t count)
{
    struct message *message = arena_alloc(turn->arena, sizeof *message);
    *message = (struct message){.kind = MESSAGE_GROUP, .group = held->message};
    if (held->message.type == GROUP_APPEND) {
        message->group.append.entries = entries;
        message->group.append.count = count;
        message->group.append.everywhere = compact_everywhere(group);
    }
    struct effect *effect = effects_add(turn->effects, EFFECT_SEND);
    effect->group = group->config.group;
    effect->send.node = held->node;
    effect->send.message = message;
}

/* Gets an entry from the tail or from the current log read. */
static bool entry_to_send(const struct group *group, const struct group_turn *turn, uint64_t index,
                          struct log_entry *ret_entry)
{
    if (tail_get(&group->tail, index, ret_entry))
        return true;
    const struct log_part *given = &group->given;
    if (index < given->first || index - given->first >= given->count)
        return false;
    const struct log_entry *entry = &given->entries[index - given->first];
    uint8_t *copy = arena_alloc(turn->arena, entry->bytes);
    memcpy(copy, entry->data, entry->bytes);
    *ret_entry = *entry;
    ret_entry->data = copy;
    return true;
}

/* Collects as many of the message's entries as are in memory and fit in one message. The last one
 * may exceed `capacity`. */
static uint32_t gather(const struct group *group, const struct group_turn *turn,
                       const struct group_message *message, uint32_t capacity,
                       struct log_entry *list, uint32_t *ret_cost)
{
    uint32_t count = 0, bytes = 0, cost = 0;
    while (count < message->append.count && cost < capacity) {
        const uint64_t index = message->append.previous_index + 1 + count;
        struct log_entry *entry = &list[count];
        if (!entry_to_send(group, turn, index, entry))
            break;
        bytes += entry->bytes;
        if (count > 0 && bytes > GROUP_APPEND_BYTES_MAX)
            break;
        cost += entry->bytes + ENTRY_OVERHEAD_BYTES;
        count++;
    }
    *ret_cost = cost;
    return count;
}

/* --- Runs: see "Flow control" in group.h ------------------------------------------------------ */

static bool is_running(const struct group *group, const struct follower *follower)
{
    return follower->running && !expired(group, &follower->next.message);
}

/* Returns the last index that libraft has asked to send. */
static uint64_t run_end(const struct follower *follower)
{
    return follower->next.message.append.previous_index + follower->next.message.append.count;
}

static void end_run(struct group *group, struct follower *follower)
{
    if (follower->running)
        flow_lost(group->config.flow, follower->next.node, group->config.group);
    follower->running = false;
}

/* An AppendEntries that starts within the run extends it, and repeated entries are not resent. The
 * heartbeat sent in their place names the last entry sent, so a follower with a gap rejects it. Any
 * other AppendEntries starts a new run. */
static struct follower *add_to_run(struct group *group, const struct held_message *held)
{
    struct follower *follower = follower_of(group, held->message.to);
    struct group_message *next = &follower->next.message;
    const uint64_t previous = held->message.append.previous_index;
    const uint64_t last = previous + held->message.append.count;
    follower->heartbeat_due = true;
    if (is_running(group, follower) && !group_stranded(group, follower->replica) &&
        previous >= follower->from && previous <= run_end(follower)) {
        if (last > run_end(follower))
            next->append.count = (uint32_t)(last - next->append.previous_index);
        next->append.commit = held->message.append.commit;
        return follower;
    }
    end_run(group, follower);
    follower->running = true;
    const uint32_t at = (uint32_t)(follower - group->followers);
    if (at >= group->runs_end)
        group->runs_end = at + 1;
    follower->from = previous;
    follower->credits = CREDITS_PER_ACK;
    follower->next = *held;
    return follower;
}

void send_answered(struct group *group, const struct group_message *result, uint64_t node)
{
    struct follower *follower = follower_of(group, result->from);
    struct group_message *next = &follower->next.message;
    const uint64_t sent = next->append.previous_index;
    const uint64_t rejected = result->append_result.rejected;
    const uint64_t last = result->append_result.last_index;
    if (rejected > 0) {
        follower->recovering = true;
        if (rejected <= sent) /* otherwise it belongs to an earlier run */
            end_run(group, follower);
        return;
    }
    if (last > libraft_match(group, result->from))
        follower->credits += CREDITS_PER_ACK;
    else if (last >= sent && follower->credits == 0)
        follower->credits = 1;
    if (follower->running && last >= run_end(follower))
        follower->recovering = false;
    flow_acked(group->config.flow, node, group->config.group, last, group->now_ms);
    if (!follower->running || last <= sent)
        return;
    /* An earlier run delivered more entries; skip them. */
    next->append.count = run_end(follower) > last ? (uint32_t)(run_end(follower) - last) : 0;
    next->append.previous_index = last;
    next->append.previous_term = terms_of(&group->terms, last);
    if (next->append.previous_term == 0)
        end_run(group, follower);
}

/* A new leader may not know the commit index yet, so all that predates its election is backlog. */
static bool is_backlog(const struct group *group, const struct follower *follower)
{
    const uint64_t index = follower->next.message.append.previous_index + 1;
    return index <= group->commit || index <= group->elected_index;
}

/* Returns the bytes of the run that may be sent now. */
static uint32_t allowance(const struct group *group, const struct follower *follower)
{
    if (follower->next.message.append.count == 0 || is_away(group, follower) ||
        (follower->recovering && follower->credits == 0))
        return 0;
    return is_backlog(group, follower)
               ? flow_capacity(group->config.flow, follower->next.node, group->now_ms)
               : UINT32_MAX;
}

/* Sends one batch of the run. Returns false if the entries must first be read from the log. */
static bool send_batch(struct group *group, const struct group_turn *turn,
                       struct follower *follower, uint32_t capacity)
{
    struct group_message batch = follower->next.message;
    if (batch.append.count > GROUP_APPEND_ENTRIES_MAX)
        batch.append.count = GROUP_APPEND_ENTRIES_MAX;
    struct log_entry *list = arena_alloc(turn->arena, batch.append.count * sizeof *list);
    uint32_t cost = 0;
    const uint32_t count = gather(group, turn, &batch, capacity, list, &cost);
    if (count == 0)
        return false;
    emit(group, turn, &follower->next, list, count);
    if (is_backlog(group, follower))
        flow_sent(group->config.flow, follower->next.node,
                  &(struct flow_batch){.group = group->config.group,
                                       .bytes = cost,
                                       .last = batch.append.previous_index + count,
                                       .sent_ms = group->now_ms});
    struct group_message *next = &follower->next.message;
    next->append.previous_index += count;
    next->append.previous_term = list[count - 1].term;
    next->append.count -= count;
    follower->credits -= follower->credits > 0;
    follower->heartbeat_due = false;
    return true;
}

/* One effect is reserved for READ_LOG. */
static bool has_capacity(const struct group *group, const struct group_turn *turn)
{
    return group_capacity(group, turn, 2);
}

/* Sends what flow control allows, or else a heartbeat if one is due. Returns false if this call's
 * effects are full. */
static bool send_run(struct group *group, const struct group_turn *turn, struct follower *follower)
{
    if (!is_running(group, follower)) {
        end_run(group, follower);
        return true;
    }
    for (uint32_t capacity; (capacity = allowance(group, follower)) > 0;) {
        if (!has_capacity(group, turn))
            return false;
        if (!send_batch(group, turn, follower, capacity))
            return true;
    }
    if (!follower->heartbeat_due)
        return true;
    if (!has_capacity(group, turn))
        return false;
    emit(group, turn, &follower->next, NULL, 0);
    follower->heartbeat_due = false;
    return true;
}

/* Sends held messages whose writes are durable. Returns false if this call's effects are full. */
static bool send_outbox(struct group *group, const struct group_turn *turn)
{
    uint32_t i = 0;
    while (i < group->outbox.count) {
        const struct held_message *held = &group->outbox.list[i];
        if (expired(group, &held->message)) {
            outbox_remove(&group->outbox, i);
            continue;
        }
        if (held->after_write_seq > group->durable_write_seq) {
            i++;
            continue;
        }
        if (!has_capacity(group, turn))
            return false;
        bool sent = true;
        if (held->message.type == GROUP_APPEND)
            sent = send_run(group, turn, add_to_run(group, held));
        else
            emit(group, turn, held, NULL, 0);
        outbox_remove(&group->outbox, i);
        if (!sent)
            return false;
    }
    return true;
}

void send_flush(struct group *group, const struct group_turn *turn)
{
    bool sent = send_outbox(group, turn);
    for (uint32_t i = 0; sent && i < group->runs_end; i++) {
        if (group->followers[i].running)
            sent = send_run(group, turn, &group->followers[i]);
    }
    while (group->runs_end > 0 && !group->followers[group->runs_end - 1].running)
        group->runs_end--;
    group->sends_left = !sent;
}

bool group_has_unsent(const struct group *group)
{
    for (uint32_t i = 0; group->role == GROUP_LEADER && i < group->runs_end; i++) {
        const struct follower *follower = &group->followers[i];
        if (follower->running && follower->next.message.append.count > 0 &&
            !is_away(group, follower))
            return true;
    }
    return false;
}

bool send_wants(const struct group *group, uint64_t *ret_first, uint64_t *ret_last,
                uint32_t *ret_bytes_max)
{
    for (uint32_t i = 0; group->role == GROUP_LEADER && i < group->runs_end; i++) {
        const struct follower *follower = &group->followers[i];
        const uint64_t first = follower->next.message.append.previous_index + 1;
        if (!is_running(group, follower) || first >= group->tail.first)
            continue;
        const uint32_t capacity = allowance(group, follower);
        if (capacity == 0)
            continue;
        *ret_first = first;
        *ret_last =
            run_end(follower) < group->tail.first ? run_end(follower) : group->tail.first - 1;
        *ret_bytes_max = capacity < LOG_READ_BYTES_MAX ? capacity : LOG_READ_BYTES_MAX;
        return true;
    }
    return false;
}
