/* The `hunts usage` command, whose table also follows `hunts list`. */
#include <stdio.h>

#include "node/ctl/commands.h"
#include "node/ctl/print.h"

static void warn_incomplete(const json_t *object)
{
    const json_t *missing = json_object_get(object, "missing_ranges");
    const json_t *first = json_array_get(json_object_get(object, "hunts"), 0);
    (void)fflush(stdout);
    if (json_object_get(first, "players") == NULL) {
        (void)fputs("cairnctl: warning: players, finds and corrections need cluster level 12 and a "
                    "node that is ready\n",
                    stderr);
    } else if (json_array_size(missing) > 0) {
        (void)fputs("cairnctl: warning: players, finds and corrections leave out these ranges, "
                    "which did not respond: ",
                    stderr);
        print_list(stderr, missing);
        (void)fputc('\n', stderr);
    } else if (json_object_get(object, "behind_since_ms") != NULL) {
        (void)fputs("cairnctl: warning: a range has no quorum, so the figures may be out of date\n",
                    stderr);
    }
}

static void show_usage(const json_t *object)
{
    static const char *const heads[] = {"HUNT",         ">PLAYERS",  ">QUOTA",         ">FINDS",
                                        ">CORRECTIONS", ">PICTURES", ">PICTURE BYTES", ">THROTTLED",
                                        ">ATTEMPTS",    ">PHOTOS",   ">PHOTO BYTES",   NULL};
    static const char *const keys[] = {
        "hunt",          "players",           "players_max", "finds",  "corrections", "pictures",
        "picture_bytes", "throttled_changes", "attempts",    "photos", "photo_bytes"};
    const json_t *hunts = json_object_get(object, "hunts");
    print_table(hunts, heads, keys);
    if (json_array_size(hunts) > 0)
        warn_incomplete(object);
}

int ctl_hunts_usage(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    (void)arguments;
    struct ctl_answer answer = ctl_get(ctl, "/v1/usage");
    return ctl_finish(ctl, &answer, show_usage);
}

void ctl_append_usage(struct ctl *ctl)
{
    struct ctl_answer answer = ctl_get(ctl, "/v1/usage");
    if (answer.ok && json_array_size(json_object_get(answer.json, "hunts")) > 0) {
        (void)putchar('\n');
        show_usage(answer.json);
    }
    json_decref(answer.json);
}
