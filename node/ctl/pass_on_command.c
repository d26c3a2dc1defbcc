/* The `pass-on` command: voids an award, and gives a free unit to the runner-up. Each step follows
 * from the treasure's finders, so the command can be repeated after an interruption.
 *
 * Only a claim that this command has created counts as its success. If another caller has reached
 * the same runner-up first, it goes on to the next. */
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "node/base/plural.h"
#include "node/ctl/commands.h"
#include "node/ctl/input.h"
#include "node/ctl/pages.h"
#include "node/ctl/print.h"

#define POLL_NS 500000000L

struct passing {
    struct ctl *ctl;
    const struct ctl_arguments *arguments;
    long long supply;
    json_t *confirmed; /* the runner-up to whom the user has agreed; owned */
    json_t *gift;      /* the receipt of this command's latest claim; owned */
    bool waiting;
};

/* A treasure's claims at one moment. It owns the rows, which are those of `finders` or NULL. */
struct prize_claims {
    const struct passing *passing;
    json_t *awards; /* each winner's latest, by player */
    json_t *latest; /* the latest award that stands, if it follows the player's */
    json_t *gift, *runner_up;
    long long standing, pending;
};

static bool has(const json_t *row, const char *member)
{
    return json_object_get(row, member) != NULL;
}

static bool is(const json_t *row, const char *member, const char *text)
{
    return strcmp(print_text(row, member), text) == 0;
}

