/* cluster/hunt/engine_rank.h -- Who stands near a place, without a look at everybody.
 *
 * The order is an index, and no replicated state. It is made little by little while somebody asks:
 * of whoever is not in it yet each question reads the record, as it did before there was one. What
 * changes is noted, and put right before the next question. Who plays where nobody asks pays for
 * none of it: after many changes without a question it is forgotten. */
#ifndef CAIRN_CLUSTER_HUNT_ENGINE_RANK_H
#define CAIRN_CLUSTER_HUNT_ENGINE_RANK_H

#include <stdint.h>

#include "cluster/hunt/nearest.h"

struct engine;
struct engine_rank;
struct player;

/* NULL: no memory. */
struct engine_rank *engine_rank_new(void);
void engine_rank_free(struct engine_rank *ranks);

/* What the board orders this player by has changed: his score, its stamp, his id,
 * or whether it has him at all. */
void engine_rank_moved(struct engine *engine, const struct player *player);
/* Players have got other slots. */
void engine_rank_forget(struct engine_rank *ranks);

/* Offers at least those of the hunt who are nearest to its place, so many as it takes. */
void engine_rank_offer(const struct engine *engine, uint16_t hunt, struct nearest *nearest);

#endif
