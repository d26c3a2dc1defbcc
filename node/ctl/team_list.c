#include "node/ctl/team_list.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <time.h>

#include "node/ctl/pages.h"
#include "node/ctl/print.h"
#include "node/ctl/roster.h"
#include "node/ctl/team_names.h"

#define RETRY_MS 200

/* The wait for a leaderboard ends after this many epochs and this long. */
#define BOARD_EPOCHS 3
#define BOARD_MS     20000

/* --- Reading the players ---------------------------------------------------------------------- */

struct team_listing {
    json_t *players;
    unsigned long long epoch; /* the earliest that will do */
};

static unsigned long long epoch_of(const json_t *object)
{
    return strtoull(print_text(object, "epoch"), NULL, 10);
}

static json_t *new_team(const json_t *player)
{
    return json_pack("{s:s, s:s, s:O*, s:O*}", "player", print_text(player, "player"), "name",
                     print_text(player, "name"), "own_name", json_object_get(player, "own_name"),
                     "division", json_object_get(player, "division"));
}

static bool collect_page(void *context, const json_t *page)
{
    struct team_listing *listing = context;
    const json_t *players = json_object_get(page, "players");
    if (epoch_of(page) < listing->epoch)
        return false;
    for (size_t i = 0; i < json_array_size(players); i++) {
        const json_t *player = json_array_get(players, i);
        if (json_object_get(player, "banned") == NULL && json_object_get(player, "erased") == NULL)
            (void)json_array_append_new(listing->players, new_team(player));
    }
    return true;
}

/* The list follows the leaderboards, so only that of the current epoch has everyone who has joined
 * until now. An earlier one would let `teams add` create a team twice. */
static struct ctl_answer read_players(struct team_list *list, struct ctl *ctl, const char *hunt)
{
    struct ctl_answer answer = ctl_get(ctl, "/v1/cluster");
    if (!answer.ok)
        return answer;
    list->players = json_array();
    struct team_listing listing = {list->players, epoch_of(answer.json)};
    const long long epoch_ms = print_integer(answer.json, "epoch_ms");
    json_decref(answer.json);
    for (long long waited_ms = 0; waited_ms < BOARD_EPOCHS * epoch_ms + BOARD_MS;
         waited_ms += RETRY_MS) {
        (void)json_array_clear(list->players);
        answer = ctl_read_pages(ctl, "/v1/hunts/{}/players", (const char *const[]){hunt, NULL},
                                collect_page, &listing);
        if (!answer.ok)
            return answer;
        const bool current = epoch_of(answer.json) >= listing.epoch;
        json_decref(answer.json);
        if (current)
            return (struct ctl_answer){.ok = true};
        if (waited_ms == 10LL * RETRY_MS && !ctl->json)
            (void)fputs("Waiting for the next leaderboard, which lists the teams...\n", stderr);
        (void)nanosleep(&(struct timespec){.tv_nsec = RETRY_MS * 1000000L}, NULL);
    }
    return ctl_problem("no new leaderboard lists the teams; see `cairnctl status`");
}

static struct ctl_answer read_list(struct team_list *list, struct ctl *ctl, const char *hunt,
                                   const char *without_join)
{
    const struct ctl_answer answer =
        ctl_get_at(ctl, "/v1/hunts/{}", (const char *const[]){hunt, NULL});
    if (!answer.ok)
        return answer;
    list->definition = answer.json;
    if (json_object_get(list->definition, "join") == NULL)
        return ctl_problem(without_join);
    return read_players(list, ctl, hunt);
}

struct ctl_answer team_list_read(struct team_list *list, struct ctl *ctl, const char *hunt)
{
    return read_list(list, ctl, hunt, "the hunt has no `join`, which teams need to play on /play");
}

void team_list_fini(struct team_list *list)
{
    json_decref(list->definition);
    json_decref(list->players);
    *list = (struct team_list){0};
}

/* --- Matching names --------------------------------------------------------------------------- */

bool team_has_own_name(const json_t *player)
{
    return json_object_get(player, "own_name") != NULL;
}

void team_warn_of_own_name(const json_t *player, const char *consequence)
{
    (void)fputs("Warning: player ", stderr);
    print_clean(stderr, print_text(player, "player"));
    (void)fputs(" chose the name `", stderr);
    print_clean(stderr, print_text(player, "name"));
    (void)fprintf(stderr, "` themselves; %s.\n", consequence);
}

/* A node keeps the spaces of a name as they were typed. */
static struct player_name collapsed(const char *text)
{
    struct player_name name;
    (void)snprintf(name.text, sizeof name.text, "%s", text);
    roster_collapse_spaces(name.text);
    return name;
}

size_t team_list_count(const struct team_list *list, const char *name, bool own, json_t **ret_last)
{
    const struct player_name wanted = collapsed(name);
    size_t count = 0;
    for (size_t i = 0; i < json_array_size(list->players); i++) {
        json_t *player = json_array_get(list->players, i);
        const struct player_name given = collapsed(print_text(player, "name"));
        if ((team_has_own_name(player) == own && strcmp(given.text, wanted.text) == 0) ||
            strcasecmp(print_text(player, "player"), name) == 0) {
            *ret_last = player;
            count++;
        }
    }
    return count;
}

struct ctl_answer team_list_select(const struct team_list *list, const char *name, bool own,
                                   json_t **ret_team)
{
    *ret_team = NULL;
    if (team_list_count(list, name, own, ret_team) > 1)
        return ctl_problem_from(json_sprintf(
            "several players are named `%s`; give an id from `cairnctl teams list`", name));
    return (struct ctl_answer){.ok = true};
}

struct ctl_answer team_list_find(const struct team_list *list, const char *name,
                                 const char *consequence, json_t **ret_team)
{
    struct ctl_answer answer = team_list_select(list, name, false, ret_team);
    if (!answer.ok || *ret_team != NULL)
        return answer;
    answer = team_list_select(list, name, true, ret_team);
    if (*ret_team == NULL)
        return ctl_problem_from(json_sprintf(
            "the hunt has no team `%s`; see `cairnctl teams list`, which omits banned teams",
            name));
    if (answer.ok)
        team_warn_of_own_name(*ret_team, consequence);
    return answer;
}

struct ctl_answer team_list_resolve(struct ctl *ctl, const char *hunt, const char *word,
                                    char ret_id[PLAYER_TEXT_LENGTH + 1])
{
    struct player_id id;
    if (player_id_parse(&id, word, strlen(word)) == STATUS_OK) {
        player_id_format(ret_id, &id);
        return (struct ctl_answer){.ok = true};
    }
    struct player_name name;
    struct name_fault fault;
    if (team_name_read(&name, word, &fault) != STATUS_OK || name.text[0] == '\0')
        return ctl_problem("PLAYER must be a player's id, which is a UUID, or a team's name");
    struct team_list list = {0};
    json_t *team = NULL;
    struct ctl_answer answer = read_list(
        &list, ctl, hunt, "PLAYER must be a UUID: names are looked up only in a hunt with `join`");
    if (answer.ok)
        answer = team_list_find(&list, name.text, "the command applies to them", &team);
    if (answer.ok)
        (void)snprintf(ret_id, PLAYER_TEXT_LENGTH + 1, "%s", print_text(team, "player"));
    team_list_fini(&list);
    return answer;
}
