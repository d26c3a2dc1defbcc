/* The `board`, `awards`, `player`, `misses`, `name`, `division`, `token` and `erase` commands. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "node/base/plural.h"
#include "node/ctl/commands.h"
#include "node/ctl/divisions.h"
#include "node/ctl/input.h"
#include "node/ctl/print.h"
#include "node/ctl/typed_time.h"

/* Prints "NAME TEXT" in two columns if the member exists. */
static void show_text(const char *name, const json_t *object, const char *key)
{
    if (json_object_get(object, key) == NULL)
        return;
    (void)printf("%-9s ", name);
    print_clean(stdout, print_text(object, key));
    (void)fputc('\n', stdout);
}

/* The same for a time, in the local zone. */
static void show_time(const char *name, const json_t *time_ms)
{
    char text[TYPED_TIME_BYTES];
    if (time_ms == NULL)
        return;
    typed_time_write(text, json_integer_value(time_ms));
    (void)printf("%-9s %s\n", name, text);
}

/* Ends the heading of a board or of the awards, and says if the public cannot see newer ones. */
static void end_heading(const json_t *object)
{
    const json_t *missing = json_object_get(object, "missing_ranges");
    if (json_array_size(missing) > 0) {
        (void)fputs(", missing ranges ", stdout);
        print_list(stdout, missing);
    }
    (void)fputc('\n', stdout);
    if (json_object_get(object, "frozen_epoch") == NULL)
        return;
    (void)fputs("the public board is frozen at epoch ", stdout);
    print_clean(stdout, print_text(object, "frozen_epoch"));
    (void)fputs("; players see no later results\n", stdout);
}

/* Board. */

#define BOARD_SHOWN 50

static void show_entries(const json_t *object)
{
    static const char *const heads[] = {">RANK",     "PLAYER",          ">SCORE", "?>TIME",
                                        "?DIVISION", "?>DIVISION RANK", "?NAME",  NULL};
    static const char *const keys[] = {"rank",     "player",        "score", "time",
                                       "division", "division_rank", "name"};
    const json_t *entries = json_object_get(object, "entries");
    for (size_t i = 0; i < json_array_size(entries); i++) {
        json_t *entry = json_array_get(entries, i);
        char time[DURATION_TEXT_BYTES];
        const long long elapsed_ms = print_integer(entry, "elapsed_ms");
        if (elapsed_ms > 0)
            (void)json_object_set_new(entry, "time", json_string(duration_text(time, elapsed_ms)));
    }
    if (json_object_get(object, "division") == NULL)
        print_table(entries, heads, keys);
    else
        print_table(
            entries,
            (const char *const[]){">RANK", "PLAYER", ">SCORE", "?>TIME", ">OVERALL", "?NAME", NULL},
            (const char *const[]){"division_rank", "player", "score", "time", "rank", "name"});
}

static void show_board(const json_t *board)
{
    print_clean(stdout, print_text(board, "hunt"));
    (void)fputs(json_object_get(board, "division") != NULL ? ", division " : "", stdout);
    print_clean(stdout, print_text(board, "division"));
    (void)fputs(", epoch ", stdout);
    print_clean(stdout, print_text(board, "epoch"));
    (void)fputs(", ", stdout);
    print_clean(stdout, print_text(board, "state"));
    (void)printf(", %lld player%s", COUNTED(print_integer(board, "players")));
    (void)fputs(json_object_get(board, "division") != NULL ? " in all divisions" : "", stdout);
    end_heading(board);
    (void)fputc('\n', stdout);
    show_entries(board);
}

/* The ranks are those of an epoch; the scores and their order are current. */
static void show_around(const json_t *around)
{
    print_clean(stdout, print_text(around, "hunt"));
    (void)fputs(", around ", stdout);
    print_clean(stdout, print_text(around, "player"));
    if (json_object_get(around, "rank") != NULL)
        (void)printf(", ranked %lld of %lld in epoch ", print_integer(around, "rank"),
                     print_integer(around, "players"));
    else if (json_object_get(around, "missing_ranges") != NULL)
        (void)fputs(", without ranks, in epoch ", stdout);
    else
        (void)printf(", who is not among the %lld player%s of epoch ",
                     COUNTED(print_integer(around, "players")));
    print_clean(stdout, print_text(around, "epoch"));
    end_heading(around);
    (void)fputc('\n', stdout);
    show_entries(around);
}

