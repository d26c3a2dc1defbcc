/* chaos/bench/baseline.h -- cairn-rival, a load generator for comparisons: it sends cairn-load's
 * claims to a Valkey or Redis Cluster, where a server-side function judges them. Open and closed
 * loops work as in load.h.
 *
 * It measures a healthy system only: a lost connection, an error or a wrong outcome ends the run.
 */
#ifndef CAIRN_CHAOS_BENCH_BASELINE_H
#define CAIRN_CHAOS_BENCH_BASELINE_H

#include <stdint.h>

#include "chaos/load/load.h"
#include "cluster/base/status.h"
#include "node/http/http_client.h"

#define BASELINE_TARGETS_MAX LOAD_TARGETS_MAX

struct baseline_options {
    /* The primaries in hash-slot order, each with an equal share of the slots. */
    const struct http_url *targets;
    uint32_t targets_count;
    const char *hunt; /* file with the response to GET /v1/hunts/{hunt} */
    uint32_t players;
    uint64_t rate; /* total claims per second; 0: closed loop */
    uint32_t seconds;
    uint32_t connections;
    uint32_t batch; /* claims per request */
    struct load_reads reads;
    uint64_t seed;
    bool each_second; /* load_print_second() */
};

/* Runs to completion. On failure, `ret_report->problem` gives the reason. */
MUST_USE enum status baseline_run(const struct baseline_options *options,
                                  struct load_report *ret_report);

#endif
