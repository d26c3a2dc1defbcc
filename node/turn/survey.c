#include "node/turn/survey.h"

#include <stdio.h>

#include "cluster/system/plan.h"

static bool has_voter(const struct placement *placement, uint32_t copies, uint64_t node)
{
    for (uint32_t group_index = 0; group_index < placement->group_count; group_index++) {
        const struct placed *placed = &placement->groups[group_index];
        for (uint32_t i = 0; i < placed->count; i++) {
            if (placed->list[i].node == node &&
                (placement_voter_bits(placement, group_index, copies) >> i & 1) != 0)
                return true;
        }
    }
    return false;
}

static void survey_members(struct survey *survey, const struct cluster *cluster)
{
    const struct placement *placement = system_state_placement(cluster_system(cluster));
    struct cluster_member members[NODES_MAX];
    uint64_t broken[NODES_MAX];
    survey->member_count = cluster_members(cluster, members);
    cluster_broken_links(cluster, broken);
    survey->actions_per_s = 0;
    for (uint32_t i = 0; i < survey->member_count; i++) {
        struct survey_member *member = &survey->members[i];
        *member = (struct survey_member){
            .id = members[i].id,
            .boot = members[i].boot,
            .liveness = members[i].liveness,
            .broken = broken[i],
            .drains = members[i].member_state == MEMBER_STATE_DRAINING,
            .placed = placement_has_node(placement, members[i].id),
            .votes = has_voter(placement, survey->copies_wanted, members[i].id),
        };
        (void)snprintf(member->name.text, sizeof member->name.text, "%s", members[i].name);
        survey->actions_per_s += survey_member_rate(&members[i]);
    }
}

static bool has_replica_down(const struct survey *survey, const struct placement *placement,
                             uint32_t group_index)
{
    uint64_t number;
    for (uint32_t i = 0; i < survey->member_count; i++) {
        if (liveness_is_down(survey->members[i].liveness) &&
            placement_find(placement, group_index, survey->members[i].id, &number))
            return true;
    }
    return false;
}

/* The candidates of the planner's first rule (cluster/system/plan.h). */
static void find_replacements(struct survey *survey, const struct placement *placement)
{
    uint64_t number;
    for (uint32_t group_index = 0; group_index < placement->group_count; group_index++) {
        if (!has_replica_down(survey, placement, group_index))
            continue;
        for (uint32_t i = 0; i < survey->member_count; i++) {
            struct survey_member *member = &survey->members[i];
            member->replacement |= !liveness_is_down(member->liveness) && !member->drains &&
                                   !placement_find(placement, group_index, member->id, &number);
        }
    }
}

static void survey_ranges(struct survey *survey, const struct cluster *cluster)
{
    const struct placement *placement = system_state_placement(cluster_system(cluster));
    survey->range_count = cluster_settings(cluster)->ranges;
    survey->moving = 0;
    for (uint32_t range = 0; range < survey->range_count; range++) {
        const struct placed *placed = &placement->groups[range];
        struct cluster_move move;
        cluster_range_move(cluster, range, &move);
        survey->ranges[range] = (struct survey_range){
            .leader = cluster_range_live_leader(cluster, range),
            .newest_replica = placed->list[placed->count - 1].number,
            .moving = move.joining_count + move.leaving_count > 0,
        };
        survey->moving += survey->ranges[range].moving;
    }
}

void survey_list_links(struct broken_links *ret_links, const struct cluster_member *members,
                       uint32_t count, const uint64_t *rows)
{
    *ret_links = (struct broken_links){0};
    for (uint32_t i = 0; i < count; i++) {
        for (uint32_t j = i + 1; j < count; j++) {
            if ((rows[i] >> j & 1) != 0 && ret_links->count++ < BROKEN_LINKS_LISTED)
                ret_links->list[ret_links->listed++] =
                    (struct broken_link){members[i].name, members[j].name};
        }
    }
}

void survey_broken_links(struct broken_links *ret_links, const struct cluster *cluster)
{
    struct cluster_member members[NODES_MAX];
    uint64_t rows[NODES_MAX];
    cluster_broken_links(cluster, rows);
    survey_list_links(ret_links, members, cluster_members(cluster, members), rows);
}

void survey_collect(struct survey *ret_survey, const struct cluster *cluster, uint64_t time_ms)
{
    const struct settings *settings = cluster_settings(cluster);
    struct cluster_health health;
    cluster_health(cluster, &health);
    ret_survey->time_ms = time_ms;
    ret_survey->apart = NULL;
    if (!cluster_may_use_id(cluster) || cluster_is_excluded(cluster))
        (void)cluster_ready(cluster, &ret_survey->apart);
    ret_survey->current = cluster_system_caught_up(cluster);
    ret_survey->replace_after_ms = settings->replace_after_ms;
    ret_survey->copies_wanted = health.copies_wanted;
    ret_survey->spare_voters = health.spare_voters;
    survey_members(ret_survey, cluster);
    survey_ranges(ret_survey, cluster);
    if (cluster_replicas(cluster) >= MOVED_REPLICAS_MIN)
        find_replacements(ret_survey, system_state_placement(cluster_system(cluster)));
}
