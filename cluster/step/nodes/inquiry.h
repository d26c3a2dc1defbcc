/* cluster/step/nodes/inquiry.h -- Start-up probes, which ask peers whether they are in a cluster
 * and which of this node's writes they have seen. start.h decides from the responses.
 *
 * A node without a system replica knows only addresses at first (its contacts). Once it has the
 * member list it probes the members by id, because its fellow voters may not be among the contacts,
 * or may start later. */
#ifndef CAIRN_CLUSTER_STEP_NODES_INQUIRY_H
#define CAIRN_CLUSTER_STEP_NODES_INQUIRY_H

#include <stdint.h>

#include "cluster/step/nodes/start.h"
#include "cluster/values/message.h"

struct cluster;
struct cluster_event;
struct member;

/* A competitor that is silent for this long is forgotten. */
#define INQUIRY_COMPETITOR_MS 10000

enum inquiry_target_kind {
    TARGET_MEMBER,     /* by node id */
    TARGET_CONTACT,    /* an address, linked while cluster_needs_contacts */
    TARGET_COMPETITOR, /* an empty node that probed this one and may found instead */
};

/* `peers` and `targets` are parallel arrays. */
struct inquiry {
    uint64_t probe_ms; /* when to probe again */
    bool listed_here;  /* at the start, the member list had this node's current address */
    uint32_t count;
    struct start_peer peers[START_PEERS_MAX];
    struct inquiry_target {
        uint64_t to; /* a node id or contact handle; 0: a free slot */
        enum inquiry_target_kind kind;
        bool linked;
        char address[ADDRESS_LENGTH_MAX + 1];
        uint64_t answered_ms;   /* 0: no response */
        uint64_t last_probe_ms; /* a competitor's last probe */
    } targets[START_PEERS_MAX];
};

/* Add a node to probe; both are idempotent. The second returns false if the table is full. */
void inquiry_add_member(struct cluster *cluster, uint64_t node, const char *address);
bool inquiry_add_competitor(struct cluster *cluster, uint64_t node, const char *address);
/* Replaces the contacts with those of EVENT_JOIN. Unchanged ones keep their responses. */
void inquiry_set_contacts(struct cluster *cluster, const struct cluster_event *event);
/* Repeats unanswered probes, and expires old responses. */
void inquiry_tick(struct cluster *cluster);

/* Records a response. Returns false if it matches no open probe. */
bool inquiry_answered(struct cluster *cluster, const struct watermark_message *answer);
void inquiry_link(struct cluster *cluster, const struct cluster_event *event);

/* Probes an unknown node that has introduced itself while a replica waits. It may have joined since
 * the stored log was written, and be a fellow voter now. */
void inquiry_introduced(struct cluster *cluster, const struct member *member);
/* Switches from contacts to members after the member list has changed. */
void inquiry_list_changed(struct cluster *cluster);
/* Stops probing a node that is not a member. */
void inquiry_forget(struct cluster *cluster, uint64_t node);
/* Returns the cluster_send destination through which the node responded, or 0. */
uint64_t inquiry_route(const struct cluster *cluster, uint64_t node);

#endif
