/* chaos/load/load_internal.h -- What the load generator's files share: its requests, and the
 * connections ("lanes") that carry them.
 *
 *   unused --due--> ready --a lane is idle--> on a lane --answered--> unused
 *                     ^                           |
 *                     |                           | broken, 503, unavailable
 *                     +---------- pause <---------+ */
#ifndef CAIRN_CHAOS_LOAD_LOAD_INTERNAL_H
#define CAIRN_CHAOS_LOAD_LOAD_INTERNAL_H

#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>

#include "chaos/load/load.h"
#include "chaos/load/load_hunt.h"
#include "chaos/load/load_players.h"
#include "chaos/load/load_route.h"
#include "chaos/load/load_wire.h"

struct event;
struct event_base;
struct load;

/* A request with its claims, from the first sending until all are answered or given up. */
struct load_request {
    struct load *load;
    struct load_claim *claims;
    bool *answered; /* of each claim */
    uint32_t left;  /* not answered */
    uint32_t range; /* of its players; 0 where it may go anywhere */
    uint64_t due_us;
    uint64_t invoked_us; /* 0: not sent yet */
    uint32_t tries;
    const char *node; /* where it was sent last */
    bool in_use;
    struct event *pause;
    struct load_request *next; /* in one of the two lists below */
};

struct load_lane {
    struct load *load;
    struct load_upstream *upstream;
    const struct http_url *url;
    struct http_client *client;
    struct load_request *request; /* NULL: none is under way */
    uint32_t failures;            /* in a row */
    struct event *rest;           /* after a failure */
};

/* Where a request can go: to all targets by turns, or with `routes` to one of them. */
struct load_upstream {
    uint32_t lanes;
    uint32_t resting; /* of these, after a failure */
    uint32_t *idle;   /* a ring of lanes without a request, so that all take their turns */
    uint32_t idle_first, idle_count;
    struct load_request *ready_first, *ready_last;
};

struct load {
    const struct load_options *options;
    struct load_report *report;
    struct event_base *base;
    struct load_hunt hunt;
    struct load_players players;
    FILE *record; /* NULL: none */

    struct load_lane *lanes;
    struct load_upstream *upstreams;
    uint32_t upstreams_count;
    struct load_route route; /* only with `routes` */

    struct load_request *requests;
    uint32_t requests_count;
    struct load_request *unused;
    uint32_t outstanding;

    uint64_t start_us, end_us; /* by CLOCK_MONOTONIC */
    uint64_t wall_offset_us;   /* from that to the time since 1970 */
    uint64_t begun;            /* requests */
    uint64_t planned;          /* requests in all; in a closed loop no limit */
    uint64_t last_answer_us;
    bool over; /* given up: nothing is sent any more */
    struct event *due_timer;

    struct load_wire wire;
    const struct load_claim **sending; /* the claims of the request that is being written */
};

void load_arm(struct event *timer, uint64_t wait_us);

/* Sends what is due as far as lanes are idle, and arms the timer for what is due next. Ends the
 * event loop when nothing is left to do. */
void load_pump(struct load *load);

/* What is not answered is unknown from now on. */
void load_give_up(struct load *load);

/* load_upstreams.c: which lane a request takes. */

/* Lanes are given to upstreams by their number, as targets are. STATUS_NO_MEMORY: as below. */
MUST_USE enum status load_upstreams_init(struct load *load);
void load_upstreams_fini(struct load *load);

/* The one of the target that leads the range. After a failed try, or when none of its lanes works,
 * the next one: each node passes on what it does not lead. */
struct load_upstream *load_upstream_of(const struct load *load, uint32_t range, uint32_t tries);
/* Some lane has nothing to do. */
bool load_upstreams_idle(const struct load *load);

/* The request waits for a lane, behind others or before them. */
void load_upstreams_push(struct load *load, struct load_request *request, bool first);
/* The next one that waits, and takes a lane; NULL: none waits, or no lane is idle. */
struct load_request *load_upstream_pop(struct load *load, struct load_upstream *upstream,
                                       struct load_lane **ret_lane);
/* Other targets lead now, or answer: what waits is sorted anew. */
void load_upstreams_sort(struct load *load);

void load_lane_idle(struct load_lane *lane);
void load_lane_rest(struct load_lane *lane, uint64_t rest_us);
/* It is idle again. */
void load_lane_rested(struct load_lane *lane);

/* Lanes and requests, all idle and unused. STATUS_NO_MEMORY: what was made is freed by the fini. */
MUST_USE enum status load_requests_init(struct load *load);
void load_requests_fini(struct load *load);

#endif
