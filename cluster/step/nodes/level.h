/* cluster/step/nodes/level.h -- From when on newer records are written into the logs. */
#ifndef CAIRN_CLUSTER_STEP_NODES_LEVEL_H
#define CAIRN_CLUSTER_STEP_NODES_LEVEL_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/base/status.h"
#include "cluster/values/level.h"
#include "cluster/values/settings.h"

struct cluster;
struct cluster_event;

/* What a node has said in its present start of the levels that it knows. */
struct level_peer {
    uint64_t node, boot;
    uint32_t known, marked;
    uint64_t since_ms;  /* when this start was first heard of */
    uint64_t heard_ms;  /* its latest message, other than gossip */
    uint64_t active_ms; /* how long it has been sending such messages, without its pauses */
    uint64_t tell_ms;   /* it is not told out of turn before */
};

/* Members, and some that are none yet. */
#define LEVEL_PEERS_MAX (2 * NODES_MAX)

struct levels {
    uint32_t marked;  /* our directory, durably */
    uint32_t marking; /* and with what it will be, once the ticket is durable */
    uint64_t marking_ticket;
    uint32_t mark;  /* as the system group's leader: what all shall mark theirs with */
    uint64_t index; /* of our newest LEVEL */
    uint64_t started_ms;
    uint64_t tell_ms; /* all are told again */
    uint64_t note_ms; /* nothing is noted of older programs before */
    bool left_out;    /* we were told that we do not count any more */
    struct level_command command;
    bool continues; /* the order is a RAISE that this node took, and repeats for further levels */
    uint32_t peer_count;
    struct level_peer peers[LEVEL_PEERS_MAX];
};

void level_begin(struct cluster *cluster);
void level_tick(struct cluster *cluster);
void level_link(struct cluster *cluster, const struct cluster_event *event);
void level_received(struct cluster *cluster, const struct cluster_event *event);
void level_take_command(struct cluster *cluster, const struct level_command *command);

/* This start of a node was heard of; what is known of its newest. */
struct level_peer *level_heard(struct cluster *cluster, uint64_t node, uint64_t boot);
/* The highest level that both this program and the node's present start are known to support. */
uint32_t level_shared(const struct cluster *cluster, uint64_t node);
/* Whether a message is listened to. */
bool level_takes(struct cluster *cluster, const struct cluster_event *event);
/* Takes out of this step's effects what would change the state of nodes that are not heard. */
void level_hold_back(struct cluster *cluster);

/* Whether a member may be entered, or changed: OK; NOT_FOUND: it has not said yet what it knows;
 * else why not, as REFUSED says it. */
MUST_USE enum status level_admits(struct cluster *cluster, const struct member *member);
/* Goes ahead of a JOIN: what its member knows. */
void level_say_of(struct cluster *cluster, uint64_t to, const struct member *member);

/* Marks this node's directory with a level, if it is not. */
void level_mark(struct cluster *cluster, uint32_t level);
void level_persisted(struct cluster *cluster);

#endif
