/* cluster/system/plan.h -- What the system group's leader logs next, so that replicas and leaders
 * come to be where they should. Pure, and used from level 3 on; before, placement_next() does.
 *
 * The first of these that applies, the system group's own before the ranges':
 *
 *   1. a group has too few replicas on nodes that keep theirs: another node gets one
 *   2. it has enough of them, and one more on a node that is absent or drains: that one leaves
 *   3. it has too many in one zone, or a node holds two more replicas of ranges than another:
 *      one moves
 *   4. a range has no preferred leader, or a node leads two more ranges than another: another
 *      replica is to lead
 *
 * Where no node is free, a replica stays, and counts again when its node is back. What only moves
 * is in no hurry: few groups move at a time, and none begins to while a node is away that may
 * return.
 *
 * A group that nobody leads cannot change. It is left as it is until it is led again, and holds up
 * no other: neither does it count among those that move, nor does it hide a way between nodes.
 *
 * From the fullest node to one that has room there may be no direct way, since a group is on a node
 * once. Then the shortest chain of moves is looked for, and its last one done first: each makes the
 * loads more even, or the next chain shorter, so it comes to an end (augmenting paths, as in
 * matchings). Nothing is remembered between two calls: whoever leads next goes on from what is
 * logged. */
#ifndef CAIRN_CLUSTER_SYSTEM_PLAN_H
#define CAIRN_CLUSTER_SYSTEM_PLAN_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/system/placement.h"

/* Groups that move at a time: each copies a state over the network. */
#define PLAN_MOVES_MAX 4

/* The only voter of a group stays where it is: a group never goes back to one (replica_set_change),
 * which it would have to between the old one and the new. */
#define MOVED_REPLICAS_MIN 3

/* The members that count; replicas on others are to be replaced. */
struct plan_nodes {
    bool unled[PLACEMENT_GROUPS_MAX]; /* groups, by place, that have had no leader for long */
    uint32_t count;
    struct plan_node {
        uint64_t id;
        uint32_t zone; /* those with the same number above 0 are in one; 0: in none but its own */
        bool away;     /* it is gone */
        bool absent;   /* for so long that it is to be replaced */
        bool drains;   /* it is to hold nothing */
        bool passive;  /* it is to lead nothing */
    } list[NODES_MAX];
};

enum plan_kind {
    PLAN_PLACE, /* the group gets a replica on a node */
    PLAN_LEAVE, /* a replica of the group is to go */
    PLAN_LEAD,  /* a replica of the group is to lead it */
};

struct plan_step {
    enum plan_kind kind;
    uint32_t place;  /* the group's */
    uint64_t what;   /* PLACE: the node; else the replica's number */
    uint64_t leaves; /* PLACE: the replica whose place it takes, which is to go; 0: none */
};

/* False: all is where it should be, as far as these nodes allow. `replicas`: what each group is
 * wanted to have, MOVED_REPLICAS_MIN or more. */
bool plan_next(const struct placement *placement, const struct plan_nodes *nodes, uint32_t replicas,
               struct plan_step *ret_step);

/* Groups of which a replica is to go, and that somebody leads. */
uint32_t plan_moving(const struct placement *placement, const struct plan_nodes *nodes);

/* Why plan_next() has nothing more to do although not all is where it should be; the first that
 * applies. */
enum plan_obstacle {
    PLAN_FREE,       /* there is none */
    PLAN_AWAY,       /* a node is away, and may return */
    PLAN_BUSY,       /* as many groups move as may at a time, among them this one */
    PLAN_UNLED,      /* this group should change, and nobody leads it */
    PLAN_OVERLOADED, /* this node drains, and others have no room for what it holds */
};

struct plan_wait {
    enum plan_obstacle obstacle;
    uint64_t node;  /* AWAY, CROWDED */
    uint32_t place; /* BUSY, UNLED */
};

void plan_waits(const struct placement *placement, const struct plan_nodes *nodes,
                uint32_t replicas, struct plan_wait *ret_wait);

#endif