static struct ctl_answer get_list(struct ctl *ctl, const char *pattern, const char *const *words,
                                  uint32_t limit)
{
    char target[CTL_TARGET_BYTES];
    char limited[CTL_TARGET_BYTES + 32];
    if (!ctl_target(target, pattern, words))
        return ctl_problem("the arguments are too long");
    if (limit == 0)
        return ctl_get(ctl, target);
    (void)snprintf(limited, sizeof limited, "%s?limit=%u", target, limit);
    return ctl_get(ctl, limited);
}

/* Only the players of the top list have a rank in their division, and one page holds them all. */
static struct ctl_answer get_division(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    struct name id;
    struct ctl_answer answer = division_resolve(ctl, arguments->words[0], arguments->division, &id);
    if (answer.ok)
        answer = ctl_get_at(ctl, "/v1/hunts/{}/leaderboard?limit=1000", arguments->words);
    if (!answer.ok)
        return answer;
    const size_t limit = arguments->limit > 0 ? arguments->limit : BOARD_SHOWN;
    json_t *entries = json_object_get(answer.json, "entries");
    for (size_t i = 0; i < json_array_size(entries);) {
        if (i < limit && strcmp(print_text(json_array_get(entries, i), "division"), id.text) == 0)
            i++;
        else
            (void)json_array_remove(entries, i);
    }
    (void)json_object_set_new(answer.json, "division", json_string(id.text));
    return answer;
}

int ctl_board(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    const bool all = arguments->words[1] == NULL;
    struct ctl_answer answer =
        arguments->division != NULL
            ? get_division(ctl, arguments)
            : get_list(ctl, all ? "/v1/hunts/{}/leaderboard" : "/v1/hunts/{}/leaderboard/around/{}",
                       arguments->words, arguments->limit);
    return ctl_finish(ctl, &answer, all ? show_board : show_around);
}

/* Awards. */

static void show_treasures(const json_t *awards)
{
    static const char *const heads[] = {"TREASURE", ">SUPPLY", ">AWARDED", "?TITLE", NULL};
    static const char *const keys[] = {"treasure", "supply", "awarded", "title"};
    print_table(awards, heads, keys);
}

static size_t count_winners(const json_t *awards)
{
    size_t count = 0;
    for (size_t i = 0; i < json_array_size(awards); i++)
        count += json_array_size(json_object_get(json_array_get(awards, i), "winners"));
    return count;
}

static void show_winners(const json_t *awards)
{
    static const char *const heads[] = {"TREASURE", ">PLACE",       "PLAYER", ">EPOCH", ">RANGE",
                                        ">INDEX",   ">CLOCK +- US", "VOIDED", "BANNED", "NAME",
                                        NULL};
    static const char *const nameless[] = {"TREASURE", ">PLACE",       "PLAYER", ">EPOCH", ">RANGE",
                                           ">INDEX",   ">CLOCK +- US", "VOIDED", "BANNED", NULL};
    static const char *const keys[] = {"place",          "player", "epoch",  "range", "log_index",
                                       "uncertainty_us", "voided", "banned", "name"};
    bool named = false;
    for (size_t i = 0; i < json_array_size(awards); i++)
        named |= print_any_has(json_object_get(json_array_get(awards, i), "winners"), "name");
    struct sheet sheet;
    sheet_init(&sheet, named ? heads : nameless);
    for (size_t i = 0; i < json_array_size(awards); i++) {
        const json_t *treasure = json_array_get(awards, i);
        const json_t *winners = json_object_get(treasure, "winners");
        for (size_t j = 0; j < json_array_size(winners); j++) {
            sheet_member(&sheet, treasure, "treasure");
            for (size_t k = 0; k + 1 < sheet.columns; k++)
                sheet_member(&sheet, json_array_get(winners, j), keys[k]);
        }
    }
    (void)fputc('\n', stdout);
    sheet_print(&sheet);
}

static void show_awards(const json_t *object)
{
    const json_t *awards = json_object_get(object, "awards");
    print_clean(stdout, print_text(object, "hunt"));
    if (json_object_get(object, "settled_through_epoch") == NULL) {
        (void)fputs(", no epoch is settled yet", stdout);
    } else {
        (void)fputs(", settled through epoch ", stdout);
        print_clean(stdout, print_text(object, "settled_through_epoch"));
    }
    end_heading(object);
    if (json_array_size(awards) == 0) {
        (void)puts("no treasure is limited");
        return;
    }
    (void)fputc('\n', stdout);
    show_treasures(awards);
    if (count_winners(awards) > 0)
        show_winners(awards);
    if (json_object_get(object, "next_cursor") != NULL)
        (void)printf("\nonly the first %zu winner%s shown; use --limit for more\n",
                     count_winners(awards), count_winners(awards) == 1 ? " is" : "s are");
}

