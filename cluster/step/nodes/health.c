#include "cluster/step/nodes/health.h"

#include "cluster/step/replicas/replicas.h"
#include "cluster/step/nodes/membership.h"
#include "cluster/step/state.h"

static uint32_t placed_voters(const struct cluster *cluster, uint32_t group_index)
{
    return placement_voter_bits(system_state_placement(cluster->system), group_index,
                                cluster_replicas(cluster));
}

/* Uses the local replica's configuration, or else the placement. */
uint32_t health_voters(const struct cluster *cluster, uint32_t group_index,
                       uint64_t nodes[REPLICA_SET_MAX])
{
    const bool system = group_index == cluster_settings(cluster)->ranges;
    const struct group *group = replicas_group(cluster, system ? GROUP_SYSTEM : group_index);
    struct group_view view = {0};
    uint32_t count = 0;
    if (group != NULL)
        group_view(group, &view);
    for (uint32_t i = 0; i < view.replica_count; i++) {
        if (view.replicas[i].role == REPLICA_VOTER)
            nodes[count++] = view.replicas[i].node;
    }
    if (view.replica_count > 0)
        return count;
    const struct placement *placement = system_state_placement(cluster->system);
    const struct placed *placed = &placement->groups[group_index];
    const uint32_t voters = placed_voters(cluster, group_index);
    for (uint32_t i = 0; i < placed->count; i++) {
        if ((voters >> i & 1) != 0)
            nodes[count++] = placed->list[i].node;
    }
    return count;
}

bool health_has_quorum(const struct cluster *cluster, uint32_t group)
{
    uint64_t voters[REPLICA_SET_MAX];
    const uint32_t count = health_voters(cluster, replicas_placement_index(cluster, group), voters);
    uint32_t alive = 0;
    for (uint32_t i = 0; i < count; i++)
        alive += !membership_gone(cluster, voters[i]);
    return 2 * alive > count;
}

static void note_missing(struct cluster_health *health, uint64_t node)
{
    for (uint32_t i = 0; i < health->missing_count; i++) {
        if (health->missing[i] == node)
            return;
    }
    if (health->missing_count < NODES_MAX)
        health->missing[health->missing_count++] = node;
}

static void look_at_range(const struct cluster *cluster, uint32_t range,
                          struct cluster_health *health)
{
    uint64_t nodes[REPLICA_SET_MAX];
    const uint32_t voters = health_voters(cluster, range, nodes);
    uint32_t copies = 0;
    for (uint32_t i = 0; i < voters; i++)
        copies += !membership_gone(cluster, nodes[i]);
    if (range == 0 || copies < health->copies_least)
        health->copies_least = copies;
    const uint32_t quorum = voters / 2 + 1, spare = copies > quorum ? copies - quorum : 0;
    if (range == 0 || spare < health->spare_voters)
        health->spare_voters = spare;
    health->ranges_short += copies < health->copies_wanted;
    if (copies >= quorum)
        return;
    health->stalled[range] = true;
    health->ranges_stalled++;
    for (uint32_t i = 0; i < voters; i++) {
        if (membership_gone(cluster, nodes[i]))
            note_missing(health, nodes[i]);
    }
}

/* A guessed voter may still be a learner, so it does not count towards the tolerance that a rise of
 * `replicas` has added. */
static uint32_t placed_spare(const struct cluster *cluster, uint32_t group_index)
{
    const struct placed *placed = &system_state_placement(cluster->system)->groups[group_index];
    const bool risen = cluster_replicas(cluster) > cluster_settings(cluster)->founding_replicas;
    uint32_t voters = (uint32_t)__builtin_popcount(placed_voters(cluster, group_index));
    for (uint32_t i = 0; risen && i < placed->count && voters > 1; i++)
        voters -= placed->list[i].guessed;
    return (voters - 1) / 2;
}

void cluster_health(const struct cluster *cluster, struct cluster_health *ret_health)
{
    const struct settings *settings = cluster_settings(cluster);
    *ret_health = (struct cluster_health){0};
    if (settings == NULL)
        return;
    ret_health->copies_wanted = cluster_replicas(cluster);
    for (uint32_t range = 0; range < settings->ranges; range++)
        look_at_range(cluster, range, ret_health);
    /* A local configuration may name voters that do not know it yet, so the placement counts. */
    for (uint32_t group_index = 0; group_index <= settings->ranges; group_index++) {
        const uint32_t spare = placed_spare(cluster, group_index);
        if (spare < ret_health->spare_voters)
            ret_health->spare_voters = spare;
    }
}

