/* chaos/bench/baseline_link.h -- cairn-rival's connection to Redis or etcd (baseline.h), with its
 * in-flight requests. They are buffered until a flush, so that they are pipelined. */
#ifndef CAIRN_CHAOS_BENCH_BASELINE_LINK_H
#define CAIRN_CHAOS_BENCH_BASELINE_LINK_H

#include <stdbool.h>
#include <stdint.h>

#include "chaos/bench/baseline_protocol.h"
#include "chaos/load/load_players.h"
#include "node/http/http_client.h"

#define BASELINE_STREAMS_MAX 128
#define BASELINE_BATCH_MAX   128
#define BASELINE_BUFFER      ((size_t)128 << 10)

struct event;
struct event_base;
struct baseline_link;

/* Holds one in-flight request, of `driver.batch` claims. */
struct baseline_lane {
    struct baseline_link *link;
    uint32_t number; /* request number on this connection; 0: idle */
    uint64_t due_us;
    struct baseline_lane *next; /* in the idle list */
    uint32_t outcomes_count;
    enum outcome outcomes[BASELINE_BATCH_MAX];
    struct load_claim claims[BASELINE_BATCH_MAX];
};

/* Callbacks. They run from the event loop, never from within a call into the link. */
struct baseline_link_events {
    void (*answered)(void *context, struct baseline_lane *lane); /* with all its outcomes */
    void (*heard)(void *context); /* all received data has been processed */
    void (*failed)(void *context, const char *why);
    void *context;
};

struct baseline_link {
    const struct baseline_protocol *protocol;
    const struct baseline_link_events *events;
    struct baseline_driver driver;
    uint32_t upstream; /* for the caller's use */
    int fd;
    struct event *readable, *writable;
    struct baseline_lane *lanes;
    uint32_t lanes_count;
    bool waits;         /* needs a flush; for the caller's use */
    size_t sent, heard; /* bytes of `out` sent; unparsed bytes in `in_data` */
    struct writer out;
    uint8_t *out_data, *in_data;
};

/* Connects, blocking. The caller must have set `protocol`, `events`, `driver.copies`,
 * `driver.batch` and `lanes_count`. Returns STATUS_IO if the connection fails, or STATUS_NO_MEMORY.
 */
MUST_USE enum status baseline_link_open(struct baseline_link *link, struct event_base *base,
                                        const struct http_url *url);
void baseline_link_close(struct baseline_link *link);

/* Buffers a request of `driver.batch` claims. Returns false if the link is full; it must then be
 * closed. */
MUST_USE bool baseline_link_ask(struct baseline_lane *lane, const struct baseline_claim *claims);
void baseline_link_flush(struct baseline_link *link);

#endif
