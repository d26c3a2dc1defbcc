/* chaos/bench/baseline_link.h -- One connection of cairn-rival (baseline.h), with at most one
 * request in flight. */
#ifndef CAIRN_CHAOS_BENCH_BASELINE_LINK_H
#define CAIRN_CHAOS_BENCH_BASELINE_LINK_H

#include <stdint.h>

#include "chaos/bench/baseline_redis.h"
#include "chaos/load/load_players.h"
#include "node/http/http_client.h"

#define BASELINE_BATCH_MAX 128
#define BASELINE_BUFFER    ((size_t)64 << 10)

struct event;
struct event_base;
struct baseline_link;

/* Callbacks. They run from the event loop, never from within a call into the link. */
struct baseline_link_events {
    void (*answered)(void *context, struct baseline_link *link); /* with all its outcomes */
    void (*failed)(void *context, const char *why);
    void *context;
};

struct baseline_link {
    const struct baseline_link_events *events;
    int fd;
    struct event *readable, *writable;
    size_t sent, received; /* bytes of `out` sent; unparsed bytes in `in_data` */
    struct writer out;
    uint8_t *out_data, *in_data;
    uint32_t claims_count, outcomes_count; /* equal while no request is in flight */
    enum load_read read;                   /* of the request in flight */
    enum outcome outcomes[BASELINE_BATCH_MAX];

    /* For the caller's use. */
    uint32_t upstream;
    struct baseline_link *next;
    uint64_t due_us;
    struct load_claim claims[BASELINE_BATCH_MAX];
};

/* Connects, blocking. The caller must have set `events`. Returns STATUS_IO if the connection fails,
 * or STATUS_NO_MEMORY. */
MUST_USE enum status baseline_link_open(struct baseline_link *link, struct event_base *base,
                                        const struct http_url *url);
void baseline_link_close(struct baseline_link *link);

/* For a read, `count` is 1 and the claim names its player. */
void baseline_link_send(struct baseline_link *link, enum load_read read,
                        const struct baseline_claim *claims, uint32_t count);

#endif
