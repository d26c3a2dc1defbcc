/* cluster/step/nodes/level.h -- Negotiation and raising of the cluster level. A program silently
 * skips records that it does not know (values/record.h), and would diverge. Newer records are
 * therefore written only when no older program can run any more. Nodes can be upgraded one by one,
 * in any order:
 *
 *   1. Each node advertises the highest level that it supports (MESSAGE_LEVEL). One that has
 *      not done so in its current boot counts as level 1.
 *   2. When all members support the next level, none has restarted recently and no operator
 *      holds it, the system group's leader has every data directory marked. Older programs
 *      refuse a marked directory; until then a node can be rolled back.
 *   3. When all marks are confirmed, the leader proposes LEVEL with the excluded members.
 *   4. Once LEVEL is applied, the leaders of all groups write records of that level.
 *
 * A peer is ignored and sent no entries until its current boot has advertised the cluster's level,
 * and at least LEVEL_SERVED_MIN. This stops an older program on a copy of an old directory. Below
 * LEVEL_SERVED_MIN, the same steps migrate the data (migration.h). Only the level in the system log
 * and the marks are durable; everything else here is soft state. */
#ifndef CAIRN_CLUSTER_STEP_NODES_LEVEL_H
#define CAIRN_CLUSTER_STEP_NODES_LEVEL_H

#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/base/status.h"
#include "cluster/step/nodes/migration.h"
#include "cluster/values/level.h"
#include "cluster/values/settings.h"

struct cluster;
struct cluster_event;

/* A peer's current boot, its highest supported level (`known`) and its directory's (`marked`). */
struct level_peer {
    uint64_t node, boot;
    uint32_t known, marked;
    uint64_t since_ms;     /* when this boot was first seen */
    uint64_t heard_ms;     /* its latest message, other than gossip */
    uint64_t advertise_ms; /* the rate limit for unscheduled advertisements */
};

/* Members, plus nodes that are joining. */
#define LEVEL_PEERS_MAX (2 * NODES_MAX)

struct levels {
    uint32_t marked;  /* the directory's durable mark */
    uint32_t marking; /* the mark being written under marking_write_seq */
    uint64_t marking_write_seq;
    uint32_t mark;  /* on the system group's leader: the mark to request */
    uint64_t index; /* of the last LEVEL proposed */
    uint64_t started_ms;
    uint64_t advertise_ms; /* when to advertise to all members */
    uint64_t note_ms;      /* the rate limit for warnings of older programs */
    bool left_out;         /* peers report that this node is excluded */
    struct level_command command;
    struct migration migration;
    uint32_t peer_count;
    struct level_peer peers[LEVEL_PEERS_MAX];
};

void level_begin(struct cluster *cluster);
void level_tick(struct cluster *cluster);
void level_link(struct cluster *cluster, const struct cluster_event *event);
void level_received(struct cluster *cluster, const struct cluster_event *event);
void level_handle_command(struct cluster *cluster, const struct level_command *command);

/* Records that this boot of a node was seen. Returns the entry of its newest boot. */
struct level_peer *level_heard(struct cluster *cluster, uint64_t node, uint64_t boot);
/* Returns the highest level that this program and the node's current boot are known to support. */
uint32_t level_shared(const struct cluster *cluster, uint64_t node);
/* Returns false if the message must be ignored because of its sender's level. */
bool level_accepts_message(struct cluster *cluster, const struct cluster_event *event);
/* Removes this step's appends and snapshots for peers that are being ignored or excluded, or that
 * do not support their records. */
void level_hold_back(struct cluster *cluster);

/* Checks whether a member may be added or updated. Returns OK, NOT_FOUND if it has not advertised a
 * level yet, or the status to send in REFUSED. */
MUST_USE enum status level_admits(struct cluster *cluster, const struct member *member);
/* Advertises this node's level, ahead of a message to a node that has no link to ask for it. */
void level_advertise(struct cluster *cluster, uint64_t to);
/* Advertises a member's level, ahead of its JOIN. */
void level_advertise_member(struct cluster *cluster, uint64_t to, const struct member *member);

/* Marks the data directory with a level, unless it already is. */
void level_mark(struct cluster *cluster, uint32_t level);
void level_persisted(struct cluster *cluster);

#endif
