/* node/turn/alarms.h -- Warnings for the operator, one sentence each, for /readyz, the log and
 * the metric cairn_warning. This module words those that the core reports; node_alarms.c adds
 * those of the machine and the links. */
#ifndef CAIRN_NODE_TURN_ALARMS_H
#define CAIRN_NODE_TURN_ALARMS_H

#include "cluster/base/check.h"
#include "cluster/cluster.h"
#include "cluster/stalls.h"

enum alarm_kind {
    ALARM_MAJORITY, /* ranges take no claims, and whom they wait for */
    ALARM_SYSTEM_MAJORITY,
    ALARM_NO_LEADER,
    ALARM_NOT_STARTED,
    ALARM_REPLICA_FAILED,
    ALARM_COPIES, /* ranges have fewer than wanted */
    ALARM_VOTER_LAGS,
    ALARM_SETTLING,
    ALARM_MOVES,
    ALARM_OTHER_CLUSTER, /* its nodes send messages to this one */
    ALARM_DISK,
    ALARM_UNSYNCHRONISED, /* the machine's clock is */
    ALARM_CLOCK_SET,      /* by much, while this node runs */
    ALARM_JOINING,        /* nobody takes this node in */
    ALARM_CERTIFICATE,    /* of HTTPS: it ends soon, or has ended */
    ALARM_COUNT,
};

/* Holds the names of all nodes, and a list of ranges that is abbreviated after ALARM_SPANS_MAX
 * runs of consecutive numbers. */
#define ALARM_SPANS_MAX 32
#define ALARM_BYTES     (NODES_MAX * (NAME_LENGTH_MAX + 4) + ALARM_SPANS_MAX * 11 + 384)

struct alarms {
    char text[ALARM_COUNT][ALARM_BYTES]; /* "": none */
};

/* The label `cause` of cairn_warning, which alerts depend on. */
const char *alarm_cause(enum alarm_kind kind);

/* Appends to a text. One that does not fit ends in "...". */
PRINTF_LIKE(2, 3) void alarm_add(char text[ALARM_BYTES], const char *format, ...);

/* These two append to the texts that they concern; `system` has the nodes' names. */
void alarms_add_health(struct alarms *alarms, const struct system_state *system,
                       const struct cluster_health *health);
void alarms_add_stalls(struct alarms *alarms, const struct system_state *system,
                       const struct cluster_stalls *stalls);

#endif
