/* Mutations that test the checkers: a check that has never failed proves nothing. */
#include "cluster/hunt/phase.h"
#include "cluster/ranges/range_state_internal.h"
#include "cluster/step/state.h"
#include "tests/sim/world/world_internal.h"

#define SETTLES_UNTIL_US  2000000
#define SNAPSHOT_DELAY_US 12000000
#define DOWNTIME_US       10000000

/* A failover takes up to two election timeouts: one for the leader's silence, and one split vote.
 */
#define ELECTION_ROUNDS (10 * 2)

bool world_mutate(struct world *world, enum world_mutation mutation)
{
    if (world->options.mutation != mutation)
        return false;
    world->report->mutated = true;
    return true;
}

/* Returns a find that was acknowledged as new. */
static struct acknowledgement *first_find(const struct world *world)
{
    for (uint32_t i = 0; i < world->acknowledged; i++) {
        const struct result *result = &world->acknowledgements[i].result;
        if (result->outcome == OUTCOME_FOUND && !result->replayed && result->points > 0)
            return &world->acknowledgements[i];
    }
    return NULL;
}

bool mutation_drops_entry(struct world *world, uint32_t range, uint64_t index)
{
    const struct acknowledgement *find = first_find(world);
    return find != NULL && find->result.range == range && find->result.log_index == index &&
           world_mutate(world, WORLD_DROP_ACKNOWLEDGED);
}

/* Returns another find, from a different entry. */
static struct acknowledgement *other_find(const struct world *world,
                                          const struct acknowledgement *first)
{
    for (uint32_t i = 0; i < world->acknowledged; i++) {
        const struct result *result = &world->acknowledgements[i].result;
        if (result->outcome == OUTCOME_FOUND && result->log_index != first->result.log_index)
            return &world->acknowledgements[i];
    }
    return NULL;
}

void mutation_alter_results(struct world *world)
{
    struct acknowledgement *find = first_find(world);
    struct acknowledgement *other = find != NULL ? other_find(world, find) : NULL;
    if (other == NULL)
        return;
    if (world_mutate(world, WORLD_SWAP_INDICES)) {
        const uint64_t index = find->result.log_index;
        find->result.log_index = other->result.log_index;
        other->result.log_index = index;
    }
    if (world_mutate(world, WORLD_ALTER_SCORE))
        find->result.score += find->result.points;
    if (world_mutate(world, WORLD_DOUBLE_CLAIM)) {
        /* Turn another result into a second, separately judged result for this find. */
        const struct result *result = &find->result;
        *other = *find;
        other->result.hlc++;
        other->result.score += result->points;
    }
}

static void alter_late_pause(struct world *world, struct range_state *state,
                             const struct hunt *hunt)
{
    const uint64_t bit = UINT64_C(1) << hunt->number;
    uint64_t *since_us = &state->pauses.newest[hunt->number].since_us;
    struct range_version newest;
    if (range_state_pause(state, hunt->number) != hunt->pause.number ||
        (state->pauses.paused & bit) == 0 || *since_us == hunt->pause.since_us ||
        !range_state_newest_version(state, hunt->number, &newest))
        return;
    const int64_t end_ms = hunt_end_ms(newest.definition);
    if ((int64_t)(*since_us / 1000) < end_ms) {
        if (hunt->pause.until_epoch == RECORD_NO_EPOCH && world_mutate(world, WORLD_IGNORE_PAUSE))
            state->pauses.paused &= ~bit;
    } else if ((int64_t)(hunt->pause.since_us / 1000) < end_ms &&
               world_mutate(world, WORLD_BACKDATE_PAUSE)) {
        *since_us = hunt->pause.since_us;
    }
}

