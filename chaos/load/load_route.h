/* chaos/load/load_route.h -- Leader discovery for cairn-load: polls GET /v1/cluster round-robin on
 * the targets (the configured nodes), and contacts no others. Runs on the event loop's thread. */
#ifndef CAIRN_CHAOS_LOAD_LOAD_ROUTE_H
#define CAIRN_CHAOS_LOAD_LOAD_ROUTE_H

#include <stdint.h>

#include "chaos/load/load.h"
#include "chaos/load/load_leaders.h"
#include "cluster/base/status.h"

struct event;
struct event_base;
struct load_route;

/* Called when a range's leader has moved to another target. */
typedef void load_route_fn(void *context);

struct load_route {
    const struct load_options *options;
    struct load_leaders leaders;
    struct load_route_source {
        struct load_route *route;
        struct http_client *client;
        bool polling; /* a poll is in flight */
    } sources[LOAD_TARGETS_MAX];
    uint32_t next; /* the source to poll next */
    struct event *look;
    load_route_fn *fn;
    void *context;
};

/* Polls each target once, blocking. *route must be zeroed and must not move afterwards. Returns
 * STATUS_INVALID, with the reason in `report->problem`, if no target reports the leaders; or
 * STATUS_NO_MEMORY. Call the fini in either case. */
MUST_USE enum status load_route_init(struct load_route *route, const struct load_options *options,
                                     struct event_base *base, struct load_report *report);
void load_route_fini(struct load_route *route);

/* Starts periodic polling, and calls `fn` on each change. */
void load_route_follow(struct load_route *route, load_route_fn *fn, void *context);

#endif
