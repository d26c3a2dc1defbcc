#include "cluster/step/replicas/planning.h"

#include <stdio.h>
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/step/nodes/clocks.h"
#include "cluster/step/nodes/membership.h"
#include "cluster/step/replicas/moves.h"
#include "cluster/step/replicas/range_sizes.h"
#include "cluster/step/state.h"
#include "cluster/step/nodes/system.h"
#include "cluster/system/plan.h"

/* Plan steps per tick. */
#define STEPS_AT_ONCE 64
/* The planning interval while there is nothing to do. */
#define PLAN_MS 100

/* The time without a change of nodes after which moves run at full speed. */
#define CALM_MS 1000

/* Longer than any leader change. A range that is leaderless for this long cannot move. */
#define UNLED_MS 3000

/* The delay before the first warning of stalled moves, and between repeats. */
#define WAITS_MS       10000
#define WAITS_AGAIN_MS 60000

static bool log_step(struct cluster *cluster, const struct plan_step *step)
{
    static const enum record_kind kinds[] = {
        [PLAN_ADD] = RECORD_ADD_REPLICA,
        [PLAN_LEAVE] = RECORD_LEAVE,
        [PLAN_LEAD] = RECORD_LEAD,
    };
    const uint32_t ranges = cluster_settings(cluster)->ranges;
    const uint32_t group = step->group_index == ranges ? GROUP_SYSTEM : step->group_index;
    uint64_t *index = &cluster->planning.index;
    return moves_log(cluster, kinds[step->kind], group, step->what, index) &&
           (step->leaves == 0 || moves_log(cluster, RECORD_LEAVE, group, step->leaves, index));
}

/* Finds the node's record, or reuses that of a removed member. */
static struct sighting *sighting_of(struct cluster *cluster, uint64_t node)
{
    struct sighting *sightings = cluster->planning.sightings;
    for (uint32_t i = 0; i < NODES_MAX; i++) {
        if (sightings[i].node == node)
            return &sightings[i];
    }
    for (uint32_t i = 0; i < NODES_MAX; i++) {
        if (system_state_find_member(cluster->system, sightings[i].node) == NULL) {
            sightings[i] = (struct sighting){.node = node};
            return &sightings[i];
        }
    }
    UNREACHABLE();
}

/* Returns NULL if this leader has not looked at the node yet. */
static const struct sighting *find_sighting(const struct cluster *cluster, uint64_t node)
{
    for (uint32_t i = 0; i < NODES_MAX; i++) {
        if (cluster->planning.sightings[i].node == node)
            return &cluster->planning.sightings[i];
    }
    return NULL;
}

static const struct sighting *observe(struct cluster *cluster, uint64_t node)
{
    struct sighting *sighting = sighting_of(cluster, node);
    const uint64_t now_ms = cluster_now_ms(cluster);
    if (!sighting->away)
        sighting->away_ms = now_ms;
    if (!sighting->skewed)
        sighting->skewed_ms = now_ms;
    sighting->away = membership_gone(cluster, node);
    sighting->skewed = clocks_skewed_node(cluster, node);
    if (sighting->away || sighting->skewed)
        sighting->steady_ms = now_ms + PLANNING_STEADY_MS;
    return sighting;
}

static bool is_overdue(const struct cluster *cluster, uint64_t since_ms)
{
    return cluster_now_ms(cluster) - since_ms >= cluster_settings(cluster)->replace_after_ms;
}

static bool is_in_preferred_zone(const struct cluster *cluster, const struct member *member)
{
    return member->zone.text[0] != '\0' &&
           name_equal(&member->zone, &cluster_live_settings(cluster)->preferred_zone);
}

/* Returns the 1-based index of the first member in the same zone, or 0 without a zone. */
static uint32_t zone_number(const struct cluster *cluster, const struct member *member)
{
    uint32_t at = 0;
    if (member->zone.text[0] == '\0')
        return 0;
    while (!name_equal(&system_state_member(cluster->system, at)->zone, &member->zone))
        at++;
    return at + 1;
}

/* Uses gossip from the leaders, because cached routes may be stale. */
static bool is_unled(struct cluster *cluster, uint32_t range)
{
    uint64_t term;
    const uint64_t now_ms = cluster_now_ms(cluster);
    uint64_t *led_ms = &cluster->planning.led_ms[range];
    if (membership_hint(cluster, range) != 0 || cluster_leads(cluster, range, &term))
        *led_ms = now_ms;
    return now_ms - *led_ms >=
           timeouts_extend(&cluster->timeouts, UNLED_MS, TIMEOUTS_FAILOVER_TRIPS);
}

