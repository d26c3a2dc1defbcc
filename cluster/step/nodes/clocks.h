/* cluster/step/nodes/clocks.h -- Whose clock is off, ours or another node's. */
#ifndef CAIRN_CLUSTER_STEP_NODES_CLOCKS_H
#define CAIRN_CLUSTER_STEP_NODES_CLOCKS_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/members/skew.h"
#include "cluster/values/gossip.h"

struct cluster;

struct clocks {
    uint64_t judge_us; /* clocks are judged next */
    struct skew skew;
    uint32_t apart;         /* members whose clocks are far from ours */
    char skew_reason[64];   /* why this node is not ready */
    char apart_reason[320]; /* why its groups may lack a leader; "": clocks are no reason */
    uint64_t apart_told_us; /* that they do, and why */
    struct skew_sample own; /* what the others' clocks say of ours */
    bool measured;
};

/* Once a second: whose clock is off. */
void clocks_tick(struct cluster *cluster);

/* Our clock is: this node leads nothing. */
bool clocks_skewed(const struct cluster *cluster);
/* The node says that its clock is off: nothing is handed to it. */
bool clocks_skewed_node(const struct cluster *cluster, uint64_t node);
/* What the others shall know of our clock. */
void clocks_hint(const struct cluster *cluster, struct member_hints *hints);

#endif
