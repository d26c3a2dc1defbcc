/* cluster/hunt/engine_rank.h -- A rank index, which finds a board entry's neighbours without
 * scanning all players.
 *
 * The index is not replicated state, and judging does not wait for it: a player who is new or has
 * moved only joins a backlog. engine_rank_update() works that off (step/replicas/rank_upkeep.h). A
 * query works off a part too, and scans the rest, so its result never depends on the backlog. */
#ifndef CAIRN_CLUSTER_HUNT_ENGINE_RANK_H
#define CAIRN_CLUSTER_HUNT_ENGINE_RANK_H

#include <stdint.h>

#include "cluster/hunt/nearest.h"

struct engine;
struct engine_rank;
struct player;

/* Returns NULL if out of memory. */
struct engine_rank *engine_rank_new(void);
void engine_rank_free(struct engine_rank *ranks);

/* Must be called when a player's sort key has changed: the score, its stamp, the id, or the ban. */
void engine_rank_moved(struct engine *engine, const struct player *player);
/* Drops the index, for example because the players' slots have changed. */
void engine_rank_forget(struct engine_rank *ranks);

/* Returns the number of players whom a query would have to scan. */
uint32_t engine_rank_backlog(const struct engine *engine);
/* Indexes at most `limit` of them, and returns how many. Drops the index if out of memory. */
uint32_t engine_rank_update(const struct engine *engine, uint32_t limit);

/* Passes nearest_offer() a superset of the hunt's players who rank closest to nearest->centre.
 * Returns the number of players that it indexed or examined. */
uint32_t engine_rank_offer(const struct engine *engine, uint16_t hunt, struct nearest *nearest);

#endif
