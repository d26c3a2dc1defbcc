/* The `members`, `ranges` and `epoch` commands. */
#include <stdio.h>

#include "node/base/plural.h"
#include "node/ctl/commands.h"
#include "node/ctl/print.h"

static void show_members(const json_t *cluster)
{
    static const char *const heads[] = {"NODE",      "STATE",   "HTTP",      "PEER",     ">LEADS",
                                        ">REPLICAS", "VERSION", ">CLOCK US", "DRAINING", NULL};
    static const char *const keys[] = {"name",    "state",           "http",
                                       "peer",    "leads",           "replicas",
                                       "version", "clock_offset_us", "draining"};
    const json_t *members = json_object_get(cluster, "members");
    print_members(members, heads, keys);
}

int ctl_members(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    (void)arguments;
    struct ctl_answer answer = ctl_get(ctl, "/v1/cluster");
    return ctl_finish(ctl, &answer, show_members);
}

/* Lists the ranges that are being rebalanced, if any. */
static void show_moves(const json_t *ranges)
{
    static const char *const heads[] = {">RANGE", "JOINING", "LEAVING", NULL};
    static const char *const keys[] = {"range", "joining", "leaving"};
    json_t *moving = json_array();
    size_t i;
    json_t *range;
    json_array_foreach(ranges, i, range)
    {
        if (json_object_get(range, "joining") != NULL || json_object_get(range, "leaving") != NULL)
            (void)json_array_append(moving, range);
    }
    if (json_array_size(moving) > 0) {
        (void)printf("\n%zu of %zu range%s %s moving:\n", json_array_size(moving),
                     COUNTED(json_array_size(ranges)), json_array_size(moving) == 1 ? "is" : "are");
        print_table(moving, heads, keys);
    }
    json_decref(moving);
}

static void show_ranges(const json_t *cluster)
{
    static const char *const heads[] = {">RANGE",   ">FROM", ">TO",      "LEADER", "VOTERS",
                                        "LEARNERS", ">TERM", ">APPLIED", NULL};
    static const char *const keys[] = {"range",  "from",     "to",   "leader",
                                       "voters", "learners", "term", "applied"};
    const json_t *ranges = json_object_get(cluster, "ranges");
    print_table(ranges, heads, keys);
    show_moves(ranges);
}

int ctl_ranges(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    (void)arguments;
    struct ctl_answer answer = ctl_get(ctl, "/v1/cluster");
    return ctl_finish(ctl, &answer, show_ranges);
}

/* Epochs. */

static void show_epoch_hunts(const json_t *epoch)
{
    static const char *const heads[] = {"HUNT", ">PLAYERS", "DIGEST", NULL};
    static const char *const keys[] = {"hunt", "players", "digest"};
    const json_t *hunts = json_object_get(epoch, "hunts");
    if (json_array_size(hunts) == 0)
        return;
    (void)fputc('\n', stdout);
    print_table(hunts, heads, keys);
}

static long long summaries_bytes(const json_t *summaries)
{
    long long bytes = 0;
    for (size_t i = 0; i < json_array_size(summaries); i++)
        bytes += json_integer_value(json_object_get(json_array_get(summaries, i), "bytes"));
    return bytes;
}

static void show_epoch(const json_t *epoch)
{
    const json_t *missing = json_object_get(epoch, "missing_ranges");
    const json_t *summaries = json_object_get(epoch, "summaries");
    const json_t *settled = json_object_get(epoch, "settled_through_epoch");
    (void)printf("epoch      ");
    print_clean(stdout, print_text(epoch, "epoch"));
    (void)fputs(", ", stdout);
    print_clean(stdout, print_text(epoch, "state"));
    (void)printf("\nranges in  %lld of %lld", print_integer(epoch, "ranges_in"),
                 print_integer(epoch, "ranges"));
    if (json_array_size(missing) > 0) {
        (void)fputs(", missing ", stdout);
        print_list(stdout, missing);
    }
    (void)printf("\nsummaries  %zu, %lld bytes\n", json_array_size(summaries),
                 summaries_bytes(summaries));
    if (settled != NULL) {
        (void)fputs("settled    through epoch ", stdout);
        print_clean(stdout, print_text(epoch, "settled_through_epoch"));
        (void)fputc('\n', stdout);
    }
    show_epoch_hunts(epoch);
}

int ctl_epoch(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    char target[CTL_TARGET_BYTES];
    const char *const words[] = {arguments->words[0] != NULL ? arguments->words[0] : "latest",
                                 NULL};
    struct ctl_answer answer = ctl_target(target, "/v1/epochs/{}", words)
                                   ? ctl_get(ctl, target)
                                   : ctl_problem("the epoch number is too long");
    return ctl_finish(ctl, &answer, show_epoch);
}
