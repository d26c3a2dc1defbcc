#include "node/routes/handlers/around.h"

#include <stdlib.h>

#include "node/routes/request/auth.h"
#include "node/routes/request/forward.h"
#include "node/routes/request/params.h"
#include "node/routes/request/reply.h"
#include "node/routes/handlers/boards.h"
#include "node/routes/request/frozen.h"
#include "node/routes/table.h"

#define AROUND_DEFAULT 10

/* The members of a response other than its entries. */
struct standing {
    const struct hunt *hunt;
    const struct player_id *player;
    uint64_t rank; /* 0: unknown */
    uint64_t players;
    uint64_t epoch;
    bool frozen, final;
    uint64_t behind_since_ms;
};

static void write_standing(struct json_text *text, const struct routes *routes,
                           const struct standing *standing)
{
    json_text_add_string(text, "hunt", standing->hunt->name.text);
    json_text_add_player(text, "player", standing->player);
    if (standing->rank > 0)
        json_text_add_number(text, "rank", standing->rank);
    json_text_add_number(text, "players", standing->players);
    json_text_add_quoted(text, "epoch", standing->epoch);
    routes_write_frozen(text, routes_frozen_epoch(routes, standing->hunt));
    routes_write_flag(text, "final", standing->final);
    routes_write_behind(text, standing->behind_since_ms);
}

/* --- From this node's board ------------------------------------------------------------------- */

/* Returns true, and the last public epoch, if a freeze has begun and limits the caller. */
static bool is_frozen(const struct call *call, const struct hunt *hunt, uint64_t *ret_last)
{
    return routes_frozen(call, hunt, ret_last) && routes_frozen_since(call, hunt) != 0;
}

/* Returns a reference to the frozen board if that limits the caller, or else to the newest complete
 * one, or NULL. Describes it in `standing`. A frozen board is never final. */
static struct global_board *open_board(const struct call *call, struct standing *standing)
{
    const struct cluster *cluster = node_cluster(call->routes->node);
    const struct merge *merge = cluster_merge(cluster);
    standing->behind_since_ms = cluster_all_behind_since_ms(cluster);
    standing->frozen = is_frozen(call, standing->hunt, &standing->epoch);
    if (standing->frozen)
        return cluster_frozen_board(cluster, standing->hunt->number, standing->epoch);
    if (merge == NULL || !merge_complete(merge, &standing->epoch))
        return NULL;
    struct global_board *board = cluster_board(cluster, standing->epoch);
    standing->final =
        board != NULL && routes_board_is_final(call->routes, standing->hunt, board->settled_next);
    return board;
}

/* While a range is lost, the newest complete board grows old. `newer`, which is partial or NULL,
 * has the bans, names and erasures of the other ranges. */
static void write_neighbour(struct json_text *text, const struct global_hunt *played,
                            const struct global_entry *entry, uint64_t rank,
                            const struct global_board *newer)
{
    const struct global_entry *named = entry;
    if (newer != NULL && newer->summaries[entry->entry.range] != NULL) {
        played = global_board_hunt(newer, played->hunt);
        named = played != NULL ? global_hunt_entry(played, &entry->entry.player) : NULL;
    }
    if (named != NULL)
        routes_write_entry(text, rank, &entry->entry, global_entry_name(played, named));
}

/* Centres the player in the top list. If one side is short, the other fills the page. The list does
 * not identify lower players, so they get no entries. A partial board has no exact ranks. */
static void write_listed(struct json_text *text, const struct routes *routes,
                         struct standing standing, const struct global_board *board, uint32_t limit)
{
    const struct global_hunt *played = global_board_hunt(board, standing.hunt->number);
    const struct global_entry *own =
        played != NULL ? global_hunt_entry(played, standing.player) : NULL;
    uint32_t from = 0, to = 0;
    if (own != NULL) {
        const uint32_t place = (uint32_t)(own - played->entries);
        const uint32_t end = (place > limit / 2 ? place - limit / 2 : 0) + limit;
        to = end < played->entry_count ? end : played->entry_count;
        from = to > limit ? to - limit : 0;
        standing.rank = board->complete ? own->rank : 0;
    }
    standing.players = played != NULL ? played->players : 0;
    json_text_object(text);
    write_standing(text, routes, &standing);
    if (!board->complete)
        routes_write_numbers(text, "missing_ranges", board->missing,
                             board->ranges - board->ranges_in);
    struct global_board *newest =
        standing.frozen ? NULL : cluster_newest_board(node_cluster(routes->node));
    json_text_add_array(text, "entries");
    for (uint32_t i = from; i < to; i++)
        write_neighbour(text, played, &played->entries[i],
                        board->complete ? played->entries[i].rank : 0,
                        newest != NULL && !newest->complete ? newest : NULL);
    json_text_array_end(text);
    global_board_release(newest);
    json_text_object_end(text);
}

