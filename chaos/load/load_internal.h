/* chaos/load/load_internal.h -- Internal state of the load generator: requests, and the connections
 * ("lanes") that carry them.
 *
 *   unused --due--> ready --a lane is idle--> in flight --answered--> unused
 *                     ^                           |
 *                     |                           | broken, 503, unavailable
 *                     +--------- backoff <--------+ */
#ifndef CAIRN_CHAOS_LOAD_LOAD_INTERNAL_H
#define CAIRN_CHAOS_LOAD_LOAD_INTERNAL_H

#include <stdint.h>
#include <stdio.h>

#include "chaos/load/load.h"
#include "chaos/load/load_hunt.h"
#include "chaos/load/load_photo.h"
#include "chaos/load/load_players.h"
#include "chaos/load/load_route.h"
#include "chaos/load/load_wire.h"

struct event;
struct event_base;
struct load;

/* A request and its claims, from the first attempt until all are answered or abandoned. */
struct load_request {
    struct load *load;
    struct load_claim *claims;
    bool *answered;      /* per claim */
    uint32_t left;       /* claims not yet answered */
    enum load_read read; /* if it is a read, which has no claims */
    uint32_t range;      /* of its players; 0 without routing */
    uint64_t due_us;
    uint64_t invoked_us; /* 0: not sent yet */
    uint32_t tries;
    const char *node;   /* target of the last attempt */
    uint64_t failed_at; /* bit i: an attempt at target i brought no result */
    bool in_use;
    char ticket[LOAD_TICKET_BYTES]; /* of its only claim */
    struct event *pause;            /* backoff timer before a retry */
    struct load_request *next;      /* in the ready list or the unused list */
};

struct load_lane {
    struct load *load;
    struct load_upstream *upstream;
    const struct http_url *url;
    struct http_client *client;
    struct load_request *request; /* NULL: idle */
    uint32_t failures;            /* consecutive */
    struct event *rest;           /* backoff timer after a failure */
};

/* A pool of lanes: to all targets round-robin or, with `routes`, to one target. */
struct load_upstream {
    uint32_t lanes;
    uint32_t resting; /* lanes in backoff */
    uint32_t *idle;   /* ring buffer of idle lanes, used round-robin */
    uint32_t idle_first, idle_count;
    struct load_request *ready_first, *ready_last;
};

struct load {
    const struct load_options *options;
    struct load_report *report;
    struct event_base *base;
    struct load_hunt hunt;
    struct load_players players;
    json_t *roster; /* NULL: none */
    FILE *record;   /* NULL: none */

    struct load_lane *lanes;
    struct load_upstream *upstreams;
    uint32_t upstreams_count;
    struct load_route route; /* only with `routes` */

    struct load_request *requests;
    uint32_t requests_count;
    struct load_request *unused;
    uint32_t outstanding;

    uint64_t start_us, end_us; /* by CLOCK_MONOTONIC */
    uint64_t wall_offset_us;   /* converts monotonic time to Unix time */
    uint64_t begun;            /* requests started */
    uint64_t reads_begun;      /* among them */
    uint64_t planned;          /* total requests; unlimited in a closed loop */
    uint64_t last_answer_us;
    bool over; /* the run was abandoned: send nothing more */
    struct event *due_timer;

    struct load_wire wire;
    const struct load_claim **sending; /* the claims of the request being encoded */
};

void load_arm(struct event *timer, uint64_t wait_us);

/* Sends due requests on idle lanes, and arms the timer for the next one. Stops the event loop when
 * nothing is left to do. */
void load_pump(struct load *load);

/* Abandons the run. Unanswered claims count as unknown. */
void load_give_up(struct load *load);

/* load_upstreams.c: assignment of requests to lanes. */

/* Lanes are assigned to upstreams by index, like targets. After STATUS_NO_MEMORY, call the fini. */
MUST_USE enum status load_upstreams_init(struct load *load);
void load_upstreams_fini(struct load *load);

/* Returns the upstream of the range's leader, or the next one after a failed attempt or if all its
 * lanes are in backoff. Any node forwards claims to the leader. */
struct load_upstream *load_upstream_of(const struct load *load, uint32_t range, uint32_t tries);
/* Returns true if any lane is idle. */
bool load_upstreams_idle(const struct load *load);

/* Queues the request for a lane, at the front if `first`. */
void load_upstreams_push(struct load *load, struct load_request *request, bool first);
/* Dequeues a request and acquires an idle lane for it. Returns NULL if either is missing. */
struct load_request *load_upstream_pop(struct load *load, struct load_upstream *upstream,
                                       struct load_lane **ret_lane);
/* Redistributes the queued requests after a change of leader or of reachability. */
void load_upstreams_redistribute(struct load *load);

void load_lane_idle(struct load_lane *lane);                            /* marks it idle */
void load_lane_begin_backoff(struct load_lane *lane, uint64_t rest_us); /* starts its backoff */
/* Ends the lane's backoff and marks it idle. */
void load_lane_end_backoff(struct load_lane *lane);

/* Allocates the lanes and requests. After STATUS_NO_MEMORY, call the fini. */
MUST_USE enum status load_requests_init(struct load *load);
void load_requests_fini(struct load *load);

#endif
