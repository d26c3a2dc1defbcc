/* The `status` command: an overview of the node and its cluster. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "cluster/base/check.h"
#include "node/base/certificate.h"
#include "node/base/plural.h"
#include "node/ctl/commands.h"
#include "node/ctl/print.h"

/* --- Collecting ------------------------------------------------------------------------------- */

static size_t count_where(const json_t *list, const char *key, const char *value)
{
    size_t count = 0;
    for (size_t i = 0; i < json_array_size(list); i++)
        count += strcmp(print_text(json_array_get(list, i), key), value) == 0;
    return count;
}

static size_t count_with(const json_t *list, const char *key)
{
    size_t count = 0;
    for (size_t i = 0; i < json_array_size(list); i++)
        count += json_object_get(json_array_get(list, i), key) != NULL;
    return count;
}

static void set(json_t *object, const char *key, json_t *value)
{
    CHECK(json_object_set_new(object, key, value) == 0);
}

static void copy(json_t *object, const char *key, const json_t *from)
{
    json_t *value = json_object_get(from, key);
    if (value != NULL)
        set(object, key, json_incref(value));
}

static void add_cluster(json_t *status, const json_t *cluster)
{
    const json_t *members = json_object_get(cluster, "members");
    const json_t *ranges = json_object_get(cluster, "ranges");
    copy(status, "cluster_id", cluster);
    copy(status, "health", cluster);
    copy(status, "actions_per_s", cluster);
    copy(status, "epoch", cluster);
    copy(status, "epoch_ms", cluster);
    copy(status, "map_version", cluster);
    copy(status, "level", cluster);
    copy(status, "system", cluster);
    copy(status, "last_backup_ms", cluster);
    copy(status, "certificate_end_ms", cluster);
    set(status, "member_list", json_incref(json_object_get(cluster, "members")));
    set(status, "range_list", json_incref(json_object_get(cluster, "ranges")));
    set(status, "members", json_integer((json_int_t)json_array_size(members)));
    set(status, "members_alive", json_integer((json_int_t)count_where(members, "state", "alive")));
    set(status, "ranges", json_integer((json_int_t)json_array_size(ranges)));
    set(status, "ranges_with_leader", json_integer((json_int_t)count_with(ranges, "leader")));
    copy(status, "ranges_moving", cluster);
    set(status, "ranges_led",
        json_integer((json_int_t)count_where(ranges, "leader", print_text(cluster, "node"))));
}

static void add_board(json_t *status, const json_t *epoch)
{
    const json_t *hunts = json_object_get(epoch, "hunts");
    json_t *list = json_array();
    for (size_t i = 0; i < json_array_size(hunts); i++) {
        json_t *hunt = json_object();
        copy(hunt, "hunt", json_array_get(hunts, i));
        copy(hunt, "players", json_array_get(hunts, i));
        CHECK(json_array_append_new(list, hunt) == 0);
    }
    set(status, "complete_epoch", json_incref(json_object_get(epoch, "epoch")));
    copy(status, "settled_through_epoch", epoch);
    set(status, "boards", list);
}

static void add_frozen(json_t *status, const json_t *list)
{
    const json_t *hunts = json_object_get(list, "hunts");
    json_t *frozen = json_array();
    for (size_t i = 0; i < json_array_size(hunts); i++) {
        const json_t *hunt = json_array_get(hunts, i);
        if (json_object_get(hunt, "frozen_epoch") == NULL)
            continue;
        json_t *entry = json_object();
        copy(entry, "hunt", hunt);
        copy(entry, "frozen_epoch", hunt);
        CHECK(json_array_append_new(frozen, entry) == 0);
    }
    set(status, "frozen", frozen);
}

/* Records why a request failed, unless the node has no cluster or no complete epoch yet. Overload
 * and lost connections say nothing about either. */
static void note_unavailable(json_t *status, const struct ctl_answer *answer)
{
    if (!answer->ok && answer->status != 404 &&
        strcmp(print_text(answer->json, "code"), "not_ready") != 0)
        set(status, "unavailable", json_string(print_text(answer->json, "detail")));
}

static bool is_migrating(const json_t *cluster)
{
    return json_is_true(json_object_get(json_object_get(cluster, "level"), "migrating"));
}