static bool is_granted(const json_t *row)
{
    return has(row, "as_of") || is(row, "how", "granted");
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

static bool collect_awards(void *context, const json_t *page)
{
    struct prize_claims *claims = context;
    const json_t *rows = json_object_get(page, "finders"), *gift = claims->passing->gift;
    for (size_t i = 0; i < json_array_size(rows); i++) {
        json_t *row = json_array_get(rows, i);
        if (is(row, "hlc", print_text(gift, "hlc")) &&
            print_integer(row, "range") == print_integer(gift, "range"))
            keep(&claims->gift, row);
        claims->pending += is(row, "outcome", "pending");
        if (!is(row, "outcome", "won"))
            continue;
        (void)json_object_set(claims->awards, print_text(row, "player"), row);
        claims->standing += !has(row, "voided");
        if (is(row, "player", claims->passing->arguments->words[1]))
            keep(&claims->latest, NULL);
        else if (!has(row, "voided"))
            keep(&claims->latest, row);
    }
    return true;
}

/* A player whose award was voided does not get the prize back. */
static bool find_runner_up(void *context, const json_t *page)
{
    struct prize_claims *claims = context;
    const json_t *rows = json_object_get(page, "finders");
    for (size_t i = 0; i < json_array_size(rows) && claims->runner_up == NULL; i++) {
        json_t *row = json_array_get(rows, i);
        if ((is(row, "outcome", "lost") || is(row, "outcome", "sold_out")) && !is_granted(row) &&
            !has(row, "banned") && !has(row, "erased") &&
            !has(claims->awards, print_text(row, "player")))
            keep(&claims->runner_up, row);
    }
    return claims->runner_up == NULL;
}

/* This and the following functions succeed without `json` if the command must go on. */
static struct ctl_answer go_on_after(struct ctl_answer answer)
{
    if (answer.ok)
        keep(&answer.json, NULL);
    return answer;
}

/* The list is read twice, because a rush can leave more lost claims than fit into memory. */
static struct ctl_answer prize_claims_read(struct prize_claims *claims,
                                           const struct passing *passing)
{
    static const char pattern[] = "/v1/hunts/{}/treasures/{}/finders";
    struct ctl *ctl = passing->ctl;
    const char *const *words = passing->arguments->words;
    const char *const path[] = {words[0], words[2], NULL};
    *claims = (struct prize_claims){.passing = passing, .awards = json_object()};
    struct ctl_answer answer =
        go_on_after(ctl_read_pages(ctl, pattern, path, collect_awards, claims));
    if (answer.ok && claims->pending == 0)
        answer = go_on_after(ctl_read_pages(ctl, pattern, path, find_runner_up, claims));
    if (answer.ok && claims->pending == 0 && claims->runner_up == NULL)
        answer = go_on_after(ctl_read_pages(ctl, "/v1/hunts/{}/treasures/{}/finders?sold_out=true",
                                            path, find_runner_up, claims));
    return answer;
}

static void prize_claims_fini(struct prize_claims *claims)
{
    json_decref(claims->awards);
    json_decref(claims->latest);
    json_decref(claims->gift);
    json_decref(claims->runner_up);
}

static bool confirm(struct passing *passing, const json_t *award, json_t *runner_up)
{
    if (passing->arguments->yes ||
        is(passing->confirmed, "player", print_text(runner_up, "player")))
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
    keep(&passing->confirmed, runner_up);
    return input_agrees();
}

/* The first grant precedes the void, so that nothing is voided if no grant can succeed. */
static struct ctl_answer pass_to(struct passing *passing, const json_t *award,
                                 const json_t *runner_up)
{
    const char *const *words = passing->arguments->words;
    struct ctl_answer answer = ctl_put_correction(
        passing->ctl, passing->arguments, "/v1/hunts/{}/players/{}/finds/{}",
        (const char *const[]){words[0], print_text(runner_up, "player"), words[2], NULL},
        print_text(runner_up, "hlc"));
    const bool running = is(answer.json, "code", "no_join");
    if (!answer.ok && !running && !is(answer.json, "code", "sold_out"))
        return answer;
    if (answer.ok && !json_is_true(json_object_get(answer.json, "replayed")))
        keep(&passing->gift, answer.json);
    json_decref(answer.json);
    if (running)
        return ctl_problem("a hunt without `join` can pass a prize on only once it has ended");
    if (has(award, "voided"))
        return (struct ctl_answer){.ok = true};
    return go_on_after(ctl_put_correction(
        passing->ctl, passing->arguments, "/v1/hunts/{}/players/{}/actions/{}/void",
        (const char *const[]){words[0], words[1], print_text(award, "seq"), NULL}, NULL));
}

/* The result if no unit is free. `holder` has the latest, if the player's award is void. */
static struct ctl_answer report(json_t *holder)
{
    if (holder == NULL)
        return ctl_problem(
            "no unit would be free, because the supply was lowered or the treasure removed");
    if (is_granted(holder))
        return (struct ctl_answer){.ok = true, .json = json_incref(holder)};
    return ctl_problem_from(json_sprintf(
        "the award is void, but a new claim by %s has taken the prize", name_of(holder)));
}

static struct ctl_answer step(struct passing *passing, const struct prize_claims *claims)
{
    const json_t *award = json_object_get(claims->awards, passing->arguments->words[1]);
    if (award == NULL)
        return ctl_problem("the player has not won this treasure; see `cairnctl awards`");
    const bool stands = !has(award, "voided");
    if (is(claims->gift, "outcome", "won"))
        return report(claims->gift);
    if (claims->pending > 0 || (passing->gift != NULL && claims->gift == NULL))
        return (struct ctl_answer){.ok = true};
    if (claims->standing - stands >= passing->supply)
        return report(stands ? NULL : claims->latest);
    if (claims->runner_up == NULL)
        return ctl_problem_from(json_sprintf(
            "there is no runner-up: no eligible player has claimed this treasure in vain. "
            "%s`cairnctl grant --award` gives a free unit to any player",
            stands ? "The award stands; `cairnctl void` frees it, and " : ""));
    if (!confirm(passing, award, claims->runner_up))
        return ctl_problem(stands ? "nothing was changed" : "the prize was not passed on");
    return pass_to(passing, award, claims->runner_up);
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
    return go_on_after(answer);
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
    struct passing passing = {.ctl = ctl, .arguments = arguments};
    struct ctl_answer answer = read_supply(&passing);
    while (answer.ok && answer.json == NULL) {
        struct prize_claims claims;
        answer = prize_claims_read(&claims, &passing);
        if (answer.ok)
            answer = step(&passing, &claims);
        prize_claims_fini(&claims);
        if (answer.ok && answer.json == NULL)
            wait_for_settlement(&passing);
    }
    json_decref(passing.confirmed);
    json_decref(passing.gift);
    return ctl_finish(ctl, &answer, show_heir);
}
