/* cluster/step/reads/query.h -- The entry point of queries (cluster/query.h), and reply helpers. It
 * serves single-player reads and replica status. Cross-range queries are in scatter.h. */
#ifndef CAIRN_CLUSTER_STEP_READS_QUERY_H
#define CAIRN_CLUSTER_STEP_READS_QUERY_H

#include <stdint.h>

#include "cluster/epochs/global_board.h"
#include "cluster/hunt/engine.h"
#include "cluster/query.h"

struct cluster;
struct range_replica;
struct waiter;

void query_handle(struct cluster *cluster, const struct query *query);
/* Serves a linearizable read, once the barrier entry that it proposed has been applied. */
void query_applied(struct cluster *cluster, const struct range_replica *local,
                   const struct waiter *waiter);

/* Replies are allocated in the turn's arena. */
struct query_reply *query_new_reply(struct cluster *cluster, enum status status);
void query_answer(struct cluster *cluster, uint64_t request_id, const struct query_reply *reply);
void query_reject(struct cluster *cluster, uint64_t request_id, enum status status);

/* A complete board and its epoch. */
struct board_view {
    struct global_board *board; /* a counted reference */
    uint64_t epoch;
    uint64_t end; /* the first stamp after the epoch */
};
/* Opens the newest complete board. Returns false if there is none. */
bool query_board_view_open(const struct cluster *cluster, struct board_view *ret_view);
/* Returns false if the epoch's board is incomplete or has expired. */
bool query_board_view_open_at(const struct cluster *cluster, uint64_t epoch,
                              struct board_view *ret_view);
void query_board_view_close(struct board_view *view);

/* Treasure indexes in the active definition, and the time and reaction count to evaluate at. */
struct open_treasures {
    uint16_t hunt;
    const struct definition *definition;
    uint64_t hlc;
    uint64_t hidden; /* the first stamp that a freeze hides; 0: none */
    uint32_t reactions;
    const uint16_t *list;
    uint16_t count;
};

/* --- Frozen hunts (query_as_of.c) ------------------------------------------------------------- */

/* With their token, a player sees their own progress, but no rank and no later supply. Returns the
 * first stamp that is hidden in that way, or 0. */
uint64_t query_hidden_from_player(const struct cluster *cluster, const struct query *query);
/* Sets each `supply_left` to what the frozen board leaves. */
void query_freeze_supplies(const struct cluster *cluster, const struct open_treasures *treasures,
                           struct open_treasure *list);
/* Recounts `remaining` and `sold_out` from the frozen supplies that the page shows, so that they do
 * not reveal what has sold out since. */
void query_freeze_remaining(struct player_answer *player);

/* Serves the query as of query->before. */
void query_answer_before(struct cluster *cluster, const struct range_replica *local,
                         const struct query *query);

#endif
