/* node/turn/concerns.h -- Warnings for the operator, one sentence each, for /readyz, the log and
 * the metric cairn_warning. This module words those that the core reports; node_concerns.c adds
 * those of the machine and the links. */
#ifndef CAIRN_NODE_TURN_CONCERNS_H
#define CAIRN_NODE_TURN_CONCERNS_H

#include "cluster/base/check.h"
#include "cluster/cluster.h"
#include "cluster/stalls.h"

enum concern_kind {
    CONCERN_MAJORITY, /* ranges take no claims, and whom they wait for */
    CONCERN_SYSTEM_MAJORITY,
    CONCERN_NO_LEADER,
    CONCERN_NOT_STARTED,
    CONCERN_REPLICA_FAILED,
    CONCERN_COPIES, /* ranges have fewer than wanted */
    CONCERN_VOTER_LAGS,
    CONCERN_SETTLING,
    CONCERN_MOVES,
    CONCERN_OTHER_CLUSTER, /* its nodes send messages to this one */
    CONCERN_DISK,
    CONCERN_UNSYNCHRONISED, /* the machine's clock is */
    CONCERN_CLOCK_SET,      /* by much, while this node runs */
    CONCERN_JOINING,        /* nobody takes this node in */
    CONCERN_CERTIFICATE,    /* of HTTPS: it ends soon, or has ended */
    CONCERN_COUNT,
};

/* Holds the names of all nodes, and a list of ranges that is abbreviated after CONCERN_SPANS_MAX
 * runs of consecutive numbers. */
#define CONCERN_SPANS_MAX 32
#define CONCERN_BYTES     (NODES_MAX * (NAME_LENGTH_MAX + 4) + CONCERN_SPANS_MAX * 11 + 384)

struct concerns {
    char text[CONCERN_COUNT][CONCERN_BYTES]; /* "": none */
};

/* The label `cause` of cairn_warning, which alerts depend on. */
const char *concern_cause(enum concern_kind kind);

/* Appends to a text. One that does not fit ends in "...". */
PRINTF_LIKE(2, 3) void concern_add(char text[CONCERN_BYTES], const char *format, ...);

/* These two append to the texts that they concern; `system` has the nodes' names. */
void concerns_add_health(struct concerns *concerns, const struct system_state *system,
                         const struct cluster_health *health);
void concerns_add_stalls(struct concerns *concerns, const struct system_state *system,
                         const struct cluster_stalls *stalls);

#endif
