/* A player's page: their score, their finds, and the treasures that are open to them. On request it
 * includes the hunt's description and the player's neighbours, so that a poll is one request. */
#include "cluster/base/check.h"
#include "cluster/hunt/stations.h"
#include "cluster/hunt_numbers.h"
#include "node/hunts/display_json.h"
#include "node/routes/handlers/handlers.h"
#include "node/routes/request/frozen.h"
#include "node/routes/request/player_tokens.h"
#include "node/routes/views/board.h"
#include "node/routes/views/hunt_info.h"
#include "node/routes/views/player_page.h"

/* Small, because the page is built for each request and is not limited by a client's share. */
#define NEIGHBOURS_LIMIT_MAX 50

/* --- Extras ----------------------------------------------------------------------------------- */

/* The members that a request adds to the page. Any node can write them, from its own state. */
struct page_extras {
    bool info;
    uint64_t neighbours; /* 0: none */
};

static bool take_extras(const struct call *call, struct page_extras *ret_extras)
{
    const struct number_rule rule = {"neighbours", 1, NEIGHBOURS_LIMIT_MAX};
    *ret_extras = (struct page_extras){0};
    return routes_flag_parameter(call, "info", &ret_extras->info) &&
           routes_number_parameter(call, &rule, &ret_extras->neighbours, NULL);
}

/* Adds the extras to the open object in `text`, closes it and replies. */
static void finish_page(const struct call *call, const struct hunt *hunt,
                        const struct player_id *player, struct json_text *text,
                        const char *cache_control)
{
    struct page_extras extras;
    const bool valid = take_extras(call, &extras);
    CHECK(valid); /* the handler has validated them */
    if (extras.info && routes_has_info(hunt)) {
        json_text_key(text, "info");
        routes_write_info(text, call, hunt, false);
    }
    /* A node that may have missed a freeze shows no board to the public. */
    if (extras.neighbours > 0 &&
        (cluster_freezes_known(node_cluster(call->routes->node)) || routes_sees_hunt(call)))
        (void)routes_write_neighbours(text, "neighbours", call, hunt, player,
                                      (uint32_t)extras.neighbours);
    json_text_object_end(text);
    routes_reply_cached(call->request, text, cache_control);
}

/* --- The page --------------------------------------------------------------------------------- */

struct page_read {
    uint16_t hunt;
    struct player_id player;
    bool trusted;    /* the caller is the player, or sees the whole hunt */
    bool brief;      /* the caller sees no more than the board shows */
    bool may_freeze; /* a freeze would limit it, but none had begun */
    uint64_t retry_until_ms;
};

/* Routes and groups follow from the player's id, so made-up ids would reveal every station. Without
 * a back-end token, anyone can become such a player by claiming. */
static bool hides_open(const struct call *call, const struct player_answer *answer)
{
    return !answer->page.known && answer->definition != NULL && call->routes->backend != NULL &&
           stations_needed(answer->definition) && !routes_sees_hunt(call);
}

static void reply_page(const struct call *call, const struct page_read *read,
                       const struct query_reply *reply)
{
    const struct hunt *hunt = routes_hunt(call, read->hunt);
    const struct player_page_options options = {
        .hide_open = hides_open(call, &reply->player),
        .voided_titles = read->trusted,
    };
    struct json_text text = {0};
    json_text_object(&text);
    if (read->brief)
        player_page_write_brief(&text, &read->player, reply);
    else
        player_page_write(&text, hunt, &read->player, reply, options);
    const struct player_keys *keys = read->trusted ? routes_player_keys(call) : NULL;
    const bool has_vouchers =
        keys != NULL && player_page_write_vouchers(&text, keys, &read->player, &reply->player);
    const bool has_decisions =
        read->trusted && player_page_write_decisions(&text, hunt, &reply->player);
    finish_page(call, hunt, &read->player, &text,
                has_vouchers || has_decisions ? ROUTES_CACHE_PRIVATE : ROUTES_CACHE_CHECKED);
}

/* It is current even during a freeze, so it has only what a handover depends on. */
static void reply_to_desk(const struct call *call, const struct page_read *read,
                          const struct query_reply *reply)
{
    const struct hunt *hunt = routes_hunt(call, read->hunt);
    const struct player_page *page = &reply->player.page;
    struct json_text text = {0};
    json_text_object(&text);
    json_text_add_player(&text, "player", &read->player);
    routes_write_text(&text, "name", reply->name.text);
    routes_write_flag(&text, "banned", page->banned);
    json_text_add_array(&text, "won");
    for (uint16_t i = 0; i < page->won_count; i++) {
        const struct treasure *treasure = display_treasure(display_definition(hunt), page->won[i]);
        if (treasure != NULL && treasure->voucher)
            json_text_string(&text, treasure->id.text);
    }
    json_text_array_end(&text);
    routes_write_behind(&text, reply->behind_since_ms);
    json_text_object_end(&text);
    routes_reply_cached(call->request, &text, ROUTES_CACHE_PRIVATE);
}

static void on_page(const struct call *call, void *state, const struct query_reply *reply)
{
    const struct page_read *read = state;
    if (read->may_freeze && routes_retry_if_frozen(call, read->hunt))
        return;
    if (reply->status == STATUS_OK && routes_has_desk_token(call))
        reply_to_desk(call, read, reply);
    else if (reply->status == STATUS_OK)
        reply_page(call, read, reply);
    else if (reply->status == STATUS_CONFLICT)
        routes_refuse_generation(call->request, reply);
    else
        routes_retry_leaderless(call, read->retry_until_ms);
}

static void get_page(const struct call *call, struct query query)
{
    const struct hunt *hunt = routes_path_hunt(call);
    if (hunt == NULL || !routes_verify_player_token(call, hunt, &query.player, &query.generation) ||
        !routes_admit_read(call, &query) || routes_forward_to_owner(call))
        return;
    query.hunt = hunt->number;
    const bool freezes = query.generation == 0 && !routes_has_desk_token(call);
    query.before = freezes ? routes_frozen_since(call, hunt) : 0;
    const bool trusted = query.generation != 0 || routes_sees_hunt(call);
    const struct page_read read = {.hunt = hunt->number,
                                   .player = query.player,
                                   .trusted = trusted,
                                   .brief = !trusted && hunt_requires_tokens(hunt),
                                   .may_freeze = freezes && !trusted && query.before == 0,
                                   .retry_until_ms = routes_retry_deadline_ms(call)};
    routes_query(call, &query, on_page, &read, sizeof read);
}

void routes_get_player(const struct call *call)
{
    struct query query = {.kind = QUERY_PLAYER};
    struct page_extras extras;
    if (!routes_path_player(call, 4, &query.player) ||
        !routes_flag_parameter(call, "consistent", &query.consistent) ||
        !take_extras(call, &extras))
        return;
    get_page(call, query);
}
