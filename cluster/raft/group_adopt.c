#include <string.h>

#include "cluster/base/check.h"
#include "cluster/raft/group_internal.h"

bool group_needs_snapshot(const struct group *group, const struct group_base *base)
{
    return group->started && !group->broken && group->role != GROUP_LEADER &&
           base->index > group->commit && base->term <= libraft_term(group) &&
           !group_has(group, base->index, base->term) &&
           !replica_set_sole_voter(&base->replicas, group->config.replica);
}

bool group_follows(const struct group *group, uint64_t node, uint64_t term)
{
    return group->started && !group->broken && group->role == GROUP_FOLLOWER &&
           term == libraft_term(group) && term == group->leader_term && node == group->leader_node;
}

uint64_t group_replica(const struct group *group)
{
    return group->config.replica;
}

/* Discards the whole log: in memory at once, and on disk with this turn's write. */
static void forget_log(struct group *group, const struct group_turn *turn)
{
    if (group->terms.last_index > group->terms.base) {
        struct effect *effect = effects_add(turn->effects, EFFECT_TRUNCATE);
        effect->group = group->config.group;
        effect->write_seq = turn->write_seq;
        effect->truncate.from = group->terms.base + 1;
    }
    group->restored_index = 0;
    group->writes_count = 0;
    outbox_clear(&group->outbox);
    tail_defer_free(&group->tail, group->kept_block);
    group->kept_block = NULL;
    group->kept = (struct log_part){0};
    group->read_overtaken = group->reading;
}

static void begin_after(struct group *group, const struct group_turn *turn,
                        const struct group_base *base)
{
    struct effect *effect = effects_add(turn->effects, EFFECT_COMPACT);
    effect->group = group->config.group;
    effect->write_seq = turn->write_seq;
    effect->compact.index = base->index;
    effect->compact.term = base->term;
    effect->compact.through = base->index;
    group->newest_write_seq = turn->write_seq;

    group->base = *base;
    group->base_before = base->index;
    group->replicas = base->replicas;
    group->replicas_applied = base->replicas;
    group->replicas_applied_index = base->replicas_index;
    group->commit = group->applied = group->durable_index = base->index;
    group->everywhere = 0;
    memset(group->stranded, 0, sizeof group->stranded);
    terms_begin(&group->terms, base->index, base->term);
    tail_restart(&group->tail, base->index + 1);
}

/* libraft's own protocol (InstallSnapshot, then RAFT_PERSISTED_SNAPSHOT) must be notified before
 * the snapshot is stored, and neither accepts entries nor leads in the meantime. Restarting libraft
 * from the snapshot is equivalent, whoever leads by then. Term and vote are preserved. */
void group_adopt(struct group *group, const struct group_turn *turn, const struct group_base *base)
{
    CHECK(group_needs_snapshot(group, base));
    if (!group_enter(group, turn))
        return;
    const struct hard_state hard_state = {.term = libraft_term(group),
                                          .vote = libraft_vote_given(group)};
    forget_log(group, turn);
    libraft_close(group);
    begin_after(group, turn, base);
    libraft_open(group);
    libraft_start(group, turn, &hard_state);
    if (!group->broken)
        group_leave(group, turn);
}
