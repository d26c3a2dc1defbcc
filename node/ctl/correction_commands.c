/* Correction commands: ban, ban-joined, unban, grant, timer, adjust, withdraw, void and their
 * history. Bans and voids first show whom they affect and ask for confirmation, so that a typo
 * costs no prize. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "node/base/clock.h"
#include "node/base/plural.h"
#include "node/ctl/commands.h"
#include "node/ctl/input.h"
#include "node/ctl/print.h"
#include "node/ctl/stamp_text.h"
#include "node/ctl/typed_time.h"

/* --- Confirmation ----------------------------------------------------------------------------- */

static void print_field(const char *name, const char *text)
{
    (void)fprintf(stderr, "%-9s ", name);
    print_clean(stderr, text);
    (void)fputc('\n', stderr);
}

static void print_field_list(const char *name, const json_t *list)
{
    if (json_array_size(list) == 0)
        return;
    (void)fprintf(stderr, "%-9s ", name);
    print_list(stderr, list);
    (void)fputc('\n', stderr);
}

/* Prints to stderr, because stdout is reserved for the result. */
static void print_player(const json_t *page)
{
    print_field("player", print_text(page, "player"));
    if (json_object_get(page, "name") != NULL)
        print_field("name", print_text(page, "name"));
    print_field("score", print_text(page, "score"));
    print_field_list("found", json_object_get(page, "found"));
    print_field_list("awards", json_object_get(page, "won"));
}

static void print_claim(const json_t *receipt)
{
    if (receipt == NULL)
        return;
    (void)fprintf(stderr, "%-9s ", "claim");
    print_clean(stderr, print_outcome(receipt, "outcome"));
    (void)fputc(' ', stderr);
    print_clean(stderr, print_text(receipt, "treasure"));
    (void)fprintf(stderr, ", %lld point%s\n", COUNTED(print_integer(receipt, "points")));
}

/* Returns true if the command may proceed. Otherwise *ret_code is the exit code. */
static bool confirm(struct ctl *ctl, const struct ctl_arguments *arguments, const char *what,
                    bool claim, int *ret_code)
{
    const char *const player[] = {arguments->words[0], arguments->words[1], NULL};
    struct ctl_answer page, receipt = {0};
    *ret_code = 1;
    if (arguments->yes)
        return true;
    page = ctl_get_at(ctl, "/v1/hunts/{}/players/{}", player);
    if (page.ok && claim)
        receipt = ctl_get_at(ctl, "/v1/hunts/{}/players/{}/actions/{}", arguments->words);
    const bool known = page.ok && (!claim || receipt.ok);
    if (!known) {
        ctl_print_error(ctl, page.ok ? &receipt : &page, NULL);
    } else {
        print_player(page.json);
        print_claim(receipt.json);
        (void)fprintf(stderr, "%s [y/N] ", what);
    }
    json_decref(page.json);
    json_decref(receipt.json);
    if (known && !isatty(STDIN_FILENO))
        (void)fputs("\ncairnctl: standard input is not a terminal; use --yes to confirm\n", stderr);
    else if (known && input_agrees())
        return true;
    return false;
}

/* --- Corrections ------------------------------------------------------------------------------ */

/* Returns a request body with --reason, --show-reason and --by, or NULL if out of memory. */
static json_t *new_body(const struct ctl_arguments *arguments)
{
    json_t *body = json_object();
    if (arguments->reason != NULL)
        (void)json_object_set_new(body, "reason", json_string(arguments->reason));
    if (arguments->show_reason)
        (void)json_object_set_new(body, "show_reason", json_true());
    if (arguments->by != NULL)
        (void)json_object_set_new(body, "by", json_string(arguments->by));
    return body;
}

struct ctl_answer ctl_put_correction(struct ctl *ctl, const struct ctl_arguments *arguments,
                                     const char *pattern, const char *const *words,
                                     const char *as_of)
{
    json_t *body = new_body(arguments);
    if (as_of != NULL)
        (void)json_object_set_new(body, "as_of", json_string(as_of));
    return ctl_send_json(ctl, "PUT", pattern, words, body);
}

static void show_ban(const json_t *answer)
{
    print_clean(stdout, print_text(answer, "player"));
    (void)puts(json_is_true(json_object_get(answer, "banned")) ? " is banned" : " is not banned");
}

struct ctl_answer ctl_ban_player(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    return ctl_send_json(ctl, "PUT", "/v1/hunts/{}/players/{}/ban", arguments->words,
                         new_body(arguments));
}

int ctl_ban(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    int code;
    if (!confirm(ctl, arguments, "Ban this player?", false, &code))
        return code;
    struct ctl_answer answer = ctl_ban_player(ctl, arguments);
    return ctl_finish(ctl, &answer, show_ban);
}