int ctl_awards(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    struct ctl_answer answer =
        get_list(ctl, "/v1/hunts/{}/awards", arguments->words, arguments->limit);
    return ctl_finish(ctl, &answer, show_awards);
}

/* Player. */

static void show_open(const json_t *open)
{
    static const char *const heads[] = {"OPEN",   ">POINTS", ">LEFT", ">REACTIONS MISSING",
                                        "?TIMER", "?CLOSES", "HINT",  NULL};
    static const char *const keys[] = {"id",    "points", "supply_left", "reactions_missing",
                                       "timer", "closes", "hint"};
    for (size_t i = 0; i < json_array_size(open); i++) {
        json_t *treasure = json_array_get(open, i);
        char closes[TYPED_TIME_BYTES];
        if (json_object_get(treasure, "closes_ms") == NULL)
            continue;
        typed_time_write(closes, print_integer(treasure, "closes_ms"));
        (void)json_object_set_new(treasure, "closes", json_string(closes));
    }
    (void)fputc('\n', stdout);
    print_table(open, heads, keys);
}

/* Prints nothing below a second, which is the usual delay of any claim. */
static void show_duration(const char *name, const json_t *timer, const char *key, const char *end)
{
    char text[DURATION_TEXT_BYTES];
    if (print_integer(timer, key) >= 1000)
        (void)printf("%-9s %s%s\n", name, duration_text(text, print_integer(timer, key)), end);
}

void ctl_print_timer(const json_t *object)
{
    const json_t *timer = json_object_get(object, "timer");
    if (timer != NULL && json_object_get(timer, "start_ms") == NULL)
        (void)puts("start     missing; set it with `cairnctl timer`");
    show_time("start", json_object_get(timer, "start_ms"));
    show_time("finish", json_object_get(timer, "finish_ms"));
    if (json_is_true(json_object_get(timer, "cut_off")))
        (void)puts("finish    none before the cut-off");
    show_duration("time", timer, "elapsed_ms", "");
    show_duration("paused", timer, "paused_ms", ", not counted");
    if (print_integer(timer, "penalty") > 0)
        (void)printf("penalty   %lld point%s\n", COUNTED(print_integer(timer, "penalty")));
    show_duration("delay", timer, "lag_ms", " at most, until a claim arrived");
}

static void show_division(const json_t *page)
{
    if (json_object_get(page, "division") == NULL)
        return;
    (void)fputs("division  ", stdout);
    print_clean(stdout, print_text(page, "division"));
    if (json_object_get(page, "division_rank") != NULL)
        (void)printf(", rank %lld", print_integer(page, "division_rank"));
    (void)fputc('\n', stdout);
}

static void show_reactions(const json_t *reactions)
{
    const char *emoji;
    json_t *count;
    bool any = false;
    (void)printf("%-9s ", "reactions");
    /* jansson iterates only over mutable objects, although it changes nothing. */
    json_object_foreach((json_t *)(uintptr_t)reactions, emoji, count)
    {
        (void)fputs(any ? ", " : "", stdout);
        print_clean(stdout, emoji);
        (void)printf(" %lld", (long long)json_integer_value(count));
        any = true;
    }
    (void)fputs(any ? "\n" : "-\n", stdout);
}

/* Lists the finds that came about in this way, if there are any. */
static void show_how(const json_t *page, const char *how)
{
    const json_t *found = json_object_get(page, "found");
    bool any = false;
    for (size_t i = 0; i < json_array_size(found); i++) {
        const char *treasure = json_string_value(json_array_get(found, i));
        if (strcmp(print_text(json_object_get(page, "how"), treasure), how) != 0)
            continue;
        (void)printf("%-*s ", any ? 1 : 9, any ? "," : how);
        print_clean(stdout, treasure);
        any = true;
    }
    (void)fputs(any ? "\n" : "", stdout);
}

