/* The `watch` command: the status, refreshed every second, with the node's traffic. */
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/ioctl.h>
#include <time.h>
#include <unistd.h>

#include "cluster/base/check.h"
#include "node/base/plural.h"
#include "node/ctl/commands.h"
#include "node/ctl/print.h"
#include "node/ctl/screen.h"
#include "node/ctl/traffic.h"

static volatile sig_atomic_t interrupted, continued;

static void on_interrupt(int number)
{
    (void)number;
    interrupted = 1;
}

/* After Ctrl-Z, the shell has written to the terminal. */
static void on_continue(int number)
{
    (void)number;
    continued = 1;
}

/* --- Requests --------------------------------------------------------------------------------- */

/* Returns false if the metrics are unavailable. */
static bool fetch_traffic(struct ctl *ctl, struct traffic *ret_traffic)
{
    struct http_response response;
    http_client_wait(
        ctl->client,
        &(struct http_call){.method = "GET", .target = "/metrics", .token = ctl->token}, &response);
    return response.failure == HTTP_FAILURE_NONE && response.status == 200 &&
           traffic_read(ret_traffic, response.body);
}

static void set(json_t *object, const char *key, json_t *value)
{
    CHECK(json_object_set_new(object, key, value) == 0);
}

/* Omits values that are not known yet. */
static json_t *describe(const struct traffic *before, const struct traffic *now)
{
    struct traffic_rates rates;
    json_t *traffic = json_object();
    set(traffic, "lag_s", json_real(now->lag_s));
    set(traffic, "lag_epochs", json_integer((json_int_t)now->lag_epochs));
    if (before->bucket_count == 0 || !traffic_compare(before, now, &rates))
        return traffic;
    set(traffic, "claims_per_s", json_real(rates.claims_per_s));
    if (rates.timed) {
        set(traffic, "p50_ms", json_real(rates.p50_s * 1000));
        set(traffic, "p99_ms", json_real(rates.p99_s * 1000));
    }
    return traffic;
}

/* Returns the status with the traffic since the same node's last scrape, and updates `history`. */
static struct ctl_answer fetch_status(struct ctl *ctl, struct traffic_history *history)
{
    struct traffic now;
    struct ctl_answer answer = ctl_get_status(ctl);
    if (answer.ok && fetch_traffic(ctl, &now)) {
        const struct traffic before = traffic_record(history, &now);
        set(answer.json, "traffic", describe(&before, &now));
    }
    return answer;
}

/* --- Output ----------------------------------------------------------------------------------- */

/* "claims   812/s here, p50 1.4 ms, p99 12 ms" */
static void show_claims(const json_t *traffic)
{
    if (json_object_get(traffic, "claims_per_s") == NULL) {
        (void)puts("claims   measuring");
        return;
    }
    (void)printf("claims   %.0f/s here", print_number(traffic, "claims_per_s"));
    if (json_object_get(traffic, "p50_ms") != NULL)
        (void)printf(", p50 %.3g ms, p99 %.3g ms", print_number(traffic, "p50_ms"),
                     print_number(traffic, "p99_ms"));
    (void)fputc('\n', stdout);
}

static void show(const json_t *status)
{
    const json_t *traffic = json_object_get(status, "traffic");
    if (traffic != NULL) {
        const double epochs = print_number(traffic, "lag_epochs");
        show_claims(traffic);
        (void)printf("lag      boards %.0f s, winners %.0f epoch%s\n",
                     print_number(traffic, "lag_s"), COUNTED(epochs));
    }
    ctl_show_status(status);
}

/* Renders the result or error into a string, which the caller frees. Returns NULL if out of memory.
 * glibc allows reassigning stdout and stderr. */
static char *draw(struct ctl *ctl, struct ctl_answer *answer, int *ret_code)
{
    char *text = NULL;
    size_t bytes = 0;
    FILE *const out = stdout, *const error = stderr;
    FILE *drawing = open_memstream(&text, &bytes);
    if (drawing == NULL)
        return NULL;
    stdout = drawing;
    stderr = drawing;
    *ret_code = ctl_finish(ctl, answer, show);
    stdout = out;
    stderr = error;
    return fclose(drawing) == 0 ? text : NULL;
}

static struct screen_size measure(void)
{
    struct winsize size;
    if (ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) != 0 || size.ws_row == 0 || size.ws_col == 0)
        return (struct screen_size){24, 80};
    return (struct screen_size){size.ws_row, size.ws_col};
}

static int paint(struct ctl *ctl, struct screen *screen, struct ctl_answer *answer)
{
    int code = EXIT_FAILURE;
    char *text = draw(ctl, answer, &code);
    if (continued != 0)
        screen_invalidate(screen);
    continued = 0;
    if (text != NULL)
        screen_show(screen, stdout, measure(), text);
    free(text);
    return code;
}

int ctl_watch(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    const struct timespec second = {.tv_sec = 1};
    const bool paints = !ctl->json && isatty(STDOUT_FILENO) != 0;
    const struct sigaction interrupt = {.sa_handler = on_interrupt};
    const struct sigaction resume = {.sa_handler = on_continue, .sa_flags = SA_RESTART};
    struct screen screen = {0};
    struct traffic_history history = {0};
    int code = 0;
    (void)sigaction(SIGINT, &interrupt, NULL);
    (void)sigaction(SIGCONT, &resume, NULL);
    for (uint32_t shown = 0; shown == 0 || shown != arguments->count; shown++) {
        /* A signal interrupts the sleep and ends the loop. */
        if (shown > 0)
            (void)nanosleep(&second, NULL);
        if (interrupted != 0)
            break;
        struct ctl_answer answer = fetch_status(ctl, &history);
        if (shown > 0 && !paints && !ctl->json)
            (void)fputc('\n', stdout);
        code = paints ? paint(ctl, &screen, &answer) : ctl_finish(ctl, &answer, show);
        (void)fflush(stdout);
    }
    screen_invalidate(&screen);
    return code;
}
