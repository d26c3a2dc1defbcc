/* cluster/step/nodes/watermark.h -- Durable-write watermarks, exchanged to detect a rolled-back
 * data directory. Each node reports the number of its last durable write, and keeps the highest
 * seen from each peer. A rolled-back or cloned directory has a lower one.
 *
 * The watermark accompanies each vote and acknowledgement, since the receiver relies on them, and
 * goes to all members once a second in case that receiver is lost. Received watermarks are
 * persisted once a second. That forces a write only at shutdown and shortly after this node has
 * written to a Raft log, as its fellow voters then have too. Otherwise it waits up to FLUSH_MS for
 * another write, or idle nodes would trigger each other's writes for ever. */
#ifndef CAIRN_CLUSTER_STEP_NODES_WATERMARK_H
#define CAIRN_CLUSTER_STEP_NODES_WATERMARK_H

#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/base/status.h"
#include "cluster/values/message.h"

struct cluster;
struct effect;
struct cluster_event;

/* This node's watermark and the highest seen from each peer. */
struct watermarks {
    uint64_t own;               /* the last durable write that may be reported */
    uint64_t checked_write_seq; /* of the write that records this start's check */
    uint64_t reported_ms, kept_ms;
    uint64_t written_ms; /* when a write last became durable */
    uint64_t logged_ms;  /* when a replica last wrote an entry or a vote */
    bool kept_last;      /* the table was persisted after EVENT_STOP */
    bool dirty;          /* changed since it was persisted */
    uint32_t count;
    struct watermark {
        uint64_t node, boot; /* its latest boot */
        uint64_t write;
        uint64_t heard_ms; /* its last message; 0: none since boot */
        uint64_t reported; /* our last watermark sent to it */
    } list[NODES_MAX];
};

void watermark_begin(struct cluster *cluster);
void watermark_persisted(struct cluster *cluster, uint64_t write);
/* Called when peers have confirmed the directory and this turn's write records that. */
void watermark_checked(struct cluster *cluster);
void watermark_forget(struct cluster *cluster, uint64_t node);
/* Called for every message received. */
void watermark_heard(struct cluster *cluster, uint64_t node, uint64_t boot);
MUST_USE enum status watermark_received(struct cluster *cluster, const struct cluster_event *event);
/* Sends the watermark with this step's votes and acknowledgements, and regularly to all members. */
void watermark_report(struct cluster *cluster);

/* Sends a probe or a response to an address, which is copied. */
struct effect *watermark_send_to(struct cluster *cluster, const char *address,
                                 const struct message *message);

#endif
