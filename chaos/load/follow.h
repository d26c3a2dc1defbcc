/* chaos/load/follow.h -- Load generator for a hunt's event feed: many readers, each with its own
 * Server-Sent Events stream. A reader whose stream breaks resumes from its last id at the next
 * target. */
#ifndef CAIRN_CHAOS_LOAD_FOLLOW_H
#define CAIRN_CHAOS_LOAD_FOLLOW_H

#include <stdint.h>

#include "cluster/base/status.h"
#include "node/http/http_client.h"

#define FOLLOW_READERS_MAX 20000
#define FOLLOW_RETRY_MS    200 /* shorter than the web pages' delay, to test reconnection storms */

struct follow_options {
    const struct http_url *targets; /* readers are spread over them evenly */
    uint32_t targets_count;
    const char *hunt;
    const char *token; /* NULL: none */
    uint32_t readers;
    uint32_t noted;     /* number of readers whose events are recorded */
    const char *record; /* file for those events, one JSON line each; NULL: none */
};

struct follow_report {
    uint64_t opened;  /* streams */
    uint64_t ended;   /* streams that ended or broke before the end of the run */
    uint64_t refused; /* non-200 responses and failed connections */
    uint64_t events;  /* received, over all readers */
    uint64_t bytes;   /* body bytes received */
    uint32_t reading; /* streams open at the end */
};

/* Runs until SIGINT or SIGTERM. Calls `reading`, if not NULL, once when all streams are open.
 * Returns STATUS_IO if the record file cannot be written, or STATUS_NO_MEMORY. */
MUST_USE enum status follow_run(const struct follow_options *options, void (*reading)(void),
                                struct follow_report *ret_report);

#endif
