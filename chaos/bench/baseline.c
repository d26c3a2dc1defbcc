#include "chaos/bench/baseline.h"

#include <stdio.h>
#include <stdlib.h>

#include <event2/event.h>
#include <jansson.h>

#include "chaos/bench/baseline_link.h"
#include "chaos/load/load_players.h"
#include "chaos/load/load_setup.h"
#include "cluster/base/check.h"
#include "node/base/clock.h"
#include "node/base/loop.h"

/* As in cairn-load, claims that are due within this interval are sent together. */
#define GRAIN_US UINT64_C(200)
/* Sampling interval for the generator's own scheduling lag. */
#define TICK_US UINT64_C(10000)
/* Maximum number of due claims queued for a connection. Further claims are delayed. */
#define WAITING_MAX 4096
/* Hash tags, and so hash slots, used per Redis primary. */
#define TAGS      16
#define TAG_BYTES 8

struct baseline_waiting {
    struct load_claim claim;
    uint64_t due_us;
};

/* A destination for claims: one Redis primary, or the whole etcd cluster. */
struct upstream {
    struct baseline_lane *idle_first, *idle_last; /* FIFO, so lanes are used round-robin */
    struct baseline_waiting *waiting;             /* ring buffer; open loop only */
    uint32_t waiting_first, waiting_count;
    uint32_t tags_count;
    char tags[TAGS][TAG_BYTES];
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
    struct baseline_link **asked; /* links with unflushed requests */
    uint32_t asked_count;
    struct upstream *upstreams;
    uint32_t upstreams_count;
    struct event *due_timer, *end_timer, *tick_timer;
    uint64_t start_us, end_us, last_answer_us, tick_us;
    uint64_t wall_offset_us;
    uint64_t begun, planned;     /* claims due so far, and in total (open loop only) */
    uint32_t under_way, waiting; /* claims */
};

/* --- Lanes and claims ------------------------------------------------------------------------- */

static void lane_idle(struct baseline *baseline, struct baseline_lane *lane)
{
    struct upstream *upstream = &baseline->upstreams[lane->link->upstream];
    lane->next = NULL;
    if (upstream->idle_first == NULL)
        upstream->idle_first = lane;
    else
        upstream->idle_last->next = lane;
    upstream->idle_last = lane;
}

static void end(struct baseline *baseline, enum status status, const char *why)
{
    if (status != STATUS_OK)
        load_problem(baseline->report, "%s", why);
    if (baseline->status == STATUS_OK)
        baseline->status = status;
    (void)event_base_loopbreak(baseline->base);
}

static uint64_t due_of(const struct baseline *baseline, uint64_t nth)
{
    return baseline->start_us + nth * UINT64_C(1000000) / baseline->options->rate;
}

static bool take_claims(struct baseline *baseline, uint32_t upstream, uint64_t due_us,
                        struct load_claim *ret_claims)
{
    const int64_t time_ms = (int64_t)((due_us + baseline->wall_offset_us) / 1000);
    return load_players_claim(&baseline->players, upstream, ret_claims, baseline->options->batch,
                              time_ms);
}

/* Open loop: picks players uniformly, whichever server holds their keys. */
static void gather_due(struct baseline *baseline, uint64_t now)
{
    struct load_players *players = &baseline->players;
    while (baseline->begun < baseline->planned && baseline->waiting < WAITING_MAX) {
        const uint64_t due_us = due_of(baseline, baseline->begun);
        const uint32_t at = players->list[rng_below(&players->rng, players->count)].range;
        struct upstream *upstream = &baseline->upstreams[at];
        struct baseline_waiting *waiting =
            &upstream->waiting[(upstream->waiting_first + upstream->waiting_count) % WAITING_MAX];
        if (due_us > now || !take_claims(baseline, at, due_us, &waiting->claim))
            return;
        waiting->due_us = due_us;
        upstream->waiting_count++;
        baseline->waiting++;
        baseline->begun++;
    }
}

/* Assigns the upstream's next request to `lane`. Returns false if none is ready. */
static bool next_request(struct baseline *baseline, uint32_t at, uint64_t now,
                         struct baseline_lane *lane)
{
    struct upstream *upstream = &baseline->upstreams[at];
    if (baseline->options->rate == 0) {
        lane->due_us = now;
        return now < baseline->end_us && take_claims(baseline, at, now, lane->claims);
    }
    if (upstream->waiting_count == 0)
        return false;
    const struct baseline_waiting *waiting = &upstream->waiting[upstream->waiting_first];
    lane->claims[0] = waiting->claim;
    lane->due_us = waiting->due_us;
    upstream->waiting_first = (upstream->waiting_first + 1) % WAITING_MAX;
    upstream->waiting_count--;
    baseline->waiting--;
    return true;
}

