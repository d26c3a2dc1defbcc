/* chaos/bench/baseline.h -- The players of cairn-load, who put the same claims to another system: a
 * Redis Cluster whose function judges them, or etcd, whose transactions do. What cairn-load says of
 * open and closed loops holds here too.
 *
 * It is for measuring a system that works. A lost connection or an error ends the run. */
#ifndef CAIRN_CHAOS_BENCH_BASELINE_H
#define CAIRN_CHAOS_BENCH_BASELINE_H

#include <stdint.h>

#include "chaos/bench/baseline_protocol.h"
#include "chaos/load/load.h"
#include "cluster/base/status.h"
#include "node/http/http_client.h"

#define BASELINE_TARGETS_MAX 16

struct baseline_options {
    const struct baseline_protocol *protocol;
    /* Redis: the primaries in the order of their slots, of which each has an equal share. etcd:
     * members. Claims are spread over all of them. */
    const struct http_url *targets;
    uint32_t targets_count;
    const char *hunt; /* a file with the answer to GET /v1/hunts/{hunt} */
    uint32_t players;
    uint64_t rate; /* claims a second in all; 0: closed loop */
    uint32_t seconds;
    uint32_t connections;
    uint32_t streams; /* claims under way at a time on each connection */
    uint32_t copies;  /* Redis: replicas that have a claim before it counts as answered */
    uint64_t seed;
};

/* Runs to the end. Any other status than STATUS_OK: `trouble` says why there is no result. */
MUST_USE enum status baseline_run(const struct baseline_options *options,
                                  struct load_report *ret_report);

#endif