int ctl_unban(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    struct ctl_answer answer = ctl_send_json(ctl, "DELETE", "/v1/hunts/{}/players/{}/ban",
                                             arguments->words, new_body(arguments));
    const bool full = answer.status == 422 && strcmp(print_text(answer.json, "code"), "full") == 0;
    const int code = ctl_finish(ctl, &answer, show_ban);
    if (full)
        (void)fputs("The player stays banned: with join.reuse, an unban needs a free place.\n",
                    stderr);
    return code;
}

/* ctl_finish() for a grant or a void, which cannot change a player's times. */
static int finish_untimed(const struct ctl *ctl, const struct ctl_arguments *arguments,
                          struct ctl_answer *answer, void (*show)(const json_t *object))
{
    const bool timed = strcmp(print_text(answer->json, "code"), "timed") == 0;
    const int code = ctl_finish(ctl, answer, show);
    if (timed)
        (void)fprintf(stderr, "Run `cairnctl timer %s %s` with --start TIME or --finish TIME.\n",
                      arguments->words[0], arguments->words[1]);
    return code;
}

/* "gate is granted with seq 3: 10 points; the score is 25" */
static void show_granted(const json_t *result)
{
    print_clean(stdout, print_text(result, "treasure"));
    (void)fputs(json_is_true(json_object_get(result, "replayed")) ? " was already " : " is ",
                stdout);
    print_clean(stdout, print_outcome(result, "outcome"));
    (void)fputs(" with seq ", stdout);
    print_clean(stdout, print_text(result, "seq"));
    (void)printf(": %lld point%s; the score is ", COUNTED(print_integer(result, "points")));
    print_clean(stdout, print_text(result, "score"));
    (void)fputc('\n', stdout);
}

static void show_given(const json_t *result)
{
    show_granted(result);
    if (strcmp(print_text(result, "outcome"), "pending") == 0)
        (void)puts(
            "Settlement decides in about two epochs whether it wins; see `cairnctl awards`.");
}

int ctl_grant(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    json_t *body = new_body(arguments);
    if (arguments->skip)
        (void)json_object_set_new(body, "skip", json_true());
    if (arguments->award)
        (void)json_object_set_new(body, "award", json_true());
    struct ctl_answer answer =
        ctl_send_json(ctl, "PUT", "/v1/hunts/{}/players/{}/finds/{}", arguments->words, body);
    const unsigned long long closed_by = strtoull(print_text(answer.json, "seq"), NULL, 10);
    const bool limited = strcmp(print_text(answer.json, "code"), "limited") == 0;
    const int code =
        finish_untimed(ctl, arguments, &answer, arguments->award ? show_given : show_granted);
    if (limited)
        (void)fputs("Add --award to give a free unit, or see `cairnctl help pass-on`.\n", stderr);
    if (answer.status == 409 && closed_by > 0)
        (void)fprintf(stderr, "Run `cairnctl void %s %s %llu`, and then repeat this command.\n",
                      arguments->words[0], arguments->words[1], closed_by);
    return code;
}

static void show_repaired(const json_t *answer)
{
    if (json_is_true(json_object_get(answer, "replayed")))
        (void)puts("nothing has changed");
    ctl_print_timer(answer);
    (void)fputs("score     ", stdout);
    print_clean(stdout, print_text(answer, "score"));
    (void)fputc('\n', stdout);
}

/* Times count from the cluster's clock, because on a fast one `now` would be in the future. */
static struct ctl_answer repair(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    const struct {
        const char *text, *option, *key;
    } times[] = {{arguments->start, "--start", "start_ms"},
                 {arguments->finish, "--finish", "finish_ms"}};
    const struct ctl_answer cluster = ctl_get(ctl, "/v1/cluster");
    if (!cluster.ok)
        return cluster;
    const int64_t now_ms = print_integer(cluster.json, "time_ms");
    json_decref(cluster.json);
    json_t *body = new_body(arguments);
    for (size_t i = 0; i < sizeof times / sizeof times[0]; i++) {
        int64_t time_ms;
        if (times[i].text == NULL)
            continue;
        const char *fault = typed_time_read(&time_ms, times[i].text, now_ms);
        if (fault != NULL) {
            json_decref(body);
            return ctl_problem_from(json_sprintf("%s: %s", times[i].option, fault));
        }
        (void)json_object_set_new(body, times[i].key, json_integer(time_ms));
    }
    return ctl_send_json(ctl, "PUT", "/v1/hunts/{}/players/{}/timer", arguments->words, body);
}

int ctl_timer(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    struct ctl_answer answer = repair(ctl, arguments);
    return ctl_finish(ctl, &answer, show_repaired);
}

static void show_adjusted(const json_t *answer)
{
    print_clean(stdout, print_text(answer, "key"));
    (void)printf(": %lld point%s; the score is ", COUNTED(print_integer(answer, "points")));
    print_clean(stdout, print_text(answer, "score"));
    (void)fputc('\n', stdout);
}