void mutation_alter_pauses(struct world *world, const struct node *node)
{
    const struct system_state *system = cluster_system(node->core);
    for (uint32_t i = 0; world->options.mutation != WORLD_TRUE && i < system_state_hunts(system);
         i++) {
        struct hunt *hunt = (struct hunt *)(uintptr_t)system_state_hunt(system, i);
        const struct hunt_version *newest = hunt_newest_active(hunt);
        if (!hunt->pause.may_lapse || newest == NULL)
            continue;
        for (uint32_t range = 0; range < world->settings.ranges; range++) {
            struct range_state *state = cluster_range_state(node->core, range);
            if (state != NULL)
                alter_late_pause(world, state, hunt);
        }
        const bool lapsed =
            hunt->pause.until_epoch != RECORD_NO_EPOCH && newest->resumed < hunt->pause.number;
        if (lapsed && world_mutate(world, WORLD_BELIEVE_PAUSE)) {
            hunt->pause.may_lapse = false;
            hunt->pause.until_epoch = RECORD_NO_EPOCH;
        }
    }
}

/* --- Liveness --------------------------------------------------------------------------------- */

/* The leader of range 0 waits for a settlement that is never applied. */
void mutation_alter_core(struct world *world, struct node *node)
{
    if (world->now_us > SETTLES_UNTIL_US && world->options.mutation == WORLD_STOP_SETTLING &&
        cluster_serves(node->core, 0) && world_mutate(world, WORLD_STOP_SETTLING))
        node->core->range_replicas[0]->logged.settle_run.index = UINT64_MAX;
}

static bool delays_snapshot(struct world *world, uint64_t to)
{
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        const struct node *node = &world->nodes[i];
        struct late_snapshot *late = &world->lies.snapshots[i];
        if (node->id != to)
            continue;
        if (late->start_us == 0 || late->adopted != node->disk.adopted)
            *late = (struct late_snapshot){world->now_us + SNAPSHOT_DELAY_US, node->disk.adopted};
        return world->now_us < late->start_us;
    }
    return false;
}

static bool delays_election(struct world *world, const struct node *from,
                            const struct group_message *vote)
{
    const uint32_t group_index = vote->group == GROUP_SYSTEM ? WORLD_RANGES_MAX : vote->group;
    struct late_election *late = &world->lies.elections[from->number][group_index];
    if (late->term != vote->term)
        *late = (struct late_election){.term = vote->term};
    late->rounds += late->round_us != world->now_us;
    late->round_us = world->now_us;
    return late->rounds < ELECTION_ROUNDS;
}

/* Few worlds leave a quorum alone for long, so the first such wait is made to outlast its bound. */
static bool awaits_the_dead(struct world *world)
{
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        const bool first = !world->report->mutated;
        if (world->nodes[i].core != NULL || !world_mutate(world, WORLD_AWAIT_THE_DEAD))
            continue;
        if (first) {
            world->nodes[i].restart_us = world->now_us + DOWNTIME_US;
            world->next_crash_us = UINT64_MAX;
        }
        return true;
    }
    return false;
}

bool mutation_drops_message(struct world *world, const struct node *from,
                            const struct effect *effect)
{
    const struct message *message = effect->send.message;
    if (message->kind == MESSAGE_SNAPSHOT && message->snapshot.to != 0)
        return world_mutate(world, WORLD_DELAY_SNAPSHOTS) &&
               delays_snapshot(world, effect->send.node);
    if (message->kind != MESSAGE_GROUP || message->group.type != GROUP_VOTE ||
        !message->group.vote.pre_vote)
        return false;
    if (world_mutate(world, WORLD_DELAY_ELECTIONS))
        return delays_election(world, from, &message->group);
    return awaits_the_dead(world);
}

void mutation_alter_change(const struct world *world, struct checker_change *change,
                           uint32_t *supplies, uint32_t count)
{
    const enum world_mutation mutation = world->options.mutation;
    for (uint32_t i = 0; i < count; i++) {
        supplies[i] -= mutation == WORLD_LOWER_SUPPLIES && supplies[i] > 1;
        supplies[i] += mutation == WORLD_RAISE_SUPPLIES && supplies[i] > 0;
    }
    if (mutation == WORLD_ADVANCE_CLOSING && change->kind == CHECKER_PUBLISH &&
        change->closes_us != CHECKER_NEVER)
        change->closes_us -= UINT64_C(1000) * world->settings.epoch_ms;
}
