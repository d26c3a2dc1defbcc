/* Confirmed reads of the system state, and the link delays that test them. A read that is confirmed
 * must reflect every write that was acknowledged before it began, and after the faults one must be
 * confirmed.
 *
 * A leader that stops hearing replies soon steps down, so a plain partition cannot expose a stale
 * read. Instead the system group's messages to its leader are delayed more and more. Then its own
 * are held up, and it goes on receiving old replies while a successor acknowledges writes.
 * Other faults often prevent that election, so it is repeated when the world has healed. */
#include "tests/sim/world/world_internal.h"

#define LOOK_US_MAX  200000
#define PAUSE_US_MAX 8000000 /* between delays */

/* The delay grows by this much per unit of time, which keeps replies within an election timeout. */
#define LAG_GROWTH 2

void system_reads_draw(struct world *world)
{
    struct world_system_reads *reads = &world->system_reads;
    rng_init(&reads->rng, world->options.seed * UINT64_C(0x9e3779b97f4a7c15) + 1212);
    const bool lags = rng_chance(&reads->rng, 3, 4) && !world->options.plain;
    reads->next_lag_us = lags ? rng_between(&reads->rng, 1, PAUSE_US_MAX) : UINT64_MAX;
    reads->lags_at_end = lags;
}

/* Returns true if the node believes that it leads. */
static bool leads(const struct node *node)
{
    uint64_t term;
    return cluster_leads(node->core, GROUP_SYSTEM, &term);
}

/* --- Delays ----------------------------------------------------------------------------------- */

/* A successor must be possible, and soon, or the delays would only be a long outage. */
static bool can_be_deposed(const struct world *world, const struct node *leader)
{
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        if (!node_responds(world, &world->nodes[i]))
            return false;
    }
    return cluster_voters(leader->core, GROUP_SYSTEM) >= 3 &&
           cluster_timeouts(leader->core)->election_ms == GROUP_ELECTION_MS;
}

static void begin_lag(struct world *world, const struct node *leader)
{
    struct world_system_reads *reads = &world->system_reads;
    const uint64_t growth_us = UINT64_C(1000) * GROUP_ELECTION_MS * rng_between(&reads->rng, 3, 4);
    reads->lagging = leader->number;
    reads->lag_us = world->now_us;
    reads->hold_us = reads->lag_us + growth_us;
    reads->lag_until_us = reads->hold_us + LAG_GROWTH * growth_us;
    reads->next_lag_us = reads->lag_until_us + rng_between(&reads->rng, 1, PAUSE_US_MAX);
    world_trace(world, "n%u: the system group's messages lag until %u ms", leader->number + 1,
                (unsigned)(reads->lag_until_us / 1000));
}

uint64_t system_reads_delay_us(const struct world *world, uint32_t from, uint32_t to,
                               const struct message *message)
{
    const struct world_system_reads *reads = &world->system_reads;
    const bool of_system = message->kind == MESSAGE_READ_INDEX ||
                           message->kind == MESSAGE_READ_INDEX_ECHO ||
                           (message->kind == MESSAGE_GROUP && message->group.group == GROUP_SYSTEM);
    const bool healed = world->quiet && reads->lag_us < world->quiet_us;
    if (!of_system || healed || world->now_us >= reads->lag_until_us ||
        (from != reads->lagging && to != reads->lagging))
        return 0;
    if (world->now_us >= reads->hold_us)
        return reads->lag_until_us - world->now_us;
    return to == reads->lagging ? LAG_GROWTH * (world->now_us - reads->lag_us) : 0;
}

/* --- Reads and writes ------------------------------------------------------------------------- */

void system_reads_defined(struct world *world, const struct node *node, const struct effect *effect)
{
    const uint64_t index = cluster_system_index(node->core);
    if (effect->defined.status == STATUS_OK && index > world->system_reads.acknowledged)
        world->system_reads.acknowledged = index;
}

static void check_confirmed(struct world *world, const struct node *node,
                            const struct pending_system_read *pending)
{
    const uint64_t index = cluster_system_index(node->core);
    if (index < pending->acknowledged)
        world_fail(world,
                   "n%u confirmed a read of the system state at index %llu, but index %llu was "
                   "acknowledged before it began",
                   node->number + 1, (unsigned long long)index,
                   (unsigned long long)pending->acknowledged);
    world->system_reads.confirmed_us = world->now_us;
}

/* As routes_confirm_system() does. */
static void poll_read(struct world *world, struct pending_system_read *pending)
{
    struct node *node = &world->nodes[pending->node];
    if (node->core == NULL || node->id != pending->id || node->boot != pending->boot)
        pending->id = 0;
    if (pending->id == 0 || faults_paused(world, node))
        return;
    const enum system_read_state state = cluster_system_read(node->core, &pending->read);
    if (state == SYSTEM_READ_CONFIRMED)
        check_confirmed(world, node, pending);
    if (state == SYSTEM_READ_PENDING)
        node_event(world, node,
                   &(struct cluster_event){.kind = EVENT_READ_INDEX, .round = pending->read.round});
    else
        pending->id = 0;
}

/* Replaces the oldest read if there are too many. */
static void begin_read(struct world *world, const struct node *node)
{
    struct world_system_reads *reads = &world->system_reads;
    reads->pending[reads->begun++ % WORLD_SYSTEM_READS] =
        (struct pending_system_read){.node = node->number,
                                     .id = node->id,
                                     .boot = node->boot,
                                     .acknowledged = reads->acknowledged};
}

/* A change of no setting is logged like any other. */
static void write_nothing(struct world *world, struct node *node)
{
    node_event(world, node,
               &(struct cluster_event){.kind = EVENT_SETTINGS,
                                       .settings_command.request_id = ++world->next_request_id});
}

void system_reads_wake(struct world *world)
{
    struct world_system_reads *reads = &world->system_reads;
    if (world->now_us < reads->next_us)
        return;
    reads->next_us = world->now_us + rng_between(&reads->rng, 1, LOOK_US_MAX);
    const bool faults = !world->quiet && !directories_hold(world);
    for (uint32_t i = 0; i < world->options.nodes && !world->report->failed; i++) {
        struct node *node = &world->nodes[i];
        if (!node_responds(world, node) || !leads(node))
            continue;
        begin_read(world, node);
        if (faults && world->now_us >= reads->next_lag_us && can_be_deposed(world, node))
            begin_lag(world, node);
        else if (world->now_us < reads->lag_until_us && !directories_hold(world) &&
                 i != reads->lagging)
            write_nothing(world, node);
    }
    for (uint32_t i = 0; i < WORLD_SYSTEM_READS && !world->report->failed; i++)
        poll_read(world, &reads->pending[i]);
}

bool system_reads_served(struct world *world)
{
    struct world_system_reads *reads = &world->system_reads;
    const struct node *leader = world_system_leader(world);
    if (leader == NULL || !leads(leader))
        return leader != NULL;
    if (reads->lags_at_end && can_be_deposed(world, leader))
        begin_lag(world, leader);
    reads->lags_at_end = false;
    return reads->confirmed_us > world->quiet_us && reads->confirmed_us > reads->lag_until_us;
}
