/* node/turn/verdict.h -- The verdict: whether the cluster is healthy, degraded or down as far as
 * this node knows, and the operator's next step. It is decided here, from a survey and the node's
 * alarms; the Cluster page and `cairnctl status` only display it. */
#ifndef CAIRN_NODE_TURN_VERDICT_H
#define CAIRN_NODE_TURN_VERDICT_H

#include "node/turn/alarms.h"
#include "node/turn/history.h"

enum verdict_state {
    VERDICT_HEALTHY,
    VERDICT_DEGRADED,
    VERDICT_DOWN,    /* some ranges accept no claims */
    VERDICT_UNKNOWN, /* this node takes no part in the cluster */
};

enum verdict_step {
    STEP_NONE,
    STEP_START,   /* the operator starts `nodes` */
    STEP_REBUILD, /* the cluster rebuilds the missing replicas on `nodes`, in `in_ms` */
    STEP_MOVE,    /* the cluster is moving `count` ranges */
    STEP_REMOVE,  /* the operator removes `nodes`, which are down and have no replicas */
    STEP_ADD,     /* the operator adds `count` nodes */
    STEP_NETWORK, /* the operator repairs the links between `nodes` */
};

/* Pointers into the survey. */
struct verdict_nodes {
    uint32_t count;
    const struct survey_member *list[NODES_MAX];
};

struct verdict_next {
    enum verdict_step step;
    struct verdict_nodes nodes;
    uint64_t in_ms;
    uint32_t count;
    char command[NAME_LENGTH_MAX + 32]; /* "": none */
    char text[ALARM_BYTES];
};

struct cluster_verdict {
    enum verdict_state state;
    uint32_t survives;              /* further node failures that leave every range its quorum */
    struct verdict_nodes down;      /* failed or stopped, unless they were drained */
    struct verdict_nodes suspected; /* voters that are not responding */
    enum alarm_kind cause;          /* the alarm in `text`; ALARM_COUNT: none */
    char text[ALARM_BYTES];
    struct verdict_next next;
};

/* The verdict is valid as long as the survey. */
void verdict_decide(struct cluster_verdict *ret_verdict, const struct survey *survey,
                    const struct alarms *alarms, const struct history *history);

/* Returns true if these alarms make the verdict VERDICT_DOWN. */
bool verdict_is_down(const struct alarms *alarms);

const char *verdict_state_name(enum verdict_state state);
const char *verdict_step_name(enum verdict_step step);

#endif
