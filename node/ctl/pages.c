#include "node/ctl/pages.h"

#include <stdio.h>
#include <string.h>
#include <time.h>

#include "node/ctl/print.h"

/* The delay is short: a node that returns 503 has usually waited seconds for a leader already. */
#define TRIES    20
#define RETRY_NS 300000000L

static struct ctl_answer get_with_retries(struct ctl *ctl, const char *target)
{
    struct ctl_answer answer = ctl_get(ctl, target);
    for (int tries = 1; answer.status == 503 && tries < TRIES; tries++) {
        json_decref(answer.json);
        (void)nanosleep(&(struct timespec){.tv_nsec = RETRY_NS}, NULL);
        answer = ctl_get(ctl, target);
    }
    return answer;
}

struct ctl_answer ctl_read_pages(struct ctl *ctl, const char *pattern, const char *const *words,
                                 ctl_page_fn *on_page, void *context)
{
    char target[CTL_TARGET_BYTES], next[2 * CTL_TARGET_BYTES] = "";
    if (!ctl_target(target, pattern, words))
        return ctl_problem("the arguments are too long");
    const char joint = strchr(target, '?') != NULL ? '&' : '?';
    (void)snprintf(next, sizeof next, "%s%climit=1000", target, joint);
    for (;;) {
        struct ctl_answer answer = get_with_retries(ctl, next);
        const char *cursor = answer.ok ? print_text(answer.json, "next_cursor") : "";
        if (!answer.ok || !on_page(context, answer.json) || cursor[0] == '\0')
            return answer;
        const int used =
            snprintf(next, sizeof next, "%s%climit=1000&cursor=%s", target, joint, cursor);
        json_decref(answer.json);
        if (used < 0 || (size_t)used >= sizeof next)
            return ctl_problem("the node returned a cursor that is too long");
    }
}
