
#include "cluster/base/array.h"
#include "cluster/base/check.h"
#include "cluster/raft/group_internal.h"

void durable_write_state(struct group *group, const struct group_turn *turn,
                         const struct hard_state *hard_state)
{
    struct effect *effect = effects_add(turn->effects, EFFECT_HARD_STATE);
    effect->group = group->config.group;
    effect->write_seq = turn->write_seq;
    effect->hard_state = *hard_state;
    effect->hard_state.replica = group->config.replica;
    group->state_write_seq = turn->write_seq;
    group->newest_write_seq = turn->write_seq;
}

static uint64_t smaller(uint64_t a, uint64_t b)
{
    return a < b ? a : b;
}

static void truncate(struct group *group, const struct group_turn *turn, uint64_t from)
{
    /* libraft never replaces committed entries. */
    CHECK(from > group->commit);
    struct effect *effect = effects_add(turn->effects, EFFECT_TRUNCATE);
    effect->group = group->config.group;
    effect->write_seq = turn->write_seq;
    effect->truncate.from = from;

    terms_truncate(&group->terms, from);
    tail_truncate(&group->tail, from);
    group->durable_index = smaller(group->durable_index, from - 1);
    group->restored_index = smaller(group->restored_index, from - 1);
    if (group->reading && from <= group->read_last)
        group->read_overtaken = true;
    for (uint32_t i = 0; i < group->writes_count; i++)
        group->writes[i].last = smaller(group->writes[i].last, from - 1);
}

static void note_write(struct group *group, uint64_t write_seq, uint64_t last)
{
    if (group->writes_count > 0 && group->writes[group->writes_count - 1].write_seq == write_seq) {
        group->writes[group->writes_count - 1].last = last;
        return;
    }
    group->writes = array_reserve(group->writes, sizeof *group->writes, group->writes_count,
                                  &group->writes_capacity, 8);
    CHECK(group->writes != NULL);
    group->writes[group->writes_count++] = (struct written){write_seq, last};
}

void durable_write_entries(struct group *group, const struct group_turn *turn, uint64_t first,
                           const struct raft_entry *entries, uint32_t count)
{
    CHECK(count > 0);
    if (first <= group->terms.last_index)
        truncate(group, turn, first);
    CHECK(first == group->terms.last_index + 1);
    CHECK(first == tail_last(&group->tail) + 1);

    struct log_entry *list = arena_alloc(turn->arena, count * sizeof *list);
    for (uint32_t i = 0; i < count; i++) {
        list[i] = (struct log_entry){
            .term = entries[i].term,
            .type = (enum entry_type)entries[i].type,
            .data = entries[i].buf.base,
            .bytes = (uint32_t)entries[i].buf.len,
        };
        terms_append(&group->terms, list[i].term);
        tail_append(&group->tail, &list[i], entries[i].batch);
    }
    struct effect *effect = effects_add(turn->effects, EFFECT_APPEND);
    effect->group = group->config.group;
    effect->write_seq = turn->write_seq;
    effect->append.first = first;
    effect->append.entries = list;
    effect->append.count = count;
    group->newest_write_seq = turn->write_seq;
    note_write(group, turn->write_seq, group->terms.last_index);
}

/* Advances durable_index over the writes through this `write_seq`. */
static void collect(struct group *group, uint64_t write_seq)
{
    uint32_t done = 0;
    while (done < group->writes_count && group->writes[done].write_seq <= write_seq) {
        if (group->writes[done].last > group->durable_index)
            group->durable_index = group->writes[done].last;
        done++;
    }
    group->writes_count -= done;
    for (uint32_t i = 0; i < group->writes_count; i++)
        group->writes[i] = group->writes[i + done];
    CHECK(group->durable_index <= group->terms.last_index);
}

void group_persisted(struct group *group, const struct group_turn *turn, uint64_t write_seq)
{
    CHECK(write_seq <= turn->write_seq);
    if (!group_enter(group, turn))
        return;
    if (write_seq > group->durable_write_seq) {
        group->durable_write_seq = write_seq;
        group->disk_ms = group->now_ms;
        collect(group, write_seq);
    }
    group_leave(group, turn);
}

bool group_awaits_disk(const struct group *group)
{
    return !group->broken && group->newest_write_seq > group->durable_write_seq;
}

void durable_report(struct group *group, const struct group_turn *turn)
{
    /* libraft assumes that a candidate has no pending writes, and would return RAFT_SHUTDOWN. The
     * report waits until we are leader or follower. */
    if (group->role == GROUP_CANDIDATE || group->durable_index <= libraft_stored(group))
        return;
    libraft_persisted(group, turn, group->durable_index);
}

bool durable_has_capacity(const struct group *group, uint64_t bytes, uint64_t entries)
{
    const uint64_t settled = group->role == GROUP_LEADER
                                 ? smaller(group->durable_index, group->commit)
                                 : group->durable_index;
    const uint64_t waiting = group->terms.last_index - settled;
    if (waiting == 0)
        return true;
    /* An entry counts as at most one tail, or a stream of small ones would keep a larger one out
     * for good. Only tests have such entries. */
    const uint64_t tail_max = group->config.tail_bytes_max;
    return waiting + entries <= GROUP_PENDING_ENTRIES_MAX &&
           tail_bytes_after(&group->tail, settled) + smaller(bytes, entries * tail_max) <=
               2 * tail_max;
}
