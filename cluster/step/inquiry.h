/* cluster/step/inquiry.h -- The questions of a starting node to its peers, and their answers: the
 * tables `asked` and `peers` of struct starting, by which starting.c decides.
 *
 * A node without a replica of the system group knows only addresses at first (its contacts). Once
 * it has the member list it asks the members by id, because its fellow voters may not be among the
 * contacts, or may start later. */
#ifndef CAIRN_CLUSTER_STEP_INQUIRY_H
#define CAIRN_CLUSTER_STEP_INQUIRY_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/values/message.h"

struct cluster;
struct event;

/* Asks a node from now on, or a contact. Accepts one that is asked already. */
void inquiry_add(struct cluster *cluster, uint64_t to, const char *address, bool contact);
/* Repeats the question to those that have not answered, and notes who never will. */
void inquiry_tick(struct cluster *cluster);

/* False: the answer is to no question that is still open. */
bool inquiry_answered(struct cluster *cluster, const struct witness_message *answer);
void inquiry_link(struct cluster *cluster, const struct event *event);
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