static void show_player(const json_t *page)
{
    static const char *const lists[] = {"found", "pending", "won", "lost"};
    show_text("player", page, "player");
    show_text("name", page, "name");
    show_text("score", page, "score");
    if (json_is_true(json_object_get(page, "banned")))
        (void)puts("banned");
    if (json_object_get(page, "rank") != NULL) {
        (void)printf("%-9s %lld in epoch ", "rank", print_integer(page, "rank"));
        print_clean(stdout, print_text(page, "rank_epoch"));
        (void)fputc('\n', stdout);
    }
    show_division(page);
    ctl_print_timer(page);
    show_text("last seq", page, "last_seq");
    for (size_t i = 0; i < sizeof lists / sizeof lists[0]; i++) {
        (void)printf("%-9s ", lists[i]);
        print_list(stdout, json_object_get(page, lists[i]));
        (void)fputc('\n', stdout);
    }
    show_how(page, "granted");
    show_how(page, "skipped");
    show_how(page, "failed");
    if (print_integer(page, "missed") > 0)
        (void)printf("missed    %lld\n", print_integer(page, "missed"));
    show_time("upcoming", json_array_get(json_object_get(page, "upcoming_ms"), 0));
    show_reactions(json_object_get(page, "reactions"));
    if (json_object_get(page, "settled_through_epoch") != NULL) {
        (void)printf("%-9s through epoch ", "settled");
        print_clean(stdout, print_text(page, "settled_through_epoch"));
        (void)fputc('\n', stdout);
    }
    if (json_array_size(json_object_get(page, "open")) > 0)
        show_open(json_object_get(page, "open"));
}

int ctl_player(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    struct ctl_answer answer = ctl_get_at(ctl, "/v1/hunts/{}/players/{}", arguments->words);
    return ctl_finish(ctl, &answer, show_player);
}

/* Misses. */

#define MISSES_SHOWN 20

static void show_misses(const json_t *object)
{
    static const char *const heads[] = {">MISSES", ">WRONG CODES", ">SCORE", "PLAYER",
                                        "JOINED",  "NAME",         NULL};
    static const char *const keys[] = {"misses", "wrong_codes", "score", "player"};
    const json_t *players = json_object_get(object, "players");
    struct sheet sheet;
    if (json_array_size(players) == 0)
        return;
    sheet_init(&sheet, heads);
    for (size_t i = 0; i < json_array_size(players); i++) {
        const json_t *player = json_array_get(players, i);
        char joined[TYPED_TIME_BYTES] = "-";
        for (size_t k = 0; k < sizeof keys / sizeof keys[0]; k++)
            sheet_member(&sheet, player, keys[k]);
        if (print_integer(player, "joined_ms") > 0)
            typed_time_write(joined, print_integer(player, "joined_ms"));
        sheet_text(&sheet, joined);
        sheet_member(&sheet, player, "name");
    }
    sheet_print(&sheet);
}

int ctl_misses(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    char limit[16];
    (void)snprintf(limit, sizeof limit, "%u",
                   arguments->limit > 0 ? arguments->limit : MISSES_SHOWN);
    const char *const words[] = {arguments->words[0],
                                 arguments->wrong_codes ? "wrong_codes" : "misses", limit, NULL};
    struct ctl_answer answer = ctl_get_at(ctl, "/v1/hunts/{}/players?order={}&limit={}", words);
    if (answer.ok && !ctl->json && json_array_size(json_object_get(answer.json, "players")) == 0)
        (void)puts(arguments->wrong_codes
                       ? "no player has sent a wrong code or answer"
                       : "no player has missed at a place; for wrong codes and answers, use "
                         "--wrong-codes or `cairnctl wrong-answers`");
    return ctl_finish(ctl, &answer, show_misses);
}

/* Name and division. */

static void show_named(const json_t *object)
{
    const char *name = print_text(object, "name");
    print_clean(stdout, print_text(object, "player"));
    (void)fputs(name[0] != '\0' ? " is named " : " has no name", stdout);
    print_clean(stdout, name);
    (void)fputc('\n', stdout);
}

/* Sets the player's name or division, whose route and member are both called `key`. */
static struct ctl_answer put_text(struct ctl *ctl, const char *const *words, const char *key,
                                  const char *text)
{
    json_t *body = json_pack("{s:s}", key, text);
    if (body == NULL)
        return ctl_problem_from(json_sprintf("the %s is not UTF-8", key));
    return ctl_send_json(ctl, "PUT", "/v1/hunts/{}/players/{}/{}",
                         (const char *const[]){words[0], words[1], key, NULL}, body);
}

int ctl_name(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    struct ctl_answer answer = put_text(ctl, arguments->words, "name", arguments->words[2]);
    return ctl_finish(ctl, &answer, show_named);
}

static void show_moved(const json_t *object)
{
    const char *division = print_text(object, "division");
    print_clean(stdout, print_text(object, "player"));
    (void)fputs(division[0] != '\0' ? " is in the division " : " is in no division", stdout);
    print_clean(stdout, division);
    (void)fputc('\n', stdout);
}

