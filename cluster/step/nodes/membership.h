/* cluster/step/nodes/membership.h -- The adapter for the gossip failure detector (members/).
 * members/ makes the decisions. This module turns its messages into effects, its verdicts into log
 * lines and its addresses into links. A verdict never changes ownership: the core only avoids dead
 * nodes and follows leader hints. Elections, placement and joining (join.h) go through the logs.
 *
 *   EVENT_TICK, EVENT_LINK, MESSAGE_GOSSIP --> members --> EFFECT_SEND, EFFECT_NOTE
 *   the system group's member list ----------> members --> EFFECT_DIAL, at the newest address */
#ifndef CAIRN_CLUSTER_STEP_NODES_MEMBERSHIP_H
#define CAIRN_CLUSTER_STEP_NODES_MEMBERSHIP_H

#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/base/status.h"
#include "cluster/members/members.h"

struct cluster;
struct cluster_event;

/* The incarnation of a member whose address was last dialled. */
struct dialled {
    uint64_t node, boot, incarnation;
    uint64_t since_us; /* when this boot first saw it listed */
    uint64_t heard_us; /* its last gossip message, or else since_us */
    bool missing;      /* not heard from for MISSING_US */
    bool disconnected; /* the link broke, and there has been no sign of life since */
};

struct membership {
    struct members *members;
    struct members_output *output;
    uint64_t tick_us;
    struct dialled dialled[NODES_MAX]; /* parallel to the member list */
    uint32_t gone;                     /* members failed or left */
    uint64_t failures, sent, received;
    uint64_t received_us; /* the last gossip message from anyone */
    bool usurped_logged;
    uint64_t left_us; /* when this node announced leaving; 0: not yet */

    uint64_t measured_us;             /* when the load was last sampled */
    uint64_t actions, actions_before; /* judged as leader: in total, and at the last sample */
    uint32_t actions_per_s, players;
    struct shortages shortages;
};

MUST_USE enum status membership_begin(struct cluster *cluster);
void membership_free(struct cluster *cluster);
void membership_tick(struct cluster *cluster);
uint64_t membership_next_us(const struct cluster *cluster);
void membership_received(struct cluster *cluster, const struct cluster_event *event);
void membership_link(struct cluster *cluster, const struct cluster_event *event);

/* Dials and monitors the members after the list has changed. */
void membership_list(struct cluster *cluster);

/* Adds to the number of actions that this node has judged. */
void membership_count_actions(struct cluster *cluster, uint32_t count);

/* Returns true if the node has failed, left or been removed, so that no request should go to it. */
bool membership_gone(const struct cluster *cluster, uint64_t node);
/* Returns true if the node is gone, suspected or disconnected. */
bool membership_suspected(const struct cluster *cluster, uint64_t node);
/* Returns true if gossip from the node is overdue. On the minority side of a partition this is
 * known long before any suspicion, because the failure detector slows down there. */
bool membership_silent(const struct cluster *cluster, uint64_t node);
/* Returns a node that claims in gossip to lead the group, or 0. It may be stale. */
uint64_t membership_hint(const struct cluster *cluster, uint32_t group);
/* Finds the ranges for which there is such a node among those that `trusts` accepts. */
struct range_set;
void membership_hinted(const struct cluster *cluster,
                       bool (*trusts)(const struct cluster *cluster, uint64_t node),
                       struct range_set *ret_ranges);
/* Returns true while this node's departure is still being announced. */
bool membership_leaving(const struct cluster *cluster);

#endif