/* The argument looks like "found-the-dog=20", so that negative points are not read as an option. */
int ctl_adjust(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    char key[64];
    const char *word = arguments->words[2], *equals = strchr(word, '=');
    char *end = NULL;
    const long long points = equals != NULL ? strtoll(equals + 1, &end, 10) : 0;
    struct ctl_answer answer;
    if (equals == NULL || end == equals + 1 || *end != '\0' ||
        (size_t)(equals - word) >= sizeof key) {
        answer = ctl_problem("expected KEY=POINTS, such as found-the-dog=20");
        return ctl_finish(ctl, &answer, show_adjusted);
    }
    (void)snprintf(key, sizeof key, "%.*s", (int)(equals - word), word);
    const char *const words[] = {arguments->words[0], arguments->words[1], key, NULL};
    json_t *body = new_body(arguments);
    (void)json_object_set_new(body, "points", json_integer(points));
    answer = ctl_send_json(ctl, "PUT", "/v1/hunts/{}/players/{}/adjustments/{}", words, body);
    return ctl_finish(ctl, &answer, show_adjusted);
}

int ctl_withdraw(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    struct ctl_answer answer =
        ctl_send_json(ctl, "DELETE", "/v1/hunts/{}/players/{}/adjustments/{}", arguments->words,
                      new_body(arguments));
    return ctl_finish(ctl, &answer, show_adjusted);
}

static void show_void(const json_t *receipt)
{
    print_clean(stdout, print_text(receipt, "treasure"));
    (void)fputs(" is voided; the score is ", stdout);
    print_clean(stdout, print_text(receipt, "score"));
    (void)fputc('\n', stdout);
}

int ctl_void(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    int code;
    if (!confirm(ctl, arguments, "Void this claim permanently?", true, &code))
        return code;
    struct ctl_answer answer = ctl_send_json(ctl, "PUT", "/v1/hunts/{}/players/{}/actions/{}/void",
                                             arguments->words, new_body(arguments));
    return finish_untimed(ctl, arguments, &answer, show_void);
}

/* --- Banning by join time --------------------------------------------------------------------- */

struct join_period {
    int64_t from_ms, to_ms;
};

/* On failure, returns false and writes the reason to `why`. */
static bool read_period(struct join_period *ret_period, const char *const *words, char *why,
                        size_t why_bytes)
{
    const int64_t now_ms = (int64_t)(clock_system_us(CLOCK_REALTIME) / 1000);
    char from[TYPED_TIME_BYTES], to[TYPED_TIME_BYTES];
    const char *field = "FROM";
    const char *fault = typed_time_read(&ret_period->from_ms, words[0], now_ms);
    if (fault == NULL) {
        field = "TO";
        fault = typed_time_read(&ret_period->to_ms, words[1] != NULL ? words[1] : "now", now_ms);
    }
    if (fault != NULL) {
        (void)snprintf(why, why_bytes, "%s: %s", field, fault);
        return false;
    }
    typed_time_write(from, ret_period->from_ms);
    typed_time_write(to, ret_period->to_ms);
    (void)snprintf(why, why_bytes, "FROM (%s) must be before TO (%s)", from, to);
    return ret_period->from_ms < ret_period->to_ms;
}

/* The result includes the period, which the user may have given in relative terms. */
static struct ctl_answer ban_period(struct ctl *ctl, const struct ctl_arguments *arguments,
                                    const struct join_period *period, bool dry_run)
{
    json_t *times = json_pack("{s:I, s:I}", "joined_from_ms", (json_int_t)period->from_ms,
                              "joined_to_ms", (json_int_t)period->to_ms);
    json_t *body = new_body(arguments);
    (void)json_object_update(body, times);
    struct ctl_answer answer =
        ctl_send_json(ctl, "POST", dry_run ? "/v1/hunts/{}/bans?dry_run=true" : "/v1/hunts/{}/bans",
                      (const char *const[]){arguments->words[0], NULL}, body);
    if (answer.ok)
        (void)json_object_update(answer.json, times);
    json_decref(times);
    return answer;
}

/* "312 players who joined from 2026-06-01 14:05:00 +0200 to 2026-06-01 14:15:00 +0200" */
static void print_joiners(FILE *file, const json_t *answer)
{
    char from[TYPED_TIME_BYTES], to[TYPED_TIME_BYTES];
    const long long count = print_integer(answer, "banned");
    typed_time_write(from, print_integer(answer, "joined_from_ms"));
    typed_time_write(to, print_integer(answer, "joined_to_ms"));
    (void)fprintf(file, "%lld player%s who joined from %s to %s", COUNTED(count), from, to);
}

