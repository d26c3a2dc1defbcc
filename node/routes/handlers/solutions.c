/* The solutions of a player's questions, once the hunt is over and the organiser has released them.
 */
#include "cluster/hunt/solutions.h"
#include "cluster/hunt_numbers.h"
#include "node/hunts/display_json.h"
#include "node/routes/handlers/handlers.h"
#include "node/routes/request/frozen.h"
#include "node/routes/request/player_tokens.h"
#include "node/routes/views/player_page.h"

struct solutions_read {
    uint16_t hunt;
    struct player_id player;
    uint64_t retry_until_ms;
};

static bool has_final_board(const struct cluster *cluster, const struct hunt *hunt)
{
    const struct merge *merge = cluster_merge(cluster);
    uint64_t epoch;
    struct global_board *board =
        merge != NULL && merge_complete(merge, &epoch) ? cluster_board(cluster, epoch) : NULL;
    const bool final = board != NULL && cluster_board_final(cluster, board, hunt->number);
    global_board_release(board);
    return final;
}

/* Returns why the solutions of `played`, a range's active version, are withheld; NULL if they are
 * not. The rule is the same for every caller, so a back end can pass the response on. */
static const char *find_obstacle(const struct call *call, const struct hunt *hunt,
                                 const struct definition *played)
{
    const struct cluster *cluster = node_cluster(call->routes->node);
    const struct definition *newest = hunt->ended_from == 0 ? display_definition(hunt) : NULL;
    if (!cluster_system_current(cluster))
        return "this node cannot tell whether the solutions are released; retry shortly";
    if (newest == NULL || played == NULL || played->instance != newest->instance ||
        !hunt_releases_solutions(newest))
        return "the organiser has not released the solutions of this run";
    if (!has_final_board(cluster, hunt) ||
        routes_frozen_epoch(call->routes, hunt) != ROUTES_NOT_FROZEN)
        return "the solutions are hidden until the hunt's result is final and revealed";
    return NULL;
}

static void reply_solutions(const struct call *call, const struct solutions_read *read,
                            const struct player_answer *answer)
{
    const char *obstacle = find_obstacle(call, routes_hunt(call, read->hunt), answer->definition);
    if (obstacle != NULL) {
        routes_refuse(call->request, 403, "not_released", NULL, obstacle);
        return;
    }
    struct json_text text = {0};
    json_text_object(&text);
    json_text_add_player(&text, "player", &read->player);
    player_page_write_solutions(&text, answer);
    json_text_object_end(&text);
    routes_reply(call->request, &text);
}

static void on_player(const struct call *call, void *state, const struct query_reply *reply)
{
    const struct solutions_read *read = state;
    if (reply->status == STATUS_OK)
        reply_solutions(call, read, &reply->player);
    else if (reply->status == STATUS_CONFLICT)
        routes_refuse_generation(call->request, reply);
    else
        routes_retry_leaderless(call, read->retry_until_ms);
}

void routes_get_solutions(const struct call *call)
{
    struct query query = {.kind = QUERY_PLAYER};
    if (!routes_path_player(call, 4, &query.player))
        return;
    const struct hunt *hunt = routes_path_hunt(call);
    if (hunt == NULL || !routes_verify_player_token(call, hunt, &query.player, &query.generation))
        return;
    if (routes_is_player(call) && query.generation == 0) {
        routes_refuse(call->request, 403, "other_player", "player",
                      "the token belongs to another player");
        return;
    }
    if (routes_forward_to_owner(call))
        return;
    query.hunt = hunt->number;
    const struct solutions_read read = {hunt->number, query.player, routes_retry_deadline_ms(call)};
    routes_query(call, &query, on_player, &read, sizeof read);
}
