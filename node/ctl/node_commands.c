/* The `drain`, `undrain` and `remove` commands. */
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "node/base/plural.h"
#include "node/ctl/commands.h"
#include "node/ctl/print.h"

/* How long to tolerate failures while nodes are busy or holding an election. */
#define TIMEOUT_S 30

static void show_done(const json_t *object)
{
    const char *key;
    json_t *value;
    /* jansson iterates only over mutable objects, although it changes nothing. */
    json_object_foreach((json_t *)(uintptr_t)object, key, value)
    {
        const json_t *list = json_pack("[O]", value);
        print_clean(stdout, key);
        (void)fputs(": ", stdout);
        print_list(stdout, json_is_array(value) ? value : list);
        (void)fputc('\n', stdout);
        json_decref((json_t *)(uintptr_t)list);
    }
}

static struct ctl_answer change_node(struct ctl *ctl, const char *method, const char *pattern,
                                     const char *name)
{
    char target[CTL_TARGET_BYTES];
    const char *const words[] = {name, NULL};
    return ctl_target(target, pattern, words)
               ? ctl_send(ctl, &(struct ctl_request){.method = method, .target = target})
               : ctl_problem("the node's name is too long");
}

/* --- Draining --------------------------------------------------------------------------------- */

static const json_t *find_member(const json_t *cluster, const char *name)
{
    size_t i;
    json_t *member;
    json_array_foreach(json_object_get(cluster, "members"), i, member)
    {
        if (strcmp(print_text(member, "name"), name) == 0)
            return member;
    }
    return NULL;
}

/* Prints the counts only if they have changed. */
static void show_progress(const struct ctl *ctl, const json_t *member, long long shown[2])
{
    const long long leads = print_integer(member, "leads"),
                    holds = print_integer(member, "replicas");
    if (ctl->json || (leads == shown[0] && holds == shown[1]))
        return;
    shown[0] = leads;
    shown[1] = holds;
    print_clean(stdout, print_text(member, "name"));
    (void)printf(" leads %lld range%s and holds %lld\n", COUNTED(leads), holds);
    (void)fflush(stdout);
}

static void show_drained(const json_t *member)
{
    print_clean(stdout, print_text(member, "name"));
    (void)puts(print_integer(member, "replicas") > 0 ? " leads no ranges, and can be stopped"
                                                     : " is empty, and can be stopped");
}

/* Polls until the node can be stopped. The connected node may see the drain slightly late. */
static struct ctl_answer wait_drained(struct ctl *ctl, const char *name)
{
    const struct timespec second = {.tv_sec = 1};
    long long shown[2] = {-1, -1};
    bool began = false;
    for (uint32_t waited_s = 0;; (void)nanosleep(&second, NULL)) {
        struct ctl_answer answer = ctl_get(ctl, "/v1/cluster");
        const json_t *member = answer.ok ? find_member(answer.json, name) : NULL;
        const bool drains = json_is_true(json_object_get(member, "draining"));
        waited_s = drains ? 0 : waited_s + 1;
        began |= drains;
        if (!answer.ok && waited_s >= TIMEOUT_S)
            return answer;
        struct ctl_answer end = {0};
        if (answer.ok && !drains && (began || waited_s >= TIMEOUT_S))
            end = ctl_problem("the node is not draining: the drain was cancelled");
        else if (drains)
            show_progress(ctl, member, shown);
        if (json_is_true(json_object_get(member, "drained")))
            end = (struct ctl_answer){
                .ok = true, .status = 200, .json = json_incref((json_t *)(uintptr_t)member)};
        json_decref(answer.json);
        if (end.json != NULL)
            return end;
    }
}

struct ctl_answer ctl_drain_node(struct ctl *ctl, const char *name, bool force, bool wait)
{
    const struct ctl_answer answer = change_node(
        ctl, "POST", force ? "/v1/cluster/nodes/{}/drain?force=true" : "/v1/cluster/nodes/{}/drain",
        name);
    if (!wait || !answer.ok)
        return answer;
    json_decref(answer.json);
    return wait_drained(ctl, name);
}

struct ctl_answer ctl_undrain_node(struct ctl *ctl, const char *name)
{
    return change_node(ctl, "DELETE", "/v1/cluster/nodes/{}/drain", name);
}

struct ctl_answer ctl_remove_node(struct ctl *ctl, const char *name)
{
    return change_node(ctl, "DELETE", "/v1/cluster/nodes/{}", name);
}

/* --- Commands --------------------------------------------------------------------------------- */

int ctl_drain(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    struct ctl_answer answer =
        ctl_drain_node(ctl, arguments->words[0], arguments->force, arguments->wait);
    return ctl_finish(ctl, &answer, arguments->wait ? show_drained : show_done);
}

int ctl_undrain(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    struct ctl_answer answer = ctl_undrain_node(ctl, arguments->words[0]);
    return ctl_finish(ctl, &answer, show_done);
}

int ctl_remove(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    struct ctl_answer answer = ctl_remove_node(ctl, arguments->words[0]);
    return ctl_finish(ctl, &answer, show_done);
}
