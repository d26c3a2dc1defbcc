/* cluster/step/nodes/inquiry.h -- The questions of a starting node to its peers, and their answers,
 * by which starting.c decides.
 *
 * A node without a replica of the system group knows only addresses at first (its contacts). Once
 * it has the member list it asks the members by id, because its fellow voters may not be among the
 * contacts, or may start later. */
#ifndef CAIRN_CLUSTER_STEP_NODES_INQUIRY_H
#define CAIRN_CLUSTER_STEP_NODES_INQUIRY_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/step/nodes/start.h"
#include "cluster/values/message.h"

struct cluster;
struct cluster_event;

/* A rival that neither asks nor answers for so long is no longer waited for. */
#define INQUIRY_COMPETITOR_MS 10000

enum asked_kind {
    ASKED_MEMBER,     /* by its id */
    ASKED_CONTACT,    /* an address, whose link is open while cluster_needs_contacts */
    ASKED_COMPETITOR, /* an empty node that has asked this one, and may found in its place */
};

/* The two tables have the same places. */
struct inquiry {
    uint64_t ask_ms;  /* when the question is repeated */
    bool listed_here; /* at the start, the member list had this node at its present address */
    uint32_t count;
    struct start_peer peers[START_PEERS_MAX];
    struct inquiry_asked {
        uint64_t to; /* a node, or what stands for an address; 0: the place is free */
        enum asked_kind kind;
        bool can_answer; /* it has sent a MESSAGE_WATERMARK, so its program knows the question */
        char address[ADDRESS_LENGTH_MAX + 1];
        uint64_t linked_ms, answered_ms; /* 0: it is not; it did not */
        uint64_t spoke_ms; /* to this start of ours or an earlier one; 0: it did not */
    } asked[START_PEERS_MAX];
};

/* Asks a node from now on. Both accept one that is asked already. False: there is no room. */
void inquiry_add_member(struct cluster *cluster, uint64_t node, const char *address);
bool inquiry_add_competitor(struct cluster *cluster, uint64_t node, const char *address);
/* Asks the contacts of EVENT_JOIN, and no others. Those that stay keep their answers. */
void inquiry_set_contacts(struct cluster *cluster, const struct cluster_event *event);
/* Repeats the question to those that have not answered, and notes who never will. */
void inquiry_tick(struct cluster *cluster);

/* False: the answer is to no question that is still open. */
bool inquiry_answered(struct cluster *cluster, const struct watermark_message *answer);
void inquiry_link(struct cluster *cluster, const struct cluster_event *event);
/* The node speaks to an earlier start of this one. */
void inquiry_overheard(struct cluster *cluster, uint64_t node);

/* The member list has changed: members are asked in place of contacts. */
void inquiry_list_changed(struct cluster *cluster);
/* The node is not a member, and is no longer asked. */
void inquiry_forget(struct cluster *cluster, uint64_t node);
/* A message of this kind has come from the node. */
void inquiry_heard(struct cluster *cluster, uint64_t node, enum message_kind kind);
/* The destination over which the node has answered, for cluster_send; 0: it has not. */
uint64_t inquiry_route(const struct cluster *cluster, uint64_t node);

#endif
