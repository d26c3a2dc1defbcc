/* node/replay/against.h -- Driver of `cairn-replay --against`, which compares Cairn's results with
 * those of an external rules program. It writes each logged claim to the program as one line, and
 * reports where the answers differ. docs/replay.md defines the line format. Single-threaded. */
#ifndef CAIRN_NODE_REPLAY_AGAINST_H
#define CAIRN_NODE_REPLAY_AGAINST_H

#include <stdint.h>
#include <stdio.h>

#include "cluster/base/status.h"
#include "node/replay/against_claims.h"

#define AGAINST_SHOWN 20

struct against_options {
    const char *command;             /* for /bin/sh */
    uint32_t shown_max;              /* differing claims to print; all are counted */
    FILE *all;                       /* receives all differing claims as TSV, or NULL */
    bool json;                       /* print one JSON object */
    struct against_deleted *deleted; /* hunts whose claims are omitted */
    bool progress;                   /* show a progress line on stderr */
};

struct against_error {
    uint32_t range; /* whose log is unreadable, if `text` is "" */
    char text[1024];
};

/* Compares all claims, prints the report on stdout, and stores the number of differences in
 * *ret_differing. Returns STATUS_INVALID if the program broke the protocol. Any other failure is
 * described by error->text, or is an unreadable log of error->range, or a lack of memory. */
MUST_USE enum status against_run(const struct against_range *ranges, uint32_t count,
                                 const struct against_options *options, uint64_t *ret_differing,
                                 struct against_error *error);

#endif
