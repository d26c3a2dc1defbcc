/* The `teams` commands. A team is a player whose token is on several phones, so the list of teams
 * is the list of players. Each step returns a ctl_answer, which has no `json` on success. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <time.h>

#include <sodium.h>

#include "cluster/base/check.h"
#include "node/ctl/code_sheet.h"
#include "node/ctl/commands.h"
#include "node/ctl/pages.h"
#include "node/ctl/print.h"
#include "node/ctl/team_names.h"

#define RETRY_MS 200
#define TRIES    20

/* The wait for a leaderboard ends after this many epochs and this long. */
#define BOARD_EPOCHS 3
#define BOARD_MS     20000

#define KEY_BYTES      16
#define KEYS_PER_RANGE 16 /* tried for one team, so that nearly always every range is reached */

struct team_job {
    struct ctl *ctl;
    const char *hunt;
    char base[CODE_BASE_BYTES]; /* of the cards' links; "": no cards */
    json_t *definition;
    json_t *names;   /* as given */
    json_t *players; /* all of the hunt: {player, name, own_name} */
    json_t *teams;   /* those to show */
    unsigned long long listed_epoch;
    size_t ranges;
};

static void pause_briefly(void)
{
    (void)nanosleep(&(struct timespec){.tv_nsec = RETRY_MS * 1000000L}, NULL);
}

/* Releases the response of a request that has succeeded. */
static struct ctl_answer consumed(struct ctl_answer answer)
{
    if (!answer.ok)
        return answer;
    json_decref(answer.json);
    return (struct ctl_answer){.ok = true};
}

/* Takes a string from json_sprintf(). */
static struct ctl_answer problem(json_t *detail)
{
    const struct ctl_answer answer =
        ctl_problem(detail != NULL ? json_string_value(detail) : "out of memory");
    json_decref(detail);
    return answer;
}

/* Sends an idempotent write, and retries it while the cluster is unavailable. `body` may be "". */
static struct ctl_answer send_write(const struct team_job *job, const char *method,
                                    const char *pattern, const char *player, const char *body)
{
    char target[CTL_TARGET_BYTES];
    if (!ctl_target(target, pattern, (const char *const[]){job->hunt, player, NULL}))
        return ctl_problem("the arguments are too long");
    const struct ctl_request request = {.method = method,
                                        .target = target,
                                        .content_type = "application/json",
                                        .body = body,
                                        .body_bytes = strlen(body)};
    struct ctl_answer answer = ctl_send(job->ctl, &request);
    for (int tries = 1; answer.status == 503 && tries < TRIES; tries++) {
        json_decref(answer.json);
        pause_briefly();
        answer = ctl_send(job->ctl, &request);
    }
    return answer;
}

/* --- Reading the players ---------------------------------------------------------------------- */

static unsigned long long epoch_of(const json_t *object)
{
    return strtoull(print_text(object, "epoch"), NULL, 10);
}

static json_t *new_team(const json_t *player)
{
    return json_pack("{s:s, s:s, s:O*}", "player", print_text(player, "player"), "name",
                     print_text(player, "name"), "own_name", json_object_get(player, "own_name"));
}

static bool take_page(void *context, const json_t *page)
{
    struct team_job *job = context;
    const json_t *players = json_object_get(page, "players");
    if (epoch_of(page) < job->listed_epoch)
        return false;
    for (size_t i = 0; i < json_array_size(players); i++) {
        const json_t *player = json_array_get(players, i);
        if (json_object_get(player, "banned") == NULL)
            (void)json_array_append_new(job->players, new_team(player));
    }
    return true;
}

/* The list follows the leaderboards, so only that of the current epoch has everyone who has joined
 * until now. An earlier one would let `teams add` create a team twice. */
static struct ctl_answer read_players(struct team_job *job)
{
    struct ctl_answer answer = ctl_get(job->ctl, "/v1/cluster");
    if (!answer.ok)
        return answer;
    job->listed_epoch = epoch_of(answer.json);
    job->ranges = json_array_size(json_object_get(answer.json, "ranges"));
    const long long epoch_ms = print_integer(answer.json, "epoch_ms");
    for (long long waited_ms = 0; waited_ms < BOARD_EPOCHS * epoch_ms + BOARD_MS;
         waited_ms += RETRY_MS) {
        json_decref(answer.json);
        (void)json_array_clear(job->players);
        answer = ctl_read_pages(job->ctl, "/v1/hunts/{}/players",
                                (const char *const[]){job->hunt, NULL}, take_page, job);
        if (!answer.ok || epoch_of(answer.json) >= job->listed_epoch)
            return consumed(answer);
        if (waited_ms == 10LL * RETRY_MS && !job->ctl->json)
            (void)fputs("Waiting for the next leaderboard, which lists the teams...\n", stderr);
        pause_briefly();
    }
    json_decref(answer.json);
    return ctl_problem("no new leaderboard lists the teams; see `cairnctl status`");
}

