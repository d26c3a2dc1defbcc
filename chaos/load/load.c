#include "chaos/load/load.h"

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <event2/event.h>

#include "chaos/load/load_internal.h"
#include "chaos/load/load_print.h"
#include "chaos/load/load_roster.h"
#include "chaos/load/load_setup.h"
#include "cluster/base/check.h"
#include "node/base/clock.h"
#include "node/base/loop.h"

/* Sampling interval for the generator's own scheduling lag. */
#define TICK_US UINT64_C(10000)

/* The run's timers and signal handlers. */
struct watch {
    struct event *end;
    struct event *second;
    struct event *tick;
    uint64_t tick_us; /* when the next tick is due */
    struct event *interrupt;
    struct event *terminate;
    uint64_t acknowledged; /* at the last progress line */
};

struct load_run {
    struct load load;
    struct watch watch;
};

void load_arm(struct event *timer, uint64_t wait_us)
{
    const struct timeval wait = loop_timeval(wait_us);
    (void)evtimer_add(timer, &wait);
}

static void on_due(evutil_socket_t fd, short what, void *context)
{
    (void)fd;
    (void)what;
    load_pump(context);
}

static void on_end(evutil_socket_t fd, short what, void *context)
{
    struct load_run *run = context;
    (void)fd;
    (void)what;
    load_give_up(&run->load);
}

/* Stops starting requests. Those in flight still get the grace period. */
static void on_signal(evutil_socket_t fd, short what, void *context)
{
    struct load_run *run = context;
    struct load *load = &run->load;
    (void)fd;
    (void)what;
    const uint64_t now = clock_monotonic_us();
    if (load->end_us > now)
        load->end_us = now;
    load->planned = load->begun;
    load_arm(run->watch.end, LOAD_GRACE_US);
    load_pump(load);
}

static void on_second(evutil_socket_t fd, short what, void *context)
{
    struct load_run *run = context;
    struct load_report *report = run->load.report;
    (void)fd;
    (void)what;
    if (run->load.options->each_second)
        load_print_second(stdout, report, clock_monotonic_us() - run->load.start_us);
    if (!run->load.options->shows_progress)
        return;
    const double p99_ms = (double)histogram_quantile_us(&report->latency, 990) / 1000;
    (void)fprintf(stderr, "\r%4llu s: %llu sent, %llu acknowledged, %llu/s, p99 %.1f ms\033[K",
                  (unsigned long long)((clock_monotonic_us() - run->load.start_us) / 1000000),
                  (unsigned long long)report->claims, (unsigned long long)report->acknowledged,
                  (unsigned long long)(report->acknowledged - run->watch.acknowledged), p99_ms);
    run->watch.acknowledged = report->acknowledged;
}

/* Each tick is measured from its own due time, like a claim, so a long stall counts in full. */
static void on_tick(evutil_socket_t fd, short what, void *context)
{
    struct load_run *run = context;
    struct watch *watch = &run->watch;
    const uint64_t now = clock_monotonic_us();
    (void)fd;
    (void)what;
    for (; watch->tick_us <= now; watch->tick_us += TICK_US)
        histogram_add(&run->load.report->lateness, now - watch->tick_us, 1);
    load_arm(watch->tick, watch->tick_us - now);
}

static enum status watch_init(struct load_run *run)
{
    struct load *load = &run->load;
    struct watch *watch = &run->watch;
    load->due_timer = evtimer_new(load->base, on_due, load);
    watch->end = evtimer_new(load->base, on_end, run);
    watch->second = event_new(load->base, -1, EV_PERSIST, on_second, run);
    watch->tick = evtimer_new(load->base, on_tick, run);
    watch->interrupt = evsignal_new(load->base, SIGINT, on_signal, run);
    watch->terminate = evsignal_new(load->base, SIGTERM, on_signal, run);
    const bool ok = load->due_timer != NULL && watch->end != NULL && watch->second != NULL &&
                    watch->tick != NULL && watch->interrupt != NULL && watch->terminate != NULL &&
                    evsignal_add(watch->interrupt, NULL) == 0 &&
                    evsignal_add(watch->terminate, NULL) == 0;
    return ok ? STATUS_OK : STATUS_NO_MEMORY;
}

