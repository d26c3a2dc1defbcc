#include "cluster/step/requests/hunt_shares.h"

#include "cluster/base/share.h"
#include "cluster/hunt/engine_audit.h"
#include "cluster/hunt/engine_capacity.h"
#include "cluster/hunt/given.h"
#include "cluster/step/replicas/replicas.h"
#include "cluster/step/state.h"

bool hunt_shares_contended(const struct cluster *cluster, uint16_t hunt)
{
    for (uint32_t i = 0; i < system_state_hunts(cluster->system); i++) {
        const struct hunt *other = system_state_hunt(cluster->system, i);
        if (i != hunt && other != NULL && other->ended_from == 0)
            return true;
    }
    return false;
}

bool hunt_shares_has_organiser(const struct cluster *cluster, uint16_t hunt)
{
    const struct hunt *known = system_state_hunt(cluster->system, hunt);
    return known != NULL && known->organiser.players_max != 0;
}

bool hunt_shares_admit(const struct cluster *cluster, uint16_t hunt, uint64_t held, uint64_t used,
                       uint64_t capacity)
{
    return share_admits(held, used, capacity) ||
           (used < capacity && !hunt_shares_contended(cluster, hunt));
}

/* Any of the hunt's `waiting` claims may turn out to be a find, so all count as finds. */
static bool admits_find(const struct cluster *cluster, const struct engine *engine, uint16_t hunt,
                        uint64_t waiting)
{
    const struct hunt *known = system_state_hunt(cluster->system, hunt);
    if (known == NULL || hunt_join_settings(known) == NULL)
        return true;
    const struct usage usage = engine_usage(engine, RESOURCE_FINDS);
    const uint64_t held = engine_hunt_usage(engine, hunt, RESOURCE_FINDS) + waiting;
    const bool within_share = share_admits(held, usage.used + waiting, usage.capacity);
    if (!hunt_shares_has_organiser(cluster, hunt))
        return within_share || !hunt_shares_contended(cluster, hunt);
    const uint64_t players = engine_hunt_usage(engine, hunt, RESOURCE_PLAYERS);
    return within_share && held < ORGANISER_FINDS_BASE + ORGANISER_FINDS_PER_PLAYER * players;
}

static bool admits_reaction(const struct cluster *cluster, const struct range_replica *local,
                            uint16_t hunt)
{
    const struct share_tally *open = engine_open_reactions(range_state_engine(local->state));
    const struct share_tally *waiting = &local->actions.reactions;
    return hunt_shares_admit(cluster, hunt, share_held(open, hunt) + share_held(waiting, hunt),
                             open->all + waiting->all,
                             caps_or(cluster->config.caps.epoch_reactions, GIVEN_MAX));
}

enum outcome hunt_shares_check_action(const struct cluster *cluster,
                                      const struct range_replica *local,
                                      const struct action *action)
{
    const struct engine *engine = range_state_engine(local->state);
    const bool reacts = action->kind == ACTION_REACTION;
    const uint32_t claims = share_held(&local->actions.claims, action->hunt);
    struct result stored;
    if ((reacts ? admits_reaction(cluster, local, action->hunt)
                : admits_find(cluster, engine, action->hunt, claims)) ||
        engine_receipt(engine, action->hunt, &action->player, action->seq, &stored) == STATUS_OK)
        return OUTCOME_NONE;
    /* The claims in flight may find nothing, or include this one, so FULL would be premature. */
    return reacts || claims > 0 ? OUTCOME_UNAVAILABLE : OUTCOME_FULL;
}

bool hunt_shares_admit_correction(const struct range_replica *local,
                                  const struct correction *correction,
                                  const struct corrections_queue *queue)
{
    const struct engine *engine = range_state_engine(local->state);
    const uint16_t hunt = correction->hunt;
    const struct usage usage = engine_usage(engine, RESOURCE_CORRECTIONS);
    const uint64_t held =
        (uint64_t)engine_hunt_usage(engine, hunt, RESOURCE_CORRECTIONS) + queue->hunt_cost;
    const uint64_t used = (uint64_t)usage.used + queue->cost;
    const uint64_t desks = (uint64_t)share_held(&local->desks.costs, hunt) + queue->desk_cost;
    const uint64_t players = engine_hunt_usage(engine, hunt, RESOURCE_PLAYERS);
    const uint64_t allowance =
        ORGANISER_CORRECTIONS_BASE + ORGANISER_CORRECTIONS_PER_PLAYER * players;
    const uint32_t of_one =
        engine_audit_count(engine, hunt, &correction->player) + queue->player_count;
    if (!correction_is_desks(correction))
        return held - desks < allowance && share_admits(held, used, usage.capacity) &&
               of_one < ORGANISER_CORRECTIONS_OF_ONE_MAX;
    /* In the share rule the desks' corrections count twice, which leaves as many for others. */
    return desks < allowance && share_admits(held + desks, used + desks, usage.capacity) &&
           of_one < DESK_CORRECTIONS_OF_ONE_MAX &&
           (correction->kind != CORRECTION_WITHDRAW ||
            engine_desk_undos(engine, correction) + queue->desk_undos < DESK_UNDOS_MAX);
}
