/* cluster/hunt/engine_capacity.h -- An engine's capacities: raising them, and how much is used. */
#ifndef CAIRN_CLUSTER_HUNT_ENGINE_CAPACITY_H
#define CAIRN_CLUSTER_HUNT_ENGINE_CAPACITY_H

#include <stdint.h>

#include "cluster/base/share.h"
#include "cluster/hunt/engine.h"

/* Raises the limits of engine_config, and those that follow from them. Neither may fall. This
 * allocates nothing, and is allowed while a snapshot is being written. */
void engine_raise_capacity(struct engine *engine, uint32_t players_max, uint32_t receipts_max);

/* The resources whose exhaustion makes a range reject requests. The values are sent to peers. */
enum resource {
    RESOURCE_PLAYERS = 0,
    RESOURCE_FINDS = 1, /* receipts */
    RESOURCE_CORRECTIONS = 2,
    RESOURCE_ATTEMPTS = 3, /* tips revealed and wrong answers */
    RESOURCE_COUNT,
};

/* Returns "players", "finds", "corrections" or "attempts". */
const char *resource_name(enum resource resource);

/* Requests are rejected once `used` has reached `capacity`. For corrections that is the limit on
 * adjustments, beyond which bans and voids have a reserve; for attempts it is the most that one
 * hunt gets. So for these two, `used` can exceed it. */
struct usage {
    uint32_t used, capacity;
};
struct usage engine_usage(const struct engine *engine, enum resource resource);

/* Returns what one hunt uses; 0 for an unknown one. Players include the banned and the erased, and
 * corrections count by corrections_cost(). Constant time. */
uint32_t engine_hunt_usage(const struct engine *engine, uint16_t hunt, enum resource resource);

/* Returns true if the hunt may store another attempt. `needed`: the rules depend on it; otherwise
 * it is only for `keep_answers`. */
bool engine_admits_attempt(const struct engine *engine, uint16_t hunt, bool needed);
/* The same for one or more rows that are needed together, from LEVEL_ATTEMPT_LIMITS on. */
bool engine_admits_attempts(const struct engine *engine, uint16_t hunt, uint32_t count);

/* Returns how many of its player's receipts and corrections judging the action may visit. */
uint32_t engine_history(const struct engine *engine, const struct action *action);

/* Returns the work (work.h) that the engine has done since the last call, apart from WORK_ACTION
 * for each action. */
uint64_t engine_collect_work(struct engine *engine);

/* All pending claims; those of the open epoch; and its distinct reactions. */
const struct share_tally *engine_pending_claims(const struct engine *engine);
const struct share_tally *engine_open_claims(const struct engine *engine);
const struct share_tally *engine_open_reactions(const struct engine *engine);

#endif