/* Merges four responses. Members that are not available yet are omitted. */
struct ctl_answer ctl_get_status(struct ctl *ctl)
{
    struct ctl_answer ready = ctl_get(ctl, "/readyz");
    if (ready.status == 0 || (!ready.ok && ready.status != 503))
        return ready;
    struct ctl_answer cluster = ctl_get(ctl, "/v1/cluster");
    struct ctl_answer epoch = {}, hunts = {};
    json_t *status = json_object();
    if (!is_migrating(cluster.json)) {
        epoch = ctl_get(ctl, "/v1/epochs/latest");
        hunts = ctl_get(ctl, "/v1/hunts");
        note_unavailable(status, &hunts);
        note_unavailable(status, &epoch);
    }
    set(status, "url", json_string(ctl->url.text));
    if (cluster.ok)
        copy(status, "node", cluster.json);
    set(status, "ready", json_boolean(ready.ok));
    if (!ready.ok)
        set(status, "reason", json_string(print_text(ready.json, "detail")));
    copy(status, "warnings", ready.json);
    if (cluster.ok)
        add_cluster(status, cluster.json);
    if (epoch.ok && json_object_get(epoch.json, "epoch") != NULL)
        add_board(status, epoch.json);
    if (hunts.ok)
        add_frozen(status, hunts.json);
    note_unavailable(status, &cluster);
    json_decref(hunts.json);
    json_decref(ready.json);
    json_decref(cluster.json);
    json_decref(epoch.json);
    return (struct ctl_answer){.ok = true, .status = 200, .json = status};
}

/* --- Output ----------------------------------------------------------------------------------- */

static void show_line(const char *head, const char *text, const char *more)
{
    (void)printf("%-9s", head);
    print_clean(stdout, text);
    print_clean(stdout, more);
}

/* Returns how many epochs have ended since the one in `key`, by the node's clock. */
static long long epochs_behind(const json_t *status, const char *key)
{
    const long long present = strtoll(print_text(status, "epoch"), NULL, 10);
    const long long through = strtoll(print_text(status, key), NULL, 10);
    return present > through + 1 ? present - through - 1 : 0;
}

static void show_lag(const json_t *status, const char *key)
{
    const long long behind = epochs_behind(status, key);
    if (behind > 0)
        (void)printf(" (%lld epoch%s behind)", COUNTED(behind));
}

static void show_boards(const json_t *status)
{
    static const char *const heads[] = {"HUNT", ">PLAYERS", NULL};
    static const char *const keys[] = {"hunt", "players"};
    const json_t *boards = json_object_get(status, "boards");
    if (json_array_size(boards) == 0)
        return;
    (void)fputc('\n', stdout);
    print_table(boards, heads, keys);
}

static void show_complete(const json_t *status)
{
    if (json_object_get(status, "boards") == NULL) {
        if (json_object_get(status, "unavailable") == NULL)
            (void)puts("board    no epoch is complete yet");
        return;
    }
    show_line("board", "epoch ", print_text(status, "complete_epoch"));
    (void)fputs(", complete", stdout);
    show_lag(status, "complete_epoch");
    if (json_object_get(status, "settled_through_epoch") != NULL) {
        (void)fputs("; settled through ", stdout);
        print_clean(stdout, print_text(status, "settled_through_epoch"));
        show_lag(status, "settled_through_epoch");
    }
    (void)fputc('\n', stdout);
}

static void show_frozen(const json_t *status)
{
    const json_t *frozen = json_object_get(status, "frozen");
    for (size_t i = 0; i < json_array_size(frozen); i++) {
        const json_t *hunt = json_array_get(frozen, i);
        show_line("frozen", print_text(hunt, "hunt"), ": the public board stays at epoch ");
        print_clean(stdout, print_text(hunt, "frozen_epoch"));
        (void)fputc('\n', stdout);
    }
}

static void show_status_members(const json_t *status)
{
    static const char *const heads[] = {"NODE",      "STATE", ">LEADS", ">REPLICAS",
                                        ">CLOCK US", "HTTP",  NULL};
    static const char *const keys[] = {"name",     "state",           "leads",
                                       "replicas", "clock_offset_us", "http"};
    const json_t *members = json_object_get(status, "member_list");
    (void)fputc('\n', stdout);
    print_members(members, heads, keys);
}

