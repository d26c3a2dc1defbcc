/* The commands `teams list`, `teams add` and `teams cards`. node/pages/admin/teams.js mirrors them,
 * and a browser test compares the two. Each step returns a ctl_answer, which has no `json`
 * on success. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include <sodium.h>

#include "cluster/base/check.h"
#include "node/base/plural.h"
#include "node/ctl/code_sheet.h"
#include "node/ctl/commands.h"
#include "node/ctl/divisions.h"
#include "node/ctl/print.h"
#include "node/ctl/team_list.h"
#include "node/ctl/team_names.h"

#define RETRY_MS 200
#define TRIES    20

#define KEY_BYTES 16

struct team_job {
    struct ctl *ctl;
    const char *hunt;
    char base[CODE_BASE_BYTES]; /* of the cards' links; "": no cards */
    struct team_list list;
    json_t *names;     /* as given */
    json_t *cells;     /* of their Division column */
    json_t *divisions; /* the id that those give, by name */
    json_t *teams;     /* those to show */
};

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
        (void)nanosleep(&(struct timespec){.tv_nsec = RETRY_MS * 1000000L}, NULL);
        answer = ctl_send(job->ctl, &request);
    }
    return answer;
}

static struct ctl_answer add_to_shown(struct team_job *job, json_t *team)
{
    return json_array_append(job->teams, team) == 0 ? (struct ctl_answer){.ok = true}
                                                    : ctl_problem("out of memory");
}

/* --- Creating and selecting teams ------------------------------------------------------------- */

static struct ctl_answer create_team(struct team_job *job, const char *name)
{
    /* Nobody keeps the key: the card's token is the only way to play as the team. */
    uint8_t random[KEY_BYTES];
    char key[2 * KEY_BYTES + 1];
    CHECK(sodium_init() >= 0);
    randombytes_buf(random, sizeof random);
    (void)sodium_bin2hex(key, sizeof key, random, sizeof random);
    json_t *division = json_object_get(job->divisions, name);
    json_t *request = json_pack("{s:s, s:s, s:O*}", "key", key, "name", name, "division", division);
    char *body = json_dumps(request, JSON_COMPACT);
    json_decref(request);
    if (body == NULL)
        return ctl_problem("out of memory");
    const struct ctl_answer answer = send_write(job, "POST", "/v1/hunts/{}/join", NULL, body);
    free(body);
    if (!answer.ok)
        return answer;
    (void)json_array_append_new(
        job->teams, json_pack("{s:s, s:s, s:O*}", "player", print_text(answer.json, "player"),
                              "name", print_text(answer.json, "name"), "division", division));
    json_decref(answer.json);
    return (struct ctl_answer){.ok = true};
}

/* Gives a team that exists the division that the list has for it, if any. */
static struct ctl_answer keep_team(struct team_job *job, json_t *team, const char *name)
{
    json_t *division = json_object_get(job->divisions, name);
    if (division == NULL || json_equal(division, json_object_get(team, "division")))
        return add_to_shown(job, team);
    char body[sizeof "{\"division\":\"\"}" + NAME_LENGTH_MAX];
    (void)snprintf(body, sizeof body, "{\"division\":\"%s\"}", json_string_value(division));
    const struct ctl_answer answer = send_write(job, "PUT", "/v1/hunts/{}/players/{}/division",
                                                print_text(team, "player"), body);
    if (!answer.ok)
        return answer;
    json_decref(answer.json);
    (void)json_object_set(team, "division", division);
    return add_to_shown(job, team);
}

static struct ctl_answer add_teams(struct team_job *job)
{
    struct ctl_answer answer = division_assign(
        job->divisions, json_object_get(job->list.definition, "divisions"), job->cells);
    if (!answer.ok)
        return answer;
    const size_t count = json_array_size(job->names);
    size_t created = 0;
    for (size_t i = 0; answer.ok && i < count; i++) {
        const char *name = json_string_value(json_array_get(job->names, i));
        json_t *team, *namesake;
        answer = team_list_select(&job->list, name, false, &team);
        if (team_list_count(&job->list, name, true, &namesake) > 0 && namesake != team)
            team_warn_of_own_name(namesake, "they are not that team, so rename or ban them");
        if (answer.ok && team != NULL) {
            answer = keep_team(job, team, name);
        } else if (answer.ok) {
            answer = create_team(job, name);
            created += answer.ok;
        }
    }
    if (!job->ctl->json)
        (void)fprintf(stderr, "Created %zu of %zu team%s; %zu existed already.\n", created, count,
                      PLURAL(count), json_array_size(job->teams) - created);
    return answer;
}

