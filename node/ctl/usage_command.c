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
        (void)fputs("cairnctl: warning: players, finds and corrections need a node that is ready\n",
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

void ctl_warn_of_limits(FILE *file, const char *prefix, const json_t *limits)
{
    static const struct {
        const char *key, *text;
        long long unit;
    } known[] = {{"hunts", "hunts", 1},
                 {"picture_bytes", "MiB for pictures", 1 << 20},
                 {"organiser_picture_bytes", "MiB for organisers' pictures", 1 << 20}};
    for (size_t i = 0; i < sizeof known / sizeof known[0]; i++) {
        const json_t *limit = json_object_get(limits, known[i].key);
        const long long used = print_integer(limit, "used"), max = print_integer(limit, "max");
        if (max > 0 && (double)used * 5 >= (double)max * 4)
            (void)fprintf(file,
                          "%s%lld of %lld %s are in use; make room with `cairnctl hunts save` and "
                          "`hunts delete`\n",
                          prefix, used / known[i].unit, max / known[i].unit, known[i].text);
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
    ctl_warn_of_limits(stderr, "cairnctl: warning: ", json_object_get(object, "limits"));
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