/* Appends the span of a member's values: "5", "2-7", or "-" if no range has it. */
static void sheet_span(struct sheet *sheet, const json_t *ranges, size_t from, size_t to,
                       const char *key)
{
    long long least = 0, most = -1;
    for (size_t i = from; i < to; i++) {
        const json_t *value = json_object_get(json_array_get(ranges, i), key);
        const long long number = (long long)json_integer_value(value);
        if (value == NULL)
            continue;
        least = most < 0 || number < least ? number : least;
        most = number > most ? number : most;
    }
    char text[64];
    if (most < 0)
        (void)snprintf(text, sizeof text, "-");
    else if (least == most)
        (void)snprintf(text, sizeof text, "%lld", least);
    else
        (void)snprintf(text, sizeof text, "%lld-%lld", least, most);
    sheet_text(sheet, text);
}

static bool same_replicas(const json_t *one, const json_t *other)
{
    static const char *const keys[] = {"leader", "voters", "learners"};
    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
        const json_t *mine = json_object_get(one, keys[i]);
        const json_t *own = json_object_get(other, keys[i]);
        if (mine != own && !json_equal(mine, own))
            return false;
    }
    return true;
}

/* Adjacent ranges with the same leader and replicas share a row. */
static void show_status_ranges(const json_t *status)
{
    static const char *const heads[] = {"RANGES", "LEADER",   "VOTERS", "LEARNERS",
                                        ">TERM",  ">APPLIED", NULL};
    const json_t *ranges = json_object_get(status, "range_list");
    struct sheet sheet;
    sheet_init(&sheet, heads);
    for (size_t from = 0, to; from < json_array_size(ranges); from = to) {
        const json_t *first = json_array_get(ranges, from);
        to = from + 1;
        while (to < json_array_size(ranges) && same_replicas(first, json_array_get(ranges, to)))
            to++;
        sheet_span(&sheet, ranges, from, to, "range");
        sheet_member(&sheet, first, "leader");
        sheet_member(&sheet, first, "voters");
        sheet_member(&sheet, first, "learners");
        sheet_span(&sheet, ranges, from, to, "term");
        sheet_span(&sheet, ranges, from, to, "applied");
    }
    (void)fputc('\n', stdout);
    sheet_print(&sheet);
}

static void show_node(const json_t *status)
{
    const bool ready = json_is_true(json_object_get(status, "ready"));
    const char *name = print_text(status, "node");
    const bool partial = json_object_get(status, "unavailable") != NULL;
    const char *unnamed = partial ? "(name unknown)" : "(not in a cluster)";
    show_line("node", name[0] != '\0' ? name : unnamed, " at ");
    print_clean(stdout, print_text(status, "url"));
    (void)fputs(ready ? ", ready\n" : ", not ready: ", stdout);
    if (!ready) {
        print_clean(stdout, print_text(status, "reason"));
        (void)fputc('\n', stdout);
    }
    if (partial) {
        show_line("warning", "this status is incomplete: ", print_text(status, "unavailable"));
        (void)fputc('\n', stdout);
    }
}

/* "https    certificate valid until 2027-01-22" */
static void show_certificate(const json_t *status)
{
    char day[CERTIFICATE_DAY_BYTES];
    const long long end_ms = print_integer(status, "certificate_end_ms");
    if (end_ms <= 0)
        return;
    certificate_day(day, (uint64_t)end_ms / 1000);
    show_line("https", "certificate valid until ", day);
    (void)fputc('\n', stdout);
}

/* Prints the last backup's time and age. */
static void show_backup(const json_t *status)
{
    const long long until_ms = print_integer(status, "last_backup_ms");
    const long long now_ms =
        strtoll(print_text(status, "epoch"), NULL, 10) * print_integer(status, "epoch_ms");
    const time_t until_s = (time_t)(until_ms / 1000);
    struct tm utc;
    char time[32];
    if (until_ms > 0 && gmtime_r(&until_s, &utc) != NULL &&
        strftime(time, sizeof time, "%Y-%m-%d %H:%M UTC", &utc) > 0)
        (void)printf("backup   as of %s, %lld hour%s ago\n", time,
                     COUNTED(now_ms > until_ms ? (now_ms - until_ms) / 3600000 : 0));
    else
        (void)puts("backup   none was taken");
}

