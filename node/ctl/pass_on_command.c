/* The `pass-on` command: voids an award, and grants its unit to the runner-up. Each step follows
 * from the treasure's finders, so the command can be repeated after an interruption.
 *
 * Units are interchangeable, so no grant is tied to one void: a prize is passed on while it has a
 * free unit, and more voided awards than grants. node/pages/admin/day/runner-up.js does the same.
 */
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "node/base/plural.h"
#include "node/ctl/commands.h"
#include "node/ctl/input.h"
#include "node/ctl/pages.h"
#include "node/ctl/print.h"

#define POLL_NS 500000000L

/* A treasure's claims at one moment. It owns the rows, which are those of `finders` or NULL. */
struct prize_claims {
    const char *player;
    json_t *awards;    /* each winner's latest, by player */
    json_t *award;     /* the player's, in `awards` */
    json_t *latest;    /* the latest award that stands, if it follows the player's */
    json_t *heir;      /* the latest claim that was passed on and has not lost */
    json_t *runner_up; /* pending if an earlier claim may yet lose */
    long long standing, voided, passed;
};

struct passing {
    struct ctl *ctl;
    const struct ctl_arguments *arguments;
    long long supply;
    json_t *chosen; /* the runner-up for whom this command has sent a grant; owned */
    bool confirmed, waiting;
};

static bool has(const json_t *row, const char *member)
{
    return json_object_get(row, member) != NULL;
}

static bool is(const json_t *row, const char *member, const char *text)
{
    return strcmp(print_text(row, member), text) == 0;
}

static void keep(json_t **kept, json_t *row)
{
    json_decref(*kept);
    *kept = json_incref(row);
}

static const char *name_of(const json_t *row)
{
    return print_text(row, has(row, "name") ? "name" : "player");
}

static bool take_awards(void *context, const json_t *page)
{
    struct prize_claims *claims = context;
    const json_t *rows = json_object_get(page, "finders");
    for (size_t i = 0; i < json_array_size(rows); i++) {
        json_t *row = json_array_get(rows, i);
        if (has(row, "as_of") && !is(row, "outcome", "lost")) {
            claims->passed++;
            keep(&claims->heir, row);
        }
        if (!is(row, "outcome", "won"))
            continue;
        (void)json_object_set(claims->awards, print_text(row, "player"), row);
        ++*(has(row, "voided") ? &claims->voided : &claims->standing);
        if (is(row, "player", claims->player))
            keep(&claims->latest, NULL);
        else if (!has(row, "voided"))
            keep(&claims->latest, row);
    }
    return true;
}

/* A player whose award was voided does not get the prize back. */
static bool take_runner_up(void *context, const json_t *page)
{
    struct prize_claims *claims = context;
    const json_t *rows = json_object_get(page, "finders");
    for (size_t i = 0; i < json_array_size(rows) && claims->runner_up == NULL; i++) {
        json_t *row = json_array_get(rows, i);
        if (!has(row, "banned") && !has(row, "erased") &&
            !has(claims->awards, print_text(row, "player")))
            keep(&claims->runner_up, row);
    }
    return claims->runner_up == NULL;
}

/* The list is read twice, because a rush can leave more lost claims than fit into memory. */
static struct ctl_answer prize_claims_read(struct prize_claims *claims,
                                           const struct passing *passing)
{
    static const char pattern[] = "/v1/hunts/{}/treasures/{}/finders";
    const char *const *words = passing->arguments->words;
    const char *const path[] = {words[0], words[2], NULL};
    *claims = (struct prize_claims){.player = words[1], .awards = json_object()};
    struct ctl_answer answer = ctl_read_pages(passing->ctl, pattern, path, take_awards, claims);
    claims->award = json_object_get(claims->awards, claims->player);
    if (!answer.ok)
        return answer;
    json_decref(answer.json);
    return ctl_read_pages(passing->ctl, pattern, path, take_runner_up, claims);
}

static void prize_claims_fini(struct prize_claims *claims)
{
    json_decref(claims->awards);
    json_decref(claims->latest);
    json_decref(claims->heir);
    json_decref(claims->runner_up);
}

static bool confirm(struct passing *passing, const json_t *award, const json_t *runner_up)
{
    if (passing->confirmed)
        return true;
    (void)fputs(has(award, "voided") ? "The award of " : "This permanently voids the award of ",
                stderr);
    print_clean(stderr, name_of(award));
    (void)fputs(has(award, "voided") ? " is void. The runner-up is " : ". The runner-up is ",
                stderr);
    print_clean(stderr, name_of(runner_up));
    (void)fputs(".\nUnless the hunt is paused or has ended, a new claim can take the prize first."
                "\nPass it on? [y/N] ",
                stderr);
    passing->confirmed = input_agrees();
    return passing->confirmed;
}

