#include <string.h>

#include "cluster/base/check.h"
#include "cluster/raft/group_internal.h"

static bool entry_to_apply(const struct group *group, uint64_t index, struct log_entry *ret_entry)
{
    if (index > group->commit)
        return false;
    if (tail_get(&group->tail, index, ret_entry))
        return true;
    const struct log_part *kept = &group->kept;
    if (index < kept->first || index - kept->first >= kept->count)
        return false;
    *ret_entry = kept->entries[index - kept->first];
    return true;
}

/* Tracks the applied configuration, for snapshots. A CHANGE decodes: it was checked on arrival. */
static void note_replicas(struct group *group, const struct log_entry *entry)
{
    struct replica_set set;
    if (replica_set_decode(&set, entry->data, entry->bytes) != STATUS_OK)
        return;
    group->replicas_applied = set;
    group->replicas_applied_index = group->applied;
}

/* Barriers and configuration changes are not passed to the state machine. */
void apply_skip_internal(struct group *group)
{
    struct log_entry entry;
    while (entry_to_apply(group, group->applied + 1, &entry) && entry.type != ENTRY_COMMAND) {
        group->applied++;
        group->applied_bytes += entry.bytes;
        if (entry.type == ENTRY_CHANGE)
            note_replicas(group, &entry);
    }
}

bool group_has_committed(const struct group *group)
{
    struct log_entry entry;
    return !group->broken && entry_to_apply(group, group->applied + 1, &entry);
}

bool group_next_committed(struct group *group, const struct group_turn *turn, uint64_t *ret_index,
                          struct log_entry *ret_entry)
{
    if (!group_enter(group, turn))
        return false;
    apply_skip_internal(group);
    struct log_entry entry;
    const bool found = entry_to_apply(group, group->applied + 1, &entry);
    if (found) {
        group->applied++;
        group->applied_bytes += entry.bytes;
        *ret_index = group->applied;
        *ret_entry = entry;
    }
    /* Evicted entries stay in memory until the next turn, so *ret_entry remains valid. */
    apply_skip_internal(group);
    apply_evict(group);
    lag_watch_own(group);
    apply_read_log(group, turn);
    return found;
}

void apply_evict(struct group *group)
{
    if (group->kept_block != NULL && group->applied + 1 >= group->kept.first + group->kept.count) {
        tail_defer_free(&group->tail, group->kept_block);
        group->kept_block = NULL;
        group->kept = (struct log_part){0};
    }
    if (group->tail.count == 0)
        return;
    /* Only durable entries are evicted. A leader also keeps uncommitted ones, which followers may
     * need soon. Applied entries are kept only while another replica lacks them, or a node would
     * fill a tail for each of its ranges. Unapplied ones are kept up to twice the limit. */
    uint64_t through = group->durable_index;
    if (group->role == GROUP_LEADER && group->commit < through)
        through = group->commit;
    const uint64_t applied = group->applied < through ? group->applied : through;
    const uint64_t bytes_max = group->config.tail_bytes_max;
    if (applied >= group->tail.first) {
        const uint64_t everywhere = compact_everywhere(group);
        tail_evict(&group->tail, everywhere < applied ? everywhere : applied, 0, 0);
    }
    tail_evict(&group->tail, applied, bytes_max, GROUP_TAIL_ENTRIES_MAX);
    tail_evict(&group->tail, through, 2 * bytes_max, 2 * GROUP_TAIL_ENTRIES_MAX);
    tail_evict(&group->tail, group->evict_index < applied ? group->evict_index : applied, 0, 0);
}

void group_evict_applied(struct group *group)
{
    group->evict_index = group->applied;
    apply_evict(group);
}

static bool apply_wants(const struct group *group, uint64_t *ret_first, uint64_t *ret_last)
{
    const uint64_t next = group->applied + 1;
    struct log_entry entry;
    if (next > group->commit || entry_to_apply(group, next, &entry))
        return false;
    CHECK(next < group->tail.first);
    *ret_first = next;
    *ret_last = group->commit < group->tail.first ? group->commit : group->tail.first - 1;
    return true;
}

