/* cluster/step/nodes/join.h -- Joining a cluster, and keeping a member's entry up to date. A new
 * node repeatedly sends JOIN to its contacts, which forward it to the system group's leader to be
 * proposed. Once the node is listed, its next JOIN is answered with the first chunks of the system
 * state, and SYSTEM_PULL fetches the rest (system_copy.h). It then serves and forwards claims, and
 * creates the replicas that are placed on it.
 *
 * A member uses the same path when its address has changed, or when it restarts and reaches
 * none of the members in its snapshot. If its entry cannot be updated, its contact sends it the
 * state all the same. While the system group has no quorum, nodes pull from members at random,
 * so that all converge on the newest state: versions finish spreading, and a restarted node can
 * run its ranges. */
#ifndef CAIRN_CLUSTER_STEP_NODES_JOIN_H
#define CAIRN_CLUSTER_STEP_NODES_JOIN_H

#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/base/status.h"
#include "cluster/values/message.h"
#include "cluster/values/settings.h"

struct cluster;
struct cluster_event;

/* The interval of join requests, and of system state pulls by members without a replica. */
#define JOIN_REQUEST_MS 200

/* How long a restarted node relies on its snapshot's addresses before also trying its contacts. */
#define JOIN_FALLBACK_MS 2000

struct joining {
    uint64_t contacts[CONTACTS_MAX]; /* for joining, or announcing a restart */
    uint32_t contact_count;
    uint32_t member_count; /* this many are node ids, the rest addresses */
    bool in_touch;         /* has founded the cluster, or seen it list this boot */
    uint64_t informed;     /* the last contact seen to have the member list, or 0 */
    uint64_t informed_ms;  /* when it was seen */
    uint64_t due_ms;       /* when to send the next JOIN or pull */
    uint64_t refused_ms;   /* the rate limit for logging rejections */
    const char *refusal;   /* why the last JOIN was rejected, or NULL */
    uint64_t refusal_ms;   /* when it was rejected */
    uint64_t index;        /* of the last JOIN or MEMBER proposed */
    uint32_t proposed;     /* since all were applied; at most NODES_MAX */
    bool dial_due;         /* the member list has changed */
};

MUST_USE enum status join_begin(struct cluster *cluster, const struct cluster_event *event);
void join_tick(struct cluster *cluster);

/* Adds a known member as a contact. Call it before any EVENT_JOIN. */
void join_add_contact(struct cluster *cluster, uint64_t node);
/* Called after founding, when contacts are not needed. */
void join_forget_contacts(struct cluster *cluster);
void join_list_changed(struct cluster *cluster);
/* Makes the next tick send the next pull. */
void join_pull_soon(struct cluster *cluster);

/* Returns true if the known system state is from after this node's start. */
bool join_lists_this_boot(const struct cluster *cluster);
/* Returns true if this node has a zone, and the member list does not have it yet. */
bool join_lacks_zone(const struct cluster *cluster);

/* Called for every message received. */
void join_heard(struct cluster *cluster, uint64_t node, const struct message *message);

/* Sends this node's current address over a new link, as the peer's may be outdated. */
void join_introduce(struct cluster *cluster, const struct cluster_event *event);

void join_received(struct cluster *cluster, uint64_t from, const struct join_message *message);
/* Handles a pull of the system state, which any node that has a newer one answers. */
void join_pulled(struct cluster *cluster, uint64_t from, const struct system_pull_message *wanted);
void join_refused(struct cluster *cluster, const struct refused_message *message);

#endif