int ctl_division(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    struct name id = {0};
    struct ctl_answer answer = {.ok = true};
    if (arguments->words[2][0] != '\0')
        answer = division_resolve(ctl, arguments->words[0], arguments->words[2], &id);
    if (answer.ok)
        answer = put_text(ctl, arguments->words, "division", id.text);
    return ctl_finish(ctl, &answer, show_moved);
}

/* Token. */

static void show_token(const json_t *object)
{
    (void)fputs("token  ", stdout);
    print_clean(stdout, print_text(object, "token"));
    (void)fputs("\nlink   ", stdout);
    print_clean(stdout, print_text(object, "link"));
    (void)fputs("   (append this to the URL that players open)\n", stdout);
    if (print_text(object, "code")[0] == '\0')
        return;
    (void)fputs("code   ", stdout);
    print_clean(stdout, print_text(object, "code"));
    (void)fputs("   (or type this on the start page)\n", stdout);
}

/* The token goes in the fragment, which stays on the phone and out of server logs. */
static void add_link(json_t *object, const char *hunt)
{
    char link[CTL_TARGET_BYTES];
    (void)snprintf(link, sizeof link, "/play/%s#t=%s", hunt, print_text(object, "token"));
    (void)json_object_set_new(object, "link", json_string(link));
}

int ctl_token(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    char target[CTL_TARGET_BYTES];
    struct ctl_answer answer;
    if (!ctl_target(target, "/v1/hunts/{}/players/{}/token", arguments->words))
        answer = ctl_problem("the arguments are too long");
    else
        answer = ctl_send(ctl, &(struct ctl_request){.method = "PUT",
                                                     .target = target,
                                                     .content_type = "application/json",
                                                     .body = ""});
    if (answer.ok)
        add_link(answer.json, arguments->words[0]);
    return ctl_finish(ctl, &answer, show_token);
}

/* Erase. */

/* How long to wait for a pending claim, which settles soon unless a range has no quorum. */
#define PENDING_S 60

static void show_erased(const json_t *object)
{
    print_clean(stdout, print_text(object, "player"));
    (void)puts(" is erased");
}

/* Returns true if the id has neither actions nor a name, and so is probably mistyped. */
static bool is_unknown(const json_t *page)
{
    return json_object_get(page, "name") == NULL && strcmp(print_text(page, "last_seq"), "0") == 0;
}

/* Shows the player on stderr, and asks for confirmation. */
static bool agrees_to_erasure(const json_t *page, const char *what)
{
    const char *name = print_text(page, "name");
    print_clean(stderr, print_text(page, "player"));
    (void)fputs(name[0] != '\0' ? ", named " : "", stderr);
    print_clean(stderr, name);
    (void)fputs(", has ", stderr);
    print_clean(stderr, print_text(page, "score"));
    (void)fprintf(stderr, " point%s and %zu award%s. %s permanently? [y/N] ",
                  strcmp(print_text(page, "score"), "1") == 0 ? "" : "s",
                  COUNTED(json_array_size(json_object_get(page, "won"))), what);
    return input_agrees();
}

struct ctl_answer ctl_confirm_erasure(struct ctl *ctl, const struct ctl_arguments *arguments,
                                      const char *what)
{
    const struct ctl_answer page = ctl_get_at(ctl, "/v1/hunts/{}/players/{}", arguments->words);
    if (!page.ok)
        return page;
    const bool unknown = is_unknown(page.json);
    const bool agreed = !unknown && (arguments->yes || agrees_to_erasure(page.json, what));
    json_decref(page.json);
    if (agreed)
        return (struct ctl_answer){.ok = true};
    return ctl_problem(unknown ? "unknown player" : "the player was not erased");
}

struct ctl_answer ctl_erase_player(struct ctl *ctl, const char *const *words)
{
    const struct timespec second = {.tv_sec = 1};
    char target[CTL_TARGET_BYTES];
    if (!ctl_target(target, "/v1/hunts/{}/players/{}", words))
        return ctl_problem("the arguments are too long");
    const struct ctl_request request = {.method = "DELETE", .target = target};
    struct ctl_answer answer = ctl_send(ctl, &request);
    for (int s = 0; s < PENDING_S && answer.status == 409; s++) {
        json_decref(answer.json);
        (void)nanosleep(&second, NULL);
        answer = ctl_send(ctl, &request);
    }
    return answer;
}

int ctl_erase(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    struct ctl_answer answer = ctl_confirm_erasure(ctl, arguments, "Erase this player");
    if (answer.ok)
        answer = ctl_erase_player(ctl, arguments->words);
    return ctl_finish(ctl, &answer, show_erased);
}
