/* The `level` commands: show, raise, hold and release the cluster's feature level. */
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "node/ctl/commands.h"
#include "node/ctl/print.h"

/* " until 2026-06-01 08:00:00 UTC", or nothing. */
static void print_until(const json_t *level)
{
    const json_t *until = json_object_get(level, "until_ms");
    const time_t seconds = (time_t)(json_integer_value(until) / 1000);
    struct tm parts;
    char text[32];
    if (until == NULL || gmtime_r(&seconds, &parts) == NULL ||
        strftime(text, sizeof text, "%Y-%m-%d %H:%M:%S", &parts) == 0)
        return;
    (void)printf(" until %s UTC", text);
}

static void print_exclusion(const json_t *nodes)
{
    (void)fputs(" (if lost for good: `cairnctl level raise --without ", stdout);
    for (size_t i = 0; i < json_array_size(nodes); i++) {
        const char *name = json_string_value(json_array_get(nodes, i));
        (void)fputs(i > 0 ? "," : "", stdout);
        print_clean(stdout, name != NULL ? name : "");
    }
    (void)fputs("`)", stdout);
}

void ctl_print_level(const json_t *level)
{
    const char *waits = print_text(level, "waits_for");
    const json_t *nodes = json_object_get(level, "nodes");
    const bool held = json_is_true(json_object_get(level, "held"));
    const bool migrating = json_is_true(json_object_get(level, "migrating"));
    (void)printf("level    %lld", print_integer(level, "level"));
    if (migrating)
        (void)fputs(", migrating", stdout);
    if (json_object_get(level, "next") != NULL)
        (void)printf("; %lld ", print_integer(level, "next"));
    if (strcmp(waits, "nodes") == 0) {
        (void)fputs(migrating ? "is waiting for " : "is waiting for an upgrade of ", stdout);
        print_list(stdout, nodes);
    } else if (strcmp(waits, "rest") == 0) {
        (void)fputs("is delayed by a recent node restart", stdout);
        print_until(level);
    } else if (strcmp(waits, "marks") == 0) {
        (void)fputs("takes effect once all data directories are marked", stdout);
        if (json_array_size(nodes) > 0) {
            (void)fputs("; waiting for ", stdout);
            print_list(stdout, nodes);
        }
    }
    if (migrating && json_array_size(nodes) > 0)
        print_exclusion(nodes);
    if (held) {
        (void)fputs(strcmp(waits, "operator") == 0 ? "is on hold"
                                                   : "; an operator has put it on hold",
                    stdout);
        print_until(level);
    }
    (void)fputc('\n', stdout);
}

int ctl_level(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    (void)arguments;
    struct ctl_answer answer = ctl_get(ctl, "/v1/cluster/level");
    return ctl_finish(ctl, &answer, ctl_print_level);
}

/* Posts to `pattern` expanded with `word`, or to `plain` if `word` is NULL. */
static int command(struct ctl *ctl, const char *plain, const char *pattern, const char *word)
{
    char target[CTL_TARGET_BYTES];
    const char *const words[] = {word, NULL};
    struct ctl_answer answer =
        ctl_target(target, word != NULL ? pattern : plain, words)
            ? ctl_send(ctl, &(struct ctl_request){.method = "POST", .target = target})
            : ctl_problem("the arguments are too long");
    return ctl_finish(ctl, &answer, ctl_print_level);
}

int ctl_raise_level(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    return command(ctl, "/v1/cluster/level/raise", "/v1/cluster/level/raise?without={}",
                   arguments->without);
}

int ctl_hold_level(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    return command(ctl, "/v1/cluster/level/hold", "/v1/cluster/level/hold?minutes={}",
                   arguments->words[0]);
}

int ctl_release_level(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    (void)arguments;
    return command(ctl, "/v1/cluster/level/release", NULL, NULL);
}