/* Collects the planner's input: eligible members, their liveness, and leaderless ranges. */
static void look_around(struct cluster *cluster, struct plan_nodes *nodes)
{
    *nodes = (struct plan_nodes){0};
    for (uint32_t range = 0; range < cluster_settings(cluster)->ranges; range++)
        nodes->leaderless[range] = is_unled(cluster, range);
    for (uint32_t i = 0; i < system_state_members(cluster->system); i++) {
        const struct member *member = system_state_member(cluster->system, i);
        if (system_state_left_out(cluster->system, member->id))
            continue;
        const struct sighting *seen = observe(cluster, member->id);
        const bool preferred = is_in_preferred_zone(cluster, member);
        nodes->list[nodes->count++] = (struct plan_node){
            .id = member->id,
            .zone = zone_number(cluster, member),
            .preferred = preferred,
            .unsteady = preferred && cluster_now_ms(cluster) < seen->steady_ms,
            .away = seen->away,
            .absent = seen->away && is_overdue(cluster, seen->away_ms),
            .drains = member->member_state == MEMBER_STATE_DRAINING,
            .passive = member->member_state == MEMBER_STATE_PASSIVE ||
                       (preferred && seen->skewed && is_overdue(cluster, seen->skewed_ms)),
        };
    }
}

/* Ranges count as large until the usable nodes have been the same for CALM_MS. Nodes often start
 * one after another, and many early moves would only be undone. */
static void look_at_sizes(struct cluster *cluster, struct plan_nodes *nodes)
{
    struct planning *planning = &cluster->planning;
    uint64_t usable = 0;
    for (uint32_t i = 0; i < nodes->count; i++)
        usable += nodes->list[i].away || nodes->list[i].drains ? 0 : nodes->list[i].id;
    if (planning->usable != usable) {
        planning->usable = usable;
        planning->calm_ms = cluster_now_ms(cluster) + CALM_MS;
    }
    if (cluster_now_ms(cluster) < planning->calm_ms)
        return;
    for (uint32_t range = 0; range < cluster_settings(cluster)->ranges; range++)
        nodes->bytes[range] = range_sizes_get(cluster, range);
}

/* With single-voter groups, replicas are only ever added. */
static uint32_t add_replicas(struct placement *placement, const struct plan_nodes *nodes,
                             uint32_t replicas, struct plan_step *ret_steps, uint32_t steps_max)
{
    uint64_t present[NODES_MAX], number;
    uint32_t count = 0, steps = 0;
    for (uint32_t i = 0; i < nodes->count; i++) {
        if (!nodes->list[i].absent)
            present[count++] = nodes->list[i].id;
    }
    struct placement_step step;
    while (count > 0 && steps < steps_max &&
           placement_next(placement, present, count, placement_copies(replicas, count), &step)) {
        const enum status placed = placement_put(placement, step.group_index, step.node, &number);
        CHECK(placed == STATUS_OK);
        ret_steps[steps++] = (struct plan_step){
            .kind = PLAN_ADD, .group_index = step.group_index, .what = step.node};
    }
    return steps;
}

static uint32_t next_steps(struct cluster *cluster, const struct plan_nodes *nodes,
                           struct plan_step ret_steps[STEPS_AT_ONCE])
{
    const uint32_t replicas = cluster_replicas(cluster);
    const uint32_t steps_max = caps_or(cluster->config.caps.plan_steps, STEPS_AT_ONCE);
    struct placement *planned = arena_alloc(&cluster->arena, sizeof *planned);
    placement_copy(planned, system_state_placement(cluster->system));
    return replicas >= MOVED_REPLICAS_MIN
               ? plan_round(planned, nodes, replicas, ret_steps, steps_max)
               : add_replicas(planned, nodes, replicas, ret_steps, steps_max);
}

static bool is_moving(const struct placement *placement)
{
    for (uint32_t group_index = 0; group_index < placement->group_count; group_index++) {
        if (placement_staying(placement, group_index) < placement->groups[group_index].count)
            return true;
    }
    return false;
}

/* --- Stalled moves ---------------------------------------------------------------------------- */

static void describe_wait(struct cluster *cluster, const struct plan_wait *wait)
{
    const struct member *member = system_state_find_member(cluster->system, wait->node);
    const char *name = member != NULL ? member->name.text : "(unknown)";
    const uint32_t ranges = cluster_settings(cluster)->ranges;
    const uint32_t group = wait->group_index == ranges ? GROUP_SYSTEM : wait->group_index;
    char *text = cluster->planning.waits_for;
    const size_t capacity = sizeof cluster->planning.waits_for;
    switch (wait->obstacle) {
    case PLAN_FREE:
        text[0] = '\0';
        return;
    case PLAN_AWAY:
        (void)snprintf(text, capacity,
                       "replicas are to move, and wait for node %s: it is down and may return",
                       name);
        return;
    case PLAN_BUSY:
        (void)snprintf(
            text, capacity,
            "replicas are to move, and wait for earlier moves that are stalled, first for %s",
            cluster_group_name(cluster, group));
        return;
    case PLAN_LEADERLESS:
        (void)snprintf(text, capacity, "replicas of %s are to move, and wait until it has a leader",
                       cluster_group_name(cluster, group));
        return;
    case PLAN_OVERLOADED:
        (void)snprintf(text, capacity,
                       "node %s drains, and waits for other nodes that can hold its replicas",
                       name);
        return;
    }
    UNREACHABLE();
}

