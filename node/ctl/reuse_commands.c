/* The `hunts rerun` and `hunts duplicate` commands, which reuse a hunt for other players. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/base/plural.h"
#include "node/ctl/code_sheet.h"
#include "node/ctl/commands.h"
#include "node/ctl/print.h"
#include "node/hunts/hunt_file_notes.h"
#include "node/hunts/hunt_json.h"

/* Lists the settings that may keep new players out, if the hunt has any. */
static void advise(const json_t *hunt)
{
    static const char *const times[] = {"opens_at", "closes_at", "frozen_at"};
    json_t *kept = json_array();
    for (size_t i = 0; i < sizeof times / sizeof times[0]; i++) {
        if (json_object_get(hunt, times[i]) != NULL)
            (void)json_array_append_new(kept, json_string(times[i]));
    }
    if (json_is_true(json_object_get(json_object_get(hunt, "join"), "closed")))
        (void)json_array_append_new(kept, json_string("join.closed"));
    if (json_array_size(kept) > 0) {
        (void)fputs("It keeps these settings until you publish others: ", stdout);
        print_list(stdout, kept);
        (void)fputc('\n', stdout);
    }
    json_decref(kept);
}

/* Prints the result, and after a success the advice for `hunt`, which it releases. */
static int finish(const struct ctl *ctl, struct ctl_answer *answer,
                  void (*show)(const json_t *object), json_t *hunt)
{
    const int code = ctl_finish(ctl, answer, show);
    if (code == 0 && !ctl->json)
        advise(hunt);
    json_decref(hunt);
    return code;
}

/* --- Running again ---------------------------------------------------------------------------- */

static void show_run(const json_t *object)
{
    print_clean(stdout, print_text(object, "hunt"));
    (void)printf(": a new run without players starts in %lld s, as version %lld\n",
                 print_integer(object, "active_in_s"), print_integer(object, "version"));
    ctl_warn_missing(object);
}

static struct ctl_answer start_run(struct ctl *ctl, const struct ctl_arguments *arguments,
                                   const char *etag)
{
    char target[CTL_TARGET_BYTES];
    struct ctl_answer answer;
    if (!ctl_target(target, "/v1/hunts/{}/runs", arguments->words))
        return ctl_problem("the hunt's id is too long");
    if (!arguments->yes &&
        !ctl_confirm_deletion(ctl, arguments->words[0], "the present run of ", &answer))
        return answer;
    return ctl_send(ctl,
                    &(struct ctl_request){.method = "POST", .target = target, .if_match = etag});
}

int ctl_rerun_hunt(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    struct ctl_answer hunt = ctl_get_at(ctl, "/v1/hunts/{}", arguments->words);
    if (!hunt.ok)
        return ctl_finish(ctl, &hunt, show_run);
    struct ctl_answer answer = start_run(ctl, arguments, hunt.etag);
    return finish(ctl, &answer, show_run, hunt.json);
}

/* --- Duplicating ------------------------------------------------------------------------------ */

static void show_duplicate(const json_t *object)
{
    print_clean(stdout, print_text(object, "hunt"));
    (void)printf(": published with %lld picture%s", print_integer(object, "files"),
                 PLURAL(print_integer(object, "files")));
    if (json_object_get(object, "join_code") != NULL)
        (void)fputs(" and the join code ", stdout);
    print_clean(stdout, print_text(object, "join_code"));
    (void)puts("\nTreasure codes and answers are those of the original, but its printed QR codes "
               "open only the original.");
}

/* Turns a hunt into its duplicate. Returns false if the id is not UTF-8, or out of memory. */
static bool make_duplicate(json_t *hunt, const char *id)
{
    char code[2 * DRAWN_CODE_LENGTH + 1];
    _Static_assert(sizeof code > JOIN_CODE_SAFE_LENGTH, "two treasure codes make a join code");
    json_t *join = json_object_get(hunt, "join");
    code_generate(code);
    code_generate(code + DRAWN_CODE_LENGTH);
    code[JOIN_CODE_SAFE_LENGTH] = '\0';
    (void)json_object_del(json_object_get(hunt, "route"), "starts");
    (void)json_object_del(hunt, "retired");
    return json_object_set_new(hunt, "hunt", json_string(id)) == 0 &&
           (join == NULL || json_object_set_new(join, "code", json_string(code)) == 0);
}

