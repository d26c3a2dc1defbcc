#include "chaos/bench/baseline.h"

#include <stdio.h>
#include <stdlib.h>

#include <event2/event.h>
#include <jansson.h>

#include "chaos/bench/baseline_link.h"
#include "chaos/load/load_players.h"
#include "chaos/load/load_print.h"
#include "chaos/load/load_setup.h"
#include "cluster/base/check.h"
#include "node/base/clock.h"
#include "node/base/loop.h"

/* As in cairn-load, claims that are due within this interval are sent together. */
#define GRAIN_US UINT64_C(200)
/* Hash tags, and so hash slots, used per primary. */
#define TAGS 16

/* One primary. In an open loop, the primaries get the requests in turn. */
struct upstream {
    struct baseline_link *idle_first, *idle_last; /* FIFO, so links are used round-robin */
    uint64_t next_request;
    uint32_t tags_count;
    char tags[TAGS][BASELINE_TAG_BYTES];
};

struct baseline {
    const struct baseline_options *options;
    struct load_report *report;
    enum status status;
    struct event_base *base;
    struct load_hunt hunt;
    struct load_players players;
    struct baseline_link_events events;
    struct baseline_link *links;
    struct upstream upstreams[BASELINE_TARGETS_MAX];
    struct event *due_timer, *end_timer, *second_timer;
    uint64_t start_us, end_us, last_answer_us;
    uint64_t wall_offset_us;
    uint64_t planned;   /* requests in total; open loop only */
    uint32_t in_flight; /* claims and reads */
};

/* --- Requests --------------------------------------------------------------------------------- */

static void link_idle(struct baseline *baseline, struct baseline_link *link)
{
    struct upstream *upstream = &baseline->upstreams[link->upstream];
    link->next = NULL;
    if (upstream->idle_first == NULL)
        upstream->idle_first = link;
    else
        upstream->idle_last->next = link;
    upstream->idle_last = link;
}

static void end(struct baseline *baseline, enum status status, const char *why)
{
    if (status != STATUS_OK)
        load_problem(baseline->report, "%s", why);
    if (baseline->status == STATUS_OK)
        baseline->status = status;
    (void)event_base_loopbreak(baseline->base);
}

/* When the upstream's next request is due, or UINT64_MAX if it has sent all. */
static uint64_t next_due_us(const struct baseline *baseline, const struct upstream *upstream,
                            uint64_t now)
{
    const struct baseline_options *options = baseline->options;
    if (options->rate == 0)
        return now < baseline->end_us ? now : UINT64_MAX;
    if (upstream->next_request >= baseline->planned)
        return UINT64_MAX;
    return baseline->start_us + upstream->next_request * options->batch * 1000000 / options->rate;
}

/* Returns false if this request is not a read, or none of the upstream's players is free. */
static bool send_read(struct baseline *baseline, struct baseline_link *link)
{
    struct load_players *players = &baseline->players;
    const struct load_pool *pool = &players->pools[link->upstream];
    const enum load_read read = load_reads_draw(&baseline->options->reads, &players->rng);
    if (read == LOAD_READ_NONE || pool->count == 0)
        return false;
    const uint32_t player = pool->free[rng_below(&players->rng, pool->count)];
    const struct baseline_claim about = {
        .player = players->list[player].id,
        .tag = baseline->upstreams[link->upstream].tags[player % TAGS],
    };
    baseline_link_send(link, read, &about, 1);
    baseline->in_flight++;
    return true;
}

/* Returns false if too few of the upstream's players are free. */
static bool send_request(struct baseline *baseline, struct baseline_link *link, uint64_t due_us)
{
    link->due_us = due_us;
    if (send_read(baseline, link))
        return true;
    const struct upstream *upstream = &baseline->upstreams[link->upstream];
    const uint32_t count = baseline->options->batch;
    const int64_t time_ms = (int64_t)((due_us + baseline->wall_offset_us) / 1000);
    if (!load_players_claim(&baseline->players, link->upstream, link->claims, count, time_ms))
        return false;
    struct baseline_claim claims[BASELINE_BATCH_MAX];
    for (uint32_t i = 0; i < count; i++) {
        const struct load_claim *claim = &link->claims[i];
        claims[i] = (struct baseline_claim){
            .player = baseline->players.list[claim->player].id,
            .seq = claim->seq,
            .place = claim->place,
            .tag = upstream->tags[claim->player % TAGS],
        };
    }
    baseline_link_send(link, LOAD_READ_NONE, claims, count);
    baseline->in_flight += count;
    baseline->report->claims += count;
    return true;
}

/* Sends the requests that are due. Returns when the next one is. */
static uint64_t serve_upstream(struct baseline *baseline, struct upstream *upstream, uint64_t now)
{
    for (;;) {
        const uint64_t due_us = next_due_us(baseline, upstream, now);
        struct baseline_link *link = upstream->idle_first;
        if (due_us > now || link == NULL || !send_request(baseline, link, due_us))
            return due_us;
        upstream->idle_first = link->next;
        upstream->next_request += baseline->options->targets_count;
    }
}

