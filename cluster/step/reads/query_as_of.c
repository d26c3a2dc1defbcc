/* Player queries in a frozen hunt, served as of the end of the last public epoch. */
#include "cluster/step/replicas/replicas.h"
#include "cluster/step/reads/query.h"
#include "cluster/step/state.h"

static uint64_t last_epoch(const struct cluster *cluster, const struct query *query)
{
    return epoch_of(query->before, cluster_settings(cluster)->epoch_ms) - 1;
}

static void read_player(const struct cluster *cluster, const struct engine *engine,
                        const struct query *query, struct player_answer *player)
{
    struct board_view view = {.epoch = last_epoch(cluster, query), .end = query->before};
    engine_player_before(engine, query->hunt, &query->player, query->before, &player->page);
    player->epoch = view.epoch;
    view.board = cluster_frozen_board(cluster, query->hunt, view.epoch);
    if (view.board == NULL)
        return;
    player->rank = query_rank(&view, engine, query->hunt, &query->player);
    player->rank_epoch = view.epoch;
    player->ranked = player->rank > 0;
    query_board_view_close(&view);
}

/* Returns STATUS_UNSUPPORTED if the action happened or became final after the freeze. */
static enum status read_receipt(const struct cluster *cluster, const struct engine *engine,
                                const struct query *query, struct result *ret_result)
{
    const enum status status =
        engine_receipt(engine, query->hunt, &query->player, query->seq, ret_result);
    if (status != STATUS_OK)
        return status;
    const uint64_t last = last_epoch(cluster, query);
    if (ret_result->epoch > last || ret_result->final_epoch > last)
        return STATUS_UNSUPPORTED;
    engine_receipt_before(engine, query->hunt, query->before, ret_result);
    ret_result->score = engine_score_before(engine, query->hunt, &query->player, query->before);
    return STATUS_OK;
}

void query_answer_before(struct cluster *cluster, const struct range_replica *local,
                         const struct query *query)
{
    const struct engine *engine = range_state_engine(local->state);
    struct query_reply *reply = query_new_reply(cluster, STATUS_OK);
    reply->behind_since_ms = cluster_behind_since_ms(cluster, local->replica.number);
    if (query->kind == QUERY_PLAYER)
        read_player(cluster, engine, query, &reply->player);
    else
        reply->status = read_receipt(cluster, engine, query, &reply->receipt);
    (void)engine_name(engine, query->hunt, &query->player, &reply->name);
    query_answer(cluster, query->token, reply);
}
