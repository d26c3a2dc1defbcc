/* cluster/step/nodes/watermark.h -- How far the disks are, ours and the others'. */
#ifndef CAIRN_CLUSTER_STEP_NODES_WATERMARK_H
#define CAIRN_CLUSTER_STEP_NODES_WATERMARK_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/base/status.h"
#include "cluster/values/message.h"

struct cluster;
struct effect;
struct cluster_event;

/* How far the disks are, ours and the others'. */
struct watermarks {
    uint64_t own;            /* our last durable write, as far as it may be told */
    uint64_t checked_ticket; /* of the write that says that this start was checked */
    uint64_t told_ms, kept_ms;
    uint64_t written_ms; /* when a write last became durable */
    uint64_t logged_ms;  /* when a replica last wrote an entry or a vote */
    bool kept_last;      /* they were written down after the node was told to stop */
    bool news;           /* since they were written down */
    uint32_t count;
    struct watermark {
        uint64_t node, boot; /* the start that was heard last */
        uint64_t write;
        uint64_t heard_ms; /* when it said anything; 0: not since we started */
        uint64_t told;     /* of our own, to it */
    } list[NODES_MAX];
};

void watermark_begin(struct cluster *cluster);
void watermark_persisted(struct cluster *cluster, uint64_t write);
/* The others have said that the directory is the newest; this turn's write says so. */
void watermark_checked(struct cluster *cluster);
/* The node is not a member. */
void watermark_forget(struct cluster *cluster, uint64_t node);
/* Any message has come. */
void watermark_heard(struct cluster *cluster, uint64_t node, uint64_t boot);
MUST_USE enum status watermark_received(struct cluster *cluster, const struct cluster_event *event);
/* Tells our own to every node that gets a vote or an acknowledgement in this step, and from time to
 * time to all. */
void watermark_report(struct cluster *cluster);

/* Sends a question or an answer to whoever listens at the address, which is copied. */
struct effect *watermark_send_to(struct cluster *cluster, const char *address,
                                 const struct message *message);

#endif
