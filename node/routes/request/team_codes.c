#include "node/routes/request/team_codes.h"

#include <stdlib.h>

#include "cluster/base/check.h"
#include "node/hunts/player_name.h"
#include "node/routes/cache/usage.h"
#include "node/routes/request/caller.h"
#include "node/routes/request/forward.h"
#include "node/routes/request/waiting.h"
#include "proto/team_code.h"

struct coded_team {
    uint64_t code, name_hash;
    struct player_id player;
    uint16_t generation; /* 0: no token, and so no code */
};

/* Whichever waiting request is dispatched next requests the next page. */
struct coded_teams {
    enum { TEAMS_LISTED, TEAMS_QUERYING, TEAMS_BETWEEN_PAGES } state;
    uint64_t began_us, ended_us;
    struct list_position next;
    bool incomplete;
    uint32_t rows;  /* that were read */
    uint32_t count; /* of those, the players who are not erased */
    struct coded_team *list;
};

struct team_codes {
    struct coded_teams hunts[HUNTS_MAX]; /* by number */
    struct coded_team lists[HUNTS_MAX][TEAM_CODES_SEARCHED_MAX];
};

struct team_codes *team_codes_new(void)
{
    return calloc(1, sizeof(struct team_codes));
}

bool team_codes_offered(const struct call *call, const struct hunt *hunt)
{
    return usage_cache_report(call->routes->usage)->hunts[hunt->number].players <=
           TEAM_CODES_PLAYERS_MAX;
}

static void add_page(const struct call *call, const struct hunt *hunt,
                     const struct list_answer *page)
{
    struct coded_teams *teams = &call->routes->team_codes->hunts[hunt->number];
    const struct player_keys *keys = routes_player_keys(call);
    CHECK(page->count <= TEAM_CODES_SEARCHED_MAX - teams->rows);
    for (uint32_t i = 0; i < page->count; i++) {
        const struct list_line *line = &page->lines[i];
        if (!line->erased)
            teams->list[teams->count++] =
                (struct coded_team){team_code(keys, &hunt->name, &line->player, line->generation),
                                    player_name_hash(&line->name), line->player, line->generation};
    }
    teams->rows += page->count;
    teams->next = page->next;
    if (page->more && teams->rows < TEAM_CODES_SEARCHED_MAX)
        teams->state = TEAMS_BETWEEN_PAGES;
}

static void on_page(const struct call *call, void *state, const struct query_reply *reply)
{
    const uint16_t *number = state;
    struct coded_teams *teams = &call->routes->team_codes->hunts[*number];
    teams->state = TEAMS_LISTED;
    teams->ended_us = node_monotonic_us(call->routes->node);
    teams->incomplete |= reply->status != STATUS_OK || reply->behind_since_ms != 0;
    if (reply->status == STATUS_OK)
        add_page(call, routes_hunt(call, *number), &reply->list);
    routes_retry_at_once(call);
}

static void query_page(const struct call *call, uint16_t number, struct coded_teams *teams)
{
    const uint32_t left = TEAM_CODES_SEARCHED_MAX - teams->rows;
    const struct query query = {.kind = QUERY_PLAYERS,
                                .hunt = number,
                                .current = true,
                                .limit = left < QUERY_LIMIT_MAX ? left : QUERY_LIMIT_MAX,
                                .beyond = teams->next};
    struct waiting *waiting = routes_await_answer(call, on_page, &number, sizeof number);
    if (waiting == NULL)
        return;
    teams->state = TEAMS_QUERYING;
    node_query(call->routes->node, &query, routes_on_answer, waiting);
}

bool team_codes_await(const struct call *call, const struct hunt *hunt)
{
    struct team_codes *codes = call->routes->team_codes;
    struct coded_teams *teams = &codes->hunts[hunt->number];
    const uint64_t arrived_us = http_request_arrived_us(call->request);
    const uint64_t now_us = node_monotonic_us(call->routes->node);
    if (teams->state == TEAMS_LISTED && teams->began_us >= arrived_us)
        return true;
    if (teams->state == TEAMS_LISTED &&
        now_us - teams->ended_us >= TEAM_CODES_PAUSE_MS * UINT64_C(1000))
        *teams = (struct coded_teams){
            .state = TEAMS_BETWEEN_PAGES, .began_us = now_us, .list = codes->lists[hunt->number]};
    const uint64_t until_ms = arrived_us / 1000 + TEAM_CODES_PAUSE_MS +
                              cluster_timeouts(node_cluster(call->routes->node))->request_ms;
    if (teams->state == TEAMS_BETWEEN_PAGES && now_us / 1000 < until_ms)
        query_page(call, hunt->number, teams);
    else
        routes_retry_leaderless(call, until_ms);
    return false;
}

enum status team_codes_find(const struct call *call, const struct hunt *hunt, uint64_t code,
                            struct player_token *ret_token)
{
    const struct coded_teams *teams = &call->routes->team_codes->hunts[hunt->number];
    for (uint32_t i = 0; i < teams->count; i++) {
        if (teams->list[i].generation != 0 && teams->list[i].code == code) {
            ret_token->player = teams->list[i].player;
            ret_token->generation = teams->list[i].generation;
            return STATUS_OK;
        }
    }
    return teams->incomplete ? STATUS_NOT_LEADER : STATUS_NOT_FOUND;
}

enum status team_codes_find_name(const struct call *call, const struct hunt *hunt,
                                 const struct player_name *name)
{
    const struct coded_teams *teams = &call->routes->team_codes->hunts[hunt->number];
    const uint64_t hash = player_name_hash(name);
    for (uint32_t i = 0; hash != 0 && i < teams->count; i++) {
        if (teams->list[i].name_hash == hash)
            return STATUS_OK;
    }
    return teams->incomplete ? STATUS_NOT_LEADER : STATUS_NOT_FOUND;
}
