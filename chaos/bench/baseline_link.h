/* chaos/bench/baseline_link.h -- One connection to another system, with the claims under way on it.
 * What is asked gathers until it is flushed, so that claims which can go together do. */
#ifndef CAIRN_CHAOS_BENCH_BASELINE_LINK_H
#define CAIRN_CHAOS_BENCH_BASELINE_LINK_H

#include <stdbool.h>
#include <stdint.h>

#include "chaos/bench/baseline_protocol.h"
#include "chaos/load/load_players.h"
#include "node/http/http_client.h"

#define BASELINE_STREAMS_MAX 128
#define BASELINE_BUFFER      ((size_t)128 << 10)

struct event;
struct event_base;
struct baseline_link;

/* Carries one claim at a time. */
struct baseline_lane {
    struct baseline_link *link;
    uint32_t number; /* the claim's on this connection; 0: none is under way */
    uint64_t due_us;
    struct load_claim claim;
    struct baseline_lane *next; /* of those that have nothing to do */
};

/* Told from the event loop, and never from inside of a call. */
struct baseline_link_events {
    void (*answered)(void *context, struct baseline_lane *lane, enum outcome outcome);
    void (*heard)(void *context); /* all that had come is read */
    void (*failed)(void *context, const char *why);
    void *context;
};

struct baseline_link {
    const struct baseline_protocol *protocol;
    const struct baseline_link_events *events;
    struct baseline_driver speech;
    uint32_t door; /* the caller's */
    int fd;
    struct event *readable, *writable;
    struct baseline_lane *lanes;
    uint32_t lanes_count;
    bool waits; /* for a flush: the caller's */
    size_t sent, heard;
    struct writer out;
    uint8_t *out_data, *in_data;
};

/* Connects, and waits for that. `protocol`, `events`, `speech.copies` and `lanes_count` are set.
 * STATUS_IO: nobody listens there; STATUS_NO_MEMORY. */
MUST_USE enum status baseline_link_open(struct baseline_link *link, struct event_base *base,
                                        const struct http_url *url);
void baseline_link_close(struct baseline_link *link);

/* False: it takes no more, and has to be given up. */
MUST_USE bool baseline_link_ask(struct baseline_lane *lane, const struct baseline_claim *claim);
void baseline_link_flush(struct baseline_link *link);

#endif