static bool send_request(struct baseline *baseline, struct baseline_lane *lane)
{
    const struct upstream *upstream = &baseline->upstreams[lane->link->upstream];
    const uint32_t count = baseline->options->batch;
    struct baseline_claim asked[BASELINE_BATCH_MAX];
    for (uint32_t i = 0; i < count; i++) {
        const struct load_claim *claim = &lane->claims[i];
        asked[i] = (struct baseline_claim){
            .player = baseline->players.list[claim->player].id,
            .seq = claim->seq,
            .place = claim->place,
            .treasure = claim->treasure,
            .tag = upstream->tags[claim->player % TAGS],
        };
    }
    if (!baseline_link_ask(lane, asked))
        return false;
    if (!lane->link->waits) {
        lane->link->waits = true;
        baseline->asked[baseline->asked_count++] = lane->link;
    }
    baseline->under_way += count;
    baseline->report->claims += count;
    return true;
}

static void serve_upstream(struct baseline *baseline, uint32_t at, uint64_t now)
{
    struct upstream *upstream = &baseline->upstreams[at];
    struct baseline_lane *lane;
    while ((lane = upstream->idle_first) != NULL && next_request(baseline, at, now, lane)) {
        upstream->idle_first = lane->next;
        if (!send_request(baseline, lane)) {
            end(baseline, STATUS_FULL, "a connection's send buffer or flow-control window is full");
            return;
        }
    }
}

