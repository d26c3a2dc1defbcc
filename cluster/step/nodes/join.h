/* cluster/step/nodes/join.h -- Members that come, and members that have moved. */
#ifndef CAIRN_CLUSTER_STEP_NODES_JOIN_H
#define CAIRN_CLUSTER_STEP_NODES_JOIN_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/base/status.h"
#include "cluster/values/message.h"
#include "cluster/values/settings.h"

struct cluster;
struct cluster_event;

/* A joining node asks so often, and a member without the system group for news. */
#define JOIN_ASK_MS 200

/* A restarted node goes by the addresses in its snapshot for so long before it asks contacts too.
 */
#define JOIN_FALLBACK_MS 2000

struct joining {
    uint64_t contacts[CONTACTS_MAX]; /* to join by, or to tell that we are back */
    uint32_t contact_count;
    uint32_t member_count; /* the first so many are members, the rest are addresses */
    bool in_touch;         /* this node has founded the cluster or reached it, since its start */
    uint64_t informed;     /* the contact that last showed that it has the member list; 0: none */
    uint64_t informed_ms;  /* when it did */
    uint64_t ask_ms;       /* when we ask again, to be entered or for the system's state */
    uint64_t refused_ms;   /* a refusal was told; not again before */
    const char *refusal;   /* why the cluster last rejected this node's JOIN; NULL: it has not */
    uint64_t refusal_ms;   /* when it did */
    uint64_t index;        /* of the newest JOIN or MEMBER of ours */
    uint32_t proposed;     /* such records since all were applied; at most NODES_MAX */
    bool dial_due;         /* the members' list has changed */
};

MUST_USE enum status join_begin(struct cluster *cluster, const struct cluster_event *event);
void join_tick(struct cluster *cluster);

/* A member that can be asked to enter us; before any EVENT_JOIN. */
void join_add_contact(struct cluster *cluster, uint64_t node);
/* This node has founded the cluster: nobody needs to be asked. */
void join_forget_contacts(struct cluster *cluster);
/* The members' list has changed. */
void join_list_changed(struct cluster *cluster);
/* All that was asked for has come: more is asked for with the next tick. */
void join_ask_soon(struct cluster *cluster);

/* Any message has come from the node. */
void join_heard(struct cluster *cluster, uint64_t node, const struct message *message);

/* A link to a node was made: it is told where we are, which it may know of old only. */
void join_introduce(struct cluster *cluster, const struct cluster_event *event);

/* A member wants to be entered, or changed; `from` is itself or the member that passes it on. */
void join_member(struct cluster *cluster, uint64_t from, const struct member *member);
void join_received(struct cluster *cluster, uint64_t from, const struct join_message *message);
/* A member asks for the system group's state. A node without a replica forwards the request. */
void join_pulled(struct cluster *cluster, uint64_t from, const struct system_pull_message *wanted);
void join_refused(struct cluster *cluster, const struct refused_message *message);

#endif
