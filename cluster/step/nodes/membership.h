/* cluster/step/nodes/membership.h -- Who is alive, and where. */
#ifndef CAIRN_CLUSTER_STEP_NODES_MEMBERSHIP_H
#define CAIRN_CLUSTER_STEP_NODES_MEMBERSHIP_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/base/status.h"
#include "cluster/members/members.h"

struct cluster;
struct cluster_event;

/* Where a link was asked for: the address of that life. */
struct dialled {
    uint64_t node, boot, incarnation;
    uint64_t since_us; /* on the list, for this start of ours */
    bool missing;      /* never heard of in all that time */
};

struct membership {
    struct members *members;
    struct members_output *output;
    uint64_t tick_us;
    struct dialled dialled[NODES_MAX]; /* as the members' list goes */
    uint32_t gone;                     /* members failed or left */
    uint64_t failures, sent, received;
    bool usurped_told;
    uint64_t left_us; /* we have said that we leave; 0: not yet */

    uint64_t measured_us;             /* when the figures below were taken last */
    uint64_t actions, actions_before; /* judged by ranges that we lead; of them a second ago */
    uint32_t actions_per_s, players;
};

MUST_USE enum status membership_begin(struct cluster *cluster);
void membership_free(struct cluster *cluster);
void membership_tick(struct cluster *cluster);
/* When it has something to do at a tick again. */
uint64_t membership_next_us(const struct cluster *cluster);
void membership_received(struct cluster *cluster, const struct cluster_event *event);
void membership_link(struct cluster *cluster, const struct cluster_event *event);

/* The members' list has changed: links to all of it, and its members are watched. */
void membership_list(struct cluster *cluster);
/* This node has judged so many actions. */
void membership_count_actions(struct cluster *cluster, uint32_t count);

/* The node has failed or left: nothing is asked of it. */
bool membership_gone(const struct cluster *cluster, uint64_t node);
/* A node that says that it leads the range; 0: none does. It may be wrong. */
uint64_t membership_hint(const struct cluster *cluster, uint32_t range);
/* Others still have to hear that this node stops. */
bool membership_leaving(const struct cluster *cluster);

#endif
