#include "node/ctl/amend.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "node/hunts/hunt_json.h"

/* Publishing a competing version can take five seconds, so the tries span about six. */
#define TRIES    20
#define RETRY_NS 300000000L

#define ALLOW_MISSING "?allow_missing=true"

static struct ctl_answer publish(struct ctl *ctl, const char *target,
                                 const struct ctl_answer *current)
{
    char put_target[CTL_TARGET_BYTES + sizeof ALLOW_MISSING];
    (void)snprintf(put_target, sizeof put_target, "%s" ALLOW_MISSING, target);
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

static struct ctl_answer try_change(struct ctl *ctl, const char *target, ctl_change *change,
                                    const void *context)
{
    const struct ctl_answer current = ctl_get(ctl, target);
    if (!current.ok)
        return current;
    const char *refusal = change(current.json, context);
    const struct ctl_answer answer =
        refusal != NULL ? ctl_problem(refusal) : publish(ctl, target, &current);
    json_decref(current.json);
    return answer;
}

static bool lost_race(const struct ctl_answer *answer)
{
    return answer->status == 409 || answer->status == 412;
}

struct ctl_answer ctl_amend(struct ctl *ctl, const char *hunt, ctl_change *change,
                            const void *context)
{
    char target[CTL_TARGET_BYTES];
    if (!ctl_target(target, "/v1/hunts/{}", (const char *const[]){hunt, NULL}))
        return ctl_problem("the hunt's id is too long");
    struct ctl_answer answer = try_change(ctl, target, change, context);
    for (int tries = 1; lost_race(&answer) && tries < TRIES; tries++) {
        json_decref(answer.json);
        (void)nanosleep(&(struct timespec){.tv_nsec = RETRY_NS}, NULL);
        answer = try_change(ctl, target, change, context);
    }
    return answer;
}
