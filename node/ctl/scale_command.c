/* The `scale` commands, which shrink a set of nodes named SET-0, SET-1 and so on. Only a stopped
 * node can be removed, so there are two: `prepare` runs before an orchestrator stops the surplus
 * nodes, and `finish` afterwards. Both are idempotent, and are retried from their beginning. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "cluster/base/bounds.h"
#include "node/base/plural.h"
#include "node/ctl/commands.h"
#include "node/ctl/print.h"
#include "node/http/http_trust.h"

/* The fewest nodes that survive a failure. */
#define SCALE_NODES_MIN 3

#define DETAIL_BYTES 512

/* While a rollout turns HTTPS on or off, every node speaks the other scheme until the first has
 * been replaced. After this many attempts in a row, a second apart, the URL is a mistake. */
#define OTHER_SCHEME_ATTEMPTS 600

struct scale {
    struct ctl *ctl;
    const char *set;
    long count;
    json_t *result;        /* the names of the nodes that were changed, by action */
    bool refused;          /* by a check of this command, which no retry changes */
    uint32_t other_scheme; /* the latest attempts that met the other scheme */
};

/* Changes the cluster, whose members are given. */
typedef struct ctl_answer scale_step(struct scale *scale, const json_t *members);

static struct ctl_answer refuse(struct scale *scale, const char *detail)
{
    scale->refused = true;
    return ctl_problem(detail);
}

static bool has_code(const struct ctl_answer *answer, const char *code)
{
    return strcmp(print_text(answer->json, "code"), code) == 0;
}

/* Returns -1 unless the text is a decimal number. */
static long parse_number(const char *text)
{
    const size_t digits = strspn(text, "0123456789");
    return digits > 0 && digits < 10 && text[digits] == '\0' ? strtol(text, NULL, 10) : -1;
}

/* Returns the member's number in the set, or -1 if it is not part of it. */
static long ordinal_of(const struct scale *scale, const json_t *member)
{
    const char *name = print_text(member, "name");
    const size_t length = strlen(scale->set);
    return strncmp(name, scale->set, length) == 0 && name[length] == '-'
               ? parse_number(name + length + 1)
               : -1;
}

/* Returns the surplus member with the highest number below that of `limit`, if given, or NULL. */
static const json_t *next_surplus(const struct scale *scale, const json_t *members,
                                  const json_t *limit)
{
    const json_t *next = NULL;
    for (size_t i = 0; i < json_array_size(members); i++) {
        const json_t *member = json_array_get(members, i);
        const long ordinal = ordinal_of(scale, member);
        if (ordinal >= scale->count && (limit == NULL || ordinal < ordinal_of(scale, limit)) &&
            (next == NULL || ordinal > ordinal_of(scale, next)))
            next = member;
    }
    return next;
}

/* Records and releases a successful answer. Returns false for a failed one. */
static bool record(struct scale *scale, const char *action, const json_t *member,
                   struct ctl_answer *answer)
{
    if (!answer->ok)
        return false;
    json_decref(answer->json);
    answer->json = NULL;
    json_t *names = json_object_get(scale->result, action), *name = json_object_get(member, "name");
    for (size_t i = 0; i < json_array_size(names); i++) {
        if (json_equal(json_array_get(names, i), name))
            return true;
    }
    (void)json_array_append(names, name);
    return true;
}

/* A scale-down that was abandoned leaves drained nodes behind. */
static struct ctl_answer undrain_remaining(struct scale *scale, const json_t *members)
{
    struct ctl_answer answer = {.ok = true};
    for (size_t i = 0; i < json_array_size(members); i++) {
        const json_t *member = json_array_get(members, i);
        const long ordinal = ordinal_of(scale, member);
        if (ordinal < 0 || ordinal >= scale->count ||
            !json_is_true(json_object_get(member, "draining")))
            continue;
        answer = ctl_undrain_node(scale->ctl, print_text(member, "name"));
        if (!record(scale, "undrained", member, &answer))
            break;
    }
    return answer;
}

/* Fails before the first drain, if a later one would be rejected. */
static struct ctl_answer check_remaining(struct scale *scale, const json_t *members)
{
    struct ctl_answer settings = ctl_get(scale->ctl, "/v1/cluster/settings");
    if (!settings.ok)
        return settings;
    const long long replicas = print_integer(settings.json, "replicas");
    const long long needed = replicas > SCALE_NODES_MIN ? replicas : SCALE_NODES_MIN;
    long long running = 0;
    json_decref(settings.json);
    for (size_t i = 0; i < json_array_size(members); i++) {
        const json_t *member = json_array_get(members, i);
        running += ordinal_of(scale, member) < scale->count &&
                   strcmp(print_text(member, "state"), "alive") == 0;
    }
    if (running >= needed)
        return (struct ctl_answer){.ok = true};
    char detail[DETAIL_BYTES];
    (void)snprintf(
        detail, sizeof detail,
        "only %lld running node%s would remain, and the ranges need %lld: start the nodes "
        "that are down, or keep more",
        COUNTED(running), needed);
    return refuse(scale, detail);
}

