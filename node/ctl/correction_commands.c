/* Correction commands: ban, unban, adjust, withdraw, void and their history. Bans and voids first
 * show the player and ask for confirmation, so that a typo does not cost a prize. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "node/ctl/commands.h"
#include "node/ctl/print.h"
#include "node/ctl/stamp_text.h"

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
    print_clean(stderr, print_text(receipt, "outcome"));
    (void)fputc(' ', stderr);
    print_clean(stderr, print_text(receipt, "treasure"));
    (void)fprintf(stderr, ", %lld points\n", print_integer(receipt, "points"));
}

static bool is_yes(void)
{
    char line[16];
    if (fgets(line, sizeof line, stdin) == NULL)
        return false;
    return strcmp(line, "y\n") == 0 || strcmp(line, "yes\n") == 0;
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
    else if (known && is_yes())
        return true;
    return false;
}

/* --- Corrections ------------------------------------------------------------------------------ */

/* Returns a request body with --reason and --by, or NULL if out of memory. */
static json_t *new_body(const struct ctl_arguments *arguments)
{
    json_t *body = json_object();
    if (arguments->reason != NULL)
        (void)json_object_set_new(body, "reason", json_string(arguments->reason));
    if (arguments->by != NULL)
        (void)json_object_set_new(body, "by", json_string(arguments->by));
    return body;
}

/* Takes ownership of the body. */
static struct ctl_answer command(struct ctl *ctl, const char *method, const char *pattern,
                                 const char *const *words, json_t *body)
{
    char target[CTL_TARGET_BYTES];
    char *text = json_dumps(body, JSON_COMPACT);
    json_decref(body);
    if (text == NULL || !ctl_target(target, pattern, words)) {
        free(text);
        return ctl_problem(text == NULL ? "the text is not UTF-8" : "the arguments are too long");
    }
    const struct ctl_request request = {.method = method,
                                        .target = target,
                                        .content_type = "application/json",
                                        .body = text,
                                        .body_bytes = strlen(text)};
    const struct ctl_answer answer = ctl_send(ctl, &request);
    free(text);
    return answer;
}

static void show_ban(const json_t *answer)
{
    print_clean(stdout, print_text(answer, "player"));
    (void)puts(json_is_true(json_object_get(answer, "banned")) ? " is banned" : " is not banned");
}

int ctl_ban(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    int code;
    if (!confirm(ctl, arguments, "Ban this player?", false, &code))
        return code;
    struct ctl_answer answer =
        command(ctl, "PUT", "/v1/hunts/{}/players/{}/ban", arguments->words, new_body(arguments));
    return ctl_finish(ctl, &answer, show_ban);
}

int ctl_unban(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    struct ctl_answer answer = command(ctl, "DELETE", "/v1/hunts/{}/players/{}/ban",
                                       arguments->words, new_body(arguments));
    return ctl_finish(ctl, &answer, show_ban);
}

static void show_adjusted(const json_t *answer)
{
    print_clean(stdout, print_text(answer, "key"));
    (void)printf(": %lld points; the score is ", print_integer(answer, "points"));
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
    answer = command(ctl, "PUT", "/v1/hunts/{}/players/{}/adjustments/{}", words, body);
    return ctl_finish(ctl, &answer, show_adjusted);
}

int ctl_withdraw(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    struct ctl_answer answer = command(ctl, "DELETE", "/v1/hunts/{}/players/{}/adjustments/{}",
                                       arguments->words, new_body(arguments));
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
    struct ctl_answer answer = command(ctl, "PUT", "/v1/hunts/{}/players/{}/actions/{}/void",
                                       arguments->words, new_body(arguments));
    return ctl_finish(ctl, &answer, show_void);
}

/* --- History ---------------------------------------------------------------------------------- */

/* Whole seconds are enough to find out who was on duty. */
static void sheet_time(struct sheet *sheet, const json_t *correction)
{
    char text[STAMP_TEXT_BYTES];
    stamp_text(text, strtoull(print_text(correction, "hlc"), NULL, 10));
    text[strcspn(text, ".")] = '\0';
    sheet_text(sheet, text);
}

static void show_corrections(const json_t *answer)
{
    static const char *const heads[] = {"TIME (UTC)", "WHAT",   ">POINTS", "KEY", ">SEQ",
                                        "TREASURE",   "REASON", "BY",      NULL};
    static const char *const keys[] = {"points", "key", "seq", "treasure", "reason", "by"};
    const json_t *list = json_object_get(answer, "corrections");
    const long long earlier = print_integer(answer, "earlier");
    struct sheet sheet;
    if (json_array_size(list) == 0) {
        (void)puts("no corrections");
        return;
    }
    sheet_init(&sheet, heads);
    for (size_t i = 0; i < json_array_size(list); i++) {
        const json_t *one = json_array_get(list, i);
        sheet_time(&sheet, one);
        sheet_text(&sheet, json_is_true(json_object_get(one, "withdrawn"))
                               ? "adjusted, later withdrawn"
                               : print_text(one, "type"));
        for (size_t k = 0; k < sizeof keys / sizeof keys[0]; k++)
            sheet_member(&sheet, one, keys[k]);
    }
    sheet_print(&sheet);
    if (earlier > 0)
        (void)printf("\n%lld earlier corrections are not shown\n", earlier);
}

int ctl_corrections(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    struct ctl_answer answer =
        ctl_get_at(ctl, "/v1/hunts/{}/players/{}/corrections", arguments->words);
    return ctl_finish(ctl, &answer, show_corrections);
}
