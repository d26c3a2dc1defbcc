/* A rise of `replicas` from three to five. Most worlds raise it during the random faults. The
 * others wait for their end, and raise it while a node is down for long, and perhaps another is
 * drained: each group must then have five voters, or be repaired with three.
 *
 * The moment that any node says that the cluster survives two failures, the random faults end, and
 * two old voters die. Every group must go on committing.
 *
 * Uses its own random stream, so that a seed's other draws are unaffected. */
#include "cluster/step/replicas/replicas.h"
#include "cluster/system/placement.h"
#include "tests/sim/world/world_internal.h"

#define BEFORE 3
#define AFTER  5

#define RETRY_US 300000
#define STALL_US UINT64_C(60000000)
/* With the smallest caps, one snapshot takes twenty seconds, and a node sends one at a time. */
#define GROWN_US UINT64_C(300000000)

void raise_draw(struct world *world)
{
    struct world_raise *raise = &world->raise;
    struct world_options *options = &world->options;
    rng_init(&raise->rng, options->seed * UINT64_C(0x9e3779b97f4a7c15) + 9935);
    raise->next_us = UINT64_MAX;
    const bool drawn = rng_chance(&raise->rng, 1, 2) && !world->noisy.happens;
    raise->happens =
        (options->raise == FEATURE_ALWAYS || (options->raise == FEATURE_ANY && drawn)) &&
        options->level == 0 && options->nodes >= AFTER;
    if (raise->happens && options->raise == FEATURE_ALWAYS) {
        options->outage = OUTAGE_NONE;
        world->lasting.replicas = BEFORE;
    }
}

void raise_confirm(struct world *world)
{
    struct world_raise *raise = &world->raise;
    raise->happens &= world->moves.happen && world->settings.founding_replicas == BEFORE &&
                      world->lasting.kind == OUTAGE_NONE;
    raise->waits = rng_chance(&raise->rng, 1, 4);
    if (raise->happens && !raise->waits)
        raise->next_us = rng_below(&raise->rng, UINT64_C(1000000) * world->options.seconds);
}

static bool is_raised(struct world *world)
{
    const struct node *leader = world_system_leader(world);
    return leader != NULL && cluster_replicas(leader->core) == AFTER;
}

/* The cluster refuses it below its level, and with fewer than five members. */
void raise_wake(struct world *world)
{
    if (world->now_us < world->raise.next_us)
        return;
    world->raise.next_us = is_raised(world) ? UINT64_MAX : world->now_us + RETRY_US;
    struct node *leader = world_system_leader(world);
    if (leader == NULL || faults_paused(world, leader) || is_raised(world))
        return;
    world_trace(world, "raise replicas");
    node_event(world, leader,
               &(struct cluster_event){
                   .kind = EVENT_SETTINGS,
                   .settings_command = {.request_id = ++world->next_request_id,
                                        .change = {SETTING_REPLICAS, {.replicas = AFTER}}}});
}

static struct node *find_node(struct world *world, uint64_t id)
{
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        if (world->nodes[i].id == id)
            return &world->nodes[i];
    }
    return NULL;
}

/* A disk that is lost is a failure already, which nobody may have noticed yet. */
static bool counts_on_lost_disk(struct world *world, const struct cluster *core)
{
    const struct placement *placement = system_state_placement(cluster_system(core));
    for (uint32_t group_index = 0; group_index < placement->group_count; group_index++) {
        for (uint32_t i = 0; i < placement->groups[group_index].count; i++) {
            const struct node *node = find_node(world, placement->groups[group_index].list[i].node);
            if (node == NULL || moves_left_out(world, node))
                return true;
        }
    }
    return false;
}

static const struct node *find_announcer(struct world *world)
{
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        const struct cluster *core = world->nodes[i].core;
        struct cluster_health health;
        if (core == NULL || cluster_replicas(core) != AFTER || !cluster_system_caught_up(core))
            continue;
        cluster_health(core, &health);
        if (health.spare_voters >= 2 && !counts_on_lost_disk(world, core))
            return &world->nodes[i];
    }
    return NULL;
}

bool raise_is_announced(struct world *world)
{
    return world->raise.happens && find_announcer(world) != NULL;
}

static uint32_t group_at(const struct world *world, uint32_t group_index)
{
    return group_index == world->settings.ranges ? GROUP_SYSTEM : group_index;
}

static void power_off(struct world *world, struct node *node)
{
    world_trace(world, "n%u: stays down", node->number + 1);
    if (node->core != NULL)
        node_crash(world, node);
    node->restart_us = UINT64_MAX;
}

static bool stays_down(const struct node *node)
{
    return node->core == NULL && node->restart_us == UINT64_MAX;
}

static void bring_back(struct world *world)
{
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        if (stays_down(&world->nodes[i]))
            world->nodes[i].restart_us = world->now_us + rng_below(&world->raise.rng, 1000000);
    }
}

/* --- With a node down ------------------------------------------------------------------------- */

/* The planner would take such a fourth voter away again, so the final state does not show it. A
 * group that also moves a replica passes through four voters anyway, and is not checked. */