void routes_write_neighbours(struct json_text *text, const struct call *call,
                             const struct hunt *hunt, const struct player_id *player,
                             uint32_t limit)
{
    if (!cluster_freezes_known(node_cluster(call->routes->node)) && !routes_sees_hunt(call))
        return;
    struct standing standing = {.hunt = hunt, .player = player};
    struct global_board *board = open_board(call, &standing);
    if (board == NULL)
        return;
    json_text_key(text, "neighbours");
    write_listed(text, call->routes, standing, board, limit);
    global_board_release(board);
}

static void reply_frozen(const struct call *call, const struct hunt *hunt,
                         const struct query *query)
{
    struct standing standing = {.hunt = hunt, .player = &query->player};
    struct global_board *board = open_board(call, &standing);
    if (board == NULL) {
        routes_refuse_boardless(call->request);
        return;
    }
    struct json_text text = {0};
    write_listed(&text, call->routes, standing, board, query->limit);
    global_board_release(board);
    routes_reply_cached(call->request, &text, ROUTES_CACHE_CHECKED);
}

/* --- From the ranges -------------------------------------------------------------------------- */

static void reply_current(const struct waiting *waiting, const struct query_reply *reply)
{
    const struct around_answer *around = &reply->around;
    const struct hunt *hunt = routes_waiting_hunt(waiting);
    const struct standing standing = {
        .hunt = hunt,
        .player = &waiting->player,
        .rank = around->rank,
        .players = around->players,
        .epoch = around->epoch,
        .final = routes_board_is_final(waiting->routes, hunt, around->settled_next),
        .behind_since_ms = reply->behind_since_ms};
    struct json_text text = {0};
    json_text_object(&text);
    write_standing(&text, waiting->routes, &standing);
    json_text_add_array(&text, "entries");
    for (uint32_t i = 0; i < around->count; i++)
        routes_write_entry(&text, around->entries[i].rank, &around->entries[i].entry,
                           around->entries[i].name.text);
    json_text_array_end(&text);
    json_text_object_end(&text);
    routes_reply_cached(waiting->request, &text, ROUTES_CACHE_CHECKED);
}

static void around_read(void *context, const struct query_reply *reply)
{
    struct waiting *waiting = context;
    if (waiting->request != NULL && reply->status == STATUS_OK)
        reply_current(waiting, reply);
    else if (waiting->request != NULL && reply->status == STATUS_NOT_FOUND)
        routes_refuse_boardless(waiting->request);
    else if (waiting->request != NULL)
        routes_refuse_unanswered(waiting->request, reply);
    free(waiting);
}

void routes_get_around(const struct call *call)
{
    struct query query = {.kind = QUERY_AROUND, .limit = AROUND_DEFAULT};
    if (!routes_path_player(call, 5, &query.player) || !routes_limit_parameter(call, &query.limit))
        return;
    const struct hunt *hunt = routes_path_hunt(call);
    uint64_t last;
    if (hunt == NULL)
        return;
    if (is_frozen(call, hunt, &last)) {
        reply_frozen(call, hunt, &query);
        return;
    }
    if (routes_forward_to_owner(call) || !routes_admit_public_scatter(call))
        return;
    struct waiting *waiting = routes_wait(call);
    if (waiting == NULL)
        return;
    query.hunt = hunt->number;
    waiting->hunt = hunt->number;
    waiting->player = query.player;
    node_query(call->routes->node, &query, around_read, waiting);
}