static bool is_among(uint64_t node, const uint64_t *nodes, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++) {
        if (nodes[i] == node)
            return true;
    }
    return false;
}

/* Counts the group's replicas on these nodes that are not among its voters yet. */
static uint32_t count_learners(const struct placed *placed, const uint64_t *voters,
                               uint32_t voter_count, const uint64_t *nodes, uint32_t count)
{
    uint32_t learners = 0;
    for (uint32_t i = 0; i < placed->count; i++) {
        const uint64_t node = placed->list[i].node;
        learners += !placed->list[i].leaving && is_among(node, nodes, count) &&
                    !is_among(node, voters, voter_count);
    }
    return learners;
}

/* The nodes may return before the group hears of their exclusion, and their learners be promoted
 * meanwhile. One such promotion is harmless if the group loses nothing else. */
static bool keeps_quorum(const struct cluster *cluster, uint32_t group_index, const uint64_t *nodes,
                         uint32_t count)
{
    uint64_t voters[REPLICA_SET_MAX];
    const uint32_t voter_count = health_voters(cluster, group_index, voters);
    const uint32_t learners =
        count_learners(&system_state_placement(cluster->system)->groups[group_index], voters,
                       voter_count, nodes, count);
    uint32_t spared = 0, left = 0;
    for (uint32_t i = 0; i < voter_count; i++) {
        if (is_among(voters[i], nodes, count))
            spared++;
        else
            left += !membership_gone(cluster, voters[i]) &&
                    !system_state_left_out(cluster->system, voters[i]);
    }
    return (spared == 0 && learners <= 1) || 2 * left > voter_count + learners;
}

static bool is_placed_on(const struct cluster *cluster, uint32_t range, const uint64_t *nodes,
                         uint32_t count)
{
    const struct placed *placed = &system_state_placement(cluster->system)->groups[range];
    for (uint32_t i = 0; i < placed->count; i++) {
        if (is_among(placed->list[i].node, nodes, count))
            return true;
    }
    return false;
}

/* health_voters() can be wrong: a local configuration may be stale, and a placed replica may still
 * be empty. So the range must also have a live leader, on another node or replicating to this one.
 */
static bool is_confirmed(const struct cluster *cluster, uint32_t range, const uint64_t *nodes,
                         uint32_t count)
{
    const uint64_t leader = cluster_range_live_leader(cluster, range);
    return leader != 0 && (!is_among(leader, nodes, count) || cluster_voters(cluster, range) > 0);
}

enum status cluster_check_spare(const struct cluster *cluster, const uint64_t *nodes,
                                uint32_t count)
{
    const uint32_t ranges = cluster_settings(cluster)->ranges;
    enum status status = STATUS_OK;
    for (uint32_t group_index = 0; group_index <= ranges; group_index++) {
        if (!keeps_quorum(cluster, group_index, nodes, count))
            return STATUS_FULL;
        if (group_index == ranges || !is_placed_on(cluster, group_index, nodes, count) ||
            is_confirmed(cluster, group_index, nodes, count))
            continue;
        if (cluster_behind_since_ms(cluster, group_index) != 0)
            return STATUS_FULL;
        status = STATUS_NOT_LEADER;
    }
    return status;
}

void cluster_range_move(const struct cluster *cluster, uint32_t range,
                        struct cluster_move *ret_move)
{
    const struct placement *placement = system_state_placement(cluster->system);
    const struct placed *placed = &placement->groups[range];
    const uint32_t wanted =
        placement_voters(cluster_replicas(cluster), placement_staying(placement, range));
    const struct group *group = replicas_group(cluster, range);
    struct group_view view = {0};
    if (group != NULL)
        group_view(group, &view);
    *ret_move = (struct cluster_move){0};
    const uint32_t recorded = placed_voters(cluster, range);
    uint32_t voters = 0;
    for (uint32_t i = 0; i < placed->count; i++) {
        const struct placed_replica *replica = &placed->list[i];
        if (replica->leaving)
            ret_move->leaving[ret_move->leaving_count++] = replica->node;
        else if (view.replica_count > 0 ? group_view_votes(&view, replica->number)
                                        : (recorded >> i & 1) != 0)
            voters++;
        else
            ret_move->joining[ret_move->joining_count++] = replica->node;
    }
    /* The second of two replicas is never promoted. */
    if (voters >= wanted)
        ret_move->joining_count = 0;
}
