/* cluster/step/reads/query.h -- Questions (cluster/query.h): what one range knows, and how all do.
 */
#ifndef CAIRN_CLUSTER_STEP_READS_QUERY_H
#define CAIRN_CLUSTER_STEP_READS_QUERY_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/epochs/global_board.h"
#include "cluster/hunt/engine.h"
#include "cluster/query.h"

struct cluster;
struct range_replica;
struct waiter;

void query_take(struct cluster *cluster, const struct query *query);
/* Serves a consistent read whose barrier has been applied. */
void query_applied(struct cluster *cluster, const struct range_replica *local,
                   const struct waiter *waiter);

/* For answers. */
struct query_reply *query_new_reply(struct cluster *cluster, enum status status);
void query_answer(struct cluster *cluster, uint64_t token, const struct query_reply *reply);
void query_reject(struct cluster *cluster, uint64_t token, enum status status);

/* The board of the newest complete epoch. */
struct board_view {
    struct global_board *board; /* a reference */
    uint64_t epoch;
    uint64_t end; /* the first stamp after the epoch */
};
/* False: no epoch is complete. */
bool query_board_view_open(const struct cluster *cluster, struct board_view *ret_view);
/* The board of this epoch. False: it is not kept any more, or not complete. */
bool query_board_view_open_at(const struct cluster *cluster, uint64_t epoch,
                              struct board_view *ret_view);
void query_board_view_close(struct board_view *view);

/* The rank of a player of the engine's range, by the score that he had when the epoch ended; 0: the
 * board does not count him. */
uint64_t query_rank(const struct board_view *view, const struct engine *engine, uint16_t hunt,
                    const struct player_id *player);

/* As things were before the query's stamp (query_as_of.c). */
void query_answer_before(struct cluster *cluster, const struct range_replica *local,
                         const struct query *query);

#endif
