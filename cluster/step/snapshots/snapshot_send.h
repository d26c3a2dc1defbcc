/* cluster/step/snapshots/snapshot_send.h -- Sending snapshots to replicas that need compacted
 * entries. The leader streams its current state with a sliding window, retransmitting from the
 * first unacknowledged chunk. It sends at most one chunk per turn, so that heartbeats are not
 * delayed.
 *
 *   begin      chunk 0 is repeated until the receiver acknowledges it, or declines, which
 *              makes it another replica's turn
 *   transfer   up to SNAPSHOT_SEND_WINDOW chunks are in flight
 *   done       the receiver installs the snapshot, and its match index ends the stream
 *   aborted    the leadership or term ends, the receiver loses its progress, or it times out
 *
 * Meanwhile the group takes no local snapshot, so that the receiver can continue from the log. That
 * is bounded by the timeout, by log growth and by a purge (snapshot_policy.h). */
#ifndef CAIRN_CLUSTER_STEP_SNAPSHOTS_SNAPSHOT_SEND_H
#define CAIRN_CLUSTER_STEP_SNAPSHOTS_SNAPSHOT_SEND_H

#include <stdint.h>

#include "cluster/raft/group_base.h"
#include "cluster/snapshot/snapshot.h"
#include "cluster/values/message.h"

struct cluster;

/* A node sends one snapshot at a time in each of two lanes, so that a group which cannot commit
 * without one never waits for the moves of other groups. */
enum snapshot_send_lane { SNAPSHOT_SEND_QUORUM, SNAPSHOT_SEND_OTHER, SNAPSHOT_SENDS };

/* Chunks are counted as `made` (encoded), `sent` and `acked`; those from `acked` to `made` are kept
 * for resending. */
#define SNAPSHOT_SEND_WINDOW 4

struct snapshot_send {
    bool active;
    bool in_turn; /* a chunk was sent in this turn */
    uint32_t group;
    uint64_t replica, node; /* the receiver */
    uint64_t term;          /* this leader's term */
    struct group_base base;
    struct snapshot_writer *writer; /* NULL once all chunks are made */
    struct snapshot_send_chunk {
        uint8_t *data;
        uint32_t bytes;
        bool last;
    } window[SNAPSHOT_SEND_WINDOW]; /* a ring, by chunk number */
    uint32_t acked, sent, made;
    uint64_t moved_ms, sent_ms; /* the last acknowledgement and the last send */
    uint64_t timeout_ms;        /* the retransmission timeout */
    struct snapshot_send_rotation {
        uint64_t after_ms;   /* the earliest next transfer */
        uint32_t backoff_ms; /* after the last one, if it was declined */
        uint32_t begun;      /* transfers so far */
        uint32_t range;      /* the first to check */
        bool was_system;     /* the last one was the system group's */
    } rotation;              /* round-robin state, kept between transfers */
};

void snapshot_send_tick(struct cluster *cluster);
/* Sends the next chunk, if possible. */
void snapshot_send_work(struct cluster *cluster);
void snapshot_send_acked(struct cluster *cluster, uint64_t node,
                         const struct snapshot_ack_message *message);
/* Returns true if the group's state is being transferred. */
bool snapshot_send_is_active(const struct cluster *cluster, uint32_t group);
bool snapshot_send_any(const struct cluster *cluster);
/* Aborts the group's transfer, which must be active, and logs the reason. */
void snapshot_send_abort(struct cluster *cluster, uint32_t group, const char *why);
/* Returns true if a transfer is reading the group's state, which allows only one reader. */
bool snapshot_send_is_reading(const struct cluster *cluster, uint32_t group);
void snapshot_send_end_group(struct cluster *cluster, uint32_t group);
void snapshot_send_turn_end(struct cluster *cluster);
void snapshot_send_free(struct cluster *cluster);

#endif
