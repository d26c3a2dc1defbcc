#include "chaos/bench/rival.h"

#include <stdio.h>
#include <stdlib.h>

#include <event2/event.h>
#include <jansson.h>

#include "chaos/bench/rival_link.h"
#include "chaos/load/load_players.h"
#include "chaos/load/load_setup.h"
#include "cluster/base/check.h"
#include "node/base/clock.h"
#include "node/base/loop.h"

/* As in cairn-load: what is due within so long is sent together. */
#define GRAIN_US UINT64_C(200)
/* How often we look how late we are ourselves. */
#define TICK_US UINT64_C(10000)
/* Claims that are due and wait for a connection; then the next ones become due later. */
#define WAITING_MAX 4096
/* Each primary of a Redis Cluster gets the keys of so many slots. */
#define TAGS      16
#define TAG_BYTES 8

struct waiting {
    struct load_claim claim;
    uint64_t due_us;
};

/* Where the claims of some players go: to one primary of Redis, or to all of etcd. */
struct door {
    struct rival_lane *idle_first, *idle_last; /* so that all take their turns */
    struct waiting *waiting;                   /* a ring; open loop only */
    uint32_t waiting_first, waiting_count;
    uint32_t tags_count;
    char tags[TAGS][TAG_BYTES];
};

struct rival {
    const struct rival_options *options;
    struct load_report *report;
    enum status status;
    struct event_base *base;
    struct load_hunt hunt;
    struct load_players players;
    struct rival_link_events events;
    struct rival_link *links;
    struct rival_link **asked; /* links that were asked something and not flushed */
    uint32_t asked_count;
    struct door *doors;
    uint32_t doors_count;
    struct event *due_timer, *end_timer, *tick_timer;
    uint64_t start_us, end_us, last_answer_us, tick_us;
    uint64_t wall_offset_us;
    uint64_t begun, planned; /* claims that have become due; in a closed loop no limit */
    uint32_t under_way, waiting;
};

/* --- Lanes and claims ------------------------------------------------------------------------- */

static void lane_idle(struct rival *rival, struct rival_lane *lane)
{
    struct door *door = &rival->doors[lane->link->door];
    lane->next = NULL;
    if (door->idle_first == NULL)
        door->idle_first = lane;
    else
        door->idle_last->next = lane;
    door->idle_last = lane;
}

static void end(struct rival *rival, enum status status, const char *why)
{
    if (status != STATUS_OK)
        load_problem(rival->report, "%s", why);
    if (rival->status == STATUS_OK)
        rival->status = status;
    (void)event_base_loopbreak(rival->base);
}

static uint64_t due_of(const struct rival *rival, uint64_t nth)
{
    return rival->start_us + nth * UINT64_C(1000000) / rival->options->rate;
}

static bool take_claim(struct rival *rival, uint32_t door, uint64_t due_us,
                       struct load_claim *ret_claim)
{
    const int64_t time_ms = (int64_t)((due_us + rival->wall_offset_us) / 1000);
    return load_players_claim(&rival->players, door, ret_claim, 1, time_ms);
}

/* Open loop: each player has the same chance, whoever has his keys. */
static void gather_due(struct rival *rival, uint64_t now)
{
    struct load_players *players = &rival->players;
    while (rival->begun < rival->planned && rival->waiting < WAITING_MAX) {
        const uint64_t due_us = due_of(rival, rival->begun);
        const uint32_t at = players->list[rng_below(&players->rng, players->count)].range;
        struct door *door = &rival->doors[at];
        struct waiting *waiting =
            &door->waiting[(door->waiting_first + door->waiting_count) % WAITING_MAX];
        if (due_us > now || !take_claim(rival, at, due_us, &waiting->claim))
            return;
        waiting->due_us = due_us;
        door->waiting_count++;
        rival->waiting++;
        rival->begun++;
    }
}

/* The next claim for a door; false: there is none now. */
static bool next_claim(struct rival *rival, uint32_t at, uint64_t now, struct rival_lane *lane)
{
    struct door *door = &rival->doors[at];
    if (rival->options->rate == 0) {
        lane->due_us = now;
        return now < rival->end_us && take_claim(rival, at, now, &lane->claim);
    }
    if (door->waiting_count == 0)
        return false;
    const struct waiting *waiting = &door->waiting[door->waiting_first];
    lane->claim = waiting->claim;
    lane->due_us = waiting->due_us;
    door->waiting_first = (door->waiting_first + 1) % WAITING_MAX;
    door->waiting_count--;
    rival->waiting--;
    return true;
}

static bool send_claim(struct rival *rival, struct rival_lane *lane)
{
    const struct load_claim *claim = &lane->claim;
    const struct door *door = &rival->doors[lane->link->door];
    const struct rival_claim asked = {
        .player = rival->players.list[claim->player].id,
        .seq = claim->seq,
        .place = claim->place,
        .treasure = claim->treasure,
        .tag = door->tags[claim->player % TAGS],
    };
    if (!rival_link_ask(lane, &asked))
        return false;
    if (!lane->link->waits) {
        lane->link->waits = true;
        rival->asked[rival->asked_count++] = lane->link;
    }
    rival->under_way++;
    rival->report->claims++;
    return true;
}