static struct ctl_answer drain_surplus(struct scale *scale, const json_t *members)
{
    const json_t *member = next_surplus(scale, members, NULL);
    struct ctl_answer answer = {.ok = true};
    if (member != NULL)
        answer = check_remaining(scale, members);
    if (answer.ok)
        answer = undrain_remaining(scale, members);
    for (; answer.ok && member != NULL; member = next_surplus(scale, members, member)) {
        answer = ctl_drain_node(scale->ctl, print_text(member, "name"), false, true);
        (void)record(scale, "drained", member, &answer);
    }
    return answer;
}

static struct ctl_answer remove_surplus(struct scale *scale, const json_t *members)
{
    struct ctl_answer answer = undrain_remaining(scale, members);
    for (const json_t *member = next_surplus(scale, members, NULL); answer.ok && member != NULL;
         member = next_surplus(scale, members, member)) {
        answer = ctl_remove_node(scale->ctl, print_text(member, "name"));
        /* The list may come from a node that has not applied an earlier removal yet. */
        answer.ok |= has_code(&answer, "unknown_node");
        (void)record(scale, "removed", member, &answer);
    }
    return answer;
}

static bool has_members(const struct scale *scale, const json_t *members)
{
    for (size_t i = 0; i < json_array_size(members); i++) {
        if (ordinal_of(scale, json_array_get(members, i)) >= 0)
            return true;
    }
    return false;
}

static struct ctl_answer attempt(struct scale *scale, scale_step *step)
{
    const struct ctl_answer cluster = ctl_get(scale->ctl, "/v1/cluster");
    if (!cluster.ok)
        return cluster;
    const json_t *members = json_object_get(cluster.json, "members");
    const struct ctl_answer answer =
        has_members(scale, members)
            ? step(scale, members)
            : refuse(scale, "no node is named SET-NUMBER; `cairnctl members` lists the names");
    json_decref(cluster.json);
    return answer;
}

/* No request of this command is malformed, unless the port expects a TLS handshake. */
static bool speaks_other_scheme(const struct ctl_answer *answer)
{
    return has_code(answer, "malformed_request") ||
           (answer->status == 0 &&
            strstr(print_text(answer->json, "detail"), HTTP_NOT_HTTPS) != NULL);
}

/* Returns true if the failure may pass without an operator. */
static bool is_transient(const struct scale *scale, const struct ctl_answer *answer)
{
    if (scale->other_scheme > 0)
        return scale->other_scheme < OTHER_SCHEME_ATTEMPTS;
    return !scale->refused &&
           (answer->status == 0 || answer->status >= 500 || has_code(answer, "node_alive"));
}

static void show_result(const json_t *result)
{
    static const char *const actions[] = {"undrained", "drained", "removed"};
    bool changed = false;
    for (size_t i = 0; i < sizeof actions / sizeof actions[0]; i++) {
        const json_t *names = json_object_get(result, actions[i]);
        if (json_array_size(names) == 0)
            continue;
        changed = true;
        (void)printf("%s: ", actions[i]);
        print_list(stdout, names);
        (void)fputc('\n', stdout);
    }
    if (!changed)
        (void)puts("nothing to do");
}

/* Prints the reason if it differs from the previous one. */
static void show_waiting(const struct ctl_answer *answer, char shown[DETAIL_BYTES])
{
    const char *reason = has_code(answer, "node_alive") ? "a surplus node is still running"
                                                        : print_text(answer->json, "detail");
    if (strncmp(reason, shown, DETAIL_BYTES - 1) == 0)
        return;
    (void)snprintf(shown, DETAIL_BYTES, "%s", reason);
    (void)fputs("waiting: ", stderr);
    print_clean(stderr, reason);
    (void)fputc('\n', stderr);
}

static struct ctl_answer repeat(struct scale *scale, scale_step *step, bool wait)
{
    const struct timespec second = {.tv_sec = 1};
    char shown[DETAIL_BYTES] = "";
    for (;; (void)nanosleep(&second, NULL)) {
        const struct ctl_answer answer = attempt(scale, step);
        if (answer.ok)
            return (struct ctl_answer){.ok = true, .json = json_incref(scale->result)};
        scale->other_scheme = speaks_other_scheme(&answer) ? scale->other_scheme + 1 : 0;
        if (!wait || !is_transient(scale, &answer))
            return answer;
        show_waiting(&answer, shown);
        json_decref(answer.json);
    }
}

static int run(struct ctl *ctl, const struct ctl_arguments *arguments, scale_step *step)
{
    struct scale scale = {
        .ctl = ctl,
        .set = arguments->words[0],
        .count = parse_number(arguments->words[1]),
        .result = json_pack("{s:[], s:[], s:[]}", "undrained", "drained", "removed"),
    };
    struct ctl_answer answer;
    if (scale.result == NULL)
        answer = ctl_problem("out of memory");
    else if (scale.count < SCALE_NODES_MIN || scale.count > NODES_MAX)
        answer = ctl_problem("COUNT must be from 3 to 64: fewer nodes do not survive a failure");
    else
        answer = repeat(&scale, step, arguments->wait);
    json_decref(scale.result);
    return ctl_finish(ctl, &answer, show_result);
}

int ctl_prepare_scale(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    return run(ctl, arguments, drain_surplus);
}

int ctl_finish_scale(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    return run(ctl, arguments, remove_surplus);
}
