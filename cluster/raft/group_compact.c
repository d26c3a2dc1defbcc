#include "cluster/base/check.h"
#include "cluster/raft/group_internal.h"

/* Minimum number of entries that justifies a separate compaction write. */
#define WORTH_ENTRIES 256

uint64_t compact_everywhere(const struct group *group)
{
    if (group->role != GROUP_LEADER)
        return group->everywhere;
    uint64_t everywhere = group->durable_index;
    for (uint32_t i = 0; i < group->replicas.count; i++) {
        const uint64_t number = group->replicas.list[i].number;
        if (number == group->config.replica)
            continue;
        const uint64_t match = libraft_match(group, number);
        if (match < everywhere)
            everywhere = match;
    }
    return everywhere;
}

/* Returns the last entry that may be compacted. Keeps the newest entry that every replica has,
 * because the next AppendEntries needs its term. Waits for a replica for at most one snapshot. */
static uint64_t compaction_limit(const struct group *group, uint64_t index)
{
    const bool alone = group->replicas.count == 1;
    const uint64_t everywhere = alone ? index + 1 : compact_everywhere(group);
    const uint64_t spare = everywhere > 0 ? everywhere - 1 : 0;
    uint64_t through = spare < index ? spare : index;
    if (through < group->base_before)
        through = group->base_before;
    return through > group->terms.base ? through : group->terms.base;
}

/* Records the snapshot and compacts the log through `through`, in one write. */
static void cut_log(struct group *group, const struct group_turn *turn, uint64_t through)
{
    const struct group_base *base = &group->base;
    struct effect *effect = effects_add(turn->effects, EFFECT_COMPACT);
    effect->group = group->config.group;
    effect->write_seq = turn->write_seq;
    effect->compact.index = base->index;
    effect->compact.term = base->term;
    effect->compact.through = through;
    group->newest_write_seq = turn->write_seq;

    libraft_compact(group, turn, through);
    if (through > group->terms.base)
        terms_drop(&group->terms, through, through == base->index ? base->term : 0);
    /* The outstanding read may refer to compacted entries, so its result is ignored. */
    if (group->reading && group->read_first <= through)
        group->read_overtaken = true;
}

void group_compact(struct group *group, const struct group_turn *turn,
                   const struct group_base *base)
{
    CHECK(base->index > group->base.index);
    CHECK(base->index <= group->applied);
    CHECK(base->index <= group->durable_index);
    CHECK(group_has(group, base->index, base->term));
    if (!group_enter(group, turn))
        return;
    group->base_before = group->base.index;
    group->base = *base;
    cut_log(group, turn, compaction_limit(group, base->index));
    if (!group->broken)
        group_leave(group, turn);
}

bool group_trim(struct group *group, const struct group_turn *turn, bool force)
{
    const uint64_t index = group->base.index;
    if (group->terms.base >= index)
        return true;
    if (!group->started || group->broken || (!force && compact_everywhere(group) < index) ||
        !group_enter(group, turn))
        return false;
    cut_log(group, turn, index);
    if (!group->broken)
        group_leave(group, turn);
    return true;
}

void compact_more(struct group *group, const struct group_turn *turn)
{
    const uint64_t index = group->base.index;
    if (index == 0 || group->terms.base >= index || !group_capacity(group, turn, 2))
        return;
    const uint64_t through = compaction_limit(group, index);
    const uint64_t more = through - group->terms.base;
    if (more >= WORTH_ENTRIES || (more > 0 && through == index))
        cut_log(group, turn, through);
}

void compact_strand(struct group *group, uint64_t replica)
{
    CHECK(replica != 0);
    uint32_t free_slot = REPLICA_SET_MAX;
    for (uint32_t i = 0; i < REPLICA_SET_MAX; i++) {
        if (group->stranded[i] == replica)
            return;
        /* Reuse the slot of a replica that was removed. */
        if (group->stranded[i] == 0 ||
            replica_set_find(&group->replicas, group->stranded[i]) == NULL)
            free_slot = i;
    }
    if (free_slot < REPLICA_SET_MAX)
        group->stranded[free_slot] = replica;
}

void compact_unstrand(struct group *group, uint64_t replica)
{
    for (uint32_t i = 0; i < REPLICA_SET_MAX; i++) {
        if (group->stranded[i] == replica)
            group->stranded[i] = 0;
    }
}

bool compact_prefers_snapshot(const struct group *group, const struct group_message *append)
{
    return append->append.previous_index == 0 && append->append.count > 0 &&
           group->config.whole_log_max > 0 && group->applied_bytes > group->config.whole_log_max;
}

bool group_stranded(const struct group *group, uint64_t replica)
{
    if (group_role(group) != GROUP_LEADER || replica == 0)
        return false;
    for (uint32_t i = 0; i < REPLICA_SET_MAX; i++) {
        if (group->stranded[i] == replica)
            return true;
    }
    return false;
}

void group_snapshot_point(const struct group *group, struct group_base *ret_base)
{
    *ret_base = (struct group_base){
        .index = group->applied,
        .term = terms_of(&group->terms, group->applied),
        .replicas_index = group->replicas_applied_index,
        .replicas = group->replicas_applied,
    };
}

uint64_t group_applied_bytes(const struct group *group)
{
    return group->applied_bytes;
}

uint64_t group_base_index(const struct group *group)
{
    return group->base.index;
}