/* "system   led by n1; voters n1, n2, n3" */
static void show_system(const json_t *status)
{
    const json_t *system = json_object_get(status, "system");
    const json_t *voters = json_object_get(system, "voters");
    const char *leader = print_text(system, "leader");
    show_line("system", leader[0] != '\0' ? "led by " : "no leader known", leader);
    for (size_t i = 0; i < json_array_size(voters); i++) {
        const char *name = json_string_value(json_array_get(voters, i));
        (void)fputs(i == 0 ? "; voters " : ", ", stdout);
        print_clean(stdout, name != NULL ? name : "");
    }
    (void)fputc('\n', stdout);
}

/* The verdict of the Cluster page. */
static void show_health(const json_t *status)
{
    const json_t *health = json_object_get(status, "health");
    const json_t *next = json_object_get(health, "next");
    if (health == NULL)
        return;
    show_line("health", print_text(health, "text"), "");
    (void)fputc('\n', stdout);
    if (next == NULL)
        return;
    show_line("next", print_text(next, "text"), "");
    (void)fputc('\n', stdout);
}

/* The warning about missing copies advises adding nodes, also while the cluster repairs itself. */
static bool is_being_repaired(const json_t *status, const json_t *text)
{
    const json_t *health = json_object_get(status, "health");
    const char *step = print_text(json_object_get(health, "next"), "step");
    size_t i;
    json_t *warning;
    json_array_foreach(json_object_get(health, "warnings"), i, warning)
    {
        if (strcmp(print_text(warning, "cause"), "few_copies") == 0 &&
            json_equal(json_object_get(warning, "text"), text))
            return strcmp(step, "rebuild") == 0 || strcmp(step, "move") == 0;
    }
    return false;
}

static void show_warnings(const json_t *status)
{
    size_t i;
    json_t *warning;
    json_array_foreach(json_object_get(status, "warnings"), i, warning)
    {
        if (json_equal(warning, json_object_get(status, "reason")))
            continue; /* already in the first line */
        if (is_being_repaired(status, warning))
            continue;
        show_line("warning", json_string_value(warning), "");
        (void)fputc('\n', stdout);
    }
}

void ctl_show_status(const json_t *status)
{
    const bool in_cluster = json_object_get(status, "cluster_id") != NULL;
    show_node(status);
    show_health(status);
    show_certificate(status);
    show_warnings(status);
    ctl_warn_of_limits(stdout, "warning  ", json_object_get(status, "limits"));
    if (in_cluster) {
        show_line("cluster", print_text(status, "cluster_id"), "");
        (void)fputc('\n', stdout);
        show_line("epoch", print_text(status, "epoch"), "");
        (void)printf(", each %lld ms\n", print_integer(status, "epoch_ms"));
        (void)printf("members  %lld, %lld alive\n", print_integer(status, "members"),
                     print_integer(status, "members_alive"));
        show_system(status);
        (void)printf("ranges   %lld, %lld with a leader, %lld led here\n",
                     print_integer(status, "ranges"), print_integer(status, "ranges_with_leader"),
                     print_integer(status, "ranges_led"));
        if (print_integer(status, "ranges_moving") > 0)
            (void)printf("moving   %lld range%s\n",
                         COUNTED(print_integer(status, "ranges_moving")));
        if (json_object_get(status, "actions_per_s") != NULL)
            (void)printf("actions  %lld/s in the cluster\n",
                         print_integer(status, "actions_per_s"));
        ctl_print_level(json_object_get(status, "level"));
        show_backup(status);
    }
    if (!is_migrating(status))
        show_complete(status);
    show_frozen(status);
    if (in_cluster) {
        show_status_members(status);
        show_status_ranges(status);
    }
    show_boards(status);
}

/* The request queries every range, so it would delay the status while one has no leader. */
static void add_limits(struct ctl *ctl, json_t *status)
{
    if (print_integer(status, "ranges_with_leader") < print_integer(status, "ranges"))
        return;
    const struct ctl_answer usage = ctl_get(ctl, "/v1/usage");
    if (usage.ok)
        copy(status, "limits", usage.json);
    json_decref(usage.json);
}

/* Scripts use the exit code as a readiness check. */
int ctl_status(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    (void)arguments;
    struct ctl_answer answer = ctl_get_status(ctl);
    const bool ready = json_is_true(json_object_get(answer.json, "ready"));
    if (ready)
        add_limits(ctl, answer.json);
    const int code = ctl_finish(ctl, &answer, ctl_show_status);
    return ready ? code : 1;
}