static void serve_door(struct rival *rival, uint32_t at, uint64_t now)
{
    struct door *door = &rival->doors[at];
    struct rival_lane *lane;
    while ((lane = door->idle_first) != NULL && next_claim(rival, at, now, lane)) {
        door->idle_first = lane->next;
        if (!send_claim(rival, lane)) {
            end(rival, STATUS_FULL, "a connection takes no more claims");
            return;
        }
    }
}

static void pump(struct rival *rival)
{
    const uint64_t now = clock_monotonic_us();
    const bool open = rival->options->rate != 0;
    if (open)
        gather_due(rival, now);
    for (uint32_t i = 0; i < rival->doors_count; i++)
        serve_door(rival, i, now);
    while (rival->asked_count > 0) {
        struct rival_link *link = rival->asked[--rival->asked_count];
        link->waits = false;
        rival_link_flush(link);
    }
    const bool all_begun = open ? rival->begun == rival->planned : now >= rival->end_us;
    if (all_begun && rival->under_way + rival->waiting == 0) {
        end(rival, STATUS_OK, NULL);
        return;
    }
    /* What is due already waits for a connection or a player, and both pump when they are free. */
    if (!open || all_begun || evtimer_pending(rival->due_timer, NULL))
        return;
    const uint64_t due_us = due_of(rival, rival->begun);
    if (due_us > now) {
        const struct timeval wait = loop_timeval(due_us - now > GRAIN_US ? due_us - now : GRAIN_US);
        (void)evtimer_add(rival->due_timer, &wait);
    }
}

static void on_answered(void *context, struct rival_lane *lane, enum outcome outcome)
{
    struct rival *rival = context;
    struct load_report *report = rival->report;
    const struct load_claim *claim = &lane->claim;
    const uint64_t now = clock_monotonic_us();
    if ((outcome == OUTCOME_NOTHING) != (claim->treasure == LOAD_NO_TREASURE)) {
        end(rival, STATUS_INVALID, "an outcome came that is not of the claim sent");
        return;
    }
    load_players_learn(&rival->players, claim, outcome, claim->treasure);
    load_players_release(&rival->players, claim, 1);
    report->acknowledged++;
    report->outcomes[outcome]++;
    histogram_add(&report->latency, now - lane->due_us, 1);
    rival->last_answer_us = now;
    rival->under_way--;
    lane_idle(rival, lane);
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
    struct rival *rival = context;
    const uint64_t now = clock_monotonic_us();
    (void)fd;
    (void)what;
    for (; rival->tick_us <= now; rival->tick_us += TICK_US)
        histogram_add(&rival->report->lateness, now - rival->tick_us, 1);
    const struct timeval wait = loop_timeval(rival->tick_us - now);
    (void)evtimer_add(rival->tick_timer, &wait);
}

/* --- A run ------------------------------------------------------------------------------------ */

static enum status read_hunt(struct rival *rival)
{
    json_error_t error;
    json_t *page = json_load_file(rival->options->hunt, 0, &error);
    if (page == NULL) {
        load_problem(rival->report, "%s: %s", rival->options->hunt, error.text);
        return STATUS_INVALID;
    }
    const enum status status = load_hunt_from_definition(&rival->hunt, page);
    json_decref(page);
    if (status == STATUS_INVALID)
        load_problem(rival->report, "%s has no treasures", rival->options->hunt);
    return status;
}

/* The first names that lie in the primary's slots. */
static void find_tags(struct door *door, uint32_t at, uint32_t doors)
{
    for (uint32_t i = 0; door->tags_count < TAGS; i++) {
        char *tag = door->tags[door->tags_count];
        (void)snprintf(tag, TAG_BYTES, "r%u", i % 100000);
        if (rival_redis_slot(tag) * doors / RIVAL_SLOTS == at)
            door->tags_count++;
    }
}

static enum status make_doors(struct rival *rival)
{
    const struct rival_options *options = rival->options;
    rival->doors_count = options->protocol == &rival_redis ? options->targets_count : 1;
    rival->doors = calloc(rival->doors_count, sizeof *rival->doors);
    if (rival->doors == NULL)
        return STATUS_NO_MEMORY;
    for (uint32_t i = 0; i < rival->doors_count; i++) {
        struct door *door = &rival->doors[i];
        find_tags(door, i, rival->doors_count);
        door->waiting = calloc(WAITING_MAX, sizeof *door->waiting);
        if (door->waiting == NULL)
            return STATUS_NO_MEMORY;
    }
    return STATUS_OK;
}