/* --- Matching names --------------------------------------------------------------------------- */

/* Anyone can take a name, so one that a player chose does not identify an organiser's team. */
static bool has_own_name(const json_t *player)
{
    return json_object_get(player, "own_name") != NULL;
}

/* Returns how many players have this id, or this name by their own choice or not, and the last. */
static size_t find_players(const struct team_job *job, const char *name, bool own,
                           json_t **ret_last)
{
    size_t count = 0;
    for (size_t i = 0; i < json_array_size(job->players); i++) {
        json_t *player = json_array_get(job->players, i);
        if ((has_own_name(player) == own && strcmp(print_text(player, "name"), name) == 0) ||
            strcasecmp(print_text(player, "player"), name) == 0) {
            *ret_last = player;
            count++;
        }
    }
    return count;
}

static void warn_of_own_name(const json_t *player, const char *consequence)
{
    (void)fputs("Warning: player ", stderr);
    print_clean(stderr, print_text(player, "player"));
    (void)fputs(" chose the name `", stderr);
    print_clean(stderr, print_text(player, "name"));
    (void)fprintf(stderr, "` themselves; %s.\n", consequence);
}

/* Appends the player with this name or id to the teams to show, if there is one. */
static struct ctl_answer select_team(struct team_job *job, const char *name, bool own,
                                     json_t **ret_team)
{
    *ret_team = NULL;
    if (find_players(job, name, own, ret_team) > 1)
        return problem(json_sprintf(
            "several players are named `%s`; give an id from `cairnctl teams list`", name));
    if (*ret_team != NULL && json_array_append(job->teams, *ret_team) != 0)
        return ctl_problem("out of memory");
    return (struct ctl_answer){.ok = true};
}

/* --- Creating and selecting teams ------------------------------------------------------------- */

static struct ctl_answer join_with_new_key(struct team_job *job, const char *name)
{
    /* Nobody keeps the key: the card's token is the only way to play as the team. */
    uint8_t random[KEY_BYTES];
    char key[2 * KEY_BYTES + 1];
    CHECK(sodium_init() >= 0);
    randombytes_buf(random, sizeof random);
    (void)sodium_bin2hex(key, sizeof key, random, sizeof random);
    json_t *request = json_pack("{s:s, s:s}", "key", key, "name", name);
    char *body = json_dumps(request, JSON_COMPACT);
    json_decref(request);
    if (body == NULL)
        return ctl_problem("out of memory");
    const struct ctl_answer answer = send_write(job, "POST", "/v1/hunts/{}/join", NULL, body);
    free(body);
    if (answer.ok)
        (void)json_array_append_new(job->teams, new_team(answer.json));
    return consumed(answer);
}

/* Below level 12, places of `join.max` stay with their range, and the key decides the range. So
 * while places are left, another key may reach one. `created` counts this command's new teams. */
static struct ctl_answer create_team(struct team_job *job, const char *name, size_t created)
{
    const size_t max = (size_t)print_integer(json_object_get(job->definition, "join"), "max");
    const bool vacant = json_array_size(job->players) + created < max;
    size_t tries = vacant ? KEYS_PER_RANGE * job->ranges : 0;
    struct ctl_answer answer = join_with_new_key(job, name);
    for (; tries > 0 && strcmp(print_text(answer.json, "code"), "full") == 0; tries--) {
        json_decref(answer.json);
        answer = join_with_new_key(job, name);
    }
    return answer;
}

static struct ctl_answer add_teams(struct team_job *job)
{
    struct ctl_answer answer = {.ok = true};
    const size_t count = json_array_size(job->names);
    size_t created = 0;
    for (size_t i = 0; answer.ok && i < count; i++) {
        const char *name = json_string_value(json_array_get(job->names, i));
        json_t *team, *namesake;
        answer = select_team(job, name, false, &team);
        if (find_players(job, name, true, &namesake) > 0 && namesake != team)
            warn_of_own_name(namesake, "they are not that team, so rename or ban them");
        if (answer.ok && team == NULL) {
            answer = create_team(job, name, created);
            created += answer.ok;
        }
    }
    if (!job->ctl->json)
        (void)fprintf(stderr, "Created %zu of %zu team%s; %zu existed already.\n", created, count,
                      count == 1 ? "" : "s", json_array_size(job->teams) - created);
    return answer;
}

static struct ctl_answer select_all(struct team_job *job)
{
    return json_array_extend(job->teams, job->players) == 0 ? (struct ctl_answer){.ok = true}
                                                            : ctl_problem("out of memory");
}