/* This and the following functions succeed without `json` if the command must go on. */
static struct ctl_answer void_award(struct passing *passing, const json_t *award)
{
    if (has(award, "voided"))
        return (struct ctl_answer){.ok = true};
    const char *const *words = passing->arguments->words;
    struct ctl_answer answer = ctl_put_correction(
        passing->ctl, passing->arguments, "/v1/hunts/{}/players/{}/actions/{}/void",
        (const char *const[]){words[0], words[1], print_text(award, "seq"), NULL}, NULL);
    if (answer.ok)
        keep(&answer.json, NULL);
    return answer;
}

/* The first grant precedes the void, so that nothing is voided if no grant can succeed. */
static struct ctl_answer pass_to(struct passing *passing, const json_t *award, json_t *runner_up)
{
    const char *const *words = passing->arguments->words;
    struct ctl_answer answer = ctl_put_correction(
        passing->ctl, passing->arguments, "/v1/hunts/{}/players/{}/finds/{}",
        (const char *const[]){words[0], print_text(runner_up, "player"), words[2], NULL},
        print_text(runner_up, "hlc"));
    const bool too_old = answer.status == 501 || is(answer.json, "code", "unknown_field");
    const bool running = is(answer.json, "code", "no_join");
    if (!answer.ok && !too_old && !running && !is(answer.json, "code", "sold_out"))
        return answer;
    json_decref(answer.json);
    if (too_old)
        return ctl_problem("passing a prize on needs cluster level 13; see `cairnctl level`");
    if (running)
        return ctl_problem("a hunt without `join` can pass a prize on only once it has ended");
    keep(&passing->chosen, runner_up);
    return void_award(passing, award);
}

static struct ctl_answer step(struct passing *passing, const struct prize_claims *claims)
{
    const json_t *award = claims->award;
    if (award == NULL)
        return ctl_problem("the player has not won this treasure; see `cairnctl awards`");
    const bool stands = !has(award, "voided");
    json_t *won = json_object_get(claims->awards, print_text(passing->chosen, "player"));
    const bool is_passed = won != NULL || claims->passed >= claims->voided + stands;
    const bool is_free = claims->standing - stands < passing->supply;
    if (is(claims->heir, "outcome", "pending") || is(claims->runner_up, "outcome", "pending"))
        return (struct ctl_answer){.ok = true};
    json_t *heir = won != NULL ? won : is_passed ? claims->heir : claims->latest;
    if (!stands && (is_passed || (!is_free && has(heir, "as_of"))))
        return (struct ctl_answer){.ok = true, .json = json_incref(heir)};
    if (!is_passed && !is_free && !stands && heir != NULL)
        return ctl_problem_from(json_sprintf(
            "the award is void, but a new claim by %s has taken the prize", name_of(heir)));
    if (!is_passed && !is_free)
        return ctl_problem(
            "no unit would be free, because the supply was lowered or the treasure removed");
    if (!is_passed && claims->runner_up == NULL)
        return ctl_problem_from(json_sprintf(
            "there is no runner-up: no eligible player has a lost claim on this treasure%s",
            stands ? ". The award stands; `cairnctl void` frees it for new claims" : ""));
    if (!confirm(passing, award, is_passed ? heir : claims->runner_up))
        return ctl_problem("nothing was changed");
    return is_passed ? void_award(passing, award) : pass_to(passing, award, claims->runner_up);
}

/* Sets the supply in the hunt's newest version, which is 0 if that lacks the treasure. */
static struct ctl_answer read_supply(struct passing *passing)
{
    const char *const *words = passing->arguments->words;
    struct ctl_answer answer =
        ctl_get_at(passing->ctl, "/v1/hunts/{}", (const char *const[]){words[0], NULL});
    const json_t *treasures = json_object_get(answer.json, "treasures");
    for (size_t i = 0; i < json_array_size(treasures); i++) {
        if (is(json_array_get(treasures, i), "id", words[2]))
            passing->supply = print_integer(json_array_get(treasures, i), "supply");
    }
    if (answer.ok)
        keep(&answer.json, NULL);
    return answer;
}

static void wait_for_settlement(struct passing *passing)
{
    if (!passing->waiting && !passing->ctl->json)
        (void)fputs("Waiting for settlement, which takes about two epochs. If this is interrupted, "
                    "repeat the command.\n",
                    stderr);
    passing->waiting = true;
    (void)nanosleep(&(struct timespec){.tv_nsec = POLL_NS}, NULL);
}

static void show_heir(const json_t *row)
{
    (void)fputs("passed on to ", stdout);
    print_clean(stdout, name_of(row));
    (void)printf(" for %lld point%s\n", COUNTED(print_integer(row, "points")));
}

int ctl_pass_on(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    struct passing passing = {.ctl = ctl, .arguments = arguments, .confirmed = arguments->yes};
    struct ctl_answer answer = read_supply(&passing);
    while (answer.ok && answer.json == NULL) {
        struct prize_claims claims;
        answer = prize_claims_read(&claims, &passing);
        if (answer.ok) {
            json_decref(answer.json);
            answer = step(&passing, &claims);
        }
        prize_claims_fini(&claims);
        if (answer.ok && answer.json == NULL)
            wait_for_settlement(&passing);
    }
    json_decref(passing.chosen);
    return ctl_finish(ctl, &answer, show_heir);
}