static enum status open_links(struct rival *rival)
{
    const struct rival_options *options = rival->options;
    rival->events = (struct rival_link_events){on_answered, on_heard, on_failed, rival};
    rival->links = calloc(options->connections, sizeof *rival->links);
    rival->asked = calloc(options->connections, sizeof(struct rival_link *));
    if (rival->links == NULL || rival->asked == NULL)
        return STATUS_NO_MEMORY;
    for (uint32_t i = 0; i < options->connections; i++) {
        struct rival_link *link = &rival->links[i];
        const struct http_url *url = &options->targets[i % options->targets_count];
        link->protocol = options->protocol;
        link->events = &rival->events;
        link->speech.copies = options->copies;
        link->lanes_count = options->streams;
        link->door = i % rival->doors_count;
        const enum status status = rival_link_open(link, rival->base, url);
        if (status == STATUS_IO)
            load_problem(rival->report, "%s: cannot connect", url->text);
        if (status != STATUS_OK)
            return status;
        for (uint32_t lane = 0; lane < link->lanes_count; lane++)
            lane_idle(rival, &link->lanes[lane]);
    }
    return STATUS_OK;
}

static enum status prepare(struct rival *rival)
{
    const struct rival_options *options = rival->options;
    struct rng rng;
    struct event_config *config = event_config_new();
    if (config != NULL) {
        (void)event_config_set_flag(config, EVENT_BASE_FLAG_NOLOCK);
        (void)event_config_set_flag(config, EVENT_BASE_FLAG_PRECISE_TIMER);
        rival->base = event_base_new_with_config(config);
        event_config_free(config);
    }
    if (rival->base == NULL)
        return STATUS_NO_MEMORY;
    rival->due_timer = evtimer_new(rival->base, on_due, rival);
    rival->end_timer = evtimer_new(rival->base, on_end, rival);
    rival->tick_timer = evtimer_new(rival->base, on_tick, rival);
    if (rival->due_timer == NULL || rival->end_timer == NULL || rival->tick_timer == NULL)
        return STATUS_NO_MEMORY;
    enum status status = read_hunt(rival);
    if (status != STATUS_OK)
        return status;
    rng_init(&rng, options->seed);
    load_hunt_find_empty(&rival->hunt, &rng);
    status = load_players_init(&rival->players, &rival->hunt, options->players, options->seed);
    if (status == STATUS_OK)
        status = make_doors(rival);
    if (status == STATUS_OK)
        status = load_players_begin(&rival->players, rival->doors_count);
    return status == STATUS_OK ? open_links(rival) : status;
}

static void play(struct rival *rival)
{
    const struct rival_options *options = rival->options;
    const uint64_t planned_us = options->seconds * UINT64_C(1000000);
    const struct timeval end_wait = loop_timeval(planned_us + LOAD_GRACE_US);
    const struct timeval tick_wait = loop_timeval(TICK_US);
    struct clock clock = {.offset_us = 0};
    struct clock_reading now;
    clock_read(&clock, &now);
    rival->start_us = now.monotonic_us;
    rival->wall_offset_us = (uint64_t)now.wall_us - now.monotonic_us;
    rival->end_us = rival->start_us + planned_us;
    rival->planned = options->rate * options->seconds;
    rival->tick_us = rival->start_us + TICK_US;
    (void)evtimer_add(rival->end_timer, &end_wait);
    (void)evtimer_add(rival->tick_timer, &tick_wait);
    pump(rival);
    CHECK(event_base_dispatch(rival->base) >= 0);

    struct load_report *report = rival->report;
    const uint64_t until =
        rival->last_answer_us > rival->end_us ? rival->last_answer_us : rival->end_us;
    report->elapsed_us = until - rival->start_us;
    report->unknown = rival->under_way;
    if (options->rate != 0)
        report->unsent = rival->planned - report->claims;
}

static void finish(struct rival *rival)
{
    struct event *timers[] = {rival->due_timer, rival->end_timer, rival->tick_timer};
    for (uint32_t i = 0; rival->links != NULL && i < rival->options->connections; i++)
        rival_link_close(&rival->links[i]);
    for (size_t i = 0; i < sizeof timers / sizeof timers[0]; i++) {
        if (timers[i] != NULL)
            event_free(timers[i]);
    }
    for (uint32_t i = 0; rival->doors != NULL && i < rival->doors_count; i++)
        free(rival->doors[i].waiting);
    free(rival->doors);
    free(rival->links);
    free(rival->asked);
    load_players_fini(&rival->players);
    load_hunt_fini(&rival->hunt);
    if (rival->base != NULL)
        event_base_free(rival->base);
}

enum status rival_run(const struct rival_options *options, struct load_report *ret_report)
{
    CHECK(options->targets_count > 0 && options->connections >= options->targets_count);
    *ret_report = (struct load_report){0};
    struct rival *rival = calloc(1, sizeof *rival);
    if (rival == NULL)
        return STATUS_NO_MEMORY;
    rival->options = options;
    rival->report = ret_report;
    rival->status = prepare(rival);
    if (rival->status == STATUS_OK)
        play(rival);
    const enum status status = rival->status;
    if (status == STATUS_NO_MEMORY)
        load_problem(ret_report, "out of memory");
    finish(rival);
    free(rival);
    return status;
}
