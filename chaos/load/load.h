/* chaos/load/load.h -- cairn-load, the load generator: simulated players send claims over HTTP.
 *
 * In an open loop, claims become due at fixed times regardless of the servers, and latency is
 * measured from the due time to the response. Time spent waiting for a free connection is included,
 * which avoids coordinated omission. With `rate` 0 the loop is closed: each connection sends its
 * next request when the previous one completes.
 *
 * A claim is *unknown* until it has a result. After a lost connection, a timeout, 503, 429, 500 or
 * the outcome `unavailable`, it is retried with the same seq and content, on any connection, until
 * LOAD_GRACE_US after the end of the run. */
#ifndef CAIRN_CHAOS_LOAD_LOAD_H
#define CAIRN_CHAOS_LOAD_LOAD_H

#include <stdint.h>

#include "chaos/load/load_reads.h"
#include "cluster/base/status.h"
#include "cluster/values/action.h"
#include "node/base/histogram.h"
#include "node/http/http_client.h"

#define LOAD_TARGETS_MAX     64
#define LOAD_CONNECTIONS_MAX 10000
#define LOAD_PLAYERS_MAX     10000000
#define LOAD_RATE_MAX        10000000
#define LOAD_SECONDS_MAX     604800
#define LOAD_GRACE_US        UINT64_C(5000000)
#define LOAD_ANSWER_MS       2000 /* request timeout */

enum load_format {
    LOAD_FORMAT_JSON,
    LOAD_FORMAT_PROTOBUF,
    LOAD_FORMAT_PROTOBUF_LZ4,
};

struct load_options {
    struct http_url *targets; /* the nodes; connections are spread over them evenly */
    uint32_t targets_count;
    const char *hunt;
    const char *token;         /* NULL: none */
    const char *backend_token; /* sent with actions instead of `token`; NULL: none */
    int64_t clock_offset_ms;   /* added to this machine's clock, in actions and in the record */
    uint32_t players;
    uint64_t rate; /* total claims per second; 0: closed loop */
    uint32_t seconds;
    uint32_t batch;     /* claims per request */
    uint32_t reactions; /* percentage of requests with reactions instead of claims */
    struct load_reads reads;
    uint32_t connections;
    enum load_format format;
    uint64_t seed;
    bool routes;        /* send each claim to the leader of its player's range */
    bool connects;      /* open all connections before the run starts */
    bool resumes;       /* players may exist already: continue after their last seq */
    const char *record; /* file with one JSON line per action; NULL: none */
    const char *roster; /* file with the players (load_roster.h); NULL: from the seed */
    bool finishes;      /* players try to finish the hunt (load_pace.h) */
    bool once;          /* each player claims the first treasure once, and the run then ends */
    bool shows_progress;
    bool each_second; /* load_print_second() */
};

/* claims = acknowledged + unknown + refused. */
struct load_report {
    uint64_t claims;                  /* sent at least once */
    uint64_t acknowledged;            /* got an outcome other than `unavailable` */
    uint64_t unknown;                 /* no result: may or may not have been judged */
    uint64_t refused;                 /* rejected with a non-retryable error */
    uint64_t unsent;                  /* due, but no connection was free in time */
    uint64_t retries;                 /* of claims */
    uint64_t outcomes[OUTCOME_COUNT]; /* [OUTCOME_NONE]: unrecognised outcomes */
    uint64_t elapsed_us;              /* planned duration, or until a later last response */
    uint64_t reads, failed_reads;     /* those that got 200, and the others; none is retried */
    struct histogram latency;         /* of claims */
    struct histogram read_latency;
    uint64_t recent_max_us;    /* the highest `latency` since load_print_second() */
    struct histogram lateness; /* the generator's own scheduling lag, sampled every 10 ms */
    char problem[512];         /* the first error, or "" */
    char note[256];            /* a caveat about a completed run, or "" */
};

/* Runs until the planned end, SIGINT or SIGTERM, and reports the results so far. Returns
 * STATUS_INVALID if the run cannot start (no target responds, unknown hunt, hidden positions),
 * STATUS_IO if the record file cannot be written, or STATUS_NO_MEMORY. On failure,
 * `ret_report->problem` gives the reason. */
MUST_USE enum status load_run(const struct load_options *options, struct load_report *ret_report);

#endif
