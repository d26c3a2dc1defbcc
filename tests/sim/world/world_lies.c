/* Mutations that test the checkers: a check that has never failed proves nothing. */
#include "tests/sim/world/world_internal.h"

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
