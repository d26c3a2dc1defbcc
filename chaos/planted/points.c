#include "chaos/planted/points.h"

#include <signal.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const char *const names[POINTS] = {
    [BEFORE_APPEND] = "before-append",       [AFTER_APPEND] = "after-append",
    [BEFORE_SYNC] = "before-sync",           [AFTER_SYNC] = "after-sync",
    [BEFORE_COMMIT] = "before-commit",       [AFTER_COMMIT] = "after-commit",
    [BEFORE_APPLY] = "before-apply",         [AFTER_APPLY] = "after-apply",
    [BEFORE_ANSWER] = "before-answer",       [AFTER_ANSWER] = "after-answer",
    [BEFORE_SNAPSHOT] = "before-snapshot",   [AFTER_SNAPSHOT] = "after-snapshot",
    [BEFORE_CLOSE] = "before-close",         [AFTER_CLOSE] = "after-close",
    [BEFORE_SETTLE] = "before-settle",       [AFTER_SETTLE] = "after-settle",
    [BEFORE_HAND_OVER] = "before-hand-over", [AFTER_HAND_OVER] = "after-hand-over",
};

/* The selected point (POINTS: none), and the passes left before the crash. */
static enum point chosen = POINTS;
static atomic_long left;

/* Runs before any other thread starts. */
__attribute__((constructor)) static void choose(void)
{
    const char *wanted = getenv("CAIRN_CRASH");
    const char *colon = wanted != NULL ? strchr(wanted, ':') : NULL;
    if (colon == NULL)
        return;
    for (enum point point = 0; point < POINTS; point++) {
        if (strlen(names[point]) == (size_t)(colon - wanted) &&
            strncmp(names[point], wanted, strlen(names[point])) == 0)
            chosen = point;
    }
    atomic_store(&left, strtol(colon + 1, NULL, 10));
    if (chosen == POINTS) {
        (void)fprintf(stderr, "planted: unknown crash point in CAIRN_CRASH=%s\n", wanted);
        exit(EXIT_FAILURE);
    }
}

bool point_is_selected(enum point point)
{
    return point == chosen;
}

void point_reached(enum point point)
{
    if (point != chosen || atomic_fetch_sub(&left, 1) != 1)
        return;
    (void)fprintf(stderr, "planted: dies %s\n", names[point]);
    (void)raise(SIGKILL);
}