void apply_read_log(struct group *group, const struct group_turn *turn)
{
    if (group->reading || !group_capacity(group, turn, 1))
        return;
    uint64_t first = 0, last = 0, send_first = 0, send_last = 0;
    uint32_t bytes_max = LOG_READ_BYTES_MAX, send_bytes_max = 0;
    const bool applying = apply_wants(group, &first, &last);
    const bool sending = send_wants(group, &send_first, &send_last, &send_bytes_max);
    if (!applying && !sending)
        return;
    if (sending && (!applying || group->send_reads_next)) {
        first = send_first;
        last = send_last;
        bytes_max = send_bytes_max;
        group->send_reads_next = false;
    } else {
        group->send_reads_next = true;
    }
    CHECK(last <= group->durable_index);

    group->reading = true;
    group->read_first = first;
    group->read_last = last;
    struct effect *effect = effects_add(turn->effects, EFFECT_READ_LOG);
    effect->group = group->config.group;
    effect->read_log.first = first;
    effect->read_log.last = last;
    effect->read_log.bytes_max = bytes_max;
}

/* Copies the entries that are to be applied next. */
static void keep(struct group *group, const struct log_part *given)
{
    const uint64_t next = group->applied + 1;
    if (next < given->first || next - given->first >= given->count || next > group->commit)
        return;
    const struct log_entry *from = &given->entries[next - given->first];
    uint32_t count = given->count - (uint32_t)(next - given->first);
    if (count > group->commit - group->applied)
        count = (uint32_t)(group->commit - group->applied);

    size_t bytes = count * sizeof *from;
    for (uint32_t i = 0; i < count; i++)
        bytes += from[i].bytes;
    struct log_entry *entries = tail_block(bytes);
    CHECK(entries != NULL);
    uint8_t *data = (uint8_t *)(entries + count);
    for (uint32_t i = 0; i < count; i++) {
        entries[i] = from[i];
        entries[i].data = data;
        memcpy(data, from[i].data, from[i].bytes);
        data += from[i].bytes;
    }
    tail_defer_free(&group->tail, group->kept_block);
    group->kept_block = entries;
    group->kept = (struct log_part){.first = next, .count = count, .entries = entries};
}

/* The requested entries are durable and were not truncated, so they must match what was written. */
static bool readable(const struct group *group, const struct log_part *given)
{
    if (given->count == 0 || given->first != group->read_first ||
        given->count - 1 > group->read_last - given->first)
        return false;
    for (uint32_t i = 0; i < given->count; i++) {
        const struct log_entry *entry = &given->entries[i];
        if (!group_has(group, given->first + i, entry->term))
            return false;
        if (entry->type < ENTRY_COMMAND || entry->type > ENTRY_CHANGE || entry->bytes == 0 ||
            entry->bytes > ENTRY_BYTES_MAX || entry->bytes % 8 != 0 || entry->data == NULL)
            return false;
    }
    return true;
}

bool group_log_read_pending(const struct group *group)
{
    return group->reading;
}

void group_log_read(struct group *group, const struct group_turn *turn, uint64_t first,
                    const struct log_entry *entries, uint32_t count)
{
    if (!group_enter(group, turn) || !group->reading)
        return;
    group->reading = false;
    if (group->read_overtaken) {
        group->read_overtaken = false;
        group_leave(group, turn);
        return;
    }
    group->given = (struct log_part){.first = first, .count = count, .entries = entries};
    if (!readable(group, &group->given)) {
        group->given = (struct log_part){0};
        group_break(group, turn, "the entries read from the log differ from those written");
        return;
    }
    keep(group, &group->given);
    group_leave(group, turn);
    group->given = (struct log_part){0};
}
