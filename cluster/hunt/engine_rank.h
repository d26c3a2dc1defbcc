/* cluster/hunt/engine_rank.h -- A lazily built rank index, which finds a board entry's neighbours
 * without scanning all players.
 *
 * The index is not replicated state. Each query extends it, and scans the players who are not in it
 * yet. Changes are queued, and applied before the next query. After many changes without a query
 * the index is dropped, so a range that is never queried pays nothing. */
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

/* Passes nearest_offer() a superset of the hunt's players who rank closest to nearest->place. */
void engine_rank_offer(const struct engine *engine, uint16_t hunt, struct nearest *nearest);

#endif
