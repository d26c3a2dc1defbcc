/* Player queries in a frozen hunt, served as of the end of the last public epoch. */
#include "cluster/hunt/engine_frozen.h"
#include "cluster/step/hunts/frozen.h"
#include "cluster/step/replicas/replicas.h"
#include "cluster/step/reads/query.h"
#include "cluster/step/state.h"

static uint64_t last_epoch(const struct cluster *cluster, const struct query *query)
{
    return epoch_of(query->before, cluster_settings(cluster)->epoch_ms) - 1;
}

/* A board that a later epoch's summaries carry has the bans of that epoch, so the player's ban is
 * checked as of that epoch too. */
static uint64_t frozen_rank(const struct cluster *cluster, const struct engine *engine,
                            const struct query *query, const struct global_board *board)
{
    const struct global_hunt *hunt = global_board_hunt(board, query->hunt);
    const uint64_t bans_before =
        hunt != NULL && hunt->awards != NULL
            ? epoch_start(board->through + 1, cluster_settings(cluster)->epoch_ms)
            : query->before;
    if (!engine_frozen_counts(engine, query->hunt, &query->player, query->before, bans_before))
        return 0;
    const int64_t score = engine_score_before(engine, query->hunt, &query->player, query->before);
    return global_board_rank(board, query->hunt, score, &query->player);
}

static void read_player(const struct cluster *cluster, const struct engine *engine,
                        const struct query *query, struct player_answer *player)
{
    engine_player_before(engine, query->hunt, &query->player, query->before, &player->page);
    player->epoch = last_epoch(cluster, query);
    if (player->page.known)
        player->division = engine_division(engine, query->hunt, &query->player);
    struct global_board *board = frozen_complete_board(cluster, query->hunt, player->epoch);
    if (board == NULL)
        return;
    player->rank = frozen_rank(cluster, engine, query, board);
    player->rank_epoch = player->epoch;
    player->ranked = player->rank > 0;
    player->division_rank = global_hunt_division_rank(global_board_hunt(board, query->hunt),
                                                      &query->player, &player->division);
    global_board_release(board);
}

uint64_t query_hidden_from_player(const struct cluster *cluster, const struct query *query)
{
    const struct hunt *hunt = system_state_hunt(cluster->system, query->hunt);
    return query->generation != 0 && hunt != NULL
               ? cluster_frozen_since(cluster, hunt, cluster->now.physical_us)
               : 0;
}

void query_freeze_supplies(const struct cluster *cluster, const struct open_treasures *treasures,
                           struct open_treasure *list)
{
    const uint64_t last = epoch_of(treasures->hidden, cluster_settings(cluster)->epoch_ms) - 1;
    struct global_board *board = frozen_complete_board(cluster, treasures->hunt, last);
    const struct global_hunt *hunt =
        board != NULL ? global_board_hunt(board, treasures->hunt) : NULL;
    for (uint16_t i = 0; i < treasures->count; i++) {
        const struct treasure *treasure = &treasures->definition->treasures[treasures->list[i]];
        list[i].supply_left = SUPPLY_HIDDEN;
        if (hunt == NULL || hunt->awards == NULL)
            continue;
        const uint32_t awards = hunt->awards[treasure->number];
        list[i].supply_left = treasure->supply > awards ? treasure->supply - awards : 0;
    }
    global_board_release(board);
}

static uint16_t count_sold_out(const struct definition *definition, const uint16_t *indexes,
                               const struct open_treasure *list, uint16_t count)
{
    uint16_t sold_out = 0;
    for (uint16_t i = 0; i < count; i++) {
        if (definition->treasures[indexes[i]].supply > 0 && list[i].supply_left == 0)
            sold_out++;
    }
    return sold_out;
}

void query_freeze_remaining(struct player_answer *player)
{
    struct player_page *page = &player->page;
    const int unheld = page->remaining + page->sold_out;
    const int seen =
        count_sold_out(player->definition, page->open, player->open, page->open_count) +
        count_sold_out(player->definition, page->locked, player->locked, page->locked_count);
    page->sold_out = (uint16_t)(seen < unheld ? seen : unheld);
    page->remaining = (uint16_t)(unheld - page->sold_out);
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
    query_answer(cluster, query->request_id, reply);
}