/* Returns a value that changes whenever a replica is added or removed. */
static uint64_t count_changes(const struct placement *placement)
{
    uint64_t changes = placement->next_number * 2;
    for (uint32_t group_index = 0; group_index < placement->group_count; group_index++)
        changes -= placement->groups[group_index].count;
    return changes;
}

/* Called when there is no step to propose. Reports stalled moves. */
static void wait(struct cluster *cluster, const struct plan_nodes *nodes)
{
    struct planning *planning = &cluster->planning;
    const struct placement *placement = system_state_placement(cluster->system);
    const uint32_t replicas = cluster_replicas(cluster);
    const uint64_t now_ms = cluster_now_ms(cluster), seen = count_changes(placement);
    planning->next_ms = now_ms + PLAN_MS;
    if (planning->seen != seen || planning->warn_ms == 0) {
        planning->seen = seen;
        planning->warn_ms = planning->look_ms = now_ms + WAITS_MS;
        planning->waits_for[0] = '\0';
    }
    if (now_ms < planning->look_ms || replicas < MOVED_REPLICAS_MIN)
        return;
    struct plan_wait found;
    plan_waits(placement, nodes, replicas, &found);
    /* The last moves of a plan block no others, but can still stall, so they are reported too. */
    for (uint32_t group_index = 0;
         found.obstacle == PLAN_FREE && group_index < placement->group_count; group_index++) {
        if (placement_staying(placement, group_index) < placement->groups[group_index].count)
            found = (struct plan_wait){.obstacle = PLAN_BUSY, .group_index = group_index};
    }
    describe_wait(cluster, &found);
    planning->look_ms = now_ms + (found.obstacle == PLAN_FREE ? WAITS_MS : PLAN_MS);
    if (found.obstacle == PLAN_FREE || now_ms < planning->warn_ms)
        return;
    planning->warn_ms = now_ms + WAITS_AGAIN_MS;
    cluster_note(cluster, NOTE_WARNING, "%s", planning->waits_for);
}

/* --- The planning loop ------------------------------------------------------------------------ */

/* Returns true if this node plans. A new leader restarts the timers, as nodes and ranges may have
 * recovered in the meantime. */
static bool plans(struct cluster *cluster)
{
    struct planning *planning = &cluster->planning;
    const bool leads = cluster_settings(cluster) != NULL && system_leads(cluster);
    if (leads && !planning->leads) {
        memset(planning->sightings, 0, sizeof planning->sightings);
        for (uint32_t range = 0; range < RANGES_MAX; range++)
            planning->led_ms[range] = cluster_now_ms(cluster);
        planning->warn_ms = 0;
    }
    if (!leads)
        planning->waits_for[0] = '\0';
    planning->leads = leads;
    return leads;
}

void planning_tick(struct cluster *cluster)
{
    const uint64_t now_ms = cluster_now_ms(cluster);
    if (!plans(cluster) || now_ms < cluster->planning.next_ms)
        return;
    /* Plan no further until the previous steps are applied. */
    if (cluster->planning.index > group_applied(cluster->system_replica->group))
        return;
    struct plan_nodes nodes;
    look_around(cluster, &nodes);
    look_at_sizes(cluster, &nodes);
    if (is_moving(system_state_placement(cluster->system)))
        range_sizes_refresh(cluster);
    struct plan_step steps[STEPS_AT_ONCE];
    const uint32_t count = next_steps(cluster, &nodes, steps);
    if (count == 0)
        wait(cluster, &nodes);
    for (uint32_t i = 0; i < count; i++) {
        if (!cluster_has_capacity(cluster) || !log_step(cluster, &steps[i]))
            return;
    }
}

bool planning_given_up(const struct cluster *cluster, uint64_t node)
{
    const struct sighting *sighting = find_sighting(cluster, node);
    return sighting != NULL && sighting->away && is_overdue(cluster, sighting->away_ms);
}

bool planning_prefers(const struct cluster *cluster, uint64_t node)
{
    const struct member *member = system_state_find_member(cluster->system, node);
    if (member == NULL || member->member_state != MEMBER_STATE_FULL ||
        !is_in_preferred_zone(cluster, member))
        return false;
    const struct sighting *sighting = find_sighting(cluster, node);
    return sighting != NULL && cluster_now_ms(cluster) >= sighting->steady_ms;
}