static void watch_fini(struct load_run *run)
{
    struct event *events[] = {run->load.due_timer, run->watch.end,       run->watch.second,
                              run->watch.tick,     run->watch.interrupt, run->watch.terminate};
    for (size_t i = 0; i < sizeof events / sizeof events[0]; i++) {
        if (events[i] != NULL)
            event_free(events[i]);
    }
}

/* Uses microsecond timers, because a late send would be counted as latency. */
static struct event_base *base_new(void)
{
    struct event_config *config = event_config_new();
    if (config == NULL)
        return NULL;
    (void)event_config_set_flag(config, EVENT_BASE_FLAG_NOLOCK);
    (void)event_config_set_flag(config, EVENT_BASE_FLAG_PRECISE_TIMER);
    struct event_base *base = event_base_new_with_config(config);
    event_config_free(config);
    return base;
}

/* With routing, all players of a request belong to one range. */
static enum status begin_players(struct load *load)
{
    const struct load_options *options = load->options;
    struct load_players *players = &load->players;
    const enum status status =
        load_players_begin(players, options->routes ? load->route.leaders.ranges : 1);
    for (uint32_t i = 0; status == STATUS_OK && i < players->ranges; i++) {
        const uint64_t count = players->pools[i].count;
        if (count > 0 && count * ACTIONS_PER_PLAYER_MAX < options->batch) {
            load_problem(
                load->report,
                "range %u has too few players for batches of %u claims; increase --players", i,
                options->batch);
            return STATUS_INVALID;
        }
    }
    return status;
}

static void on_leaders(void *context)
{
    load_upstreams_redistribute(context);
    load_pump(context);
}

static enum status open_record(struct load *load)
{
    if (load->options->record == NULL)
        return STATUS_OK;
    load->record = fopen(load->options->record, "we");
    if (load->record != NULL)
        return STATUS_OK;
    load_problem(load->report, "%s: %s", load->options->record, strerror(errno));
    return STATUS_IO;
}

static enum status close_record(struct load *load)
{
    if (load->record == NULL)
        return STATUS_OK;
    const bool failed = ferror(load->record) != 0;
    const bool closed = fclose(load->record) == 0;
    load->record = NULL;
    if (!failed && closed && json_text_ok(&load->wire.text))
        return STATUS_OK;
    load->report->problem[0] = '\0';
    load_problem(load->report, "cannot write %s", load->options->record);
    return STATUS_IO;
}

/* A request proves that the server has accepted the connection; connect() alone does not. */
static enum status connect_lanes(struct load *load)
{
    static const struct http_call call = {.method = "GET", .target = "/healthz"};
    for (uint32_t i = 0; i < load->options->connections; i++) {
        const struct load_lane *lane = &load->lanes[i];
        struct http_response response;
        http_client_wait(lane->client, &call, &response);
        if (response.failure != HTTP_FAILURE_NONE) {
            load_problem_answer(load->report, lane->url->text, call.target, &response);
            return STATUS_INVALID;
        }
    }
    return STATUS_OK;
}

static enum status prepare_players(struct load *load)
{
    const struct load_options *options = load->options;
    struct load_players *players = &load->players;
    enum status status = load_players_init(players, &load->hunt, options->players, options->seed);
    players->once = options->once;
    if (status == STATUS_OK && options->roster != NULL)
        status = load_roster_read(&load->roster, options->roster, players, load->report);
    if (status == STATUS_OK && options->finishes)
        status =
            load_pace_init(&players->pace, players->count, load->hunt.definition->treasure_count,
                           INT64_C(1000) * options->seconds);
    if (status == STATUS_OK && options->resumes)
        status = load_setup_players(players, options, load->base, load->report);
    return status;
}

