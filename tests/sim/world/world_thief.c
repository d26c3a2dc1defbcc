/* A client that uses a player's revoked token. Once the replacement is acknowledged to the
 * organiser, no claim with the old token may be judged, on any node and under any fault. */
#include "tests/sim/world/world_internal.h"

void thief_learns(struct world *world, const struct player_command *renewed, uint16_t generation)
{
    struct world_thief *thief = &world->thief;
    thief->knows = generation > 1;
    thief->request_id = 0;
    thief->action = (struct action){.kind = ACTION_CLAIM,
                                    .hunt = renewed->hunt,
                                    .generation = (uint16_t)(generation - 1),
                                    .player = renewed->player};
}

void thief_strikes(struct world *world)
{
    struct world_thief *thief = &world->thief;
    struct node *node = &world->nodes[rng_below(&world->player_commands.rng, world->options.nodes)];
    if (!thief->knows || node->core == NULL || faults_paused(world, node))
        return;
    thief->action.seq++;
    thief->node = node->number;
    thief->request_id = ++world->next_request_id;
    const struct cluster_event event = {
        .kind = EVENT_ACTIONS,
        .actions = {.request_id = thief->request_id, .list = &thief->action, .count = 1},
    };
    node_event(world, node, &event);
}

bool thief_answered(struct world *world, const struct node *node, const struct reply *reply)
{
    const struct world_thief *thief = &world->thief;
    if (thief->request_id == 0 || reply->request_id != thief->request_id ||
        node->number != thief->node)
        return false;
    if (reply->result.outcome != OUTCOME_UNAVAILABLE && reply->result.why != WHY_TOKEN)
        world_fail(world, "a claim with a revoked token was answered %s",
                   outcome_name(reply->result.outcome));
    world->report->thefts++;
    return true;
}