/* Two cards with one name could be mixed up, so the organiser's team gets the only one. */
static struct ctl_answer select_all_but_namesakes(struct team_job *job)
{
    for (size_t i = 0; i < json_array_size(job->players); i++) {
        json_t *player = json_array_get(job->players, i), *team;
        if (has_own_name(player) && find_players(job, print_text(player, "name"), false, &team) > 0)
            warn_of_own_name(player, "only the team that you created gets a card");
        else if (json_array_append(job->teams, player) != 0)
            return ctl_problem("out of memory");
    }
    return (struct ctl_answer){.ok = true};
}

static struct ctl_answer select_named(struct team_job *job, const char *name)
{
    json_t *team;
    struct ctl_answer answer = select_team(job, name, false, &team);
    if (!answer.ok || team != NULL)
        return answer;
    answer = select_team(job, name, true, &team);
    if (team == NULL)
        return problem(json_sprintf("the hunt has no team `%s`", name));
    if (answer.ok)
        warn_of_own_name(team, "this card is theirs");
    return answer;
}

static struct ctl_answer select_for_cards(struct team_job *job)
{
    const size_t count = json_array_size(job->names);
    if (count == 0 && json_array_size(job->players) == 0)
        return ctl_problem("the hunt has no teams; run: cairnctl teams add HUNT NAME...");
    if (count == 0 && json_array_size(job->players) > TEAMS_MAX)
        return problem(json_sprintf(
            "the hunt has more than %d players; name the teams whose cards to print", TEAMS_MAX));
    if (count == 0)
        return select_all_but_namesakes(job);
    struct ctl_answer answer = {.ok = true};
    for (size_t i = 0; answer.ok && i < count; i++)
        answer = select_named(job, json_string_value(json_array_get(job->names, i)));
    return answer;
}

/* --- Output ----------------------------------------------------------------------------------- */

static struct ctl_answer add_link(const struct team_job *job, json_t *team)
{
    const struct ctl_answer answer = send_write(
        job, "PUT", "/v1/hunts/{}/players/{}/token?keep=true", print_text(team, "player"), "");
    if (!answer.ok)
        return answer;
    char *link = code_link(job->base, job->hunt, 't', print_text(answer.json, "token"));
    const bool added = json_object_set_new(team, "link", json_string(link)) == 0;
    free(link);
    json_decref(answer.json);
    return added ? (struct ctl_answer){.ok = true} : ctl_problem("out of memory");
}

static struct ctl_answer show(const struct team_job *job)
{
    const bool cards = job->base[0] != '\0';
    struct ctl_answer answer = {.ok = true};
    for (size_t i = 0; cards && answer.ok && i < json_array_size(job->teams); i++)
        answer = add_link(job, json_array_get(job->teams, i));
    if (!answer.ok)
        return answer;
    if (job->ctl->json) {
        json_t *object = json_pack("{s:s, s:O}", "hunt", job->hunt, "teams", job->teams);
        print_json(object);
        json_decref(object);
    } else if (cards) {
        const char *failure = code_sheet_print(job->definition, job->teams, "name");
        return failure != NULL ? ctl_problem(failure) : answer;
    } else {
        print_table(job->teams, (const char *const[]){"PLAYER", "NAME", NULL},
                    (const char *const[]){"player", "name"});
    }
    return answer;
}

/* --- Commands --------------------------------------------------------------------------------- */

/* Checks all arguments before anything is written. */
static struct ctl_answer prepare(struct team_job *job, const struct ctl_arguments *arguments)
{
    if (arguments->url != NULL && !code_read_base(job->base, arguments->url))
        return ctl_problem(CODE_BASE_REFUSAL);
    struct ctl_answer answer = {.ok = true};
    if (arguments->words[1] != NULL)
        answer = team_names_read(job->names, arguments->words + 1);
    if (answer.ok)
        answer = ctl_get_at(job->ctl, "/v1/hunts/{}", (const char *const[]){job->hunt, NULL});
    if (!answer.ok)
        return answer;
    job->definition = answer.json;
    if (json_object_get(job->definition, "join") == NULL)
        return ctl_problem("the hunt has no `join`, which teams need to play on /play");
    return read_players(job);
}

static int run(struct ctl *ctl, const struct ctl_arguments *arguments,
               struct ctl_answer (*choose)(struct team_job *job))
{
    struct team_job job = {.ctl = ctl,
                           .hunt = arguments->words[0],
                           .names = json_array(),
                           .players = json_array(),
                           .teams = json_array()};
    struct ctl_answer answer = prepare(&job, arguments);
    if (answer.ok)
        answer = choose(&job);
    if (answer.ok)
        answer = show(&job);
    if (!answer.ok)
        ctl_print_error(ctl, &answer, NULL);
    json_decref(answer.json);
    json_decref(job.definition);
    json_decref(job.names);
    json_decref(job.players);
    json_decref(job.teams);
    return answer.ok ? 0 : 1;
}

int ctl_teams(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    return run(ctl, arguments, select_all);
}

int ctl_add_teams(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    return run(ctl, arguments, add_teams);
}

int ctl_team_cards(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    return run(ctl, arguments, select_for_cards);
}