static struct ctl_answer select_all(struct team_job *job)
{
    return json_array_extend(job->teams, job->list.players) == 0 ? (struct ctl_answer){.ok = true}
                                                                 : ctl_problem("out of memory");
}

/* Two cards with one name could be mixed up, so the organiser's team gets the only one. */
static struct ctl_answer select_all_but_namesakes(struct team_job *job)
{
    for (size_t i = 0; i < json_array_size(job->list.players); i++) {
        json_t *player = json_array_get(job->list.players, i), *team;
        if (team_has_own_name(player) &&
            team_list_count(&job->list, print_text(player, "name"), false, &team) > 0)
            team_warn_of_own_name(player, "only the team that you created gets a card");
        else if (json_array_append(job->teams, player) != 0)
            return ctl_problem("out of memory");
    }
    return (struct ctl_answer){.ok = true};
}

static struct ctl_answer select_named(struct team_job *job, const char *name)
{
    json_t *team;
    const struct ctl_answer answer = team_list_find(&job->list, name, "this card is theirs", &team);
    return answer.ok ? add_to_shown(job, team) : answer;
}

static struct ctl_answer select_for_cards(struct team_job *job)
{
    const size_t count = json_array_size(job->names);
    if (count == 0 && json_array_size(job->list.players) == 0)
        return ctl_problem("the hunt has no teams; run: cairnctl teams add HUNT NAME...");
    if (count == 0 && json_array_size(job->list.players) > TEAMS_MAX)
        return ctl_problem_from(json_sprintf(
            "the hunt has more than %d players; name the teams whose cards to print", TEAMS_MAX));
    if (count == 0)
        return select_all_but_namesakes(job);
    struct ctl_answer answer = {.ok = true};
    for (size_t i = 0; answer.ok && i < count; i++)
        answer = select_named(job, json_string_value(json_array_get(job->names, i)));
    return answer;
}

/* --- Output ----------------------------------------------------------------------------------- */

/* The code is typed on the start page. In the link, it outlasts the token if the next run keeps the
 * team. Scripts take the token from the end of the link, so in JSON that has no code. */
static json_t *card_of(const struct team_job *job, const char *link, const char *code)
{
    if (code[0] == '\0')
        return json_pack("{s:s}", "link", link);
    if (job->ctl->json)
        return json_pack("{s:s, s:s}", "link", link, "code", code);
    return json_pack("{s:s++, s:s, s:s}", "link", link, "&e=", code, "code", code, "address",
                     job->base);
}

static struct ctl_answer add_link(const struct team_job *job, json_t *team)
{
    const struct ctl_answer answer = send_write(
        job, "PUT", "/v1/hunts/{}/players/{}/token?keep=true", print_text(team, "player"), "");
    if (!answer.ok)
        return answer;
    char *link = code_link(job->base, job->hunt, 't', print_text(answer.json, "token"));
    const char *code = print_text(answer.json, "code");
    const bool added = link != NULL && json_object_update_new(team, card_of(job, link, code)) == 0;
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
        const char *failure = code_sheet_print(job->list.definition, job->teams, "name");
        return failure != NULL ? ctl_problem(failure) : answer;
    } else {
        print_table(job->teams, (const char *const[]){"PLAYER", "NAME", "?DIVISION", NULL},
                    (const char *const[]){"player", "name", "division"});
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
        answer = team_names_read(job->names, job->cells, arguments->words + 1, arguments->column);
    return answer.ok ? team_list_read(&job->list, job->ctl, job->hunt) : answer;
}

static int run(struct ctl *ctl, const struct ctl_arguments *arguments,
               struct ctl_answer (*choose)(struct team_job *job))
{
    struct team_job job = {.ctl = ctl,
                           .hunt = arguments->words[0],
                           .names = json_array(),
                           .cells = json_array(),
                           .divisions = json_object(),
                           .teams = json_array()};
    struct ctl_answer answer = prepare(&job, arguments);
    if (answer.ok)
        answer = choose(&job);
    if (answer.ok)
        answer = show(&job);
    if (!answer.ok)
        ctl_print_error(ctl, &answer, NULL);
    json_decref(answer.json);
    team_list_fini(&job.list);
    json_decref(job.names);
    json_decref(job.cells);
    json_decref(job.divisions);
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
