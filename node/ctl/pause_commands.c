/* The `pause`, `resume`, `message` and `hunts delete` commands. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "node/base/plural.h"
#include "node/ctl/commands.h"
#include "node/ctl/print.h"

static void show_time(const json_t *object, const char *key)
{
    const time_t seconds = (time_t)(json_integer_value(json_object_get(object, key)) / 1000);
    char text[32] = "";
    struct tm parts;
    if (gmtime_r(&seconds, &parts) != NULL)
        (void)strftime(text, sizeof text, "%Y-%m-%dT%H:%M:%SZ", &parts);
    (void)fputs(text, stdout);
}

static void show_paused(const json_t *object)
{
    print_clean(stdout, print_text(object, "hunt"));
    (void)fputs(" has been paused since ", stdout);
    show_time(object, "since_ms");
    (void)fputc('\n', stdout);
    ctl_warn_missing(object);
}

static void show_resumed(const json_t *object)
{
    print_clean(stdout, print_text(object, "hunt"));
    if (strcmp(print_text(object, "play"), "paused") != 0) {
        (void)fputs(" is open", stdout);
    } else {
        (void)fputs(" resumes at ", stdout);
        show_time(object, "resumes_ms");
    }
    (void)fputc('\n', stdout);
    ctl_warn_missing(object);
}

/* Sends a hunt command, with an optional JSON body. */
static struct ctl_answer change_hunt(struct ctl *ctl, const char *method, const char *pattern,
                                     const char *hunt, const json_t *body)
{
    char target[CTL_TARGET_BYTES];
    if (!ctl_target(target, pattern, (const char *const[]){hunt, NULL}))
        return ctl_problem("the hunt's id is too long");
    char *text = body != NULL ? json_dumps(body, JSON_COMPACT) : NULL;
    struct ctl_request request = {.method = method, .target = target};
    if (text != NULL) {
        request.content_type = "application/json";
        request.body = text;
        request.body_bytes = strlen(text);
    }
    struct ctl_answer answer = ctl_send(ctl, &request);
    free(text);
    return answer;
}

int ctl_pause(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    json_t *body = json_object();
    if (arguments->reason != NULL)
        (void)json_object_set_new(body, "reason", json_string(arguments->reason));
    if (arguments->by != NULL)
        (void)json_object_set_new(body, "by", json_string(arguments->by));
    struct ctl_answer answer =
        change_hunt(ctl, "PUT", "/v1/hunts/{}/pause", arguments->words[0], body);
    json_decref(body);
    return ctl_finish(ctl, &answer, show_paused);
}

int ctl_resume(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    struct ctl_answer answer = change_hunt(
        ctl, "DELETE", arguments->extend ? "/v1/hunts/{}/pause?extend=true" : "/v1/hunts/{}/pause",
        arguments->words[0], NULL);
    return ctl_finish(ctl, &answer, show_resumed);
}

static void show_message(const json_t *object)
{
    const char *message = print_text(object, "message");
    if (message[0] == '\0')
        (void)puts("the message is cleared");
    else
        print_clean(stdout, message);
    if (message[0] != '\0')
        (void)fputc('\n', stdout);
}

int ctl_message(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    const char *text = arguments->words[1];
    json_t *body = text != NULL ? json_pack("{s:s}", "text", text) : NULL;
    struct ctl_answer answer;
    if (text != NULL && body == NULL)
        answer = ctl_problem("the message is not UTF-8");
    else
        answer = change_hunt(ctl, body != NULL ? "PUT" : "DELETE", "/v1/hunts/{}/message",
                             arguments->words[0], body);
    json_decref(body);
    return ctl_finish(ctl, &answer, show_message);
}

/* --- Deleting --------------------------------------------------------------------------------- */

static void show_deleted(const json_t *object)
{
    print_clean(stdout, print_text(object, "hunt"));
    (void)fputs(" is deleted; claims were judged until ", stdout);
    show_time(object, "ends_ms");
    (void)fputc('\n', stdout);
    ctl_warn_missing(object);
}

static bool type_id(const char *hunt, const char *what, const json_t *board)
{
    char typed[128];
    (void)fprintf(stderr, "This permanently deletes %s", what);
    print_clean(stderr, hunt);
    (void)fprintf(stderr,
                  ", with %lld player%s and all their finds.\nTo keep the results, run `cairnctl "
                  "export` first.\nType the hunt's id to confirm: ",
                  COUNTED(print_integer(board, "players")));
    if (fgets(typed, sizeof typed, stdin) == NULL)
        return false;
    typed[strcspn(typed, "\r\n")] = '\0';
    return strcmp(typed, hunt) == 0;
}

bool ctl_confirm_deletion(struct ctl *ctl, const char *hunt, const char *what,
                          struct ctl_answer *ret_refusal)
{
    const struct ctl_answer board =
        ctl_get_at(ctl, "/v1/hunts/{}/leaderboard?limit=1", (const char *const[]){hunt, NULL});
    /* The hunt may have no board yet. */
    if (!board.ok && strcmp(print_text(board.json, "code"), "no_board") != 0) {
        *ret_refusal = board;
        return false;
    }
    const bool confirmed = type_id(hunt, what, board.json);
    json_decref(board.json);
    if (!confirmed)
        *ret_refusal = ctl_problem("nothing was deleted");
    return confirmed;
}

int ctl_delete_hunt(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    const char *hunt = arguments->words[0];
    struct ctl_answer answer;
    if (arguments->yes || ctl_confirm_deletion(ctl, hunt, "", &answer))
        answer = change_hunt(ctl, "DELETE", "/v1/hunts/{}", hunt, NULL);
    return ctl_finish(ctl, &answer, show_deleted);
}