static void pump(struct baseline *baseline)
{
    const uint64_t now = clock_monotonic_us();
    const bool open = baseline->options->rate != 0;
    if (open)
        gather_due(baseline, now);
    for (uint32_t i = 0; i < baseline->upstreams_count; i++)
        serve_upstream(baseline, i, now);
    while (baseline->asked_count > 0) {
        struct baseline_link *link = baseline->asked[--baseline->asked_count];
        link->waits = false;
        baseline_link_flush(link);
    }
    const bool all_begun = open ? baseline->begun == baseline->planned : now >= baseline->end_us;
    if (all_begun && baseline->under_way + baseline->waiting == 0) {
        end(baseline, STATUS_OK, NULL);
        return;
    }
    /* Overdue claims are waiting for a connection or a player; releasing either calls pump(). */
    if (!open || all_begun || evtimer_pending(baseline->due_timer, NULL))
        return;
    const uint64_t due_us = due_of(baseline, baseline->begun);
    if (due_us > now) {
        const struct timeval wait = loop_timeval(due_us - now > GRAIN_US ? due_us - now : GRAIN_US);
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

static void on_answered(void *context, struct baseline_lane *lane)
{
    struct baseline *baseline = context;
    struct load_report *report = baseline->report;
    const uint32_t count = baseline->options->batch;
    const uint64_t now = clock_monotonic_us();
    for (uint32_t i = 0; i < count; i++) {
        if (lane->outcomes[i] != judge(&baseline->players, &lane->claims[i])) {
            end(baseline, STATUS_INVALID, "received an outcome that does not match the claim");
            return;
        }
        report->outcomes[lane->outcomes[i]]++;
    }
    load_players_release(&baseline->players, lane->claims, count);
    report->acknowledged += count;
    histogram_add(&report->latency, now - lane->due_us, 1);
    baseline->last_answer_us = now;
    baseline->under_way -= count;
    lane_idle(baseline, lane);
}

static void on_heard(void *context)
{
    pump(context);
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

static void on_tick(evutil_socket_t fd, short what, void *context)
{
    struct baseline *baseline = context;
    const uint64_t now = clock_monotonic_us();
    (void)fd;
    (void)what;
    for (; baseline->tick_us <= now; baseline->tick_us += TICK_US)
        histogram_add(&baseline->report->lateness, now - baseline->tick_us, 1);
    const struct timeval wait = loop_timeval(baseline->tick_us - now);
    (void)evtimer_add(baseline->tick_timer, &wait);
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
        (void)snprintf(tag, TAG_BYTES, "r%u", i % 100000);
        if (baseline_redis_slot(tag) * upstreams / BASELINE_SLOTS == at)
            upstream->tags_count++;
    }
}

static enum status make_upstreams(struct baseline *baseline)
{
    const struct baseline_options *options = baseline->options;
    baseline->upstreams_count = options->protocol == &baseline_redis ? options->targets_count : 1;
    baseline->upstreams = calloc(baseline->upstreams_count, sizeof *baseline->upstreams);
    if (baseline->upstreams == NULL)
        return STATUS_NO_MEMORY;
    for (uint32_t i = 0; i < baseline->upstreams_count; i++) {
        struct upstream *upstream = &baseline->upstreams[i];
        find_tags(upstream, i, baseline->upstreams_count);
        upstream->waiting = calloc(WAITING_MAX, sizeof *upstream->waiting);
        if (upstream->waiting == NULL)
            return STATUS_NO_MEMORY;
    }
    return STATUS_OK;
}

static enum status open_links(struct baseline *baseline)
{
    const struct baseline_options *options = baseline->options;
    baseline->events = (struct baseline_link_events){on_answered, on_heard, on_failed, baseline};
    baseline->links = calloc(options->connections, sizeof *baseline->links);
    baseline->asked = calloc(options->connections, sizeof(struct baseline_link *));
    if (baseline->links == NULL || baseline->asked == NULL)
        return STATUS_NO_MEMORY;
    for (uint32_t i = 0; i < options->connections; i++) {
        struct baseline_link *link = &baseline->links[i];
        const struct http_url *url = &options->targets[i % options->targets_count];
        link->protocol = options->protocol;
        link->events = &baseline->events;
        link->driver.copies = options->copies;
        link->driver.batch = options->batch;
        link->lanes_count = options->streams;
        link->upstream = i % baseline->upstreams_count;
        const enum status status = baseline_link_open(link, baseline->base, url);
        if (status == STATUS_IO)
            load_problem(baseline->report, "%s: cannot connect", url->text);
        if (status != STATUS_OK)
            return status;
        for (uint32_t lane = 0; lane < link->lanes_count; lane++)
            lane_idle(baseline, &link->lanes[lane]);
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
    baseline->tick_timer = evtimer_new(baseline->base, on_tick, baseline);
    if (baseline->due_timer == NULL || baseline->end_timer == NULL || baseline->tick_timer == NULL)
        return STATUS_NO_MEMORY;
    enum status status = read_hunt(baseline);
    if (status != STATUS_OK)
        return status;
    rng_init(&rng, options->seed);
    load_hunt_find_empty(&baseline->hunt, &rng);
    status =
        load_players_init(&baseline->players, &baseline->hunt, options->players, options->seed);
    if (status == STATUS_OK)
        status = make_upstreams(baseline);
    if (status == STATUS_OK)
        status = load_players_begin(&baseline->players, baseline->upstreams_count);
    return status == STATUS_OK ? open_links(baseline) : status;
}

static void play(struct baseline *baseline)
{
    const struct baseline_options *options = baseline->options;
    const uint64_t planned_us = options->seconds * UINT64_C(1000000);
    const struct timeval end_wait = loop_timeval(planned_us + LOAD_GRACE_US);
    const struct timeval tick_wait = loop_timeval(TICK_US);
    struct clock clock = {.offset_us = 0};
    struct clock_reading now;
    clock_read(&clock, &now);
    baseline->start_us = now.monotonic_us;
    baseline->wall_offset_us = (uint64_t)now.wall_us - now.monotonic_us;
    baseline->end_us = baseline->start_us + planned_us;
    baseline->planned = options->rate * options->seconds;
    baseline->tick_us = baseline->start_us + TICK_US;
    (void)evtimer_add(baseline->end_timer, &end_wait);
    (void)evtimer_add(baseline->tick_timer, &tick_wait);
    pump(baseline);
    CHECK(event_base_dispatch(baseline->base) >= 0);

    struct load_report *report = baseline->report;
    const uint64_t until =
        baseline->last_answer_us > baseline->end_us ? baseline->last_answer_us : baseline->end_us;
    report->elapsed_us = until - baseline->start_us;
    report->unknown = baseline->under_way;
    if (options->rate != 0)
        report->unsent = baseline->planned - report->claims;
}

static void finish(struct baseline *baseline)
{
    struct event *timers[] = {baseline->due_timer, baseline->end_timer, baseline->tick_timer};
    for (uint32_t i = 0; baseline->links != NULL && i < baseline->options->connections; i++)
        baseline_link_close(&baseline->links[i]);
    for (size_t i = 0; i < sizeof timers / sizeof timers[0]; i++) {
        if (timers[i] != NULL)
            event_free(timers[i]);
    }
    for (uint32_t i = 0; baseline->upstreams != NULL && i < baseline->upstreams_count; i++)
        free(baseline->upstreams[i].waiting);
    free(baseline->upstreams);
    free(baseline->links);
    free(baseline->asked);
    load_players_fini(&baseline->players);
    load_hunt_fini(&baseline->hunt);
    if (baseline->base != NULL)
        event_base_free(baseline->base);
}

enum status baseline_run(const struct baseline_options *options, struct load_report *ret_report)
{
    CHECK(options->targets_count > 0 && options->connections >= options->targets_count);
    CHECK(options->batch == 1 || (options->protocol == &baseline_redis && options->rate == 0));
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
