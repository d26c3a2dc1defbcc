/* The leader's per-follower progress, and replication lag. */
#include "cluster/raft/group_internal.h"

/* Returns REPLICA_SET_MAX if the replica has no record. */
static uint32_t slot_of(const struct group *group, uint64_t replica)
{
    uint32_t at = 0;
    while (at < REPLICA_SET_MAX && group->followers[at].replica != replica)
        at++;
    return at;
}

/* May evict another record, which is as harmless as losing messages. */
struct follower *follower_of(struct group *group, uint64_t replica)
{
    uint32_t at = slot_of(group, replica);
    if (at < REPLICA_SET_MAX)
        return &group->followers[at];
    at = 0;
    while (at + 1 < REPLICA_SET_MAX &&
           replica_set_find(&group->replicas, group->followers[at].replica) != NULL)
        at++;
    group->followers[at] = (struct follower){.replica = replica, .known_ms = group->now_ms};
    return &group->followers[at];
}

void followers_elected(struct group *group)
{
    for (uint32_t i = 0; i < REPLICA_SET_MAX; i++) {
        struct follower *follower = &group->followers[i];
        *follower = (struct follower){
            .replica = follower->replica,
            .heard_ms = follower->heard_ms,
            .known_ms = group->now_ms,
        };
    }
}

uint64_t group_heard_ms(const struct group *group, uint64_t replica)
{
    const uint32_t at = slot_of(group, replica);
    return group_role(group) == GROUP_LEADER && at < REPLICA_SET_MAX ? group->followers[at].heard_ms
                                                                     : 0;
}

/* --- Lag -------------------------------------------------------------------------------------- */

/* A follower applies an entry at least a round trip after receiving it, so both limits grow with
 * the round trip. */
static uint32_t synced_ms(const struct group *group)
{
    return timeouts_extend(&group->timeouts, GROUP_SYNCED_MS, 2);
}

static uint32_t lagging_ms(const struct group *group)
{
    return timeouts_extend(&group->timeouts, GROUP_LAGGING_MS, 2);
}

/* The replica is at index `reached`, and its leader at `goal`. */
static void lag_update(const struct group *group, struct lag *lag, uint64_t reached, uint64_t goal)
{
    const uint64_t now_ms = group->now_ms;
    const uint64_t waited_ms = now_ms - lag->target_ms;
    if (reached < lag->target && reached < goal) {
        lag->behind |= waited_ms >= lagging_ms(group);
        return;
    }
    if (waited_ms < synced_ms(group) || reached >= goal)
        lag->behind = false;
    lag->close = lag->target > 0 && waited_ms <= group->timeouts.ping_ms;
    lag->target = goal;
    lag->target_ms = now_ms;
}

void lag_watch_followers(struct group *group)
{
    for (uint32_t i = 0; group->role == GROUP_LEADER && i < group->replicas.count; i++) {
        const uint64_t replica = group->replicas.list[i].number;
        if (replica != group->config.replica)
            lag_update(group, &follower_of(group, replica)->lag, libraft_match(group, replica),
                       group->commit);
    }
}

bool group_caught_up(const struct group *group, uint64_t replica)
{
    if (group_role(group) != GROUP_LEADER)
        return false;
    if (libraft_match(group, replica) >= group->commit)
        return true;
    const uint32_t at = slot_of(group, replica);
    if (group->timeouts.round_trip_ms == 0 || at == REPLICA_SET_MAX)
        return false;
    const struct lag *lag = &group->followers[at].lag;
    return lag->close && group->now_ms - lag->target_ms <= group->timeouts.ping_ms;
}

bool group_knows_configuration(const struct group *group, uint64_t replica)
{
    return group_role(group) == GROUP_LEADER &&
           libraft_match(group, replica) >= libraft_last_change(group);
}

bool group_lags(const struct group *group, uint64_t replica)
{
    const uint32_t at = slot_of(group, replica);
    if (group_role(group) != GROUP_LEADER || at == REPLICA_SET_MAX)
        return false;
    const struct follower *follower = &group->followers[at];
    return follower->lag.behind || (group->now_ms - follower->heard_ms >= lagging_ms(group) &&
                                    group->now_ms - follower->known_ms >= lagging_ms(group));
}

void lag_heard_leader(struct group *group, const struct group_message *append)
{
    /* A restarted leader does not know the commit index yet, but sends from the end of its log, so
     * the higher of the two is the index to reach. */
    const uint64_t index = append->append.commit > append->append.previous_index
                               ? append->append.commit
                               : append->append.previous_index;
    if (append->term != group->leader_term || index > group->leader_index)
        group->leader_index = index;
    if (group->now_ms >= group->contact_until_ms)
        group->lag =
            (struct lag){.behind = true, .target = group->leader_index, .target_ms = group->now_ms};
    group->contact_until_ms = group->now_ms + group_contact_ms(group);
}

void lag_watch_own(struct group *group)
{
    if (group->role == GROUP_LEADER) {
        group->leader_index = group->commit;
        group->contact_until_ms = group->now_ms + group_contact_ms(group);
    }
    const uint64_t reached =
        group->applied < group->durable_index ? group->applied : group->durable_index;
    lag_update(group, &group->lag, reached, group->leader_index);
    if (group_in_sync(group))
        group->keeps_up_until_ms = group->lag.target_ms + lagging_ms(group);
    else if (!group_votes(group)) /* once promoted, it still needs time to apply its log */
        group->keeps_up_until_ms = group->now_ms + lagging_ms(group);
}

bool group_in_sync(const struct group *group)
{
    return !group->broken && group->now_ms < group->contact_until_ms && !group->lag.behind;
}

bool group_is_current(const struct group *group)
{
    return (group_in_sync(group) || group_ready_to_lead(group)) &&
           group->applied >= group->restored_index;
}

bool group_keeps_up(const struct group *group)
{
    return !group->broken && (group->now_ms < group->keeps_up_until_ms || !group_votes(group));
}

bool group_votes(const struct group *group)
{
    const struct replica *own = replica_set_find(&group->replicas, group->config.replica);
    return own != NULL && own->role == REPLICA_VOTER;
}
