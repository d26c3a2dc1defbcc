/* cluster/system/plan.h -- Rebalancing planner: picks the next placement changes for the system
 * group's leader to propose.
 *
 * It is pure, and used unless `replicas` is 1 (placement_next()). A round handles these cases in
 * order, to the system group before the ranges:
 *
 *   1. A group has too few replicas on usable nodes: add one on another node.
 *   2. It has enough, plus one on an absent or draining node: remove that one.
 *   3. It has too many in one zone or none on a home node, or a node has two more range replicas
 *      than another: move one.
 *   4. A range has no preferred leader, or a node leads two more ranges than another: choose
 *      another preferred leader.
 *
 * Home nodes are those of the preferred zone that may lead. A range with a replica on one is led
 * from there, and no move takes a group's last such replica elsewhere.
 *
 * If no node is free, a replica stays, and counts again when its node returns. Moves are not
 * urgent: the bytes in flight are limited (the ranges' leaders report their sizes:
 * step/replicas/range_sizes.h), and none starts while a node that may return is down.
 *
 * A leaderless group cannot change. It is skipped until it has a leader and blocks no other: it
 * does not count as moving, and does not hide a path between nodes.
 *
 * The planner is stateless, so a new leader continues from the log. A round's work is linear in the
 * number of groups. */
#ifndef CAIRN_CLUSTER_SYSTEM_PLAN_H
#define CAIRN_CLUSTER_SYSTEM_PLAN_H

#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/system/placement.h"

/* A move copies a group's state over the network, and starts only while the moving groups are
 * smaller than this in all. A group's size is clamped, so that at most PLAN_MOVES_MAX move at once,
 * and PLAN_LARGE_MOVES_MAX can however large they are. */
#define PLAN_MOVING_BYTES_MAX (UINT32_C(64) << 20)
#define PLAN_MOVES_MAX        128
#define PLAN_LARGE_MOVES_MAX  4

/* A sole voter is never moved: that would need a second voter, and a group never shrinks back to
 * one (replica_set_change). */
#define MOVED_REPLICAS_MIN 3

/* The current members. Replicas on other nodes are replaced. For `group_index`, see placement.h. */
struct plan_nodes {
    bool leaderless[PLACEMENT_GROUPS_MAX]; /* by group index: it has long been leaderless */
    uint32_t bytes[PLACEMENT_GROUPS_MAX];  /* likewise: its state's size; 0: unknown, so large */
    uint32_t count;
    struct plan_node {
        uint64_t id;
        uint32_t zone;  /* equal numbers share a zone; 0: a zone of its own */
        bool preferred; /* in the preferred zone */
        bool unsteady;  /* keeps its replicas, but neither leads nor receives moves */
        bool away;      /* down */
        bool absent;    /* down for long enough to be replaced */
        bool drains;    /* should hold no replicas */
        bool passive;   /* should lead no groups */
    } list[NODES_MAX];
};

enum plan_kind {
    PLAN_ADD,   /* add a replica on a node */
    PLAN_LEAVE, /* mark a replica as leaving */
    PLAN_LEAD,  /* make a replica the preferred leader */
};

struct plan_step {
    enum plan_kind kind;
    uint32_t group_index;
    uint64_t what;   /* ADD: the node; else the replica's number */
    uint64_t leaves; /* ADD: the replica that it replaces; 0: none */
};

/* Picks up to `steps_max` steps, and applies them to `placement`, which is the caller's copy.
 * Returns their number: 0 if the placement is as good as these nodes allow for now. Any prefix of
 * the steps is valid. `replicas` is the replication factor, at least MOVED_REPLICAS_MIN. */
uint32_t plan_round(struct placement *placement, const struct plan_nodes *nodes, uint32_t replicas,
                    struct plan_step *ret_steps, uint32_t steps_max);

/* The reason why plan_round() has no step although the placement is not final. The first that
 * applies is reported. */
enum plan_obstacle {
    PLAN_FREE,       /* no obstacle */
    PLAN_AWAY,       /* a node is down and may return */
    PLAN_BUSY,       /* as many groups as allowed are moving, including this one */
    PLAN_LEADERLESS, /* this group should change but has no leader */
    PLAN_OVERLOADED, /* this node is draining, and no other can hold its replicas */
};

struct plan_wait {
    enum plan_obstacle obstacle;
    uint64_t node;        /* AWAY, OVERLOADED */
    uint32_t group_index; /* BUSY, LEADERLESS: the group */
};

void plan_waits(const struct placement *placement, const struct plan_nodes *nodes,
                uint32_t replicas, struct plan_wait *ret_wait);

#endif
