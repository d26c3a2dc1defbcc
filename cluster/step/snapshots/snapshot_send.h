/* cluster/step/snapshots/snapshot_send.h -- A snapshot for a replica that the log does not reach.
 */
#ifndef CAIRN_CLUSTER_STEP_SNAPSHOTS_SNAPSHOT_SEND_H
#define CAIRN_CLUSTER_STEP_SNAPSHOTS_SNAPSHOT_SEND_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/raft/group_base.h"
#include "cluster/snapshot/snapshot.h"
#include "cluster/values/message.h"

struct cluster;

/* The one snapshot that is being sent by this node. Chunks `taken` to `made` are kept, to be sent
 * again. */
#define SNAPSHOT_SEND_WINDOW 4

struct snapshot_send {
    bool active;
    bool in_turn; /* a chunk went out in this turn */
    uint32_t group;
    uint64_t replica, node; /* the receiver */
    uint64_t term;          /* in which we lead */
    struct group_base base;
    struct snapshot_writer *writer; /* until all chunks are made */
    struct snapshot_send_chunk {
        uint8_t *data;
        uint32_t bytes;
        bool last;
    } window[SNAPSHOT_SEND_WINDOW]; /* by number */
    uint32_t taken, sent, made;
    uint64_t moved_ms, sent_ms; /* when the receiver took one, and we sent one */
    uint64_t timeout_ms;        /* without either, chunks are sent again */
    struct snapshot_send_rotation {
        uint64_t after_ms; /* none is begun before */
        uint32_t begun;    /* so far */
        uint32_t range;    /* that is looked at first */
        bool was_system;   /* the last one was the system group's */
    } rotation;            /* of one after the other: it outlasts each */
};

void snapshot_send_tick(struct cluster *cluster);
/* What can go out of the one that is being sent. */
void snapshot_send_work(struct cluster *cluster);
void snapshot_send_acked(struct cluster *cluster, uint64_t node,
                         const struct snapshot_taken_message *message);
bool snapshot_send_cuts(const struct cluster *cluster, uint32_t group);
/* The log behind the group's last snapshot, where `least` bytes of it make one due, must stay for
 * a receiver. */
bool snapshot_send_holds(struct cluster *cluster, uint32_t group, uint64_t bytes, uint64_t least);
void snapshot_send_end_group(struct cluster *cluster, uint32_t group);
void snapshot_send_turn_end(struct cluster *cluster);
void snapshot_send_free(struct cluster *cluster);

#endif
