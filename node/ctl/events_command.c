/* The `events` command: a hunt's event feed, one line per event. */
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "node/ctl/commands.h"
#include "node/ctl/print.h"
#include "node/ctl/stamp_text.h"
#include "node/hunts/event_cursor.h"

/* The interval between polls, as that of a node's streams. */
#define PAUSE_NS 250000000

static volatile sig_atomic_t interrupted;

static void on_interrupt(int number)
{
    (void)number;
    interrupted = 1;
}

/* "2026-12-17 18:04:13.924517  found     gate (Harbour gate) +10  Anna" */
static void show_event(const json_t *event)
{
    char time[STAMP_TEXT_BYTES], elapsed[DURATION_TEXT_BYTES];
    const json_t *points = json_object_get(event, "points");
    const char *name = print_text(event, "name");
    const char *reason = print_text(event, "reason");
    stamp_text(time, strtoull(print_text(event, "hlc"), NULL, 10));
    (void)printf("%s  %-8s  ", time, print_outcome(event, "type"));
    if (strcmp(print_text(event, "type"), "erased") == 0)
        (void)fputs("replacement id", stdout);
    /* An event has at most one of the two. */
    print_treasure(stdout, event);
    print_clean(stdout, print_text(event, "key"));
    if (points != NULL)
        (void)printf(" %+lld", (long long)json_integer_value(points));
    if (json_object_get(event, "elapsed_ms") != NULL)
        (void)printf(" in %s", duration_text(elapsed, print_integer(event, "elapsed_ms")));
    (void)fputs("  ", stdout);
    print_clean(stdout, name[0] != '\0' ? name : print_text(event, "player"));
    if (reason[0] != '\0')
        (void)fputs(": ", stdout);
    print_clean(stdout, reason);
    (void)fputc('\n', stdout);
}

static void show_events(const json_t *page)
{
    const json_t *events = json_object_get(page, "events");
    for (size_t i = 0; i < json_array_size(events); i++)
        show_event(json_array_get(events, i));
}

/* Prints the page, and writes the target of the next one. Returns false when it is time to stop. */
static bool show_and_advance(const struct ctl *ctl, struct ctl_answer *answer, const char *path,
                             char *target, int *ret_code)
{
    const struct timespec pause = {.tv_nsec = PAUSE_NS};
    const bool empty = json_array_size(json_object_get(answer->json, "events")) == 0;
    const bool more = json_object_get(answer->json, "more") != NULL;
    const char *cursor = print_text(answer->json, "next_cursor");
    (void)snprintf(target, CTL_TARGET_BYTES + EVENT_CURSOR_BYTES,
                   "%s?limit=1000&cursor=%s&long_cursors=true", path, cursor);
    const bool ok = answer->ok;
    if (ok && empty)
        json_decref(answer->json);
    else
        *ret_code = ctl_finish(ctl, answer, show_events);
    (void)fflush(stdout);
    if (ok && !more)
        (void)nanosleep(&pause, NULL); /* a signal interrupts it */
    return ok && interrupted == 0;
}

int ctl_events(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    char path[CTL_TARGET_BYTES], target[CTL_TARGET_BYTES + EVENT_CURSOR_BYTES];
    struct ctl_answer answer = {0};
    if (!ctl_target(path, "/v1/hunts/{}/events", arguments->words)) {
        answer = ctl_problem("the arguments are too long");
        return ctl_finish(ctl, &answer, show_events);
    }
    (void)snprintf(target, sizeof target, "%s?cursor=latest&limit=%u", path,
                   arguments->limit > 0 ? arguments->limit : 50);
    answer = ctl_get(ctl, target);
    if (!arguments->follow)
        return ctl_finish(ctl, &answer, show_events);
    const struct sigaction interrupt = {.sa_handler = on_interrupt};
    (void)sigaction(SIGINT, &interrupt, NULL);
    int code = 0;
    while (show_and_advance(ctl, &answer, path, target, &code))
        answer = ctl_get(ctl, target);
    return code;
}