/* An overdue request is waiting for a connection or a player; releasing either calls pump(). */
static void pump(struct baseline *baseline)
{
    const uint64_t now = clock_monotonic_us();
    uint64_t wake_us = UINT64_MAX;
    bool is_done = baseline->in_flight == 0;
    for (uint32_t i = 0; i < baseline->options->targets_count; i++) {
        const uint64_t due_us = serve_upstream(baseline, &baseline->upstreams[i], now);
        is_done = is_done && due_us == UINT64_MAX && baseline->in_flight == 0;
        if (due_us > now && due_us < wake_us)
            wake_us = due_us;
    }
    if (is_done) {
        end(baseline, STATUS_OK, NULL);
    } else if (wake_us != UINT64_MAX && !evtimer_pending(baseline->due_timer, NULL)) {
        const struct timeval wait =
            loop_timeval(wake_us - now > GRAIN_US ? wake_us - now : GRAIN_US);
        (void)evtimer_add(baseline->due_timer, &wait);
    }
}

/* Records the claim in its player's finds, and returns the outcome that it must have had. */
static enum outcome judge(struct load_players *players, const struct load_claim *claim)
{
    if (claim->treasure == LOAD_NO_TREASURE)
        return OUTCOME_NOTHING;
    const uint16_t held = players->list[claim->player].held;
    load_players_learn(players, claim, OUTCOME_FOUND, claim->treasure);
    return players->list[claim->player].held > held ? OUTCOME_FOUND : OUTCOME_ALREADY;
}

/* Returns false if an outcome is wrong. */
static bool check_outcomes(struct baseline *baseline, const struct baseline_link *link)
{
    for (uint32_t i = 0; i < link->claims_count; i++) {
        if (link->outcomes[i] != judge(&baseline->players, &link->claims[i]))
            return false;
        baseline->report->outcomes[link->outcomes[i]]++;
    }
    load_players_release(&baseline->players, link->claims, link->claims_count);
    baseline->report->acknowledged += link->claims_count;
    return true;
}

static void on_answered(void *context, struct baseline_link *link)
{
    struct baseline *baseline = context;
    struct load_report *report = baseline->report;
    const uint64_t now = clock_monotonic_us();
    if (link->read != LOAD_READ_NONE) {
        report->reads++;
        histogram_add(&report->read_latency, now - link->due_us, 1);
    } else if (check_outcomes(baseline, link)) {
        load_report_latency(report, now - link->due_us);
    } else {
        end(baseline, STATUS_INVALID, "received an outcome that does not match the claim");
        return;
    }
    baseline->last_answer_us = now;
    baseline->in_flight -= link->claims_count;
    link_idle(baseline, link);
    pump(baseline);
}

static void on_failed(void *context, const char *why)
{
    end(context, STATUS_IO, why);
}

/* --- Timers ----------------------------------------------------------------------------------- */

static void on_due(evutil_socket_t fd, short what, void *context)
{
    (void)fd;
    (void)what;
    pump(context);
}

static void on_end(evutil_socket_t fd, short what, void *context)
{
    (void)fd;
    (void)what;
    end(context, STATUS_OK, NULL);
}

static void on_second(evutil_socket_t fd, short what, void *context)
{
    const struct baseline *baseline = context;
    (void)fd;
    (void)what;
    load_print_second(stdout, baseline->report, clock_monotonic_us() - baseline->start_us);
}

/* --- A run ------------------------------------------------------------------------------------ */

static enum status read_hunt(struct baseline *baseline)
{
    json_error_t error;
    json_t *page = json_load_file(baseline->options->hunt, 0, &error);
    if (page == NULL) {
        load_problem(baseline->report, "%s: %s", baseline->options->hunt, error.text);
        return STATUS_INVALID;
    }
    const enum status status = load_hunt_from_definition(&baseline->hunt, page);
    json_decref(page);
    if (status == STATUS_INVALID)
        load_problem(baseline->report, "%s has no treasures", baseline->options->hunt);
    return status;
}

/* Finds the first TAGS hash tags that map to the primary's slots. */
static void find_tags(struct upstream *upstream, uint32_t at, uint32_t upstreams)
{
    for (uint32_t i = 0; upstream->tags_count < TAGS; i++) {
        char *tag = upstream->tags[upstream->tags_count];
        (void)snprintf(tag, BASELINE_TAG_BYTES, "r%u", i % 100000);
        if (baseline_redis_slot(tag) * upstreams / BASELINE_SLOTS == at)
            upstream->tags_count++;
    }
}

