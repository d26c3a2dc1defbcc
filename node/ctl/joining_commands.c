/* The `close-joining` and `reopen-joining` commands. They publish the hunt's current version with
 * `join.closed` changed, on condition that nobody else has changed the hunt meanwhile. They go
 * ahead while a range is unavailable, if the cluster's level allows it. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "cluster/values/levels.h"
#include "node/ctl/commands.h"
#include "node/ctl/print.h"
#include "node/hunts/hunt_json.h"

/* Publishing a competing version can take five seconds. */
#define TRIES    20
#define RETRY_NS 300000000L

#define ALLOW_MISSING "?allow_missing=true"

/* Nodes of earlier releases reject the parameter `allow_missing`. */
static bool allows_missing(struct ctl *ctl)
{
    const struct ctl_answer answer = ctl_get(ctl, "/v1/cluster/level");
    const bool allows = answer.ok && print_integer(answer.json, "level") >= LEVEL_VERSIONS;
    json_decref(answer.json);
    return allows;
}

static struct ctl_answer publish(struct ctl *ctl, const char *target,
                                 const struct ctl_answer *current)
{
    char put_target[CTL_TARGET_BYTES + sizeof ALLOW_MISSING];
    (void)snprintf(put_target, sizeof put_target, "%s%s", target,
                   allows_missing(ctl) ? ALLOW_MISSING : "");
    char *text = json_dumps(current->json, JSON_COMPACT | JSON_REAL_PRECISION(HUNT_JSON_DIGITS));
    if (text == NULL)
        return ctl_problem("out of memory");
    const struct ctl_answer answer =
        ctl_send(ctl, &(struct ctl_request){.method = "PUT",
                                            .target = put_target,
                                            .content_type = "application/json",
                                            .body = text,
                                            .body_bytes = strlen(text),
                                            .if_match = current->etag});
    free(text);
    return answer;
}

static struct ctl_answer try_change(struct ctl *ctl, const char *target, bool closed)
{
    struct ctl_answer current = ctl_get(ctl, target);
    if (!current.ok)
        return current;
    json_t *join = json_object_get(current.json, "join");
    struct ctl_answer answer;
    if (join == NULL) {
        answer = ctl_problem("the hunt has no `join`, so players cannot register for it");
    } else {
        if (closed)
            (void)json_object_set_new(join, "closed", json_true());
        else
            (void)json_object_del(join, "closed");
        answer = publish(ctl, target, &current);
    }
    json_decref(current.json);
    return answer;
}

static bool lost_race(const struct ctl_answer *answer)
{
    return answer->status == 409 || answer->status == 412;
}

static void show_joining(const json_t *answer)
{
    const bool closed = json_is_true(json_object_get(answer, "join_closed"));
    print_clean(stdout, print_text(answer, "hunt"));
    (void)printf(": joining is %s in version %lld\n", closed ? "closed" : "open",
                 print_integer(answer, "version"));
    if (closed)
        (void)puts("Add `closed: true` to `join` in your hunt file, or publishing it reopens "
                   "joining.");
    ctl_warn_missing(answer);
}

static int set_closed(struct ctl *ctl, const struct ctl_arguments *arguments, bool closed)
{
    char target[CTL_TARGET_BYTES];
    struct ctl_answer answer = ctl_target(target, "/v1/hunts/{}", arguments->words)
                                   ? try_change(ctl, target, closed)
                                   : ctl_problem("the hunt's id is too long");
    for (int tries = 1; lost_race(&answer) && tries < TRIES; tries++) {
        json_decref(answer.json);
        (void)nanosleep(&(struct timespec){.tv_nsec = RETRY_NS}, NULL);
        answer = try_change(ctl, target, closed);
    }
    if (answer.ok) {
        /* The warning that joining reopens is for those who did not mean it. */
        (void)json_object_del(answer.json, "notes");
        (void)json_object_set_new(answer.json, "join_closed", json_boolean(closed));
    }
    return ctl_finish(ctl, &answer, show_joining);
}

int ctl_close_joining(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    return set_closed(ctl, arguments, true);
}

int ctl_reopen_joining(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    return set_closed(ctl, arguments, false);
}