static enum status prepare(struct load_run *run)
{
    struct load *load = &run->load;
    const struct load_options *options = load->options;
    struct rng rng;
    load->base = base_new();
    if (load->base == NULL)
        return STATUS_NO_MEMORY;
    enum status status = load_setup_hunt(&load->hunt, options, load->base, load->report);
    if (status != STATUS_OK)
        return status;
    rng_init(&rng, options->seed);
    load_hunt_find_empty(&load->hunt, &rng);
    status = prepare_players(load);
    if (status == STATUS_OK && options->routes)
        status = load_route_init(&load->route, options, load->base, load->report);
    if (status == STATUS_OK)
        status = begin_players(load);
    if (status == STATUS_OK)
        status = open_record(load);
    if (status == STATUS_OK)
        status = load_requests_init(load);
    if (status == STATUS_OK && options->connects)
        status = connect_lanes(load);
    return status == STATUS_OK ? watch_init(run) : status;
}

static void play(struct load_run *run)
{
    static const struct timeval second = {.tv_sec = 1};
    struct load *load = &run->load;
    const struct load_options *options = load->options;
    const uint64_t planned_us = (uint64_t)options->seconds * 1000000;
    const uint64_t requests = options->rate * options->seconds / options->batch;
    load->planned = options->rate == 0 ? UINT64_MAX : requests > 0 ? requests : 1;
    if (options->once)
        load->planned = options->players / options->batch;
    struct clock clock = {.offset_us = 0};
    struct clock_reading now;
    clock_read(&clock, &now);
    load->start_us = now.monotonic_us;
    load->end_us = load->start_us + planned_us;
    load->wall_offset_us =
        (uint64_t)(now.wall_us + options->clock_offset_ms * 1000) - now.monotonic_us;
    load->players.pace.start_ms = (int64_t)((load->start_us + load->wall_offset_us) / 1000);
    load_arm(run->watch.end, planned_us + LOAD_GRACE_US);
    run->watch.tick_us = load->start_us + TICK_US;
    load_arm(run->watch.tick, TICK_US);
    (void)event_add(run->watch.second, &second);
    if (options->routes)
        load_route_follow(&load->route, on_leaders, load);
    load_pump(load);
    CHECK(event_base_dispatch(load->base) >= 0);
    if (options->shows_progress)
        (void)fputs("\r\033[K", stderr);

    struct load_report *report = load->report;
    const uint64_t until = load->last_answer_us > (options->once ? load->start_us : load->end_us)
                               ? load->last_answer_us
                               : load->end_us;
    report->elapsed_us = until - load->start_us;
    if (options->rate != 0)
        report->unsent = (load->planned - load->reads_begun) * options->batch - report->claims;
}

enum status load_run(const struct load_options *options, struct load_report *ret_report)
{
    CHECK(options->targets_count > 0 && options->connections > 0 && options->batch > 0);
    CHECK((uint64_t)options->players * ACTIONS_PER_PLAYER_MAX >= options->batch);
    *ret_report = (struct load_report){0};
    struct load_run *run = calloc(1, sizeof *run);
    if (run == NULL)
        return STATUS_NO_MEMORY;
    run->load.options = options;
    run->load.report = ret_report;
    enum status status = prepare(run);
    if (status == STATUS_OK)
        play(run);
    const enum status closed = close_record(&run->load);
    if (status == STATUS_OK)
        status = closed;
    if (status == STATUS_NO_MEMORY)
        load_problem(ret_report, "out of memory");
    watch_fini(run);
    load_requests_fini(&run->load);
    load_route_fini(&run->load.route);
    load_players_fini(&run->load.players);
    json_decref(run->load.roster);
    load_hunt_fini(&run->load.hunt);
    load_wire_fini(&run->load.wire);
    if (run->load.base != NULL)
        event_base_free(run->load.base);
    free(run);
    return status;
}