static struct ctl_answer create(struct ctl *ctl, const json_t *hunt, const char *id)
{
    char target[CTL_TARGET_BYTES];
    if (!ctl_target(target, "/v1/hunts/{}", (const char *const[]){id, NULL}))
        return ctl_problem("the new id is too long");
    char *text = json_dumps(hunt, JSON_COMPACT | JSON_REAL_PRECISION(HUNT_JSON_DIGITS));
    if (text == NULL)
        return ctl_problem("out of memory");
    struct ctl_answer answer = ctl_send(ctl, &(struct ctl_request){
                                                 .method = "PUT",
                                                 .target = target,
                                                 .content_type = "application/json",
                                                 .body = text,
                                                 .body_bytes = strlen(text),
                                                 .creates = true,
                                             });
    free(text);
    if (answer.status == 412)
        (void)json_object_set_new(
            answer.json, "detail",
            json_sprintf("the hunt %s exists already; choose another id", id));
    return answer;
}

/* `ids` are those of the original and the duplicate. */
static struct ctl_answer copy_file(struct ctl *ctl, const char *const *ids, const json_t *file)
{
    char from[CTL_TARGET_BYTES], to[CTL_TARGET_BYTES];
    const char *hash = print_text(file, "file"), *received = "";
    size_t bytes = 0;
    if (!ctl_target(from, "/v1/hunts/{}/files/{}", (const char *const[]){ids[0], hash, NULL}) ||
        !ctl_target(to, "/v1/hunts/{}/files/{}", (const char *const[]){ids[1], hash, NULL}))
        return ctl_problem("a file's hash is too long");
    struct ctl_answer answer = ctl_get_bytes(ctl, from, &received, &bytes);
    if (!answer.ok)
        return answer;
    /* The next request reuses the client's buffer. */
    char *content = malloc(bytes + 1);
    if (content == NULL)
        return ctl_problem("out of memory");
    memcpy(content, received, bytes);
    answer = ctl_send(ctl, &(struct ctl_request){.method = "PUT",
                                                 .target = to,
                                                 .content_type = print_text(file, "type"),
                                                 .body = content,
                                                 .body_bytes = bytes});
    free(content);
    return answer;
}

static struct ctl_answer copy_files(struct ctl *ctl, const char *const *ids, const json_t *files)
{
    for (size_t i = 0; i < json_array_size(files); i++) {
        const struct ctl_answer answer = copy_file(ctl, ids, json_array_get(files, i));
        if (!answer.ok) {
            (void)json_object_set_new(
                answer.json, "detail",
                json_sprintf("%s is published, but has only %zu of %zu picture%s, so delete it "
                             "before you retry: %s",
                             ids[1], i, COUNTED(json_array_size(files)),
                             print_text(answer.json, "detail")));
            return answer;
        }
        json_decref(answer.json);
    }
    return (struct ctl_answer){.ok = true};
}

static struct ctl_answer duplicate(struct ctl *ctl, const char *const *ids, json_t *hunt)
{
    if (!make_duplicate(hunt, ids[1]))
        return ctl_problem("the new id is not valid");
    /* Below LEVEL_FILES a hunt has no files. */
    const struct ctl_answer list =
        ctl_get_at(ctl, "/v1/hunts/{}/files", (const char *const[]){ids[0], NULL});
    if (!list.ok && list.status != 501)
        return list;
    const json_t *files = json_object_get(list.json, "files");
    struct ctl_answer answer = create(ctl, hunt, ids[1]);
    if (answer.ok) {
        json_decref(answer.json);
        answer = copy_files(ctl, ids, files);
    }
    if (answer.ok)
        answer.json = json_pack("{s:s, s:I, s:O*}", "hunt", ids[1], "files",
                                (json_int_t)json_array_size(files), "join_code",
                                json_object_get(json_object_get(hunt, "join"), "code"));
    json_decref(list.json);
    return answer;
}

int ctl_duplicate_hunt(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    struct ctl_answer hunt =
        ctl_get_at(ctl, "/v1/hunts/{}", (const char *const[]){arguments->words[0], NULL});
    if (!hunt.ok)
        return ctl_finish(ctl, &hunt, show_duplicate);
    struct ctl_answer answer = duplicate(ctl, arguments->words, hunt.json);
    return finish(ctl, &answer, show_duplicate, hunt.json);
}