static enum status open_links(struct baseline *baseline)
{
    const struct baseline_options *options = baseline->options;
    baseline->events = (struct baseline_link_events){on_answered, on_failed, baseline};
    baseline->links = calloc(options->connections, sizeof *baseline->links);
    if (baseline->links == NULL)
        return STATUS_NO_MEMORY;
    for (uint32_t i = 0; i < options->connections; i++) {
        struct baseline_link *link = &baseline->links[i];
        link->events = &baseline->events;
        link->upstream = i % options->targets_count;
        const struct http_url *url = &options->targets[link->upstream];
        const enum status status = baseline_link_open(link, baseline->base, url);
        if (status == STATUS_IO)
            load_problem(baseline->report, "%s: cannot connect", url->text);
        if (status != STATUS_OK)
            return status;
        link_idle(baseline, link);
    }
    return STATUS_OK;
}

static enum status prepare(struct baseline *baseline)
{
    const struct baseline_options *options = baseline->options;
    struct rng rng;
    struct event_config *config = event_config_new();
    if (config != NULL) {
        (void)event_config_set_flag(config, EVENT_BASE_FLAG_NOLOCK);
        (void)event_config_set_flag(config, EVENT_BASE_FLAG_PRECISE_TIMER);
        baseline->base = event_base_new_with_config(config);
        event_config_free(config);
    }
    if (baseline->base == NULL)
        return STATUS_NO_MEMORY;
    baseline->due_timer = evtimer_new(baseline->base, on_due, baseline);
    baseline->end_timer = evtimer_new(baseline->base, on_end, baseline);
    baseline->second_timer = event_new(baseline->base, -1, EV_PERSIST, on_second, baseline);
    if (baseline->due_timer == NULL || baseline->end_timer == NULL ||
        baseline->second_timer == NULL)
        return STATUS_NO_MEMORY;
    enum status status = read_hunt(baseline);
    if (status != STATUS_OK)
        return status;
    rng_init(&rng, options->seed);
    load_hunt_find_empty(&baseline->hunt, &rng);
    status =
        load_players_init(&baseline->players, &baseline->hunt, options->players, options->seed);
    for (uint32_t i = 0; i < options->targets_count; i++) {
        baseline->upstreams[i].next_request = i;
        find_tags(&baseline->upstreams[i], i, options->targets_count);
    }
    if (status == STATUS_OK)
        status = load_players_begin(&baseline->players, options->targets_count);
    return status == STATUS_OK ? open_links(baseline) : status;
}

static void play(struct baseline *baseline)
{
    const struct baseline_options *options = baseline->options;
    const uint64_t planned_us = options->seconds * UINT64_C(1000000);
    const struct timeval end_wait = loop_timeval(planned_us + LOAD_GRACE_US);
    struct clock clock = {.offset_us = 0};
    struct clock_reading now;
    clock_read(&clock, &now);
    baseline->start_us = now.monotonic_us;
    baseline->wall_offset_us = (uint64_t)now.wall_us - now.monotonic_us;
    baseline->end_us = baseline->start_us + planned_us;
    baseline->planned = options->rate * options->seconds / options->batch;
    (void)evtimer_add(baseline->end_timer, &end_wait);
    if (options->each_second)
        (void)event_add(baseline->second_timer, &(struct timeval){.tv_sec = 1});
    pump(baseline);
    CHECK(event_base_dispatch(baseline->base) >= 0);

    struct load_report *report = baseline->report;
    const uint64_t until =
        baseline->last_answer_us > baseline->end_us ? baseline->last_answer_us : baseline->end_us;
    report->elapsed_us = until - baseline->start_us;
    report->unknown = baseline->in_flight;
    if (options->rate != 0)
        report->unsent = (baseline->planned - report->reads) * options->batch - report->claims;
}

static void finish(struct baseline *baseline)
{
    struct event *timers[] = {baseline->due_timer, baseline->end_timer, baseline->second_timer};
    for (uint32_t i = 0; baseline->links != NULL && i < baseline->options->connections; i++)
        baseline_link_close(&baseline->links[i]);
    for (size_t i = 0; i < sizeof timers / sizeof timers[0]; i++) {
        if (timers[i] != NULL)
            event_free(timers[i]);
    }
    free(baseline->links);
    load_players_fini(&baseline->players);
    load_hunt_fini(&baseline->hunt);
    if (baseline->base != NULL)
        event_base_free(baseline->base);
}

enum status baseline_run(const struct baseline_options *options, struct load_report *ret_report)
{
    CHECK(options->targets_count > 0 && options->connections >= options->targets_count);
    *ret_report = (struct load_report){0};
    struct baseline *baseline = calloc(1, sizeof *baseline);
    if (baseline == NULL)
        return STATUS_NO_MEMORY;
    baseline->options = options;
    baseline->report = ret_report;
    baseline->status = prepare(baseline);
    if (baseline->status == STATUS_OK)
        play(baseline);
    const enum status status = baseline->status;
    if (status == STATUS_NO_MEMORY)
        load_problem(ret_report, "out of memory");
    finish(baseline);
    free(baseline);
    return status;
}
