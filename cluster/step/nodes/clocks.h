/* cluster/step/nodes/clocks.h -- Clock skew detection. A message stamped more than
 * HLC_MAX_OFFSET_US (250 ms) ahead is dropped (receive.c), so no node adopts a bad clock's time.
 * Gossip is exempt, so that a node can find out whose clock is wrong: its pings carry clock
 * readings that are only compared. A node that is far ahead of or behind most others considers
 * itself skewed (members/skew.h), and:
 *
 * - transfers its leaderships; if peers drop its messages, they elect a new leader anyway;
 * - starts no elections (group_set_passive);
 * - reports itself not ready, and notifies its peers, which then transfer nothing to it.
 *
 * It still votes and follows, since neither depends on time. With two nodes there is no majority,
 * so both only warn. */
#ifndef CAIRN_CLUSTER_STEP_NODES_CLOCKS_H
#define CAIRN_CLUSTER_STEP_NODES_CLOCKS_H

#include <stdint.h>

#include "cluster/members/skew.h"
#include "cluster/values/gossip.h"

struct cluster;

struct clocks {
    uint64_t judge_us; /* when to check the clocks next */
    struct skew skew;
    uint32_t apart;           /* members whose clocks differ greatly from ours */
    char skew_reason[64];     /* why this node is not ready */
    char apart_reason[320];   /* why skew may prevent elections; "": it does not */
    uint64_t apart_logged_us; /* when apart_reason was last logged */
    struct skew_sample own;   /* the peers' median offset from our clock */
    bool measured;
};

/* Checks the clocks once a second. */
void clocks_tick(struct cluster *cluster);

/* Returns true if this node's clock is skewed, so that it must not lead. */
bool clocks_skewed(const struct cluster *cluster);
/* Returns true if the node reports a skewed clock, so that it must not be given leadership. */
bool clocks_skewed_node(const struct cluster *cluster, uint64_t node);
/* Adds this node's clock status to its gossip hints. */
void clocks_hint(const struct cluster *cluster, struct member_hints *hints);

#endif