static void check_promotions(struct world *world, uint32_t group_index, const struct cluster *core)
{
    const struct node *planner = world_system_leader(world); /* the range's may not be up to date */
    if (planner == NULL)
        return;
    const struct placement *placement = system_state_placement(cluster_system(planner->core));
    struct group_view view;
    group_view(replicas_group(core, group_at(world, group_index)), &view);
    uint32_t staying_voters = 0, old_voters = 0, dead_learners = 0;
    for (uint32_t i = 0; i < view.replica_count; i++) {
        const struct replica *replica = &view.replicas[i];
        const struct placed_replica *placed =
            placement_replica(placement, group_index, replica->number);
        const struct node *node = find_node(world, replica->node);
        const bool votes = replica->role == REPLICA_VOTER;
        const bool stays = votes && placed != NULL && !placed->leaving;
        staying_voters += stays;
        old_voters +=
            stays && placement_replica(&world->raise.before, group_index, replica->number);
        dead_learners += !votes && node != NULL && stays_down(node);
    }
    const bool rested =
        world->raise.before.groups[group_index].count == BEFORE && old_voters == BEFORE;
    if (rested && view.replica_count == AFTER && staying_voters > BEFORE && dead_learners == 1)
        world_fail(world, "a group got a fourth voter, although the fifth is down");
}

static const char *why_unrepaired(struct world *world)
{
    for (uint32_t group_index = 0; group_index <= world->settings.ranges; group_index++) {
        const uint32_t group = group_at(world, group_index);
        uint32_t voters = 0, running = 0;
        for (uint32_t i = 0; i < world->options.nodes; i++) {
            const struct cluster *core = world->nodes[i].core;
            uint64_t term;
            running += core != NULL && cluster_voters(core, group) > 0;
            if (core == NULL || !cluster_leads(core, group, &term))
                continue;
            voters = cluster_voters(core, group);
            check_promotions(world, group_index, core);
        }
        if (voters != AFTER && (voters != BEFORE || running != BEFORE))
            return "a group has neither five voters nor three that run";
        const struct node *leader = world_system_leader(world);
        if (leader == NULL || !is_raised(world))
            return "replicas has not risen";
        const struct placed *placed =
            &system_state_placement(cluster_system(leader->core))->groups[group_index];
        if (placed->count != voters)
            return "a group has learners that are not promoted";
    }
    return NULL;
}

static void raise_with_node_down(struct world *world)
{
    struct rng *rng = &world->raise.rng;
    const uint32_t victim = (uint32_t)rng_below(rng, world->options.nodes);
    world_await_stable(world);
    /* No node stays drained but the one that is drawn, so three remain. */
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        moves_command(world, world->nodes[i].id, MEMBER_STATE_FULL, false);
        world_wait(world, RETRY_US);
    }
    if (rng_chance(rng, 1, 2))
        moves_command(world, world->nodes[(victim + 1) % world->options.nodes].id,
                      MEMBER_STATE_DRAINING, false);
    world_wait(world, RETRY_US);
    world_await_stable(world);
    if (world->report->failed)
        return;
    const struct node *leader = world_system_leader(world);
    if (leader != NULL)
        placement_copy(&world->raise.before, system_state_placement(cluster_system(leader->core)));
    power_off(world, &world->nodes[victim]);
    world->raise.next_us = world->now_us;
    overtime_await(world, why_unrepaired, GROWN_US);
    bring_back(world);
    world->report->raised_with_node_down++;
}

/* --- Two failures ----------------------------------------------------------------------------- */

static const char *why_unannounced(struct world *world)
{
    return raise_is_announced(world) ? NULL : "no node says that the cluster survives two failures";
}

/* An epoch is complete once every range has committed its end. */
static const char *why_stalled(struct world *world)
{
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        const struct node *node = &world->nodes[i];
        const struct merge *merge = node->core != NULL ? cluster_merge(node->core) : NULL;
        uint64_t complete;
        if (!stays_down(node) && (merge == NULL || !merge_complete(merge, &complete) ||
                                  complete <= world->raise.struck_epoch))
            return "G11: after two failures, an epoch does not complete";
    }
    return system_reads_served(world) ? NULL
                                      : "G11: after two failures, the system group has no quorum";
}

static void check_agreement(struct world *world)
{
    for (uint32_t i = 0; i < world->options.nodes && !world->report->failed; i++) {
        if (cluster_replicas(world->nodes[i].core) != AFTER)
            world_fail(world, "n%u has lost the raised value of replicas", i + 1);
    }
}

void raise_run(struct world *world)
{
    if (world->raise.waits)
        raise_with_node_down(world);
    world->raise.undrains = true;
    overtime_await(world, why_unannounced, GROWN_US);
    if (world->report->failed)
        return;
    const struct node *announcer = find_announcer(world);
    const struct placed *placed =
        &system_state_placement(cluster_system(announcer->core))
             ->groups[rng_below(&world->raise.rng, world->settings.ranges + 1)];
    struct node *victims[] = {find_node(world, placed->list[0].node),
                              find_node(world, placed->list[1].node)};
    world_trace(world, "n%u: survives two failures", announcer->number + 1);
    power_off(world, victims[0]);
    power_off(world, victims[1]);
    world->raise.struck_epoch = world_epoch(world);
    overtime_await(world, why_stalled, STALL_US);
    bring_back(world);
    world_await_stable(world);
    check_agreement(world);
    world->report->raised++;
}