static void show_joiners(const json_t *answer)
{
    (void)fputs(json_is_true(json_object_get(answer, "dry_run")) ? "would ban " : "banned ",
                stdout);
    print_joiners(stdout, answer);
    (void)fputc('\n', stdout);
}

static bool confirm_joiners(const json_t *counted)
{
    (void)fputs("This bans ", stderr);
    print_joiners(stderr, counted);
    (void)fputs(".\nBans are lifted one player at a time. Continue? [y/N] ", stderr);
    return input_agrees();
}

/* Ranges ban independently. A relative time would mean another period when it is typed again. */
static void explain_partial(const struct join_period *period)
{
    char from[TYPED_TIME_BYTES], to[TYPED_TIME_BYTES];
    typed_time_write(from, period->from_ms);
    typed_time_write(to, period->to_ms);
    (void)fprintf(stderr,
                  "Some players may be banned. To ban the rest, repeat the command with the period "
                  "\"%s\" \"%s\".\n",
                  from, to);
}

int ctl_ban_joined(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    char why[256];
    struct join_period period;
    if (!read_period(&period, &arguments->words[1], why, sizeof why)) {
        struct ctl_answer invalid = ctl_problem(why);
        return ctl_finish(ctl, &invalid, show_joiners);
    }
    struct ctl_answer answer;
    if (arguments->dry_run || !arguments->yes) {
        answer = ban_period(ctl, arguments, &period, true);
        if (!answer.ok || arguments->dry_run || print_integer(answer.json, "banned") == 0)
            return ctl_finish(ctl, &answer, show_joiners);
        const bool agreed = confirm_joiners(answer.json);
        json_decref(answer.json);
        if (!agreed) {
            answer = ctl_problem("nobody was banned");
            return ctl_finish(ctl, &answer, show_joiners);
        }
    }
    answer = ban_period(ctl, arguments, &period, false);
    const bool partial = answer.status == 0 || answer.status == 503;
    const int code = ctl_finish(ctl, &answer, show_joiners);
    if (partial)
        explain_partial(&period);
    return code;
}

/* --- History ---------------------------------------------------------------------------------- */

/* Whole seconds are enough to find out who was on duty. */
static void sheet_time(struct sheet *sheet, const json_t *correction, const char *key)
{
    char text[STAMP_TEXT_BYTES];
    stamp_text_ms(text, print_integer(correction, key));
    text[strcspn(text, ".")] = '\0';
    sheet_text(sheet, text[0] != '\0' ? text : "-");
}

static void sheet_reason(struct sheet *sheet, const json_t *correction)
{
    char text[REASON_BYTES_MAX + sizeof " (shown)"];
    (void)snprintf(text, sizeof text, "%s (shown)", print_text(correction, "reason"));
    if (json_is_true(json_object_get(correction, "show_reason")))
        sheet_text(sheet, text);
    else
        sheet_member(sheet, correction, "reason");
}

static void show_corrections(const json_t *answer)
{
    static const char *const keys[] = {"points", "key", "seq", "treasure"};
    const json_t *list = json_object_get(answer, "corrections");
    const bool timed = print_any_has(list, "start_ms") || print_any_has(list, "finish_ms");
    const char *const heads[] = {
        "TIME (UTC)",   "WHAT",   ">POINTS", "KEY",  ">SEQ",
        "TREASURE",     "REASON", "BY",      "ROLE", timed ? "START (UTC)" : NULL,
        "FINISH (UTC)", NULL};
    const long long earlier = print_integer(answer, "earlier");
    struct sheet sheet;
    if (json_array_size(list) == 0) {
        (void)puts("no corrections");
        return;
    }
    sheet_init(&sheet, heads);
    for (size_t i = 0; i < json_array_size(list); i++) {
        const json_t *one = json_array_get(list, i);
        sheet_time(&sheet, one, "time_ms");
        sheet_text(&sheet, json_is_true(json_object_get(one, "withdrawn"))
                               ? "adjusted, later withdrawn"
                               : print_outcome(one, "type"));
        for (size_t k = 0; k < sizeof keys / sizeof keys[0]; k++)
            sheet_member(&sheet, one, keys[k]);
        sheet_reason(&sheet, one);
        sheet_member(&sheet, one, "by");
        sheet_member(&sheet, one, "role");
        if (timed) {
            sheet_time(&sheet, one, "start_ms");
            sheet_time(&sheet, one, "finish_ms");
        }
    }
    sheet_print(&sheet);
    if (earlier > 0)
        (void)printf("\n%lld earlier correction%s not shown\n", earlier,
                     earlier == 1 ? " is" : "s are");
}

int ctl_corrections(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    struct ctl_answer answer =
        ctl_get_at(ctl, "/v1/hunts/{}/players/{}/corrections", arguments->words);
    return ctl_finish(ctl, &answer, show_corrections);
}
